//! Vector clocks of broadcast messages, which no protocol can see.

use crate::properties::history::BroadcastMessage;
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::NodeId;
use smallvec::SmallVec;

/// The causal past of every message, as one number per sender: how many of its messages are in it.
#[derive(Clone, Debug)]
pub struct CausalPasts {
    nodes: usize,
    /// `next[p · n + s]`: how many messages of `s` are in the past of what `p` does next.
    next: Vec<u32>,
    /// By message: its past, itself included.
    pasts: PersistentVec<SmallVec<[u32; 5]>>,
}

impl CausalPasts {
    /// Creates the pasts of a cluster of `nodes` nodes.
    pub fn new(nodes: usize) -> Self {
        CausalPasts { nodes, next: vec![0; nodes * nodes], pasts: PersistentVec::default() }
    }

    /// Returns the past of the message `id`, by sender.
    pub fn of(&self, id: u32) -> impl Iterator<Item = u32> {
        self.pasts[id as usize].iter().copied()
    }

    /// Records the broadcast of the next message.
    pub fn broadcast(&mut self, message: &BroadcastMessage) {
        let row = message.sender.index() * self.nodes;
        let next = &mut self.next[row..row + self.nodes];
        next[message.sender.index()] = message.number;
        self.pasts.push(SmallVec::from_slice(next));
    }

    /// Records that `node` delivers `message`.
    pub fn deliver(&mut self, node: NodeId, message: &BroadcastMessage) {
        let row = node.index() * self.nodes;
        let next = &mut self.next[row..row + self.nodes];
        for (next, past) in next.iter_mut().zip(&self.pasts[message.id as usize]) {
            *next = (*next).max(*past);
        }
    }

    /// Records that `node`, which has broadcast `broadcast` messages, starts again and has delivered nothing.
    pub fn restart(&mut self, node: NodeId, broadcast: u32) {
        let row = node.index() * self.nodes;
        self.next[row..row + self.nodes].fill(0);
        self.next[row + node.index()] = broadcast;
    }
}
