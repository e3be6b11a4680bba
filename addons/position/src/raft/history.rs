//! A Raft history: a run summarised as one `Leadership` per term. Every run can be sorted by term, because a node
//! ignores messages from older terms.

use crate::position::Term;

/// The terms of a log's entries.
pub type Log = Vec<Term>;

/// What happens in a term that has a leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leadership {
    pub term: Term,
    pub leader: usize,
    /// The other nodes that vote for it.
    pub voters: Vec<usize>,
    /// The number of entries that it appends.
    pub appended: usize,
    /// The followers whose logs change, each with the number of the leader's entries that it has in the end.
    pub copies: Vec<(usize, usize)>,
}

/// Returns the key of the election restriction: the log with the greater key is more up to date (Raft paper, §5.4.1).
pub fn last_term_and_index(log: &[Term]) -> (Term, usize) {
    (last_term(log), log.len())
}

/// Returns the term of the last entry, or 0 if the log is empty.
pub(crate) fn last_term(log: &[Term]) -> Term {
    log.last().copied().unwrap_or(0)
}

impl Leadership {
    /// Appends the leader's new entries and replicates its log to the followers in `copies`.
    pub fn apply(&self, logs: &mut [Log]) {
        logs[self.leader].extend(std::iter::repeat_n(self.term, self.appended));
        for &(follower, length) in &self.copies {
            logs[follower] = logs[self.leader][..length].to_vec();
        }
    }
}

/// Returns the number of leading entries that two logs have in common.
pub fn common_prefix_len(one: &[Term], other: &[Term]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}
