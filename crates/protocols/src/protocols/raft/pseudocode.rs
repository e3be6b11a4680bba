//! Pseudocode for Raft. A majority elects a leader for a term. The leader replicates its log, and commits an entry of
//! its term once a majority stores it.
//!
//! Names follow Figure 2 of the paper. `c` is a candidate and `f` a follower. A follower is "in step" while the leader
//! pipelines entries to it; a "repetition" is a retransmission. "Ours" marks a departure from the cited source. `stop`
//! ends the handler.
//!
//! Each `NAME: "…"` is the explanation that a node ("I") reports when it executes the line above. `NAME in "id"`
//! applies to a variant of the protocol that deliberately skips or alters the line. See
//! [`pseudocode!`](crate::pseudocode) for the syntax.

crate::pseudocode! {
    source: "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (extended version), 2014; \
             Ongaro's thesis, Consensus: Bridging Theory and Practice, 2014",
    uses: [crate::protocol::growing_timeouts::rule::PSEUDOCODE];

    [Assumption] {
        "Nodes": "may crash and restart, but are not Byzantine. A majority is more than half of members. “All” means all other members.";
        "Links": "may lose, duplicate, delay and reorder messages. The receiver knows the sender.";
        "Disk":
            "survives a crash. A line's changes to it are one atomic write, and all that follows in the step waits \
             for that write.";
        "Terms": "The term of a message is its sender's currentTerm, unless a line says otherwise.";
        "Timers": "The election timeout is drawn at random each time. The heartbeat timer is much shorter.";
        "refuse": "answers no, and ends the step.";
        "hint":
            "is the index after my last entry of conflictTerm, or conflictIndex if I have none, and at most \
             prevLogIndex. Figure 2 goes back by one index; §5.3 describes this shortcut.";
        "A single node":
            "is its own majority. It tests each count as soon as it has counted itself.";
        "Bookkeeping":
            "Besides the state below, a leader keeps in memory which followers have answered since its last \
             quorum check. A follower f is in step from a success until a refusal or a repetition. overdue[f] counts \
             the heartbeats for which sent entries have been unacknowledged, and silent[f] those since f's last success.";
    }
    [Durable] {
        "currentTerm = 0": "the latest term that I have seen";
        "votedFor = none": "the node that has my vote in that term";
        "log[] = []":
            "entries of a term and a command, from index 1. Index 0 counts as an entry of term 0 in every log.";
        "lastIncludedIndex" [With("snapshot_every")]: "the last index that my snapshot replaces";
        "lastIncludedTerm" [With("snapshot_every")]: "the term of that entry";
    }
    [Volatile] {
        "role = follower": "follower, pre-candidate, candidate or leader";
        "commitIndex = 0": "the highest index that I know to be committed; it never falls";
        "lastApplied = 0": "the highest index that I have applied";
        "leader = none": "the leader that I have heard since my election timer last ran out";
        "members": "the nodes of the cluster";
        "pre-votes" [With("pre_vote")]: "pre-candidate: the nodes that would vote for me";
        "votes": "candidate: the nodes that have voted for me in this term";
        "nextIndex[]": "leader: for each follower, the next index to send";
        "matchIndex[]": "leader: for each follower, the index up to which I know that its log matches mine";
    }
    [Message] {
        "RequestVote(term, candidateId, lastLogIndex, lastLogTerm)":
            "asks for a vote, with the index and the term of the sender's last entry";
        "RequestVoteResponse(term, voteGranted)": "grants or refuses the vote";
        "AppendEntries(term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit)":
            "to follower f: entries are the leader's from nextIndex[f] on, or the first few of them. prevLogIndex is \
             the index before them, and prevLogTerm the term there. leaderCommit is the leader's commitIndex.";
        "AppendEntriesResponse(term, success, matchIndex, prevLogIndex, conflictTerm, conflictIndex)":
            "A success has matchIndex: the request's prevLogIndex plus the number of its entries. A refusal repeats \
             prevLogIndex, and names the sender's term at that index and the first index of that term; if its log is \
             too short, no term and the index after its end.";
        "PreVote(term, candidateId, lastLogIndex, lastLogTerm)" [With("pre_vote")]:
            "asks whether the receiver would vote in term, which is the sender's currentTerm + 1";
        "PreVoteResponse(term, voteGranted)" [With("pre_vote")]: "If granted, term is that of the PreVote.";
        "InstallSnapshot(term, leaderId, lastIncludedIndex, lastIncludedTerm, lastConfig, data)" [With("snapshot_every")]:
            "the leader's snapshot, with the members at its end";
        "InstallSnapshotResponse(term, lastIncludedIndex)" [With("snapshot_every")]:
            "counts as a success with this matchIndex";
        "Heartbeat(term, leaderId, round)" [With("lease_reads")]: "asks to renew the lease";
        "HeartbeatResponse(term, round)" [With("lease_reads")]: "acknowledges that round";
    }

    Core, "In every role", "§5.1, Figure 2" {
        "on any message with term > currentTerm:"
        "  currentTerm ← term; votedFor ← none"
        "  role ← follower; leader ← none"
            NEWER_TERM: "term {0} is newer than mine, {1}: I adopt it and have no vote in it yet";
        "before any send:"
        "  write currentTerm and votedFor to disk"
            WRITE_VOTE: "currentTerm {0} and votedFor {1} go to the disk first";
            VOLATILE_VOTE in "volatile-term-and-vote": "skipped: a crash will erase currentTerm {0} and votedFor {1}";
        "while lastApplied < commitIndex:"
        "  lastApplied ← lastApplied + 1"
        "  apply log[lastApplied]"
            APPLY: "I had applied the log up to index {0}, and now apply it up to {1}";
    }
    Core, "On election timeout, unless I lead", "§5.2" {
        "currentTerm ← currentTerm + 1"
        "role ← candidate; leader ← none"
        "votedFor ← me; votes ← {me}"
        "restart the election timer // random timeout"
            STAND: "I am a candidate in term {0}";
        "send RequestVote to all"
            REQUEST_VOTES: "my log ends at index {0}, in term {1}";
    }
    Core, "On RequestVote from candidate c", "§5.2, §5.4.1" {
        "if term < currentTerm: refuse"
            STALE_CANDIDATE: "refused: the candidate's term {0} is older than mine, {1}";
        "if votedFor is neither none nor c: refuse"
            ALREADY_VOTED: "refused: I have already voted for {0} in term {1}";
        "if lastLogTerm < my last term: refuse"
            OLDER_LAST_TERM: "refused: the candidate's last term {0} is older than mine, {1}";
            OLDER_LAST_TERM_IGNORED in "vote-ignores-log":
                "skipped: the candidate's last term {0} is older than mine, {1}, but I go on";
        "if lastLogTerm = my last term"
        "    and lastLogIndex < mine: refuse"
            SHORTER_LOG: "refused: both logs end in term {0}, but the candidate's ends at index {1} and mine at {2}";
            SHORTER_LOG_IGNORED in "vote-ignores-log":
                "skipped: both logs end in term {0}, the candidate's at index {1} and mine at {2}, but I go on";
        "votedFor ← c; restart the election timer"
        "grant the vote"
            GRANT_VOTE: "granted: {0} has my only vote in term {1}; its log ends in term {2} at index {3}, mine in \
                         term {4} at index {5}";
    }
    Core, "On RequestVoteResponse", "§5.2" {
        "if role ≠ candidate or term ≠ currentTerm: stop"
        "if not voteGranted: stop"
        "add the sender to votes"
            COUNT_VOTE: "I have the votes of {0}; a majority is {1}";
            VOTE_REFUSED: "not counted: {0} refuses its vote";
            STALE_VOTE: "not counted: the answer is of term {0}, and I am in term {1}";
            NOT_A_CANDIDATE: "not counted: I am no longer a candidate";
        "if votes is a majority:"
        "  role ← leader; leader ← me"
        "  for each follower f:"
        "    nextIndex[f] ← my last index + 1"
        "    matchIndex[f] ← 0"
            LEAD: "I lead term {0}, and start with nextIndex {1} and matchIndex 0 for every follower";
        "  append (currentTerm, no-op) to log // §8" [With("no_op")]
            APPEND_NO_OP: "the no-op gets index {0} and term {1}";
        "  send AppendEntries to all"
        "  start the heartbeat timer"
            ANNOUNCE_LEAD: "I tell all that I lead, so that no node starts an election";
    }
    Core, "On a client's command", "§5.3, §8" {
        "if role ≠ leader: redirect the client; stop"
            REDIRECT: "I do not lead: the client should ask {0}";
            NO_LEADER_KNOWN: "I do not lead and know no leader: the client should try another node";
        "append (currentTerm, command) to log"
        "write it to disk"
        "for each follower f that is in step:"
        "  send AppendEntries to f"
        "  nextIndex[f] ← next unsent index // pipelining"
            APPEND_COMMAND: "{0} gets index {1} and term {2}";
    }
    Core, "Leader: on the heartbeat timer", "§5.2, §5.3" {
        "for each follower f:"
        "  if overdue[f] ≥ 2: // ours"
        "    nextIndex[f] ← matchIndex[f] + 1"
        "  send AppendEntries to f"
            HEARTBEAT: "I still lead term {0}, and my commitIndex is {1}";
    }
    Core, "On AppendEntries", "§5.3" {
        "if term < currentTerm: refuse"
            STALE_LEADER: "refused: the sender's term {0} is older than mine, {1}";
        "role ← follower; leader ← the sender"
        "restart the election timer"
            FOLLOW: "{0} leads term {1}";
            SECOND_LEADER: "ignored: {0} claims term {1}, which I lead myself";
        "if log[prevLogIndex] is missing: refuse"
        "if log[prevLogIndex].term ≠ prevLogTerm: refuse"
            MISSING_PREVIOUS: "refused: prevLogIndex is {0}, but my log ends at index {1}";
            DIFFERENT_PREVIOUS: "refused: my entry at index {0} has term {1}, but prevLogTerm is {2}";
        "if an entry differs in term from log[i]:"
        "  delete index i and all later ones from log"
            TRUNCATE: "my entry at index {0} has term {1}, the leader's has term {2}: I delete mine from there on";
        "else: keep all of log"
            KEEP_ENTRIES: "the message ends at index {0} and my log at {1}, without a conflict: my entries stay";
            TRUNCATE_ANYWAY in "truncate-unconditionally":
                "skipped: I delete my entries from index {0} on, although none conflicts";
        "append the entries that I lack to log"
            APPEND_ENTRIES: "my log ended at index {0}, and now matches the leader's up to {1}";
            NOTHING_NEW: "the message has no new entry: my log matches the leader's up to index {0}";
        "put a new currentTerm in the same write"
            WRITE_TERM_WITH_ENTRIES: "term {0} and the entries go to the disk in one write";
            WRITE_TERM_LATE in "entries-before-term": "skipped: the entries reach the disk before term {0} does";
        "wait until the entries are on disk"
            WRITE_ENTRIES: "the answer waits until index {0} is on the disk";
            ANSWER_EARLY in "acknowledge-before-fsync": "skipped: I answer before index {0} is on the disk";
        "m ← prevLogIndex + number of entries"
        "answer success, with matchIndex m"
            ANSWER_SUCCESS: "I answer that my log matches up to index {0}";
        "leaderCommit ← min(leaderCommit, m)"
            CAP_COMMIT: "the message confirms my log only up to index {0}";
            COMMIT_UNCHECKED in "commit-to-log-length":
                "skipped: I commit up to index {0}, although the message confirms my log only up to {1}";
        "commitIndex ← max(commitIndex, leaderCommit)"
            LEARN_COMMIT: "leaderCommit {0} is above my commitIndex, {1}";
    }
    Core, "Leader: on AppendEntriesResponse from f", "§5.3, §5.4.2" {
        "if term < currentTerm: stop"
            STALE_ANSWER: "ignored: the answer is of term {0}, and I am in term {1}";
            STALE_ANSWER_COUNTED in "count-old-answers": "skipped: I use an answer of term {0} in term {1}";
        "if not success:"
        "  nextIndex[f] ← max(hint, matchIndex[f] + 1)"
        "  send AppendEntries to f; stop"
            BACK_UP: "{0} does not have my entry at index {1}: I try again with nextIndex {2}";
        "m ← the answer's matchIndex"
        "matchIndex[f] ← max(matchIndex[f], m)"
        "nextIndex[f] ← max(nextIndex[f], m + 1)"
        "send f any unsent entries, as for a command"
            MATCH: "the log of {0} matches mine up to index {1}";
            KNOWN_MATCH: "nothing new: I knew that the log of {0} matches mine up to index {1}";
        "N ← the highest index that a majority stores"
        "if N ≤ commitIndex: stop"
            MAJORITY_STORES: "a majority ({0} of {1}) stores my log up to index {2}; commitIndex is {3}";
        "if log[N].term ≠ currentTerm: stop"
            OLDER_ENTRY: "not committed: the entry at index {0} has term {1}, not my term {2}";
            OLDER_ENTRY_COUNTED in "commit-older-term":
                "skipped: the entry at index {0} has term {1}, not my term {2}, but I go on";
        "commitIndex ← N"
            COMMIT: "committed up to index {0}, an entry of term {1}";
    }
    Core, "On election timeout, before an election", "extension, thesis §9.6" {
        "role ← pre-candidate; leader ← none"
        "pre-votes ← {me}; restart the election timer"
        "send PreVote to all; stop" [With("pre_vote")]
            ASK_PRE_VOTES: "my election timer has run out: I ask whether I could win term {0}";
            NO_PRE_VOTE in "no-pre-vote": "skipped: I leave term {0} without asking whether I could win";
    }

    Extension("pre_vote"), "On PreVote, without adopting its term", "thesis §9.6" {
        "if I could not vote for it in term: refuse"
        "if leader ≠ none: refuse"
            PRE_VOTE_TERM_USED: "refused: the sender asks about term {0}; I am in term {1}, and votedFor is {2}";
            PRE_VOTE_HEARS_LEADER: "refused: as far as I know, {0} still leads";
            PRE_VOTE_BOUND_BY_LEASE: "refused: until my election timer runs out, a leader's lease may rely on me";
        "if its log is behind mine: refuse"
            PRE_VOTE_LOG_BEHIND:
                "refused: the sender's log ends in term {0} at index {1}, mine in term {2} at index {3}";
            PRE_VOTE_LOG_IGNORED in "vote-ignores-log":
                "skipped: the sender's log ends in term {0} at index {1}, mine in term {2} at index {3}";
        "grant it // changes no state"
            GRANT_PRE_VOTE: "agreed: I would vote for {0} in term {1}";
    }
    Extension("pre_vote"), "On PreVoteResponse; only a refusal's term is adopted", "thesis §9.6" {
        "if role ≠ pre-candidate or not voteGranted: stop"
        "if term ≠ currentTerm + 1: stop"
        "add the sender to pre-votes"
        "if pre-votes is a majority: begin the election"
            COUNT_PRE_VOTE: "{0} would vote for me; a majority is {1}";
            PRE_VOTE_REFUSED: "not counted: {0} would not vote for me";
            STALE_PRE_VOTE: "not counted: I am no longer asking about term {0}";
    }
    Extension("check_quorum"), "On RequestVote, before its term is adopted", "§6" {
        "if leader ≠ none and term > currentTerm: refuse"
            HEARS_LEADER: "refused: I have heard from leader {0} since my election timer last ran out";
            STILL_LEADS: "refused: I lead term {0} myself";
            BOUND_BY_LEASE: "refused: until my election timer runs out, a leader's lease may rely on me";
    }
    Extension("check_quorum"), "Leader: on election timeout", "thesis §6.2" {
        "if a majority has answered since the last one:"
        "  restart the election timer; stop"
            QUORUM_ANSWERS: "I have heard from {0}, myself included; a majority is {1}";
        "role ← follower; leader ← none"
        "restart the election timer"
            QUORUM_SILENT: "I step down: I have heard only from {0}, myself included; a majority is {1}";
    }
    Extension("snapshot_every"), "Snapshots", "§7" {
        "after enough committed entries:"
        "  take a snapshot; delete its entries from log"
        "  lastIncludedIndex ← its last index"
        "  lastIncludedTerm ← its last term"
            COMPACT: "a snapshot replaces my log up to index {0}";
        "if a follower needs deleted entries:"
        "  send it InstallSnapshot"
            SEND_SNAPSHOT: "{0} needs index {1}, but my snapshot has replaced the log up to {2}";
        "on InstallSnapshot:"
        "  check term and follow, as on AppendEntries"
        "  if it ends beyond commitIndex:"
        "    load it; members ← its members"
        "    if log has its last entry: log ← the rest"
        "    else: log ← []"
        "    lastIncludedIndex ← its last index"
        "    lastIncludedTerm ← its last term"
        "    commitIndex, lastApplied ← its last index"
        "  answer InstallSnapshotResponse"
            INSTALL_SNAPSHOT: "the snapshot reaches index {0}, and my commitIndex was {1}";
            OLD_SNAPSHOT: "not needed: the snapshot reaches index {0}, and my commitIndex is {1}";
    }
    Extension("lease_reads"), "Reads under a lease", "thesis §6.4.1" {
        "leader, on the heartbeat timer:"
        "  begin a round; note the time"
        "  send Heartbeat to all"
            BEGIN_ROUND: "round {0} begins";
        "on Heartbeat:"
        "  check term and follow, as on AppendEntries"
        "  answer HeartbeatResponse"
        "after that, and after a start:"
        "  refuse votes until my election timeout"
            ACKNOWLEDGE_ROUND: "I acknowledge round {0} of {1}";
        "when a majority has answered a round of my term:"
        "  lease ← the round's start + shortest timeout"
            ROUND_ANSWERED: "{0} has acknowledged round {1}";
            EXTEND_LEASE: "a majority has acknowledged round {0}: the lease lasts until {1} ms on my clock";
        "  lease ← lease − drift of two clocks"
            LEASE_LENGTH: "the lease lasts {0} µs, the shortest election timeout {1} µs";
            LEASE_WITHOUT_MARGIN in "lease-ignores-drift": "skipped: the lease lasts the whole timeout, {0} µs";
        "on a read:"
        "  if now < lease and my term has a commit: answer"
        "  else: treat it as a command"
            READ_LOCALLY: "my clock shows {0} ms, and the lease lasts until {1} ms: I answer from my own state";
            READ_THROUGH_LOG: "I lack a lease or a committed entry of my term: the read goes through the log";
    }

    Detail, "On start", "§5.2, Figure 2" {
        "read currentTerm, votedFor and log from disk"
        "commitIndex, lastApplied ← snapshot's end, or 0"
        "members ← the first ones, changed as log says"
        "start the election timer"
            START: "currentTerm is {0}, votedFor is {1}, and my log ends at index {2}";
    }
    Detail, "Leader: on a command that adds or removes f", "thesis §4.1, §4.2" {
        "wait until the previous change is committed"
            CHANGE_PENDING: "the change at index {0} is not committed yet";
            ANOTHER_CHANGE_WAITS: "refused for now: {0} is waiting already";
        "wait until my term has a commit // Ongaro, 2015"
            CHANGE_TOO_EARLY: "my term begins at index {0}, and commitIndex is only {1}";
            CHANGE_BEFORE_COMMIT in "change-before-commit":
                "skipped: my term begins at index {0}, and commitIndex is only {1}, but I go on";
        "if f is new:"
        "  nextIndex[f] ← my last index + 1"
        "  send f the log; if f stays silent: stop"
            NEWCOMER_BEHIND: "{0} must have my log up to index {1} first";
            NEWCOMER_SILENT: "{0} does not answer: I abandon the change";
        "append the change, as any command"
        "on every node, whenever log changes:"
        "  members ← the first ones, changed as log says"
            CHANGE_MEMBERS: "the members are now {0}";
        "once my own removal is committed:"
        "  role ← follower; leader ← none"
        "  begin no further election"
            REMOVED_LEADER: "I step down: the members are {0}";
            NOT_A_MEMBER: "I start no election: the members are {0}";
    }
    Detail, "Leader: on a refusal from f, first", "" {
        "if it answers an earlier attempt: stop"
        "if prevLogIndex ≤ matchIndex[f]:"
        "  if silent[f] < 2: stop"
        "  suspect a lost disk // ours; it can break safety"
        "  matchIndex[f] ← 0"
            OUTDATED_REFUSAL: "ignored: the refusal of {0} at index {1} answers an earlier attempt";
            FOLLOWER_LOST_LOG: "{0} keeps refusing entries that it had acknowledged: I reset its matchIndex";
    }
    Detail, "On an answer or a timer", "" {
        "if it was meant for my former role: stop"
            NOT_THE_LEADER: "ignored: I no longer lead";
            ALREADY_LEADS: "ignored: I have become leader since I set this timer";
    }
}
