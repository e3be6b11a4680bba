//! Judges a node's requests, and counts the replies that it may have received.

use super::auditor::{Auditor, Judgement};
use super::bounds::TermProof;
use super::origin::Origin;
use super::pending::Request;
use super::terms::Reach;
use crate::NONE;
use crate::class::Class;
use crate::message::Message;
use consensus_simulation::properties::local_rules::raft::RaftAct;

impl Auditor<'_> {
    pub(super) fn send_request(&mut self, request: &Message) -> Judgement {
        let (term, event, call) = (request.term, self.event, self.log.lines[self.event].call);
        if call != NONE {
            let is_same = |other: &usize| self.log.lines[*other].message == self.log.lines[event].message;
            self.calls.entry(call).and_modify(|other| *other = other.filter(is_same)).or_insert(Some(event));
        }
        if request.class == Class::PreVote || term <= 0 {
            return Ok(());
        }
        self.record_sending(request);
        if request.class == Class::Vote {
            self.node().has_peers = true;
            if !self.survey.receives(Class::Append) {
                self.allow_any_commit_up_to(request.index);
            }
        } else if !self.survey.receives(Class::AppendReply) {
            self.allow_any_commit_up_to(None);
        }
        if !self.is_own() {
            return Ok(());
        }
        // A request may be logged long after it was made, but not after a restart.
        let TermProof { term: earlier, event } = self.node().settled;
        self.judge(RaftAct::ActsInTerm { term, obeys: false, earlier }, &[event])?;
        self.reach(term);
        self.node().own_term = self.node().own_term.max(term);
        if request.class == Class::Vote { self.ask_for_vote(request) } else { self.lead(request) }
    }

    /// Records that replies to `request` can arrive from now on.
    pub(super) fn record_sending(&mut self, request: &Message) {
        if matches!(request.class, Class::Vote | Class::Append | Class::Snapshot) {
            self.uncredited.insert((request.from, request.to, request.class == Class::Vote, request.term));
        }
        if matches!(request.class, Class::Append | Class::Snapshot) {
            let peer = self.survey.terms.of(request.from.into(), request.term).peer(request.to);
            peer.sent = peer.sent.max(Reach { index: request.end(), request: Some(self.event) });
            peer.open += u32::from(self.me == usize::from(request.from));
        }
    }

    fn ask_for_vote(&mut self, request: &Message) -> Judgement {
        self.vote(request.term, self.me)?;
        let Some(mut last) = request.entry_id() else { return Ok(()) };
        let conventions = self.log.conventions;
        self.show_log(last.index + conventions.vote_deficit, Some(last.term), request.term)?;
        self.claim(last)?;
        // Without its restarts, the log does not show when a node loses entries that it has not written yet.
        if self.survey.shows_lives {
            last.index -= conventions.vote_excess;
            self.hold(request.term - 1, last, None);
        }
        Ok(())
    }

    fn lead(&mut self, request: &Message) -> Judgement {
        let term = request.term;
        if !std::mem::replace(&mut self.survey.terms.of(self.me, term).leads, true) {
            self.check_election(term)?;
            self.node().uncounted.insert(term);
        }
        let first = *self.leaders.entry(term).or_insert(self.event);
        if !self.log.has_uneven_runs {
            self.judge(RaftAct::SharesTerm { term, first: self.log.lines[first].node.into() }, &[first])?;
        }
        self.compare_commands(request)?;
        // Some programs give the length of the log as its last index.
        if let Some((lowest, _)) = &mut self.survey.terms.of(self.me, term).last_index
            && request.term_at(*lowest) == Some(term)
        {
            *lowest -= 1;
        }
        // A leader may send entries before it writes them.
        if let Some(last) = request.last().filter(|_| self.survey.shows_lives || request.commit >= Some(request.end()))
        {
            self.hold(term, last, None);
        }
        let offset = self.log.conventions.leader_commit_offset;
        request.commit.map_or(Ok(()), |index| self.commit(index, offset, Some(term)))
    }

    fn check_election(&mut self, term: i64) -> Judgement {
        let can_count = self.has_fixed_members && self.node().has_peers && self.survey.receives(Class::VoteReply);
        if !can_count || !self.sees(term) {
            return Ok(());
        }
        let record = self.survey.terms.of(self.me, term);
        let has_asked = record.peers.iter().any(|peer| peer.is_voter);
        let electorate = record.peers.iter().filter(|peer| peer.is_voter || !has_asked || peer.vote.is_some());
        let voters = electorate.clone().filter(|peer| peer.vote.is_some());
        let evidence: Vec<usize> = voters.clone().filter_map(|peer| peer.vote).chain(record.candidacy).collect();
        let voters = [self.me].into_iter().chain(voters.map(|peer| peer.node.into())).collect();
        let act = RaftAct::Leads { term, voters, nodes: electorate.count() + 1 };
        self.judge(act, &evidence)
    }

    /// Records that the node may agree to each of `requests`. It has certainly agreed to one of them, and to all of `agreed`.
    pub(super) fn record_agreement(&mut self, reply: &Message, requests: &[Request<'_>], agreed: &[Request<'_>]) {
        let ends = |requests: &[Request<'_>]| Vec::from_iter(requests.iter().map(|request| request.message.end()));
        let certain = ends(agreed).into_iter().max().or(ends(requests).into_iter().min()).unwrap_or(0);
        for request in requests.iter().filter(|request| request.origin != Origin::Foreign) {
            let message = request.message;
            let peer = self.survey.terms.of(message.from.into(), message.term).peer(message.to);
            let reach = Reach { index: reply.index.unwrap_or(message.end()), request: Some(request.event) };
            match message.class {
                Class::Vote => peer.has_granted = true,
                Class::Append | Class::Snapshot => {
                    peer.accepted = peer.accepted.max(reach);
                    peer.certainly_accepted = peer.certainly_accepted.max(certain);
                }
                _ => continue,
            }
            // The receipt will not show the term of the request.
            let hides_term = reply.term < message.term || reply.term > message.term && reply.agrees == Some(true);
            if hides_term && request.call == NONE && self.stretch.is_chronological {
                self.credit(reply, message.term, reach);
            }
        }
    }

    pub(super) fn receive_reply(&mut self, reply: &Message) {
        if !matches!(reply.class, Class::VoteReply | Class::AppendReply | Class::SnapshotReply) {
            return;
        }
        let (line, sender) = (self.log.lines[self.event], usize::from(reply.from));
        let is_vote = reply.class == Class::VoteReply;
        let record = self.survey.terms.of(self.me, reply.term);
        let is_own_term = record.is_candidate || record.sendings > 0;
        let peer = record.peer(reply.from);
        peer.open = peer.open.saturating_sub((!is_vote).into());
        let peer = *peer;
        if reply.agrees == Some(false) {
            return;
        }
        let named = |reach: Reach| reply.index.map_or(reach, |index| Reach { index, request: None });
        if let Some(&Some(event)) = self.calls.get(&line.call)
            && let Some(request) = self.log.message(event)
        {
            if request.class.is_binding() && request.class != Class::Heartbeat {
                let mut reach = Reach { index: request.end(), request: Some(event) };
                // An unknown field may tell the leader what the node has accepted in other calls.
                if reply.has_unknown_fields {
                    let peer = *self.survey.terms.of(self.me, request.term).peer(reply.from);
                    let is_seen = self.stretch.is_chronological && self.survey.is_logged[sender];
                    let is_whole =
                        is_seen && request.term > self.nodes[sender].blind_until && self.damaged_until.is_none();
                    reach = reach.max(if is_whole { peer.accepted } else { peer.sent });
                }
                self.credit(reply, request.term, named(reach));
            }
            return;
        }
        let unknown_until = self.nodes[sender].blind_until.max(self.nodes[sender].forgotten_until);
        let shows_sender = self.stretch.is_chronological
            && self.stretch.is_paired(&line)
            && line.call == NONE
            && self.survey.receives(if is_vote { Class::Vote } else { Class::Append })
            && (unknown_until == 0 || reply.term > unknown_until)
            && self.damaged_until < Some(reply.term);
        let (reach, is_vague) = match shows_sender {
            true => (named(peer.accepted), peer.accepted.index > peer.certainly_accepted),
            false => (named(peer.sent), peer.open > 0),
        };
        if !is_vote && is_vague && reply.index.is_none() && reach.index > peer.acknowledged.index {
            self.coverage.vague_reply.get_or_insert(self.event);
        }
        if !is_vote || peer.has_granted || !shows_sender {
            self.credit(reply, reply.term, reach);
        }
        let may_be_stale = self.survey.has_stale_replies || !self.survey.is_logged[sender] || unknown_until > 0;
        if !shows_sender && (may_be_stale || !is_own_term || self.damaged_until.is_some()) {
            let key = |term| (reply.to, reply.from, is_vote, term);
            let terms = Vec::from_iter(self.uncredited.extract_if(key(reply.term)..=key(i64::MAX), |_| true));
            for (.., term) in terms {
                let sent = self.survey.terms.of(self.me, term).peer(reply.from).sent;
                self.credit(reply, term, named(sent));
            }
        }
    }

    /// Counts a reply towards the `term` of its receiver. It acknowledges `reach`, unless it is a vote.
    fn credit(&mut self, reply: &Message, term: i64, reach: Reach) {
        let leader = usize::from(reply.to);
        let peer = self.survey.terms.of(leader, term).peer(reply.from);
        if reply.class == Class::VoteReply {
            peer.vote = peer.vote.or(Some(self.event));
        } else if reach.index > peer.acknowledged.index {
            (peer.acknowledged, peer.acknowledgement) = (reach, Some(self.event));
            self.nodes[leader].uncounted.insert(term);
        }
    }
}
