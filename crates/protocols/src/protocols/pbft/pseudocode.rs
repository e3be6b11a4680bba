//! Pseudocode for PBFT, which replicates a log despite Byzantine nodes. The primary numbers each command, and replicas
//! execute it after two rounds of votes. A view change replaces the primary.
//!
//! `v` is a view, `n` a sequence number, `m` a command and `q` the quorum size. `P` holds a replica's prepared
//! commands, `V` a quorum's VIEW-CHANGE messages, and `O` the commands carried into the new view. `asks` requests a
//! status message in reply. "Ours" marks a departure from the cited source. `stop` ends the handler.
//!
//! Each `NAME: "…"` is the explanation that a node ("I") reports when it executes the line above. `NAME in "id"`
//! applies to a variant of the protocol that deliberately skips or alters the line. See
//! [`pseudocode!`](crate::pseudocode) for the syntax.

crate::pseudocode! {
    source: "Castro and Liskov, Practical Byzantine Fault Tolerance, 1999",
    uses: [crate::protocol::growing_timeouts::rule::PSEUDOCODE];

    [Assumption] {
        "Replicas":
            "There are N, numbered from 0, of which at most f = ⌊(N − 1) / 3⌋ are Byzantine. A quorum has q = ⌊(N + f) / 2⌋ + 1. \
             primary(v) is replica v mod N, and the others are backups. “All” means all others.";
        "No forgery":
            "The lines believe what a message reports. In the paper, signed votes prove each report. Here, one false \
             VIEW-CHANGE, NEW-VIEW or EXECUTED could make the logs diverge. The playground's Byzantine nodes equivocate, \
             but forge no report.";
        "Left out":
            "The paper's checkpoints, water marks, digests and signed requests, and its client's wait for f + 1 equal replies. \
             A VIEW-CHANGE carries the executed log instead, so the lines \
             about that log and about prepared are safe only together. Each replica computes O from V.";
        "votes":
            "is the set of votes that I hold in memory, each with its sender. “vote X” adds X as mine, and sends it to \
             all. “q voted” counts senders, and a PRE-PREPARE counts as the primary's PREPARE.";
        "View timer":
            "runs at a backup while it waits for a command, or for the NEW-VIEW of a view for which q have left. Each \
             view that fails doubles it, until I execute again. The limit of eight times as long is ours: with longer delays, no \
             view lasts.";
        "Network": "may lose, duplicate, delay and reorder messages. Progress needs q honest replicas, and timely messages in the end.";
        "Disk":
            "survives a crash. A line's changes to it are one atomic write, and all that follows in the step waits \
             for that write.";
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
        "EXECUTED(after, commands)": "the commands that the sender says it has executed after that number";
    }

    Core, "On a client's command m, or on REQUEST(m)", "§4.1" {
        "if m is executed: answer its client again; stop"
        "add m to pending"
            KEEP: "I wait for {0} to be executed";
            KNOWN_REQUEST: "I already know {0}";
            ANSWER_AGAIN: "{0} is already executed";
        "if m is a client's, or new and from a backup:"
        "  if I am a backup and not changing:"
        "    send REQUEST(m) to primary(view)"
            FORWARD: "I pass {0} on to {1}";
    }
    Core, "Primary: for each pending m that is not in accepted", "§4.2" {
        "if changing: stop"
        "if accepted has 64 numbers: stop // ours"
        "n ← 1 + max(executed, the numbers in accepted)"
        "add (n, m) to accepted"
        "vote PRE-PREPARE(view, n, m)"
            PRE_PREPARE: "{0} gets number {1} in view {2}";
    }
    Core, "On PRE-PREPARE, PREPARE or COMMIT(v, n, m)", "§4.2" {
        "if PRE-PREPARE and sender ≠ primary(v): stop"
        "if v < view or n ≤ executed: stop"
            OLD_VOTE: "ignored: I am past number {0}, or past view {1}";
            NOT_PRIMARY: "ignored: {0} is not the primary of view {1}";
        "add the message to votes"
            COUNT: "{0} votes for {1} at number {2} in view {3}";
    }
    Core, "After every step, unless changing", "§4.2" {
        "backup, for each PRE-PREPARE(view, n, m) in votes:"
        "  if accepted has nothing for n:"
        "    add (n, m) to accepted"
        "    vote PREPARE(view, n, m)"
            ACCEPT: "I accept {0}, and no other command, for number {1} in view {2}";
        "for each (n, m) in accepted:"
        "  if prepared[n] is not of this view"
        "      and q voted PREPARE(view, n, m):"
        "    prepared[n] ← (view, m)"
        "    vote COMMIT(view, n, m)"
            PREPARED: "I am prepared for {0} at number {1}, with {2}";
            PREPARED_BY_TWO_F in "quorum-of-2f": "skipped: {0} at number {1} has only {2}, and I treat that as a quorum";
            PREPARED_BY_MAJORITY in "majority-quorum": "skipped: {0} at number {1} has {2}, which is only a majority";
        "while prepared[executed + 1] = (view, m)"
        "    and q voted COMMIT for that:"
        "  execute(m)"
            COMMITTED: "{0} is committed at number {1}, by {2}";
            EXECUTE_PREPARED in "no-commit-round": "skipped: I execute {0} at number {1} as soon as I am prepared";
    }
    Core, "execute(m)", "§4.2" {
        "executed ← executed + 1; deliver m"
        "remove m from pending"
        "remove number executed from accepted"
        "remove number executed from prepared // ours"
        "remove number executed from votes"
            EXECUTE: "I execute {0} as number {1}";
    }
    Core, "Backup: on the view timer", "§4.4, §4.5.2" {
        "leave(view + 1)"
            TIME_OUT: "view {0} has taken too long";
    }
    Core, "leave(v)", "§4.4" {
        "view ← v; changing ← true; accepted ← {}"
        "remove the views below v from votes"
        "remove the views below v from changes"
        "L ← my executed log // ours, for a checkpoint"
        "c ← VIEW-CHANGE(v, L, prepared)"
        "changes[me] ← c; send c to all"
            LEAVE: "I leave for view {0}; executed: {1}, prepared beyond that: {2}";
    }
    Core, "On VIEW-CHANGE(v, executed, P) from i", "§4.4" {
        "if v < view, or v = view and not changing: stop"
        "if changes[i] is of view v or later: stop"
        "changes[i] ← the message"
            NOTE_VIEW_CHANGE: "{0} has left for view {1}";
            OLD_VIEW_CHANGE: "nothing new: {0} has left for view {1}";
    }
    Core, "After every step, first", "§4.4, §4.5.2" {
        "v ← the (f + 1)-th highest view in changes"
        "if v > view: leave(v)"
            JOIN: "{1} replicas have left for view {0} or beyond, and at least one of them is honest";
        "V ← the messages of view in changes"
        "if changing, I am primary(view) and V has q:"
        "  begin(view, V)"
        "  send NEW-VIEW(view, V) to all"
            ANNOUNCE: "I begin view {0} with the reports of {1}";
    }
    Core, "On NEW-VIEW(v, V)", "§4.4" {
        "if v < view, or v = view and not changing: stop"
        "if I am primary(v): stop"
        "if V has fewer than q senders: stop"
        "believe V // ours: the paper checks its proofs"
            OLD_NEW_VIEW: "ignored: view {0} is no news to me";
            TOO_FEW_REPORTS: "ignored: view {0} comes with the reports of {1}, which is no quorum";
        "begin(v, V)"
        "for each (n, m) in accepted: vote PREPARE(v, n, m)"
        "for each m in pending: // ours"
        "  send REQUEST(m) to primary(v)"
            ENTER: "I follow into view {0}";
    }
    Core, "begin(v, V), with O empty at first", "§4.4" {
        "for each n that is prepared in V:"
        "  O[n] ← its command of the highest view"
            REPEAT_PREPARED: "{0} keeps number {1}, for which it was prepared in view {2}";
            IGNORE_CERTIFICATE in "ignore-certificates": "skipped: I forget that {0} was prepared for number {1} in view {2}";
        "L ← the longest executed log in V // ours, on trust"
        "while L is longer: execute(L[executed + 1])"
        "O[n] ← no-op, for each gap n below O's last"
        "view ← v; changing ← false"
        "accepted ← O, without the numbers ≤ executed"
        "remove the views below v from votes"
        "remove the views up to v from changes"
        "for each (n, m) in accepted:"
        "  add primary(v)'s PRE-PREPARE(v, n, m) to votes"
            BEGIN: "view {0} builds on {1} executed commands";
    }

    Detail, "On the retry timer", "" {
        "if I wait for anything: send STATUS to all"
        "else: send it to those that may differ from me"
        "send REQUEST(my oldest pending command) to all"
            ASK: "I exchange my status with {0}";
    }
    Detail, "On STATUS(v, its changing, e, asks)", "" {
        "if e < executed: answer EXECUTED(e, the later ones)"
        "if v < view, or v = view and it is changing:"
        "  repeat this view's NEW-VIEW, or my VIEW-CHANGE"
        "else if v = view: repeat my votes above e"
        "if asks: answer STATUS"
            REPEAT: "{0} is in view {1}, and has executed up to number {2}";
    }
    Detail, "On EXECUTED(after, commands)", "" {
        "if after > executed: stop"
        "for each m that I lack, in order:"
        "  execute(m) // unsafe if the sender is Byzantine"
            CATCH_UP: "I trust {0} for the commands up to number {1}";
    }
    Detail, "On start", "" {
        "deliver the executed commands again"
        "add my votes to votes, by accepted and prepared"
        "if changing: changes[me] ← my VIEW-CHANGE"
        "if the disk was lost: // safety is then not promised"
        "  ask all for their STATUS"
            START: "I am in view {0}, and have executed up to number {1}";
    }
}
