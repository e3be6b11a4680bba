//! Checks that the `INFO` and the `MODEL` of each registered protocol fit together.

use consensus_protocols::protocol::{LeaderModel, LivenessCondition};
use consensus_protocols::protocols::registry;

#[test]
fn a_fixed_leader_is_among_the_nodes_that_progress_needs() {
    for protocol in registry::ALL.iter().filter(|protocol| protocol.model().leadership == LeaderModel::Fixed) {
        assert!(
            matches!(protocol.liveness_condition, LivenessCondition::AllNodes | LivenessCondition::Setting(_)),
            "{}: no `liveness_condition` means a fixed leader and a quorum. Wait for all nodes, or let another node take \
             over; see “Describe it” in docs/adding-a-protocol.md",
            protocol.id
        );
    }
}
