//! Selects the log indexes that get a column: a [`Window`] on the logs' tail, or collapsed logs if it hides too much.

use super::{LogsBuilder, MAX_SEARCHED_ENTRIES};
use crate::protocols::logs::collapse;
use crate::protocols::logs::columns::Window;
use crate::state::cluster::Side;
use indexmap::IndexMap;

/// The maximum number of waiting commands that keep a column on a side without a quorum.
const MAX_STRANDED: usize = 3;

/// The indexes that are shown.
pub struct Columns {
    pub indexes: Vec<u64>,
    /// The first index of the logs' visible tail. Columns before it are *pinned*: kept visible although they are older.
    pub first_recent: u64,
    /// Whether the caller has asked for a single index.
    pub is_single: bool,
    /// For each column, whether two nodes have delivered different commands there.
    pub disputed: Vec<bool>,
}

impl LogsBuilder<'_> {
    pub(super) fn select_columns(&self, capacity: u64, only: Option<u64>, focus: Option<u64>) -> Columns {
        let window = self.window(capacity, focus);
        let mut first_recent = window.first;
        let indexes = if let Some(index) = only {
            vec![index]
        } else if let Some(collapsed) = self.collapsed_indexes(&window, capacity, focus) {
            first_recent = collapsed[0];
            collapsed
        } else {
            self.indexes(window)
        };
        let disputed = indexes.iter().map(|index| self.cluster_logs.is_disputed(*index)).collect();
        Columns { indexes, first_recent, is_single: only.is_some(), disputed }
    }

    /// Returns the indexes of the collapsed logs, or `None` if `window` is shown as it is.
    fn collapsed_indexes(&self, window: &Window, capacity: u64, focus: Option<u64>) -> Option<Vec<u64>> {
        if !self.may_collapse {
            return None;
        }
        let last = self.last_index();
        let stranded = self.stranded_indexes();
        let hides_too_much = collapse::is_needed(&self.cluster_logs, window.first..=last)
            || stranded.iter().any(|index| !window.shows(*index));
        hides_too_much
            .then(|| collapse::indexes(&self.cluster_logs, last, capacity, &self.by_priority(focus, &stranded)))
    }

    /// Returns the last index of the longest log.
    fn last_index(&self) -> u64 {
        let second_twins = self.byzantine.iter().filter_map(|node| self.world.cluster().second_summary(node));
        let last_indexes = self.cluster_logs.logs.iter().map(|log| log.last);
        last_indexes.chain(second_twins.map(|(twin, _)| twin.last)).max().unwrap_or(0)
    }

    /// Returns each side's last committed command and, in an undivided cluster, the entry after the commit line.
    fn important_indexes(&self) -> Vec<u64> {
        let last = self.last_index();
        let last_command = |(side, committed): (&Side, &u64)| {
            self.cluster_logs.among(side.nodes).filter_map(|log| self.last_committed_command(log, *committed)).max()
        };
        let sides = self.cluster.sides.iter().zip(&self.committed_by_side);
        let mut keep_visible: Vec<u64> = sides.filter_map(last_command).collect();
        // Progress depends on the entry after the commit line.
        if let [committed] = self.committed_by_side[..]
            && committed < last
        {
            keep_visible.push(committed + 1);
        }
        keep_visible
    }

    /// Returns the indexes of the commands that wait on the sides without a quorum, the newest command first. If all
    /// commands of a side are committed elsewhere, it contributes the first of those stale duplicates.
    fn stranded_indexes(&self) -> Vec<u64> {
        if !self.cluster.divided() {
            return Vec::new();
        }
        let mut indexes = Vec::new();
        for (side, committed) in self.cluster.sides.iter().zip(&self.committed_by_side).filter(|(side, _)| !side.enough)
        {
            let mut first_indexes = IndexMap::new();
            for log in self.cluster_logs.among(side.nodes) {
                for index in (committed + 1..=log.last).take(MAX_SEARCHED_ENTRIES) {
                    if let Some(command) = log.command(index).filter(|command| !command.is_noop()) {
                        first_indexes.entry(command).or_insert(index);
                    }
                }
            }
            let waiting = first_indexes.iter().rev().filter(|(command, _)| !self.is_applied(**command));
            let mut shown: Vec<u64> = waiting.take(MAX_STRANDED).map(|(_, index)| *index).collect();
            if shown.is_empty() {
                shown.extend(first_indexes.values().next());
            }
            indexes.extend(shown);
        }
        indexes
    }

    /// Returns the indexes that collapsed logs should show, the most important first.
    fn by_priority(&self, focus: Option<u64>, stranded: &[u64]) -> Vec<u64> {
        let logs = &self.cluster_logs;
        let mut important = self.important_indexes();
        important.retain(|index| !collapse::is_redundant(logs, *index));

        let mut indexes = Vec::from_iter(focus);
        indexes.extend(important.iter().filter(|index| **index <= logs.committed).max());
        indexes.extend(Some(self.last_index()).filter(|last| !collapse::is_redundant(logs, *last)));
        indexes.extend(stranded.first());
        indexes.extend(collapse::newest_proposals(logs).map(|[first, _]| first));
        indexes.extend(important);
        indexes.extend(stranded);
        indexes
    }

    /// Chooses the visible tail of the logs, and the older indexes to pin.
    fn window(&self, capacity: u64, focus: Option<u64>) -> Window {
        let last = self.last_index();
        let mut keep_visible = self.important_indexes();
        let window = Window::of(last, capacity, &keep_visible);
        match focus {
            Some(focus) if !window.shows(focus) => {
                // Only two indexes can be pinned, so drop all but one to make room for the focus.
                keep_visible.truncate(1);
                keep_visible.push(focus);
                Window::of(last, capacity, &keep_visible)
            }
            _ => window,
        }
    }

    fn indexes(&self, Window { first, pinned }: Window) -> Vec<u64> {
        let has_client_command = |index: u64| {
            let twin_entries =
                self.byzantine.iter().filter_map(|node| self.world.cluster().second_log_entry(node, index));
            let entries = self.cluster_logs.logs.iter().filter_map(|log| log.entry(index));
            entries.chain(twin_entries).any(|entry| !entry.command.is_noop())
        };
        // Hide the no-ops before the first client command. The exception is a user-written protocol under manual
        // delivery, as in the replay of a failure, where the no-ops may be the cause.
        let shows_noops = self.world.scenario().protocol.source().is_some() && self.world.network().manual();
        let hides_leading_noops = first == 1 && !shows_noops;
        let recent = (first..=self.last_index()).skip_while(|index| hides_leading_noops && !has_client_command(*index));
        pinned.into_iter().chain(recent).collect()
    }
}
