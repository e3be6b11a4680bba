//! Proves Raft logs impossible by counting the nodes that cannot have voted for some term's leader. If the others are
//! fewer than a majority, that leader was never elected. This refutes nearly all impossible logs without a search.

use super::cluster::{Cluster, entries_before};
use super::history::{last_term, last_term_and_index};
use crate::position::Term;

/// A node that cannot have voted for a term's leader, with the reason. Within one election, each is a different node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum NonVoter<'a> {
    /// This node has never seen the term.
    Behind(usize),
    /// This node already had its final log, which is more up to date than the candidate's.
    Unchanged(usize),
    /// The leader of this later term had its more up-to-date log already.
    LaterLeader(Term, &'a [Term]),
    /// Some node had this more up-to-date log, or a longer one, since its last entry still exists.
    Holder(&'a [Term]),
}

/// The election of a term whose leader's log is known.
pub(super) struct Election<'a> {
    pub term: Term,
    /// The leader's log.
    pub log: &'a [Term],
    pub non_voters: Vec<NonVoter<'a>>,
}

impl<'a> Election<'a> {
    /// Returns the earliest election that cannot have been won, preferring the simplest reasons.
    pub(super) fn lost(cluster: &'a Cluster) -> Option<Election<'a>> {
        let max_non_voters = cluster.size() - cluster.majority();
        for with_later_leaders in [false, true] {
            for term in 1..=cluster.latest_shown() {
                let Some(log) = cluster.elected_with(term) else { continue };
                let mut election = Election { term, log, non_voters: Vec::new() };
                election.add_named_nodes(cluster);
                let named_count = election.non_voters.len();
                if with_later_leaders {
                    election.add_later_leaders(cluster);
                }
                election.add_branch_holders(cluster);

                if election.non_voters.len() > max_non_voters {
                    // Keep all named nodes, but only as many others as the proof needs.
                    election.non_voters.truncate(named_count.max(max_non_voters + 1));
                    return Some(election);
                }
            }
        }
        None
    }

    /// Adds the nodes whose final term or log rules out their vote.
    fn add_named_nodes(&mut self, cluster: &Cluster) {
        for (node, &max_term) in cluster.max_terms.iter().enumerate() {
            if max_term < self.term {
                self.non_voters.push(NonVoter::Behind(node));
            } else if let Some(log) = &cluster.logs[node]
                && self.was_already_ahead(cluster, log, max_term)
            {
                self.non_voters.push(NonVoter::Unchanged(node));
            }
        }
    }

    fn add_later_leaders(&mut self, cluster: &'a Cluster) {
        for later in self.term + 1..=cluster.latest_shown() {
            let Some(written) = cluster.longest_prefix_ending_in(later) else { continue };
            let log = entries_before(written, later);
            if self.was_already_ahead(cluster, log, later - 1) {
                self.non_voters.push(NonVoter::LaterLeader(later, log));
            }
        }
    }

    /// Adds a non-voter for each divergent log (a *branch*) that is ahead of the candidate's and not counted yet.
    fn add_branch_holders(&mut self, cluster: &'a Cluster) {
        let counted_logs = Vec::from_iter(self.non_voters.iter().map(|non_voter| match *non_voter {
            NonVoter::Behind(node) | NonVoter::Unchanged(node) => cluster.logs[node].as_deref(),
            NonVoter::LaterLeader(_, log) | NonVoter::Holder(log) => Some(log),
        }));
        let mut branches = cluster.branches_before(self.term);
        branches.retain(|&branch| self.is_ahead(branch) && !counted_logs.contains(&Some(branch)));

        // Each counted node with an unknown log may hold one of the branches, and must not be counted twice.
        let unknown_count = counted_logs.iter().filter(|log| log.is_none()).count();
        self.non_voters.extend(branches.into_iter().skip(unknown_count).map(NonVoter::Holder));
    }

    /// Returns whether `log` ends before this term and is more up to date than the candidate's.
    fn is_ahead(&self, log: &[Term]) -> bool {
        last_term_and_index(log) > last_term_and_index(self.log) && last_term(log) < self.term
    }

    /// Returns whether a node that has `log` in term `until` was ahead of the candidate when this term began. That is
    /// certain if no leader in between can have sent the log's last entry.
    fn was_already_ahead(&self, cluster: &Cluster, log: &[Term], until: Term) -> bool {
        self.is_ahead(log) && (self.term..=until).all(|term| leader_lacks(cluster, term, log))
    }
}

/// Returns whether the leader of a term is known to lack the last entry of an older log.
pub(crate) fn leader_lacks(cluster: &Cluster, term: Term, log: &[Term]) -> bool {
    cluster.elected_with(term).is_some_and(|leader_log| !leader_log.starts_with(log))
}
