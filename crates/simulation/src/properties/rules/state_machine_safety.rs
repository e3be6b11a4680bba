//! State Machine Safety: "if a server has applied a log entry at a given index to its state machine, no other server
//! will ever apply a different log entry for the same index" (Raft, Figure 3 and §5.4.3). No server leaves out an
//! index.
//!
//! The same rule goes by two more names: Total order, for logs (Cachin et al., TOB5; Zab, §III), and Committed logs
//! agree (VR Revisited, §4.2).

use crate::properties::history::DeliveryHistory;
use crate::properties::name::Name;
use consensus_protocols::protocol::{Command, NodeId};

/// The names of the property.
pub const NAMES: &[Name] = &[Name::StateMachineSafety, Name::CommittedLogsAgree, Name::TotalOrder];

/// Returns the other command that was delivered at `position` before.
pub fn violation(history: &impl DeliveryHistory, position: u64, command: Command) -> Option<Command> {
    history.delivered_at(position).filter(|earlier| *earlier != command)
}

/// Returns the last position that `node` has delivered if `position` is not the next one.
pub fn gap(history: &impl DeliveryHistory, node: NodeId, position: u64) -> Option<u64> {
    Some(history.last_delivered(node)).filter(|last| position.checked_sub(1) != Some(*last))
}
