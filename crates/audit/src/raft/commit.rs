//! Judges a node's commits, by the highest index that all its permissions allow.

use super::auditor::{Auditor, Judgement};
use super::origin::Origin;
use super::pending::Request;
use super::terms::{Peer, Term};
use crate::class::Class;
use crate::json::UNBOUNDED;
use consensus_simulation::properties::local_rules::raft::RaftAct;

/// If a leader leaves a voter out of more than this many rounds at the end of its term, it may have removed that voter.
const SILENT_ROUNDS: usize = 8;

impl Auditor<'_> {
    pub(super) fn allow_commit(&mut self, index: i64) {
        self.node().commit_bound = self.node().commit_bound.max(index);
    }

    /// Allows for the commits that the node has learned from messages that the program does not log.
    pub(super) fn allow_any_commit_up_to(&mut self, index: Option<i64>) {
        self.allow_commit(index.unwrap_or(UNBOUNDED));
    }

    /// Judges a commit that has a line of its own. The node may have learned of it as a leader or as a follower.
    pub(super) fn commit_line(&mut self, index: i64) -> Judgement {
        let node = &self.nodes[self.me];
        let logs_both_ends = self.survey.receives(Class::Append) && self.survey.sends(Class::Append);
        if !self.is_own() || !node.has_peers || !logs_both_ends || self.survey.highest_term == 0 {
            return Ok(());
        }
        let leads = node.own_term >= node.present.reached.term && node.own_term > node.leader_term;
        let (offset, leader_of) = (self.log.conventions.commit_line_offset, leads.then_some(node.own_term));
        self.commit(index, offset, leader_of)?;
        if !leads && index - offset > self.node().commit_bound {
            self.node().early_commit = Some((index, self.event));
        }
        Ok(())
    }

    /// Judges a commit again that the node has logged before this reply. A request that it has refused allows no commit.
    pub(super) fn judge_early_commit(&mut self) -> Judgement {
        let Some((index, event)) = self.node().early_commit else { return Ok(()) };
        let judgement = self.commit(index, self.log.conventions.commit_line_offset, None);
        if self.node().pending.requests.is_empty() {
            self.node().early_commit = None;
        }
        judgement.map_err(|mut breach| {
            breach.evidence.push(event);
            breach
        })
    }

    /// Judges that the node regards `index` as committed, as the leader of a term or as a follower. It may mean `offset` less.
    pub(super) fn commit(&mut self, index: i64, offset: i64, leader_of: Option<i64>) -> Judgement {
        if !self.has_fixed_members || index - offset <= self.node().commit_bound {
            return Ok(());
        }
        self.count_acknowledgements();
        let node = &self.nodes[self.me];
        let pending = node.pending.requests.iter().filter(|request| request.origin != Origin::Foreign);
        let allowed = |request: &Request<'_>| {
            let record = self.survey.terms.get(self.me, request.message.term)?;
            (request.message.class == Class::Append).then(|| record.told.min(request.message.end()))
        };
        let confirmed = pending.filter_map(allowed).fold(node.commit_bound, i64::max);
        if index - offset <= confirmed {
            return Ok(());
        }
        let Some(confirmed) = self.unseen_commit().map(|unseen| unseen.max(confirmed)) else { return Ok(()) };
        let Some(term) = leader_of.filter(|_| index - offset > confirmed) else {
            let act = RaftAct::Follows { index, confirmed: confirmed + offset };
            return self.judge(act, self.nodes[self.me].led_by.as_slice());
        };
        let may_remove = self.may_remove_voters();
        let record = self.survey.terms.of(self.me, term);
        let calls = record.peers.iter().flat_map(|peer| [peer.acknowledged.request, peer.acknowledgement]);
        let evidence: Vec<usize> = calls.flatten().chain(record.candidacy).collect();
        let has_it = |peer: &&Peer| peer.acknowledged.index >= index - offset;
        let holders = record.peers.iter().filter(has_it).map(|peer| peer.node.into()).chain([self.me]).collect();
        let members = record.peers.iter().filter(|peer| has_it(peer) || record.counts(peer, may_remove));
        let acts = [
            RaftAct::Commits { index, term, holders, nodes: members.count() + 1 },
            RaftAct::Counts { index, term, own: record.first_own() + offset },
        ];
        acts.into_iter().try_for_each(|act| self.judge(act, &evidence))
    }

    /// Returns the highest index that the node may have committed before it handled `request`, if that is known.
    pub(super) fn commit_before(&mut self, request: &Request<'_>) -> Option<i64> {
        self.count_acknowledgements();
        Some(self.unseen_commit()?.max(request.told).max(self.node().counted).max(self.survey.given.index))
    }

    /// Returns the highest index that the receipts which the log lacks may allow the node to commit, if that is known.
    ///
    /// The leader of a later term has every entry that was committed in their terms.
    fn unseen_commit(&mut self) -> Option<i64> {
        let blind_until = self.node().blind_until;
        if blind_until == 0 {
            return Some(0);
        }
        let last_index = |(term, event): (&i64, &usize)| {
            Some(self.survey.terms.get(self.log.lines[*event].node.into(), *term)?.last_index?.1)
        };
        let last = self.leaders.range(blind_until + 1..).next().and_then(last_index);
        if last.is_none() {
            self.sees(blind_until);
        }
        last.map(|last| last + self.log.conventions.vote_deficit)
    }

    /// Allows the commits that follow from the acknowledgements that the node may have received as a leader.
    fn count_acknowledgements(&mut self) {
        let may_remove = self.may_remove_voters();
        for term in std::mem::take(&mut self.node().uncounted) {
            let record = &*self.survey.terms.of(self.me, term);
            if record.peers.iter().any(|peer| peer.is_voter && !record.counts(peer, may_remove)) {
                self.coverage.silent_voter.get_or_insert(self.event);
            }
            if let Some(index) = record.majority_index(may_remove).filter(|index| *index >= record.first_own()) {
                self.node().counted = self.node().counted.max(index);
                self.allow_commit(index);
            }
        }
    }

    /// Returns whether the members may change without a line that says so. In the course's tests, they are fixed.
    fn may_remove_voters(&self) -> bool {
        !self.log.has_tests && !self.stretch.has_lives()
    }
}

impl Term {
    /// Returns whether `peer` is certainly among the nodes of which the leader needs a majority.
    fn counts(&self, peer: &Peer, may_remove: bool) -> bool {
        peer.is_voter && !(may_remove && peer.last_sending + SILENT_ROUNDS * self.peers.len() < self.sendings)
    }

    /// Returns the first index that can have an entry of this term.
    fn first_own(&self) -> i64 {
        self.last_index.map_or(0, |(lowest, _)| lowest + 1)
    }

    /// Returns the highest index that a majority may have acknowledged.
    fn majority_index(&self, may_remove: bool) -> Option<i64> {
        let mut nodes = 1 + self.peers.iter().filter(|peer| self.counts(peer, may_remove)).count();
        if nodes == 1 {
            return Some(UNBOUNDED);
        }
        let mut peers = Vec::from_iter(&self.peers);
        peers.sort_unstable_by_key(|peer| -peer.acknowledged.index);
        // Any other node is a member if that helps the leader.
        (2..).zip(peers).find_map(|(holders, peer)| {
            nodes += usize::from(!self.counts(peer, may_remove));
            (2 * holders > nodes).then_some(peer.acknowledged.index)
        })
    }
}
