//! Checks how a node in an audited message log answers RequestVote and AppendEntries.
//!
//! A reply usually does not identify its request, so it is compared with all pending requests that it may answer: its
//! *matches*. A violation is reported only if it holds for every match. Killed nodes may keep printing, so a reply is
//! checked only if it comes from the node's current *life* (incarnation).
//!
//! For example, n1 receives requests that end at indexes 5 and 7, and then sends one successful reply. It may have
//! stored entry 7, so the `allow_` methods raise the upper bounds on what it may store and commit. It has certainly
//! stored only entry 5, which becomes its `log_bound`: the lower bound on its Raft log.

use super::Interpretation;
use super::act::Act;
use super::auditor::{Auditor, CheckResult};
use super::bounds::TermBound;
use super::origin::Origin;
use super::pending::{Matches, Request};
use crate::class::Class;
use crate::json::UNBOUNDED;
use crate::message::Message;
use consensus_simulation::properties::local_rules::raft::RaftAct;

impl<'a> Auditor<'a> {
    /// Adds a request to the pending ones, together with the node's present bounds, against which the reply is checked.
    pub(super) fn receive_request(&mut self, message: &'a Message) {
        let event = self.event;
        let origin = self.attribution.origin;
        let log_bound = self.log_bound();
        let call = self.log.lines[event].call;
        let node = self.node();
        let term_bound = node.current.term_bound;
        let leader_commit = node.leader_commit;
        let knows_leader = node.answered_term == message.term;
        let request = Request {
            event,
            message,
            call,
            origin,
            term_bound,
            log_bound,
            leader_commit,
            knows_leader,
            is_assigned: false,
            is_ambiguous: false,
        };
        for evicted in node.pending.push(request) {
            self.coverage.overflow.get_or_insert(event);
            self.node().max_evicted_term = self.node().max_evicted_term.max(evicted.message.term);
            self.allow_acceptance(&evicted);
        }
        if origin == Origin::Stopped {
            return;
        }
        let node = self.node();
        node.has_peers = true;
        node.max_request_term = node.max_request_term.max(message.term);
        match message.class {
            Class::Append | Class::Snapshot => self.receive_entries(message),
            _ => self.allow_commit(message.commit.unwrap_or(0)),
        }
        if self.max_damaged_term.is_some() {
            // The send may be in a damaged line.
            self.record_send(message);
        }
    }

    /// Updates the bounds for the receipt of an AppendEntries or a snapshot, whether or not the node accepts it.
    fn receive_entries(&mut self, message: &Message) {
        let is_snapshot = message.class == Class::Snapshot;
        let commit = if is_snapshot { message.end_index() } else { message.commit.unwrap_or(UNBOUNDED) };
        let event = self.event;
        let node = &mut self.nodes[self.me];
        node.leader_commit = node.leader_commit.max(commit);
        node.leader_term = node.leader_term.max(message.term);
        node.last_leader_request = Some(event);
        for obligations in [&mut node.current, &mut node.durable] {
            // Some programs remove a conflicting entry when they reject.
            obligations.log_bound = obligations
                .log_bound
                .filter(|bound| message.term <= bound.term || bound.is_shared_by(self.log, message));
            if let Some(bound) = &mut obligations.log_bound
                && message.end_index() < bound.last.index
                && message.term == bound.term
            {
                bound.shorter_request = Some(event);
            }
        }
        let record = self.survey.terms.entry(self.me, message.term);
        record.leader_commit =
            if message.term == node.leader_term { node.leader_commit } else { record.leader_commit.max(commit) };
        record.received = record.received.max(message.end_index());
        let allowed = if is_snapshot { commit } else { record.leader_commit.min(record.matched) };
        self.allow_commit(allowed);
    }

    /// Raises the bounds on what the node may store and commit, because it may have accepted `request`.
    fn allow_acceptance(&mut self, request: &Request<'_>) {
        let message = request.message;
        if request.origin == Origin::Stopped || !matches!(message.class, Class::Append | Class::Snapshot) {
            return;
        }
        for (entries, term) in &message.entry_terms {
            let max_stored = &mut self.survey.terms.entry(self.me, *term).max_stored;
            *max_stored = (*max_stored).max(Some(message.index.unwrap_or(UNBOUNDED) + i64::from(*entries)));
        }
        if message.entry_terms.is_empty() && message.entries != Some(0) {
            self.node().max_stored = self.node().max_stored.max(Some(message.end_index()));
        }
        let record = self.survey.terms.entry(self.me, message.term);
        record.matched = record.matched.max(message.end_index());
        let allowed = record.leader_commit.min(record.matched);
        self.allow_commit(allowed);
    }

    /// Matches a reply with the pending requests, records its effects, and checks it if it is unambiguous.
    pub(super) fn send_reply(&mut self, reply: &Message) -> CheckResult {
        let node = &self.nodes[self.me];
        let matches = node.pending.matches(reply, self.log.lines[self.event].call);
        // Up to this term, the reply may answer a request that is unlogged or evicted.
        let max_unknown_term = node.max_unlogged_term.max(node.max_evicted_term);
        let may_lack_requests = !matches.by_id && may_answer_unknown_request(reply, max_unknown_term);

        let is_from_current_life = self.is_reply_from_current_life(&matches.requests);
        // The second pass, which reports only suspicions, assumes that the reply answers a logged request.
        let is_likely = self.interpretation == Interpretation::Likely
            && matches.requests.iter().all(|request| request.message.term > max_unknown_term);
        let are_requests_known = !may_lack_requests || is_likely;
        let is_checkable = is_from_current_life && !matches.has_pre_vote && are_requests_known;
        // Check this before the request's own entries count as stored, because they would cover a gap before them.
        let accepts_entries = is_checkable && reply.class == Class::AppendReply && reply.success == Some(true);
        let log_match = if accepts_entries { self.check_log_match(reply, &matches.requests) } else { Ok(()) };
        self.allow_for_reply(reply, &matches);

        let is_ambiguous = !is_checkable || reply.success != Some(true);
        let accepted = self.nodes[self.me].pending.record_reply(reply, &matches, is_ambiguous, !are_requests_known);
        if reply.success != Some(false) && self.attribution.origin != Origin::Stopped {
            self.record_acceptance(reply, &matches.requests, &accepted);
        }

        if is_checkable {
            self.attribution.origin = Origin::Current;
            self.check_reply(reply, &matches, &accepted, log_match)?;
            return self.recheck_early_commit();
        }
        if matches.has_pre_vote {
            return Ok(());
        }
        if self.attribution.origin != Origin::Stopped {
            self.has_ambiguous_lines = true;
            if may_lack_requests && max_unknown_term == self.survey.unlogged_terms[self.me] {
                self.coverage.early_reply.get_or_insert(self.event);
            }
        }
        if is_from_current_life && is_vote_with_known_term(reply, &matches.requests, max_unknown_term) {
            self.check_vote(reply.term, reply.to.into())?;
        }
        Ok(())
    }

    /// Allows for each request that the node may have accepted with `reply`.
    fn allow_for_reply(&mut self, reply: &Message, matches: &Matches<'a>) {
        let is_rejection = reply.success == Some(false);
        // If a stopped node may have printed the rejection, the running node may still have accepted the request.
        if !is_rejection || (self.attribution.origin == Origin::Uncertain && !matches.by_id) {
            for request in &matches.requests {
                self.allow_acceptance(request);
            }
        }
        if self.log.conventions.may_reject_all_heartbeats {
            let heartbeats = matches.requests.iter().filter(|request| request.message.entries == Some(0));
            for request in heartbeats {
                self.allow_acceptance(request);
            }
        }
        if !is_rejection && matches.requests.is_empty() && self.attribution.origin != Origin::Stopped {
            self.allow_unlogged_receipts(self.me, self.nodes[self.me].max_request_term);
        }
    }

    /// Returns whether the node's current life has printed the reply, whichever of `requests` it answers.
    fn is_reply_from_current_life(&self, requests: &[Request<'_>]) -> bool {
        if requests.is_empty() {
            return false;
        }
        let is_from_this_life = |request: &Request<'_>| {
            request.origin == Origin::Current && self.attributions.of(request.event).life == self.attribution.life
        };
        let is_from_this_run = |request: &Request<'_>| match request.origin {
            Origin::Uncertain => self.segment.is_paired(&self.log.lines[request.event]),
            origin => origin == Origin::Current,
        };
        match self.attribution.origin {
            Origin::Current => requests.iter().all(is_from_this_run),
            Origin::SameAsRequest => requests.iter().all(is_from_this_life),
            Origin::Stopped | Origin::Uncertain => false,
        }
    }

    /// Checks a reply to one of `matches`. `accepted` has the requests that are now known to have a successful reply,
    /// and `log_match` the result of [`Self::check_log_match`].
    fn check_reply(
        &mut self,
        reply: &Message,
        matches: &Matches<'a>,
        accepted: &[Request<'a>],
        log_match: CheckResult,
    ) -> CheckResult {
        let requests = &matches.requests[..];
        let is_success = reply.success == Some(true);
        // A node that accepts a request acts in the term of that request.
        let (term, highest) = if is_success {
            let terms = requests.iter().map(|request| request.message.term);
            (terms.clone().min().unwrap_or(reply.term), terms.max().unwrap_or(reply.term))
        } else {
            (reply.term, reply.term)
        };
        if term <= 0 {
            return Ok(());
        }

        let Some(oldest) = requests.iter().min_by_key(|request| request.term_bound.term) else {
            return Ok(());
        };
        let TermBound { term: earlier, event } = oldest.term_bound;
        // A rejection may repeat the term of its request, or name that of a conflicting entry.
        if is_success || requests.iter().all(|request| request.message.term < reply.term) {
            self.check(RaftAct::ActsInTerm { term: highest, obeys: is_success, earlier }, &[event, oldest.event])?;
        }
        self.raise_term(term.max(reply.term));
        if requests.iter().all(|request| request.message.class == Class::Append && request.message.term == reply.term) {
            self.node().answered_term = reply.term;
        }
        // This success proves that the node is alive, so report the violation that `check_rejection` has deferred.
        if is_success && let Some(rejection) = self.node().rejection.take() {
            return Err(rejection);
        }

        match (reply.class, reply.success, requests) {
            (Class::VoteReply, Some(true), _) if term == highest => {
                self.check_granted_vote(term, reply.to.into(), requests)
            }
            (Class::AppendReply, Some(true), _) => {
                log_match?;
                self.check_acceptance(reply, requests, accepted)
            }
            (Class::AppendReply, Some(false), [request]) => self.check_rejection(reply, request),
            _ => Ok(()),
        }
    }

    /// Checks that the node votes only once in `term`, and only for a candidate whose log is up to date.
    fn check_granted_vote(&mut self, term: i64, candidate: usize, requests: &[Request<'_>]) -> CheckResult {
        self.check_vote(term, candidate)?;
        let last_entries: Option<Vec<_>> = requests.iter().map(|request| request.message.entry_id()).collect();
        let Some(theirs) = last_entries.and_then(|entries| entries.into_iter().max()) else { return Ok(()) };
        let Some(bound) = self.log_bound().filter(|bound| bound.term < term) else { return Ok(()) };
        let [received, stored] = bound.evidence();
        let mut own_last = bound.last;
        own_last.index -= self.log.conventions.last_index_deficit;
        self.check(RaftAct::Supports { candidate, theirs, own: own_last }, &[received, stored, requests[0].event])
    }

    /// Checks that the node can have the previous entry of at least one of `requests`.
    fn check_log_match(&mut self, reply: &Message, requests: &[Request<'_>]) -> CheckResult {
        let mut result = Ok(());
        for request in requests {
            result = self.check_previous(reply, request);
            if result.is_ok() {
                break;
            }
        }
        result
    }

    /// Checks the acceptance of one of `requests`, and records the entries that the node has stored by now.
    fn check_acceptance(&mut self, reply: &Message, requests: &[Request<'_>], accepted: &[Request<'_>]) -> CheckResult {
        let term = requests[0].message.term;
        if requests.iter().any(|request| request.message.term != term) {
            return Ok(());
        }

        let last_stored = |request: &Request<'_>| {
            let last = request.message.last_entry().filter(|last| reply.index.is_none_or(|index| last.index <= index));
            last.zip(Some(request.event))
        };
        // If the node has certainly stored all of `accepted`, the longest counts. Otherwise assume the shortest match.
        let are_all_certain = !accepted.is_empty() && accepted.iter().all(|request| !request.is_ambiguous);
        let stored = if are_all_certain {
            accepted.iter().map(last_stored).max()
        } else {
            requests.iter().map(last_stored).min()
        };
        if let Some((last, request)) = stored.flatten() {
            self.raise_log_bound(term, last, Some(request));
        }
        Ok(())
    }

    /// Checks that a node which accepts `request` can have the entry at its `prevLogIndex`.
    fn check_previous(&mut self, reply: &Message, request: &Request<'_>) -> CheckResult {
        let message = request.message;
        let previous = message.entry_id().filter(|entry| message.class == Class::Append && entry.term > 0);
        let Some(previous) = previous.filter(|entry| reply.index.is_none_or(|index| index >= entry.index)) else {
            return Ok(());
        };
        if self.may_have(previous) {
            return Ok(());
        }
        let max_unlogged_term = self.node().max_unlogged_term;
        let log_bound = request.log_bound.filter(|log_bound| log_bound.term >= max_unlogged_term);
        let own_entry = log_bound.and_then(|bound| Some((bound.term_at(self.log, previous.index)?, bound.event)));
        let act = RaftAct::Accepts { previous, own: own_entry.map(|(term, _)| term) };
        self.check(act, &[own_entry.map_or(request.event, |(_, event)| event), request.event])
    }

    /// Checks that the node does not reject a request whose previous entry it has already acknowledged.
    fn check_rejection(&mut self, reply: &Message, request: &Request<'_>) -> CheckResult {
        let message = request.message;
        if self.log_bound().is_none() || message.class != Class::Append {
            return Ok(());
        }
        let Some(log_bound) = request.log_bound else { return Ok(()) };
        let Some(acknowledged) = log_bound.request.and_then(|event| self.log.message(event)) else { return Ok(()) };
        let Some(previous) = message.entry_id() else { return Ok(()) };

        // A correct node can reject the first request of a new leader.
        if acknowledged.term != message.term && !request.knows_leader {
            return Ok(());
        }
        // A correct node can reject a request that a newer one has overtaken.
        if !self.is_latest_request(request) {
            return Ok(());
        }
        let has_entry = previous.term > 0 && log_bound.term_at(self.log, previous.index) == Some(previous.term);
        let may_leave_success_unset = message.entries == Some(0) && self.log.conventions.may_reject_all_heartbeats;
        if reply.term != message.term || !has_entry || may_leave_success_unset {
            return Ok(());
        }
        // A correct node can also reject entries that its snapshot covers, which may be all that it has committed.
        if self.commit_bound_before(request).is_none_or(|committed| previous.index <= committed) {
            return Ok(());
        }

        let [entries, stored] = log_bound.evidence();
        let act = Act::RejectsAcknowledged { previous, term: acknowledged.term };
        let mut violation = self.violation(act, &[entries, stored, request.event]);
        violation.shorter_request = log_bound.shorter_request;
        // At the end of a test, killed nodes may reject everything, so wait for proof that this node is alive.
        if self.log.has_test_output || self.segment.has_life_ids() {
            self.node().rejection.get_or_insert(violation);
            return Ok(());
        }
        Err(violation)
    }

    /// Returns whether `request` is certainly the newest that the node has received from its leader.
    fn is_latest_request(&mut self, request: &Request<'_>) -> bool {
        let message = request.message;
        if self.node().last_leader_request != Some(request.event) || message.entries.is_none() {
            return false;
        }
        if message.end_index() < self.survey.terms.entry(self.me, message.term).received {
            return false;
        }
        match message.commit {
            Some(commit) if commit != request.leader_commit => commit > request.leader_commit,
            // An unknown field may be a sequence number that marks the request as old.
            _ => !message.has_unknown_fields,
        }
    }
}

/// Returns whether `reply` grants a vote whose term is certain, although requests up to `max_unknown_term` may be
/// missing: an older request cannot get this vote, and no newer request is missing.
fn is_vote_with_known_term(reply: &Message, requests: &[Request<'_>], max_unknown_term: i64) -> bool {
    let grants_vote = reply.class == Class::VoteReply && reply.success == Some(true);
    grants_vote && reply.term == max_unknown_term && requests.iter().all(|request| request.message.term == reply.term)
}

/// Returns whether `reply` may answer an unlogged or evicted request. Those have terms up to `max_unknown_term`,
/// which is 0 if there are none.
fn may_answer_unknown_request(reply: &Message, max_unknown_term: i64) -> bool {
    // A rejection has the node's own term, which can be later than that of its request.
    let max_reply_term = if reply.success == Some(true) { max_unknown_term } else { max_unknown_term + 1 };
    max_unknown_term > 0 && reply.term <= max_reply_term
}
