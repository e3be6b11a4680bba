//! Proves Raft logs impossible by counting the nodes that cannot have voted for some term's leader. If the others are
//! fewer than a majority, that leader was never elected. This refutes nearly all impossible logs without a search.

use super::cluster::{Cluster, entries_before};
use super::history::last_term_and_index;
use crate::position::Term;

/// A node that cannot have voted for a term's leader, with the reason. Within one election, each is a different node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NonVoter<'a> {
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
pub struct Election<'a> {
    pub term: Term,
    /// The leader's log.
    pub log: &'a [Term],
    pub non_voters: Vec<NonVoter<'a>>,
}

impl<'a> Election<'a> {
    /// Returns the earliest election that cannot have been won, preferring the simplest reasons.
    pub fn lost(cluster: &'a Cluster) -> Option<Election<'a>> {
        let max_non_voters = cluster.size() - cluster.majority();
        let terms = || 1..=cluster.latest_shown();
        let mut elections = [false, true].into_iter().flat_map(|with_later_leaders| {
            terms().filter_map(move |term| Election::of(cluster, term, with_later_leaders))
        });
        let mut election = elections.find(|election| election.non_voters.len() > max_non_voters)?;
        let named = election
            .non_voters
            .iter()
            .filter(|non_voter| matches!(non_voter, NonVoter::Behind(_) | NonVoter::Unchanged(_)));
        election.non_voters.truncate(named.count().max(max_non_voters + 1));
        Some(election)
    }

    /// Collects the non-voters of a term. Returns `None` if its leader's log is unknown.
    fn of(cluster: &'a Cluster, term: Term, with_later_leaders: bool) -> Option<Election<'a>> {
        let log = cluster.elected_with(term)?;
        let is_ahead = |other: &[Term]| {
            last_term_and_index(other) > last_term_and_index(log) && last_term_and_index(other).0 < term
        };
        // A node already had a log when the term began if no leader up to `until` can have sent its last entry.
        let was_ahead = |other: &[Term], until: Term| {
            is_ahead(other) && (term..=until).all(|later| leader_lacks(cluster, later, other))
        };
        let mut non_voters = Vec::new();
        let mut counted_logs = Vec::new();
        let mut counted_unknown = 0;
        for (node, (node_log, &max_term)) in cluster.logs.iter().zip(&cluster.max_terms).enumerate() {
            if max_term < term || node_log.as_ref().is_some_and(|node_log| was_ahead(node_log, max_term)) {
                non_voters.push(if max_term < term { NonVoter::Behind(node) } else { NonVoter::Unchanged(node) });
                counted_logs.extend(node_log.as_deref());
                counted_unknown += usize::from(node_log.is_none());
            }
        }
        if with_later_leaders {
            for later in term + 1..=cluster.latest_shown() {
                let Some(written) = cluster.written_in(later) else { continue };
                let node_log = entries_before(written, later);
                if was_ahead(node_log, later - 1) {
                    non_voters.push(NonVoter::LaterLeader(later, node_log));
                    counted_logs.push(node_log);
                }
            }
        }
        // Each counted node with an unknown log may hold one of the branches, and must not be counted twice.
        let branches = cluster
            .branches_before(term)
            .into_iter()
            .filter(|branch| is_ahead(branch) && !counted_logs.contains(branch));
        non_voters.extend(branches.skip(counted_unknown).map(NonVoter::Holder));
        Some(Election { term, log, non_voters })
    }
}

/// Returns whether the leader of a term is known to lack the last entry of an older log.
pub fn leader_lacks(cluster: &Cluster, term: Term, log: &[Term]) -> bool {
    cluster.elected_with(term).is_some_and(|own| !own.starts_with(log))
}
