//! Raft's persistent state, which is written before any response is sent (Fig. 2).

use super::log::Log;
use super::message::Entries;
use super::{Index, Term};
use crate::protocol::{NodeId, NodeSet, SnapshotRef, Stable};

/// The disk of one node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct RaftStable {
    /// The highest term that the node has seen.
    pub current_term: Term,
    /// The candidate that has the node's vote in that term.
    pub voted_for: Option<NodeId>,
    /// `log[]`, and the snapshot that replaces its first entries.
    pub log: Log,
}

/// One write. Both parts become durable together.
#[derive(Clone, Debug)]
pub struct Write {
    /// `currentTerm` and `votedFor`, when one of them changed.
    pub(crate) vote: Option<(Term, Option<NodeId>)>,
    /// The change of the log.
    pub(crate) change: Change,
}

/// A change of the log.
#[derive(Clone, Debug)]
pub enum Change {
    /// No change.
    Keep,
    /// `entries` replace all entries from `first` on.
    Entries { first: Index, entries: Entries },
    /// The node's own snapshot replaces the entries that it includes.
    Compact { snapshot: SnapshotRef, term: Term, members: Option<NodeSet> },
    /// The leader's snapshot replaces the entries that it includes, or the whole log.
    Install { snapshot: SnapshotRef, term: Term, members: Option<NodeSet> },
}

impl Stable for RaftStable {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        if let Some((current_term, voted_for)) = write.vote {
            self.current_term = current_term;
            self.voted_for = voted_for;
        }
        match &write.change {
            Change::Keep => {}
            Change::Entries { first, entries } => self.log.replace_from(*first, entries),
            Change::Compact { snapshot, term, members } => self.log.compact(*snapshot, *term, *members),
            Change::Install { snapshot, term, members } => self.log.install(*snapshot, *term, *members),
        }
    }
}
