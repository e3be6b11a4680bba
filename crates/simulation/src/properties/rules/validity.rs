//! Validity: "if a process decides v, then v was proposed by some process" (Cachin et al., UC2).

use crate::properties::history::DecisionHistory;
use consensus_protocols::protocol::Command;

/// Returns whether deciding `command` breaks the property.
pub fn is_violated(history: &impl DecisionHistory, command: Command) -> bool {
    !history.is_proposed(command.value)
}
