//! PBFT as pseudocode, with the rules that the handlers report.

crate::pseudocode! {
    source: "Castro and Liskov, Practical Byzantine Fault Tolerance, 1999";

    [Assumption] {
        "Replicas":
            "are numbered from 0. Of n, at most f = ⌊(n − 1) / 3⌋ lie. A quorum has q = ⌊(n + f) / 2⌋ + 1. The primary \
             of view v is replica v mod n.";
        "Signatures": "cannot be forged. What a replica reports as executed or prepared comes with the votes for it.";
        "Network": "may lose, duplicate, delay and reorder messages. Progress needs timely messages in the end.";
        "Disk": "survives a crash. All that follows a write in a step waits for that write.";
    }
    [Durable] {
        "view = 0": "my view";
        "changing = false": "whether I still wait for that view to begin";
        "executed = 0": "the last sequence number that I have executed. The disk holds these commands.";
        "accepted = {}": "for each later number, the command that I have accepted in this view";
        "prepared = {}": "for each later number, the last view in which I was prepared, with its command";
    }
    [Volatile] {
        "pending = {}": "the clients' commands that I know of and have not executed";
        "changes = {}": "the newest VIEW-CHANGE of each replica";
    }
    [Message] {
        "REQUEST(m)": "a client's command, passed on";
        "PRE-PREPARE(v, n, m)": "the primary of view v gives m the number n; this counts as its PREPARE";
        "PREPARE(v, n, m)": "the sender has accepted that";
        "COMMIT(v, n, m)": "the sender is prepared for it";
        "VIEW-CHANGE(v, executed, P)": "the sender leaves for view v, with what it has executed and prepared";
        "NEW-VIEW(v, V)":
            "the primary of v begins that view; V holds the VIEW-CHANGE messages of a quorum. Other replicas may pass it on.";
        "STATUS(v, changing, executed, asks)": "where the sender stands";
        "EXECUTED(after, commands)": "the commands that the sender has executed after that number";
    }

    Core, "On a client's command m, or on REQUEST(m)", "§4.1" {
        "unless m is executed: add m to pending; if it is, answer its client again"
            KEEP: "I wait for {0} to be executed";
            KNOWN_REQUEST: "I already know {0}";
            ANSWER_AGAIN: "{0} is already executed";
        "as a backup, unless changing: if m is from a client, or is new and from"
        "  another backup, send REQUEST(m) to the primary"
            FORWARD: "I pass {0} on to {1}";
    }
    Core, "On PRE-PREPARE, PREPARE or COMMIT(v, n, m)", "§4.2" {
        "a PRE-PREPARE counts only from the primary of v, and then as its PREPARE;"
        "  if v ≥ view and n > executed: keep the message as its sender's vote"
            COUNT: "{0} votes for {1} at number {2} in view {3}";
            OLD_VOTE: "ignored: I am past number {0}, or past view {1}";
            NOT_PRIMARY: "ignored: {0} is not the primary of view {1}";
    }
    Core, "Whenever it applies, unless changing", "§4.2" {
        "as the primary, while accepted has fewer than 64 numbers,"
        "  for each m in pending that accepted lacks, with the next n:"
        "  add (n, m) to accepted; send PRE-PREPARE(view, n, m) to all"
            PRE_PREPARE: "{0} gets number {1} in view {2}";
        "as a backup with the primary's PRE-PREPARE(view, n, m), if accepted has"
        "  nothing for n: add (n, m) to accepted; send PREPARE(view, n, m) to all"
            ACCEPT: "I accept {0}, and no other command, for number {1} in view {2}";
        "with (n, m) in accepted and PREPARE(view, n, m) of q replicas, counting mine"
        "  and the primary's PRE-PREPARE:"
        "  prepared[n] ← (view, m); send COMMIT(view, n, m) to all, once"
            PREPARED: "I am prepared for {0} at number {1}, with {2}";
            PREPARED_BY_TWO_F in "quorum-of-2f": "skipped: {0} at number {1} has only {2}, and I take that for a quorum";
            PREPARED_BY_MAJORITY in "majority-quorum": "skipped: {0} at number {1} has {2}, which is only a majority";
        "when prepared in this view for n = executed + 1 and m,"
        "  with COMMIT(view, n, m) of q replicas, mine counted: execute m"
            COMMITTED: "{0} is committed at number {1}, by {2}";
            EXECUTE_PREPARED in "no-commit-round": "skipped: I execute {0} at number {1} as soon as I am prepared";
        "to execute m: executed ← executed + 1; deliver m; remove m from pending;"
        "  remove its number from accepted; remove its number from prepared"
            EXECUTE: "I execute {0} as number {1}";
    }
    Core, "Leaving a view", "§4.4, §4.5.2" {
        "as a backup that has waited too long for a command, or for the NEW-VIEW of a"
        "  view for which q have left: leave for view + 1; each view that fails doubles"
        "  the wait, up to eight times as long, until I execute again"
            TIME_OUT: "view {0} has taken too long";
        "on VIEW-CHANGE(v, …), unless view v has begun: add it to changes"
            NOTE_VIEW_CHANGE: "{0} has left for view {1}";
            OLD_VIEW_CHANGE: "nothing new: {0} has left for view {1}";
        "if f + 1 replicas have left for a view v > view or beyond: leave for v"
            JOIN: "{1} replicas have left for view {0} or beyond, and not all of them can be lying";
        "to leave for v: view ← v; changing ← true; accepted ← {};"
        "  add my VIEW-CHANGE(v, executed commands, prepared) to changes; send it to all"
            LEAVE: "I leave for view {0}; executed: {1}, prepared beyond that: {2}";
    }
    Core, "Beginning a view", "§4.4" {
        "as the primary of view, if changing, with its VIEW-CHANGE messages V from q:"
        "  begin it with V; send NEW-VIEW(view, V) to all"
            ANNOUNCE: "I begin view {0} with the reports of {1}";
        "as a backup, on NEW-VIEW(v, V) signed by the primary of v, if V holds valid"
        "  VIEW-CHANGE(v, …) of q replicas, unless view v has begun: begin it with V;"
        "  send PREPARE for all that I have accepted, and pending to the primary"
            ENTER: "I follow into view {0}";
            OLD_NEW_VIEW: "ignored: view {0} is no news to me";
            TOO_FEW_REPORTS: "ignored: view {0} comes with the reports of {1}, which is no quorum";
        "to begin v with V: execute what I lack of the longest executed log in V;"
        "  view ← v; changing ← false; remove the messages up to view v from changes;"
        "  accepted ← a no-op for each later number up to the last one prepared in V,"
            BEGIN: "view {0} builds on {1} executed commands";
        "  but where V has prepared commands, the one of the highest view"
            REPEAT_PREPARED: "{0} keeps number {1}, for which it was prepared in view {2}";
            IGNORE_CERTIFICATE in "ignore-certificates": "skipped: I forget that {0} was prepared for number {1} in view {2}";
    }

    Detail, "Lost messages and restarts", "" {
        "on the retry timer: send STATUS to each replica that may be ahead or behind,"
        "  or to all while I wait; send my oldest pending command to all"
            ASK: "I compare notes with {0}";
        "on STATUS: send EXECUTED with what the sender lacks; repeat my NEW-VIEW or"
        "  VIEW-CHANGE if it is behind, or else my votes; if it asks, send my STATUS"
            REPEAT: "{0} is in view {1}, and has executed up to number {2}";
        "on EXECUTED: execute the commands that I lack"
            CATCH_UP: "{0} proves the commands up to number {1}";
        "on start: deliver the executed commands again; count my own votes again;"
        "  if changing: add my VIEW-CHANGE to changes;"
        "  after a lost disk: any replica may be ahead, until I hear from it"
            START: "I am in view {0}, and have executed up to number {1}";
    }
}
