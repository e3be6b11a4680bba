//! No duplication: "no message is delivered more than once" (Cachin et al., BEB2).
//!
//! In replication the property concerns the state machine. A client's retry may be ordered twice, but the state machine
//! must leave it out the second time (Raft's thesis, §6.3), also after a snapshot.

use crate::properties::history::{BroadcastMessage, DeliveryHistory};
use consensus_protocols::protocol::NodeId;

/// Returns whether `node` has delivered `message` before.
pub fn is_violated(message: &BroadcastMessage, node: NodeId) -> bool {
    message.delivered.contains(node)
}

/// Returns the earlier position of the command that a state machine applies at `position`.
pub fn earlier_position(history: &impl DeliveryHistory, position: u64) -> Option<u64> {
    Some(history.first_position(position)).filter(|first| *first != position)
}
