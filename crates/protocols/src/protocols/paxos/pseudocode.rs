//! Pseudocode for single-decree Paxos. A proposer collects promises from a majority, then proposes the reported value
//! with the highest ballot, or else its own. A value is chosen once a majority accepts it in one ballot.
//!
//! `b` and `bal` are ballots, and `v` and `val` are values. The three roles are proposer, acceptor and learner. "Ours"
//! marks a departure from the cited source. `stop` ends the handler.
//!
//! Each `NAME: "…"` is the explanation that a node ("I") reports when it executes the line above. `NAME in "id"`
//! applies to a variant of the protocol that deliberately skips or alters the line. See
//! [`pseudocode!`](crate::pseudocode) for the syntax.

crate::pseudocode! {
    source: "Lamport, Paxos Made Simple, 2001; the variables have the names of his specification Paxos.tla";

    [Assumption] {
        "Nodes":
            "There are n, numbered from 0, and each plays all three roles. They may crash and restart. A majority is \
             more than n/2. “All” includes me.";
        "Links": "may lose, duplicate, delay and reorder messages. The receiver knows the sender.";
        "Disk":
            "survives a crash. A line's changes to it are one atomic write, and all that follows in the step waits \
             for that write.";
        "Ballots":
            "Node i owns the numbers n + i, 2n + i, 3n + i, and so on, unless the scenario assigns the first \
             ones. “none” is lower than every ballot.";
        "Bookkeeping":
            "Besides the state below, a proposer keeps two values in memory: in phase 1 report, the reported \
             value with the highest ballot, and in phase 2 the value that it proposes. Both are none at first.";
    }
    [Durable] {
        "maxBal = none": "the highest ballot that I have promised";
        "maxVBal = none": "the last ballot in which I accepted a value";
        "maxVal = none": "the value that I accepted in it";
        "lastTried = none": "the last ballot that I began";
        "proposal = none": "my client's value";
        "decided = none": "the chosen value, kept with its ballot";
    }
    [Volatile] {
        "phase = idle": "idle, 1 or 2";
        "ballot = none": "my running ballot";
        "promises = {}": "the nodes that have promised it";
        "acceptances = none": "for each ballot, the nodes that have accepted its value";
        "seen = none": "the highest ballot that I have seen";
        "known = {}": "the nodes that know the decision";
    }
    [Message] {
        "Prepare(bal)": "asks for a promise";
        "Promise(bal, maxVBal, maxVal)": "promises bal, and reports what the sender accepted last";
        "Accept(bal, val)": "proposes val in ballot bal";
        "Accepted(bal, val)": "the sender has accepted val in ballot bal";
        "Nack(bal, maxBal)": "refuses bal, and names the sender's promise";
        "Decided(bal, val, known)": "val was chosen in ballot bal, and the nodes in known know it";
    }

    Core, "Proposer: on a client's value v", "§2.2" {
        "if proposal or decided is set: stop"
            SECOND_VALUE: "ignored: I already have a value of my own, or the decision";
        "proposal ← v"
        "if phase = idle: begin phase 1a"
            KEEP_VALUE: "I keep {0}; my running ballot goes on";
            FIRST_VALUE: "my own value is {0}";
    }
    Core, "Proposer, phase 1a", "§2.2, §2.5" {
        "b ← a ballot of mine above seen"
        "ballot, seen ← b; phase ← 1"
        "promises ← {}; report ← none"
            NEW_BALLOT: "I choose ballot {0}; the highest that I had seen was {1}";
            BALLOT_BY_ID in "id-first": "skipped: I choose ballot {0} from my own range, although I have seen {1}";
            NO_BALLOT_LEFT: "there is no higher ballot";
        "lastTried ← b; write it to disk"
            WRITE_BALLOT: "ballot {0} goes to the disk first";
            VOLATILE_BALLOT in "volatile-round": "skipped: after a crash I will not remember ballot {0}";
        "send Prepare(b) to all"
            PREPARE: "I ask for promises for ballot {0}";
    }
    Core, "Acceptor, phase 1b: on Prepare(b)", "§2.2, §2.5" {
        "if b < maxBal: answer Nack(b, maxBal); stop"
            REFUSE_PREPARE: "refused: ballot {0} is lower than my promise, {1}";
        "if b = maxVBal: stop // ours: a late copy"
            PREPARE_OVERTAKEN: "no answer is needed: I have already accepted a value in ballot {0}";
        "maxBal ← b // the promise"
            PROMISE: "promised: ballot {0} is higher than my previous promise, {1}";
            PROMISE_AGAIN: "I have promised ballot {0} before, and answer again";
        "write maxBal to disk"
            WRITE_PROMISE: "the answer waits until promise {0} is on the disk";
            VOLATILE_PROMISE in "promise-without-persist": "skipped: a crash will erase promise {0}";
        "answer Promise(b, maxVBal, maxVal)"
            REPORT_ACCEPTED: "I report {0}, which I accepted in ballot {1}";
            REPORT_NOTHING: "I have accepted no value so far";
    }
    Core, "Proposer, phase 2a: on Promise(b, b′, v′)", "§2.2" {
        "if phase ≠ 1 or b ≠ ballot: stop"
            STALE_PROMISE: "not counted: I am no longer collecting promises for ballot {0}";
        "add the sender to promises"
            COUNT_PROMISE: "{0} promised ballot {1}; a majority is {2}";
        "if b′ > report's ballot: report ← (b′, v′)"
            HIGHEST_REPORT: "{0} accepted {1} in ballot {2}, the highest so far";
            LOWER_REPORT: "{0} accepted {1} in ballot {2}, but I keep {3} of ballot {4}";
            LOWER_REPORT_TAKEN in "any-value": "skipped: I take {0} of ballot {1} instead of {2} of ballot {3}";
        "if promises is no majority: stop"
        "if report ≠ none: v ← report's value"
            ADOPT_VALUE: "I must propose {0} instead of my own {1}: it was accepted in ballot {2}, the highest that \
                          the promises report, so it may have been chosen";
            KEEP_REPORTED_VALUE: "I must propose {0}: it was accepted in ballot {1}, the highest that the promises report";
            INSIST in "own-value": "skipped: I insist on my own {0}, although {1} was accepted in ballot {2}";
        "else: v ← proposal, or maxVal without one"
            OWN_VALUE: "no promise reports a value, so I am free to propose {0}";
        "phase ← 2; promises ← {}"
        "send Accept(b, v) to all"
            SEND_ACCEPT: "I propose {0} in ballot {1}";
    }
    Core, "Acceptor, phase 2b: on Accept(b, v)", "§2.2, §2.3" {
        "if b < maxBal: answer Nack(b, maxBal); stop"
            REFUSE_ACCEPT: "refused: ballot {0} is lower than my promise, {1}";
        "maxVBal ← b; maxVal ← v"
            ACCEPT: "accepted {0}: ballot {1} is not lower than my promise, {2}";
            ACCEPT_AGAIN: "I have accepted {0} in ballot {1} before";
        "maxBal ← b // in the same write"
            RAISE_PROMISE: "my promise rises from {0} to {1}";
            PROMISE_STAYS in "accept-leaves-promise": "skipped: my promise stays {0}, although I accept ballot {1}";
        "send Accepted(b, v) to all" [Without("distinguished_learner")]
            TELL_LEARNERS: "every node hears that I accepted {0} in ballot {1}";
        "send Accepted(b, v) to the proposer" [With("distinguished_learner")]
            TELL_PROPOSER: "only {0} hears that I accepted {1} in ballot {2}";
    }
    Core, "Learner: on Accepted(b, v)", "§2.3" {
        "if decided ≠ none: stop"
            ALREADY_DECIDED: "I have already decided {0}";
        "add the sender to acceptances[b], once"
            COUNT_ACCEPTOR: "{0} accepted {1} in ballot {2}";
            REPEATED_ACCEPTED: "not counted again: I knew that {0} accepted ballot {1}";
            REPEAT_COUNTED in "count-messages": "skipped: I count {0} once more for ballot {1}";
            TOO_MANY_BALLOTS: "not counted: I count only the highest ballots, and {0} is lower";
        "A ← acceptances[b] // of this ballot only"
            OTHER_BALLOTS: "{0} was accepted in another ballot too, which does not count for ballot {1}";
            BALLOTS_ADDED in "count-per-value": "skipped: I add up the acceptors of {0} in all ballots, {1} nodes";
        "if A is no majority: stop"
            NO_MAJORITY_YET: "ballot {0} has {1} of the {2} acceptances that it needs";
            MINORITY_SUFFICES in "decide-on-one": "skipped: ballot {0} has {1} of the {2} acceptances that it needs";
        "decided ← v; decide v; add me to known"
        "phase ← idle; promises ← {}"
        "ballot, acceptances ← none"
            DECIDE: "I decide {0}: {1} accepted it in ballot {2}";
    }
    Core, "Proposer: on Nack(b, b′), or on promising a higher ballot", "§2.2, §2.4" {
        "if it is a Nack and b ≠ ballot: stop"
            STALE_NACK: "ignored: ballot {0} is no longer my ballot";
        "phase ← idle; ballot ← none; promises ← {}"
            GIVE_UP: "I give up ballot {0}, because I have seen ballot {1}";
        "wait a random time before phase 1a"
            BACK_OFF: "I wait {0} to {1} ms before I try again";
            NO_BACKOFF in "no-backoff": "skipped: I try again at once";
    }

    Detail, "On start", "§2.5" {
        "read the disk; seen ← max(maxBal, lastTried)"
        "if decided ≠ none: decide it; add me to known"
            START: "maxBal is {0}, maxVal is {1}, my last ballot is {2}, and the decision is {3}";
    }
    Detail, "Spreading the decision", "§2.3" {
        "once I have decided:"
        "  on Prepare or Accept: answer only Decided"
        "  on a Decided that lacks me: answer Decided"
            ANSWER_DECIDED: "I tell {0} that {1} is chosen";
        "  on the Retry timer:"
        "    send Decided to the nodes not in known"
            REPEAT_DECIDED: "as far as I know, the decision has reached only {0}";
            ALL_KNOW: "every node knows the decision";
        "on Decided(b, v, K):"
        "  if decided = none:"
        "    decided ← v; decide v"
        "    phase ← idle; promises ← {}"
        "    ballot, acceptances ← none"
            LEARN_DECISION: "I decide {0}: {1} tells me that it was chosen in ballot {2}";
        "  add K, the sender and me to known"
            NOTE_INFORMED: "the decision is known to {0}";
    }
    Detail, "On Prepare, Accept and Nack, first", "" {
        "seen ← max(seen, the ballots in the message)"
            SEE_BALLOT: "the highest ballot that I have seen is now {0}";
    }
    Detail, "On the Retry timer, before my decision", "" {
        "if phase = 1: repeat Prepare to the silent nodes"
        "if phase = 2: repeat Accept to the silent nodes"
            REPEAT_REQUEST: "ballot {0} has answers only from {1}";
        "if phase = idle, and proposal or maxVal is set:"
        "  begin phase 1a"
            TRY_AGAIN: "I have seen no decision, so I try a ballot myself";
            NOTHING_TO_PROPOSE: "I have no value to propose";
    }
}
