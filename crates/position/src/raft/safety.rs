//! Computes which Raft log entries are *safe*, meaning that every possible future leader has them.

use super::cluster::Cluster;
use super::future::Future;
use super::history::{common_prefix_len, last_term_and_index};
use crate::position::Term;

/// The nodes that can become leader with their current logs, each with the terms that must happen first. Those that
/// need the fewest terms come first.
pub struct Leaders(pub Vec<(usize, Future)>);

impl Leaders {
    /// Returns the leaders of any future that begins with one of `starts`.
    pub fn after(starts: &[Future]) -> Leaders {
        let leaders_after = |start: &Future| {
            let leaders = (0..start.logs.len()).filter_map(|node| Some((node, start.before_election_of(node)?)));
            leaders.collect::<Vec<_>>()
        };
        let mut leaders: Vec<_> = starts.iter().flat_map(leaders_after).collect();
        leaders.sort_by_key(|(node, future)| (future.terms.len(), future.needs_restart(*node)));
        Leaders(leaders)
    }

    /// Returns the log prefix that all possible leaders share.
    pub fn safe(&self) -> &[Term] {
        let logs = self.0.iter().map(|(node, future)| &future.logs[*node][..]);
        logs.reduce(|safe, log| &safe[..common_prefix_len(safe, log)]).unwrap_or_default()
    }

    /// Returns the length of the longest prefix of `log` that some possible leader has.
    pub fn max_prefix_len(&self, log: &[Term]) -> usize {
        self.0.iter().map(|(node, future)| common_prefix_len(log, &future.logs[*node])).max().unwrap_or(0)
    }

    /// Returns the list index of a leader that lacks the last entry of `log`, choosing the node `preferred` if it
    /// qualifies.
    pub fn first_without(&self, log: &[Term], preferred: Option<usize>) -> Option<usize> {
        let lacking = self.0.iter().enumerate().filter(|(_, (node, future))| !future.logs[*node].starts_with(log));
        lacking.min_by_key(|(_, (node, _))| Some(*node) != preferred).map(|(index, _)| index)
    }
}

/// Returns entries that are safe whatever the unknown logs hold: a majority has the last one, and no log without it can
/// be more up to date. Further entries may be safe too.
pub fn safe_despite_unknown_logs(cluster: &Cluster) -> &[Term] {
    let is_safe = |entries: &&[Term]| {
        let later_leader_has_it = |term: Term| cluster.elected_with(term).is_some_and(|log| log.starts_with(entries));
        cluster.known().filter(|(_, log)| log.starts_with(entries)).count() >= cluster.majority()
            && (last_term_and_index(entries).0 + 1..=cluster.latest()).all(later_leader_has_it)
    };
    let prefixes = cluster.known().flat_map(|(_, log)| (1..=log.len()).map(|length| &log[..length]));
    prefixes.filter(is_safe).max_by_key(|entries| entries.len()).unwrap_or_default()
}
