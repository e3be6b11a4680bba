//! Integrity: "no process decides twice" (Cachin et al., UC3).
//!
//! A node that restarts may decide again, but only what it decided before.

use crate::properties::history::DecisionHistory;
use consensus_protocols::protocol::{Command, NodeId};

/// Returns the node's earlier decision if deciding `command` now violates the property.
pub fn violation(history: &impl DecisionHistory, node: NodeId, command: Command) -> Option<Command> {
    let earlier = history.decision(node)?;
    (earlier.value != command.value || history.has_decided_since_start(node)).then_some(earlier)
}
