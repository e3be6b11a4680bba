//! Total order: if two nodes both deliver m1 and m2, they deliver them in the same order (Cachin et al., TOB5).
//!
//! Nodes may deliver different sets of messages, so only what two nodes have in common counts. When `node` delivers m,
//! which `other` has delivered already, m comes after all their common messages at `node`. So it must do so at `other`.
//!
//! In replication the delivered sequences must be prefixes of one sequence: see
//! [`state_machine_safety`](super::state_machine_safety).

use crate::properties::history::{BroadcastHistory, BroadcastMessage};
use consensus_protocols::protocol::NodeId;

/// Returns a node that delivered `message` before a common message that `node` has delivered already, and that message.
pub fn violation(history: &impl BroadcastHistory, node: NodeId, message: &BroadcastMessage) -> Option<(NodeId, u32)> {
    let mut others = history.other_deliveries(node, message);
    others.find(|other| other.rank < other.last_common.0).map(|other| (other.node, other.last_common.1))
}
