//! A plain copy of a run's history, which lets the model checker start a search from the run's current state.

use super::primaries::PrimaryVariables;
use crate::properties::history::Entry;
use consensus_protocols::protocol::{Command, NodeId};

/// The leaders, commits and ballots of a run so far. A field is empty if the protocol promises no property that needs
/// it. An *epoch* is a term or view, and a *position* is a log index.
#[derive(Clone, Debug, Default)]
pub struct HistorySnapshot {
    /// The first leader of each epoch, as `(epoch, leader, log at its election)`, sorted by epoch. The log is `None` if
    /// compaction has left it unknown.
    pub leaders: Vec<(u64, NodeId, Option<Vec<Entry>>)>,
    /// The committed log, each entry with the highest epoch in which it was committed.
    pub committed: Vec<(Entry, u64)>,
    /// The first proposal of each position and ballot: position, ballot, proposer, command.
    pub proposed: Vec<(u64, u64, NodeId, Command)>,
    /// All acceptances: position, ballot, acceptor, command.
    pub accepted: Vec<(u64, u64, NodeId, Command)>,
    /// The highest ballot that each node has promised.
    pub promised: Vec<u64>,
    /// The transactions that Zab's primaries have broadcast, and their deliveries.
    pub primaries: PrimaryVariables,
}
