//! The protocols of a comparison, and the scenario of each.

use super::{has_adversary, liars};
use crate::setup::Family;
use consensus_engine::comparison;
use consensus_engine::erased::AnyProtocol;
use consensus_engine::protocol::{LeaderModel, NodeId};
use consensus_engine::scenario::{LEADER, Scenario, Verb};
use std::convert::Infallible;

/// Returns the logs that survive the crash of a minority, those that survive liars, the total orders that need no leader and
/// no log, the run's own protocol, and against an adversary the logs that outlast it.
fn all(scenario: &Scenario) -> Vec<&'static AnyProtocol> {
    let among = |families: &'static [Family]| families.iter().flat_map(|family| family.protocols());
    let others =
        among(&[Family::Liars, Family::WithoutCrashes]).filter(|other| other.model().leadership != LeaderModel::Fixed);
    let randomised = among(if has_adversary(scenario) { &[Family::Coins] } else { &[] });
    let mut all: Vec<_> = comparison::protocols().collect();
    for protocol in others.chain([scenario.protocol]).chain(randomised) {
        all.extend((!all.contains(&protocol)).then_some(protocol));
    }
    all
}

fn can_run(protocol: &AnyProtocol, scenario: &Scenario) -> bool {
    protocol.allows_liars() || liars::of(scenario).is_none()
}

/// Returns the protocols that are not run, because their nodes cannot be made to lie.
pub(super) fn left_out(scenario: &Scenario) -> Vec<&'static AnyProtocol> {
    all(scenario).into_iter().filter(|protocol| !can_run(protocol, scenario)).collect()
}

/// Returns the scenario on each protocol that can run it. An error is one sentence.
pub(super) fn scenarios(scenario: &Scenario) -> Result<Vec<Scenario>, String> {
    let possible = all(scenario).into_iter().filter(|protocol| can_run(protocol, scenario));
    possible.map(|protocol| moved(scenario, protocol)).collect()
}

/// Returns the scenario as a comparison runs it on a protocol: what happens to its leader happens to that protocol's own leader,
/// or to another node if it has none. An error is one sentence.
pub fn with_same_faults(scenario: &Scenario, protocol: &'static AnyProtocol) -> Result<Scenario, String> {
    let other = moved(scenario, protocol)?;
    Ok(match liars::lying_leader(scenario) {
        Some(liar) => liars::moved_to_leader(other, liar),
        None => other,
    })
}

/// Does the same but for a lying leader, who is known only once the seed is.
fn moved(scenario: &Scenario, protocol: &'static AnyProtocol) -> Result<Scenario, String> {
    let mut other = comparison::on_protocol(scenario, protocol)?;
    if matches!(protocol.model().leadership, LeaderModel::None | LeaderModel::Unknown) {
        name_stand_ins(&mut other);
    }
    Ok(other)
}

/// Gives the faults of "the leader" to the last node that is up and that no step names, if there is one. "A follower" is the
/// first node where none leads.
fn name_stand_ins(scenario: &mut Scenario) {
    let names = |verb: &Verb, node| verb.map_nodes(|named| if named == node { Err(()) } else { Ok(named) }).is_err();
    let is_named = |node: NodeId| scenario.script.iter().any(|step| names(&step.verb, node));
    let free: Vec<NodeId> = (1..scenario.nodes).rev().map(NodeId).filter(|node| !is_named(*node)).collect();
    let (last, mut crashed) = (NodeId(scenario.nodes - 1), 0_usize);
    for step in &mut scenario.script {
        crashed = crashed.saturating_sub(matches!(step.verb, Verb::Restart { node: LEADER, .. }).into());
        let stand_in = free.get(crashed).copied().unwrap_or(last);
        crashed += usize::from(matches!(step.verb, Verb::Crash { node: LEADER }));
        let Ok(verb) = step.verb.map_nodes(|node| Ok::<_, Infallible>(if node == LEADER { stand_in } else { node }));
        step.verb = verb;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup;
    use consensus_engine::protocols::registry;

    #[test]
    fn each_crash_of_the_leader_takes_down_another_node_where_none_leads() {
        let mut scenario = setup::opening();
        let restart = Verb::Restart { node: LEADER, disk_lost: false };
        for (at, verb) in [(1000, Verb::Crash { node: LEADER }), (2000, Verb::Crash { node: LEADER }), (3000, restart)]
        {
            setup::insert(&mut scenario, at, verb);
        }
        let other = with_same_faults(&scenario, registry::find("ben-or-log").unwrap()).unwrap();
        let verbs: Vec<Verb> = other.script.into_iter().map(|step| step.verb).collect();
        let [n3, n4] = [3, 4].map(NodeId);
        assert_eq!(
            verbs,
            [Verb::Crash { node: n4 }, Verb::Crash { node: n3 }, Verb::Restart { node: n3, disk_lost: false }]
        );
    }
}
