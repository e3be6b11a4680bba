//! Lower bounds on a node's term and Raft log, with the events of the audited message log that prove them.

use crate::Log;
use crate::class::Class;
use crate::message::Message;
use consensus_simulation::properties::local_rules::raft::EntryId;

/// A lower bound of a node's log. It holds until a leader of a later term may have changed the log.
#[derive(Clone, Copy)]
pub(super) struct LogBound {
    /// The latest term whose leader cannot remove `last`.
    pub term: i64,
    /// The node's log is at least as up to date as one that ends with this entry.
    pub last: EntryId,
    /// The event in which the node received the entries. `None` for its own entries, which may not be on disk yet.
    pub request: Option<usize>,
    /// The event in which the node acknowledged or sent the entries.
    pub event: usize,
    /// The latest receipt after `event` of an AppendEntries or a snapshot that ends before `last`.
    pub shorter_request: Option<usize>,
}

/// A term that a node has reached, and the event that shows it.
#[derive(Clone, Copy, Default)]
pub(super) struct TermBound {
    pub term: i64,
    pub event: usize,
}

impl LogBound {
    pub(crate) fn evidence(&self) -> [usize; 2] {
        [self.request.unwrap_or(self.event), self.event]
    }

    /// Returns whether the sender of `append` also has the entry `last`, and so will not remove it.
    pub(crate) fn is_shared_by(&self, log: &Log, append: &Message) -> bool {
        let is_append = |message: &Message| message.class == Class::Append;
        let EntryId { term, index } = self.last;
        let is_exact = log.message(self.request.unwrap_or(self.event)).is_some_and(is_append)
            && self.term_at(log, index) == Some(term);
        // Only one leader writes entries of a term, so a log with a later one of them has the earlier ones.
        let sender_term = append.index.and_then(|previous| append.term_at(previous.max(index)));
        is_exact && is_append(append) && term > 0 && sender_term == Some(term)
    }

    /// Returns the term of the node's entry at `index`, if the message that proves the bound shows it.
    pub(crate) fn term_at(&self, log: &Log, index: i64) -> Option<i64> {
        log.message(self.request.unwrap_or(self.event))?.term_at(index)
    }
}
