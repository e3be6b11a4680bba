//! Pseudocode for Viewstamped Replication. The primary of a view orders requests, and commits them once a majority has
//! them. A view change replaces the primary; a restarted replica recovers its log from the others.
//!
//! `v` is a view, `m` a request, `l` a log, `n` an op-number (log index), `k` a commit-number and `x` a nonce; `i` and
//! `j` are replicas. `DOVIEWCHANGE from` and the like are variable names. "Ours" marks a departure from the cited
//! source. `stop` ends the handler.
//!
//! Each `NAME: "…"` is the explanation that a node ("I") reports when it executes the line above. `NAME in "id"`
//! applies to a variant of the protocol that deliberately skips or alters the line. See
//! [`pseudocode!`](crate::pseudocode) for the syntax.

crate::pseudocode! {
    source: "Liskov and Cowling, Viewstamped Replication Revisited, 2012; with 2f + 1 replicas, a majority is f + 1",
    uses: [crate::protocol::growing_timeouts::rule::PSEUDOCODE];

    [Assumption] {
        "Replicas":
            "are numbered from 0, and may crash and restart. primary(v) is replica v mod the number of \
             replicas. A majority is more than half of them: f + 1 of 2f + 1. “All” means all others.";
        "Links":
            "may lose, duplicate, delay and reorder messages. The receiver knows the sender. A message to myself \
             arrives, too.";
        "Disk":
            "survives a crash. A line's changes to it are one atomic write, and all that follows in the step waits \
             for that write. It holds only two numbers; a restarted replica gets its log from the others.";
        "A single node":
            "is its own majority. It tests each count as soon as it has counted itself. After a restart, \
             it stays recovering, since no other replica has its log.";
        "Bookkeeping":
            "Besides the state below, a replica keeps in memory whether it has sent DOVIEWCHANGE in this view \
             change, and the view for which it awaits NEWSTATE. A primary keeps how long its first uncommitted \
             request has waited. None of them is set at first.";
    }
    [Durable] {
        "nonce = 0": "how often I have started";
        "view-number on disk = 0": "the last view for which I may have sent DOVIEWCHANGE";
    }
    [Volatile] {
        "view-number = 0": "the view that I am in, or changing to";
        "status = normal": "normal, view-change or recovering. I am the primary if it is normal and the view is mine.";
        "v′ = 0": "the last view in which my status was normal";
        "log = []": "the requests, from op-number 1";
        "op-number = 0": "always the length of log";
        "client-table = []": "always each client's last request in log";
        "commit-number = 0": "the last op-number that I have executed";
        "prepared": "primary: for each backup, the op-number up to which it has my log in this view";
        "STARTVIEWCHANGE from": "in a view change: the replicas that have left for this view";
        "DOVIEWCHANGE from": "in a view change: the senders for this view, each with its last message";
        "RECOVERYRESPONSE from": "while recovering: the senders, each with its answer";
    }
    [Message] {
        "PREPARE(v, m, n, k)": "request m has op-number n in view v. In all messages, k is the sender's commit-number.";
        "PREPAREOK(v, n, i)": "replica i has the log of view v up to n";
        "COMMIT(v, k)": "view v has committed up to k";
        "STARTVIEWCHANGE(v, i)": "replica i has left for view v";
        "DOVIEWCHANGE(v, l, v′, n, k, i)": "the log l of replica i, with its length n and the replica's v′";
        "STARTVIEW(v, l, n, k)": "view v starts with the log l, of length n";
        "RECOVERY(i, x, v)": "replica i has restarted, with nonce x and view-number v on its disk";
        "RECOVERYRESPONSE(v, x, l, n, k, j)": "replica j is normal in view v. Only the primary includes l, n and k.";
        "GETSTATE(v, n′, i)": "replica i asks for the log of view v after n′";
        "NEWSTATE(v, l, n, k)": "l is the end of the log of view v, up to op-number n";
    }

    Core, "On a client's request m", "§4.1, steps 2 and 3" {
        "if I am not the primary: redirect the client; stop"
            REDIRECT: "I am a backup: the primary of view {0} is {1}";
            NO_PRIMARY: "my status is not normal: the client should try another replica";
        "if client-table has m or a later request:"
        "  repeat the reply, if there is one; stop"
            KNOWN_REQUEST: "the client's request {0} is not newer than its request {1}, which has op-number {2}";
        "append m to log"
        "send PREPARE for m to all"
            ORDER: "{0} gets op-number {1} in view {2}";
    }
    Core, "On PREPARE(v, m, n, k) or COMMIT(v, k)", "§4.1, steps 4 and 7; §8.1" {
        "if v < view-number: stop"
            OLD_VIEW: "dropped: the message is of view {0}, and I am in view {1}";
            SERVE_OLD_VIEW in "answers-old-primary": "skipped: I take a PREPARE of view {0}, although I left it for {1}";
        "if I am primary(v): stop"
            OWN_VIEW: "ignored: I am the primary of view {0} myself";
        "if sender = primary(v): restart view-change timer"
        "if v > view-number or status ≠ normal:"
        "  transfer(v); stop"
        "if n > op-number + 1: transfer(v)"
        "if COMMIT and k > op-number: transfer(v)"
            LACKS_STATE: "view {0} has reached op-number {1}; I was last normal in view {2}, and my log ends at {3}";
        "if n = op-number + 1: append m to log"
        "if n ≤ op-number: answer PREPAREOK(v, n, me)"
            PREPARE: "{0} is the next entry, op-number {1}";
            PREPARED_BEFORE: "I already have op-number {0}, and answer again";
        "commit(k)"
            HEAR_COMMIT: "view {0} has committed up to {1}; my commit-number is {2}";
    }
    Core, "On PREPAREOK(v, n, i)", "§4.1, step 5" {
        "if I am not the primary, or v ≠ view-number: stop"
            NOT_PRIMARY_OF: "not counted: I am not the primary of view {0} now";
        "prepared[i] ← max(prepared[i], n)"
            COUNT_BACKUP: "{0} has my log up to op-number {1}";
            COUNTED_BEFORE: "nothing new: I knew that {0} has op-number {1}";
            COUNT_MESSAGE in "count-messages": "skipped: I count the message of {0} as if {1} had sent it";
        "commit(the highest op-number that a majority has)"
            MAJORITY_PREPARED: "a majority has my log up to op-number {0}; my commit-number is {1}";
    }
    Core, "Primary: on the commit timer", "§4.1, step 6" {
        "for each backup:"
        "  if it lags: repeat my last PREPARE // ours"
        "  else: send COMMIT(view-number, commit-number)"
            SEND_COMMIT: "I am still the primary of view {0}, with commit-number {1}";
    }
    Core, "commit(k)", "§4.1, steps 5 and 7" {
        "while commit-number < min(k, op-number):"
        "  commit-number ← commit-number + 1"
        "  execute log[commit-number]"
            EXECUTE: "I had executed up to op-number {0}, and now execute up to {1}";
    }
    Core, "On the view-change timer, with v = view-number + 1; and first, on STARTVIEWCHANGE, DOVIEWCHANGE or RECOVERY with v > view-number", "§4.2, step 1" {
        "view-number ← v; status ← view-change"
        "STARTVIEWCHANGE from ← {me}"
        "DOVIEWCHANGE from ← {}"
        "send STARTVIEWCHANGE(v, me) to all"
        "restart the view-change timer"
            START_VIEW_CHANGE: "I leave view {0} for view {1}, whose primary is {2}";
    }
    Core, "On STARTVIEWCHANGE(v, i), while I change to view v", "§4.2, step 2; §8.2" {
        "add i to STARTVIEWCHANGE from"
        "if that is no majority:"
        "  ignore timeouts // ours"
        "  stop"
            COUNT_JOINED: "{0} left for view {1}; a majority is {2}";
            WAIT_FOR_OTHERS: "I stay in view {0}: too few replicas have joined this view change";
            ONE_EXCHANGE in "one-exchange": "skipped: I go on, although only {0} left for view {1}";
        "view-number on disk ← v // ours"
            WRITE_VIEW: "view {0} goes to the disk first";
            VOLATILE_VIEW in "as-published": "skipped: after a crash I will not remember that I left for view {0}";
            UNWRITTEN_VIEW in "one-exchange": "skipped: after a crash I will not remember that I left for view {0}";
        "send DOVIEWCHANGE to primary(v), once"
            DO_VIEW_CHANGE: "I tell {0} that I was last normal in view {1}, and that my log ends at {2}";
    }
    Core, "On DOVIEWCHANGE(v, l, v′, n, k, i)", "§4.2, step 3" {
        "if v ≠ view-number or status ≠ view-change: stop"
            LATE_LOG: "not counted: I am not changing to view {0} now";
        "add i to DOVIEWCHANGE from"
        "if that is no majority, or lacks me: stop"
            COUNT_LOGS: "I have the logs of {0} for view {1}; a majority is {2}";
        "L ← their logs with the largest v′"
            LATEST_VIEW: "the latest view in which one of these replicas was normal is {0}";
            VIEW_IGNORED in "longest-log": "skipped: I take a log of view {0}, although there is one of view {1}";
        "log ← the longest in L"
        "status ← normal; v′ ← v; prepared ← 0 for each"
        "k ← max(commit-number, the k of each message)"
        "send STARTVIEW(v, log, op-number, k) to all"
        "commit(k)"
        "cancel view-change timer; start commit timer"
            START_VIEW: "view {0} starts with the log of {1}: op-number {2}, commit-number {3}";
    }
    Core, "On STARTVIEW(v, l, n, k)", "§4.2, step 5" {
        "if v < view-number: stop"
        "if v = view-number and status = normal: stop"
        "if v = view-number and I am primary(v): stop"
            OLD_START_VIEW: "ignored: view {0} is not new to me; I am in view {1}";
        "view-number, v′ ← v; status ← normal; log ← l"
        "if op-number > k:"
        "  send PREPAREOK(v, op-number, me) to primary(v)"
        "commit(k); restart the view-change timer"
            ENTER_VIEW: "I enter view {0}: my log ended at op-number {1}, and now ends at {2}";
    }
    Core, "Recovery, on every start but the first", "§4.3" {
        "nonce ← nonce + 1; status ← recovering"
        "view-number ← view-number on disk // ours"
        "RECOVERYRESPONSE from ← {}"
        "send RECOVERY(me, nonce, view-number) to all"
            RECOVER: "I have lost my log, and ask for it with nonce {0}";
        "while status = recovering:"
        "  handle only RECOVERYRESPONSE; change no view"
            STILL_RECOVERING: "ignored: I am still recovering";
    }
    Core, "On RECOVERY(i, x, v)", "§4.3" {
        "if status ≠ normal: stop"
        "answer RECOVERYRESPONSE with view-number and x"
        "  and, as the primary, with l, n and k"
            ANSWER_RECOVERY: "I tell {0} that I am in view {1}, whose primary is {2}";
            CANNOT_HELP: "no answer: I am in the middle of a view change";
    }
    Core, "On RECOVERYRESPONSE(v, x, l, n, k, j)", "§4.3" {
        "if status ≠ recovering: stop"
            RECOVERY_OVER: "ignored: my recovery is over";
        "if x ≠ nonce: stop"
            OTHER_NONCE: "ignored: nonce {0} belongs to another recovery; mine is {1}";
            ANY_NONCE in "any-nonce": "skipped: I use an answer with nonce {0}, although mine is {1}";
        "RECOVERYRESPONSE from[j] ← j's latest answer"
        "w ← max(view-number on disk, the answers' views)"
        "if the answers are no majority: stop"
        "if primary(w) has not answered in view w: stop"
            COUNT_ANSWERS: "{0} answered; a majority is {1}, and I need {2}, the primary of view {3}";
        "view-number, v′ ← w; status ← normal"
        "log ← that primary's l"
        "acknowledge and commit its k, as on STARTVIEW"
            RECOVERED: "recovered in view {0}, with a log up to op-number {1}";
    }
    Core, "State transfer: transfer(v)", "§5.2" {
        "if I am normal in v: n′ ← op-number"
        "else: n′ ← commit-number"
        "answer GETSTATE(v, n′, me)"
            ASK_STATE: "I ask {0} for the log of view {1} after op-number {2}";
        "keep log and view-number for now // ours"
            KEEP_LOG: "I stay in view {0} until I have the log of view {1}";
            TRUNCATE_EARLY in "truncate-on-get-state": "skipped: I enter view {0} at once, and cut my log from {1} to {2}";
            TRUNCATE_AS_PUBLISHED in "as-published": "skipped: I enter view {0} at once, and cut my log from {1} to {2}";
    }
    Core, "On GETSTATE(v, n′, i)", "§5.2" {
        "if I am not normal in v, or n′ > op-number: stop"
        "answer NEWSTATE, with my log after n′"
            SEND_STATE: "{0} gets my log after op-number {1}; it ends at {2}";
            NO_STATE: "no answer: I am not normal in view {0} with a log up to op-number {1}";
    }
    Core, "On NEWSTATE(v, l, n, k)", "§5.2" {
        "p ← n − length of l"
        "if I am normal in v:"
        "  if I am a backup and p ≤ op-number < n:"
        "    append the entries after op-number to log"
        "    acknowledge, as on STARTVIEW"
        "  commit(k); stop"
        "if I would ignore STARTVIEW(v): stop"
        "if commit-number < p or commit-number > n: stop"
        "view-number, v′ ← v; status ← normal"
        "log ← my first p entries, then l"
        "acknowledge and commit k, as on STARTVIEW"
            TAKE_STATE: "my log ended at op-number {0}, and now matches view {1} up to {2}";
            OLD_STATE: "no new entries: the state of view {0} up to op-number {1} is of no use to me now";
    }

    Detail, "On the first start, when nonce is 0", "§4" {
        "nonce ← 1"
        "if I am primary(0):"
        "  prepared ← 0 for each; start the commit timer"
        "else: start the view-change timer"
            START: "the primary of view 0 is {0}";
    }
    Detail, "Lost and late messages", "" {
        "on a timer, while I wait for answers:"
        "  repeat my last messages"
        "  send GETSTATE to the next replica"
            REPEAT: "I am still waiting, and ask again";
        "on STARTVIEWCHANGE(v, i), if status = normal:"
        "  if v < view-number, or I am a backup:"
        "    answer COMMIT(view-number, commit-number)"
            TELL_VIEW: "I tell {0} that view {1} is running";
            OLD_VIEW_CHANGE: "ignored: the change to view {0} is over for me";
        "primary, if a request waits a whole timeout:"
        "  change to view-number + 1"
            PRIMARY_STALLED: "op-number {0} has waited for {1} ms";
        "on a timer that I no longer need: stop"
            NOTHING_TO_REPEAT: "ignored: I am no longer waiting for an answer";
            OLD_TIMER: "ignored: my role has changed since I set this timer";
    }
}
