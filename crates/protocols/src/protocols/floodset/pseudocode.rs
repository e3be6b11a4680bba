//! Pseudocode for FloodSet, consensus in a synchronous network with up to `f` crashes. For `f + 1` rounds, each node
//! sends all values that it knows; then it decides the smallest.
//!
//! `W` is the set of known values. "Outside the model" marks a case that synchrony rules out. "Ours" marks a departure
//! from the cited source. `stop` ends the handler.
//!
//! Each `NAME: "…"` is the explanation that a node ("I") reports when it executes the line above. `NAME in "id"`
//! applies to a variant of the protocol that deliberately skips or alters the line. See
//! [`pseudocode!`](crate::pseudocode) for the syntax.

crate::pseudocode! {
    source: "Lynch, Distributed Algorithms, 1996";

    [Assumption] {
        "Nodes": "start at the same moment, and have perfect clocks. At most f of them crash, and none returns.";
        "Links":
            "deliver every message of a running node within the round in which it was sent. Safety depends on this.";
    }
    [Durable] {
        "begun = 0":
            "the rounds that I have begun, with the wait before round 1. After a restart it only tells me that I ran \
             before.";
    }
    [Volatile] {
        "proposal = none": "my input";
        "instance = 0": "how often the f + 1 rounds have ended without a value";
        "round = 0": "1 to f + 1; 0 before the first";
        "W = {}": "the values that I know";
        "heard = {}": "the nodes whose set has arrived in this round";
        "decided = none": "the decision";
    }
    [Message] {
        "Flood(instance, round, W)": "the sender's W at the beginning of that round";
    }

    Core, "On a client's proposal v", "§6.2.1" {
        "if proposal = none and decided = none: proposal ← v"
            INPUT: "my input is {0}";
            SECOND_INPUT: "ignored: I already have an input, or have decided";
    }
    Core, "When a round begins", "§6.2.1" {
        "round ← round + 1; begun ← begun + 1"
        "heard ← {}; start the round's timer"
        "if round = 1: add proposal to W, if it is set"
        "if W is empty: stop // ours"
        "send Flood(instance, round, W) to all others"
            FLOOD: "in round {0} I send {1}";
            NOTHING_TO_SEND: "in round {0} I have no value to send";
        "  with the values of other nodes, too"
            PASS_ON: "W is {0}, and my own input is {1}";
            OWN_ONLY in "own-only": "skipped: W is {0}, but I send only my own input, {1}";
    }
    Core, "On a Flood of my instance, before my decision", "§6.2.1" {
        "if its round is over: stop // outside the model"
            LATE: "ignored: the set of round {0} from {1} comes after that round has ended";
        "add its values to W; add the sender to heard"
            MERGE: "with the set of {0}, W is {1}";
    }
    Core, "When a round ends", "§6.2.1" {
        "if W has not grown: go on anyway"
            QUIET_ROUND: "round {0} brought nothing new, but another node may know more";
            STOP_WHEN_QUIET in "first-quiet-round": "skipped: I stop, because round {0} brought nothing new";
        "if round < f + 1: begin a round; stop"
            ROUND_OVER: "round {0} of {1} is over";
            ROUND_TOO_FEW in "one-round-less": "skipped: I stop after round {0}, with no round to spare";
        "decided ← the least value in W // ours"
        "decide it"
            DECIDE: "I decide {0}, because W is {1}";
    }

    Detail, "Around the rounds", "" {
        "on start, if begun = 0:"
        "  begun ← 1; wait one round for proposals"
            START: "round 1 begins in {0} ms";
        "on start, if begun > 0: take no further part"
            STOPPED: "I have crashed once, and the model lets no node return";
        "if W is empty after the last round:"
        "  instance ← instance + 1; round ← 0"
        "  begin a round"
        "on a Flood of another instance: stop"
            BEGIN_AGAIN: "I know no value, so I cannot decide";
            OTHER_ROUNDS: "ignored: the set belongs to rounds in which I take no part";
    }
}
