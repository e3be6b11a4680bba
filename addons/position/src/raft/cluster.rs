//! The solver's view of the Raft logs that a user entered (the *position*). Each log is reduced to its entries' terms,
//! and missing information about terms is filled in with assumptions.

use super::history::Log;
use crate::position::{Entry, Logs, Term};
use consensus_simulation::sorting::CompactSort;

/// The value in `max_terms` for a node whose current term is unrestricted.
pub(crate) const ANY_TERM: Term = Term::MAX;

/// The final state that a history must reach.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Cluster {
    /// The log of each node, if it is known.
    pub logs: Vec<Option<Log>>,
    /// The highest term that each node may have seen. A given current term is only an upper bound for the history,
    /// because a node can reach it afterwards by timing out in isolation.
    pub max_terms: Vec<Term>,
    /// The leader given in the input and its term.
    pub leader: Option<(usize, Term)>,
}

impl Cluster {
    /// Converts the input, skipping any holes in its logs.
    pub(super) fn of(input: &Logs) -> Cluster {
        let terms = |log: &Vec<Option<Entry>>| log.iter().flatten().map(|entry| entry.term).collect();
        let logs: Vec<Option<Log>> = input.nodes.iter().map(|node| node.log.as_ref().map(terms)).collect();
        let last_entry_term = logs.iter().flatten().flatten().copied().max().unwrap_or(0);
        let highest_term = input.nodes.iter().filter_map(|node| node.term).fold(last_entry_term, Term::max);

        let leader = input.leader.map(|leader| {
            // The most specific statement about the leader's term wins.
            let given_term = leader.term.or(input.nodes[leader.node].term).or(input.latest_term);
            let assumed_term = highest_term.max(min_leader_term(&logs, leader.node, last_entry_term));
            (leader.node, given_term.unwrap_or(assumed_term))
        });
        let latest = match (input.latest_term, leader) {
            (Some(latest), _) => latest,
            (None, Some((_, leader_term))) => leader_term.max(highest_term),
            (None, None) => ANY_TERM,
        };

        let mut max_terms: Vec<Term> = input.nodes.iter().map(|node| node.term.unwrap_or(latest)).collect();
        if let Some((node, term)) = leader {
            max_terms[node] = term;
        }
        Cluster { logs, max_terms, leader }
    }

    /// Returns the number of nodes.
    pub(super) fn size(&self) -> usize {
        self.logs.len()
    }

    /// Returns the number of votes that a leader needs.
    pub(crate) fn majority(&self) -> usize {
        self.size() / 2 + 1
    }

    /// Returns the known logs with their rows.
    pub(super) fn known(&self) -> impl Iterator<Item = (usize, &Log)> {
        self.logs.iter().enumerate().filter_map(|(node, log)| Some((node, log.as_ref()?)))
    }

    /// Returns the highest term that any node may have seen.
    pub(crate) fn latest(&self) -> Term {
        self.max_terms.iter().copied().max().unwrap_or(0)
    }

    /// Returns the highest term that the position shows.
    pub(crate) fn latest_shown(&self) -> Term {
        let written = self.known().flat_map(|(_, log)| log);
        written.chain(&self.max_terms).copied().filter(|&term| term != ANY_TERM).max().unwrap_or(0)
    }

    /// Returns a copy in which no node has seen a term above `latest`.
    pub(crate) fn with_max_term(&self, latest: Term) -> Cluster {
        Cluster { max_terms: self.max_terms.iter().map(|&max_term| max_term.min(latest)).collect(), ..self.clone() }
    }

    /// Returns the same logs in a cluster of `size` nodes.
    pub(crate) fn enlarged(&self, size: usize) -> Cluster {
        let mut larger = self.clone();
        larger.logs.resize(size, None);
        larger.max_terms.resize(size, self.latest());
        larger
    }

    /// Returns the longest known prefix that ends in an entry of `term`. That term's leader must have had this log.
    pub(crate) fn longest_prefix_ending_in(&self, term: Term) -> Option<&[Term]> {
        let prefixes =
            self.known().filter_map(|(_, log)| Some(&log[..=log.iter().rposition(|&entry_term| entry_term == term)?]));
        prefixes.max_by_key(|log| log.len())
    }

    /// Returns the log with which a term's leader was elected, if the position shows it.
    pub(crate) fn elected_with(&self, term: Term) -> Option<&[Term]> {
        if let Some(log) = self.longest_prefix_ending_in(term) {
            return Some(entries_before(log, term));
        }
        let (leader, _) = self.leader.filter(|&(_, leader_term)| leader_term == term)?;
        Some(entries_before(self.logs[leader].as_deref()?, term))
    }

    /// Returns the divergent branches of the log: the known logs truncated before `term`, without those that are a
    /// prefix of another. Each was on a different node when the term began, because a lost entry never comes back.
    pub(crate) fn branches_before(&self, term: Term) -> Vec<&[Term]> {
        let mut logs: Vec<&[Term]> = self.known().map(|(_, log)| entries_before(log, term)).collect();
        // In descending order, each prefix comes directly after a log that extends it.
        logs.compact_sort();
        logs.reverse();
        logs.dedup_by(|shorter, longer| longer.starts_with(shorter));
        logs.reverse();
        logs
    }
}

/// Returns the lowest term that `leader` can lead. A leader has all entries of its own term, so a node that lacks an
/// entry of `last_entry_term` must lead a later term.
fn min_leader_term(logs: &[Option<Log>], leader: usize, last_entry_term: Term) -> Term {
    let len_if_current = |log: &Log| if log.last() == Some(&last_entry_term) { log.len() } else { 0 };
    let longest = logs.iter().flatten().map(len_if_current).max().unwrap_or(0);
    let has_latest_entries = logs[leader].as_ref().is_none_or(|log| len_if_current(log) == longest);
    if last_entry_term > 0 && has_latest_entries { last_entry_term } else { last_entry_term + 1 }
}

/// Returns the entries of a log that are older than `term`.
pub(crate) fn entries_before(log: &[Term], term: Term) -> &[Term] {
    &log[..log.partition_point(|&entry_term| entry_term < term)]
}
