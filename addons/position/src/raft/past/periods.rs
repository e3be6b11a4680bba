//! Groups Raft terms into periods, so that the search for a history can treat interchangeable terms together.

use crate::position::Term;
use crate::raft::cluster::Cluster;

/// Either one term that must have had a leader, or a range of terms that left no trace in the logs. A range ends at any
/// node's maximum term, so each node can take part in either all of its terms or none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Period {
    pub first: Term,
    pub last: Term,
    /// Whether a known log has an entry of the term.
    pub has_entries: bool,
    /// The leader given in the input, if this is its term.
    pub leader: Option<usize>,
}

impl Period {
    /// Returns all periods, the earliest first.
    pub(super) fn all(cluster: &Cluster) -> Vec<Period> {
        let mut periods: Vec<Period> = Vec::new();
        let latest_shown = cluster.latest_shown();
        for term in 1..=cluster.latest() {
            let leader = cluster.leader.filter(|&(_, leader_term)| leader_term == term).map(|(node, _)| node);
            let has_entries = term <= latest_shown && cluster.longest_prefix_ending_in(term).is_some();
            let period = Period { first: term, last: term, has_entries, leader };
            match periods.last_mut() {
                Some(previous) if previous.can_grow(cluster) && !period.has_leader() => {
                    previous.last = term;
                }
                _ => periods.push(period),
            }
        }
        periods
    }

    fn can_grow(&self, cluster: &Cluster) -> bool {
        !self.has_leader() && !cluster.max_terms.contains(&self.last)
    }

    /// Returns whether it must have had a leader.
    pub(crate) fn has_leader(&self) -> bool {
        self.has_entries || self.leader.is_some()
    }

    /// Returns the number of its terms.
    pub(crate) fn terms(&self) -> usize {
        usize::from(self.last - self.first) + 1
    }
}
