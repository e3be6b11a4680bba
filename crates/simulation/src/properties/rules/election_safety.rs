//! Election Safety: "at most one leader can be elected in a given term" (Raft, Figure 3 and §5.2).
//!
//! The same rule goes by two more names: One primary per view (VR Revisited, §4) and Leadership (Zab, §IV).

use crate::properties::history::LogHistory;
use crate::properties::name::Name;
use consensus_protocols::protocol::NodeId;

/// The names under which different protocols promise this property.
pub const NAMES: &[Name] = &[Name::ElectionSafety, Name::OnePrimaryPerView, Name::Leadership];

/// Checks the election of `node` in `epoch` (a term or view). Returns the epoch's earlier leader if it is another node.
pub fn violation(history: &impl LogHistory, node: NodeId, epoch: u64) -> Option<NodeId> {
    history.leader(epoch).filter(|leader| *leader != node)
}
