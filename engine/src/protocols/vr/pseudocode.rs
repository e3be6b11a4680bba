//! Viewstamped Replication as pseudocode, with the rules that the handlers report.

crate::pseudocode! {
    source: "Liskov and Cowling, Viewstamped Replication Revisited, 2012; with 2f + 1 replicas, a majority is f + 1";

    [Assumption] {
        "Replicas":
            "are numbered from 0, and may crash and restart. The primary of view v is replica v mod the number of \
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
        "if client-table has m or a later request: only repeat the reply, if any"
            KNOWN_REQUEST: "the client's request {0} is not newer than its request {1}, which has op-number {2}";
        "otherwise append m to log;"
        "  send PREPARE(view-number, m, op-number, commit-number) to all"
            ORDER: "{0} gets op-number {1} in view {2}";
    }
    Core, "On PREPARE(v, m, n, k) or COMMIT(v, k)", "§4.1, steps 4 and 7; §8.1" {
        "if v < view-number: stop, even while the view change is unfinished"
            OLD_VIEW: "dropped: the message is of view {0}, and I am in view {1}";
            SERVE_OLD_VIEW in "answers-old-primary": "skipped: I take a PREPARE of view {0}, although I left it for {1}";
        "if I am the primary of v: stop"
            OWN_VIEW: "ignored: I am the primary of view {0} myself";
        "if v's primary has sent it: restart the view-change timer;"
        "if v > view-number or status ≠ normal: begin a state transfer for v; stop;"
        "if n > op-number + 1, or a COMMIT has k > op-number: begin one, but go on"
            LACKS_STATE: "view {0} has reached op-number {1}; I was last normal in view {2}, and my log ends at {3}";
        "on PREPARE: if n = op-number + 1: append m to log;"
        "  then, if n ≤ op-number: answer PREPAREOK(v, n, me)"
            PREPARE: "{0} is the next entry, op-number {1}";
            PREPARED_BEFORE: "I already have op-number {0}, and answer again";
        "commit up to k"
            HEAR_COMMIT: "view {0} has committed up to {1}; my commit-number is {2}";
    }
    Core, "On PREPAREOK(v, n, i), and on the commit timer", "§4.1, steps 5 and 6" {
        "if I am not the primary, or v ≠ view-number: stop"
            NOT_PRIMARY_OF: "not counted: I am not the primary of view {0} now";
        "prepared[i] ← n, if that raises it: each backup counts once"
            COUNT_BACKUP: "{0} has my log up to op-number {1}";
            COUNTED_BEFORE: "nothing new: I knew that {0} has op-number {1}";
            COUNT_MESSAGE in "count-messages": "skipped: I count the message of {0} as if {1} had sent it";
        "commit up to the highest op-number that a majority has, by prepared and my log"
            MAJORITY_PREPARED: "a majority has my log up to op-number {0}; my commit-number is {1}";
        "primary's timer: send COMMIT(view-number, commit-number) to all,"
        "  or my last PREPARE again where it seems lost"
            SEND_COMMIT: "I am still the primary of view {0}, with commit-number {1}";
    }
    Core, "To commit up to k", "§4.1, steps 5 and 7" {
        "execute the entries after commit-number up to k, as far as log reaches;"
        "commit-number ← the last of them, if there is one"
            EXECUTE: "I had executed up to op-number {0}, and now execute up to {1}";
    }
    Core, "View change to v", "§4.2, §8.2" {
        "begin it on the view-change timeout, with v = view-number + 1, and on a"
        "STARTVIEWCHANGE, DOVIEWCHANGE or RECOVERY with v > view-number, as it arrives:"
        "  view-number ← v; status ← view-change; send STARTVIEWCHANGE(v, me) to all;"
        "  STARTVIEWCHANGE from ← {me}; DOVIEWCHANGE from ← {}; restart the timer"
            START_VIEW_CHANGE: "I leave view {0} for view {1}, whose primary is {2}";
        "on STARTVIEWCHANGE(v, i), if v = view-number and status = view-change:"
        "  add i to STARTVIEWCHANGE from; go on, once, when that is a majority;"
        "  until then, a timeout begins no further view change"
            COUNT_JOINED: "{0} left for view {1}; a majority is {2}";
            WAIT_FOR_OTHERS: "I stay in view {0}: too few replicas have joined this view change";
            ONE_EXCHANGE in "one-exchange": "skipped: I go on, although only {0} left for view {1}";
        "view-number on disk ← v (the paper lacks this step)"
            WRITE_VIEW: "view {0} goes to the disk first";
            VOLATILE_VIEW in "as-published": "skipped: after a crash I will not remember that I left for view {0}";
            UNWRITTEN_VIEW in "one-exchange": "skipped: after a crash I will not remember that I left for view {0}";
        "send DOVIEWCHANGE(v, log, v′, op-number, commit-number, me) to v's primary,"
        "  even if that is me"
            DO_VIEW_CHANGE: "I tell {0} that I was last normal in view {1}, and that my log ends at {2}";
    }
    Core, "On DOVIEWCHANGE(v, l, v′, n, k, i)", "§4.2, step 3" {
        "if v ≠ view-number or status ≠ view-change: stop"
            LATE_LOG: "not counted: I am not changing to view {0} now";
        "add i to DOVIEWCHANGE from; go on only if that is a majority that includes me"
            COUNT_LOGS: "I have the logs of {0} for view {1}; a majority is {2}";
        "of their logs, prefer those with the largest v′"
            LATEST_VIEW: "the latest view in which one of these replicas was normal is {0}";
            VIEW_IGNORED in "longest-log": "skipped: I take a log of view {0}, although there is one of view {1}";
        "log ← the longest of those; status ← normal; v′ ← v; prepared ← 0 for each;"
        "k ← the largest k of all the messages, or commit-number if that is larger;"
        "send STARTVIEW(v, log, op-number, k) to all; commit up to k;"
        "stop the view-change timer; start the commit timer"
            START_VIEW: "view {0} starts with the log of {1}: op-number {2}, commit-number {3}";
    }
    Core, "On STARTVIEW(v, l, n, k)", "§4.2, step 5" {
        "if v < view-number: stop;"
        "if v = view-number, and status = normal or I am v's primary: stop"
            OLD_START_VIEW: "ignored: view {0} is not new to me; I am in view {1}";
        "enter v with l and k: view-number, v′ ← v; status ← normal; log ← l;"
        "  if op-number > k: send PREPAREOK(v, op-number, me) to v's primary;"
        "  commit up to k; restart the view-change timer"
            ENTER_VIEW: "I enter view {0}: my log ended at op-number {1}, and now ends at {2}";
    }
    Core, "Recovery, on every start but the first", "§4.3" {
        "nonce ← nonce + 1; view-number ← view-number on disk; status ← recovering;"
        "RECOVERYRESPONSE from ← {}; send RECOVERY(me, nonce, view-number) to all"
            RECOVER: "I have lost my log, and ask for it with nonce {0}";
        "while recovering, before all else: ignore all messages but RECOVERYRESPONSE;"
        "  change no view"
            STILL_RECOVERING: "ignored: I am still recovering";
        "on RECOVERY(i, x, v), if v ≤ view-number and status = normal:"
        "  answer RECOVERYRESPONSE with view-number and x; the primary adds its log"
            ANSWER_RECOVERY: "I tell {0} that I am in view {1}, whose primary is {2}";
            CANNOT_HELP: "no answer: I am in the middle of a view change";
        "on RECOVERYRESPONSE(v, x, l, n, k, j): if status ≠ recovering: stop"
            RECOVERY_OVER: "ignored: my recovery is over";
        "  if x ≠ nonce: stop"
            OTHER_NONCE: "ignored: nonce {0} belongs to another recovery; mine is {1}";
            ANY_NONCE in "any-nonce": "skipped: I use an answer with nonce {0}, although mine is {1}";
        "  add j to RECOVERYRESPONSE from; of j's answers, keep that of the latest view;"
        "  w ← the latest view among the answers and view-number on disk;"
        "  wait for a majority, without me, in which w's primary has answered in view w"
            COUNT_ANSWERS: "{0} answered; a majority is {1}, and I need {2}, the primary of view {3}";
        "  then view-number, v′ ← w; status ← normal; log ← that primary's l;"
        "  go on with its k, as on STARTVIEW"
            RECOVERED: "recovered in view {0}, with a log up to op-number {1}";
    }
    Core, "State transfer for view v", "§5.2" {
        "send GETSTATE(v, n′, me) to the sender; n′ is op-number if I am normal in v,"
        "  and otherwise commit-number, for a view change may have replaced the rest"
            ASK_STATE: "I ask {0} for the log of view {1} after op-number {2}";
        "keep my log and my view until NEWSTATE arrives (unlike the paper)"
            KEEP_LOG: "I stay in view {0} until I have the log of view {1}";
            TRUNCATE_EARLY in "truncate-on-get-state": "skipped: I enter view {0} at once, and cut my log from {1} to {2}";
            TRUNCATE_AS_PUBLISHED in "as-published": "skipped: I enter view {0} at once, and cut my log from {1} to {2}";
        "on GETSTATE(v, n′, i), if I am normal in view v and n′ ≤ op-number:"
        "  answer NEWSTATE(v, my log after n′, op-number, commit-number)"
            SEND_STATE: "{0} gets my log after op-number {1}; it ends at {2}";
            NO_STATE: "no answer: I am not normal in view {0} with a log up to op-number {1}";
        "on NEWSTATE(v, l, n, k), where l begins after op-number p = n − its length:"
        "if I am a normal backup in v, and p ≤ op-number < n:"
        "  append the entries after op-number to log; send PREPAREOK as on STARTVIEW;"
        "if I am normal in v: commit up to k; stop;"
        "if I would take a STARTVIEW of v, and p ≤ commit-number ≤ n:"
        "  view-number, v′ ← v; status ← normal; log ← my first p entries and then l;"
        "  go on with k, as on STARTVIEW"
            TAKE_STATE: "my log ended at op-number {0}, and now matches view {1} up to {2}";
            OLD_STATE: "no new entries: the state of view {0} up to op-number {1} is of no use to me now";
    }

    Detail, "On the first start, when nonce is 0", "§4" {
        "nonce ← 1; if I am the primary of view 0: prepared ← 0 for each backup;"
        "start the commit timer as a primary, and the view-change timer as a backup"
            START: "the primary of view 0 is {0}";
    }
    Detail, "Lost and late messages", "" {
        "on a timer: repeat what a view change, a recovery or a state transfer has sent;"
        "  GETSTATE goes to the next replica"
            REPEAT: "I am still waiting, and ask again";
        "if I am normal: answer a STARTVIEWCHANGE of an earlier view with COMMIT of mine;"
        "  a backup also answers one of its own view"
            TELL_VIEW: "I tell {0} that view {1} is running";
            OLD_VIEW_CHANGE: "ignored: the change to view {0} is behind me";
        "as a primary with a request that stays uncommitted for long: start a view change"
            PRIMARY_STALLED: "op-number {0} has waited for {1} ms";
        "ignore a timer that I no longer need"
            NOTHING_TO_REPEAT: "ignored: I am no longer waiting for an answer";
            OLD_TIMER: "ignored: my role has changed since I set this timer";
    }
}
