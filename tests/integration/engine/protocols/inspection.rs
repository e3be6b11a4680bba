//! Checks that the roles, timer purposes and variables that protocols expose for inspection match how the nodes behave.

use consensus_checker::swarm;
use consensus_engine::session::Session;
use consensus_protocols::protocol::{Datum, NodeId, NodeRole, TimerPurpose};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Scenario, Verb, library};
use consensus_simulation::simulation::{EventKind, World};

/// Calls `check` with the world before and after each of the first events.
fn for_each_step(scenario: Scenario, mut check: impl FnMut(&World, &World)) {
    let mut world = Session::try_new(scenario).unwrap().at(0);
    let mut before = world.clone();
    while world.events() < 1200 && world.step() {
        check(&before, &world);
        before = world.clone();
    }
}

fn random_runs() -> impl Iterator<Item = Scenario> {
    registry::ALL.iter().flat_map(|protocol| (0..4).map(|seed| swarm::generate(protocol, "correct", seed)))
}

#[test]
fn the_typed_value_of_a_variable_matches_its_text() {
    for scenario in random_runs() {
        for_each_step(scenario, |_, world| {
            let node = world.trace().events.last().unwrap().node;
            let show = |value| world.values().show(value);
            let variables = world.cluster().variables(node, &show);
            for (name, datum) in world.cluster().data(node) {
                let text = &variables.iter().find(|variable| variable.name == name).expect(name).value;
                let agrees = match &datum {
                    Datum::Unset => text == "none" || text == "idle",
                    // Zab prints the zxid in place of the position.
                    Datum::Number(_) if name == "committed" => true,
                    Datum::Number(number) => text.split(',').next() == Some(&number.to_string()),
                    Datum::Node(node) => *text == node.to_string(),
                    Datum::Nodes(nodes) => *text == format!("{nodes:?}"),
                    Datum::Value(value) => *text == show(*value),
                    Datum::Values(values) => {
                        let values: Vec<String> = values.iter().map(|value| show(*value)).collect();
                        text.trim_matches(['{', '}', '?']) == values.join(", ")
                    }
                    Datum::Positions(indices) => {
                        indices.iter().all(|(node, index)| text.contains(&format!("{node}: {index}")))
                    }
                    _ => true,
                };
                assert!(agrees, "{}: {name} is {text} and {datum:?}", world.scenario().title);
            }
        });
    }
}

#[test]
fn a_timer_does_what_its_purpose_says() {
    let mut seen = Vec::new();
    for scenario in random_runs() {
        for_each_step(scenario, |before, after| {
            let event = after.trace().events.last().unwrap();
            let (node, old_cluster, new_cluster) = (event.node, before.cluster(), after.cluster());
            assert_eq!(
                new_cluster.role(node).map(|role| role == NodeRole::Leader),
                new_cluster.summary(node).map(|summary| summary.leads)
            );
            if event.kind != EventKind::Fire {
                return;
            }
            let (purpose, role) = (old_cluster.timer_purpose(node, event.aux), new_cluster.role(node).unwrap());
            let epoch = |world: &World| world.cluster().summary(node).unwrap().epoch;
            let matches_purpose = match purpose {
                TimerPurpose::Election => role.in_election() || after.scenario().nodes == 1,
                TimerPurpose::QuorumCheck => old_cluster.role(node) == Some(NodeRole::Leader),
                TimerPurpose::Heartbeat => {
                    matches!(old_cluster.role(node), Some(NodeRole::Leader | NodeRole::ProspectiveLeader))
                }
                TimerPurpose::Retransmit => old_cluster.role(node) == Some(role) && epoch(before) == epoch(after),
                _ => true,
            };
            assert!(
                matches_purpose,
                "{}, event {}: {purpose:?} leaves a {role:?}",
                after.scenario().title,
                before.events()
            );
            if !seen.contains(&purpose) {
                seen.push(purpose);
            }
        });
    }
    assert_eq!(seen.len(), 6, "{seen:?}");
}

#[test]
fn a_variable_that_is_called_durable_survives_a_crash_in_every_variant() {
    for scenario in
        library::all().map(|shipped| shipped.try_scenario().unwrap()).filter(|scenario| scenario.variant != "correct")
    {
        let (id, variant, nodes) = (scenario.protocol.id, scenario.variant, scenario.nodes);
        let mut session = Session::try_new(scenario).unwrap();
        session.seek(300);
        for event in (0..session.world().events().saturating_sub(1)).step_by(7) {
            session.switch(0);
            session.seek(event);
            let node = NodeId((event % u32::from(nodes)) as u8);
            let variables = |session: &Session| session.world().cluster().variables(node, &|value| value.0.to_string());
            let (before, data) = (variables(&session), session.world().cluster().data(node));
            if session.world().writing(node) || !session.perform(Verb::Crash { node }) {
                continue;
            }
            session.perform(Verb::Restart { node, disk_lost: false });
            let after = variables(&session);
            for variable in
                before.iter().filter(|variable| variable.durable && data.iter().any(|(name, _)| *name == variable.name))
            {
                assert!(after.is_empty() || after.contains(variable), "{id} {variant}, {event}: {variable:?}");
            }
        }
    }
}
