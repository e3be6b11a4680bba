//! Chooses the columns when the tail of the logs would hide what matters: the committed commands, because retries and
//! no-ops pile up, or the commands that wait on one side of a partition.

use crate::state::deliveries::delivery;
use crate::state::entry_status::ClusterLogs;
use crate::state::node_log::NodeLog;
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// The number of indexes that are searched on each side of the commit line.
const SEARCH_LIMIT: usize = 100;
/// The number of retries and no-ops in view from which they collapse. Fewer are left alone, since an ordinary election
/// causes them.
const MIN_REDUNDANT: usize = 4;
const MIN_COLUMNS: usize = 3;
/// The number of gaps for which the layout reserves space, and the number of further gaps that take up one column.
const FREE_GAPS: usize = 2;
const GAPS_PER_COLUMN: usize = 2;

/// Returns whether the `tail` of the logs is crowded with retries and no-ops, or shows little of the committed log.
pub fn is_needed(logs: &ClusterLogs<'_>, tail: RangeInclusive<u64>) -> bool {
    let first = *tail.start();
    let length = tail.clone().count();
    let committed = tail.clone().filter(|index| *index <= logs.committed).count();
    let redundant = tail.filter(|index| is_redundant(logs, *index)).count();
    let is_piling_up = redundant > 0 || length - committed >= MIN_REDUNDANT;
    first > 1 && is_piling_up && (committed < length / 2 || redundant >= MIN_REDUNDANT.min(length))
}

/// Returns the indexes for up to `capacity` columns, in ascending order. The `wanted` ones have priority, in
/// their order. Then the committed commands get half of the columns, and the waiting ones get the rest if they need it.
pub fn indexes(logs: &ClusterLogs<'_>, last: u64, capacity: u64, wanted: &[u64]) -> Vec<u64> {
    let capacity = (capacity as usize).max(MIN_COLUMNS);
    let is_new = |index: &u64| !is_redundant(logs, *index);
    let committed = (1..=logs.committed.min(last)).rev().take(SEARCH_LIMIT).filter(is_new);
    let waiting = (logs.committed + 1..=last).take(SEARCH_LIMIT).filter(is_new);
    let essential = wanted.iter().copied().chain(committed.clone().take(capacity.div_ceil(2)));
    let newest = newest_proposals(logs).map_or(last, |[_, newest]| newest);
    let mut chosen = BTreeSet::new();
    for index in essential.chain([newest]).chain(waiting).chain(committed) {
        if chosen.insert(index) && width(&chosen) > capacity {
            chosen.remove(&index);
            break;
        }
    }
    Vec::from_iter(chosen)
}

/// Returns the first and the last uncommitted index of the newest epoch, which its leader's messages name.
pub fn newest_proposals(logs: &ClusterLogs<'_>) -> Option<[u64; 2]> {
    let epoch = |log: &NodeLog<'_>, index: u64| log.entry(index).map(|entry| entry.epoch);
    let log = logs.logs.iter().max_by_key(|log| (epoch(log, log.last), log.last))?;
    let uncommitted = (logs.committed + 1..=log.last).rev().take(SEARCH_LIMIT);
    let first = uncommitted.take_while(|index| epoch(log, *index) == epoch(log, log.last)).last()?;
    Some([first, log.last])
}

/// Returns the number of columns that the indexes and the gaps between them take up.
fn width(indexes: &BTreeSet<u64>) -> usize {
    let gaps = indexes.iter().skip(1).filter(|index| !indexes.contains(&(*index - 1))).count();
    indexes.len() + gaps.saturating_sub(FREE_GAPS).div_ceil(GAPS_PER_COLUMN)
}

/// Returns whether an index holds only no-ops and commands that are also earlier in their log.
pub fn is_redundant(logs: &ClusterLogs<'_>, index: u64) -> bool {
    if let Some(delivery) = logs.logs.iter().find_map(|log| delivery(log.world, log.id, index)) {
        return !delivery.applied;
    }
    let adds_nothing = |log: &NodeLog<'_>| {
        let Some(command) = log.command(index) else { return true };
        let mut earlier = (1..index).rev().take(SEARCH_LIMIT);
        command.is_noop() || earlier.any(|earlier| log.command(earlier) == Some(command))
    };
    logs.logs.iter().all(adds_nothing)
}
