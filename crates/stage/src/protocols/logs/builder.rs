//! Builds the [`Logs`] table: one row per node, one column per visible log index, and a commit line for each side of a
//! partitioned network.

mod selection;

use super::{Cell, EntryStyle, Holders, Line, List, Logs};
use crate::colour::Names;
use crate::perspective::Perspective;
use crate::protocols;
use crate::state::cluster::{Cluster, Side};
use crate::state::deliveries::delivery;
use crate::state::entry_status::{ClusterLogs, EntryStatus};
use crate::state::node_log::NodeLog;
use crate::state::origin::keeps_chosen_entries;
use crate::state::waiting::is_committed;
use consensus_engine::protocol::{Command, NodeId, NodeSet, Quorum};
use consensus_engine::scenario::Scheduler;
use consensus_engine::simulation::World;
use indexmap::IndexSet;
use selection::Columns;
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
    /// For each side, the length of the committed prefix that its nodes store.
    committed_by_side: Vec<u64>,
    /// Whether a superseded entry is sure to be replaced. A broken protocol, or one whose assumptions are violated, may
    /// commit that entry too.
    is_safe: bool,
    /// Whether retries and no-ops may be left out.
    may_collapse: bool,
}

impl<'a> LogsBuilder<'a> {
    pub fn new(perspective: &Perspective<'a>, cluster: &'a Cluster) -> LogsBuilder<'a> {
        let world = perspective.world();
        let cluster_logs = ClusterLogs::of(perspective, protocols::identity(world.scenario().protocol));
        let committed_on =
            |side| if cluster.divided() { committed_prefix(&cluster_logs, side) } else { cluster_logs.committed };
        LogsBuilder {
            world,
            cluster,
            committed_by_side: cluster.sides.iter().map(committed_on).collect(),
            cluster_logs,
            names: Names::new(world.values()),
            byzantine: if perspective.viewer().is_none() { world.byzantine_nodes() } else { NodeSet::default() },
            is_safe: keeps_chosen_entries(world),
            may_collapse: false,
        }
    }

    /// Lets retries and no-ops collapse, except under manual delivery, where each entry may matter.
    pub fn collapsing(self) -> LogsBuilder<'a> {
        LogsBuilder { may_collapse: !self.cluster.manual && self.byzantine.is_empty(), ..self }
    }

    /// Builds a table of about `capacity` columns that includes the index `focus`, or one with just the index `only`.
    pub fn build(&self, capacity: u64, only: Option<u64>, focus: Option<u64>) -> Logs {
        let columns = self.select_columns(capacity, only, focus);
        let sides = self.cluster.sides.iter().zip(&self.committed_by_side);
        let applied_counts = self.cluster_logs.logs.iter().map(|log| log.world.application(log.id).applied);
        Logs {
            lists: self.cluster.nodes.iter().map(|node| Rc::new(self.row(node.id, &columns))).collect(),
            lines: sides.map(|(side, committed)| self.commit_line(side, *committed, &columns)).collect(),
            holders: self.cluster_logs.logs.iter().filter_map(|log| self.holders(log, &columns)).collect(),
            earlier: columns.first_recent > 1,
            confirmed: applied_counts.max().unwrap_or(0),
            columns: columns.indexes,
        }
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

    fn commit_line(&self, side: &Side, committed: u64, columns: &Columns) -> Line {
        let logs = self.cluster_logs.among(side.nodes);
        let known = logs.clone().map(|log| log.committed).max().unwrap_or(0);
        let commands = logs.flat_map(|log| (committed + 1..=log.last).filter_map(|index| log.command(index)));
        // A retried command counts once.
        let waiting: IndexSet<Command> = commands.filter(|command| !command.is_noop()).collect();
        let confirmed_elsewhere = waiting.iter().filter(|command| self.is_applied(**command)).count();
        Line {
            after: columns.indexes.partition_point(|index| *index <= committed),
            known_elsewhere: self.cluster.divided() && known < committed && committed == self.cluster_logs.committed,
            waiting: waiting.len() - confirmed_elsewhere,
            confirmed_elsewhere,
            stands_still: !side.enough,
        }
    }

    fn row(&self, node: NodeId, columns: &Columns) -> List {
        let Some(log) = self.cluster_logs.log(node) else {
            let cells = vec![None; columns.indexes.len()];
            return List { node, cells, before: None, earlier: false, last_committed: None };
        };
        let committed = self.committed_on_side_of(node);
        let cells: Vec<Option<Cell>> =
            (0..columns.indexes.len()).map(|column| self.cell(log, committed, columns, column)).collect();
        let shows_committed =
            cells.iter().flatten().any(|cell| cell.position <= committed && is_drawn_as_committed(cell));
        // If all committed entries of this node have scrolled out of view, show the last one separately.
        let mut last_committed = None;
        if !columns.is_single && !shows_committed {
            let index = self.last_committed_command(log, committed.min(columns.first_recent - 1));
            last_committed = index.and_then(|index| {
                self.cluster_logs.entry(log, index).map(|(entry, status)| Cell::new(index, entry, status, &self.names))
            });
        }
        let shows_recent =
            cells.iter().flatten().any(|cell| columns.is_single || cell.position >= columns.first_recent);
        List {
            node,
            cells,
            before: (log.last > 0 && !shows_recent).then(|| log.command_count()),
            earlier: log.last > 0 && columns.indexes.first().is_none_or(|first| *first > 1),
            last_committed,
        }
    }

    /// Returns the cell of `log` in `column`. `committed` is the length of the committed prefix on the node's side.
    fn cell(&self, log: &NodeLog<'_>, committed: u64, columns: &Columns, column: usize) -> Option<Cell> {
        let index = columns.indexes[column];
        let (entry, status) = self.cluster_logs.entry(log, index)?;
        let mut cell = Cell::new(index, entry, status, &self.names);
        // An entry is struck through once its side has the entry that will replace it.
        if status == EntryStatus::Superseded && index <= committed && self.is_safe && !self.byzantine.contains(log.id) {
            cell.look = EntryStyle::Replaced;
        }
        cell.numbered =
            self.world.scenario().network.scheduler == Scheduler::Manual && !self.cluster.epoch_word.is_empty();
        cell.differs = columns.disputed[column] && log.delivered(index).is_some();
        cell.again = !entry.command.is_noop() && self.is_repeat(entry.command, committed, &columns.indexes[..=column]);
        Some(cell)
    }

    /// Returns whether the command at the last of these indexes is also committed at an earlier index.
    ///
    /// A committed duplicate is recognised by being delivered but not applied. An uncommitted one is compared with the
    /// visible committed entries.
    fn is_repeat(&self, command: Command, committed: u64, indexes: &[u64]) -> bool {
        let Some((&index, earlier)) = indexes.split_last() else { return false };
        let deliveries = |index: u64| {
            let all = self.cluster_logs.logs.iter().filter_map(move |log| delivery(log.world, log.id, index));
            all.filter(|delivery| delivery.command == command)
        };
        if index <= committed {
            return deliveries(index).next().is_some_and(|delivery| !delivery.applied);
        }
        earlier.iter().any(|earlier| *earlier <= committed && deliveries(*earlier).next().is_some())
    }

    /// Returns the replica count on which a leader's next commit depends, or `None` if the node is not counting.
    fn holders(&self, log: &NodeLog<'_>, columns: &Columns) -> Option<Holders> {
        // A new leader may not know yet that an entry is committed.
        let committed = self.committed_on_side_of(log.id);
        let next = *columns.indexes.iter().find(|index| **index > committed)?;
        let position = log.world.cluster().counted_index(log.id, next);
        let Quorum { have, need, suffices } = log.world.cluster().holders(log.id, position)?;
        Some(Holders { leader: log.id, position, have: have.len(), need, suffices })
    }
}

/// Returns the length of the committed prefix that the nodes of `side` store between them.
fn committed_prefix(cluster_logs: &ClusterLogs<'_>, side: &Side) -> u64 {
    let logs = cluster_logs.among(side.nodes);
    let known = logs.clone().map(|log| log.committed).max().unwrap_or(0);
    let has_committed_entry = |index: &u64| {
        logs.clone()
            .filter_map(|log| cluster_logs.entry(log, *index))
            .any(|(_, status)| status >= EntryStatus::Committed)
    };
    (known + 1..=cluster_logs.committed).take_while(has_committed_entry).last().unwrap_or(known)
}

/// Returns whether the entry meets the commit condition, whether or not its node has heard of that.
fn is_drawn_as_committed(cell: &Cell) -> bool {
    cell.look >= EntryStyle::Unheard
}
