//! Election Safety: "at most one leader can be elected in a given term" (Raft, Figure 3 and §5.2).
//!
//! The same rule goes by two more names: One primary per view (VR Revisited, §4) and Leadership (Zab, §IV).

use crate::properties::history::LogHistory;
use crate::properties::name::Name;
use consensus_protocols::protocol::NodeId;

/// The names of the property.
pub const NAMES: &[Name] = &[Name::ElectionSafety, Name::OnePrimaryPerView, Name::Leadership];

/// Returns the other leader that `epoch` had when `node` begins to lead it.
pub fn violation(history: &impl LogHistory, node: NodeId, epoch: u64) -> Option<NodeId> {
    history.leader(epoch).filter(|leader| *leader != node)
}
