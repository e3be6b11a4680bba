//! User-facing text for Raft.
//!
//! The page shows these descriptions when the user inspects a message or a node.

use crate::protocols::facts::{FieldKind, Sent, Speech, Subject};
use crate::protocols::neutral;
use consensus_protocols::protocol::{Datum, NodeRole, Purpose};
use consensus_protocols::protocols::raft::{Raft, RaftMessage};

/// The leader's role, and the protocol's name for it.
const LEADER: (NodeRole, &str) = (NodeRole::Leader, "leader");

/// Describes an in-flight message, as a sentence whose subject (the sender) is added later.
pub(super) fn message(sent: &Sent<'_>) -> Option<Speech> {
    use RaftMessage::*;
    let to = sent.to();
    Some(match *sent.message::<Raft>()? {
        RequestVote { term, .. } => {
            Speech::by((NodeRole::Candidate, "candidate"), format!("requests a vote from {to} in term {term}"))
        }
        RequestVoteResponse { term, vote_granted: true } => Speech::new(format!("votes for {to} in term {term}")),
        RequestVoteResponse { term, .. } => Speech::new(format!("is in term {term} and refuses to vote for {to}")),
        PreVote { term, .. } => Speech::by(
            (NodeRole::PreCandidate, "pre-candidate"),
            format!("checks whether {to} would vote for it in term {term}"),
        ),
        PreVoteResponse { term, vote_granted: true } => Speech::new(format!("would vote for {to} in term {term}")),
        PreVoteResponse { .. } => Speech::new(format!("would not vote for {to}")),
        AppendEntries { term, ref entries, .. } if entries.is_empty() => {
            Speech::by(LEADER, format!("sends {to} a heartbeat in term {term}"))
        }
        AppendEntries { prev_log_index: 0, .. } => {
            Speech::by(LEADER, format!("tells {to} to begin its log with {}", sent.commands()))
        }
        AppendEntries { .. } => {
            let previous = sent.references.previous.words(sent.world);
            Speech::by(LEADER, format!("tells {to} to append {} after {previous}", sent.commands()))
        }
        AppendEntriesResponse { success: true, .. } if sent.contents.purpose == Purpose::Stored => {
            Speech::new(format!("tells {to} that their logs match up to {}", sent.stored()))
        }
        AppendEntriesResponse { success: true, .. } | HeartbeatResponse { .. } => {
            Speech::new(format!("acknowledges a heartbeat from {to}"))
        }
        AppendEntriesResponse { term, conflict_index: 0, .. } => {
            Speech::new(format!("is in term {term} and rejects AppendEntries from {to}"))
        }
        AppendEntriesResponse { prev_log_index, .. } => {
            Speech::new(format!("rejects AppendEntries from {to}: their logs do not match at index {prev_log_index}"))
        }
        InstallSnapshot { .. } => Speech::by(LEADER, format!("sends {to} a snapshot up to {}", sent.committed())),
        InstallSnapshotResponse { last_included_index: 0, .. } => Speech::new(format!("rejects a snapshot from {to}")),
        InstallSnapshotResponse { .. } => {
            Speech::new(format!("tells {to} that it has the log up to {}", sent.stored()))
        }
        Heartbeat { term, .. } => Speech::by(LEADER, format!("sends {to} a heartbeat for its lease in term {term}")),
    })
}

/// Returns the label and the display format of the message field `name`.
pub(super) fn field(name: &str) -> Option<(&'static str, FieldKind)> {
    use FieldKind::*;
    Some(match name {
        "term" => ("Term", Plain),
        "leaderId" => ("Leader", Plain),
        "candidateId" => ("Candidate", Plain),
        "prevLogIndex" => ("Index of the preceding entry", Plain),
        "prevLogTerm" => ("Term of the preceding entry", Plain),
        "entries" => ("Entries", Commands),
        "leaderCommit" => ("Committed up to", Committed),
        "lastLogIndex" => ("Index of its last entry", Plain),
        "lastLogTerm" => ("Term of its last entry", Plain),
        "lastIncludedIndex" => ("Last index in the snapshot", Plain),
        "lastIncludedTerm" => ("Last term in the snapshot", Plain),
        "lastConfig" => ("Members", Plain),
        "data" => ("State", Plain),
        "matchIndex" => ("The logs match up to", Stored),
        "voteGranted" => ("Vote granted", Answer),
        "success" => ("Accepted", Answer),
        "conflictTerm" => ("Term of its conflicting entry", Plain),
        "conflictIndex" => ("Index to retry from", Plain),
        "round" => ("Number of the heartbeat", Plain),
        _ => return None,
    })
}

/// Describes the node's variable `name`, whose value is `datum`. Returns `None` if it has no description.
pub(super) fn variable(name: &str, datum: &Datum, node: &Subject<'_>) -> Option<String> {
    Some(match (name, datum) {
        ("currentTerm", Datum::Number(term)) => format!("It is in term {term}."),
        ("votedFor", Datum::Node(voted)) if *voted == node.id => "It has voted for itself in this term.".to_owned(),
        ("votedFor", Datum::Node(voted)) => format!("It has voted for {voted} in this term."),
        ("votedFor", _) => "It has no vote on record for this term.".to_owned(),
        ("log[]", _) => neutral::log(node, "log"),
        ("commitIndex", Datum::Number(index)) => neutral::committed(node, *index),
        ("leader", _) => neutral::leader(node, datum),
        ("matchIndex[]", _) => neutral::acknowledged(node, datum)?,
        _ => return None,
    })
}
