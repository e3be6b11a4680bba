//! Tracks a vector clock for each broadcast message, so that causal order can be checked. The clocks belong to the
//! monitor, and are invisible to the protocol.

use crate::properties::history::BroadcastMessage;
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::NodeId;
use smallvec::SmallVec;

/// The causal past of every message as a vector clock, which counts the messages of each sender in that past.
#[derive(Clone, Debug)]
pub(crate) struct CausalPasts {
    nodes: usize,
    /// The current vector clock of each node, as a matrix indexed by `node * nodes + sender`.
    node_clocks: Vec<u32>,
    /// The vector clock of each message, which counts the message itself.
    message_clocks: PersistentVec<SmallVec<u32, 5>>,
}

impl CausalPasts {
    /// Creates zeroed clocks for `nodes` nodes.
    pub(crate) fn new(nodes: usize) -> Self {
        CausalPasts { nodes, node_clocks: vec![0; nodes * nodes], message_clocks: PersistentVec::default() }
    }

    /// Returns the vector clock of the message `id`.
    pub(crate) fn of(&self, id: u32) -> impl Iterator<Item = u32> {
        self.message_clocks[id as usize].iter().copied()
    }

    /// Records the broadcast of the next message.
    pub(crate) fn broadcast(&mut self, message: &BroadcastMessage) {
        let row = message.sender.index() * self.nodes;
        let clock = &mut self.node_clocks[row..row + self.nodes];
        clock[message.sender.index()] = message.number;
        self.message_clocks.push(SmallVec::from(clock));
    }

    /// Records that `node` delivers `message`.
    pub(crate) fn deliver(&mut self, node: NodeId, message: &BroadcastMessage) {
        let row = node.index() * self.nodes;
        let clock = &mut self.node_clocks[row..row + self.nodes];
        for (count, message_count) in clock.iter_mut().zip(&self.message_clocks[message.id as usize]) {
            *count = (*count).max(*message_count);
        }
    }

    /// Resets the clock of a restarted node, so that it covers only the node's own `broadcast_count` messages.
    pub(crate) fn restart(&mut self, node: NodeId, broadcast_count: u32) {
        let row = node.index() * self.nodes;
        self.node_clocks[row..row + self.nodes].fill(0);
        self.node_clocks[row + node.index()] = broadcast_count;
    }
}
