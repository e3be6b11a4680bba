//! Pseudocode for Ben-Or's randomised binary consensus. In each round, nodes exchange their values and propose one that
//! has a majority. They then decide, adopt a proposed value or toss a coin.
//!
//! `k` is the round, and `?` means that the node saw no majority. `reported 0`, `proposed ?` and the like are variable
//! names. `stop` ends the handler.
//!
//! Each `NAME: "…"` is the explanation that a node ("I") reports when it executes the line above. `NAME in "id"`
//! applies to a variant of the protocol that deliberately skips or alters the line. See
//! [`pseudocode!`](crate::pseudocode) for the syntax.

crate::pseudocode! {
    source: "Ben-Or, Another advantage of free choice, 1983, in the notation of Aguilera and Toueg, 2012";

    [Assumption] {
        "Nodes": "There are n, of which at most f are down at a time. A node may restart. “All” includes me.";
        "Links": "may lose, duplicate, delay and reorder messages. The receiver knows the sender.";
        "Disk":
            "survives a crash. A line's changes to it are one atomic write, and all that follows in the step waits \
             for that write.";
    }
    [Durable] {
        "k = 0": "my round; 0 until I have a value";
        "x = none": "my value in that round, 0 or 1";
        "proposal = none": "what I have proposed in that round: 0, 1 or ?";
        "decided = none": "the decision";
    }
    [Volatile] {
        "reported 0 = {}": "the nodes that have reported 0 in round k";
        "reported 1 = {}": "those that have reported 1";
        "proposed 0 = {}": "the nodes that have proposed 0 in round k";
        "proposed 1 = {}": "those that have proposed 1";
        "proposed ? = {}": "those that have proposed neither";
        "known = {}": "the nodes that know the decision";
    }
    [Message] {
        "Report(k, x)": "the sender's value in round k";
        "Proposal(k, v)": "v is the value that more than half of all nodes reported in round k, or ?";
        "Decided(v, known)": "v is decided, and the nodes in known know it";
    }

    Core, "begin(r, v); my input v begins round 1", "step 1" {
        "k ← r; x ← v; proposal ← none"
        "reported 0, reported 1 ← {}"
        "proposed 0, proposed 1, proposed ? ← {}"
        "send Report(k, x) to all"
            REPORT: "in round {0} I report {1}";
    }
    Core, "On Report(k, v) of my round", "step 2" {
        "if v = 0: add the sender to reported 0"
        "else: add the sender to reported 1"
        "if proposal ≠ none: stop"
        "if fewer than n − f have reported: stop"
            COUNT_REPORT: "in round {0}, {1} reported 0 and {2} reported 1; I wait for {3} reports";
            ALREADY_PROPOSED: "I have already sent my proposal of round {0}";
        "assert n − f > n/2"
            MAJORITY_AWAITED: "{0} of {1} nodes are a majority";
            HALF_MAY_FAIL in "half-may-fail": "skipped: I go on with only {0} of {1} nodes";
        "if more than n/2 reported one v:"
        "  proposal ← v; send Proposal(k, v) to all"
            PROPOSE: "I propose {0}: {1} of all {2} nodes reported it";
            PROPOSE_MINORITY in "majority-of-received":
                "skipped: I propose {0}, although only {1} of all {2} nodes reported it";
        "else: proposal ← ?; send Proposal(k, ?) to all"
            PROPOSE_NOTHING: "I have seen neither value from more than half of all {0} nodes";
    }
    Core, "On Proposal(k, v) of my round", "step 3" {
        "if v = 0: add the sender to proposed 0"
        "if v = 1: add the sender to proposed 1"
        "if v = ?: add the sender to proposed ?"
        "if proposal = none: stop"
        "if fewer than n − f have proposed: stop"
            COUNT_PROPOSAL: "{0} proposed 0, {1} proposed 1, and {2} proposed ?; I wait for {3} proposals";
        "if f + 1 proposed one v ≠ ?:"
            TOO_FEW_TO_DECIDE: "{0} has {1} of the {2} proposals that a decision needs";
            DECIDE_EARLY in "decide-on-one": "skipped: {0} has {1} of the {2} proposals that a decision needs";
        "  decided ← v; decide v; add me to known"
        "  reported 0, reported 1 ← {}"
        "  proposed 0, proposed 1, proposed ? ← {}"
            DECIDE: "I decide {0}, which {1} proposed";
        "else if any proposed v ≠ ?: begin(k + 1, v)"
            ADOPT: "I adopt {0}: {1} proposed it, so another node may have decided it";
            NOT_ADOPTED in "adopt-late": "skipped: I do not adopt {0}, although {1} proposed it";
        "else: begin(k + 1, my own coin)" [Without("global_coin")]
            TOSS: "my coin shows {0}";
            TOSS_SHARED in "global-coin": "skipped: the coin that all nodes share shows {0}";
        "else: begin(k + 1, the shared coin)" [With("global_coin")]
            GLOBAL_COIN: "the coin that all nodes share shows {0}";
    }
    Core, "After the decision", "our addition: in the paper, the rounds go on" {
        "on Report: answer Decided(decided, known)"
        "on the Retry timer:"
        "  send it to the nodes not in known"
            TELL: "as far as I know, the decision has reached {0}";
            ANSWER_DECIDED: "I tell {0} that I have decided {1}";
            FALL_SILENT in "fall-silent": "skipped: I tell no node the decision";
    }
    Core, "On Decided(v, K)", "our addition" {
        "if decided = none:"
        "  decided ← v; decide v"
        "  reported 0, reported 1 ← {}"
        "  proposed 0, proposed 1, proposed ? ← {}"
            LEARN: "I decide {0}, because {1} has decided it";
        "add K, the sender and me to known"
        "if K lacks me: answer Decided"
            NOTE_INFORMED: "the decision is known to {0}";
    }

    Detail, "Late, early and lost messages", "" {
        "on a message of an earlier round: stop"
        "on a Proposal of a later round: stop"
        "after my decision: count no Report or Proposal"
            OTHER_ROUND: "ignored: the message is of round {0}, and I am in round {1}";
            ALREADY_DECIDED: "ignored: I have already decided {0}";
        "on Report(r, v) with r > k:"
        "  begin(r, v); count the Report"
            JOIN: "I was in round {0}, and join round {1} with the value of {2}";
        "on the Retry timer: repeat my messages of round k"
            REPEAT: "I am still in round {0}";
    }
    Detail, "On start", "" {
        "read the disk"
        "if decided ≠ none: decide it; add me to known"
        "else if k > 0: repeat my messages of round k"
            START: "k is {0}, and the decision is {1}";
    }
    Detail, "On a client's value v, first", "" {
        "if k > 0 or decided ≠ none: stop"
        "if v is neither 0 nor 1: refuse it; stop"
            LATE_INPUT: "ignored: I have already begun";
            NOT_BINARY: "refused: {0} is neither 0 nor 1";
    }
}
