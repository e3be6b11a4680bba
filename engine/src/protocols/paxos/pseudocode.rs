//! Paxos as pseudocode, with the rules that the handlers report.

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
        "Ballots": "Node i owns the numbers n + i, 2n + i, 3n + i, and so on. “none” is lower than every ballot.";
        "Bookkeeping":
            "Besides the state below, a proposer keeps two values in memory: in phase 1 the reported value with \
             the highest ballot, and in phase 2 the value that it proposes. Both are none at first.";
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
        "if I have a proposal or a decision already: ignore v"
            SECOND_VALUE: "ignored: I already have a value of my own, or the decision";
        "otherwise proposal ← v; if phase is idle: begin phase 1a"
            KEEP_VALUE: "I keep {0}; my running ballot goes on";
            FIRST_VALUE: "my own value is {0}";
    }
    Core, "Proposer, phase 1a", "§2.2, §2.5" {
        "b ← a ballot that only I may use, above seen and lastTried;"
        "ballot, seen ← b; phase ← 1; promises ← {}; forget all reported values"
            NEW_BALLOT: "I choose ballot {0}; the highest that I had seen was {1}";
            BALLOT_BY_ID in "id-first": "skipped: I choose ballot {0} from my own range, although I have seen {1}";
            NO_BALLOT_LEFT: "there is no higher ballot";
        "lastTried ← b, on the disk, so that I never use b twice"
            WRITE_BALLOT: "ballot {0} goes to the disk first";
            VOLATILE_BALLOT in "volatile-round": "skipped: after a crash I will not remember ballot {0}";
        "send Prepare(b) to all acceptors"
            PREPARE: "I ask for promises for ballot {0}";
    }
    Core, "Acceptor, phase 1b: on Prepare(b)", "§2.2, §2.5" {
        "if b < maxBal: answer Nack(b, maxBal); stop"
            REFUSE_PREPARE: "refused: ballot {0} is lower than my promise, {1}";
        "if b = maxVBal: stop, for phase 1 of b is over"
            PREPARE_OVERTAKEN: "no answer is needed: I have already accepted a value in ballot {0}";
        "maxBal ← b: I promise to refuse all lower ballots"
            PROMISE: "promised: ballot {0} is higher than my previous promise, {1}";
            PROMISE_AGAIN: "I have promised ballot {0} before, and answer again";
        "write maxBal to the disk before I answer"
            WRITE_PROMISE: "the answer waits until promise {0} is on the disk";
            VOLATILE_PROMISE in "promise-without-persist": "skipped: a crash will erase promise {0}";
        "answer Promise(b, maxVBal, maxVal): what I accepted last"
            REPORT_ACCEPTED: "I report {0}, which I accepted in ballot {1}";
            REPORT_NOTHING: "I have accepted no value so far";
    }
    Core, "Proposer, phase 2a: on Promise(b, b′, v′)", "§2.2" {
        "if phase ≠ 1 or b ≠ ballot: stop"
            STALE_PROMISE: "not counted: I am no longer collecting promises for ballot {0}";
        "add the sender to promises"
            COUNT_PROMISE: "{0} promised ballot {1}; a majority is {2}";
        "of the values v′ reported for b, keep the one with the highest b′"
            HIGHEST_REPORT: "{0} accepted {1} in ballot {2}, the highest so far";
            LOWER_REPORT: "{0} accepted {1} in ballot {2}, but I keep {3} of ballot {4}";
            LOWER_REPORT_TAKEN in "any-value": "skipped: I take {0} of ballot {1} instead of {2} of ballot {3}";
        "go on only if promises is a majority;"
        "if a value was reported: v ← the one that I kept, even if mine differs"
            ADOPT_VALUE: "I must propose {0} instead of my own {1}: it was accepted in ballot {2}, the highest that \
                          the promises report, so it may have been chosen";
            KEEP_REPORTED_VALUE: "I must propose {0}: it was accepted in ballot {1}, the highest that the promises report";
            INSIST in "own-value": "skipped: I insist on my own {0}, although {1} was accepted in ballot {2}";
        "otherwise v ← my own value: proposal, or maxVal if I have no proposal"
            OWN_VALUE: "no promise reports a value, so I am free to propose {0}";
        "phase ← 2; promises ← {}; send Accept(b, v) to all acceptors"
            SEND_ACCEPT: "I propose {0} in ballot {1}";
    }
    Core, "Acceptor, phase 2b: on Accept(b, v)", "§2.2, §2.3" {
        "if b < maxBal: answer Nack(b, maxBal); stop"
            REFUSE_ACCEPT: "refused: ballot {0} is lower than my promise, {1}";
        "maxVBal ← b; maxVal ← v; write them to the disk"
            ACCEPT: "accepted {0}: ballot {1} is not lower than my promise, {2}";
            ACCEPT_AGAIN: "I have accepted {0} in ballot {1} before";
        "maxBal ← b, in the same write: accepting is a promise, too"
            RAISE_PROMISE: "my promise rises from {0} to {1}";
            PROMISE_STAYS in "accept-leaves-promise": "skipped: my promise stays {0}, although I accept ballot {1}";
        "send Accepted(b, v) to all learners" [Without("distinguished_learner")]
            TELL_LEARNERS: "every node hears that I accepted {0} in ballot {1}";
        "send Accepted(b, v) to the proposer, which tells the others" [With("distinguished_learner")]
            TELL_PROPOSER: "only {0} hears that I accepted {1} in ballot {2}";
    }
    Core, "Learner: on Accepted(b, v)", "§2.3" {
        "if I have decided: stop"
            ALREADY_DECIDED: "I have already decided {0}";
        "add the sender to acceptances[b]: each acceptor counts once"
            COUNT_ACCEPTOR: "{0} accepted {1} in ballot {2}";
            REPEATED_ACCEPTED: "not counted again: I knew that {0} accepted ballot {1}";
            REPEAT_COUNTED in "count-messages": "skipped: I count {0} once more for ballot {1}";
            TOO_MANY_BALLOTS: "not counted: I count only the highest ballots, and {0} is lower";
        "count each ballot separately"
            OTHER_BALLOTS: "{0} was accepted in another ballot too, which does not count for ballot {1}";
            BALLOTS_ADDED in "count-per-value": "skipped: I add up the acceptors of {0} in all ballots, {1} nodes";
        "go on only if acceptances[b] is a majority"
            NO_MAJORITY_YET: "ballot {0} has {1} of the {2} acceptances that it needs";
            MINORITY_SUFFICES in "decide-on-one": "skipped: ballot {0} has {1} of the {2} acceptances that it needs";
        "v is chosen: decided ← v; decide v; add myself to known;"
        "phase ← idle; ballot, acceptances ← none; promises ← {}"
            DECIDE: "I decide {0}: {1} accepted it in ballot {2}";
    }
    Core, "Proposer: on Nack(b, b′), or when I promise or accept a higher ballot", "§2.2, §2.4" {
        "ignore a Nack unless b = ballot"
            STALE_NACK: "ignored: ballot {0} is no longer my ballot";
        "give up my ballot: phase ← idle; ballot ← none; promises ← {}"
            GIVE_UP: "I give up ballot {0}, because I have seen ballot {1}";
        "wait for a random time, so that the other proposer can finish"
            BACK_OFF: "I wait {0} to {1} ms before I try again";
            NO_BACKOFF in "no-backoff": "skipped: I try again at once";
    }

    Detail, "On start", "§2.5" {
        "read the disk; seen ← the higher of maxBal and lastTried;"
        "if decided is set: decide it again; add myself to known"
            START: "maxBal is {0}, maxVal is {1}, my last ballot is {2}, and the decision is {3}";
    }
    Detail, "On Prepare, Accept and Nack", "" {
        "seen ← the highest ballot in the message, if that is higher"
            SEE_BALLOT: "the highest ballot that I have seen is now {0}";
    }
    Detail, "On the Retry timer, which runs while I have a value but no decision", "" {
        "in phase 1 or 2: repeat Prepare or Accept to those that have not answered"
            REPEAT_REQUEST: "ballot {0} has answers only from {1}";
        "if phase is idle, and proposal or maxVal is set: begin phase 1a"
            TRY_AGAIN: "I have seen no decision, so I try a ballot myself";
            NOTHING_TO_PROPOSE: "I have no value to propose";
    }
    Detail, "Spreading the decision", "§2.3" {
        "once I have decided: answer Prepare and Accept only with Decided;"
        "also answer a Decided whose set lacks me"
            ANSWER_DECIDED: "I tell {0} that {1} is chosen";
        "on the Retry timer: send Decided to the nodes that are not in known"
            REPEAT_DECIDED: "as far as I know, the decision has reached only {0}";
            ALL_KNOW: "every node knows the decision";
        "on Decided(b, v, K), if I have not decided: decided ← v; decide v;"
        "phase ← idle; ballot, acceptances ← none; promises ← {}"
            LEARN_DECISION: "I decide {0}: {1} tells me that it was chosen in ballot {2}";
        "on every Decided(b, v, K): add K, the sender and myself to known"
            NOTE_INFORMED: "the decision is known to {0}";
    }
}
