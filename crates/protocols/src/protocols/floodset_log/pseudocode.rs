//! Pseudocode for a replicated log in a synchronous network with up to `f` crashes. In each epoch, nodes exchange all
//! commands that they know for `f + 1` rounds (FloodSet), then append them in sorted order.
//!
//! `W` is the set of known commands, and "less" is set difference. "Outside the model" marks a case that synchrony
//! rules out. "Ours" marks a departure from the cited source. `stop` ends the handler.
//!
//! Each `NAME: "…"` is the explanation that a node ("I") reports when it executes the line above. `NAME in "id"`
//! applies to a variant of the protocol that deliberately skips or alters the line. See
//! [`pseudocode!`](crate::pseudocode) for the syntax.

crate::pseudocode! {
    source: "Lynch, Distributed Algorithms, 1996, and Chandra and Toueg, Unreliable Failure Detectors, 1996";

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
        "epoch = 1": "the number of this run of FloodSet";
        "round = 0": "1 to f + 1; 0 before the first";
        "pending = {}": "the commands that wait for the next epoch";
        "W = {}": "the commands of this epoch that I know";
        "log = []": "the commands that I have delivered";
    }
    [Message] {
        "Flood(epoch, round, W)": "the sender's W at the beginning of that round";
    }

    Core, "On a client's command c", "Chandra and Toueg §7" {
        "if log has c: answer the client again; stop"
            ANSWER_AGAIN: "{0} is already delivered";
        "add c to pending"
            KEEP: "I keep {0} for the next epoch";
    }
    Core, "When a round begins", "Lynch §6.2.1" {
        "round ← round + 1; begun ← begun + 1"
        "start the round's timer"
        "if round = 1:"
        "  add pending, less log, to W; pending ← {}"
        "if W is empty: stop // ours"
        "send Flood(epoch, round, W) to all others"
            FLOOD: "in round {0} of epoch {1} I send {2}";
            NOTHING_TO_SEND: "in round {0} of epoch {1} I have no command to send";
    }
    Core, "On a Flood of my epoch", "Lynch §6.2.1" {
        "if its round is over: stop // outside the model"
            LATE: "ignored: the set of {1} comes after round {0} of epoch {2} has ended";
        "add its commands, less log, to W"
            MERGE: "with the set of {0}, W is {1}";
    }
    Core, "When a round ends", "Lynch §6.2.1, Chandra and Toueg §7" {
        "if round < f + 1: begin a round; stop"
            ROUND_OVER: "round {0} of {1} is over";
            ROUND_TOO_FEW in "one-round-less": "skipped: I end the epoch after round {0}, with no round to spare";
        "sort W by client and serial number"
        "append W to log; deliver its commands"
        "W ← {}; epoch ← epoch + 1; round ← 0"
        "begin a round"
            DELIVER: "epoch {0} delivers {1}";
            EMPTY_EPOCH: "epoch {0} has no command";
            DELIVER_AS_ARRIVED in "order-of-arrival": "skipped: epoch {0} delivers {1}, in the order of their arrival";
    }

    Detail, "Around the rounds", "" {
        "on start, if begun = 0:"
        "  begun ← 1; wait for one round"
            START: "round 1 begins in {0} ms";
        "on start, if begun > 0: take no further part"
            STOPPED: "I have crashed once, and the model lets no node return";
        "on a Flood of a later epoch:"
        "  add its commands to pending"
            LATER_EPOCH: "{0} is already in epoch {1}";
    }
}
