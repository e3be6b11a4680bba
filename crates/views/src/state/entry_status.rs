//! Classifies each log entry as stored, chosen, committed or superseded. All views of a run use this classification, so
//! that they agree.
//!
//! An entry is *chosen* as soon as it meets the protocol's commit condition, and *committed* once some node knows that.

use super::node_log::NodeLog;
use super::origin::is_javascript;
use super::run;
use crate::perspective::Perspective;
use consensus_protocols::protocol::{Command, LogEntry, NodeId, NodeSet, NodeSummary};
use consensus_simulation::simulation::World;

/// The status of one node's copy of an entry. The glossary maps these names to the terms of each paper.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum EntryStatus {
    /// Another entry is chosen at its index, or at an earlier index on which it depends.
    Superseded,
    /// It is in a log, and is not chosen.
    Stored,
    /// It meets the protocol's commit condition, but no node knows that yet.
    Chosen,
    /// Another node knows, or has known, that it is chosen.
    Committed,
    /// The node that holds this copy knows that it is committed.
    Known,
}

/// The fields that identify an entry at a given index. The command is not always enough, because a client's retry can
/// append the same command in a new epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Identity {
    /// An entry keeps the term, epoch or view in which it was created.
    EpochAndCommand,
    /// A new leader proposes the same entry again in its own ballot or view.
    Command,
}

impl Identity {
    /// Returns whether two entries at the same index are the same entry.
    pub fn matches(self, one: LogEntry, other: LogEntry) -> bool {
        one.command == other.command && (self == Identity::Command || one.epoch == other.epoch)
    }
}

/// The logs of all nodes, seen globally or as far as one node knows them.
pub struct ClusterLogs<'a> {
    world: &'a World,
    identity: Identity,
    pub logs: Vec<NodeLog<'a>>,
    /// The last committed index.
    pub(crate) committed: u64,
    /// The last index at which an entry is chosen. From a single node's perspective, it equals `committed`.
    last_chosen: u64,
}

impl<'a> ClusterLogs<'a> {
    pub fn of(perspective: &Perspective<'a>, identity: Identity) -> ClusterLogs<'a> {
        let world = perspective.world();
        let logs: Vec<NodeLog<'a>> = run::nodes(world).filter_map(|id| NodeLog::of(perspective.at(id)?, id)).collect();
        let known = logs.iter().map(|log| log.committed).max().unwrap_or(0);
        let (committed, last_chosen) = match perspective.viewer() {
            Some(_) => (known, known),
            // An entry stays committed when the nodes that knew it have restarted.
            None => (known.max(world.max_delivered_index()), world.last_chosen()),
        };
        ClusterLogs { world, identity, logs, committed, last_chosen }
    }

    pub fn log(&self, node: NodeId) -> Option<&NodeLog<'a>> {
        self.logs.iter().find(|log| log.id == node)
    }

    /// Returns the logs of `nodes`.
    pub(crate) fn among(&self, nodes: NodeSet) -> impl Iterator<Item = &NodeLog<'a>> + Clone {
        self.logs.iter().filter(move |log| nodes.contains(log.id))
    }

    /// Returns the entry that a log has at an index, and its status.
    pub fn entry(&self, log: &NodeLog<'_>, index: u64) -> Option<(LogEntry, EntryStatus)> {
        let entry = log.entry(index)?;
        let status = match self.status(index, entry) {
            _ if index <= log.committed => EntryStatus::Known,
            EntryStatus::Stored if self.has_diverged_before(log, index) => EntryStatus::Superseded,
            status => status,
        };
        Some((entry, status))
    }

    /// Works like [`ClusterLogs::entry`] for the second twin of a Byzantine node.
    pub(crate) fn second_twin_entry(
        &self,
        node: NodeId,
        twin: &NodeSummary,
        index: u64,
    ) -> Option<(LogEntry, EntryStatus)> {
        let entry = self.world.cluster().second_log_entry(node, index)?;
        // A Byzantine node's commit index counts only up to the last index that an honest node has delivered.
        let is_known = index <= twin.committed.min(self.world.max_delivered_index());
        Some((entry, if is_known { EntryStatus::Known } else { self.status(index, entry) }))
    }

    /// Returns the status of an entry, whichever node holds it.
    pub fn status(&self, index: u64, entry: LogEntry) -> EntryStatus {
        let chosen = if index <= self.last_chosen { self.world.chosen_entry(index) } else { None };
        if chosen.is_some_and(|chosen| self.identity.matches(chosen, entry)) {
            return if index <= self.committed { EntryStatus::Committed } else { EntryStatus::Chosen };
        }
        // A broken protocol can commit several entries at one index.
        let is_honest = |log: &&NodeLog<'_>| !self.world.byzantine_nodes().contains(log.id);
        let committed_logs = self.logs.iter().filter(|log| index <= log.committed).filter(is_honest);
        let mut committed = committed_logs.filter_map(|log| log.entry(index)).peekable();
        let is_index_decided = chosen.is_some() || committed.peek().is_some();
        if committed.any(|other| self.identity.matches(other, entry)) {
            EntryStatus::Committed
        } else if is_index_decided {
            EntryStatus::Superseded
        } else {
            EntryStatus::Stored
        }
    }

    /// Returns whether a log differs from the chosen entries before `index`, in a protocol whose entries depend on
    /// earlier ones.
    ///
    /// In Raft, for example, if a follower's entry 5 conflicts with the chosen entry 5, its entry 6 will be overwritten
    /// too, even though nothing is chosen at index 6 yet.
    fn has_diverged_before(&self, log: &NodeLog<'_>, index: u64) -> bool {
        let depends_on_prefix =
            self.identity == Identity::EpochAndCommand && !is_javascript(self.world.scenario().protocol);
        let is_superseded = |entry| self.status(self.last_chosen, entry) == EntryStatus::Superseded;
        depends_on_prefix && index > self.last_chosen && log.entry(self.last_chosen).is_some_and(is_superseded)
    }

    /// Returns whether two logs have different entries at an index.
    pub(crate) fn differ_at(&self, index: u64) -> bool {
        let mut entries = self.logs.iter().filter_map(|log| log.entry(index));
        entries.next().is_some_and(|first| entries.any(|other| !self.identity.matches(first, other)))
    }

    /// Returns whether two nodes have delivered different commands at an index.
    pub fn is_disputed(&self, index: u64) -> bool {
        let mut delivered = self.logs.iter().filter_map(|log| log.delivered(index));
        delivered.next().is_some_and(|first| delivered.any(|other| other != first))
    }
}

/// Returns whether an entry with this command is chosen, and no node has delivered it.
pub fn is_chosen(world: &World, command: Command) -> bool {
    let mut entries =
        (world.max_delivered_index() + 1..=world.last_chosen()).filter_map(|index| world.chosen_entry(index));
    entries.any(|entry| entry.command == command)
}
