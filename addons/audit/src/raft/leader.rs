//! Checks the requests that candidates and leaders send in an audited message log, and counts their votes and
//! acknowledgements.
//!
//! A reply usually does not identify its request. The leader is then credited with the most that the reply can mean, so
//! that a correct program is never reported.
//!
//! For example, n0 sends n1 requests that end at indexes 5 and 7, and receives one successful reply. That counts as an
//! acknowledgement of index 7, unless the reply's RPC ID (`call`), its `matchIndex` or n1's own lines rule that out.
//!
//! A [`Peer`] tracks a follower's highest index at three stages: `sent` to the follower, possibly `accepted` by it, and
//! `acknowledged` in a reply that may have reached the leader.

use super::auditor::{Auditor, CheckResult};
use super::bounds::TermBound;
use super::origin::Origin;
use super::pending::Request;
use super::terms::{Peer, RequestEnd};
use crate::NONE;
use crate::class::Class;
use crate::message::Message;
use consensus_simulation::properties::local_rules::raft::RaftAct;

impl Auditor<'_> {
    pub(super) fn send_request(&mut self, request: &Message) -> CheckResult {
        let term = request.term;
        let event = self.event;
        let call = self.log.lines[self.event].call;
        if call != NONE {
            // An RPC ID that different requests share identifies none of them.
            let is_same = |other: &usize| self.log.lines[*other].message == self.log.lines[event].message;
            self.calls.entry(call).and_modify(|other| *other = other.filter(is_same)).or_insert(Some(event));
        }
        if request.class == Class::PreVote || term <= 0 {
            return Ok(());
        }
        self.record_send(request);
        // If the program does not log the receipts that justify a commit, assume that they have happened.
        if request.class == Class::Vote {
            self.node().has_peers = true;
            if !self.survey.receives(Class::Append) {
                self.allow_any_commit_up_to(request.index);
            }
        } else if !self.survey.receives(Class::AppendReply) {
            self.allow_any_commit_up_to(None);
        }
        if !self.is_from_current_life() {
            return Ok(());
        }

        // A request may be logged long after it was made, but not after a restart.
        let TermBound { term: earlier, event } = self.node().term_at_restart;
        self.check(RaftAct::ActsInTerm { term, obeys: false, earlier }, &[event])?;
        self.raise_term(term);
        self.node().own_term = self.node().own_term.max(term);
        if request.class == Class::Vote { self.check_vote_request(request) } else { self.check_leader_request(request) }
    }

    /// Records that replies to `request` can arrive from now on.
    pub(super) fn record_send(&mut self, request: &Message) {
        if matches!(request.class, Class::Vote | Class::Append | Class::Snapshot) {
            self.uncredited.insert((request.from, request.to, request.class == Class::Vote, request.term));
        }
        if matches!(request.class, Class::Append | Class::Snapshot) {
            let peer = self.survey.terms.entry(request.from.into(), request.term).peer(request.to);
            peer.sent = peer.sent.max(RequestEnd { index: request.end_index(), request: Some(self.event) });
            peer.unanswered += u32::from(self.me == usize::from(request.from));
        }
    }

    fn check_vote_request(&mut self, request: &Message) -> CheckResult {
        self.check_vote(request.term, self.me)?;
        let Some(mut last) = request.entry_id() else { return Ok(()) };
        let conventions = self.log.conventions;
        self.check_last_entry(last.index + conventions.last_index_deficit, Some(last.term), request.term)?;
        self.check_candidate_entry(last)?;
        // Entries that are not on disk yet are lost in a crash, so this bound is valid only if restarts are logged.
        if self.survey.logs_restarts {
            last.index -= conventions.last_index_excess;
            self.raise_log_bound(request.term - 1, last, None);
        }
        Ok(())
    }

    /// Checks a request that only a leader may send.
    fn check_leader_request(&mut self, request: &Message) -> CheckResult {
        let term = request.term;
        let record = self.survey.terms.entry(self.me, term);
        if !record.leads {
            record.leads = true;
            self.check_election(term)?;
            self.node().uncounted_terms.insert(term);
        }
        let first = *self.leaders.entry(term).or_insert(self.event);
        // Check for a second leader in this term, unless the two events may belong to different runs.
        if !self.log.has_uneven_runs {
            self.check(RaftAct::SharesTerm { term, first: self.log.lines[first].node.into() }, &[first])?;
        }
        self.compare_commands(request)?;

        // Some programs give the length of the log as its last index.
        if let Some((lowest, _)) = &mut self.survey.terms.entry(self.me, term).last_index
            && request.term_at(*lowest) == Some(term)
        {
            *lowest -= 1;
        }

        // A leader may send entries before it writes them.
        let must_keep_entries = self.survey.logs_restarts || request.commit >= Some(request.end_index());
        if must_keep_entries && let Some(last) = request.last_entry() {
            self.raise_log_bound(term, last, None);
        }
        let offset = self.log.conventions.leader_commit_offset;
        request.commit.map_or(Ok(()), |index| self.check_commit(index, offset, Some(term)))
    }

    /// Checks that a majority may have voted for the node in `term`.
    fn check_election(&mut self, term: i64) -> CheckResult {
        let can_count = self.has_fixed_members && self.node().has_peers && self.survey.receives(Class::VoteReply);
        if !can_count || !self.require_fully_logged(term) {
            return Ok(());
        }
        let record = self.survey.terms.entry(self.me, term);
        let has_asked = record.peers.iter().any(|peer| peer.is_voter);
        // If the log shows no request for a vote, every peer counts as a voter.
        let electorate = record.peers.iter().filter(|peer| peer.is_voter || !has_asked || peer.vote.is_some());
        let voters = electorate.clone().filter(|peer| peer.vote.is_some());
        let evidence: Vec<usize> = voters.clone().filter_map(|peer| peer.vote).chain(record.candidacy).collect();
        let voters = [self.me].into_iter().chain(voters.map(|peer| peer.node.into())).collect();
        let act = RaftAct::Leads { term, voters, nodes: electorate.count() + 1 };
        self.check(act, &evidence)
    }

    /// Records that the node may have accepted any of `requests`. It has certainly accepted one of them, and all of
    /// `accepted`.
    pub(super) fn record_acceptance(&mut self, reply: &Message, requests: &[Request<'_>], accepted: &[Request<'_>]) {
        let longest_accepted = accepted.iter().map(|request| request.message.end_index()).max();
        let shortest_possible = requests.iter().map(|request| request.message.end_index()).min();
        let certain_index = longest_accepted.or(shortest_possible).unwrap_or(0);

        for request in requests.iter().filter(|request| request.origin != Origin::Stopped) {
            let message = request.message;
            let peer = self.survey.terms.entry(message.from.into(), message.term).peer(message.to);
            let end = RequestEnd { index: reply.index.unwrap_or(message.end_index()), request: Some(request.event) };
            match message.class {
                Class::Vote => peer.has_granted = true,
                Class::Append | Class::Snapshot => {
                    peer.accepted = peer.accepted.max(end);
                    peer.certainly_accepted = peer.certainly_accepted.max(certain_index);
                }
                _ => continue,
            }
            // If the reply's term differs from the request's, its receipt cannot be matched later, so credit it now.
            let hides_term = reply.term < message.term || (reply.term > message.term && reply.success == Some(true));
            if hides_term && request.call == NONE && self.segment.is_chronological {
                self.credit(reply, message.term, end);
            }
        }
    }

    pub(super) fn receive_reply(&mut self, reply: &Message) {
        if !matches!(reply.class, Class::VoteReply | Class::AppendReply | Class::SnapshotReply) {
            return;
        }
        let line = self.log.lines[self.event];
        let is_vote = reply.class == Class::VoteReply;
        let record = self.survey.terms.entry(self.me, reply.term);
        let is_own_term = record.is_candidate || record.sends > 0;
        let peer = record.peer(reply.from);
        if !is_vote {
            peer.unanswered = peer.unanswered.saturating_sub(1);
        }
        let peer = *peer;
        if reply.success == Some(false) {
            return;
        }
        match self.calls.get(&line.call) {
            Some(&Some(event)) if let Some(request) = self.log.message(event) => {
                self.credit_identified(reply, request, event)
            }
            _ => self.credit_unidentified(reply, &peer, is_own_term),
        }
    }

    /// Credits a reply whose RPC ID identifies its `request`, which was sent in `event`.
    fn credit_identified(&mut self, reply: &Message, request: &Message, event: usize) {
        if !request.class.is_vote_or_leader_request() || request.class == Class::Heartbeat {
            return;
        }
        let mut end = RequestEnd { index: request.end_index(), request: Some(event) };
        // An unknown field may report what the follower has accepted in other RPCs.
        if reply.has_unknown_fields {
            let sender = usize::from(reply.from);
            let peer = *self.survey.terms.entry(self.me, request.term).peer(reply.from);
            let is_sender_fully_logged = self.segment.is_chronological
                && self.survey.is_logged[sender]
                && request.term > self.nodes[sender].max_unlogged_term
                && self.max_damaged_term.is_none();
            end = end.max(if is_sender_fully_logged { peer.accepted } else { peer.sent });
        }
        self.credit(reply, request.term, match_index_or(reply, end));
    }

    /// Credits a reply whose request is unknown with all that `peer` may have accepted. `is_own_term` says whether the
    /// node campaigns or leads in the reply's term.
    fn credit_unidentified(&mut self, reply: &Message, peer: &Peer, is_own_term: bool) {
        let sender = usize::from(reply.from);
        let max_unknown_term = self.nodes[sender].max_unlogged_term.max(self.nodes[sender].max_evicted_term);
        if self.is_sender_fully_logged(reply, max_unknown_term) {
            if reply.class != Class::VoteReply || peer.has_granted {
                let is_ambiguous = peer.accepted.index > peer.certainly_accepted;
                self.credit_inferred(reply, peer, peer.accepted, is_ambiguous);
            }
            return;
        }

        // Without the sender's side of the log, assume that it has accepted everything that was sent to it.
        let is_ambiguous = peer.unanswered > 0;
        self.credit_inferred(reply, peer, peer.sent, is_ambiguous);

        let may_have_stale_term = self.survey.has_stale_replies
            || !self.survey.is_logged[sender]
            || max_unknown_term > 0
            || !is_own_term
            || self.max_damaged_term.is_some();
        if may_have_stale_term {
            self.credit_later_terms(reply);
        }
    }

    /// Returns whether the sender's own lines show which requests `reply` may answer. Up to `max_unknown_term`, the
    /// sender may have received requests that are unlogged or evicted.
    fn is_sender_fully_logged(&self, reply: &Message, max_unknown_term: i64) -> bool {
        let line = &self.log.lines[self.event];
        let request_class = if reply.class == Class::VoteReply { Class::Vote } else { Class::Append };
        self.segment.is_chronological
            && self.segment.is_paired(line)
            && line.call == NONE
            && self.survey.receives(request_class)
            && (max_unknown_term == 0 || reply.term > max_unknown_term)
            && self.max_damaged_term < Some(reply.term)
    }

    /// Credits `reply` in its own term, up to its `matchIndex` or else up to `inferred`. Records for the report if an
    /// ambiguous inference raises the index that `peer` has acknowledged.
    fn credit_inferred(&mut self, reply: &Message, peer: &Peer, inferred: RequestEnd, is_ambiguous: bool) {
        let uses_inference = reply.class != Class::VoteReply && reply.index.is_none();
        if uses_inference && is_ambiguous && inferred.index > peer.acknowledged.index {
            self.coverage.ambiguous_reply.get_or_insert(self.event);
        }
        self.credit(reply, reply.term, match_index_or(reply, inferred));
    }

    /// Credits all uncredited requests to the sender of `reply` from its term on, because a reply with a stale term may
    /// also answer a request of any later term.
    fn credit_later_terms(&mut self, reply: &Message) {
        let is_vote = reply.class == Class::VoteReply;
        let key = |term| (reply.to, reply.from, is_vote, term);
        let terms: Vec<_> = self.uncredited.extract_if(key(reply.term)..=key(i64::MAX), |_| true).collect();
        for (.., term) in terms {
            let sent = self.survey.terms.entry(self.me, term).peer(reply.from).sent;
            self.credit(reply, term, match_index_or(reply, sent));
        }
    }

    /// Counts a reply for its receiver in `term`, either as a vote or as an acknowledgement up to `end`.
    fn credit(&mut self, reply: &Message, term: i64, end: RequestEnd) {
        let leader = usize::from(reply.to);
        let peer = self.survey.terms.entry(leader, term).peer(reply.from);
        if reply.class == Class::VoteReply {
            peer.vote = peer.vote.or(Some(self.event));
        } else if end.index > peer.acknowledged.index {
            peer.acknowledged = end;
            peer.acknowledgement = Some(self.event);
            self.nodes[leader].uncounted_terms.insert(term);
        }
    }
}

/// Returns the reply's `matchIndex` if it has one, and otherwise `inferred`.
fn match_index_or(reply: &Message, inferred: RequestEnd) -> RequestEnd {
    reply.index.map_or(inferred, |index| RequestEnd { index, request: None })
}
