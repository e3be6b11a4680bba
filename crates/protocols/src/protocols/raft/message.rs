//! Raft's messages and log entries, by the paper's names (Fig. 2, Fig. 13; thesis §9.6 for PreVote).

use super::{Index, Term};
use crate::fields;
use crate::protocol::{
    Command, Contents, FieldValue, Fields, Message, MessageKind, NodeId, NodeSet, Purpose, SnapshotRef, message_kinds,
};
use std::ops::Deref;
use std::sync::Arc;

/// An entry of the log (Fig. 2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Entry {
    /// The term in which a leader created it.
    pub term: Term,
    /// The command for the state machine.
    pub command: Command,
}

/// The entries of one message or one disk write. Nearly always there is none or one, which needs no allocation. More
/// entries are shared by all holders of the message. Equal entries have one representation, so that the derived
/// comparisons compare contents.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Entries {
    /// No entries: a heartbeat.
    #[default]
    None,
    /// A single entry.
    One(Entry),
    /// Two or more.
    Many(Arc<[Entry]>),
}

impl Entries {
    /// Collects the entries of an iterator.
    pub fn collect(mut entries: impl ExactSizeIterator<Item = Entry>) -> Self {
        match entries.len() {
            0 => Entries::None,
            1 => entries.next().map_or(Entries::None, Entries::One),
            _ => Entries::Many(entries.collect()),
        }
    }

    /// Returns the entries without the first `skip`.
    pub(crate) fn without_first(self, skip: usize) -> Self {
        if skip == 0 {
            return self;
        }
        Entries::collect(self.iter().skip(skip).copied())
    }
}

impl Deref for Entries {
    type Target = [Entry];
    #[inline]
    fn deref(&self) -> &[Entry] {
        match self {
            Entries::None => &[],
            Entries::One(entry) => std::slice::from_ref(entry),
            Entries::Many(entries) => entries,
        }
    }
}

/// A message between nodes. The table in the documentation of the module says when it is sent.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RaftMessage {
    /// A candidate asks for a vote (§5.2).
    RequestVote { term: Term, candidate_id: NodeId, last_log_index: Index, last_log_term: Term },
    /// The response to RequestVote. `term` lets a stale candidate update itself.
    RequestVoteResponse { term: Term, vote_granted: bool },
    /// A node asks whether the receiver would vote for it in `term`. The receiver's state does not change (thesis
    /// §9.6).
    PreVote { term: Term, candidate_id: NodeId, last_log_index: Index, last_log_term: Term },
    /// The response to PreVote. A grant carries the requested term, and a rejection carries the voter's current term.
    PreVoteResponse { term: Term, vote_granted: bool },
    /// The leader replicates entries, or none as a heartbeat (§5.3).
    AppendEntries {
        term: Term,
        leader_id: NodeId,
        prev_log_index: Index,
        prev_log_term: Term,
        entries: Entries,
        leader_commit: Index,
    },
    /// The response to AppendEntries. On success, the follower's log matches the leader's up to `match_index`. A
    /// rejection carries the rejected `prev_log_index` and the conflict hint of §5.3.
    AppendEntriesResponse {
        term: Term,
        success: bool,
        prev_log_index: Index,
        match_index: Index,
        conflict_term: Term,
        conflict_index: Index,
    },
    /// The leader sends its snapshot in place of entries that are no longer in its log (§7).
    InstallSnapshot {
        term: Term,
        leader_id: NodeId,
        last_included_term: Term,
        /// The members at the snapshot's last index, or `None` if they are the initial ones.
        last_config: Option<NodeSet>,
        snapshot: SnapshotRef,
    },
    /// The response to InstallSnapshot: the follower has all entries up to `last_included_index`.
    InstallSnapshotResponse { term: Term, last_included_index: Index },
    /// A heartbeat for a lease, with the number of its round (thesis §6.4.1).
    Heartbeat { term: Term, leader_id: NodeId, round: u32 },
    /// The response to Heartbeat: the follower will not vote before its election timer fires.
    HeartbeatResponse { term: Term, round: u32 },
}

impl Message for RaftMessage {
    message_kinds! {
        RequestVote => MessageKind::new("RequestVote", "RV"),
        RequestVoteResponse => MessageKind::new("RequestVoteResponse", "RVr").reply(),
        PreVote => MessageKind::new("PreVote", "PV"),
        PreVoteResponse => MessageKind::new("PreVoteResponse", "PVr").reply(),
        // Not marked as a heartbeat: even without entries, its leaderCommit may let a follower deliver commands.
        AppendEntries => MessageKind::new("AppendEntries", "AE"),
        AppendEntriesResponse => MessageKind::new("AppendEntriesResponse", "AEr").reply(),
        InstallSnapshot => MessageKind::new("InstallSnapshot", "IS"),
        InstallSnapshotResponse => MessageKind::new("InstallSnapshotResponse", "ISr").reply(),
        Heartbeat => MessageKind::new("Heartbeat", "HB").heartbeat(),
        HeartbeatResponse => MessageKind::new("HeartbeatResponse", "HBr").reply().heartbeat(),
    }

    fn data(&self) -> Fields {
        use RaftMessage::*;
        match self {
            RequestVote { term, candidate_id, last_log_index, last_log_term }
            | PreVote { term, candidate_id, last_log_index, last_log_term } => fields![
                "term": term, "candidateId": candidate_id, "lastLogIndex": last_log_index, "lastLogTerm": last_log_term,
            ],
            RequestVoteResponse { term, vote_granted } | PreVoteResponse { term, vote_granted } => {
                fields!["term": term, "voteGranted": vote_granted]
            }
            AppendEntries { term, leader_id, prev_log_index, prev_log_term, entries, leader_commit } => {
                let entries = entries.iter().map(|entry| fields!["command": entry.command, "term": entry.term]);
                fields![
                    "term": term, "leaderId": leader_id, "prevLogIndex": prev_log_index, "prevLogTerm": prev_log_term,
                    "entries": FieldValue::list(entries), "leaderCommit": leader_commit,
                ]
            }
            AppendEntriesResponse { term, success: true, prev_log_index, match_index, .. } => {
                fields!["term": term, "success": true, "matchIndex": match_index, "prevLogIndex": prev_log_index]
            }
            AppendEntriesResponse { term, prev_log_index, conflict_term, conflict_index, .. } => {
                let non_zero = |number: &u32| (*number > 0).then_some(*number);
                fields![
                    "term": term, "success": false, "prevLogIndex": prev_log_index,
                    "conflictTerm": non_zero(conflict_term), "conflictIndex": non_zero(conflict_index),
                ]
            }
            InstallSnapshot { term, leader_id, last_included_term, last_config, snapshot } => fields![
                "term": term, "leaderId": leader_id, "lastIncludedIndex": snapshot.position,
                "lastIncludedTerm": last_included_term,
                "lastConfig": last_config.map_or("as at first".into(), FieldValue::from),
                "data": format!("snapshot of {}", snapshot.taken_by).as_str(),
            ],
            InstallSnapshotResponse { term, last_included_index } => {
                fields!["term": term, "lastIncludedIndex": last_included_index]
            }
            Heartbeat { term, leader_id, round } => fields!["term": term, "leaderId": leader_id, "round": round],
            HeartbeatResponse { term, round } => fields!["term": term, "round": round],
        }
    }

    fn contents(&self) -> Contents {
        match self {
            RaftMessage::RequestVote { term, .. } | RaftMessage::PreVote { term, .. } => {
                Contents::new(Purpose::AskToLead).epoch(*term)
            }
            RaftMessage::RequestVoteResponse { term, vote_granted }
            | RaftMessage::PreVoteResponse { term, vote_granted } => {
                Contents::new(if *vote_granted { Purpose::Support } else { Purpose::Refuse }).epoch(*term)
            }
            RaftMessage::AppendEntries { term, prev_log_index, entries, leader_commit, .. } => {
                let purpose = if entries.is_empty() { Purpose::Alive } else { Purpose::Store };
                let commands = entries.iter().map(|entry| entry.command);
                Contents::new(purpose)
                    .epoch(*term)
                    .commands((u64::from(*prev_log_index) + 1..).zip(commands))
                    .confirmed(*leader_commit)
            }
            RaftMessage::AppendEntriesResponse { term, success, prev_log_index, match_index, .. } => {
                let success_purpose = if match_index > prev_log_index { Purpose::Stored } else { Purpose::Alive };
                let purpose = if *success { success_purpose } else { Purpose::Refuse };
                Contents::new(purpose).epoch(*term).stored(*match_index)
            }
            RaftMessage::InstallSnapshot { term, snapshot, .. } => {
                Contents::new(Purpose::CatchUp).epoch(*term).confirmed(snapshot.position)
            }
            RaftMessage::InstallSnapshotResponse { term, last_included_index } => {
                Contents::new(Purpose::CatchUp).epoch(*term).stored(*last_included_index)
            }
            RaftMessage::Heartbeat { term, .. } | RaftMessage::HeartbeatResponse { term, .. } => {
                Contents::new(Purpose::Alive).epoch(*term)
            }
        }
    }

    fn positive(&self) -> bool {
        match self {
            RaftMessage::RequestVoteResponse { vote_granted, .. }
            | RaftMessage::PreVoteResponse { vote_granted, .. } => *vote_granted,
            RaftMessage::AppendEntriesResponse { success, .. } => *success,
            _ => true,
        }
    }
}
