//! Checks the deliveries in a broadcast diagram with the engine's FIFO, causal and total order properties.
//!
//! The engine's monitor stops at the first violation. To find all of them, each delivery is checked separately against
//! a minimal history.

use super::execution::Message;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::properties::history::{BroadcastHistory, BroadcastMessage, OtherDelivery};
use consensus_simulation::properties::rules::{causal_order, fifo_order, total_order};

/// An order that makes a message wait for earlier ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Order {
    Fifo,
    Causal,
}

/// The history of one process just before it delivers one message.
#[derive(Default)]
struct BeforeDelivery<'a> {
    delivered: &'a [u32],
    past: &'a [u32],
    others: &'a [OtherDelivery],
}

// The engine's properties take a process and a message as lookup keys. `BeforeDelivery` ignores both.
const DUMMY_PROCESS: NodeId = NodeId(0);
const DUMMY_MESSAGE: BroadcastMessage = BroadcastMessage { id: 0, sender: NodeId(0), number: 1, delivered: NodeSet(0) };

impl BroadcastHistory for BeforeDelivery<'_> {
    fn delivered_by_sender(&self, _: NodeId) -> impl Iterator<Item = u32> {
        self.delivered.iter().copied()
    }

    fn causal_past(&self, _: &BroadcastMessage) -> impl Iterator<Item = u32> {
        self.past.iter().copied()
    }

    fn other_deliveries(&self, _: NodeId, _: &BroadcastMessage) -> impl Iterator<Item = OtherDelivery> {
        self.others.iter().copied()
    }
}

impl Order {
    pub(super) fn name(self) -> &'static str {
        match self {
            Order::Fifo => "FIFO",
            Order::Causal => "causal",
        }
    }

    /// Returns whether a process may deliver a message. `delivered` says how many messages of each sender it has
    /// delivered without a gap.
    pub(crate) fn allows(self, message: &Message<'_>, delivered: &[u32]) -> bool {
        let history = BeforeDelivery { delivered, past: &message.past, ..BeforeDelivery::default() };
        let message =
            BroadcastMessage { sender: NodeId(message.sender as u8), number: message.number, ..DUMMY_MESSAGE };
        match self {
            Order::Fifo => fifo_order::violation(&history, DUMMY_PROCESS, &message).is_none(),
            Order::Causal => causal_order::violation(&history, DUMMY_PROCESS, &message).is_none(),
        }
    }

    /// Returns whether `later` must wait for `earlier`.
    pub(crate) fn must_precede(self, earlier: &Message<'_>, later: &Message<'_>) -> bool {
        earlier.precedes(later) && (self == Order::Causal || earlier.sender == later.sender)
    }
}

/// Returns pairs of messages that two of the sequences have in opposite orders. It is empty if total order holds.
pub(crate) fn disagreements(sequences: &[Vec<usize>]) -> Vec<(usize, usize)> {
    let mut pairs = Vec::new();
    for sequence in sequences {
        for (node, other) in (0..).map(NodeId).zip(sequences) {
            // The one-based rank in `other` and the id of the latest common message so far.
            let mut last_common = (0, 0);
            for &message in sequence {
                let Some(index) = other.iter().position(|delivered| *delivered == message) else { continue };
                let rank = index as u32 + 1;
                let history = BeforeDelivery {
                    others: &[OtherDelivery { node, rank, last_common }],
                    ..BeforeDelivery::default()
                };
                if let Some((_, first)) = total_order::violation(&history, DUMMY_PROCESS, &DUMMY_MESSAGE) {
                    pairs.push((message.min(first as usize), message.max(first as usize)));
                }
                last_common = last_common.max((rank, message as u32));
            }
        }
    }
    pairs.sort_unstable();
    pairs.dedup();
    pairs
}
