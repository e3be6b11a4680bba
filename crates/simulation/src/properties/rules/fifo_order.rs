//! FIFO order: "if some process broadcasts message m1 before it broadcasts message m2, then no correct process delivers
//! m2 unless it has already delivered m1" (Cachin et al., FRB5).
//!
//! Up to the first violation, a node has delivered a prefix of each sender's messages. So one count per sender decides.

use crate::properties::history::{BroadcastHistory, BroadcastMessage};
use consensus_protocols::protocol::NodeId;

/// Returns the sender's number of the message that `node` must deliver before `message`.
pub fn violation(history: &impl BroadcastHistory, node: NodeId, message: &BroadcastMessage) -> Option<u32> {
    let next = history.delivered_by_sender(node).nth(message.sender.index())? + 1;
    (message.number != next).then_some(next)
}
