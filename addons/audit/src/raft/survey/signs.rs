//! Detects that the nodes of an earlier run, such as the previous test, are still printing during a segment (a range of
//! events) of a message log. The earlier run itself may be missing, as when one test is cut out of a longer output.
//!
//! A line is *stale* if a newly started cluster is unlikely to have printed it, such as a heartbeat of term 7 before
//! any election in that term. A stopped node reaches nobody, so its sends are not *paired* with a receipt.

use super::Survey;
use crate::class::Class;
use crate::message::Message;
use crate::raft::segment::Segment;
use crate::{Detail, Kind, Line};
use std::collections::BTreeSet;

/// A leader that was elected before the segment counts as still active once this many of its requests are accepted.
const MIN_ACCEPTANCES: usize = 3;

/// What the lines of a node have shown so far.
#[derive(Clone, Copy, Default)]
struct Node {
    has_started: bool,
    /// After a crash, any unexpected line may come from the node's previous incarnation, and is no sign of another run.
    has_crashed: bool,
    /// The highest term that it may be in.
    term: i64,
    /// The highest term in which it has sent requests, but none was delivered.
    undelivered_term: i64,
    /// The term of the latest request that it has received.
    last_request_term: i64,
    commit: Option<i64>,
}

/// Returns, for each node, whether some line under its name probably comes from an earlier run.
pub(super) fn find_stale_output(segment: &Segment<'_>, survey: &Survey) -> Vec<bool> {
    let log = segment.log;
    let requests = segment
        .messages()
        .filter(|(_, line, message)| line.kind == Kind::Send && message.class.is_vote_or_leader_request());
    let paired = requests.clone().filter(|(_, line, _)| segment.is_paired(line));
    let delivered: BTreeSet<(u16, i64)> = paired.map(|(.., request)| (request.from, request.term)).collect();
    let appends = requests.filter(|(.., request)| request.class == Class::Append);
    let highest_index =
        appends.map(|(.., append)| append.end_index()).max().unwrap_or(0) + log.conventions.commit_line_offset;

    let mut detector = Detector {
        segment,
        survey,
        delivered,
        highest_index,
        candidacies: BTreeSet::new(),
        election_terms: BTreeSet::new(),
        terms_with_leader: BTreeSet::new(),
        is_damaged: false,
    };
    let mut nodes = vec![Node::default(); log.nodes.len()];
    let mut has_stale_output = vec![false; log.nodes.len()];
    for (event, line) in segment.lines() {
        let node = usize::from(line.node);
        has_stale_output[node] |= detector.observe(&mut nodes[node], event, line);
    }
    has_stale_output
}

/// Follows a segment line by line. Each `observe` method records a line, and returns whether it seems stale.
struct Detector<'a> {
    segment: &'a Segment<'a>,
    survey: &'a Survey,
    /// The sender and the term of each request that is delivered anywhere in the segment.
    delivered: BTreeSet<(u16, i64)>,
    /// The highest index that a `commit` line of this run can have.
    highest_index: i64,
    /// The node and the term of each campaign so far.
    candidacies: BTreeSet<(u16, i64)>,
    election_terms: BTreeSet<i64>,
    terms_with_leader: BTreeSet<i64>,
    /// Whether a send may have been lost in an unreadable line.
    is_damaged: bool,
}

impl Detector<'_> {
    fn observe(&mut self, node: &mut Node, event: usize, line: &Line) -> bool {
        self.is_damaged |= line.lost_events > 0;
        node.has_started |= line.detail == Detail::FirstStart;
        let precedes_start = self.survey.is_started[usize::from(line.node)] && !node.has_started;
        if precedes_start {
            return true;
        }

        let message = self.segment.log.message(event).filter(|message| message.class.is_raft());
        if let Some(message) = message.filter(|message| message.class.is_from_leader()) {
            self.terms_with_leader.insert(message.term);
        }
        match (line.kind, message) {
            (Kind::Receive, Some(message)) => self.observe_receipt(node, line, message),
            _ if node.has_crashed => false,
            (Kind::Send, Some(request)) if request.class.is_vote_or_leader_request() => {
                self.observe_request(node, request)
            }
            // The node accepts a lower term than that of the undelivered requests, so a stopped node has sent those.
            (Kind::Send, Some(reply)) => reply.success == Some(true) && node.last_request_term < node.undelivered_term,
            (Kind::Commit, _) => self.observe_commit(node, line.index),
            (Kind::Crash | Kind::Restart, _) => {
                node.has_crashed = line.detail != Detail::FirstStart;
                false
            }
            _ => false,
        }
    }

    fn observe_receipt(&self, node: &mut Node, line: &Line, message: &Message) -> bool {
        node.term = node.term.max(message.term);
        if message.class.is_vote_or_leader_request() {
            node.last_request_term = message.term;
        }
        let expects_send =
            self.survey.is_logged[usize::from(message.from)] && self.survey.sends(message.class) && !self.is_damaged;
        expects_send && !self.segment.is_paired(line)
    }

    fn observe_request(&mut self, node: &mut Node, request: &Message) -> bool {
        let sender_and_term = (request.from, request.term);
        let is_delivered = self.delivered.contains(&sender_and_term);
        let is_stale = if request.class.is_from_leader() && !self.election_terms.contains(&request.term) {
            // The node leads a term that has had no election.
            true
        } else if is_delivered {
            // The term has decreased, so the undelivered requests came from a stopped node.
            request.term < node.undelivered_term
        } else if request.class == Class::Vote {
            request.term > node.term + 1 || has_unknown_entry(request, self.survey, &self.terms_with_leader)
        } else {
            !self.candidacies.contains(&sender_and_term)
        };

        if request.class == Class::Vote {
            self.candidacies.insert(sender_and_term);
            self.election_terms.insert(request.term);
        }
        node.term = node.term.max(request.term);
        if !is_delivered {
            node.undelivered_term = node.undelivered_term.max(request.term);
        }
        is_stale
    }

    fn observe_commit(&self, node: &mut Node, index: i64) -> bool {
        let is_repeated = node.commit.is_some_and(|previous| previous >= index);
        node.commit = Some(index);

        let precedes_first_leader = self.segment.is_chronological && self.terms_with_leader.is_empty();
        if precedes_first_leader && index > self.survey.initial.index {
            return true;
        }
        self.segment.log.has_test_output && (is_repeated || index > self.highest_index)
    }
}

/// Returns whether an earlier cluster is still running: after a new cluster has elected its first leader, nodes still
/// accept requests from a leader that was elected before the segment.
pub(crate) fn is_earlier_cluster_running(segment: &Segment<'_>) -> bool {
    let mut candidacies = BTreeSet::new();
    let mut has_first_election = false;
    let mut has_leader = false;
    // The `(follower, leader)` links whose latest request came from an old leader.
    let mut old_links = BTreeSet::new();
    let mut acceptances = 0;
    for (_, line, message) in segment.messages() {
        match (line.kind, message.class) {
            (_, Class::Vote) => {
                candidacies.insert((message.from, message.term));
                has_first_election |= message.term <= segment.log.conventions.first_term;
            }
            (Kind::Receive, class) if class.is_from_leader() && segment.is_paired(line) => {
                if candidacies.contains(&(message.from, message.term)) {
                    has_leader |= has_first_election;
                    old_links.remove(&(message.to, message.from));
                } else if has_leader {
                    old_links.insert((message.to, message.from));
                }
            }
            (Kind::Send, Class::AppendReply) if message.success == Some(true) && segment.is_paired(line) => {
                acceptances += usize::from(old_links.remove(&(message.from, message.to)));
            }
            _ => {}
        }
    }
    acceptances >= MIN_ACCEPTANCES
}

/// Returns whether a candidate's last entry is of a term that has had no leader in this run.
fn has_unknown_entry(request: &Message, survey: &Survey, terms_with_leader: &BTreeSet<i64>) -> bool {
    request.entry_id().is_some_and(|last| {
        last.index > survey.initial.index && last.term > 0 && !terms_with_leader.contains(&last.term)
    })
}
