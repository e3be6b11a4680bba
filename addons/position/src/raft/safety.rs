//! Computes which Raft log entries are *safe*, meaning that every possible future leader has them.

use super::cluster::Cluster;
use super::future::Future;
use super::history::{common_prefix_len, last_term};
use crate::position::Term;
use consensus_simulation::sorting::CompactSort;

/// A node that can become leader with its current log.
pub(super) struct Candidate {
    pub node: usize,
    /// The terms that must happen before its election.
    pub before: Future,
}

impl Candidate {
    fn log(&self) -> &[Term] {
        &self.before.logs[self.node]
    }
}

/// All possible future leaders.
pub(super) struct Leaders {
    /// Sorted by the number of terms that they need. In a tie, those that need no restart come first.
    pub candidates: Vec<Candidate>,
}

impl Leaders {
    /// Returns the leaders of any future that begins with one of `starts`.
    pub(super) fn after(starts: &[Future]) -> Leaders {
        let mut candidates = Vec::new();
        for start in starts {
            for node in 0..start.logs.len() {
                if let Some(before) = start.before_election_of(node) {
                    candidates.push(Candidate { node, before });
                }
            }
        }
        candidates.compact_sort_by_key(|Candidate { node, before }| (before.terms.len(), before.needs_restart(*node)));
        Leaders { candidates }
    }

    /// Returns the log prefix that all possible leaders share.
    pub(crate) fn safe(&self) -> &[Term] {
        let logs = self.candidates.iter().map(Candidate::log);
        logs.reduce(|safe, log| &safe[..common_prefix_len(safe, log)]).unwrap_or_default()
    }

    /// Returns the length of the longest prefix of `log` that some possible leader has.
    pub(crate) fn max_prefix_len(&self, log: &[Term]) -> usize {
        self.candidates.iter().map(|candidate| common_prefix_len(log, candidate.log())).max().unwrap_or(0)
    }

    /// Returns the list index of a leader that lacks the last entry of `log`, choosing the node `preferred` if it
    /// qualifies.
    pub(crate) fn first_without(&self, log: &[Term], preferred: Option<usize>) -> Option<usize> {
        let lacks_entry = |candidate: &Candidate| !candidate.log().starts_with(log);
        let preferred_index =
            self.candidates.iter().position(|candidate| Some(candidate.node) == preferred && lacks_entry(candidate));
        preferred_index.or_else(|| self.candidates.iter().position(lacks_entry))
    }
}

/// Returns entries that are safe whatever the unknown logs hold: a majority has the last one, and no log without it can
/// be more up to date. Further entries may be safe too.
pub(crate) fn safe_despite_unknown_logs(cluster: &Cluster) -> &[Term] {
    let is_safe = |entries: &&[Term]| {
        let later_leader_has_it = |term: Term| cluster.elected_with(term).is_some_and(|log| log.starts_with(entries));
        cluster.known().filter(|(_, log)| log.starts_with(entries)).count() >= cluster.majority()
            && (last_term(entries) + 1..=cluster.latest()).all(later_leader_has_it)
    };
    let prefixes = cluster.known().flat_map(|(_, log)| (1..=log.len()).map(|length| &log[..length]));
    prefixes.filter(is_safe).max_by_key(|entries| entries.len()).unwrap_or_default()
}
