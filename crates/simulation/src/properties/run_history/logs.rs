//! The logs of all nodes, their leaders, and what is committed.
//!
//! A protocol states a fact about a log when the fact is true on the disk. A log that a snapshot has cut keeps its
//! place in the [`LogTree`]: the entry at the cut is known, since it stood in the node's own log or is the committed
//! one.

use super::log_tree::{EntryId, LogTree, ROOT, TreeLog};
use super::primaries::Primaries;
use crate::properties::history::{Entry, LogHistory, PrimaryHistory};
use consensus_protocols::persistent_map::PersistentMap;
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::{Command, NodeId};

/// The log of one node.
#[derive(Clone, Copy, Debug)]
pub struct NodeLog {
    /// The last entry; `None` if a snapshot has left it unknown.
    pub id: Option<EntryId>,
    /// The position of the last entry.
    pub last: u64,
    /// A snapshot holds everything up to this position.
    pub base: u64,
    /// The last cut by a snapshot whose entry is known, for a restart from the same disk.
    cut: Option<(u64, EntryId)>,
    /// The node's epoch.
    pub epoch: u64,
    /// The epoch that it leads.
    pub leads: Option<u64>,
}

const EMPTY: NodeLog = NodeLog { id: Some(ROOT), last: 0, base: 0, cut: None, epoch: 0, leads: None };

/// A leader and its log when it was elected, if that is known.
#[derive(Clone, Copy, Debug)]
struct Leader {
    node: NodeId,
    log: Option<EntryId>,
}

/// All logs.
#[derive(Clone, Debug)]
pub struct Logs {
    pub tree: LogTree,
    nodes: Vec<NodeLog>,
    /// The first leader of each epoch.
    leaders: PersistentMap<u64, Leader>,
    /// The committed entry of each position.
    committed: PersistentVec<EntryId>,
    /// Pairs of a position and an epoch: in epochs up to this one, the log was committed up to the position. Both ascend.
    committed_in: PersistentVec<(u64, u64)>,
    /// Recorded where primary order is watched.
    pub primaries: Primaries,
}

impl Logs {
    /// Creates the history of `nodes` nodes with empty logs.
    pub fn new(nodes: usize) -> Self {
        Logs {
            tree: LogTree::new(),
            nodes: vec![EMPTY; nodes],
            leaders: PersistentMap::default(),
            committed: PersistentVec::default(),
            committed_in: PersistentVec::default(),
            primaries: Primaries::new(nodes),
        }
    }

    /// Returns what is known of the log of `node`.
    pub fn node(&self, node: NodeId) -> &NodeLog {
        &self.nodes[node.index()]
    }

    /// Returns the log of `node`, unless a snapshot has left it unknown.
    pub fn log(&self, node: NodeId) -> Option<TreeLog<'_>> {
        self.node(node).id.map(|id| self.tree.log(id))
    }

    /// Returns the first node whose log has the entry `id` after its snapshot.
    pub fn holder(&self, id: EntryId) -> Option<NodeId> {
        let position = u64::from(self.tree.entry(id).position);
        let holds = |log: &NodeLog| position > log.base && log.id.is_some_and(|last| self.tree.has(last, id));
        self.nodes.iter().position(holds).map(|node| NodeId(node as u8))
    }

    /// Returns the highest epoch in which the entry at `position` was committed.
    pub fn committed_in(&self, position: u64) -> u64 {
        self.committed_in.iter().find(|(last, _)| *last >= position).map_or(0, |(_, epoch)| *epoch)
    }

    /// Returns the committed log, each entry with the epoch in which it was committed.
    pub fn committed_with_epochs(&self) -> Vec<(Entry, u64)> {
        let mut epochs = self.committed_in.iter().peekable();
        let entry = |(position, id): (u64, &EntryId)| {
            while epochs.next_if(|(last, _)| *last < position).is_some() {}
            let entry = self.tree.entry(*id);
            ((entry.epoch, entry.command), epochs.peek().map_or(0, |(_, epoch)| *epoch))
        };
        (1..).zip(self.committed.iter()).map(entry).collect()
    }

    /// Returns the first leader of each epoch, with its log when it was elected.
    pub fn leaders(&self) -> impl Iterator<Item = (u64, NodeId, Option<TreeLog<'_>>)> {
        self.leaders.iter().map(|(epoch, leader)| (*epoch, leader.node, leader.log.map(|id| self.tree.log(id))))
    }

    /// Records that `node` writes an entry at `position`; entries after it stay. Returns whether the log has an entry
    /// now that it did not have before and that has rivals.
    #[inline]
    pub fn write(&mut self, node: NodeId, position: u64, epoch: u64, command: Command) -> bool {
        let log = self.nodes[node.index()];
        if position <= log.base {
            return false;
        }
        if position <= log.last {
            return self.overwrite(node, position, epoch, command);
        }
        let follows = position - 1 == log.last;
        let before = if follows { log.id } else { self.known(node, position - 1) };
        let id = before.map(|before| self.tree.child(before, epoch, command));
        let log = &mut self.nodes[node.index()];
        if !follows {
            log.base = position - 1;
        }
        (log.id, log.last) = (id, position);
        id.is_some_and(|id| self.tree.entry(id).has_rivals)
    }

    fn overwrite(&mut self, node: NodeId, position: u64, epoch: u64, command: Command) -> bool {
        let Some(last) = self.node(node).id else { return false };
        let old = self.tree.at(last, position);
        let mut id = self.tree.child(self.tree.parent(old), epoch, command);
        if id == old {
            return false;
        }
        let mut has_rivals = self.tree.entry(id).has_rivals;
        for later in self.tree.after(last, position) {
            let (epoch, command) = (self.tree.entry(later).epoch, self.tree.entry(later).command);
            id = self.tree.child(id, epoch, command);
            has_rivals |= self.tree.entry(id).has_rivals;
        }
        self.nodes[node.index()].id = Some(id);
        has_rivals
    }

    /// Records that `node` deletes its entries from `from` on. Returns the first position that is deleted, if any is.
    pub fn truncate(&mut self, node: NodeId, from: u64) -> Option<u64> {
        let log = *self.node(node);
        if from > log.last {
            return None;
        }
        let from = from.max(log.base.saturating_add(1));
        let id = log.id.map(|id| self.tree.at(id, from - 1));
        let log = &mut self.nodes[node.index()];
        (log.id, log.last) = (id, from - 1);
        Some(from)
    }

    /// Records that a snapshot of `node` holds everything up to `position`.
    pub fn compact(&mut self, node: NodeId, position: u64) {
        let log = *self.node(node);
        let own = log.id.and_then(|id| (log.base..=log.last).contains(&position).then(|| self.tree.at(id, position)));
        // A snapshot of another node replaces the entry at its position. If entries follow there, it agrees with the
        // log.
        let cut = if position < log.last { own } else { self.known(node, position).or(own) };
        let log = &mut self.nodes[node.index()];
        log.base = log.base.max(position);
        log.cut = cut.map(|id| (position, id)).or(log.cut);
        if position >= log.last {
            (log.id, log.last) = (cut, position);
        }
    }

    /// Returns the entry at `position`, beyond the end of the node's log: from its own cut, or the committed one.
    fn known(&self, node: NodeId, position: u64) -> Option<EntryId> {
        let cut = self.node(node).cut.filter(|(at, _)| *at == position).map(|(_, id)| id);
        cut.or_else(|| self.committed.get(usize::try_from(position).ok()?.checked_sub(1)?).copied())
    }

    /// Records that `node` knows its log up to `position` to be committed. Returns the committed log if it has grown.
    #[inline]
    pub fn commit(&mut self, node: NodeId, position: u64) -> Option<EntryId> {
        let log = *self.node(node);
        let known = self.committed.len() as u64;
        let position = position.min(log.last);
        let last = if position > known && log.base <= known { log.id? } else { return None };
        let newest = self.tree.at(last, position);
        self.tree.after(newest, known).into_iter().for_each(|id| self.committed.push(id));
        let epoch = self.committed_in.last().map_or(log.epoch, |(_, epoch)| log.epoch.max(*epoch));
        match self.committed_in.last_mut() {
            Some((last, same)) if *same == epoch => *last = position,
            _ => self.committed_in.push((position, epoch)),
        }
        Some(newest)
    }

    /// Records that `node` enters `epoch`.
    pub fn enter(&mut self, node: NodeId, epoch: u64) {
        let log = &mut self.nodes[node.index()];
        log.epoch = epoch;
        log.leads = log.leads.filter(|leads| *leads >= epoch);
    }

    /// Records that `node` leads `epoch` from now on.
    pub fn lead(&mut self, node: NodeId, epoch: u64) {
        let log = &mut self.nodes[node.index()];
        log.leads = Some(epoch);
        self.leaders.entry(epoch, Leader { node, log: log.id });
    }

    /// Records that `node` does not lead any more; its disk stays as it is.
    pub fn step_down(&mut self, node: NodeId) {
        self.nodes[node.index()].leads = None;
    }

    /// Records that `node` starts again. It states the facts about its log again.
    pub fn restart(&mut self, node: NodeId, disk_lost: bool) {
        let log = &mut self.nodes[node.index()];
        *log = NodeLog { cut: if disk_lost { None } else { log.cut }, ..EMPTY };
        self.primaries.restart(node);
    }
}

impl LogHistory for Logs {
    type Log<'a> = TreeLog<'a>;

    fn leader(&self, epoch: u64) -> Option<NodeId> {
        self.leaders.get(&epoch).map(|leader| leader.node)
    }

    fn leaders_after(&self, epoch: u64) -> impl Iterator<Item = (u64, NodeId, TreeLog<'_>)> {
        let later = self.leaders.from(epoch).filter(move |(other, _)| **other != epoch);
        later.filter_map(|(epoch, leader)| Some((*epoch, leader.node, self.tree.log(leader.log?))))
    }

    fn committed(&self, position: u64) -> TreeLog<'_> {
        let last = position.min(self.committed.len() as u64).checked_sub(1);
        self.tree.log(last.map_or(ROOT, |last| self.committed[last as usize]))
    }

    fn committed_before(&self, epoch: u64) -> TreeLog<'_> {
        let earlier = self.committed_in.iter().rev().find(|(_, committed_in)| *committed_in < epoch);
        self.committed(earlier.map_or(0, |(position, _)| *position))
    }
}

impl PrimaryHistory for Logs {
    fn broadcast(&self, epoch: u64, number: u64) -> Option<Command> {
        self.primaries.broadcasts.get(&(epoch, number)).copied()
    }

    fn last_delivered_epoch(&self, node: NodeId) -> u64 {
        self.primaries.progress(node).epoch
    }

    fn delivered_of_epoch(&self, node: NodeId, epoch: u64) -> u64 {
        self.primaries.progress(node).delivered(epoch)
    }

    /// Epochs ascend along a log, so that bisection finds the last transaction.
    fn committed_of_epochs_before(&self, epoch: u64) -> TreeLog<'_> {
        self.committed(self.committed.partition_point(|id| self.tree.entry(*id).epoch < epoch) as u64)
    }

    fn primaries_after(&self, epoch: u64) -> impl Iterator<Item = (u64, TreeLog<'_>)> {
        let later = self.primaries.first_broadcasts.from(epoch).filter(move |(other, _)| **other != epoch);
        later.map(|(epoch, (_, delivered))| (*epoch, self.tree.log(*delivered)))
    }
}
