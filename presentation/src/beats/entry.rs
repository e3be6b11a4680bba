//! Identifies the entries of a log. A command alone does not, because a client can send it again.

use crate::protocols;
use crate::protocols::narration::Part;
use crate::state::run;
use consensus_engine::protocol::{Command, LogEntry, NodeId};
use consensus_engine::simulation::{Delivery, World};
use std::collections::BTreeMap;

/// An entry of a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    pub position: u64,
    /// The epoch in which it was proposed. `None` if that is unknown, or no part of its identity.
    pub epoch: Option<u64>,
    pub command: Command,
}

impl Entry {
    pub fn new(world: &World, position: u64, entry: LogEntry) -> Entry {
        // Where each position is decided by itself, the same command in a later ballot or view is the same entry.
        let view = protocols::view(world.scenario().protocol);
        let has_epoch = !view.decides_by_position && !view.narration.has(Part::Echo);
        Entry { position, epoch: has_epoch.then_some(entry.epoch), command: entry.command }
    }

    /// Returns the entry that a node has at a position.
    pub fn in_log(world: &World, node: NodeId, position: u64) -> Option<Entry> {
        world.cluster().log_entry(node, position).map(|entry| Entry::new(world, position, entry))
    }

    /// Returns the entry that a node has delivered. Its epoch is unknown if a snapshot has replaced it.
    pub fn delivered(world: &World, node: NodeId, position: u64, command: Command) -> Entry {
        let stored = Entry::in_log(world, node, position).filter(|entry| entry.command == command);
        stored.unwrap_or(Entry { position, epoch: None, command })
    }

    /// Returns whether both are the same entry, as far as their epochs are known.
    pub fn matches(self, other: Entry) -> bool {
        (self.position, self.command) == (other.position, other.command)
            && self.epoch.zip(other.epoch).is_none_or(|(own, theirs)| own == theirs)
    }
}

/// What has become of an entry that a node has removed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryFate {
    /// This very entry is committed.
    Committed,
    /// Another entry with its command is committed.
    CommittedAsAnother,
    Uncommitted,
}

/// The entries that honest nodes have delivered, by position. Unlike a node, it keeps them through crashes.
#[derive(Default)]
pub struct CommittedLog(BTreeMap<u64, Entry>);

impl CommittedLog {
    /// Returns what the running nodes have delivered.
    pub fn of(world: &World) -> CommittedLog {
        let mut log = CommittedLog::default();
        let honest = run::nodes(world).filter(|node| !world.lying().contains(*node));
        if let Some(node) = honest.max_by_key(|node| world.application(*node).position) {
            log.record(world, node, world.application(node).delivered.iter());
        }
        log
    }

    pub fn record<'a>(&mut self, world: &World, node: NodeId, deliveries: impl Iterator<Item = &'a Delivery>) {
        if !run::is_log(world) || world.lying().contains(node) {
            return;
        }
        for &Delivery { position, command, .. } in deliveries {
            self.0.entry(position).or_insert_with(|| Entry::delivered(world, node, position, command));
        }
    }

    /// Returns the fate of a removed entry. Returns `None` if it is unknown, or if the entry is an uncommitted no-op.
    pub fn fate(&self, world: &World, removed: Entry) -> Option<EntryFate> {
        if self.0.get(&removed.position).is_some_and(|committed| committed.matches(removed)) {
            return Some(EntryFate::Committed);
        }
        if removed.command.is_noop() {
            return None;
        }
        if self.0.values().rev().any(|committed| committed.command == removed.command) {
            return Some(EntryFate::CommittedAsAnother);
        }
        let is_complete = self.0.len() as u64 >= world.frontier();
        // After a divergence, a node can have applied a command that is not recorded here.
        let is_applied = run::nodes(world).any(|node| world.application(node).knows(removed.command));
        (is_complete && !is_applied).then_some(EntryFate::Uncommitted)
    }

    /// Returns whether a node has every committed entry, in its log or in a snapshot.
    pub fn is_stored_by(&self, world: &World, node: NodeId) -> bool {
        let Some(summary) = world.cluster().summary(node) else { return false };
        (summary.committed + 1..=world.frontier()).all(|position| {
            let is_committed = |own: Entry| self.0.get(&position).is_none_or(|committed| committed.matches(own));
            Entry::in_log(world, node, position).is_some_and(is_committed)
        })
    }
}
