//! Records the first command that any node delivered to its state machine at each log index (*position*). Later
//! deliveries are compared with it to check State Machine Safety.

use crate::properties::history::DeliveryHistory;
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::{Command, NodeId};

/// The first delivery at a position.
#[derive(Clone, Copy, Debug)]
pub(crate) struct FirstDelivery {
    pub command: Command,
    /// The node that delivered it first.
    pub node: NodeId,
    /// The time of the delivery, in µs.
    pub at: u64,
    /// The earliest position of the same command. It differs from this one only if a retry put the command into the log
    /// again.
    pub first_position: u64,
}

/// The sequence of delivered commands, and each node's progress through it.
#[derive(Clone, Debug)]
pub(crate) struct Deliveries {
    positions: PersistentVec<FirstDelivery>,
    /// For each node, the last position that it has delivered since it last started.
    last: Vec<u64>,
}

impl Deliveries {
    /// Creates the history of `nodes` nodes.
    pub(crate) fn new(nodes: usize) -> Self {
        Deliveries { positions: PersistentVec::default(), last: vec![0; nodes] }
    }

    /// Returns the first position at which nothing has been delivered.
    pub(crate) fn next_position(&self) -> u64 {
        self.positions.len() as u64 + 1
    }

    /// Returns the first delivery at `position`.
    #[inline]
    pub(crate) fn get(&self, position: u64) -> Option<&FirstDelivery> {
        self.positions.get(usize::try_from(position).ok()?.checked_sub(1)?)
    }

    /// Records the first delivery at the next position.
    pub(crate) fn push(&mut self, delivery: FirstDelivery) {
        self.positions.push(delivery);
    }

    /// Records that the state machine of `node` now reflects the log up to `position`.
    pub(crate) fn set_last_delivered(&mut self, node: NodeId, position: u64) {
        self.last[node.index()] = position;
    }
}

impl DeliveryHistory for Deliveries {
    fn last_delivered(&self, node: NodeId) -> u64 {
        self.last[node.index()]
    }

    #[inline]
    fn delivered_at(&self, position: u64) -> Option<Command> {
        self.get(position).map(|delivery| delivery.command)
    }

    fn first_position(&self, position: u64) -> u64 {
        self.get(position).map_or(position, |delivery| delivery.first_position)
    }
}
