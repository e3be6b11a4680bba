//! Records the messages that were broadcast in a run and the nodes that delivered them, so that the broadcast
//! properties can be checked.
//!
//! A restart clears a node's deliveries. Delivering a message again afterwards is not a duplicate, and only the new
//! deliveries are checked for their order.

use super::causal_pasts::CausalPasts;
use super::delivery_ranks::DeliveryRanks;
use crate::properties::history::{BroadcastHistory, BroadcastMessage, OtherDelivery};
use consensus_protocols::persistent_map::PersistentMap;
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::{Command, NodeId, NodeSet};

/// A message that was broadcast.
#[derive(Clone, Copy, Debug)]
pub(crate) struct BroadcastRecord {
    pub command: Command,
    pub sender: NodeId,
    /// The sender's sequence number, starting at 1. It is reset to 0 if the message is presumed lost in the sender's
    /// crash.
    pub number: u32,
    /// When it was broadcast, in µs.
    pub at: u64,
    /// The nodes that have delivered it since they last started.
    pub delivered: NodeSet,
}

impl BroadcastRecord {
    /// Returns whether the sender restarted before any node had delivered this message or a later one of that sender.
    #[inline]
    pub(crate) fn is_presumed_lost(&self) -> bool {
        self.number == 0
    }
}

/// All messages of the run, numbered in the order of their broadcasts.
#[derive(Clone, Debug)]
pub(crate) struct Broadcasts {
    nodes: usize,
    records: PersistentVec<BroadcastRecord>,
    index: PersistentMap<Command, u32>,
    /// The number of messages that each node has broadcast.
    broadcast_counts: Vec<u32>,
    /// For each sender, the highest sequence number that any node has delivered.
    last_delivered: Vec<u32>,
    /// A matrix: `delivered[node * nodes + sender]` counts the sender's messages that the node has delivered since it
    /// last started.
    delivered: Vec<u32>,
    /// Updated only while causal order is being checked.
    pub causal_pasts: CausalPasts,
    /// Updated only while total order is being checked.
    pub ranks: DeliveryRanks,
}

impl Broadcasts {
    /// Creates the history of `nodes` nodes.
    pub(crate) fn new(nodes: usize) -> Self {
        Broadcasts {
            nodes,
            records: PersistentVec::default(),
            index: PersistentMap::default(),
            broadcast_counts: vec![0; nodes],
            last_delivered: vec![0; nodes],
            delivered: vec![0; nodes * nodes],
            causal_pasts: CausalPasts::new(nodes),
            ranks: DeliveryRanks::new(nodes),
        }
    }

    /// Returns the number of messages.
    pub(crate) fn len(&self) -> u32 {
        self.records.len() as u32
    }

    /// Returns the message `id`.
    pub(crate) fn record(&self, id: u32) -> &BroadcastRecord {
        &self.records[id as usize]
    }

    /// Returns the message with which `command` was broadcast.
    pub(crate) fn message(&self, command: Command) -> Option<BroadcastMessage> {
        let id = *self.index.get(&command)?;
        let BroadcastRecord { sender, number, delivered, .. } = *self.record(id);
        Some(BroadcastMessage { id, sender, number, delivered })
    }

    /// Finds the message of `sender` with this sequence number, by linear search.
    pub(crate) fn find_by_number(&self, sender: NodeId, number: u32) -> Option<&BroadcastRecord> {
        self.records.iter().find(|record| record.sender == sender && record.number == number)
    }

    /// Records that `sender` broadcasts `command` at `at` µs. Returns the message, or `None` if the command was
    /// broadcast before.
    pub(crate) fn broadcast(&mut self, at: u64, sender: NodeId, command: Command) -> Option<BroadcastMessage> {
        if self.index.get(&command).is_some_and(|known| !self.record(*known).is_presumed_lost()) {
            return None;
        }
        let id = self.len();
        self.index.insert(command, id);
        let count = &mut self.broadcast_counts[sender.index()];
        *count += 1;
        let number = *count;
        let delivered = NodeSet::default();
        self.records.push(BroadcastRecord { command, sender, number, at, delivered });
        Some(BroadcastMessage { id, sender, number, delivered })
    }

    /// Records that `node` delivers `message`.
    pub(crate) fn deliver(&mut self, node: NodeId, message: &BroadcastMessage) {
        self.records[message.id as usize].delivered.insert(node);
        let sender = message.sender.index();
        if !message.is_presumed_lost() {
            self.last_delivered[sender] = self.last_delivered[sender].max(message.number);
            self.delivered[node.index() * self.nodes + sender] += 1;
        }
    }

    /// Records that `node` starts again, with an empty list of deliveries.
    pub(crate) fn restart(&mut self, node: NodeId) {
        let delivered = |(_, record): &(usize, &BroadcastRecord)| record.delivered.contains(node);
        let ids: Vec<usize> = self.records.iter().enumerate().filter(delivered).map(|(id, _)| id).collect();
        for id in ids {
            self.records[id].delivered.remove(node);
        }
        let row = node.index() * self.nodes;
        self.delivered[row..row + self.nodes].fill(0);
        self.mark_lost(node);
        self.causal_pasts.restart(node, self.broadcast_counts[node.index()]);
        self.ranks.restart(node);
    }

    /// Marks as lost the messages of `sender` after the last one that any node has delivered. They may never have
    /// reached its disk, so later messages need not wait for them. If one is delivered after all, it is exempt from
    /// FIFO and causal order.
    fn mark_lost(&mut self, sender: NodeId) {
        let last = self.last_delivered[sender.index()];
        let lost = |(_, record): &(usize, &BroadcastRecord)| record.sender == sender && record.number > last;
        let ids: Vec<usize> = self.records.iter().enumerate().filter(lost).map(|(id, _)| id).collect();
        for id in ids {
            self.records[id].number = 0;
        }
        self.broadcast_counts[sender.index()] = last;
    }
}

impl BroadcastHistory for Broadcasts {
    fn delivered_by_sender(&self, node: NodeId) -> impl Iterator<Item = u32> {
        let row = node.index() * self.nodes;
        self.delivered[row..row + self.nodes].iter().copied()
    }

    fn causal_past(&self, message: &BroadcastMessage) -> impl Iterator<Item = u32> {
        self.causal_pasts.of(message.id)
    }

    fn other_deliveries(&self, node: NodeId, message: &BroadcastMessage) -> impl Iterator<Item = OtherDelivery> {
        self.ranks.other_deliveries(node, message.id)
    }
}
