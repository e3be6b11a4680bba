//! Records the order of deliveries at each node, so that total order broadcast can be checked.
//!
//! A message has *rank* k at a node if it is that node's k-th delivery. The last common message is kept for each pair
//! of nodes, so checking a delivery takes one comparison per node.

use crate::properties::history::OtherDelivery;
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::NodeId;
use smallvec::SmallVec;

/// A message and its rank among the deliveries of some node.
#[derive(Clone, Copy, Debug, Default)]
struct RankedMessage {
    rank: u32,
    message: u32,
}

/// Ranks of all deliveries.
#[derive(Clone, Debug)]
pub(crate) struct DeliveryRanks {
    nodes: usize,
    /// For each node, the number of its deliveries, including those before a restart.
    delivery_counts: Vec<u32>,
    /// For each node, its delivery count when it last started. Deliveries up to this rank are ignored.
    counts_at_start: Vec<u32>,
    /// For each message, its rank at each node, or 0 if that node has never delivered it.
    ranks: PersistentVec<SmallVec<u32, 5>>,
    /// A matrix: entry `a * nodes + b` is the message that `b` delivered last among those that both `a` and `b` have
    /// delivered, with its rank at `b`.
    last_common: Vec<RankedMessage>,
}

impl DeliveryRanks {
    /// Creates the ranks of a cluster of `nodes` nodes.
    pub(crate) fn new(nodes: usize) -> Self {
        DeliveryRanks {
            nodes,
            delivery_counts: vec![0; nodes],
            counts_at_start: vec![0; nodes],
            ranks: PersistentVec::default(),
            last_common: vec![RankedMessage::default(); nodes * nodes],
        }
    }

    /// Returns the deliveries of the message `id` at nodes other than `node`.
    pub(crate) fn other_deliveries(&self, node: NodeId, id: u32) -> impl Iterator<Item = OtherDelivery> {
        let row = node.index() * self.nodes;
        let ranks = self.ranks[id as usize].iter().enumerate();
        let others = ranks.filter(move |&(other, &rank)| other != node.index() && rank > self.counts_at_start[other]);
        others.map(move |(other, &rank)| {
            let common = self.last_common[row + other];
            OtherDelivery { node: NodeId(other as u8), rank, last_common: (common.rank, common.message) }
        })
    }

    /// Records the broadcast of the next message.
    pub(crate) fn broadcast(&mut self) {
        self.ranks.push(std::iter::repeat_n(0, self.nodes).collect());
    }

    /// Records that `node` delivers the message `id`. Assumes that the delivery respects total order.
    pub(crate) fn deliver(&mut self, node: NodeId, id: u32) {
        let node = node.index();
        self.delivery_counts[node] += 1;
        let delivery = RankedMessage { rank: self.delivery_counts[node], message: id };
        let ranks = &mut self.ranks[id as usize];
        ranks[node] = delivery.rank;
        for (other, &rank) in ranks.iter().enumerate() {
            if other != node && rank > self.counts_at_start[other] {
                self.last_common[node * self.nodes + other] = RankedMessage { rank, message: id };
                self.last_common[other * self.nodes + node] = delivery;
            }
        }
    }

    /// Records that `node` starts again, with an empty list of deliveries.
    pub(crate) fn restart(&mut self, node: NodeId) {
        let node = node.index();
        self.counts_at_start[node] = self.delivery_counts[node];
        for other in 0..self.nodes {
            self.last_common[other * self.nodes + node] = RankedMessage::default();
            self.last_common[node * self.nodes + other] = RankedMessage::default();
        }
    }
}
