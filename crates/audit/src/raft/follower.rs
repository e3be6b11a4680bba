//! Judges a node's replies. A violation or an obligation counts only if it holds for each request that a reply may answer.

use super::Reading;
use super::act::Act;
use super::auditor::{Auditor, Judgement};
use super::bounds::TermProof;
use super::origin::Origin;
use super::pending::{Candidates, Request};
use crate::class::Class;
use crate::json::UNBOUNDED;
use crate::message::Message;
use consensus_simulation::properties::local_rules::raft::RaftAct;

impl<'a> Auditor<'a> {
    pub(super) fn receive_request(&mut self, message: &'a Message) {
        let (event, origin, held) = (self.event, self.mark.origin, self.held());
        let (call, node) = (self.log.lines[event].call, self.node());
        let (reached, told) = (node.present.reached, node.told);
        let knows_leader = node.answered_term == message.term;
        let request = Request {
            event,
            message,
            call,
            origin,
            reached,
            held,
            told,
            knows_leader,
            is_counted: false,
            is_doubtful: false,
        };
        for forgotten in node.pending.push(request) {
            self.coverage.overflow.get_or_insert(event);
            self.node().forgotten_until = self.node().forgotten_until.max(forgotten.message.term);
            self.may_accept(&forgotten);
        }
        if origin == Origin::Foreign {
            return;
        }
        let node = self.node();
        (node.has_peers, node.heard_term) = (true, node.heard_term.max(message.term));
        match message.class {
            Class::Append | Class::Snapshot => self.receive_entries(message),
            _ => self.allow_commit(message.commit.unwrap_or(0)),
        }
        if self.damaged_until.is_some() {
            // The sending may be in a damaged line.
            self.record_sending(message);
        }
    }

    fn receive_entries(&mut self, message: &Message) {
        let is_snapshot = message.class == Class::Snapshot;
        let commit = if is_snapshot { message.end() } else { message.commit.unwrap_or(UNBOUNDED) };
        let (event, node) = (self.event, &mut self.nodes[self.me]);
        (node.told, node.leader_term) = (node.told.max(commit), node.leader_term.max(message.term));
        node.led_by = Some(event);
        for own in [&mut node.present, &mut node.durable] {
            // Some programs remove a conflicting entry when they refuse.
            own.held = own.held.filter(|held| message.term <= held.term || held.is_shared_by(self.log, message));
            if let Some(held) = own.held.as_mut().filter(|held| message.end() < held.last.index) {
                held.shorter = Some(event).filter(|_| message.term == held.term).or(held.shorter);
            }
        }
        let record = self.survey.terms.of(self.me, message.term);
        record.told = if message.term == node.leader_term { node.told } else { record.told.max(commit) };
        record.received = record.received.max(message.end());
        let allowed = if is_snapshot { commit } else { record.told.min(record.matched) };
        self.allow_commit(allowed);
    }

    /// Gives the node the permissions that follow if it has accepted `request`.
    fn may_accept(&mut self, request: &Request<'_>) {
        let message = request.message;
        if request.origin == Origin::Foreign || !matches!(message.class, Class::Append | Class::Snapshot) {
            return;
        }
        for (entries, term) in &message.entry_terms {
            let offered = &mut self.survey.terms.of(self.me, *term).offered;
            *offered = (*offered).max(Some(message.index.unwrap_or(UNBOUNDED) + i64::from(*entries)));
        }
        if message.entry_terms.is_empty() && message.entries != Some(0) {
            self.node().offered = self.node().offered.max(Some(message.end()));
        }
        let record = self.survey.terms.of(self.me, message.term);
        record.matched = record.matched.max(message.end());
        let allowed = record.told.min(record.matched);
        self.allow_commit(allowed);
    }

    pub(super) fn send_reply(&mut self, reply: &Message) -> Judgement {
        let node = &self.nodes[self.me];
        let candidates = node.pending.candidates(reply, self.log.lines[self.event].call);
        // Up to this term, the reply may answer a request that is not among the candidates.
        let unknown_until = node.blind_until.max(node.forgotten_until);
        let is_matched = candidates.are_named || unknown_until == 0 || reply.term > unknown_until;
        // A refusal has the node's own term, which can be later than that of its request.
        let is_early_refusal = reply.agrees != Some(true) && unknown_until > 0 && reply.term <= unknown_until + 1;
        let may_lack_requests = !candidates.are_named && (!is_matched || is_early_refusal);
        // A refusal that a stopped node may have printed does not show that this node has refused.
        if reply.agrees != Some(false) || self.mark.origin == Origin::Open && !candidates.are_named {
            candidates.requests.iter().for_each(|request| self.may_accept(request));
        }
        if self.log.conventions.ignores_heartbeats {
            let heartbeats = candidates.requests.iter().filter(|request| request.message.entries == Some(0));
            heartbeats.for_each(|request| self.may_accept(request));
        }
        if reply.agrees != Some(false) && candidates.requests.is_empty() && self.mark.origin != Origin::Foreign {
            self.blind(self.me, self.nodes[self.me].heard_term);
        }
        let origins = candidates.requests.iter().map(|request| request.origin);
        let is_of_this_life = |request: &Request<'_>| self.marks.of(request.event).life == self.mark.life;
        let is_of_this_run = |request: &Request<'_>| match request.origin {
            Origin::Open => self.stretch.is_paired(&self.log.lines[request.event]),
            origin => origin == Origin::Own,
        };
        let is_own = match (self.mark.origin, origins.min()) {
            (Origin::Own, Some(_)) => candidates.requests.iter().all(is_of_this_run),
            (Origin::OfRequest, Some(origin)) => {
                origin == Origin::Own && candidates.requests.iter().all(is_of_this_life)
            }
            _ => false,
        };
        let is_likely = self.reading == Reading::Likely
            && candidates.requests.iter().all(|request| request.message.term > unknown_until);
        let is_judged = is_own && !candidates.has_trial && (!may_lack_requests || is_likely);
        let is_doubtful = !is_judged || reply.agrees != Some(true);
        let agreed =
            self.nodes[self.me].pending.count(reply, &candidates, is_doubtful, may_lack_requests && !is_likely);
        if reply.agrees != Some(false) && self.mark.origin != Origin::Foreign {
            self.record_agreement(reply, &candidates.requests, &agreed);
        }
        if is_judged {
            self.mark.origin = Origin::Own;
            self.judge_reply(reply, &candidates, &agreed)?;
            return self.judge_early_commit();
        }
        if self.mark.origin != Origin::Foreign && !candidates.has_trial {
            self.has_doubts = true;
            if may_lack_requests && unknown_until == self.survey.horizons[self.me] {
                self.coverage.early_reply.get_or_insert(self.event);
            }
        }
        // A missing request of an older term cannot have this vote, and none of a later term is missing.
        let is_of_its_term = |request: &Request<'_>| request.message.term == reply.term;
        let grants = reply.class == Class::VoteReply && reply.agrees == Some(true) && !candidates.has_trial;
        if is_own && grants && reply.term == unknown_until && candidates.requests.iter().all(is_of_its_term) {
            self.vote(reply.term, reply.to.into())?;
        }
        Ok(())
    }

    /// Judges a reply that answers one of the candidates. All of `agreed` have an agreeing reply by now.
    fn judge_reply(&mut self, reply: &Message, candidates: &Candidates<'a>, agreed: &[Request<'a>]) -> Judgement {
        let (requests, obeys) = (&candidates.requests[..], reply.agrees == Some(true));
        let terms = requests.iter().filter(|_| obeys).map(|request| request.message.term);
        let (term, highest) = (terms.clone().min().unwrap_or(reply.term), terms.max().unwrap_or(reply.term));
        let Some(oldest) = requests.iter().min_by_key(|request| request.reached.term).filter(|_| term > 0) else {
            return Ok(());
        };
        let TermProof { term: earlier, event } = oldest.reached;
        // A refusal may repeat the term of its request, or name that of a conflicting entry.
        if obeys || requests.iter().all(|request| request.message.term < reply.term) {
            self.judge(RaftAct::ActsInTerm { term: highest, obeys, earlier }, &[event, oldest.event])?;
        }
        self.reach(term.max(reply.term));
        if requests.iter().all(|own| own.message.class == Class::Append && own.message.term == reply.term) {
            self.node().answered_term = reply.term;
        }
        if obeys && let Some(refusal) = self.node().refusal.take() {
            return Err(refusal);
        }
        match (reply.class, reply.agrees, requests) {
            (Class::VoteReply, Some(true), _) if term == highest => self.grant(term, reply.to.into(), requests),
            (Class::AppendReply, Some(true), _) => self.accept(reply, requests, agreed),
            (Class::AppendReply, Some(false), [request]) => self.refuse(reply, request),
            _ => Ok(()),
        }
    }

    fn grant(&mut self, term: i64, candidate: usize, requests: &[Request<'_>]) -> Judgement {
        self.vote(term, candidate)?;
        let lasts: Option<Vec<_>> = requests.iter().map(|request| request.message.entry_id()).collect();
        let held = self.held().filter(|held| held.term < term);
        let Some((theirs, held)) = lasts.and_then(|lasts| lasts.into_iter().max()).zip(held) else { return Ok(()) };
        let ([entries, stored], mut own) = (held.evidence(), held.last);
        own.index -= self.log.conventions.vote_deficit;
        self.judge(RaftAct::Supports { candidate, theirs, own }, &[entries, stored, requests[0].event])
    }

    /// Judges the acceptance of one of `requests`, and records the entries that the node has stored by now.
    fn accept(&mut self, reply: &Message, requests: &[Request<'_>], agreed: &[Request<'_>]) -> Judgement {
        let mut mismatch = Ok(());
        for request in requests {
            mismatch = self.check_previous(reply, request);
            if mismatch.is_ok() {
                break;
            }
        }
        mismatch?;
        let term = requests[0].message.term;
        if requests.iter().any(|request| request.message.term != term) {
            return Ok(());
        }
        let stored = |request: &Request<'_>| {
            let last = request.message.last().filter(|last| reply.index.is_none_or(|index| last.index <= index));
            last.zip(Some(request.event))
        };
        let has_all = !agreed.is_empty() && agreed.iter().all(|request| !request.is_doubtful);
        let stored = if has_all { agreed.iter().map(stored).max() } else { requests.iter().map(stored).min() };
        if let Some((last, request)) = stored.flatten() {
            self.hold(term, last, Some(request));
        }
        Ok(())
    }

    /// Judges the acceptance of `request` by the entry that precedes its entries.
    fn check_previous(&mut self, reply: &Message, request: &Request<'_>) -> Judgement {
        let message = request.message;
        let previous = message.entry_id().filter(|entry| message.class == Class::Append && entry.term > 0);
        let Some(previous) = previous.filter(|entry| reply.index.is_none_or(|index| index >= entry.index)) else {
            return Ok(());
        };
        if self.may_have(previous) {
            return Ok(());
        }
        let blind_until = self.node().blind_until;
        let held = request.held.filter(|held| held.term >= blind_until);
        let own = held.and_then(|held| Some((held.term_at(self.log, previous.index)?, held.event)));
        let act = RaftAct::Accepts { previous, own: own.map(|(term, _)| term) };
        self.judge(act, &[own.map_or(request.event, |(_, event)| event), request.event])
    }

    /// Judges the refusal of `request`, whose previous entry the node may have acknowledged.
    fn refuse(&mut self, reply: &Message, request: &Request<'_>) -> Judgement {
        let message = request.message;
        let stored_in = request.held.and_then(|held| self.log.message(held.request?)).map(|entries| entries.term);
        // A correct node can refuse the first request of a new leader.
        let Some(term) = stored_in.filter(|term| *term == message.term || request.knows_leader) else { return Ok(()) };
        let held = request.held.filter(|_| self.held().is_some());
        let Some((held, previous)) = held.zip(message.entry_id().filter(|_| message.class == Class::Append)) else {
            return Ok(());
        };
        // A correct node can refuse a request that another one has overtaken. An unknown field may be a serial number that
        // tells it so, and only a higher commit index then shows that the request is the latest one.
        let is_newer = |commit: i64| commit > request.told || commit == request.told && !message.has_unknown_fields;
        let is_latest = self.node().led_by == Some(request.event)
            && message.entries.is_some()
            && message.end() >= self.survey.terms.of(self.me, message.term).received
            && message.commit.map_or(!message.has_unknown_fields, is_newer);
        let has_it = previous.term > 0 && held.term_at(self.log, previous.index) == Some(previous.term);
        let is_unset = message.entries == Some(0) && self.log.conventions.ignores_heartbeats;
        if reply.term != message.term || !is_latest || !has_it || is_unset {
            return Ok(());
        }
        // It can also refuse entries that its snapshot covers, and it can make a snapshot of all that it has committed.
        if self.commit_before(request).is_none_or(|committed| previous.index <= committed) {
            return Ok(());
        }
        let [entries, stored] = held.evidence();
        let mut breach = self.breach(Act::Refuses { previous, term }, &[entries, stored, request.event]);
        breach.shorter = request.held.and_then(|held| held.shorter);
        // At the end of a test, killed nodes may refuse everything.
        if self.log.has_tests || self.stretch.has_lives() {
            self.node().refusal.get_or_insert(breach);
            return Ok(());
        }
        Err(breach)
    }
}
