//! Checks that a node in an audited message log commits no more than Raft allows.
//!
//! A leader may commit an entry of its own term that a majority has acknowledged. A follower may commit up to
//! `leaderCommit`, as far as its log matches the leader's. Where the message log is ambiguous, the highest possible
//! bound applies.
//!
//! Each node has a `commit_bound`: the highest index that the logged messages allow it to commit. A commit above that
//! bound is a violation only if none of these can justify it: acknowledgements that are not counted yet, requests that
//! the node has not answered yet, and messages that the log lacks.

use super::auditor::{Auditor, CheckResult};
use super::origin::Origin;
use super::pending::Request;
use super::terms::{Peer, TermRecord};
use crate::class::Class;
use crate::json::UNBOUNDED;
use consensus_simulation::properties::local_rules::raft::RaftAct;

/// If a leader leaves a voter out of more than this many rounds at the end of its term, it may have removed that voter.
const MAX_SILENT_ROUNDS: usize = 8;

impl Auditor<'_> {
    pub(super) fn allow_commit(&mut self, index: i64) {
        self.node().commit_bound = self.node().commit_bound.max(index);
    }

    /// Allows for the commits that the node has learned from messages that the program does not log.
    pub(super) fn allow_any_commit_up_to(&mut self, index: Option<i64>) {
        self.allow_commit(index.unwrap_or(UNBOUNDED));
    }

    /// Checks a `commit` line, which the node may have printed as a leader or as a follower.
    pub(super) fn check_commit_line(&mut self, index: i64) -> CheckResult {
        let node = &self.nodes[self.me];
        let logs_both_ends = self.survey.receives(Class::Append) && self.survey.sends(Class::Append);
        if !self.is_from_current_life() || !node.has_peers || !logs_both_ends || self.survey.highest_term == 0 {
            return Ok(());
        }
        // Treat the node as a leader if it has sent requests in its latest term, and has heard from no leader of that
        // term.
        let leads = node.own_term >= node.current.term_bound.term && node.own_term > node.leader_term;
        let offset = self.log.conventions.commit_line_offset;
        let leader_of = leads.then_some(node.own_term);
        self.check_commit(index, offset, leader_of)?;
        // A follower may print its commit before its reply, so check the commit again at that reply.
        if !leads && index - offset > self.node().commit_bound {
            self.node().early_commit = Some((index, self.event));
        }
        Ok(())
    }

    /// Rechecks, at a reply, a commit that depended on a pending request. If the node has rejected that request, the
    /// commit was wrong.
    pub(super) fn recheck_early_commit(&mut self) -> CheckResult {
        let Some((index, event)) = self.node().early_commit else { return Ok(()) };
        let result = self.check_commit(index, self.log.conventions.commit_line_offset, None);
        if self.node().pending.requests.is_empty() {
            self.node().early_commit = None;
        }
        result.map_err(|mut violation| {
            violation.evidence.push(event);
            violation
        })
    }

    /// Checks that the node may commit `index - offset`. `offset` is 1 if the program may log a count of entries in
    /// place of an index. `leader_of` is the term that the node leads, if any.
    pub(super) fn check_commit(&mut self, index: i64, offset: i64, leader_of: Option<i64>) -> CheckResult {
        if !self.has_fixed_members || index - offset <= self.node().commit_bound {
            return Ok(());
        }
        self.count_acknowledgements();
        let confirmed = self.commit_bound_with_pending();
        if index - offset <= confirmed {
            return Ok(());
        }
        let Some(unlogged) = self.unlogged_commit_bound() else { return Ok(()) };
        let confirmed = confirmed.max(unlogged);
        match leader_of {
            Some(term) if index - offset > confirmed => self.check_leader_commit(index, offset, term),
            _ => {
                let act = RaftAct::Follows { index, confirmed: confirmed + offset };
                self.check(act, self.nodes[self.me].last_leader_request.as_slice())
            }
        }
    }

    /// Returns the highest index that the node may commit if it accepts all its pending AppendEntries.
    fn commit_bound_with_pending(&self) -> i64 {
        let node = &self.nodes[self.me];
        let mut bound = node.commit_bound;
        for Request { message, origin, .. } in &node.pending.requests {
            if *origin != Origin::Stopped
                && message.class == Class::Append
                && let Some(record) = self.survey.terms.get(self.me, message.term)
            {
                bound = bound.max(record.leader_commit.min(message.end_index()));
            }
        }
        bound
    }

    /// Checks that a majority has acknowledged the committed entry, and that the entry is from the leader's `term`.
    fn check_leader_commit(&mut self, index: i64, offset: i64, term: i64) -> CheckResult {
        let may_remove = self.may_remove_voters();
        let record = self.survey.terms.entry(self.me, term);
        let calls = record.peers.iter().flat_map(|peer| [peer.acknowledged.request, peer.acknowledgement]);
        let evidence: Vec<usize> = calls.flatten().chain(record.candidacy).collect();
        let has_entry = |peer: &&Peer| peer.acknowledged.index >= index - offset;
        let holders = record.peers.iter().filter(has_entry).map(|peer| peer.node.into()).chain([self.me]).collect();
        let members = record.peers.iter().filter(|peer| has_entry(peer) || record.is_member(peer, may_remove));
        // `Commits` checks for a majority, and `Counts` that the entry is from the leader's own term.
        let acts = [
            RaftAct::Commits { index, term, holders, nodes: members.count() + 1 },
            RaftAct::Counts { index, term, own: record.first_own_index() + offset },
        ];
        acts.into_iter().try_for_each(|act| self.check(act, &evidence))
    }

    /// Returns the highest index that the node may have committed before it handled `request`, if that is known.
    pub(super) fn commit_bound_before(&mut self, request: &Request<'_>) -> Option<i64> {
        self.count_acknowledgements();
        Some(
            self.unlogged_commit_bound()?
                .max(request.leader_commit)
                .max(self.node().majority_commit)
                .max(self.survey.initial.index),
        )
    }

    /// Returns the highest index that unlogged messages may have allowed the node to commit, if that is known.
    ///
    /// The last index of a later leader is such a bound, because that leader has every committed entry.
    fn unlogged_commit_bound(&mut self) -> Option<i64> {
        let max_unlogged_term = self.node().max_unlogged_term;
        let has_complete_history = max_unlogged_term == 0;
        if has_complete_history {
            return Some(0);
        }
        let last_index = |(term, event): (&i64, &usize)| {
            let leader = usize::from(self.log.lines[*event].node);
            let (_, highest) = self.survey.terms.get(leader, *term)?.last_index?;
            Some(highest)
        };
        let last = self.leaders.range(max_unlogged_term + 1..).next().and_then(last_index);
        if last.is_none() {
            self.record_unlogged_term(max_unlogged_term);
        }
        last.map(|last| last + self.log.conventions.last_index_deficit)
    }

    /// Allows the commits that follow from the acknowledgements that the node may have received as a leader.
    fn count_acknowledgements(&mut self) {
        let may_remove = self.may_remove_voters();
        for term in std::mem::take(&mut self.node().uncounted_terms) {
            let record = &*self.survey.terms.entry(self.me, term);
            if record.peers.iter().any(|peer| peer.is_voter && !record.is_member(peer, may_remove)) {
                self.coverage.silent_voter.get_or_insert(self.event);
            }
            if let Some(index) = record.majority_index(may_remove).filter(|index| *index >= record.first_own_index()) {
                self.node().majority_commit = self.node().majority_commit.max(index);
                self.allow_commit(index);
            }
        }
    }

    /// Returns whether the membership may change without being logged. It is fixed in the tests of MIT's Raft lab,
    /// which are recognised by their output or by the `life` field.
    fn may_remove_voters(&self) -> bool {
        !self.log.has_test_output && !self.segment.has_life_ids()
    }
}

impl TermRecord {
    /// Returns whether `peer` is certainly a voting member in this term.
    fn is_member(&self, peer: &Peer, may_remove: bool) -> bool {
        // In one round, the leader sends one request to each peer.
        let is_left_out = peer.last_send + MAX_SILENT_ROUNDS * self.peers.len() < self.sends;
        let may_be_removed = may_remove && is_left_out;
        peer.is_voter && !may_be_removed
    }

    /// Returns the first index that can have an entry of this term.
    fn first_own_index(&self) -> i64 {
        self.last_index.map_or(0, |(lowest, _)| lowest + 1)
    }

    /// Returns the highest index that a majority may have acknowledged.
    fn majority_index(&self, may_remove: bool) -> Option<i64> {
        let mut nodes = 1 + self.peers.iter().filter(|peer| self.is_member(peer, may_remove)).count();
        if nodes == 1 {
            return Some(UNBOUNDED);
        }
        let mut peers = Vec::from_iter(&self.peers);
        peers.sort_unstable_by_key(|peer| -peer.acknowledged.index);
        // A peer of uncertain membership counts only if it has the entry. `holders` includes the leader.
        for (holders, peer) in (2..).zip(peers) {
            if !self.is_member(peer, may_remove) {
                nodes += 1;
            }
            if 2 * holders > nodes {
                return Some(peer.acknowledged.index);
            }
        }
        None
    }
}
