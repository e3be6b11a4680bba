//! Records each node's log, each epoch's leader and the committed log, so that properties such as Leader Completeness
//! can be checked. An *epoch* is a term or view, and a *position* is a log index.
//!
//! A protocol reports a change to its log once the change is on disk. A compacted log remains a full path in the
//! [`LogTree`], because the last entry of its snapshot is found in the node's own log or in the committed log.

use super::log_tree::{EntryId, LogTree, ROOT, TreeLog};
use super::primaries::Primaries;
use crate::properties::history::{Entry, LogHistory, PrimaryHistory};
use consensus_protocols::persistent_map::PersistentMap;
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::{Command, NodeId};

/// The log of one node.
#[derive(Clone, Copy, Debug)]
pub(crate) struct NodeLog {
    /// The last entry; `None` if a snapshot has left it unknown.
    pub id: Option<EntryId>,
    /// The position of the last entry.
    pub last: u64,
    /// A snapshot holds everything up to this position.
    pub snapshot_position: u64,
    /// The position and id of the last entry in the latest snapshot for which that entry is known. It survives a
    /// restart unless the disk is lost.
    snapshot_end: Option<(u64, EntryId)>,
    /// The node's epoch.
    pub epoch: u64,
    /// The epoch in which the node is leader, if it currently is one.
    pub leader_epoch: Option<u64>,
}

const EMPTY: NodeLog =
    NodeLog { id: Some(ROOT), last: 0, snapshot_position: 0, snapshot_end: None, epoch: 0, leader_epoch: None };

/// A leader and its log when it was elected, if that is known.
#[derive(Clone, Copy, Debug)]
struct Leader {
    node: NodeId,
    log: Option<EntryId>,
}

/// By the end of `epoch`, the log was committed up to `position`.
#[derive(Clone, Copy, Debug)]
struct CommitMark {
    position: u64,
    epoch: u64,
}

/// The history of logs, leaders and commits in a run.
#[derive(Clone, Debug)]
pub(crate) struct Logs {
    pub tree: LogTree,
    nodes: Vec<NodeLog>,
    /// The first leader of each epoch.
    leaders: PersistentMap<u64, Leader>,
    /// The committed entry of each position.
    committed: PersistentVec<EntryId>,
    /// Ascending in both epoch and position. The last mark covers all of `committed`.
    commit_marks: PersistentVec<CommitMark>,
    /// Updated only while Zab's primary order is being checked.
    pub primaries: Primaries,
}

impl Logs {
    /// Creates the history of `nodes` nodes with empty logs.
    pub(crate) fn new(nodes: usize) -> Self {
        Logs {
            tree: LogTree::new(),
            nodes: vec![EMPTY; nodes],
            leaders: PersistentMap::default(),
            committed: PersistentVec::default(),
            commit_marks: PersistentVec::default(),
            primaries: Primaries::new(nodes),
        }
    }

    /// Returns what is known of the log of `node`.
    pub(crate) fn node(&self, node: NodeId) -> &NodeLog {
        &self.nodes[node.index()]
    }

    /// Returns the log of `node`, unless a snapshot has left it unknown.
    pub(crate) fn log(&self, node: NodeId) -> Option<TreeLog<'_>> {
        self.node(node).id.map(|id| self.tree.log(id))
    }

    /// Returns the first node whose log has the entry `id` after its snapshot.
    pub(crate) fn holder(&self, id: EntryId) -> Option<NodeId> {
        let position = u64::from(self.tree.entry(id).position);
        let holds =
            |log: &NodeLog| position > log.snapshot_position && log.id.is_some_and(|last| self.tree.contains(last, id));
        self.nodes.iter().position(holds).map(|node| NodeId(node as u8))
    }

    /// Returns the highest epoch in which the entry at `position` was committed.
    pub(crate) fn committed_in(&self, position: u64) -> u64 {
        self.commit_marks.iter().find(|mark| mark.position >= position).map_or(0, |mark| mark.epoch)
    }

    /// Returns the committed log, each entry with the epoch in which it was committed.
    pub(crate) fn committed_with_epochs(&self) -> Vec<(Entry, u64)> {
        let mut entries = Vec::with_capacity(self.committed.len());
        for mark in self.commit_marks.iter() {
            for index in entries.len()..mark.position as usize {
                let entry = self.tree.entry(self.committed[index]);
                entries.push(((entry.epoch, entry.command), mark.epoch));
            }
        }
        entries
    }

    /// Returns the first leader of each epoch, with its log when it was elected.
    pub(crate) fn leaders(&self) -> impl Iterator<Item = (u64, NodeId, Option<TreeLog<'_>>)> {
        self.leaders.iter().map(|(epoch, leader)| (*epoch, leader.node, leader.log.map(|id| self.tree.log(id))))
    }

    /// Records that `node` writes an entry at `position`, keeping any later entries. Returns whether the log has gained
    /// an entry with *rivals* (other entries of the same position and epoch), which may violate Log Matching.
    #[inline]
    pub(crate) fn write(&mut self, node: NodeId, position: u64, epoch: u64, command: Command) -> bool {
        let log = self.nodes[node.index()];
        if position <= log.snapshot_position {
            return false;
        }
        if position <= log.last {
            return self.overwrite(node, position, epoch, command);
        }
        // A gap before `position` means that a snapshot covers the missing entries.
        let is_contiguous = position - 1 == log.last;
        let before = if is_contiguous { log.id } else { self.snapshot_entry(node, position - 1) };
        let id = before.map(|before| self.tree.child(before, epoch, command));
        let log = &mut self.nodes[node.index()];
        if !is_contiguous {
            log.snapshot_position = position - 1;
        }
        log.id = id;
        log.last = position;
        id.is_some_and(|id| self.tree.entry(id).has_rivals)
    }

    /// Replaces the entry at `position` and rebuilds the rest of the log on top of it. Returns whether a new entry has
    /// rivals.
    fn overwrite(&mut self, node: NodeId, position: u64, epoch: u64, command: Command) -> bool {
        let Some(last) = self.node(node).id else { return false };
        let old = self.tree.ancestor_at(last, position);
        let mut id = self.tree.child(self.tree.parent(old), epoch, command);
        if id == old {
            return false;
        }
        let mut has_rivals = self.tree.entry(id).has_rivals;
        for later in self.tree.entries_after(last, position) {
            let entry = *self.tree.entry(later);
            id = self.tree.child(id, entry.epoch, entry.command);
            has_rivals |= self.tree.entry(id).has_rivals;
        }
        self.nodes[node.index()].id = Some(id);
        has_rivals
    }

    /// Records that `node` deletes its entries from `from` on. Returns the first position that is deleted, if any is.
    pub(crate) fn truncate(&mut self, node: NodeId, from: u64) -> Option<u64> {
        let log = *self.node(node);
        if from > log.last {
            return None;
        }
        let from = from.max(log.snapshot_position.saturating_add(1));
        let id = log.id.map(|id| self.tree.ancestor_at(id, from - 1));
        let log = &mut self.nodes[node.index()];
        log.id = id;
        log.last = from - 1;
        Some(from)
    }

    /// Records that a snapshot of `node` holds everything up to `position`.
    pub(crate) fn compact(&mut self, node: NodeId, position: u64) {
        let log = *self.node(node);
        let is_in_log = (log.snapshot_position..=log.last).contains(&position);
        let entry_in_log = if is_in_log { log.id.map(|id| self.tree.ancestor_at(id, position)) } else { None };
        // A snapshot from another node can replace the entry at `position`. If the node keeps later entries, the
        // snapshot must match its own log.
        let snapshot_end =
            if position < log.last { entry_in_log } else { self.snapshot_entry(node, position).or(entry_in_log) };

        let log = &mut self.nodes[node.index()];
        log.snapshot_position = log.snapshot_position.max(position);
        if let Some(id) = snapshot_end {
            log.snapshot_end = Some((position, id));
        }
        if position >= log.last {
            log.id = snapshot_end;
            log.last = position;
        }
    }

    /// Returns the last entry of a snapshot that ends at `position`, from the node's earlier snapshot or else from the
    /// committed log.
    fn snapshot_entry(&self, node: NodeId, position: u64) -> Option<EntryId> {
        if let Some((end_position, id)) = self.node(node).snapshot_end
            && end_position == position
        {
            return Some(id);
        }
        let index = usize::try_from(position).ok()?.checked_sub(1)?;
        self.committed.get(index).copied()
    }

    /// Records that `node` knows its log up to `position` to be committed. Returns the committed log if it has grown.
    #[inline]
    pub(crate) fn commit(&mut self, node: NodeId, position: u64) -> Option<EntryId> {
        let log = *self.node(node);
        let committed_length = self.committed.len() as u64;
        let position = position.min(log.last);
        if position <= committed_length || log.snapshot_position > committed_length {
            return None;
        }
        let last = log.id?;
        let newest = self.tree.ancestor_at(last, position);
        for position in committed_length + 1..=position {
            self.committed.push(self.tree.ancestor_at(newest, position));
        }

        // A commit by a node in an older epoch extends the latest mark, which keeps the marks sorted.
        match self.commit_marks.last_mut() {
            Some(mark) if mark.epoch >= log.epoch => mark.position = position,
            _ => self.commit_marks.push(CommitMark { position, epoch: log.epoch }),
        }
        Some(newest)
    }

    /// Records that `node` enters `epoch`.
    pub(crate) fn enter(&mut self, node: NodeId, epoch: u64) {
        let log = &mut self.nodes[node.index()];
        log.epoch = epoch;
        log.leader_epoch = log.leader_epoch.filter(|leader_epoch| *leader_epoch >= epoch);
    }

    /// Records that `node` leads `epoch` from now on.
    pub(crate) fn lead(&mut self, node: NodeId, epoch: u64) {
        let log = &mut self.nodes[node.index()];
        log.leader_epoch = Some(epoch);
        self.leaders.entry(epoch, Leader { node, log: log.id });
    }

    /// Records that `node` does not lead any more; its disk stays as it is.
    pub(crate) fn step_down(&mut self, node: NodeId) {
        self.nodes[node.index()].leader_epoch = None;
    }

    /// Resets the log of a restarted node, which reports its entries again as it recovers.
    pub(crate) fn restart(&mut self, node: NodeId, disk_lost: bool) {
        let log = &mut self.nodes[node.index()];
        *log = NodeLog { snapshot_end: if disk_lost { None } else { log.snapshot_end }, ..EMPTY };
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
        let earlier = self.commit_marks.iter().rev().find(|mark| mark.epoch < epoch);
        self.committed(earlier.map_or(0, |mark| mark.position))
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

    /// Uses binary search, since epochs never decrease along a log.
    fn committed_of_epochs_before(&self, epoch: u64) -> TreeLog<'_> {
        self.committed(self.committed.partition_point(|id| self.tree.entry(*id).epoch < epoch) as u64)
    }

    fn primaries_after(&self, epoch: u64) -> impl Iterator<Item = (u64, TreeLog<'_>)> {
        let later = self.primaries.first_broadcasts.from(epoch).filter(move |(other, _)| **other != epoch);
        later.map(|(epoch, (_, delivered))| (*epoch, self.tree.log(*delivered)))
    }
}
