//! No duplication: "no message is delivered more than once" (Cachin et al., BEB2).
//!
//! For a replicated log, the property applies to the state machine. A retried command may appear in the log twice, but
//! the state machine must skip the second copy, even after a snapshot (Ongaro's Raft thesis, §6.3).

use crate::properties::history::{BroadcastMessage, DeliveryHistory};
use consensus_protocols::protocol::NodeId;

/// Returns whether `node` has delivered `message` before.
pub fn is_violated(message: &BroadcastMessage, node: NodeId) -> bool {
    message.delivered.contains(node)
}

/// Returns the earlier log index of the command at index `position`, if the command is a duplicate.
pub fn earlier_position(history: &impl DeliveryHistory, position: u64) -> Option<u64> {
    let first = history.first_position(position);
    (first != position).then_some(first)
}
