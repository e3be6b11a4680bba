//! Builds the [`Overview`] of the logs: their stripes and bands, and how much each side has committed.

use super::LogsBuilder;
use crate::colour;
use crate::protocols::broadcast::orders::joins_to_next_row;
use crate::protocols::logs::Cell;
use crate::protocols::logs::overview::{CommitPoint, Fill, LogOverview, Overview, Segment, SharedScale, Stripe};
use crate::state::cluster::Side;
use crate::state::entry_status::EntryStatus;
use crate::state::node_log::NodeLog;
use crate::state::run;
use consensus_protocols::protocol::{Command, LogEntry, NodeId, Problem};
use std::rc::Rc;

/// The log of a node, or of a Byzantine node's second twin.
struct Source<'a> {
    last: u64,
    /// The last index that its owner knows to be committed.
    known: u64,
    entry: &'a dyn Fn(u64) -> Option<(LogEntry, EntryStatus)>,
    /// Works like `entry`, but is faster.
    without_status: &'a dyn Fn(u64) -> Option<LogEntry>,
}

impl Source<'_> {
    /// Returns whether the entry at `index` is committed, whether or not the log's owner knows that.
    fn is_committed(&self, index: u64) -> bool {
        index <= self.known || (self.entry)(index).is_some_and(|(_, status)| status >= EntryStatus::Committed)
    }

    /// Returns the last index up to `until` whose entry is committed. The committed entries are a prefix of the log.
    fn last_committed(&self, until: u64) -> u64 {
        let (mut low, mut high) = (self.known.min(until), self.last.min(until));
        while low < high {
            let middle = high - (high - low) / 2;
            if self.is_committed(middle) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        low
    }
}

impl LogsBuilder<'_> {
    /// Describes all entries outside `columns`. `capacity` is the number of columns that tiles and stripes share.
    pub fn overview(&self, columns: &[u64], capacity: u64) -> Overview {
        let outline = Overview::around(columns, self.last_index(), self.cluster_logs.committed, capacity);
        self.fill(outline, columns, capacity)
    }

    /// Returns the columns and the overview on a scale that the logs of other runs share.
    pub fn to_scale(&self, scale: SharedScale, capacity: u64) -> (Vec<u64>, Overview) {
        let columns = if scale.has_tiles { Vec::from_iter(1..=self.last_index()) } else { Vec::new() };
        let outline = Overview::to_scale(scale, self.last_index(), self.cluster_logs.committed, capacity);
        let overview = self.fill(outline, &columns, capacity);
        (columns, overview)
    }

    fn fill(&self, outline: Overview, columns: &[u64], capacity: u64) -> Overview {
        let striped = outline.segments.iter().flat_map(|segment| segment.first..=segment.last);
        let mut described: Vec<u64> = striped.rev().take((capacity as usize).saturating_sub(columns.len())).collect();
        described.reverse();
        let read = |source: Source<'_>| self.read(&source, &outline.segments, &described);

        let mut logs = Vec::new();
        for node in &self.cluster.nodes {
            let Some(log) = self.cluster_logs.log(node.id) else {
                logs.push(read(Source { last: 0, known: 0, entry: &|_| None, without_status: &|_| None }));
                continue;
            };
            let entry = &|index| self.cluster_logs.entry(log, index);
            let overview =
                read(Source { last: log.last, known: log.committed, entry, without_status: &|at| log.entry(at) });
            logs.push(LogOverview { behind: self.lag(log), ..overview });
        }
        // While all nodes deliver in one order, the columns connect the messages.
        if run::problem(self.world) == Problem::Broadcast && self.conflict.is_some() {
            self.add_joins(&mut logs, columns);
        }
        let second_twin = |node: NodeId| {
            let (twin, _) = self.world.cluster().second_summary(node)?;
            let entry = &|index| self.cluster_logs.second_twin_entry(node, &twin, index);
            let without_status = &|index| self.world.cluster().second_log_entry(node, index);
            let known = twin.committed.min(self.world.max_delivered_index());
            Some((node, Rc::new(read(Source { last: twin.last, known, entry, without_status }))))
        };
        let sides = self.cluster.sides.iter().zip(&self.committed_by_side);
        Overview {
            logs: logs.into_iter().map(Rc::new).collect(),
            second_twins: self.byzantine.iter().filter_map(second_twin).collect(),
            commit_points: sides.map(|(side, committed)| self.commit_point(side, *committed)).collect(),
            conflict: self.conflict,
            counterexample: self.counterexample.clone(),
            ..outline
        }
    }

    /// Reads what a log has in the segments, and its entries at the `described` indexes.
    fn read(&self, source: &Source<'_>, segments: &[Segment], described: &[u64]) -> LogOverview {
        let stripe = |index: u64| {
            let LogEntry { command, epoch, .. } = (source.without_status)(index)?;
            Some(Stripe {
                colour: colour::colour(command, self.world.values()),
                epoch,
                is_committed: source.is_committed(index),
            })
        };
        let fill = |segment: &Segment| {
            let count_up_to = |index: u64| (index.min(segment.last) + 1).saturating_sub(segment.first);
            if segment.is_band {
                let agreed = self.before_conflict(source.last_committed(segment.last));
                Fill::Band { agreed: count_up_to(agreed), stored: count_up_to(source.last) }
            } else {
                Fill::Stripes((segment.first..=segment.last).map(stripe).collect())
            }
        };
        let cell =
            |index: &u64| (source.entry)(*index).map(|(entry, status)| Cell::new(*index, entry, status, &self.names));
        LogOverview {
            fills: segments.iter().map(fill).collect(),
            described: described.iter().filter_map(cell).collect(),
            known: source.known,
            ..LogOverview::default()
        }
    }

    /// Returns `index`, or the index before the first conflict if that is lower.
    fn before_conflict(&self, index: u64) -> u64 {
        self.conflict.map_or(index, |conflict| index.min(conflict - 1))
    }

    fn lag(&self, log: &NodeLog<'_>) -> u64 {
        let committed = if run::is_log(self.world) { self.committed_on_side_of(log.id) } else { self.last_index() };
        committed.saturating_sub(log.last)
    }

    fn commit_point(&self, side: &Side, committed: u64) -> CommitPoint {
        let index = self.before_conflict(committed);
        let logs = self.cluster_logs.among(side.nodes).filter(|log| log.last >= index);
        let best_informed = logs.max_by_key(|log| log.committed);
        CommitPoint { index, commands: best_informed.map(|log| log.commands_up_to(index)) }
    }

    fn add_joins(&self, logs: &mut [LogOverview], columns: &[u64]) {
        let row = |node| columns.iter().map_while(|index| self.cluster_logs.log(node)?.command(*index)).collect();
        let rows: Vec<Vec<Command>> = run::nodes(self.world).map(row).collect();
        for (node, log) in run::nodes(self.world).zip(logs) {
            log.joins = joins_to_next_row(node, self.cluster, &rows, &self.names);
        }
    }
}
