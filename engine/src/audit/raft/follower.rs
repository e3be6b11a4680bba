//! Judges a node's replies.
//!
//! A reply of Figure 2 does not name its request, and handlers run concurrently. A reply may therefore answer any pending
//! request from its receiver. A violation or a proof counts only if it holds for each of these requests.

use super::{Auditor, Judgement, TermProof};
use crate::audit::message::{Class, Message, UNBOUNDED};
use crate::properties::local_rules::raft::{EntryId, RaftAct};

/// With more pending requests, a node's replies are not matched until the next term.
const MOST_PENDING: usize = 256;

/// A request that a node has received.
#[derive(Clone, Copy)]
pub(super) struct Request {
    pub event: usize,
    /// The term that the node had reached before.
    reached: TermProof,
    /// The term of its own entry at the request's previous index, and the event that shows it.
    own: Option<(i64, usize)>,
    /// Whether a reply is counted for it. That reply may have answered another one.
    is_counted: bool,
}

impl<'a> Auditor<'a> {
    pub(super) fn receive_request(&mut self, message: &Message) {
        let (event, log) = (self.event, self.log);
        let own = self.node().held.and_then(|held| {
            Some((log.message(held.request.unwrap_or(held.event))?.term_at(message.index?)?, held.event))
        });
        if matches!(message.class, Class::Append | Class::Snapshot) {
            self.receive_entries(message);
        }
        if self.node().pending.len() == MOST_PENDING {
            self.release_all(self.me);
            self.node().overflowed_until = self.node().reached.term.max(self.node().leader_term);
            self.coverage.overflow.get_or_insert(event);
        }
        let node = self.node();
        node.has_peers = true;
        node.pending.push(Request { event, reached: node.reached, own, is_counted: false });
    }

    fn receive_entries(&mut self, message: &Message) {
        let is_snapshot = message.class == Class::Snapshot;
        let commit = if is_snapshot { message.end() } else { message.commit.unwrap_or(UNBOUNDED) };
        if message.term > self.node().leader_term {
            self.raise_commit_bound(self.confirmed());
            (self.node().leader_term, self.node().matched) = (message.term, 0);
        }
        if is_snapshot || message.term < self.node().leader_term {
            self.raise_commit_bound(commit);
        }
        let (event, node) = (self.event, self.node());
        node.leader_commit = node.leader_commit.max(commit);
        node.led_by = Some(event);
        // Some programs remove a conflicting entry when they refuse.
        node.held = node.held.filter(|held| message.term <= held.term && !is_snapshot);
        if let Some(held) =
            node.held.as_mut().filter(|held| message.term == held.term && message.end() < held.last.index)
        {
            held.shorter = Some(event);
        }
    }

    /// Returns the highest index that the present leader's messages allow the node to commit.
    pub(super) fn confirmed(&self) -> i64 {
        let node = &self.nodes[self.me];
        let pending = node.pending.iter().map(|request| self.request(request));
        let appends = pending.filter(|request| request.class == Class::Append && request.term == node.leader_term);
        appends.map(Message::end).fold(node.matched, i64::max).min(node.leader_commit)
    }

    pub(super) fn send_reply(&mut self, reply: &Message) -> Judgement {
        if matches!(reply.class, Class::Unknown | Class::Other) {
            return Ok(());
        }
        let (requests, are_alike) = self.candidates(reply);
        let lacks_request = requests.is_empty();
        // A stopped process can still handle a request and log a reply, which then reaches no node.
        let logs_replies = self.survey.receives(reply.class) || self.survey.receives(Class::VoteReply);
        let is_void = logs_replies && (self.survey.is_withdrawn(self.event) || self.may_be_left_over());
        let is_foreign = |request: &Request| {
            let line = self.log.lines[request.event];
            line.follows_run && line.partner.is_none() && self.survey.is_logged[usize::from(reply.to)]
        };
        // A request that no node of this run has sent is one of the earlier run.
        let is_void = is_void || requests.iter().any(is_foreign);
        // Its request may precede the log.
        let is_early = self.node().started.is_none() && (1..self.survey.first_election).contains(&reply.term);
        if is_early {
            self.coverage.early_reply.get_or_insert(self.event);
        }
        let is_pre_vote = |request: &Request| {
            let request = self.request(request);
            request.class == Class::PreVote && request.from == reply.to
        };
        let may_be_pre_vote = reply.class == Class::PreVoteReply
            || reply.class == Class::VoteReply && self.nodes[self.me].pending.iter().any(is_pre_vote)
            || lacks_request && self.survey.has(Class::PreVote) && !self.survey.has(Class::PreVoteReply);
        if lacks_request && reply.class == Class::AppendReply && reply.index.is_none() {
            // Its request precedes the log, so earlier replies may have been matched with the wrong ones.
            self.node().held = None;
            self.node().entries_from = None;
        }
        if !is_void && !is_early && !may_be_pre_vote {
            self.judge_reply(reply, &requests)?;
        }
        if let Some(first) = requests.first() {
            self.count_reply(reply, Some(first.event).filter(|_| are_alike || requests.len() == 1));
        }
        Ok(())
    }

    /// Returns the pending requests that `reply` may answer, and whether they are all equivalent.
    fn candidates(&self, reply: &Message) -> (Vec<Request>, bool) {
        let node = &self.nodes[self.me];
        let only = |requests: &[Request], test: &dyn Fn(&Message) -> bool| -> Vec<Request> {
            requests.iter().filter(|request| test(self.request(request))).copied().collect()
        };
        let has_overflowed = reply.term <= node.overflowed_until && node.overflowed_until > 0;
        let all = only(&node.pending, &|request| request.from == reply.to && reply.class.answers(request.class));
        if reply.agrees != Some(true) {
            return (if has_overflowed { Vec::new() } else { all }, false);
        }
        let may_be_stale = self.survey.has_stale_replies;
        let same_term = only(&all, &|request| request.term == reply.term || may_be_stale && request.term > reply.term);
        let exact = only(if same_term.is_empty() { &all } else { &same_term }, &|request| {
            request.class == Class::Append && Some(request.end()) == reply.index
        });
        match () {
            _ if !exact.is_empty() => (exact, !same_term.is_empty() && !may_be_stale),
            _ if has_overflowed => (Vec::new(), false),
            _ if !same_term.is_empty() || reply.index.is_some() => (same_term, false),
            _ => (all, false),
        }
    }

    fn judge_reply(&mut self, reply: &Message, requests: &[Request]) -> Judgement {
        let agrees = reply.agrees == Some(true);
        // Many programs fill in a reply's term too early, or only when they refuse. The request's term is the true one.
        let terms = requests.iter().filter(|_| agrees).map(|request| self.request(request).term);
        let (term, highest) = (terms.clone().min().unwrap_or(reply.term), terms.max().unwrap_or(reply.term));
        let oldest = requests.first();
        let TermProof { term: earlier, event } = oldest.map_or(self.node().settled, |request| request.reached);
        let receipt = oldest.map_or(event, |request| request.event);
        if term <= 0 || oldest.is_none() && self.node().overflowed_until >= term {
            return Ok(());
        }
        let obeys = agrees && oldest.is_some();
        self.judge(RaftAct::ActsInTerm { term: highest, obeys, earlier }, &[event, receipt])?;
        self.reach(term.max(reply.term));
        match reply.class {
            Class::VoteReply if agrees && term == highest => self.grant(term, reply.to.into(), requests),
            Class::AppendReply if obeys => self.accept(reply, requests, Some(term).filter(|term| *term == highest)),
            _ => Ok(()),
        }
    }

    fn grant(&mut self, term: i64, candidate: usize, requests: &[Request]) -> Judgement {
        let last = requests.iter().map(|request| self.request(request).entry_id()).max().flatten();
        let is_repeated = self.survey.terms.of(self.me, term).vote.is_some();
        self.elect(term, candidate, last.map(|last| last.index))?;
        let held = self.node().held.filter(|held| held.term < term && !is_repeated);
        let Some((theirs, held)) = last.zip(held) else { return Ok(()) };
        let [entries, stored] = held.evidence();
        self.judge(RaftAct::Supports { candidate, theirs, own: held.last }, &[entries, stored, requests[0].event])
    }

    /// Judges the acceptance of one of `requests`, and records what it proves if all are of one `term`.
    fn accept(&mut self, reply: &Message, requests: &[Request], term: Option<i64>) -> Judgement {
        let mut mismatch = Ok(());
        for request in requests {
            mismatch = self.check_previous(reply, request);
            if mismatch.is_ok() {
                break;
            }
        }
        mismatch?;
        let Some(term) = term else { return Ok(()) };
        self.node().entries_from.get_or_insert(term + 1);
        self.node().events_from.get_or_insert(term + 1);
        let stored = requests.iter().map(|request| {
            let last = self.request(request).last().filter(|last| reply.index.is_none_or(|index| last.index <= index));
            last.zip(Some(request.event))
        });
        if let Some((last, request)) = stored.min().flatten() {
            self.hold(term, last, Some(request));
        }
        Ok(())
    }

    /// Judges the acceptance of `request` by the entry that precedes its entries.
    fn check_previous(&mut self, reply: &Message, request: &Request) -> Judgement {
        let message = self.request(request);
        let previous = message.entry_id().filter(|entry| message.class == Class::Append && entry.term > 0);
        let Some(previous) = previous.filter(|entry| reply.index.is_none_or(|index| index >= entry.index)) else {
            return Ok(());
        };
        let has_leader = self.survey.leaders.contains_key(&(previous.term as u64));
        let record = self.survey.terms.of(self.me, previous.term);
        // A candidate can win, write entries, and crash before it sends them.
        let may_have_led = record.sendings > 0 || !has_leader && !record.peers.is_empty();
        let was_offered = may_have_led || record.offered >= Some(previous.index);
        let node = &self.nodes[self.me];
        let is_offered = node.pending.iter().any(|other| self.request(other).may_bring(previous));
        let is_known = request.own.is_some() || node.entries_from.is_some_and(|from| from <= previous.term);
        if was_offered || is_offered || node.offered >= Some(previous.index) {
            return Ok(());
        }
        if !is_known {
            self.coverage.begins_late.get_or_insert(self.event);
            return Ok(());
        }
        let act = RaftAct::Accepts { previous, own: request.own.map(|(term, _)| term) };
        self.judge(act, &[request.own.map_or(request.event, |(_, event)| event), request.event])
    }

    /// Counts a reply, whose request may be known. Once all requests of a node have a reply, none of them is pending.
    fn count_reply(&mut self, reply: &Message, known: Option<usize>) {
        let mut pending = std::mem::take(&mut self.node().pending);
        let log = self.log;
        let is_related = |request: &Request| {
            log.message(request.event).is_some_and(|request| {
                request.from == reply.to && request.class.is_election() == reply.class.is_election()
            })
        };
        let open = pending.iter_mut().filter(|request| is_related(request) && !request.is_counted);
        if let Some(request) = open.min_by_key(|request| Some(request.event) != known) {
            request.is_counted = true;
        }
        let are_answered = pending.iter().all(|request| request.is_counted || !is_related(request));
        pending.retain(|request| {
            let is_known = known == Some(request.event);
            let leaves = is_known || are_answered && is_related(request);
            if leaves && !(is_known && reply.agrees == Some(false)) {
                self.release(self.me, request);
            }
            !leaves
        });
        self.node().pending = pending;
    }

    pub(super) fn release_all(&mut self, node: usize) {
        std::mem::take(&mut self.nodes[node].pending).iter().for_each(|request| self.release(node, request));
    }

    /// Records that `node` may have accepted a request that is no longer pending.
    fn release(&mut self, node: usize, request: &Request) {
        let message = self.request(request);
        if !matches!(message.class, Class::Append | Class::Snapshot) {
            return;
        }
        for (entries, term) in &message.entry_terms {
            let offered = &mut self.survey.terms.of(node, *term).offered;
            *offered = (*offered).max(Some(message.index.unwrap_or(UNBOUNDED) + i64::from(*entries)));
        }
        let node = &mut self.nodes[node];
        if message.entry_terms.is_empty() && message.entries != Some(0) {
            node.offered = node.offered.max(Some(message.end()));
        }
        if message.term == node.leader_term {
            node.matched = node.matched.max(message.end());
        }
    }

    fn request(&self, request: &Request) -> &'a Message {
        self.log.message(request.event).expect("a receipt has a message")
    }
}

impl Message {
    /// Returns a candidate's last entry, or the entry before a leader's entries.
    pub(super) fn entry_id(&self) -> Option<EntryId> {
        Some(EntryId { term: self.log_term?, index: self.index? })
    }

    /// Returns a lower bound of the last entry that an AppendEntries covers.
    pub(super) fn last(&self) -> Option<EntryId> {
        let previous = self.entry_id().filter(|_| self.class == Class::Append)?;
        let index = previous.index + i64::from(self.entries.unwrap_or(0));
        Some(EntryId { term: self.term_at(index).unwrap_or(previous.term), index })
    }

    fn may_bring(&self, entry: EntryId) -> bool {
        let has_index =
            self.index < Some(entry.index) && self.term_at(entry.index).is_none_or(|term| term == entry.term);
        entry.index <= self.end() && (self.class == Class::Snapshot || self.class == Class::Append && has_index)
    }
}
