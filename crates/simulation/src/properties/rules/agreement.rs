//! Agreement: "no two processes decide differently" (Cachin et al., UC4). It is uniform: the decision of a node that
//! crashes later counts.

use crate::properties::history::DecisionHistory;
use consensus_protocols::protocol::Command;

/// Returns the run's first decision if deciding `command` would contradict it.
pub fn violation(history: &impl DecisionHistory, command: Command) -> Option<Command> {
    history.first_decision().filter(|first| first.value != command.value)
}
