//! Tracks the requests that a node in an audited message log may not have answered yet.
//!
//! In Figure 2 of the Raft paper, a reply does not identify its request, and real handlers run concurrently. A reply
//! may therefore answer any pending request from the node to which it is sent. A request stays pending until it is
//! answered under every possible assignment of replies to requests.
//!
//! For example, a node receives the requests A and B from one peer. After one reply, both stay pending, because either
//! may be unanswered. The second reply removes both.

use super::bounds::{LogBound, TermBound};
use super::origin::Origin;
use crate::NONE;
use crate::class::Class;
use crate::message::Message;

/// Above this number of pending requests, the older half is evicted.
const MAX_PENDING: usize = 256;

/// A request that a node has received.
#[derive(Clone, Copy)]
pub(super) struct Request<'a> {
    pub event: usize,
    pub message: &'a Message,
    /// The RPC's ID, or [`NONE`].
    pub call: u32,
    pub origin: Origin,
    /// The term that the node had reached before this request.
    pub term_bound: TermBound,
    /// The lower bound on the node's log before this request.
    pub log_bound: Option<LogBound>,
    /// The highest `leaderCommit` that the node had received before this request.
    pub leader_commit: i64,
    /// Whether the node had answered the leader of this term before.
    pub knows_leader: bool,
    /// Whether a possibly successful reply is tentatively assigned to this request.
    pub is_assigned: bool,
    /// Whether its reply may be one whose success or origin is uncertain.
    pub is_ambiguous: bool,
}

/// The requests that a reply may answer.
pub(super) struct Matches<'a> {
    pub requests: Vec<Request<'a>>,
    /// Whether the requests were matched by the reply's RPC ID.
    pub by_id: bool,
    /// Whether the reply may be that of a pre-vote.
    pub has_pre_vote: bool,
}

impl Matches<'_> {
    fn contains(&self, request: &Request<'_>) -> bool {
        self.requests.binary_search_by_key(&request.event, |matched| matched.event).is_ok()
    }
}

/// One peer's election requests, or its replication requests. A reply answers a request on its own link.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Link {
    peer: u16,
    is_election: bool,
}

#[derive(Clone, Default)]
pub(super) struct Pending<'a> {
    pub requests: Vec<Request<'a>>,
    /// The link of each rejection that is not matched with a request yet.
    rejections: Vec<Link>,
}

impl<'a> Pending<'a> {
    /// Adds a request, and returns those that are evicted to make room for it.
    pub(super) fn push(&mut self, request: Request<'a>) -> Vec<Request<'a>> {
        self.requests.push(request);
        if self.requests.len() <= MAX_PENDING {
            return Vec::new();
        }
        self.rejections.clear();
        self.requests.drain(..MAX_PENDING / 2).collect()
    }

    /// Returns the requests that `reply` may answer. `call` is its RPC ID, or [`NONE`].
    pub(crate) fn matches(&self, reply: &Message, call: u32) -> Matches<'a> {
        let fits = |request: &&Request<'_>| {
            request.message.from == reply.to
                && reply.class.answers(request.message.class)
                && (call == NONE || request.call == NONE || request.call == call)
        };
        let mut requests: Vec<Request<'a>> = self.requests.iter().filter(fits).copied().collect();
        let by_id = keep_if_any(&mut requests, |request| call != NONE && request.call == call);
        let has_pre_vote = requests.iter().any(|request| request.message.class == Class::PreVote);
        if reply.success == Some(true) && !has_pre_vote {
            // Many programs fill in a reply's term too early, or only when they reject.
            keep_if_any(&mut requests, |request| request.message.term >= reply.term);
            let confirmed =
                |request: &Message| request.class == Class::Append && Some(request.end_index()) == reply.index;
            keep_if_any(&mut requests, |request| confirmed(request.message));
        }
        Matches { requests, by_id, has_pre_vote }
    }

    /// Records a reply, and removes the requests that must be answered by now. Returns those that were not rejected.
    ///
    /// `is_ambiguous` says that the reply's success or origin is uncertain, and `may_lack_requests` that it may answer
    /// an unlogged request.
    pub(crate) fn record_reply(
        &mut self,
        reply: &Message,
        matches: &Matches<'a>,
        is_ambiguous: bool,
        may_lack_requests: bool,
    ) -> Vec<Request<'a>> {
        let Some(first) = matches.requests.first() else { return Vec::new() };
        let is_rejection = reply.success == Some(false);
        // Equal messages are stored once, so comparing addresses compares contents.
        let are_equal = || matches.requests.iter().all(|request| std::ptr::eq(request.message, first.message));
        if matches.by_id && are_equal() {
            self.requests.retain(|request| request.event != first.event);
            return if is_rejection { Vec::new() } else { vec![Request { is_ambiguous, ..*first }] };
        }

        let link = Link { peer: reply.to, is_election: reply.class.is_election() };
        let mut accepted = Vec::new();
        if !is_rejection {
            let are_all_assigned = self.assign_reply(matches, is_ambiguous);
            if are_all_assigned && !may_lack_requests {
                accepted.extend(self.requests.extract_if(.., |request| matches.contains(request)));
            }
        } else if self.rejections.len() < MAX_PENDING {
            self.rejections.push(link);
        }
        if !may_lack_requests {
            self.clear_if_answered(link);
        }
        accepted
    }

    /// Assigns a reply to the unassigned match with the lowest term. Returns whether every match now has a reply.
    fn assign_reply(&mut self, matches: &Matches<'a>, is_ambiguous: bool) -> bool {
        let mut matching: Vec<_> = self.requests.iter_mut().filter(|request| matches.contains(request)).collect();
        for request in &mut matching {
            request.is_ambiguous |= is_ambiguous;
        }
        let unassigned = matching.iter_mut().filter(|request| !request.is_assigned);
        if let Some(oldest) = unassigned.min_by_key(|request| request.message.term) {
            oldest.is_assigned = true;
        }
        matching.iter().all(|request| request.is_assigned)
    }

    /// Removes all requests on `link` once there is a rejection for each unassigned request.
    fn clear_if_answered(&mut self, link: Link) {
        let is_on_link = |request: &Request<'_>| {
            request.message.from == link.peer && request.message.class.is_election() == link.is_election
        };
        let unassigned = self.requests.iter().filter(|request| is_on_link(request) && !request.is_assigned).count();
        let rejections = self.rejections.iter().filter(|rejection| **rejection == link).count();
        if unassigned <= rejections {
            self.requests.retain(|request| !is_on_link(request));
            self.rejections.retain(|rejection| *rejection != link);
        }
    }
}

/// Keeps the requests that pass `test`, unless none does. Returns whether one does.
fn keep_if_any(requests: &mut Vec<Request<'_>>, test: impl Fn(&Request<'_>) -> bool) -> bool {
    let is_possible = requests.iter().any(&test);
    requests.retain(|request| !is_possible || test(request));
    is_possible
}
