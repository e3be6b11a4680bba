//! Converts a path of the backward search into a Raft history, and validates it by replaying it forwards.
//!
//! The path has only a set of possible logs for each node and term, so this module picks the actual logs and voters.
//! Logs are identified by their ids in [`PossibleLogs`].
//!
//! A [`Period`] is either one term that must have had a leader, or a range of terms that left no trace in the logs. The
//! history has one [`Leadership`] per elected leader. Its `copies` say which follower receives how long a prefix of the
//! leader's log.

use super::periods::Period;
use super::possible_logs::{EMPTY, PossibleLogs};
use super::set::LogSet;
use crate::position::{MAX_NODES, Term};
use crate::raft::cluster::Cluster;
use crate::raft::history::{Leadership, Log, common_prefix_len, last_term, last_term_and_index};
use consensus_simulation::sorting::CompactSort;
use std::collections::BTreeMap;

/// The cost of replicating an entry in its own term.
const TIMELY_COPY_COST: usize = 2;
/// The cost of replicating an entry in a later term, which is harder for a reader to follow.
const LATE_COPY_COST: usize = 3;

/// One term on the search path.
pub(super) struct Step {
    pub period: usize,
    pub leader: usize,
    /// The leader's log at the start of the term.
    pub elected_with: usize,
    /// The leader's log at the end of the term.
    pub log: usize,
    /// The logs that each node may have at the end of the term.
    pub after: [LogSet; MAX_NODES],
}

/// Returns the history for `path`, which lists the latest term first, or `None` if it violates Raft's rules.
pub(crate) fn reconstruct(
    cluster: &Cluster,
    periods: &[Period],
    possible: &PossibleLogs,
    path: &[Step],
) -> Option<Vec<Leadership>> {
    let sequences: Vec<_> =
        (0..cluster.size()).map(|node| cheapest_log_sequence(cluster, periods, possible, path, node)).collect();
    let mut logs = vec![Log::new(); cluster.size()];
    let mut history = Vec::<Leadership>::new();
    for (step_index, step) in path.iter().rev().enumerate() {
        let next_unused_term = history.last().map_or(0, |last| last.term + 1);
        let term = periods[step.period].first.max(next_unused_term);
        let leader = step.leader;
        let elected_with = logs[step.leader].clone();
        let appended = if periods[step.period].has_entries {
            possible.logs[step.log].len().checked_sub(elected_with.len())?
        } else {
            // No entry of this term survives, so a single entry represents whatever the leader appended.
            usize::from(step.log != step.elected_with)
        };
        let log = [&elected_with[..], &vec![term; appended]].concat();
        let mut copies = Vec::new();
        for (node, sequence) in sequences.iter().enumerate() {
            if node == leader || sequence[step_index + 1] == sequence[step_index] {
                continue;
            }
            let wanted = &possible.logs[sequence[step_index + 1]];
            let length = prefix_len_for(&log, wanted)?;
            if !logs[node].starts_with(&log[..length]) {
                copies.push((node, length));
            }
        }
        let voters = voters(cluster, &logs, term, leader, &copies)?;
        let leadership = Leadership { term, leader, voters, appended, copies };
        leadership.apply(&mut logs);
        history.push(leadership);
    }
    cluster.known().all(|(node, log)| logs[node] == *log).then_some(history)
}

/// Returns the length of the shortest prefix of `leader_log` that reaches the length and the last term of `wanted`.
fn prefix_len_for(leader_log: &[Term], wanted: &[Term]) -> Option<usize> {
    (wanted.len()..=leader_log.len()).find(|&length| last_term(&leader_log[..length]) >= last_term(wanted))
}

/// The successive logs of one node. Cheaper sequences sort first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct LogSequence {
    cost: usize,
    logs: Vec<usize>,
}

/// Returns the cost of the entries that a node receives in `term` to get from the log `old` to `new`.
fn copy_cost(old: &[Term], new: &[Term], term: Term) -> usize {
    let copied = &new[common_prefix_len(new, old)..];
    copied.iter().map(|&entry_term| if entry_term == term { TIMELY_COPY_COST } else { LATE_COPY_COST }).sum()
}

/// Chooses a node's log at the start and after each term, minimising the cost of the entries that it receives.
fn cheapest_log_sequence(
    cluster: &Cluster,
    periods: &[Period],
    possible: &PossibleLogs,
    path: &[Step],
    node: usize,
) -> Vec<usize> {
    // Maps each log that the node can have so far to the cheapest sequence that ends in it.
    let mut best = BTreeMap::from([(EMPTY, LogSequence { cost: 0, logs: vec![EMPTY] })]);
    for step in path.iter().rev() {
        let period = periods[step.period];
        let mut next = BTreeMap::<usize, LogSequence>::new();
        for (&old, sequence) in &best {
            let can_receive =
                |&log: &usize| cluster.max_terms[node] >= period.last && possible.replaced[log].contains(old);
            let logs = if node == step.leader {
                LogSet::of(step.log)
            } else {
                possible.prefixes[step.log].iter().filter(can_receive).chain([old]).collect()
            };
            for log in (logs & step.after[node]).iter() {
                let cost = sequence.cost + copy_cost(&possible.logs[old], &possible.logs[log], period.first);
                if next.get(&log).is_none_or(|cheapest| cost < cheapest.cost) {
                    next.insert(log, LogSequence { cost, logs: [&sequence.logs[..], &[log][..]].concat() });
                }
            }
        }
        best = next;
    }
    best.into_values().min().expect("the search keeps only logs that lead to the position").logs
}

/// Chooses the voters: every willing follower that receives entries, plus enough others for a majority. Returns `None`
/// if too few nodes would grant their vote.
fn voters(cluster: &Cluster, logs: &[Log], term: Term, leader: usize, copies: &[(usize, usize)]) -> Option<Vec<usize>> {
    let follows = |node: &usize| copies.iter().any(|(follower, _)| follower == node);
    let is_willing = |&node: &usize| {
        node != leader
            && cluster.max_terms[node] >= term
            && last_term_and_index(&logs[node]) <= last_term_and_index(&logs[leader])
    };
    let mut willing: Vec<usize> = (0..cluster.size()).filter(is_willing).collect();
    // Followers that receive entries come first, and then nodes with the same log as the leader.
    willing.compact_sort_by_key(|node| (!follows(node), logs[*node] != logs[leader]));
    let wanted = willing.iter().filter(|node| follows(node)).count().max(cluster.majority() - 1);
    let mut voters = willing.get(..wanted)?.to_vec();
    voters.compact_sort();
    Some(voters)
}
