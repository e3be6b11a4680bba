//! Adapts a scenario with its script to another protocol, for `consensus storm`.

use super::byzantine;
use consensus_engine::comparison::{self, ComparisonError};
use consensus_protocols::erased::AnyProtocol;
use consensus_simulation::replay::{FaultRoles, substitute_leader};
use consensus_simulation::scenario::Scenario;

/// Adapts a scenario to another protocol. Faults of the leader apply to that protocol's own leader, or to a substitute
/// node if it has none.
pub fn with_same_faults(scenario: &Scenario, protocol: &'static AnyProtocol) -> Result<Scenario, ComparisonError> {
    let mut adapted = comparison::on_protocol(scenario, protocol)?;
    substitute_leader(&mut adapted);
    Ok(match byzantine::byzantine_leader(scenario) {
        Some(leader) => byzantine::moved_to_leader(adapted, leader, &FaultRoles::default()),
        None => adapted,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_protocols::protocol::NodeId;
    use consensus_protocols::protocols::registry;
    use consensus_simulation::scenario::{LEADER, Verb};
    use consensus_views::setup;

    #[test]
    fn each_leader_crash_hits_a_different_node_in_a_leaderless_protocol() {
        let mut scenario = setup::opening();
        let restart = Verb::Restart { node: LEADER, disk_lost: false };
        for (at, verb) in [(1000, Verb::Crash { node: LEADER }), (2000, Verb::Crash { node: LEADER }), (3000, restart)]
        {
            setup::insert_step(&mut scenario, at, verb);
        }
        let adapted = with_same_faults(&scenario, registry::find("ben-or-log").unwrap()).unwrap();
        let verbs: Vec<Verb> = adapted.script.into_iter().map(|step| step.verb).collect();
        let [n3, n4] = [3, 4].map(NodeId);
        assert_eq!(
            verbs,
            [Verb::Crash { node: n4 }, Verb::Crash { node: n3 }, Verb::Restart { node: n3, disk_lost: false }]
        );
    }
}
