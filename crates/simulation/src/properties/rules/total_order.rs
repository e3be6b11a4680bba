//! Total order: if two nodes both deliver m1 and m2, they deliver them in the same order (Cachin et al., TOB5).
//!
//! Nodes may deliver different sets of messages, so only the messages that two nodes have in common are compared. When
//! a node delivers m, it orders m after everything that it has delivered before. Any node that has already delivered m
//! must therefore also have delivered it after all their common messages.
//!
//! In replication the delivered sequences must be prefixes of one sequence: see
//! [`state_machine_safety`](super::state_machine_safety).

use crate::properties::history::{BroadcastHistory, BroadcastMessage};
use consensus_protocols::protocol::NodeId;

/// Checks the delivery of `message` at `node`. Returns a node that disagrees about the order, and the id of a message
/// that it delivered after `message` but `node` delivered before.
pub fn violation(history: &impl BroadcastHistory, node: NodeId, message: &BroadcastMessage) -> Option<(NodeId, u32)> {
    history.other_deliveries(node, message).find_map(|other| {
        let (common_rank, common_id) = other.last_common;
        (other.rank < common_rank).then_some((other.node, common_id))
    })
}
