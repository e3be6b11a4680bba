//! Primaries: what each has broadcast, and how much of it each node has delivered.

use super::log_tree::{EntryId, LogTree};
use crate::properties::history::Entry;
use consensus_protocols::persistent_map::PersistentMap;
use consensus_protocols::protocol::{Command, NodeId};

/// How far a node has delivered since it last started.
#[derive(Clone, Debug, Default)]
pub struct DeliveryProgress {
    /// The last position that it has delivered.
    pub position: u64,
    /// The epoch of that transaction.
    pub epoch: u64,
    /// How many transactions of this epoch it has delivered.
    count: u64,
    /// The same for the other epochs.
    counts: PersistentMap<u64, u64>,
}

impl DeliveryProgress {
    /// Returns how many transactions of `epoch` the node has delivered.
    pub fn delivered(&self, epoch: u64) -> u64 {
        if epoch == self.epoch { self.count } else { self.counts.get(&epoch).copied().unwrap_or(0) }
    }
}

/// Broadcasts and deliveries of transactions.
#[derive(Clone, Debug)]
pub struct Primaries {
    /// By epoch and number, from 1: what the primary of the epoch broadcast.
    pub broadcasts: PersistentMap<(u64, u64), Command>,
    nodes: Vec<DeliveryProgress>,
    /// By epoch: the primary, and the last transaction that it had delivered when it first broadcast.
    pub first_broadcasts: PersistentMap<u64, (NodeId, EntryId)>,
}

/// The history of primaries by value, for the checker.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct PrimaryVariables {
    /// What the primaries broadcast: epoch, number within the epoch, command; ascending.
    pub broadcasts: Vec<(u64, u64, Command)>,
    /// By node: the epoch of the transaction that it delivered last, and how many of each epoch it has delivered since
    /// it last started.
    pub delivered: Vec<(u64, Vec<(u64, u64)>)>,
    /// By epoch: the transactions that its primary had delivered when it first broadcast.
    pub first_broadcasts: Vec<(u64, Vec<Entry>)>,
}

impl Primaries {
    /// Creates the history of `nodes` nodes.
    pub fn new(nodes: usize) -> Self {
        Primaries {
            broadcasts: PersistentMap::default(),
            nodes: vec![DeliveryProgress::default(); nodes],
            first_broadcasts: PersistentMap::default(),
        }
    }

    /// Returns how far `node` has delivered.
    pub fn progress(&self, node: NodeId) -> &DeliveryProgress {
        &self.nodes[node.index()]
    }

    /// Records that the primary of `epoch` broadcasts `command`. Returns its number within the epoch.
    pub fn broadcast(&mut self, (epoch, command): Entry) -> u64 {
        let before = self.broadcasts.before(&(epoch, u64::MAX)).filter(|((other, _), _)| *other == epoch);
        let number = before.map_or(1, |((_, number), _)| number + 1);
        self.broadcasts.insert((epoch, number), command);
        number
    }

    /// Records that `node` delivers the transaction of `epoch` at `position`.
    pub fn deliver(&mut self, node: NodeId, epoch: u64, position: u64) {
        let progress = &mut self.nodes[node.index()];
        if epoch != progress.epoch {
            progress.counts.insert(progress.epoch, progress.count);
            (progress.count, progress.epoch) = (progress.delivered(epoch), epoch);
        }
        progress.count += 1;
        progress.position = position;
    }

    /// Records that `node` starts again and delivers everything again.
    pub fn restart(&mut self, node: NodeId) {
        self.nodes[node.index()] = DeliveryProgress::default();
    }

    /// Returns the history by value.
    pub fn variables(&self, tree: &LogTree) -> PrimaryVariables {
        let delivered = |DeliveryProgress { epoch, count, counts, .. }: &DeliveryProgress| {
            let mut counts = counts.clone();
            counts.insert(*epoch, *count);
            let counts = counts.iter().map(|(epoch, count)| (*epoch, *count)).filter(|(_, count)| *count > 0);
            (*epoch, counts.collect())
        };
        let broadcasts = self.broadcasts.iter();
        let first_broadcasts = self.first_broadcasts.iter();
        PrimaryVariables {
            broadcasts: broadcasts.map(|((epoch, number), command)| (*epoch, *number, *command)).collect(),
            delivered: self.nodes.iter().map(delivered).collect(),
            first_broadcasts: first_broadcasts.map(|(epoch, (_, last))| (*epoch, tree.log(*last).entries())).collect(),
        }
    }
}
