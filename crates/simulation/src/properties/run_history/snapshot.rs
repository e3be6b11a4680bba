//! The history of a run by value, for a search that goes on from the present state of the run.

use super::primaries::PrimaryVariables;
use crate::properties::history::Entry;
use consensus_protocols::protocol::{Command, NodeId};

/// What a run has shown of leaders, logs and ballots so far. A field is empty if the protocol promises nothing about
/// it.
#[derive(Clone, Debug, Default)]
pub struct HistorySnapshot {
    /// The first leader of each epoch, ascending, with its log when it was elected; `None` if a snapshot had cut that
    /// log.
    pub leaders: Vec<(u64, NodeId, Option<Vec<Entry>>)>,
    /// The committed log, each entry with the highest epoch in which it was committed.
    pub committed: Vec<(Entry, u64)>,
    /// The first proposal of each position and ballot: position, ballot, proposer, command.
    pub proposed: Vec<(u64, u64, NodeId, Command)>,
    /// All acceptances: position, ballot, acceptor, command.
    pub accepted: Vec<(u64, u64, NodeId, Command)>,
    /// By node: the highest ballot that it has promised.
    pub promised: Vec<u64>,
    /// Transactions of primaries.
    pub primaries: PrimaryVariables,
}
