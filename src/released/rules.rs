//! A table of one-sentence explanations of how each protocol handles each message and timer.
//!
//! Kept for backward compatibility. The application now shows the rules that the protocols' handlers report.

/// Returns the rule that `protocol` applies to the message type or timer called `name`, if the table has one.
pub fn rule(protocol: &str, name: &str) -> Option<&'static str> {
    Some(match (protocol, name) {
        ("raft", "Election") => {
            "A node that neither hears a leader nor grants a vote within its timeout starts an election (Raft, §5.2)"
        }
        ("raft", "Heartbeat") => {
            "A leader keeps sending AppendEntries, even without entries, so that no election starts (Raft, §5.2)"
        }
        ("raft", "RequestVote") => {
            "A node votes once a term, and only for a log at least as up-to-date as its own (Raft, §5.4.1)"
        }
        ("raft", "RequestVoteResponse") => "The votes of a majority make a candidate the leader (Raft, §5.2)",
        ("raft", "PreVote") => {
            "A vote is promised only to a candidate that could win, and only when no leader is heard (thesis, §9.6)"
        }
        ("raft", "PreVoteResponse") => "Only a node that could win an election starts one (thesis, §9.6)",
        ("raft", "AppendEntries") => {
            "A follower takes new entries only if it has the entry before them, with the same term (Raft, §5.3)"
        }
        ("raft", "AppendEntriesResponse") => {
            "A leader commits an entry of its own term once a majority stores it (Raft, §5.4.2)"
        }
        ("raft", "InstallSnapshot") => {
            "A follower too far behind gets the leader’s snapshot in place of its log (Raft, §7)"
        }
        ("paxos", "Prepare") => {
            "An acceptor promises to refuse lower ballots, and reports what it accepted (Paxos Made Simple, §2.2)"
        }
        ("paxos", "Promise") => {
            "With a majority, the proposer takes the reported value of the highest ballot (Paxos Made Simple, §2.2)"
        }
        ("paxos", "Accept") => "An acceptor accepts unless it has promised a higher ballot (Paxos Made Simple, §2.2)",
        ("paxos", "Accepted") => {
            "A value is chosen when a majority of acceptors has accepted it (Paxos Made Simple, §2.2)"
        }
        ("paxos", "Nack") => "A proposer that hears of a higher number gives its own up (Paxos Made Simple, §2.2)",
        ("paxos", "Retry") => "A proposer whose number came to nothing tries a higher one (Paxos Made Simple, §2.4)",
        ("best-effort", "Data") => "What arrives is delivered at once; a sender that dies halfway is nobody’s concern",
        ("reliable", "Data") => "What arrives for the first time is passed on to all before it is delivered",
        ("fifo", "Data") => "A message is delivered only if its number is the next one of its sender",
        ("causal", "Data") => "A message waits here for all messages that its sender had delivered before sending it",
        ("sequencer", "Request") => "The sequencer gives each message the next number, once",
        ("sequencer", "Order") => "Messages are delivered in the order of their numbers, without a gap",
        ("multi-paxos", "Prepare") => {
            "One promise covers every slot: the acceptor reports all that it has accepted (Paxos Made Simple, §3)"
        }
        ("multi-paxos", "Promise") => {
            "With promises from a majority the leader proposes again what was reported, and fills what lies between with \
             no-ops (Paxos Made Simple, §3)"
        }
        ("multi-paxos", "Accept") => {
            "As in Paxos, slot by slot: accepted unless a higher ballot was promised (Paxos Made Simple, §2.2)"
        }
        ("multi-paxos", "Accepted") => {
            "What a majority has accepted in a slot is chosen there; slots are executed in order (Paxos Made Simple, §3)"
        }
        ("zab", "CEPOCH") => {
            "With a quorum of CEPOCH the leader proposes an epoch later than all of them (Zab, phase 1, discovery)"
        }
        ("zab", "NEWEPOCH") => {
            "A follower takes an epoch later than any it acknowledged, and tells its history (Zab, phase 1, discovery)"
        }
        ("zab", "ACK-E") => {
            "The leader takes over the history of the latest epoch, and of those the longest (Zab, phase 1, discovery)"
        }
        ("zab", "NEWLEADER") => {
            "The follower makes the leader’s history its own before it acknowledges (Zab, phase 2, synchronization)"
        }
        ("zab", "ACK-LD") => {
            "With a quorum of acknowledgements the history is committed (Zab, phase 2, synchronization)"
        }
        ("zab", "COMMIT-LD") => "What was synchronised is delivered, in order (Zab, phase 2, synchronization)",
        ("zab", "PROPOSE") => {
            "Proposals are accepted in the order of their zxids and written down before they are acknowledged (Zab, phase 3)"
        }
        ("zab", "ACK") => "With a quorum of acknowledgements the leader commits (Zab, phase 3, broadcast)",
        ("zab", "COMMIT") => "A transaction is delivered once all before it are (Zab, phase 3, broadcast)",
        ("vr", "PREPARE") => {
            "A backup takes a PREPARE only when it has all earlier requests in its log (Viewstamped Replication Revisited, §4.1)"
        }
        ("vr", "PREPAREOK") => {
            "With answers of f backups the operation is committed (Viewstamped Replication Revisited, §4.1)"
        }
        ("vr", "COMMIT") => {
            "A primary without requests tells how far it has committed (Viewstamped Replication Revisited, §4.1)"
        }
        ("vr", "ViewChange") => {
            "A backup that hears no primary advances its view-number and says so (Viewstamped Replication Revisited, §4.2)"
        }
        ("vr", "STARTVIEWCHANGE") => {
            "With STARTVIEWCHANGE from f others a replica hands its log to the new primary (Viewstamped Replication \
             Revisited, §4.2)"
        }
        ("vr", "DOVIEWCHANGE") => {
            "With f + 1 of them the new primary takes the log of the latest normal view, and of those the longest \
             (Viewstamped Replication Revisited, §4.2)"
        }
        ("vr", "STARTVIEW") => {
            "The log of the new primary replaces the replica’s own (Viewstamped Replication Revisited, §4.2)"
        }
        ("vr", "RECOVERYRESPONSE") => {
            "f + 1 responses with its nonce, one of them from the primary of the latest view, give a replica its state back \
             (Viewstamped Replication Revisited, §4.3)"
        }
        ("floodset", "Flood") => {
            "Each round everybody sends all values it has seen; after f + 1 rounds all have the same set (Lynch, §6.2)"
        }
        ("ben-or", "Report") => {
            "Of n − f reports, more than half of all nodes with one value make a proposal of it (Ben-Or 1983)"
        }
        ("ben-or", "Proposal") => {
            "A node waits for n − f proposals. With f + 1 for one value it decides, with fewer it adopts the value, with none it tosses a coin (Ben-Or 1983)"
        }
        _ => return None,
    })
}
