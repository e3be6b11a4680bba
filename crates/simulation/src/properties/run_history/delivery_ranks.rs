//! The order of deliveries at each node, as far as total order asks for it: for each pair of nodes, which of their
//! common messages came last. So a delivery costs one comparison per node.

use crate::properties::history::OtherDelivery;
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::NodeId;
use smallvec::{SmallVec, smallvec};

/// A message and its rank among the deliveries of some node.
#[derive(Clone, Copy, Debug, Default)]
struct Ranked {
    rank: u32,
    message: u32,
}

/// Ranks of all deliveries.
#[derive(Clone, Debug)]
pub struct DeliveryRanks {
    nodes: usize,
    /// By node: how many deliveries it has made, those before a restart included.
    made: Vec<u32>,
    /// By node: `made` when it last started. Deliveries up to this rank do not count.
    base: Vec<u32>,
    /// By message: its rank at each node, from 1; 0 where it was never delivered.
    ranks: PersistentVec<SmallVec<[u32; 5]>>,
    /// `last[p · n + q]`: of the messages that `p` and `q` have in common, the one of the highest rank at `q`.
    last: Vec<Ranked>,
}

impl DeliveryRanks {
    /// Creates the ranks of a cluster of `nodes` nodes.
    pub fn new(nodes: usize) -> Self {
        DeliveryRanks {
            nodes,
            made: vec![0; nodes],
            base: vec![0; nodes],
            ranks: PersistentVec::default(),
            last: vec![Ranked::default(); nodes * nodes],
        }
    }

    /// Returns the deliveries of the message `id` at nodes other than `node`.
    pub fn other_deliveries(&self, node: NodeId, id: u32) -> impl Iterator<Item = OtherDelivery> {
        let row = node.index() * self.nodes;
        let ranks = self.ranks[id as usize].iter().zip(&self.base).zip(&self.last[row..row + self.nodes]);
        let others =
            (0..).map(NodeId).zip(ranks).filter(move |(other, ((rank, base), _))| rank > base && *other != node);
        others.map(|(node, ((rank, _), last))| OtherDelivery {
            node,
            rank: *rank,
            last_common: (last.rank, last.message),
        })
    }

    /// Records the broadcast of the next message.
    pub fn broadcast(&mut self) {
        self.ranks.push(smallvec![0; self.nodes]);
    }

    /// Records that `node` delivers the message `id`, which comes after all common messages at every other node.
    pub fn deliver(&mut self, node: NodeId, id: u32) {
        let (n, q) = (self.nodes, node.index());
        self.made[q] += 1;
        let own = Ranked { rank: self.made[q], message: id };
        let ranks = &mut self.ranks[id as usize];
        ranks[q] = own.rank;
        for (p, &rank) in ranks.iter().enumerate() {
            if p != q && rank > self.base[p] {
                self.last[q * n + p] = Ranked { rank, message: id };
                self.last[p * n + q] = own;
            }
        }
    }

    /// Records that `node` starts again, with an empty list of deliveries.
    pub fn restart(&mut self, node: NodeId) {
        let (n, q) = (self.nodes, node.index());
        self.base[q] = self.made[q];
        for p in 0..n {
            self.last[p * n + q] = Ranked::default();
            self.last[q * n + p] = Ranked::default();
        }
    }
}
