//! Selects the protocols to compare under the same faults, and adapts the scenario to each of them.

use super::byzantine;
use super::plan::has_adversary;
use crate::network_panel::timeout;
use consensus_engine::comparison::{self, ComparisonError};
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::LeaderModel;
use consensus_simulation::replay::{FaultRoles, substitute_leader};
use consensus_simulation::scenario::Scenario;
use consensus_views::setup::Family;
use consensus_views::setup::restart::is_authored;

/// Returns the protocols to compare, without duplicates:
///
/// 1. the logs that tolerate the crash of a minority;
/// 2. the first Byzantine-tolerant protocol, and the first that assumes no crashes and has no fixed leader;
/// 3. the scenario's own protocol;
/// 4. the first randomised log, if the scenario has an adversary, because it still makes progress against it.
fn candidates(scenario: &Scenario) -> Vec<&'static AnyProtocol> {
    let example =
        |family: Family| family.protocols().find(|protocol| protocol.model().leadership != LeaderModel::Fixed);
    let other_fault_models = [Family::Byzantine, Family::WithoutCrashes].into_iter().filter_map(example);
    let randomised = if has_adversary(scenario) { example(Family::Coins) } else { None };
    let mut protocols: Vec<_> = comparison::protocols().collect();
    for protocol in other_fault_models.chain([scenario.protocol]).chain(randomised) {
        if !protocols.contains(&protocol) {
            protocols.push(protocol);
        }
    }
    protocols
}

/// Returns `false` if the scenario has Byzantine nodes ("liars") and the protocol does not model them.
fn can_run(protocol: &AnyProtocol, scenario: &Scenario) -> bool {
    protocol.allows_byzantine_nodes() || byzantine::of(scenario).is_none()
}

/// Returns the protocols that cannot run the scenario.
pub(super) fn left_out(scenario: &Scenario) -> Vec<&'static AnyProtocol> {
    candidates(scenario).into_iter().filter(|protocol| !can_run(protocol, scenario)).collect()
}

/// Returns a fault-free scenario for each protocol that can run `scenario`. All get its timeout, unless an author has
/// chosen their settings.
pub(super) fn scenarios(scenario: &Scenario) -> Result<Vec<Scenario>, ComparisonError> {
    let clean = Scenario { script: Vec::new(), ..scenario.clone() };
    let adapt = |protocol| {
        let mut adapted = comparison::on_protocol(&clean, protocol)?;
        if !is_authored(scenario) {
            timeout::equalize(&mut adapted, scenario);
        }
        Ok(adapted)
    };
    candidates(scenario).into_iter().filter(|protocol| can_run(protocol, scenario)).map(adapt).collect()
}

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
