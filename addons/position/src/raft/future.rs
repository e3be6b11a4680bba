//! Determines which Raft nodes can become leader in the future, given their current logs.
//!
//! A node can be elected if a majority of the logs are no more up to date than its own. A node that lacks those votes
//! can gain them in only one way: a leader overwrites a follower's entries with an older entry, which makes the
//! follower less up to date. This needs two electable nodes with conflicting logs. The older entry at their first
//! conflict determines how far a follower can be rolled back. A node that becomes electable in this way may have an
//! even earlier conflict, so the argument repeats.
//!
//! For example, the electable logs `1 2` and `1 3` (each number is an entry's term) conflict at index 2. If the first
//! node, the *source*, is elected, it can roll a follower with `1 3 3` back to `1 2`.

use super::history::{Leadership, Log, common_prefix_len, last_term_and_index};
use crate::position::Term;
use consensus_simulation::sorting::CompactSort;

/// A possible continuation: some further terms, and the logs that result.
#[derive(Clone, Debug)]
pub(super) struct Future {
    pub logs: Vec<Log>,
    pub terms: Vec<Leadership>,
    /// The highest term of any node.
    latest: Term,
    /// The nodes that are down. They restart if a term needs them.
    down: Vec<bool>,
    /// The number of votes that a leader needs.
    majority: usize,
}

impl Future {
    pub(super) fn new(logs: Vec<Log>, latest: Term, down: Vec<bool>) -> Future {
        Future { majority: logs.len() / 2 + 1, logs, terms: Vec::new(), latest, down }
    }

    /// Returns a copy without the crashed nodes. An election still needs a majority of the whole cluster.
    pub(crate) fn without_restarts(&self) -> Future {
        let running = self.logs.iter().zip(&self.down).filter(|(_, down)| !**down);
        let logs: Vec<Log> = running.map(|(log, _)| log.clone()).collect();
        Future { down: vec![false; logs.len()], logs, terms: Vec::new(), ..*self }
    }

    /// Returns the nodes that would vote for a candidate, including itself.
    fn supporters(&self, candidate: usize) -> impl Iterator<Item = usize> {
        (0..self.logs.len())
            .filter(move |&node| last_term_and_index(&self.logs[node]) <= last_term_and_index(&self.logs[candidate]))
    }

    fn missing_votes(&self, candidate: usize) -> usize {
        self.majority.saturating_sub(self.supporters(candidate).count())
    }

    /// Returns whether the election of a candidate needs a node that is down.
    pub(crate) fn needs_restart(&self, candidate: usize) -> bool {
        self.down[candidate] || self.supporters(candidate).filter(|&node| !self.down[node]).count() < self.majority
    }

    /// Elects `leader` in a new term; it must have enough supporters. Crashed nodes vote only if they are needed. The
    /// leader appends `appended` entries, and each `(follower, length)` in `copies` receives that prefix of its log.
    pub(crate) fn elect(&mut self, leader: usize, appended: usize, copies: Vec<(usize, usize)>) {
        let (mut voters, down): (Vec<usize>, Vec<usize>) =
            self.supporters(leader).filter(|&node| node != leader).partition(|&node| !self.down[node]);
        voters.extend(down.iter().take((self.majority - 1).saturating_sub(voters.len())));
        voters.compact_sort();
        self.latest += 1;
        self.add(Leadership { term: self.latest, leader, voters, appended, copies });
    }

    /// Applies a term, and restarts the nodes that take part in it.
    pub(crate) fn add(&mut self, term: Leadership) {
        let followers = term.copies.iter().map(|(follower, _)| follower);
        for &node in term.voters.iter().chain(followers).chain([&term.leader]) {
            self.down[node] = false;
        }
        term.apply(&mut self.logs);
        self.terms.push(term);
    }

    /// Returns a future after which `candidate` can be elected with the log that it has now, if there is one.
    pub(crate) fn before_election_of(&self, candidate: usize) -> Option<Future> {
        if self.missing_votes(candidate) == 0 {
            return Some(self.clone());
        }
        let conflict = self.oldest_electable_conflict()?;
        if conflict.source_entry <= last_term_and_index(&self.logs[candidate]) {
            return Some(self.roll_back_followers(conflict, candidate));
        }
        // This conflict does not roll back far enough. Use it to make a node with an older conflict electable.
        let intermediate = self.node_with_older_conflict(conflict)?;
        self.roll_back_followers(conflict, intermediate).before_election_of(candidate)
    }

    /// Returns the conflict between electable nodes that has the oldest entry. A running source wins a tie.
    fn oldest_electable_conflict(&self) -> Option<Conflict> {
        let electable = || (0..self.logs.len()).filter(|&node| self.missing_votes(node) == 0);
        let conflicts =
            electable().flat_map(|source| electable().filter_map(move |rival| self.conflict(source, rival)));
        conflicts.min_by_key(|conflict| (conflict.source_entry, self.down[conflict.source]))
    }

    /// Among the nodes that `conflict` can make electable, returns the node whose conflict with the source is oldest.
    /// Returns `None` unless that is older than `conflict` itself.
    fn node_with_older_conflict(&self, conflict: Conflict) -> Option<usize> {
        let mut oldest_entry = conflict.source_entry;
        let mut best_node = None;
        for (node, log) in self.logs.iter().enumerate() {
            let becomes_electable = self.missing_votes(node) > 0 && conflict.source_entry <= last_term_and_index(log);
            if !becomes_electable {
                continue;
            }
            let both_ways = [self.conflict(conflict.source, node), self.conflict(node, conflict.source)];
            for other in both_ways.into_iter().flatten() {
                if other.source_entry < oldest_entry {
                    oldest_entry = other.source_entry;
                    best_node = Some(node);
                }
            }
        }
        best_node
    }

    /// Returns the first conflict between two logs, or `None` if one is a prefix of the other.
    fn conflict(&self, source: usize, rival: usize) -> Option<Conflict> {
        let length = common_prefix_len(&self.logs[source], &self.logs[rival]) + 1;
        if length > self.logs[source].len() || length > self.logs[rival].len() {
            return None;
        }
        Some(Conflict { source, rival, length, source_entry: last_term_and_index(&self.logs[source][..length]) })
    }

    /// Returns the future in which `source` overwrites enough followers for `candidate` to be elected.
    fn roll_back_followers(&self, Conflict { source, rival, length, .. }: Conflict, candidate: usize) -> Future {
        let has_entry = |node: &usize| self.logs[*node].starts_with(&self.logs[source][..length]);
        let rejects = |&node: &usize| {
            node != source && last_term_and_index(&self.logs[node]) > last_term_and_index(&self.logs[candidate])
        };
        let mut followers: Vec<usize> = (0..self.logs.len()).filter(rejects).collect();
        // Prefer followers that need no extra term (see below), and then those that need no restart.
        followers.compact_sort_by_key(|node| (has_entry(node), self.down[*node]));
        followers.truncate(self.missing_votes(candidate));
        followers.compact_sort();
        let mut future = self.clone();
        // A follower that already has the source's entry would not truncate its log, so the rival must overwrite that
        // entry first.
        let replaced: Vec<_> = followers.iter().copied().filter(has_entry).map(|node| (node, length)).collect();
        if !replaced.is_empty() {
            future.elect(rival, 0, replaced.clone());
            if future.missing_votes(source) > 0 {
                // Let the source append an entry first, so that it stays electable.
                future = self.clone();
                future.elect(source, 1, Vec::new());
                future.elect(rival, 0, replaced);
            }
        }
        future.elect(source, 0, followers.into_iter().map(|node| (node, length)).collect());
        future
    }
}

/// The first index at which the logs of two nodes differ.
#[derive(Clone, Copy)]
struct Conflict {
    /// The node whose entry will overwrite the followers.
    source: usize,
    /// The node with a different entry at the same index.
    rival: usize,
    /// The length of the logs up to and including the conflict.
    length: usize,
    /// The term and index of the source's entry.
    source_entry: (Term, usize),
}
