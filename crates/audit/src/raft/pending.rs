//! The requests that a node may not have answered yet.
//!
//! A reply of Figure 2 does not name its request, and handlers run concurrently. A reply may therefore answer any pending
//! request from its receiver, and a request stays pending until the replies account for it under every matching.

use super::bounds::{LogBound, TermProof};
use super::origin::Origin;
use crate::NONE;
use crate::class::Class;
use crate::message::Message;

/// With more pending requests, the older half is forgotten.
const MOST_PENDING: usize = 256;

/// A request that a node has received.
#[derive(Clone, Copy)]
pub(super) struct Request<'a> {
    pub event: usize,
    pub message: &'a Message,
    pub call: u32,
    pub origin: Origin,
    /// The term that the node had reached before, its log, and the highest commit index that it had been told.
    pub reached: TermProof,
    pub held: Option<LogBound>,
    pub told: i64,
    /// Whether the node had answered the leader of this term before.
    pub knows_leader: bool,
    /// Whether a reply that may agree is counted for it. That reply may have answered another one.
    pub is_counted: bool,
    /// Whether a reply may answer it that is not certainly the node's own acceptance.
    pub is_doubtful: bool,
}

/// The requests that a reply may answer.
pub(super) struct Candidates<'a> {
    pub requests: Vec<Request<'a>>,
    /// Whether the reply names its call.
    pub are_named: bool,
    /// Whether the reply may be that of a pre-vote.
    pub has_trial: bool,
}

#[derive(Clone, Default)]
pub(super) struct Pending<'a> {
    pub requests: Vec<Request<'a>>,
    /// For each refusal that is not matched yet: its receiver, and whether it refuses a vote.
    refusals: Vec<(u16, bool)>,
}

impl<'a> Pending<'a> {
    /// Adds a request, and returns those that are forgotten to make room for it.
    pub fn push(&mut self, request: Request<'a>) -> Vec<Request<'a>> {
        self.requests.push(request);
        if self.requests.len() <= MOST_PENDING {
            return Vec::new();
        }
        self.refusals.clear();
        self.requests.drain(..MOST_PENDING / 2).collect()
    }

    pub fn candidates(&self, reply: &Message, call: u32) -> Candidates<'a> {
        let fits = |request: &&Request<'_>| {
            request.message.from == reply.to
                && reply.class.answers(request.message.class)
                && (call == NONE || request.call == NONE || request.call == call)
        };
        let mut requests: Vec<Request<'a>> = self.requests.iter().filter(fits).copied().collect();
        let are_named = keep_if_any(&mut requests, |request| call != NONE && request.call == call);
        let has_trial = requests.iter().any(|request| request.message.class == Class::PreVote);
        if reply.agrees == Some(true) && !has_trial {
            // Many programs fill in a reply's term too early, or only when they refuse.
            keep_if_any(&mut requests, |request| request.message.term >= reply.term);
            let confirmed = |request: &Message| request.class == Class::Append && Some(request.end()) == reply.index;
            keep_if_any(&mut requests, |request| confirmed(request.message));
        }
        Candidates { requests, are_named, has_trial }
    }

    /// Counts a reply. Returns the requests that certainly have an agreeing reply now.
    ///
    /// `may_lack_requests` says that the reply may answer a request that the log lacks.
    pub fn count(
        &mut self,
        reply: &Message,
        candidates: &Candidates<'a>,
        is_doubtful: bool,
        may_lack_requests: bool,
    ) -> Vec<Request<'a>> {
        let Some(first) = candidates.requests.first() else { return Vec::new() };
        let is_refusal = reply.agrees == Some(false);
        let are_equal = || candidates.requests.iter().all(|request| std::ptr::eq(request.message, first.message));
        if candidates.are_named && are_equal() {
            self.requests.retain(|request| request.event != first.event);
            return Vec::from_iter((!is_refusal).then_some(Request { is_doubtful, ..*first }));
        }
        let link = (reply.to, reply.class.is_election());
        let is_candidate = |request: &Request<'_>| {
            candidates.requests.binary_search_by_key(&request.event, |candidate| candidate.event).is_ok()
        };
        let mut agreed = Vec::new();
        if is_refusal {
            if self.refusals.len() < MOST_PENDING {
                self.refusals.push(link);
            }
        } else {
            let mut own = Vec::from_iter(self.requests.iter_mut().filter(|request| is_candidate(request)));
            own.iter_mut().for_each(|request| request.is_doubtful |= is_doubtful);
            let uncounted = own.iter_mut().filter(|request| !request.is_counted);
            uncounted
                .min_by_key(|request| request.message.term)
                .into_iter()
                .for_each(|request| request.is_counted = true);
            if own.iter().all(|request| request.is_counted) && !may_lack_requests {
                agreed.extend(self.requests.extract_if(.., |request| is_candidate(request)));
            }
        }
        let is_related = |request: &Request<'_>| (request.message.from, request.message.class.is_election()) == link;
        let uncounted = self.requests.iter().filter(|request| is_related(request) && !request.is_counted).count();
        if uncounted <= self.refusals.iter().filter(|refusal| **refusal == link).count() && !may_lack_requests {
            self.requests.retain(|request| !is_related(request));
            self.refusals.retain(|refusal| *refusal != link);
        }
        agreed
    }
}

/// Keeps the requests that pass `test`, unless none does. Returns whether one does.
fn keep_if_any(requests: &mut Vec<Request<'_>>, test: impl Fn(&Request<'_>) -> bool) -> bool {
    let is_possible = requests.iter().any(&test);
    requests.retain(|request| !is_possible || test(request));
    is_possible
}
