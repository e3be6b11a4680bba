//! Selects the protocols to compare under the same faults, and adapts the scenario to each of them.

use super::byzantine;
use super::plan::has_adversary;
use crate::setup::Family;
use consensus_engine::comparison::{self, ComparisonError};
use consensus_engine::erased::AnyProtocol;
use consensus_engine::protocol::{LeaderModel, NodeId};
use consensus_engine::scenario::{LEADER, Scenario, Verb};
use std::convert::Infallible;

/// Returns the protocols to compare, without duplicates:
///
/// 1. the logs that tolerate the crash of a minority;
/// 2. the Byzantine-tolerant protocols and those that assume no crashes, except any with a fixed leader;
/// 3. the scenario's own protocol;
/// 4. the randomised protocols, if the scenario has an adversary, because they still make progress against it.
fn candidates(scenario: &Scenario) -> Vec<&'static AnyProtocol> {
    let members = |families: &'static [Family]| families.iter().flat_map(|family| family.protocols());
    let other_fault_models = members(&[Family::Liars, Family::WithoutCrashes])
        .filter(|protocol| protocol.model().leadership != LeaderModel::Fixed);
    let randomised = members(if has_adversary(scenario) { &[Family::Coins] } else { &[] });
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

/// Adapts the scenario to each protocol that can run it.
pub(super) fn scenarios(scenario: &Scenario) -> Result<Vec<Scenario>, ComparisonError> {
    let possible = candidates(scenario).into_iter().filter(|protocol| can_run(protocol, scenario));
    possible.map(|protocol| adapt(scenario, protocol)).collect()
}

/// Adapts a scenario to another protocol. Faults of the leader apply to that protocol's own leader, or to a substitute
/// node if it has none.
pub fn try_with_same_faults(scenario: &Scenario, protocol: &'static AnyProtocol) -> Result<Scenario, ComparisonError> {
    let adapted = adapt(scenario, protocol)?;
    Ok(match byzantine::byzantine_leader(scenario) {
        Some(leader) => byzantine::moved_to_leader(adapted, leader),
        None => adapted,
    })
}

/// Works like [`try_with_same_faults`], but does not move a Byzantine fault, because the leader depends on the seed.
fn adapt(scenario: &Scenario, protocol: &'static AnyProtocol) -> Result<Scenario, ComparisonError> {
    let mut adapted = comparison::try_on_protocol(scenario, protocol)?;
    if matches!(protocol.model().leadership, LeaderModel::None | LeaderModel::Unknown) {
        substitute_leader(&mut adapted);
    }
    Ok(adapted)
}

/// Replaces the role `LEADER` in the script with specific nodes, for a protocol that has no leader.
///
/// The substitute is the highest-numbered node that is still up and that no step mentions, or else the last node.
/// Node 0 is reserved, because the role "follower" resolves to it when no node leads.
///
/// With five nodes, "crash the leader, crash the leader, restart the leader" becomes "crash n4, crash n3, restart n3".
fn substitute_leader(scenario: &mut Scenario) {
    let is_mentioned = |node: NodeId| scenario.script.iter().any(|step| mentions(&step.verb, node));
    let substitutes: Vec<NodeId> = (1..scenario.nodes).rev().map(NodeId).filter(|node| !is_mentioned(*node)).collect();
    let last_node = NodeId(scenario.nodes - 1);
    let mut crashed_count = 0_usize;
    for step in &mut scenario.script {
        if matches!(step.verb, Verb::Restart { node: LEADER, .. }) {
            crashed_count = crashed_count.saturating_sub(1);
        }
        let substitute = substitutes.get(crashed_count).copied().unwrap_or(last_node);
        if matches!(step.verb, Verb::Crash { node: LEADER }) {
            crashed_count += 1;
        }
        let Ok(verb) = step.verb.map_nodes(|node| Ok::<_, Infallible>(if node == LEADER { substitute } else { node }));
        step.verb = verb;
    }
}

/// Returns whether a script step refers to `node`.
fn mentions(verb: &Verb, node: NodeId) -> bool {
    // `map_nodes` visits the step's nodes and stops at the first error.
    verb.map_nodes(|visited| if visited == node { Err(()) } else { Ok(visited) }).is_err()
}

/// Like [`try_with_same_faults`], but returns the error as text.
pub fn with_same_faults(scenario: &Scenario, protocol: &'static AnyProtocol) -> Result<Scenario, String> {
    try_with_same_faults(scenario, protocol).map_err(|error| error.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup;
    use consensus_engine::protocols::registry;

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
