//! Looks for signs that nodes of an earlier run still print. The log may lack that run, as when a test is cut out of a longer
//! output.

use super::Survey;
use crate::class::Class;
use crate::message::Message;
use crate::raft::stretch::Stretch;
use crate::{Detail, Kind, Line};
use std::collections::BTreeSet;

/// A leader that is elected before a stretch is still in office if it gets this many acceptances.
const LEAST_ACCEPTANCES: usize = 3;

/// What the lines of a node have shown so far.
#[derive(Clone, Copy, Default)]
struct Node {
    has_started: bool,
    /// After a crash, its own earlier life explains any line.
    has_crashed: bool,
    /// The highest term that it may be in, and the highest one of its requests that no node has received.
    term: i64,
    unheard_term: i64,
    /// The term of the latest request that it has received.
    asked_in: i64,
    commit: Option<i64>,
}

/// Returns, for each node, whether it has a line that the node of this run is unlikely to print.
pub(super) fn of_earlier_run(stretch: &Stretch<'_>, survey: &Survey) -> Vec<bool> {
    let log = stretch.log;
    let requests = stretch.messages().filter(|(_, line, own)| line.kind == Kind::Send && own.class.is_binding());
    let paired = requests.clone().filter(|(_, line, _)| stretch.is_paired(line));
    let heard: BTreeSet<(u16, i64)> = paired.map(|(.., request)| (request.from, request.term)).collect();
    let appends = requests.filter(|(.., request)| request.class == Class::Append);
    let highest_index =
        appends.map(|(.., append)| append.end()).max().unwrap_or(0) + log.conventions.commit_line_offset;
    let (mut nodes, mut candidacies, mut leaders) =
        (vec![Node::default(); log.nodes.len()], BTreeSet::new(), BTreeSet::new());
    let (mut elections, mut is_damaged) = (BTreeSet::new(), false);
    let is_sign = |(event, line): &(usize, &Line)| {
        let node = &mut nodes[usize::from(line.node)];
        is_damaged |= line.lost > 0;
        node.has_started |= line.detail == Detail::FirstStart;
        if survey.is_started[usize::from(line.node)] && !node.has_started {
            return true;
        }
        let message = log.message(*event).filter(|message| message.class.is_raft());
        if let Some(message) = message.filter(|message| message.class.is_from_leader()) {
            leaders.insert(message.term);
        }
        match (line.kind, message) {
            (Kind::Receive, Some(message)) => {
                node.term = node.term.max(message.term);
                node.asked_in = if message.class.is_binding() { message.term } else { node.asked_in };
                let is_logged = survey.is_logged[usize::from(message.from)] && survey.sends(message.class);
                is_logged && !stretch.is_paired(line) && !is_damaged
            }
            _ if node.has_crashed => false,
            (Kind::Send, Some(request)) if request.class.is_binding() => {
                let key = (request.from, request.term);
                let is_odd = match request.class {
                    class if class.is_from_leader() && !elections.contains(&request.term) => true,
                    _ if heard.contains(&key) => request.term < node.unheard_term,
                    Class::Vote => request.term > node.term + 1 || has_unknown_entry(request, survey, &leaders),
                    _ => !candidacies.contains(&key),
                };
                candidacies.extend((request.class == Class::Vote).then_some(key));
                elections.extend((request.class == Class::Vote).then_some(request.term));
                node.term = node.term.max(request.term);
                node.unheard_term = node.unheard_term.max(if heard.contains(&key) { 0 } else { request.term });
                is_odd
            }
            (Kind::Send, Some(reply)) => reply.agrees == Some(true) && node.asked_in < node.unheard_term,
            (Kind::Commit, _) => {
                let is_repeated = node.commit.replace(line.index) >= Some(line.index);
                let is_early = leaders.is_empty() && line.index > survey.given.index && stretch.is_chronological;
                is_early || log.has_tests && (is_repeated || line.index > highest_index)
            }
            (Kind::Crash | Kind::Restart, _) => {
                node.has_crashed = line.detail != Detail::FirstStart;
                false
            }
            _ => false,
        }
    };
    let mut has_sign = vec![false; log.nodes.len()];
    stretch.lines().filter(is_sign).for_each(|(_, line)| has_sign[usize::from(line.node)] = true);
    has_sign
}

/// Returns whether an earlier cluster lives on: a new cluster holds its first election and gets a leader, and afterwards
/// nodes still accept the requests of a leader whose election precedes the stretch.
pub fn of_survivors(stretch: &Stretch<'_>) -> bool {
    let (mut candidacies, mut is_new, mut has_leader) = (BTreeSet::new(), false, false);
    // The links on which the latest request is that of such a leader.
    let (mut old_links, mut acceptances) = (BTreeSet::new(), 0);
    for (_, line, message) in stretch.messages() {
        match (line.kind, message.class) {
            (_, Class::Vote) => {
                candidacies.insert((message.from, message.term));
                is_new |= message.term <= stretch.log.conventions.first_term;
            }
            (Kind::Receive, class) if class.is_from_leader() && stretch.is_paired(line) => {
                if candidacies.contains(&(message.from, message.term)) {
                    has_leader |= is_new;
                    old_links.remove(&(message.to, message.from));
                } else if has_leader {
                    old_links.insert((message.to, message.from));
                }
            }
            (Kind::Send, Class::AppendReply) if message.agrees == Some(true) && stretch.is_paired(line) => {
                acceptances += usize::from(old_links.remove(&(message.from, message.to)));
            }
            _ => {}
        }
    }
    acceptances >= LEAST_ACCEPTANCES
}

/// Returns whether a candidate's last entry is of a term that has had no leader in this run.
fn has_unknown_entry(request: &Message, survey: &Survey, leaders: &BTreeSet<i64>) -> bool {
    request
        .entry_id()
        .is_some_and(|last| last.index > survey.given.index && last.term > 0 && !leaders.contains(&last.term))
}
