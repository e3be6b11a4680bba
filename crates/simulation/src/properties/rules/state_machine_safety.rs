//! State Machine Safety: "if a server has applied a log entry at a given index to its state machine, no other server
//! will ever apply a different log entry for the same index" (Raft, Figure 3 and §5.4.3). No server leaves out an
//! index.
//!
//! The same rule goes by two more names: Total order, for logs (Cachin et al., TOB5; Zab, §III), and Committed logs
//! agree (VR Revisited, §4.2).

use crate::properties::history::DeliveryHistory;
use crate::properties::name::Name;
use consensus_protocols::protocol::{Command, NodeId};

/// The names under which different protocols promise this property.
pub const NAMES: &[Name] = &[Name::StateMachineSafety, Name::CommittedLogsAgree, Name::TotalOrder];

/// Returns the command that was applied earlier at the log index `position`, if it differs from `command`.
pub fn violation(history: &impl DeliveryHistory, position: u64, command: Command) -> Option<Command> {
    history.delivered_at(position).filter(|earlier| *earlier != command)
}

/// Returns the last index that `node` has applied, if `position` does not directly follow it.
pub fn gap(history: &impl DeliveryHistory, node: NodeId, position: u64) -> Option<u64> {
    let last = history.last_delivered(node);
    let is_next = position.checked_sub(1) == Some(last);
    if is_next { None } else { Some(last) }
}
