//! Infers from the terms in a segment (a range of events of a Raft message log) what has happened before it begins.
//!
//! A send or a receipt is *paired* if the segment also has its counterpart.
//!
//! For example, if a segment begins with an AppendEntries of term 3, the election of term 3 is missing. Every node may
//! then have received unlogged messages up to that term, and must not be blamed for acting on them.

use crate::Kind;
use crate::class::Class;
use crate::json::UNBOUNDED;
use crate::message::Message;
use crate::raft::segment::Segment;
use consensus_simulation::properties::local_rules::raft::EntryId;
use std::collections::{BTreeMap, BTreeSet};

/// Returns the term of the first election, and the last index of the entries that precede it.
pub(super) fn initial_state(segment: &Segment<'_>) -> EntryId {
    let requests = segment.messages().filter(|(_, _, message)| matches!(message.class, Class::Vote | Class::Append));
    let paired = requests.filter(|(_, line, _)| segment.is_paired(line)).map(|(.., message)| message);
    let term = paired.clone().map(|message| message.term).min().unwrap_or(1);
    let is_older = |message: &&Message| {
        message.log_term.is_some_and(|log_term| log_term < term)
            || (message.class == Class::Vote && message.term == term)
    };
    EntryId { term, index: paired.filter(is_older).filter_map(|message| message.index).fold(0, i64::max) }
}

/// Returns, for each node, the last term in which it may have received a message before the segment.
///
/// That is the highest term up to the node's first delivered message, or a later term whose election is not in the
/// segment.
pub(super) fn unlogged_terms(segment: &Segment<'_>) -> Vec<i64> {
    let nodes = segment.log.nodes.len();
    let mut unlogged_terms = vec![UNBOUNDED; nodes];
    let mut has_restarted = vec![false; nodes];
    let mut highest = 0;
    let mut missed_election_term = 0;
    let mut elections = Elections::default();
    for (event, line) in segment.lines() {
        let node = usize::from(line.node);
        has_restarted[node] |= line.kind == Kind::Restart;
        let is_pre_vote = |class| matches!(class, Class::PreVote | Class::PreVoteReply);
        let Some(message) =
            segment.log.message(event).filter(|message| message.class.is_raft() && !is_pre_vote(message.class))
        else {
            continue;
        };
        let requests_vote = line.kind == Kind::Send && message.class == Class::Vote;
        if requests_vote {
            elections.candidates.entry(message.term).or_default().insert(message.from);
        }
        missed_election_term = missed_election_term.max(elections.record_leader_terms(message).unwrap_or(0));
        if line.kind == Kind::Send && !segment.is_paired(line) {
            continue;
        }
        let is_first_delivered_send = line.kind == Kind::Send && unlogged_terms[node] == UNBOUNDED;
        if is_first_delivered_send {
            let term = if requests_vote && has_restarted[node] {
                // A node restarts as a follower, so it has entered this term after the restart.
                message.term - 1
            } else if message.class.is_request() {
                // A thread can print a request after its node has entered the next term.
                message.term + 1
            } else {
                message.term
            };
            unlogged_terms[node] = highest.max(term).max(1);
        }
        highest = highest.max(message.term);
        if !elections.candidates.contains_key(&message.term) {
            missed_election_term = missed_election_term.max(message.term);
        }
    }
    unlogged_terms.into_iter().map(|unlogged_term| unlogged_term.max(missed_election_term)).collect()
}

/// The elections that a segment has shown so far.
#[derive(Default)]
struct Elections {
    /// The nodes that have requested votes in each term.
    candidates: BTreeMap<i64, BTreeSet<u16>>,
    /// The terms that one of those candidates has won.
    won: BTreeSet<i64>,
}

impl Elections {
    /// Records the terms that had a leader according to `message`. Returns the highest of them whose leader's campaign
    /// is missing.
    ///
    /// Another node's campaign does not count: a lagging node can request votes in a term that already has a leader.
    fn record_leader_terms(&mut self, message: &Message) -> Option<i64> {
        let led_term = message.class.is_from_leader().then_some(message.term);
        let terms = led_term.into_iter().chain(message.log_term);
        let has_campaigned = |term: &i64| self.candidates.get(term).is_some_and(|nodes| nodes.contains(&message.from));
        self.won.extend(terms.clone().filter(has_campaigned));
        terms.filter(|term| !self.won.contains(term)).max()
    }
}

/// Returns whether a request arrives whose term a cluster that has just started cannot have reached.
pub(super) fn has_unreachable_term(segment: &Segment<'_>) -> bool {
    let requests = segment
        .messages()
        .filter(|(_, line, message)| line.kind == Kind::Send && message.class.is_vote_or_leader_request());
    let mut elections = BTreeSet::new();
    // The highest term in which a vote has been requested without an election in the term before.
    let mut skipped_to = 0;
    for (_, line, request) in requests {
        let is_vote = request.class == Class::Vote;
        if is_vote {
            elections.insert(request.term);
        }
        if !segment.is_paired(line) {
            continue;
        }
        if !elections.contains(&request.term) || (is_vote && request.term < skipped_to) {
            return true;
        }
        if is_vote && !elections.contains(&(request.term - 1)) {
            skipped_to = request.term;
        }
    }
    false
}
