//! Records the transactions that each primary (Zab's leader) has broadcast, and how many of them each node has
//! delivered, so that the primary order properties can be checked.

use super::log_tree::{EntryId, LogTree};
use crate::properties::history::Entry;
use consensus_protocols::persistent_map::PersistentMap;
use consensus_protocols::protocol::{Command, NodeId};

/// The deliveries of one node since it last started.
#[derive(Clone, Debug, Default)]
pub(crate) struct DeliveryProgress {
    /// The last position that it has delivered.
    pub position: u64,
    /// The epoch of that transaction.
    pub epoch: u64,
    /// How many transactions of this epoch it has delivered.
    count: u64,
    /// The number of delivered transactions for each of the other epochs.
    counts: PersistentMap<u64, u64>,
}

impl DeliveryProgress {
    /// Returns how many transactions of `epoch` the node has delivered.
    pub(crate) fn delivered(&self, epoch: u64) -> u64 {
        if epoch == self.epoch { self.count } else { self.counts.get(&epoch).copied().unwrap_or(0) }
    }

    /// Returns `(epoch, count)` for each epoch of which the node has delivered a transaction.
    fn counts_by_epoch(&self) -> Vec<(u64, u64)> {
        let mut counts = self.counts.clone();
        counts.insert(self.epoch, self.count);
        counts.iter().map(|(epoch, count)| (*epoch, *count)).filter(|(_, count)| *count > 0).collect()
    }
}

/// Broadcasts and deliveries of transactions.
#[derive(Clone, Debug)]
pub(crate) struct Primaries {
    /// The broadcast commands, keyed by epoch and by sequence number within the epoch, starting at 1.
    pub broadcasts: PersistentMap<(u64, u64), Command>,
    nodes: Vec<DeliveryProgress>,
    /// For each epoch, its primary and the last transaction that the primary had delivered when it first broadcast.
    pub first_broadcasts: PersistentMap<u64, (NodeId, EntryId)>,
}

/// A plain copy of the primaries' history, which the model checker stores in its states.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct PrimaryVariables {
    /// All broadcasts, as sorted `(epoch, sequence number, command)`.
    pub broadcasts: Vec<(u64, u64, Command)>,
    /// For each node, the epoch of its last delivery, and the `(epoch, count)` of its deliveries since it last started.
    pub delivered: Vec<(u64, Vec<(u64, u64)>)>,
    /// For each epoch, the transactions that its primary had delivered when it first broadcast.
    pub first_broadcasts: Vec<(u64, Vec<Entry>)>,
}

impl Primaries {
    /// Creates the history of `nodes` nodes.
    pub(crate) fn new(nodes: usize) -> Self {
        Primaries {
            broadcasts: PersistentMap::default(),
            nodes: vec![DeliveryProgress::default(); nodes],
            first_broadcasts: PersistentMap::default(),
        }
    }

    /// Returns how far `node` has delivered.
    pub(crate) fn progress(&self, node: NodeId) -> &DeliveryProgress {
        &self.nodes[node.index()]
    }

    /// Records that the primary of `epoch` broadcasts `command`. Returns its number within the epoch.
    pub(crate) fn broadcast(&mut self, (epoch, command): Entry) -> u64 {
        let number = match self.broadcasts.before(&(epoch, u64::MAX)) {
            Some((&(last_epoch, last_number), _)) if last_epoch == epoch => last_number + 1,
            _ => 1,
        };
        self.broadcasts.insert((epoch, number), command);
        number
    }

    /// Records that `node` delivers the transaction of `epoch` at `position`.
    pub(crate) fn deliver(&mut self, node: NodeId, epoch: u64, position: u64) {
        let progress = &mut self.nodes[node.index()];
        if epoch != progress.epoch {
            progress.counts.insert(progress.epoch, progress.count);
            progress.count = progress.delivered(epoch);
            progress.epoch = epoch;
        }
        progress.count += 1;
        progress.position = position;
    }

    /// Clears the deliveries of a restarted node, which will deliver everything again.
    pub(crate) fn restart(&mut self, node: NodeId) {
        self.nodes[node.index()] = DeliveryProgress::default();
    }

    /// Copies the history for the model checker.
    pub(crate) fn variables(&self, tree: &LogTree) -> PrimaryVariables {
        let broadcasts = self.broadcasts.iter();
        let first_broadcasts = self.first_broadcasts.iter();
        PrimaryVariables {
            broadcasts: broadcasts.map(|((epoch, number), command)| (*epoch, *number, *command)).collect(),
            delivered: self.nodes.iter().map(|progress| (progress.epoch, progress.counts_by_epoch())).collect(),
            first_broadcasts: first_broadcasts.map(|(epoch, (_, last))| (*epoch, tree.log(*last).entries())).collect(),
        }
    }
}
