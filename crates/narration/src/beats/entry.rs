//! Identifies log entries for the narration of a run, and looks up whether they are committed. A command alone does not
//! identify an entry, because a client's retry can put it into the log twice.

use consensus_protocols::protocol::{Command, LogEntry, NodeId};
use consensus_simulation::simulation::World;
use consensus_views::perspective::Perspective;
use consensus_views::protocols;
use consensus_views::state::entry_status::{ClusterLogs, EntryStatus, Identity};
use consensus_views::state::node_log::NodeLog;
use consensus_views::state::waiting::is_committed;

/// The identity of a log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Entry {
    /// The log index.
    pub position: u64,
    /// The epoch (term) in which it was proposed. `None` if unknown, or if the protocol identifies entries without it.
    pub epoch: Option<u64>,
    pub command: Command,
}

impl Entry {
    pub(super) fn new(world: &World, position: u64, entry: LogEntry) -> Entry {
        let has_epoch = protocols::identity(world.scenario().protocol) == Identity::EpochAndCommand;
        Entry { position, epoch: has_epoch.then_some(entry.epoch), command: entry.command }
    }

    /// Returns the entry that a node has at a position.
    pub(crate) fn in_log(world: &World, node: NodeId, position: u64) -> Option<Entry> {
        world.cluster().log_entry(node, position).map(|entry| Entry::new(world, position, entry))
    }

    /// Returns the entry that a node has delivered. Its epoch is unknown if a snapshot has replaced it.
    pub(super) fn delivered(world: &World, node: NodeId, position: u64, command: Command) -> Entry {
        let stored = Entry::in_log(world, node, position).filter(|entry| entry.command == command);
        stored.unwrap_or(Entry { position, epoch: None, command })
    }
}

/// The cluster-wide status of an entry that a node has removed from its own log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum EntryFate {
    /// A quorum has accepted the entry for good, but no node knows that yet.
    Chosen,
    /// The entry is committed despite the removal.
    Committed,
    /// Another entry with its command is committed.
    CommittedAsAnother,
    Uncommitted,
}

fn cluster_logs(world: &World) -> ClusterLogs<'_> {
    ClusterLogs::of(&Perspective::everything(world), protocols::identity(world.scenario().protocol))
}

/// Returns the fate of each removed entry.
pub(crate) fn fates<'a>(world: &World, removed: impl Iterator<Item = &'a Entry>) -> Vec<(Entry, EntryFate)> {
    let logs = cluster_logs(world);
    let with_fate = |&entry: &Entry| {
        let stored = LogEntry { epoch: entry.epoch.unwrap_or(0), command: entry.command };
        let fate = match logs.status(entry.position, stored) {
            EntryStatus::Committed | EntryStatus::Known => EntryFate::Committed,
            EntryStatus::Chosen => EntryFate::Chosen,
            _ if !entry.command.is_noop() && is_committed(world, entry.command) => EntryFate::CommittedAsAnother,
            _ => EntryFate::Uncommitted,
        };
        (entry, fate)
    };
    removed.map(with_fate).collect()
}

/// Returns whether a node has every entry that any node has applied, in its log or in a snapshot.
pub(crate) fn has_committed_log(world: &World, node: NodeId) -> bool {
    let logs = cluster_logs(world);
    let has_committed =
        |log: &NodeLog<'_>, index| logs.entry(log, index).is_some_and(|(_, status)| status >= EntryStatus::Committed);
    logs.log(node)
        .is_some_and(|log| (log.committed + 1..=world.max_delivered_index()).all(|index| has_committed(log, index)))
}
