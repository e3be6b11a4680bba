//! Selects the log indexes that get a column, by deciding which older ones are worth pinning.

use super::LogsBuilder;
use crate::protocols::logs::columns::{self, MIN_CAPACITY};
use crate::state::entry_status::EntryStatus;
use crate::state::node_log::NodeLog;
use crate::state::run;
use consensus_protocols::protocol::Command;
use indexmap::IndexSet;
use std::collections::BTreeSet;

/// The number of entries of a log that are searched for a named command, or for an entry that will be replaced.
const MAX_SEARCHED_ENTRIES: usize = 200;

impl LogsBuilder<'_> {
    /// Returns the indexes of the tiles for a space of `capacity` columns, which they share with the stripes. The
    /// `named` indexes are among them, as far as there is space.
    pub fn fitted_columns(&self, capacity: u64, named: &[u64]) -> Vec<u64> {
        let capacity = capacity.max(MIN_CAPACITY);
        let length = self.last_index() + 1 - self.first_tile();
        if self.last_index() <= capacity {
            return self.columns(capacity, named);
        }
        let essential = 1 + self.marked_indexes(named).len() as u64;
        self.columns(columns::tile_count(length, capacity).max(essential.min(capacity - 1)), named)
    }

    /// Returns the indexes of up to `count` tiles.
    pub(crate) fn columns(&self, count: u64, named: &[u64]) -> Vec<u64> {
        let last = self.last_index();
        let tail = self.first_tile()..=last;
        let mut pinned = self.marked_indexes(named);
        pinned.retain(|index| (1..=last).contains(index));
        let useful = self.cluster_logs.logs.iter().filter_map(|log| self.first_replaced(log)).min();
        pinned.extend(useful.into_iter().chain(self.commit_frontiers()).filter(|index| tail.contains(index)));
        columns::select(tail, count, &pinned)
    }

    /// Returns the indexes that the picture or its text points to, the most important one first.
    fn marked_indexes(&self, named: &[u64]) -> Vec<u64> {
        let deliveries = self.counterexample.iter().flat_map(|counterexample| counterexample.deliveries);
        let marked = deliveries.map(|(_, index)| index).chain(self.conflict).chain(named.iter().copied());
        let marked = marked.chain(self.differences.iter().copied());
        marked.collect::<IndexSet<u64>>().into_iter().collect()
    }

    /// Returns the indexes at which two logs have different entries. Those at which a log begins to differ come first.
    pub(super) fn find_differences(&self) -> Vec<u64> {
        if !run::is_log(self.world) {
            return Vec::new();
        }
        let unsettled = |log: &NodeLog<'_>| (log.committed + 1..=log.last).take(MAX_SEARCHED_ENTRIES);
        let mut logs = Vec::from_iter(self.cluster_logs.logs.iter().map(unsettled));
        let differs = |index: &u64| self.cluster_logs.differ_at(*index);
        let first = BTreeSet::from_iter(logs.iter_mut().filter_map(|indexes| indexes.find(differs)));
        let later = BTreeSet::from_iter(logs.into_iter().flatten());
        let all: IndexSet<u64> = first.into_iter().chain(later.into_iter().filter(differs)).collect();
        all.into_iter().collect()
    }

    /// Returns the first index at which a log has `command`, among its recent entries.
    pub fn index_of(&self, command: Command) -> Option<u64> {
        let find = |log: &NodeLog<'_>| {
            let recent = (1..=log.last).rev().take(MAX_SEARCHED_ENTRIES);
            recent.filter(|index| log.command(*index) == Some(command)).last()
        };
        self.cluster_logs.logs.iter().filter_map(find).min()
    }

    /// Returns the last committed index of each side, unless that is one of the leading no-ops.
    pub(crate) fn last_committed_indexes(&self) -> Vec<u64> {
        let first_tile = self.first_tile();
        self.committed_by_side.iter().copied().filter(|index| *index >= first_tile).collect()
    }

    /// Returns the last index of the longest log.
    pub(super) fn last_index(&self) -> u64 {
        let second_twins = self.byzantine.iter().filter_map(|node| self.world.cluster().second_summary(node));
        let last_indexes = self.cluster_logs.logs.iter().map(|log| log.last);
        last_indexes.chain(second_twins.map(|(twin, _)| twin.last)).max().unwrap_or(0)
    }

    /// Returns for each side the entry on which its progress depends, or else its last committed one.
    fn commit_frontiers(&self) -> impl Iterator<Item = u64> {
        self.cluster.sides.iter().zip(&self.committed_by_side).map(|(side, committed)| {
            let is_waiting = self.cluster_logs.among(side.nodes).any(|log| log.last > *committed);
            committed + u64::from(is_waiting)
        })
    }

    fn first_replaced(&self, log: &NodeLog<'_>) -> Option<u64> {
        let mut unconfirmed =
            (log.committed + 1..=log.last.min(self.committed_on_side_of(log.id))).take(MAX_SEARCHED_ENTRIES);
        unconfirmed.find(|index| matches!(self.cluster_logs.entry(log, *index), Some((_, EntryStatus::Superseded))))
    }

    /// Returns the first index that may be a tile. The no-ops before the first client command are stripes, except in a
    /// user-written protocol under manual delivery, as in the replay of a failure, where they may be the cause.
    pub(super) fn first_tile(&self) -> u64 {
        if self.world.scenario().protocol.source().is_some() && self.world.network().manual() {
            return 1;
        }
        let has_client_command = |index: &u64| {
            let twins = self.byzantine.iter().filter_map(|node| self.world.cluster().second_log_entry(node, *index));
            let commands = self.cluster_logs.logs.iter().filter_map(|log| log.command(*index));
            commands.chain(twins.map(|entry| entry.command)).any(|command| !command.is_noop())
        };
        let last = self.last_index();
        (1..=last).find(has_client_command).unwrap_or(last + 1)
    }
}
