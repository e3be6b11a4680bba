//! FIFO order: "if some process broadcasts message m1 before it broadcasts message m2, then no correct process delivers
//! m2 unless it has already delivered m1" (Cachin et al., FRB5).
//!
//! Until the first violation, a node has delivered a prefix of each sender's messages, so one count per sender is
//! enough.

use crate::properties::history::{BroadcastHistory, BroadcastMessage};
use consensus_protocols::protocol::NodeId;

/// Returns the sequence number that `node` should deliver next from the sender, if `message` has a different one.
pub fn violation(history: &impl BroadcastHistory, node: NodeId, message: &BroadcastMessage) -> Option<u32> {
    let next = history.delivered_by_sender(node).nth(message.sender.index())? + 1;
    (message.number != next).then_some(next)
}
