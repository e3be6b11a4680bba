//! Builds the [`Logs`] table: one row per node, one column per visible log index, and a commit line for each side of a
//! partitioned network.

mod selection;
mod stripes;

use super::{Cell, EntryStyle, Holders, Line, List, Logs, Progress};
use crate::colour::Names;
use crate::perspective::Perspective;
use crate::protocols;
use crate::protocols::broadcast::counterexample::Counterexample;
use crate::state::cluster::{Cluster, Node, Side};
use crate::state::deliveries::delivery;
use crate::state::entry_status::{ClusterLogs, EntryStatus, Identity};
use crate::state::node_log::NodeLog;
use crate::state::origin::keeps_chosen_entries;
use crate::state::run;
use crate::state::waiting::is_committed;
use consensus_protocols::protocol::{Command, Datum, NodeId, NodeSet, Problem, Quorum};
use consensus_simulation::scenario::Scheduler;
use consensus_simulation::simulation::World;
use indexmap::IndexSet;
use std::rc::Rc;

/// The maximum number of entries that are searched for a node's last committed command.
const MAX_SEARCHED_ENTRIES: usize = 100;

pub struct LogsBuilder<'a> {
    world: &'a World,
    cluster: &'a Cluster,
    cluster_logs: ClusterLogs<'a>,
    names: Names<'a>,
    /// The Byzantine nodes. Each runs as two twins, and the second twin's log must fit into the columns too.
    byzantine: NodeSet,
    /// For each side, the last index that one of its nodes knows to be committed.
    committed_by_side: Vec<u64>,
    /// Whether a superseded entry is sure to be replaced. A broken protocol, or one whose assumptions are violated, may
    /// commit that entry too.
    is_safe: bool,
    /// The first index at which two nodes have delivered different commands.
    conflict: Option<u64>,
    /// The deliveries that show which order a broadcast does not keep.
    counterexample: Option<Counterexample>,
    /// The indexes at which two logs have different entries.
    differences: Vec<u64>,
}

impl<'a> LogsBuilder<'a> {
    pub fn new(perspective: &Perspective<'a>, cluster: &'a Cluster) -> LogsBuilder<'a> {
        let world = perspective.world();
        let cluster_logs = ClusterLogs::of(perspective, protocols::identity(world.scenario().protocol));
        let known_on = |side: &Side| cluster_logs.among(side.nodes).map(|log| log.committed).max().unwrap_or(0);
        let committed_on = |side| if cluster.divided() { known_on(side) } else { cluster_logs.committed };
        // Most broadcasts may deliver in different orders without violating a property.
        let may_conflict = world.monitor().violated().is_some() || run::problem(world) == Problem::Broadcast;
        let searched = if may_conflict { cluster_logs.committed } else { 0 };
        let conflict = (1..=searched).find(|index| cluster_logs.is_disputed(*index));
        let may_have_counterexample = conflict.is_some() && perspective.viewer().is_none();
        let builder = LogsBuilder {
            world,
            cluster,
            committed_by_side: cluster.sides.iter().map(committed_on).collect(),
            conflict,
            counterexample: if may_have_counterexample { Counterexample::of(world) } else { None },
            cluster_logs,
            names: Names::new(world.values()),
            byzantine: if perspective.viewer().is_none() { world.byzantine_nodes() } else { NodeSet::default() },
            is_safe: keeps_chosen_entries(world),
            differences: Vec::new(),
        };
        LogsBuilder { differences: builder.find_differences(), ..builder }
    }

    /// Builds the table with a column for each of these indexes, which are in ascending order.
    pub fn build(&self, columns: Vec<u64>) -> Logs {
        let disputed: Vec<bool> = columns.iter().map(|index| self.cluster_logs.is_disputed(*index)).collect();
        // The newest columns are consecutive. Those before them are pinned.
        let recent = columns.chunk_by(|one, next| one + 1 == *next).next_back();
        let first_recent = recent.map_or(1, |indexes| indexes[0]);
        let row = |node: &Node| Rc::new(self.row(node.id, &columns, &disputed, first_recent));
        let sides = self.cluster.sides.iter().zip(&self.committed_by_side);
        let applied_counts = self.cluster_logs.logs.iter().map(|log| log.world.application(log.id).applied);
        Logs {
            lists: self.cluster.nodes.iter().map(row).collect(),
            lines: sides.map(|(side, committed)| self.commit_line(side, *committed, &columns)).collect(),
            holders: self.cluster_logs.logs.iter().filter_map(|log| self.holders(log)).collect(),
            progress: self.progress(),
            differences: self.differences.len(),
            has_terms: protocols::identity(self.world.scenario().protocol) == Identity::EpochAndCommand,
            earlier: !columns.is_empty() && first_recent > self.first_tile(),
            confirmed: applied_counts.max().unwrap_or(0),
            columns,
        }
    }

    /// Returns what the newest leader believes about the logs of its followers, if its protocol tells that.
    fn progress(&self) -> Vec<Progress> {
        let epoch = |log: &&NodeLog<'_>| log.world.leadership(log.id).map(|leadership| leadership.epoch);
        let Some(leader) = self.cluster_logs.logs.iter().max_by_key(epoch) else { return Vec::new() };
        let data = leader.world.cluster().data(leader.id);
        let variable = |name: &str| data.iter().find(|(other, _)| *other == name).map(|(_, datum)| datum);
        let (Some(Datum::Positions(matched)), Some(Datum::Positions(next))) =
            (variable("matchIndex[]"), variable("nextIndex[]"))
        else {
            return Vec::new();
        };
        let pairs = matched.iter().zip(next);
        pairs
            .map(|(&(follower, match_index), &(_, next_index))| Progress { follower, match_index, next_index })
            .collect()
    }

    /// Returns whether a command has been applied, as far as the viewer knows.
    fn is_applied(&self, command: Command) -> bool {
        match self.cluster.perspective {
            None => is_committed(self.world, command),
            Some(_) => self.cluster_logs.logs.iter().any(|log| log.world.application(log.id).knows(command)),
        }
    }

    /// Returns the index of the last committed client command in `log`, at or before `until`.
    fn last_committed_command(&self, log: &NodeLog<'_>, until: u64) -> Option<u64> {
        let is_committed_command = |index: &u64| {
            let entry = self.cluster_logs.entry(log, *index);
            entry.is_some_and(|(entry, status)| !entry.command.is_noop() && status >= EntryStatus::Committed)
        };
        (1..=until.min(log.last)).rev().take(MAX_SEARCHED_ENTRIES).find(is_committed_command)
    }

    fn committed_on_side_of(&self, node: NodeId) -> u64 {
        let side = self.cluster.sides.iter().position(|side| side.nodes.contains(node));
        self.committed_by_side[side.unwrap_or(0)]
    }

    fn commit_line(&self, side: &Side, committed: u64, columns: &[u64]) -> Line {
        let logs = self.cluster_logs.among(side.nodes);
        let commands = logs.flat_map(|log| (committed + 1..=log.last).filter_map(|index| log.command(index)));
        // A retried command counts once.
        let waiting: IndexSet<Command> = commands.filter(|command| !command.is_noop()).collect();
        let confirmed_elsewhere = waiting.iter().filter(|command| self.is_applied(**command)).count();
        Line {
            after: columns.partition_point(|index| *index <= committed),
            known_elsewhere: false,
            waiting: waiting.len() - confirmed_elsewhere,
            confirmed_elsewhere,
            stands_still: !side.enough,
        }
    }

    /// `disputed` says for each column whether two nodes have delivered different commands there.
    fn row(&self, node: NodeId, columns: &[u64], disputed: &[bool], first_recent: u64) -> List {
        let Some(log) = self.cluster_logs.log(node) else {
            return List { node, cells: vec![None; columns.len()], before: None, earlier: false, last_committed: None };
        };
        let committed = self.committed_on_side_of(node);
        let cell = |(index, is_disputed): (&u64, &bool)| self.cell(log, *index, *is_disputed);
        let cells: Vec<Option<Cell>> = columns.iter().zip(disputed).map(cell).collect();
        let shows_committed =
            cells.iter().flatten().any(|cell| cell.position <= committed && cell.style >= EntryStyle::Unheard);
        let last_committed =
            if shows_committed { None } else { self.last_committed_command(log, committed.min(first_recent - 1)) };
        List {
            node,
            cells,
            before: (1..first_recent).contains(&log.last).then(|| log.commands_up_to(log.last)),
            earlier: log.last > 0 && columns.first().is_none_or(|first| *first > 1),
            last_committed: last_committed.and_then(|index| self.cell(log, index, false)),
        }
    }

    /// Returns the cell for the entry that twin 0 or 1 of a node has at `index`.
    pub fn cell_of(&self, node: NodeId, twin: usize, index: u64) -> Option<Cell> {
        if twin == 0 {
            return self.cell(self.cluster_logs.log(node)?, index, self.cluster_logs.is_disputed(index));
        }
        let (summary, _) = self.world.cluster().second_summary(node)?;
        let (entry, status) = self.cluster_logs.second_twin_entry(node, &summary, index)?;
        Some(Cell::new(index, entry, status, &self.names))
    }

    fn cell(&self, log: &NodeLog<'_>, index: u64, is_disputed: bool) -> Option<Cell> {
        let (entry, status) = self.cluster_logs.entry(log, index)?;
        let committed = self.committed_on_side_of(log.id);
        let mut cell = Cell::new(index, entry, status, &self.names);
        // An entry is struck through once its side has the entry that will replace it.
        if status == EntryStatus::Superseded && index <= committed && self.is_safe && !self.byzantine.contains(log.id) {
            cell.style = EntryStyle::Replaced;
        }
        cell.numbered =
            self.world.scenario().network.scheduler == Scheduler::Manual && !self.cluster.epoch_word.is_empty();
        cell.differs = is_disputed && log.delivered(index).is_some();
        cell.again = !entry.command.is_noop() && self.is_repeat(log, entry.command, index);
        Some(cell)
    }

    /// Returns whether the `command` that `log` has at `index` is also at an earlier index: among the log's own
    /// uncommitted entries, or committed as far as the node's side knows.
    fn is_repeat(&self, log: &NodeLog<'_>, command: Command, index: u64) -> bool {
        let mut side_logs = self.cluster_logs.among(self.cluster.side(log.id).nodes);
        let committed = self.committed_on_side_of(log.id);
        if index <= committed {
            // A committed duplicate is delivered, but not applied.
            let mut deliveries = side_logs.filter_map(|log| delivery(log.world, log.id, index));
            return deliveries.find(|delivery| delivery.command == command).is_some_and(|delivery| !delivery.applied);
        }
        let mut uncommitted = (committed + 1..index).take(MAX_SEARCHED_ENTRIES);
        uncommitted.any(|earlier| log.command(earlier) == Some(command))
            || side_logs.any(|log| log.world.application(log.id).knows(command))
    }

    /// Returns the replica count on which a leader's next commit depends, or `None` if the node is not counting.
    fn holders(&self, log: &NodeLog<'_>) -> Option<Holders> {
        // A new leader may not know yet that an entry is committed.
        let next = self.committed_on_side_of(log.id) + 1;
        if next > self.last_index() {
            return None;
        }
        let position = log.world.cluster().counted_index(log.id, next);
        let Quorum { have, need, suffices } = log.world.cluster().holders(log.id, position)?;
        Some(Holders { leader: log.id, position, have: have.len(), need, suffices })
    }
}
