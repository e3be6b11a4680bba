//! Detects that the nodes of an earlier run, such as the previous test, are still printing during a segment (a range of
//! events) of a message log. The earlier run itself may be missing, as when one test is cut out of a longer output.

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
    let requests =
        segment.messages().filter(|(_, line, message)| line.kind == Kind::Send && message.class.claims_term());
    let paired = requests.clone().filter(|(_, line, _)| segment.is_paired(line));
    let delivered: BTreeSet<(u16, i64)> = paired.map(|(.., request)| (request.from, request.term)).collect();
    let appends = requests.filter(|(.., request)| request.class == Class::Append);
    let highest_index =
        appends.map(|(.., append)| append.end_index()).max().unwrap_or(0) + log.conventions.commit_line_offset;
    let mut nodes = vec![Node::default(); log.nodes.len()];
    let mut candidacies = BTreeSet::new();
    let mut terms_with_leader = BTreeSet::new();
    let mut elections = BTreeSet::new();
    let mut is_damaged = false;
    let is_sign = |(event, line): &(usize, &Line)| {
        let node = &mut nodes[usize::from(line.node)];
        is_damaged |= line.lost_events > 0;
        node.has_started |= line.detail == Detail::FirstStart;
        if survey.is_started[usize::from(line.node)] && !node.has_started {
            return true;
        }
        let message = log.message(*event).filter(|message| message.class.is_raft());
        if let Some(message) = message.filter(|message| message.class.is_from_leader()) {
            terms_with_leader.insert(message.term);
        }
        match (line.kind, message) {
            (Kind::Receive, Some(message)) => {
                node.term = node.term.max(message.term);
                if message.class.claims_term() {
                    node.last_request_term = message.term;
                }
                let is_logged = survey.is_logged[usize::from(message.from)] && survey.sends(message.class);
                is_logged && !segment.is_paired(line) && !is_damaged
            }
            _ if node.has_crashed => false,
            (Kind::Send, Some(request)) if request.class.claims_term() => {
                let key = (request.from, request.term);
                let is_unexpected = if request.class.is_from_leader() && !elections.contains(&request.term) {
                    // The node leads a term that has had no election.
                    true
                } else if delivered.contains(&key) {
                    // The term has decreased, so the undelivered requests came from a stopped node.
                    request.term < node.undelivered_term
                } else if request.class == Class::Vote {
                    request.term > node.term + 1 || has_unknown_entry(request, survey, &terms_with_leader)
                } else {
                    !candidacies.contains(&key)
                };
                if request.class == Class::Vote {
                    candidacies.insert(key);
                    elections.insert(request.term);
                }
                node.term = node.term.max(request.term);
                if !delivered.contains(&key) {
                    node.undelivered_term = node.undelivered_term.max(request.term);
                }
                is_unexpected
            }
            (Kind::Send, Some(reply)) => reply.success == Some(true) && node.last_request_term < node.undelivered_term,
            (Kind::Commit, _) => {
                let is_repeated = node.commit.replace(line.index) >= Some(line.index);
                let is_early =
                    terms_with_leader.is_empty() && line.index > survey.initial.index && segment.is_chronological;
                is_early || log.has_test_output && (is_repeated || line.index > highest_index)
            }
            (Kind::Crash | Kind::Restart, _) => {
                node.has_crashed = line.detail != Detail::FirstStart;
                false
            }
            _ => false,
        }
    };
    let mut has_sign = vec![false; log.nodes.len()];
    for (_, line) in segment.lines().filter(is_sign) {
        has_sign[usize::from(line.node)] = true;
    }
    has_sign
}

/// Returns whether an earlier cluster is still running: after a new cluster has elected its first leader, nodes still
/// accept requests from a leader that was elected before the segment.
pub fn is_earlier_cluster_running(segment: &Segment<'_>) -> bool {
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
