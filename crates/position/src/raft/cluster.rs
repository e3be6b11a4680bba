//! The solver's view of the Raft logs that a user entered (the *position*). Each log is reduced to its entries' terms,
//! and missing information about terms is filled in with assumptions.

use super::history::Log;
use crate::position::{Entry, Logs, Term};

/// The value in `max_terms` for a node whose current term is unrestricted.
pub const ANY_TERM: Term = Term::MAX;

/// The final state that a history must reach.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cluster {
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
    pub fn of(input: &Logs) -> Cluster {
        let terms = |log: &Vec<Option<Entry>>| log.iter().flatten().map(|entry| entry.term).collect();
        let logs: Vec<Option<Log>> = input.nodes.iter().map(|node| node.log.as_ref().map(terms)).collect();
        let last_entry_term = logs.iter().flatten().flatten().copied().max().unwrap_or(0);
        let highest_term = input.nodes.iter().filter_map(|node| node.term).fold(last_entry_term, Term::max);
        let leader = input.leader.map(|leader| {
            // A leader that lacks an entry of the last written term must lead a later one.
            let len_if_current = |log: &Log| if log.last() == Some(&last_entry_term) { log.len() } else { 0 };
            let longest = logs.iter().flatten().map(len_if_current).max().unwrap_or(0);
            let has_latest_entries =
                last_entry_term > 0 && logs[leader.node].as_ref().is_none_or(|log| len_if_current(log) == longest);
            let assumed = highest_term.max(last_entry_term + Term::from(!has_latest_entries));
            let given_term = leader.term.or(input.nodes[leader.node].term).or(input.latest_term);
            (leader.node, given_term.unwrap_or(assumed))
        });
        let latest = input.latest_term.or(leader.map(|(_, term)| term.max(highest_term))).unwrap_or(ANY_TERM);
        let mut max_terms: Vec<Term> = input.nodes.iter().map(|node| node.term.unwrap_or(latest)).collect();
        if let Some((node, term)) = leader {
            max_terms[node] = term;
        }
        Cluster { logs, max_terms, leader }
    }

    /// Returns the number of nodes.
    pub fn size(&self) -> usize {
        self.logs.len()
    }

    /// Returns the number of votes that a leader needs.
    pub fn majority(&self) -> usize {
        self.size() / 2 + 1
    }

    /// Returns the known logs with their rows.
    pub fn known(&self) -> impl Iterator<Item = (usize, &Log)> {
        self.logs.iter().enumerate().filter_map(|(node, log)| Some((node, log.as_ref()?)))
    }

    /// Returns the highest term that any node may have seen.
    pub fn latest(&self) -> Term {
        self.max_terms.iter().copied().max().unwrap_or(0)
    }

    /// Returns the highest term that the position shows.
    pub fn latest_shown(&self) -> Term {
        let written = self.known().flat_map(|(_, log)| log);
        written.chain(&self.max_terms).copied().filter(|&term| term != ANY_TERM).max().unwrap_or(0)
    }

    /// Returns a copy in which no node has seen a term above `latest`.
    pub fn with_max_term(&self, latest: Term) -> Cluster {
        Cluster { max_terms: self.max_terms.iter().map(|&max_term| max_term.min(latest)).collect(), ..self.clone() }
    }

    /// Returns the same logs in a cluster of `size` nodes.
    pub fn enlarged(&self, size: usize) -> Cluster {
        let mut larger = self.clone();
        larger.logs.resize(size, None);
        larger.max_terms.resize(size, self.latest());
        larger
    }

    /// Returns the longest known prefix that ends in an entry of `term`. That term's leader must have had this log.
    pub fn written_in(&self, term: Term) -> Option<&[Term]> {
        let prefixes =
            self.known().filter_map(|(_, log)| Some(&log[..=log.iter().rposition(|&entry_term| entry_term == term)?]));
        prefixes.max_by_key(|log| log.len())
    }

    /// Returns the log with which a term's leader was elected, if the position shows it.
    pub fn elected_with(&self, term: Term) -> Option<&[Term]> {
        if let Some(log) = self.written_in(term) {
            return Some(entries_before(log, term));
        }
        let (leader, _) = self.leader.filter(|&(_, leader_term)| leader_term == term)?;
        Some(entries_before(self.logs[leader].as_deref()?, term))
    }

    /// Returns the divergent branches of the log: the known logs truncated before `term`, without those that are a
    /// prefix of another. Each was on a different node when the term began, because a lost entry never comes back.
    pub fn branches_before(&self, term: Term) -> Vec<&[Term]> {
        let mut logs: Vec<&[Term]> = self.known().map(|(_, log)| entries_before(log, term)).collect();
        logs.sort();
        logs.reverse();
        logs.dedup_by(|shorter, longer| longer.starts_with(shorter));
        logs.reverse();
        logs
    }
}

/// Returns the entries of a log that are older than `term`.
pub fn entries_before(log: &[Term], term: Term) -> &[Term] {
    &log[..log.partition_point(|&entry_term| entry_term < term)]
}
