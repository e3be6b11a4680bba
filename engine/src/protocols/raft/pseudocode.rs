//! Raft as pseudocode, with the rules that the handlers report.

crate::pseudocode! {
    source: "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (extended version), 2014; \
             Ongaro's thesis, Consensus: Bridging Theory and Practice, 2014";

    [Assumption] {
        "Nodes": "may crash and restart. A majority is more than half of members. “All” means all other members.";
        "Links": "may lose, duplicate, delay and reorder messages. The receiver knows the sender.";
        "Disk":
            "survives a crash. A line's changes to it are one atomic write, and all that follows in the step waits \
             for that write.";
        "Terms": "The term of a message is its sender's currentTerm, unless a line says otherwise.";
        "A single node":
            "is its own majority. It tests each count as soon as it has counted itself.";
        "Bookkeeping":
            "Besides the state below, a leader keeps in memory which followers have answered since its last \
             quorum check, and for each follower which entries are unanswered, whether it still looks for the point \
             where their logs match, and how many heartbeats have passed since its last success.";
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
        "first, if a message has a term > currentTerm: currentTerm ← term;"
        "  votedFor ← none; role ← follower; leader ← none"
            NEWER_TERM: "term {0} is newer than mine, {1}: I adopt it and have no vote in it yet";
        "write currentTerm and votedFor to the disk before sending"
            WRITE_VOTE: "currentTerm {0} and votedFor {1} go to the disk first";
            VOLATILE_VOTE in "volatile-term-and-vote": "skipped: a crash will erase currentTerm {0} and votedFor {1}";
        "when commitIndex grows: apply the entries after lastApplied up to it, in order;"
        "  lastApplied ← commitIndex"
            APPLY: "I had applied the log up to index {0}, and now apply it up to {1}";
    }
    Core, "On election timeout, unless I lead", "§5.2" {
        "leader ← none; role ← pre-candidate; pre-votes ← {me}; restart the timer;"
        "send PreVote to all, and take the next lines only when I have won the pre-vote" [With("pre_vote")]
            ASK_PRE_VOTES: "my election timer has run out: I ask whether I could win term {0}";
            NO_PRE_VOTE in "no-pre-vote": "skipped: I leave term {0} without asking whether I could win";
        "currentTerm ← currentTerm + 1; votedFor ← me; role ← candidate;"
        "votes ← {me}; leader ← none; restart the election timer"
            STAND: "I am a candidate in term {0}";
        "send RequestVote(currentTerm, me, lastLogIndex, lastLogTerm) to all"
            REQUEST_VOTES: "my log ends at index {0}, in term {1}";
    }
    Core, "On RequestVote from candidate c; a refusal ends the step", "§5.2, §5.4.1" {
        "if leader ≠ none: refuse a newer term, and do not adopt it (§6)" [With("check_quorum")]
            HEARS_LEADER: "refused: I have heard from leader {0} since my election timer last ran out";
            STILL_LEADS: "refused: I lead term {0} myself";
            BOUND_BY_LEASE: "refused: until my election timer runs out, a leader's lease may rely on me";
        "if term < currentTerm: refuse"
            STALE_CANDIDATE: "refused: the candidate's term {0} is older than mine, {1}";
        "if votedFor is neither none nor c: refuse"
            ALREADY_VOTED: "refused: I have already voted for {0} in term {1}";
        "if c's last entry has an older term than my last entry: refuse"
            OLDER_LAST_TERM: "refused: the candidate's last term {0} is older than mine, {1}";
            OLDER_LAST_TERM_IGNORED in "vote-ignores-log":
                "skipped: the candidate's last term {0} is older than mine, {1}, but I go on";
        "if those terms are equal and c's log is shorter: refuse"
            SHORTER_LOG: "refused: both logs end in term {0}, but the candidate's ends at index {1} and mine at {2}";
            SHORTER_LOG_IGNORED in "vote-ignores-log":
                "skipped: both logs end in term {0}, the candidate's at index {1} and mine at {2}, but I go on";
        "otherwise votedFor ← c; restart the election timer; grant the vote"
            GRANT_VOTE: "granted: {0} has my only vote in term {1}; its log ends in term {2} at index {3}, mine in \
                         term {4} at index {5}";
    }
    Core, "On RequestVoteResponse", "§5.2" {
        "go on only if role = candidate, term = currentTerm and voteGranted;"
        "add the sender to votes"
            COUNT_VOTE: "I have the votes of {0}; a majority is {1}";
            VOTE_REFUSED: "not counted: {0} refuses its vote";
            STALE_VOTE: "not counted: the answer is of term {0}, and I am in term {1}";
            NOT_A_CANDIDATE: "not counted: I am no longer a candidate";
        "if votes is a majority: role ← leader; leader ← me;"
        "  for each f: nextIndex[f] ← my last index + 1; matchIndex[f] ← 0;"
        "  send AppendEntries to all; start the heartbeat timer"
            LEAD: "I lead term {0}, and start with nextIndex {1} and matchIndex 0 for every follower";
        "  before I send: append a no-op to log, to have an entry of my own term" [With("no_op")]
            APPEND_NO_OP: "the no-op gets index {0} and term {1}";
    }
    Core, "On a client's command, and on the heartbeat timer", "§5.2, §5.3, §8" {
        "command, if I do not lead: redirect the client"
            REDIRECT: "I do not lead: the client should ask {0}";
            NO_LEADER_KNOWN: "I do not lead and know no leader: the client should try another node";
        "command, if I lead: append (currentTerm, command) to log;"
        "  write it to the disk before I send it or count my own copy;"
        "  send AppendEntries to each f whose log matches mine as far as I know;"
        "  nextIndex[f] ← the index after those that I have sent"
            APPEND_COMMAND: "{0} gets index {1} and term {2}";
        "heartbeat, if I lead: send AppendEntries to all, if only without entries;"
        "  if entries to f seem lost: nextIndex[f] ← matchIndex[f] + 1; send them again"
            HEARTBEAT: "I still lead term {0}, and my commitIndex is {1}";
    }
    Core, "On AppendEntries; a refusal ends the step", "§5.3" {
        "if term < currentTerm: refuse"
            STALE_LEADER: "refused: the sender's term {0} is older than mine, {1}";
        "role ← follower; leader ← the sender; restart the election timer"
            FOLLOW: "{0} leads term {1}";
            SECOND_LEADER: "ignored: {0} claims term {1}, which I lead myself";
        "if I have no entry at prevLogIndex with prevLogTerm: refuse"
            MISSING_PREVIOUS: "refused: prevLogIndex is {0}, but my log ends at index {1}";
            DIFFERENT_PREVIOUS: "refused: my entry at index {0} has term {1}, but prevLogTerm is {2}";
        "on a conflict (same index, other term): delete that entry and all later from log"
            TRUNCATE: "my entry at index {0} has term {1}, the leader's has term {2}: I delete mine from there on";
        "without a conflict: delete nothing"
            KEEP_ENTRIES: "the message ends at index {0} and my log at {1}, without a conflict: my entries stay";
            TRUNCATE_ANYWAY in "truncate-unconditionally":
                "skipped: I delete my entries from index {0} on, although none conflicts";
        "append the entries that I lack to log;"
        "m ← prevLogIndex + the number of entries; answer success with matchIndex m"
            APPEND_ENTRIES: "my log ended at index {0}, and now matches the leader's up to {1}";
            NOTHING_NEW: "the message has no new entry: my log matches the leader's up to index {0}";
        "  write the entries to the disk before the answer leaves"
            WRITE_ENTRIES: "the answer waits until index {0} is on the disk";
            ANSWER_EARLY in "acknowledge-before-fsync": "skipped: I answer before index {0} is on the disk";
        "  write a new term no later than its entries"
            WRITE_TERM_WITH_ENTRIES: "term {0} and the entries go to the disk in one write";
            WRITE_TERM_LATE in "entries-before-term": "skipped: the entries reach the disk before term {0} does";
        "commitIndex ← leaderCommit, if that raises it,"
            LEARN_COMMIT: "leaderCommit {0} is above my commitIndex, {1}";
        "  but raise it at most to m, the last index that this message covers"
            CAP_COMMIT: "the message vouches for my log only up to index {0}";
            COMMIT_UNCHECKED in "commit-to-log-length":
                "skipped: I commit up to index {0}, although the message vouches for my log only up to {1}";
    }
    Core, "On AppendEntriesResponse from follower f, if I lead", "§5.3, §5.4.2" {
        "if term < currentTerm: stop"
            STALE_ANSWER: "ignored: the answer is of term {0}, and I am in term {1}";
            STALE_ANSWER_COUNTED in "count-old-answers": "skipped: I use an answer of term {0} in term {1}";
        "if f has had no success for two heartbeats, and refuses entries that it had"
        "  acknowledged: matchIndex[f] ← 0;"
        "if f refused: nextIndex[f] ← conflictIndex, or past my entries of conflictTerm,"
        "  at most prevLogIndex and at least matchIndex[f] + 1; send from there; stop"
            BACK_UP: "{0} does not have my entry at index {1}: I try again with nextIndex {2}";
            OUTDATED_REFUSAL: "ignored: the refusal of {0} at index {1} answers an earlier attempt";
            FOLLOWER_LOST_LOG: "{0} keeps refusing entries that it had acknowledged: I reset its matchIndex";
        "matchIndex[f] ← the answer's matchIndex, if that raises it;"
        "send f the entries that I have not sent it yet; nextIndex[f] ← the index after"
            MATCH: "the log of {0} matches mine up to index {1}";
            KNOWN_MATCH: "nothing new: I knew that the log of {0} matches mine up to index {1}";
        "N ← the highest index that a majority stores, by matchIndex and my own log;"
        "if N ≤ commitIndex: stop"
            MAJORITY_STORES: "a majority ({0} of {1}) stores my log up to index {2}; commitIndex is {3}";
        "if log[N].term ≠ currentTerm: do not commit yet"
            OLDER_ENTRY: "not committed: the entry at index {0} has term {1}, not my term {2}";
            OLDER_ENTRY_COUNTED in "commit-older-term":
                "skipped: the entry at index {0} has term {1}, not my term {2}, but I go on";
        "otherwise commitIndex ← N"
            COMMIT: "committed up to index {0}, an entry of term {1}";
    }

    Extension("pre_vote"), "Pre-vote", "thesis §9.6" {
        "never adopt the term of a PreVote, or of a PreVoteResponse that is granted;"
        "on PreVote: refuse if I could not vote for it in that term, or if leader ≠ none"
            PRE_VOTE_TERM_USED: "refused: the sender asks about term {0}; I am in term {1}, and votedFor is {2}";
            PRE_VOTE_HEARS_LEADER: "refused: as far as I know, {0} still leads";
            PRE_VOTE_BOUND_BY_LEASE: "refused: until my election timer runs out, a leader's lease may rely on me";
        "  refuse if the sender's log is less up-to-date than mine, as for RequestVote"
            PRE_VOTE_LOG_BEHIND:
                "refused: the sender's log ends in term {0} at index {1}, mine in term {2} at index {3}";
            PRE_VOTE_LOG_IGNORED in "vote-ignores-log":
                "skipped: the sender's log ends in term {0} at index {1}, mine in term {2} at index {3}";
        "  otherwise agree, but change neither currentTerm nor votedFor"
            GRANT_PRE_VOTE: "agreed: I would vote for {0} in term {1}";
        "on a granted PreVoteResponse for currentTerm + 1, if role = pre-candidate:"
        "  add the sender to pre-votes; with a majority, I have won the pre-vote"
            COUNT_PRE_VOTE: "{0} would vote for me; a majority is {1}";
            PRE_VOTE_REFUSED: "not counted: {0} would not vote for me";
            STALE_PRE_VOTE: "not counted: I am no longer asking about term {0}";
    }
    Extension("check_quorum"), "Quorum check, on a leader's election timeout", "thesis §6.2" {
        "if a majority, with me, has answered since the last check: restart the timer"
            QUORUM_ANSWERS: "I have heard from {0}, myself included; a majority is {1}";
        "otherwise role ← follower; leader ← none; restart the timer"
            QUORUM_SILENT: "I step down: I have heard only from {0}, myself included; a majority is {1}";
    }
    Extension("snapshot_every"), "Snapshots", "§7" {
        "after enough committed entries: take a snapshot; delete them from log;"
        "  lastIncludedIndex, lastIncludedTerm ← those of the last one"
            COMPACT: "a snapshot replaces my log up to index {0}";
        "if a follower needs entries that I have deleted: send InstallSnapshot"
            SEND_SNAPSHOT: "{0} needs index {1}, but my snapshot has replaced the log up to {2}";
        "on InstallSnapshot: check its term as for AppendEntries; if beyond commitIndex:"
        "  load it; log ← what follows its last entry, if I have that entry, or else [];"
        "  lastIncludedIndex, lastIncludedTerm ← its own; members ← the latest;"
        "  commitIndex, lastApplied ← lastIncludedIndex; in both cases answer"
            INSTALL_SNAPSHOT: "the snapshot reaches index {0}, and my commitIndex was {1}";
            OLD_SNAPSHOT: "not needed: the snapshot reaches index {0}, and my commitIndex is {1}";
    }
    Extension("lease_reads"), "Reads under a lease", "thesis §6.4.1" {
        "with each heartbeat: note the time, and send Heartbeat with a new round to all"
            BEGIN_ROUND: "round {0} begins";
        "on Heartbeat: check its term and follow as for AppendEntries; answer;"
        "  after it, and after a start, do not vote before my election timeout"
            ACKNOWLEDGE_ROUND: "I acknowledge round {0} of {1}";
        "when a majority has answered a round of my term: the lease runs from its start"
            ROUND_ANSWERED: "{0} has acknowledged round {1}";
            EXTEND_LEASE: "a majority has acknowledged round {0}: the lease lasts until {1} ms on my clock";
        "  for the shortest election timeout, less the drift of two clocks"
            LEASE_LENGTH: "the lease lasts {0} µs, the shortest election timeout {1} µs";
            LEASE_WITHOUT_MARGIN in "lease-ignores-drift": "skipped: the lease lasts the whole timeout, {0} µs";
        "on a read, with a lease and a committed entry of my term: answer"
            READ_LOCALLY: "my clock shows {0} ms, and the lease lasts until {1} ms: I answer from my own state";
            READ_THROUGH_LOG: "I lack a lease or a committed entry of my term: the read goes through the log";
    }

    Detail, "On start", "§5.2, Figure 2" {
        "read currentTerm, votedFor and log from the disk; start the election timer;"
        "commitIndex, lastApplied ← 0, or the end of my snapshot if I have one;"
        "members ← the first members, with the changes that log holds"
            START: "currentTerm is {0}, votedFor is {1}, and my log ends at index {2}";
    }
    Detail, "On a command that adds or removes a member", "thesis §4.1, §4.2" {
        "wait until the previous change is committed"
            CHANGE_PENDING: "the change at index {0} is not committed yet";
            ANOTHER_CHANGE_WAITS: "refused for now: {0} is waiting already";
        "wait until an entry of my own term is committed"
            CHANGE_TOO_EARLY: "my term begins at index {0}, and commitIndex is only {1}";
            CHANGE_BEFORE_COMMIT in "change-before-commit":
                "skipped: my term begins at index {0}, and commitIndex is only {1}, but I go on";
        "send a new member f the log first: nextIndex[f] ← my last index + 1;"
        "give up if it stays silent"
            NEWCOMER_BEHIND: "{0} must have my log up to index {1} first";
            NEWCOMER_SILENT: "{0} does not answer: I give the change up";
        "append the change like any command; at every node, whenever log changes:"
        "  members ← the first members, with the changes in log, committed or not"
            CHANGE_MEMBERS: "the members are now {0}";
        "once my own removal is committed: role ← follower; leader ← none;"
        "  never stand again"
            REMOVED_LEADER: "I step down: the members are {0}";
            NOT_A_MEMBER: "I start no election: the members are {0}";
    }
    Detail, "After a change of role", "" {
        "ignore an answer or a timer that was meant for my former role"
            NOT_THE_LEADER: "ignored: I no longer lead";
            ALREADY_LEADS: "ignored: I have become leader since I set this timer";
    }
}
