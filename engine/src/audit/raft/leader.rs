//! Judges a node's requests and its commits, by the replies that it has received.

use super::survey::{Peer, Term};
use super::{Auditor, Judgement, TermProof};
use crate::audit::message::{Class, Message, UNBOUNDED};
use crate::properties::local_rules::raft::RaftAct;

/// If a leader leaves a voter out of more than this many rounds at the end of its term, it may have removed that voter.
const SILENT_ROUNDS: usize = 8;

impl Auditor<'_> {
    pub(super) fn send_request(&mut self, request: &Message) -> Judgement {
        let term = request.term;
        if request.class == Class::PreVote || term <= 0 {
            return Ok(());
        }
        let is_binding = !self.may_be_left_over() && !self.survey.is_withdrawn(self.event);
        if is_binding {
            // A request may be logged long after it was made, but not after a restart.
            let TermProof { term: earlier, event } = self.node().settled;
            self.judge(RaftAct::ActsInTerm { term, obeys: false, earlier }, &[event])?;
            self.reach(term);
        }
        self.node().own_term = self.node().own_term.max(term);
        if request.class == Class::Vote {
            self.ask_for_vote(request, is_binding)
        } else {
            self.lead(request, is_binding)
        }
    }

    /// Returns whether a thread of a stopped process, or of an earlier run, may have logged the present sending.
    pub(super) fn may_be_left_over(&self) -> bool {
        let line = self.log.lines[self.event];
        line.partner.is_none() && (self.nodes[self.me].interrupted.is_some() || line.follows_run)
    }

    fn ask_for_vote(&mut self, request: &Message, is_binding: bool) -> Judgement {
        let (term, event) = (request.term, self.event);
        self.node().has_peers = true;
        let record = self.survey.terms.of(self.me, term);
        if !record.leads {
            record.candidacy.get_or_insert(event);
            if is_binding || record.first_own.is_none() {
                record.first_own = request.index.map(|last| last + 1);
            }
        }
        record.peer(request.to).into_iter().for_each(|peer| peer.is_watched = true);
        if !self.survey.receives(Class::Append) {
            self.raise_commit_bound(request.index.unwrap_or(UNBOUNDED));
        }
        if is_binding {
            self.elect(term, self.me, request.index)?;
            if let Some(last) = request.entry_id() {
                self.show_log(last.index, Some(last.term), term)?;
                self.hold(term - 1, last, None);
            }
        }
        Ok(())
    }

    fn lead(&mut self, request: &Message, is_binding: bool) -> Judgement {
        let term = request.term;
        let record = self.survey.terms.of(self.me, term);
        if let Some(peer) = record.peer(request.to).filter(|_| request.class != Class::Heartbeat) {
            if request.end() >= peer.sent {
                (peer.sent, peer.request) = (request.end(), Some(self.event));
            }
            peer.open += 1;
        }
        // The terms of an earlier run say nothing about this one.
        if self.may_be_left_over() && self.log.lines[self.event].follows_run {
            return Ok(());
        }
        if !std::mem::replace(&mut self.survey.terms.of(self.me, term).leads, true) {
            self.check_election(term)?;
            self.count_copies(term);
        }
        let first = *self.survey.leaders.entry(term as u64).or_insert(self.event as u32) as usize;
        if !self.log.has_uneven_runs {
            self.judge(RaftAct::SharesTerm { term, first: self.log.lines[first].node.into() }, &[first])?;
        }

        let record = self.survey.terms.of(self.me, term);
        // Some programs give the length of the log as its last index.
        if let Some(own) = record.first_own.filter(|own| request.term_at(own - 1) == Some(term)) {
            record.first_own = Some(own - 1);
        }
        if record.candidacy.is_none() || !self.survey.receives(Class::AppendReply) {
            self.node().initial_commit = None;
        }
        // A leader may send entries before it writes them. Without its starts, the log does not show when it loses them.
        let is_safe = self.node().started.is_some() || request.commit >= Some(request.end());
        if let Some(last) = request.last().filter(|_| is_binding && is_safe) {
            self.hold(term, last, None);
        }
        request.commit.map_or(Ok(()), |index| self.commit(index, Some(term)))
    }

    fn check_election(&mut self, term: i64) -> Judgement {
        let node = &self.nodes[self.me];
        if !self.has_fixed_members || !node.has_peers || !self.survey.receives(Class::VoteReply) {
            return Ok(());
        }
        let is_complete = node.events_from.is_some_and(|from| from <= term);
        let record = self.survey.terms.of(self.me, term);
        let has_asked = record.peers.iter().any(|peer| peer.is_voter);
        let (mut voters, mut nodes, mut evidence) = (vec![self.me], 1, Vec::from_iter(record.candidacy));
        for other in (0..self.nodes.len()).filter(|other| *other != self.me) {
            let peer = record.peer(other as u16).copied();
            // Any node may have been asked, and may have voted, before the log begins.
            let is_unknown = !is_complete && peer.map_or(self.survey.is_logged[other], |peer| !peer.is_watched);
            let vote = peer.and_then(|peer| peer.vote);
            if is_unknown || peer.is_some_and(|peer| peer.is_voter || !has_asked) {
                nodes += 1;
                voters.extend((is_unknown || vote.is_some()).then_some(other));
                evidence.extend(vote);
            }
        }
        if record.candidacy.is_none() && !is_complete {
            self.coverage.begins_late.get_or_insert(self.event);
        }
        self.judge(RaftAct::Leads { term, voters, nodes }, &evidence)
    }

    pub(super) fn receive_reply(&mut self, reply: &Message) {
        if let Some(peer) = self.survey.terms.of(self.me, reply.term).peer(reply.from)
            && matches!(reply.class, Class::AppendReply | Class::SnapshotReply)
        {
            peer.open = peer.open.saturating_sub(1);
        }
        if reply.agrees == Some(false) {
            return;
        }
        let own_term = self.node().own_term;
        let is_own = !self.survey.terms.of(self.me, reply.term).peers.is_empty();
        let may_be_stale = self.survey.has_stale_replies || !self.survey.is_logged[usize::from(reply.from)];
        self.credit(reply, reply.term);
        if reply.term != own_term && (!is_own || may_be_stale) {
            self.credit(reply, own_term);
        }
    }

    /// Counts a reply towards the node's `term`. The caller has excluded refusals.
    fn credit(&mut self, reply: &Message, term: i64) {
        let (event, has_left) = (self.event, self.node().reached.term > term);
        let Some(peer) = self.survey.terms.of(self.me, term).peer(reply.from).filter(|_| !has_left) else { return };
        let index = reply.index.filter(|index| *index > 0).unwrap_or(peer.sent);
        match reply.class {
            Class::VoteReply => peer.vote = peer.vote.or(Some(event)),
            Class::AppendReply | Class::SnapshotReply if index > peer.acknowledged => {
                (peer.acknowledged, peer.acknowledgement) = (index, Some(event));
                peer.answered = peer.request.filter(|_| index == peer.sent);
                if reply.index.is_none() && peer.open > 0 {
                    self.coverage.vague_reply.get_or_insert(event);
                }
                self.count_copies(term);
            }
            _ => {}
        }
    }

    /// Records the highest index that the leader of `term` may commit now.
    fn count_copies(&mut self, term: i64) {
        let (me, mut commit_bound) = (self.me, self.node().commit_bound);
        let record = &*self.survey.terms.of(me, term);
        if record.peers.iter().any(|peer| peer.is_voter && record.neglects(peer)) {
            self.coverage.silent_voter.get_or_insert(self.event);
        }
        for index in record.peers.iter().map(|peer| peer.acknowledged).chain([UNBOUNDED]) {
            if index > commit_bound && record.commit(me, term, index).iter().all(|act| act.broken_rule(me).is_none()) {
                commit_bound = index;
            }
        }
        self.raise_commit_bound(commit_bound);
    }

    /// Judges a commit that has a line of its own. The node may have learned of it as a leader or as a follower.
    pub(super) fn commit_line(&mut self, index: i64) -> Judgement {
        let node = &self.nodes[self.me];
        let leads = node.own_term >= node.reached.term && node.own_term > node.leader_term;
        let term = Some(node.own_term).filter(|_| leads);
        if !node.has_peers || !self.survey.receives(Class::Append) {
            return Ok(());
        }
        if let Some(term) = term {
            if self.survey.terms.of(self.me, term).candidacy.is_none() || !self.survey.receives(Class::AppendReply) {
                self.node().initial_commit = None;
            }
            self.count_copies(term);
        }
        self.commit(index, term)
    }

    /// Judges that the node regards `index` as committed, as the leader of a term or as a follower.
    fn commit(&mut self, index: i64, leader_of: Option<i64>) -> Judgement {
        let node = &self.nodes[self.me];
        if !self.has_fixed_members || index <= node.commit_bound {
            return Ok(());
        }
        let Some(confirmed) =
            node.initial_commit.map(|initial_commit| initial_commit.max(node.commit_bound).max(self.confirmed()))
        else {
            if self.survey.receives(Class::AppendReply) {
                self.coverage.begins_late.get_or_insert(self.event);
            }
            return Ok(());
        };
        let Some(term) = leader_of.filter(|_| index > confirmed) else {
            return self.judge(RaftAct::Follows { index, confirmed }, node.led_by.as_slice());
        };
        let record = self.survey.terms.of(self.me, term);
        let calls = record.peers.iter().flat_map(|peer| [peer.answered, peer.acknowledgement]);
        let evidence: Vec<usize> = calls.flatten().chain(record.candidacy).collect();
        record.commit(self.me, term, index).into_iter().try_for_each(|act| self.judge(act, &evidence))
    }
}

impl Term {
    fn neglects(&self, peer: &Peer) -> bool {
        peer.last_sending + SILENT_ROUNDS * self.peers.len() < self.sendings
    }

    /// Returns the acts of a leader that commits `index` by counting.
    fn commit(&self, leader: usize, term: i64, index: i64) -> [RaftAct; 2] {
        let has_it = |peer: &&Peer| peer.acknowledged >= index;
        let is_member = |peer: &&Peer| has_it(peer) || peer.is_voter && !self.neglects(peer);
        let holders = self.peers.iter().filter(has_it).map(|peer| peer.node).chain([leader]).collect();
        let nodes = self.peers.iter().filter(is_member).count() + 1;
        [
            RaftAct::Commits { index, term, holders, nodes },
            RaftAct::Counts { index, term, own: self.first_own.unwrap_or(0) },
        ]
    }
}
