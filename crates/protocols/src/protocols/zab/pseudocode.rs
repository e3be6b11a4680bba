//! Pseudocode for Zab, ZooKeeper's atomic broadcast. An elected leader establishes a new epoch, synchronises a quorum
//! with the latest history (log), and then broadcasts transactions.
//!
//! `ℓ` is the leader, `f` a follower, `e′` the new epoch and `z` a zxid (transaction id). `f.p` and `f.a` are the
//! paper's names for `acceptedEpoch` and `currentEpoch`. `ACK-E of`, `NEWLEADER sent to` and the like are variables
//! that hold sets of nodes. "Ours" marks a departure from the cited source. `stop` ends the handler.
//!
//! Each `NAME: "…"` is the explanation that a node ("I") reports when it executes the line above. `NAME in "id"`
//! applies to a variant of the protocol that deliberately skips or alters the line. See
//! [`pseudocode!`](crate::pseudocode) for the syntax.

crate::pseudocode! {
    source: "Junqueira, Reed and Serafini, Zab: High-performance broadcast for primary-backup systems, 2011; f.p is the \
             last epoch that a node has promised, and f.a the last one whose history it has accepted",
    uses: [crate::protocol::growing_timeouts::rule::PSEUDOCODE];

    [Assumption] {
        "Nodes":
            "There are n, numbered from 0. They may crash and restart. A quorum is more than n/2, and can include \
             the leader.";
        "Links":
            "may lose, duplicate, delay and reorder messages, and the receiver knows the sender. But safety needs \
             more: all messages except Notification travel on channels.";
        "Channels":
            "A channel joins one attempt to follow with one attempt to lead. It delivers its messages once, in \
             order and without a gap, or it closes. The last block of lines builds channels from the links: each \
             attempt is named by (count of starts, a rising counter), a message carries the names of both ends, and \
             each direction numbers its messages from 0. CEPOCH has only the follower's name, and always the number 0.";
        "A better vote":
            "has fewer lost elections, which is our rule; then a higher currentEpoch, a higher zxid, a higher id.";
        "Disk":
            "survives a crash. A line's changes to it are one atomic write, and all that follows in the step waits \
             for that write.";
        "Transactions":
            "are commands with a zxid ⟨epoch, counter⟩. Zxids are compared by epoch first. The last zxid of an empty \
             history is ⟨0,0⟩. Positions count from 1.";
        "A single node":
            "is its own quorum. It tests each count as soon as it has counted itself.";
        "Bookkeeping":
            "Besides the state below, a node keeps its count of starts on the disk. In memory it keeps its count \
             of elections lost in a row, the votes of this round, how often it has repeated its own, and each \
             channel's names and next numbers. A leader also keeps e′, the highest e of a CEPOCH, each follower's \
             ACK-E and last ACK, and the nodes that it has heard since its last check. All are 0 or empty at first.";
    }
    [Durable] {
        "acceptedEpoch = 0": "f.p: the last epoch that I have promised, with the leader that has the promise";
        "currentEpoch = 0": "f.a: the last epoch whose initial history I have accepted";
        "history = []": "the transactions that I have accepted";
    }
    [Volatile] {
        "state = LOOKING": "LOOKING, FOLLOWING or LEADING";
        "committed = ⟨0,0⟩": "the last transaction that I have delivered";
        "round = 0": "the round of the election";
        "vote": "while LOOKING: the best node that I know in this round, with its currentEpoch and last zxid";
        "phase": "follower and leader: Discovery, Synchronization or Broadcast. A leader in Broadcast is the primary.";
        "leader": "follower: the node that I follow";
        "CEPOCH of": "leader: the nodes that have sent CEPOCH";
        "ACK-E of": "leader: the nodes that have promised my epoch e′ to me";
        "NEWLEADER sent to": "leader: the followers that have been sent my history";
        "ACK-LD of": "leader: the nodes that have accepted it";
    }
    [Message] {
        "Notification(state, round, leader, currentEpoch, zxid, lost elections)":
            "the sender's state and round, and its vote. The first vote after a look() is marked as after a failure, \
             unless the node has just started or was in Broadcast. A node that this vote brings into the round marks \
             its first vote too.";
        "CEPOCH(epoch, channel, number)":
            "the follower's acceptedEpoch. Every message on a channel has the channel's name and a number, which the \
             lines leave out.";
        "NEWEPOCH(epoch, channel, number)": "the leader's new epoch e′";
        "ACK-E(currentEpoch, history, promise, channel, number)":
            "promise says whether the follower has promised e′ to this leader";
        "NEWLEADER(epoch, after, history, sync, channel, number)":
            "the leader's transactions after position after. sync only names the case: DIFF, TRUNC, or SNAP for a \
             whole history.";
        "ACK-LD(zxid, channel, number)": "the follower has accepted the history, which ends at zxid";
        "COMMIT-LD(zxid, channel, number)": "all up to zxid is committed";
        "PROPOSE(zxid, transaction, channel, number)": "the next transaction";
        "ACK(zxid, channel, number)": "the follower has the history up to zxid";
        "COMMIT(zxid, channel, number)": "this transaction is committed";
        "PING(channel, number)": "the leader is alive";
        "PONG(channel, number)": "the follower is alive";
    }

    Core, "Phase 1, Discovery: follow(ℓ)", "step f.1.1" {
        "state ← FOLLOWING; leader ← ℓ; phase ← Discovery"
        "send CEPOCH(acceptedEpoch) on a new channel"
        "repeat it until ℓ answers // ours"
            SEND_CEPOCH: "I tell {0} that f.p = {1}";
    }
    Core, "Leader: on CEPOCH(e) on a new channel from f", "steps ℓ.1.1, ℓ.3.3" {
        "add f to CEPOCH of; remove f from ACK-E of"
        "remove f from NEWLEADER sent to"
        "remove f from ACK-LD of"
            OPEN_CHANNEL: "{0} joins with f.p = {1}";
        "if e′ is chosen:"
        "  if e > e′: look(); stop // ours"
        "  answer NEWEPOCH(e′); stop"
            LATE_FOLLOWER: "{0} joins later, and gets the same epoch, {1}";
            LATER_PROMISE: "{0} has promised epoch {1}, later than my {2}: I start again";
        "if CEPOCH of is no quorum: stop"
        "e′ ← 1 + max(acceptedEpoch, each e received)"
        "acceptedEpoch ← e′, promised to me"
        "add me to ACK-E of"
        "send NEWEPOCH(e′) to the others in CEPOCH of"
            COUNT_CEPOCH: "I have CEPOCH from {0}; a quorum is {1}";
            NEW_EPOCH: "the latest promise that I know is {0}, so e′ = {1}";
    }
    Core, "Follower: on NEWEPOCH(e′)", "step f.1.2" {
        "if e′ < acceptedEpoch: look(); stop"
        "if e′ > acceptedEpoch:"
        "  acceptedEpoch ← e′, promised to leader"
            PROMISE: "promised: epoch {0} is later than f.p = {1}; I report f.a = {2} and last zxid {3}";
            OLD_EPOCH: "refused: epoch {0} is older than f.p = {1}";
        "promise ← e′ is promised to leader"
            PROMISED_ELSEWHERE: "I answer without a promise: I have promised epoch {0} to {1}";
            PROMISE_TWICE in "promise-twice": "skipped: I promise epoch {0} again, although {1} has that promise";
        "phase ← Synchronization"
        "answer ACK-E(currentEpoch, history, promise)"
            ANSWER_EPOCH: "I answer the NEWEPOCH of {0}";
            PROMISED_BEFORE: "I have promised epoch {0} to this leader before, and answer again";
    }
    Core, "Leader: on ACK-E from f", "step ℓ.1.2" {
        "keep the answer"
        "if promise: add f to ACK-E of"
            TAKE_ANSWER: "I have the history of {0}";
        "if phase ≠ Discovery: go to phase 2"
        "if ACK-E of is no quorum: stop"
            COUNT_PROMISES: "{0} promised epoch {1}; a quorum is {2}";
        "H ← the histories of ACK-E of"
        "  with the highest currentEpoch"
            LATEST_EPOCH: "the highest f.a in the quorum is {0}";
            EPOCH_IGNORED in "history-by-zxid": "skipped: I take a history with f.a = {0}, although there is one with {1}";
        "history ← the one in H with the highest zxid"
        "currentEpoch ← e′ // in the same write"
        "phase ← Synchronization; add me to ACK-LD of"
            CHOOSE_HISTORY: "I take the history of {0}, which ends at zxid {1}";
    }
    Core, "Phase 2, Synchronization: leader, once for each ACK-E from f", "step ℓ.2.1" {
        "p ← length of the prefix that f shares"
        "h ← all my history after p"
        "send NEWLEADER(e′, p, h) to f"
        "add f to NEWLEADER sent to"
            SEND_HISTORY: "{0} shares my history up to position {1}; mine ends at position {2}";
            HOLE_IN_DIFF in "hole-in-diff": "skipped: {0} gets only {1} of the {2} transactions that it lacks";
    }
    Core, "Follower: on NEWLEADER(e′, p, h)", "step f.2.1" {
        "if e′ ≠ acceptedEpoch: look(); stop"
        "if history ends before p: look(); stop"
            PROMISED_EPOCH: "epoch {0} is the one that I have promised";
            OTHER_EPOCH: "refused: the history of epoch {0} does not fit my state, with f.p = {1}";
        "delete all after p from history"
            DROP_TAIL: "I drop my history after position {0}; it ended at position {1}";
            KEEP_TAIL in "keep-tail": "skipped: I keep my history after position {0}; it ends at position {1}";
        "append h to history; currentEpoch ← e′"
            ACCEPT_HISTORY: "f.a is now {0}, and my history ends at zxid {1}";
        "put all of that in one write"
            WRITE_TOGETHER: "epoch {0} and its history go to the disk in one write";
            WRITE_EPOCH_FIRST in "epoch-before-history": "skipped: epoch {0} reaches the disk before its history";
        "wait for the write; answer ACK-LD"
            ACK_AFTER_WRITE: "the answer waits until the history up to zxid {0} is on the disk";
            ACK_EARLY in "ack-ld-before-fsync": "skipped: I answer before the history up to zxid {0} is on the disk";
    }
    Core, "Leader in Synchronization: on ACK-LD from f", "step ℓ.2.2" {
        "add f to ACK-LD of"
        "if ACK-LD of is no quorum: stop"
            COUNT_SYNCED: "my history is at {0}; a quorum is {1}";
            SKIP_QUORUM in "broadcast-unsynced": "skipped: I go on, although my history is only at {0}; a quorum is {1}";
        "phase ← Broadcast"
        "send COMMIT-LD(my last zxid) to ACK-LD of"
        "deliver(my last zxid)"
            ESTABLISH: "I am the primary of epoch {0}, and commit up to zxid {1}";
    }
    Core, "Primary: on ACK-LD(z) from f", "step ℓ.3.4" {
        "handle it as ACK(z); add f to ACK-LD of"
        "answer COMMIT-LD(committed)"
            COMMIT_FOR_JOINER: "{0} learns that all up to zxid {1} is committed";
            COMMIT_ECHO in "commit-ld-echoes": "skipped: I name only zxid {0}, although all up to {1} is committed";
    }
    Core, "Follower: on COMMIT-LD(z)", "step f.2.2" {
        "phase ← Broadcast; deliver(z)"
            COMMIT_HISTORY: "all up to zxid {0} is committed";
    }
    Core, "Phase 3, Broadcast: on a client's command c", "step ℓ.3.1" {
        "if I am not the primary: redirect the client; stop"
            REDIRECT: "I follow {0}: the client should ask there";
            NO_PRIMARY: "I know no primary: the client should try another node";
        "Q ← all in NEWLEADER sent to // ours"
            PROPOSE_TO_JOINERS: "still joining, and included: {0}";
            OMIT_JOINERS in "propose-to-synced": "skipped: still joining, and left out: {0}";
        "z ← ⟨e′, the next counter, from 1⟩"
        "append (z, c) to history; write it to disk"
        "send PROPOSE(z, c) to Q"
            PROPOSE: "{0} gets zxid {1}";
    }
    Core, "Follower: on PROPOSE(z, c)", "step f.3.1" {
        "append (z, c) to history; write it to disk"
        "answer ACK(z)"
            ACCEPT: "{0} with zxid {1} takes position {2}";
    }
    Core, "Primary: on ACK(z) from f", "step ℓ.3.2" {
        "note that f has my history up to z"
            COUNT_ACK: "{0} has my history up to zxid {1}";
        "while a quorum has the next zxid z in e′:"
        "  send COMMIT(z) to ACK-LD of; deliver(z)"
            COMMIT: "committed: a quorum has my history up to zxid {0}";
    }
    Core, "Follower: on COMMIT(z)", "step f.3.2" {
        "if z is the next after committed: deliver(z)"
            NOT_NEXT: "not delivered: zxid {0} is not my next transaction";
            COMMIT_NEXT: "zxid {0} is committed";
    }
    Core, "deliver(z)", "steps f.2.2, f.3.2" {
        "apply history after committed, up to z"
        "committed ← the last zxid applied"
            DELIVER: "I had delivered up to position {0}, and now deliver up to position {1}";
    }
    Core, "Election, while LOOKING; safety does not depend on who wins", "not in the paper; simplified from ZooKeeper" {
        "look():"
        "  close my channels; state ← LOOKING"
        "  round ← round + 1"
        "  vote ← me; send it to all"
        "on a vote of a later round:"
        "  round ← that round; forget all votes"
        "  vote ← me; send it to all"
            LOOK: "in round {0} I vote for myself, with f.a = {1} and last zxid {2}";
        "on a better vote of my round:"
        "  vote ← it; send it to all"
            BETTER_VOTE: "I now vote for {0} (f.a = {1}, last zxid {2}) instead of {3}";
        "on a worse vote, or one of an earlier round:"
        "  answer with mine"
            KEEP_VOTE: "{0} votes for {1}; I vote for {2}";
            OLD_ROUND: "the vote is of round {0}, and I am in round {1}: I tell the sender my vote";
        "when a quorum, with its node, shares my vote:"
        "  wait a moment for a better vote"
        "  if vote ≠ me: follow(vote); stop"
        "  state ← LEADING; phase ← Discovery"
        "  CEPOCH of ← {me}; forget e′ and all answers"
        "  ACK-E of, NEWLEADER sent to, ACK-LD of ← {}"
            AWAIT_BETTER_VOTE: "{0} of {1} votes are for {2}: I wait a moment for a better one";
            ELECTED: "{0} of {1} votes are for {2}, which ends the election";
        "on a Notification from a LEADING node: follow it"
            LEADER_EXISTS: "{0} already leads, so I follow it";
    }

    Detail, "Noticing failures", "§V" {
        "leader, at every tick: send PING on each channel"
        "follower, on PING: answer PONG"
            PING: "I ping {0}";
            ANSWER_PING: "my leader {0} is alive";
            PONG: "my follower {0} is alive";
        "follower, if the leader is silent: look()"
        "follower, if the leader is LOOKING again: look()"
            LEADER_SILENT: "I have not heard from my leader in time";
            LEADER_LOOKING: "my leader {0} is LOOKING again";
        "leader, if no quorum answers: look()"
        "leader, if Broadcast is not reached in time: look()"
            QUORUM_ANSWERS: "I go on leading: I have heard from {0}, myself included; a quorum is {1}";
            QUORUM_SILENT: "I step down: I have heard only from {0}, myself included; a quorum is {1}";
            NEVER_ESTABLISHED: "I did not finish Discovery and Synchronization in time";
    }
    Detail, "On start", "" {
        "read acceptedEpoch, currentEpoch and history"
        "count this start on disk; look()"
            START: "f.p = {0}, f.a = {1}, and my history ends at zxid {2}";
    }
    Detail, "Keeping an election going", "" {
        "on a timer: repeat my vote"
        "if vote ≠ me, and a quorum has voted:"
        "  after 8 repeats: look()"
        "on a later round after a failure, if vote = me:"
        "  8 such repeats count as a lost election"
            REPEAT_VOTE: "I still vote for {0} in round {1}";
            GIVE_UP_VOTE: "the election of {0} takes too long";
            ROUND_FAILED: "round {0} has failed, so the repeats of my vote count towards a lost election";
        "leader, on a LOOKING node's vote:"
        "  answer a Notification that I lead"
            ANNOUNCE: "I tell {0} that I lead";
        "on any other vote after my election: stop"
        "on a timer of a former state: stop"
            ELECTION_OVER: "ignored: I am no longer LOOKING";
            OLD_TIMER: "ignored: I am LOOKING again";
    }
    Detail, "Channels: on a message from f, first", "" {
        "if it is a CEPOCH with a higher name than f's last:"
        "  open a channel"
        "if it is the leader's number 0: note its name"
        "if its names match no open channel: stop"
            OTHER_CHANNEL: "ignored: the message belongs to no open channel of mine";
        "if I have had its number: stop"
            COPY: "ignored: I have had this message before";
        "if it skips a number:"
        "  close the channel; follower: look(); stop"
        "  forget the ACKs of f; remove f from CEPOCH of"
        "  remove f from ACK-E of; remove f from ACK-LD of"
        "  remove f from NEWLEADER sent to; stop"
            BROKEN_CHANNEL: "a message from {0} before number {1} is missing";
    }
}
