//! Checks what a report says about missing commands, stalls and cut links against the run.

use crate::reasons::{culprits, effort, run, scenario, start};
use consensus_protocols::protocol::{NodeId, NodeSet, Problem, TimingModel};
use consensus_protocols::protocols::registry;
use consensus_simulation::account::{Rule, Sentence};
use consensus_simulation::diagnosis::diagnose;
use consensus_simulation::properties::Status;
use consensus_simulation::scenario::library;
use consensus_simulation::simulation::{Random, World};
use serde_json::{Value, json};
use std::collections::BTreeSet;

fn node(name: &str) -> Option<NodeId> {
    name.strip_prefix('n')?.parse().ok().map(NodeId)
}

fn unquoted(command: &str) -> &str {
    command.trim_matches(['“', '”', ')'])
}

/// Checks each sentence that says what a node has not delivered against the nodes' lists, and returns their number.
fn check_missing_commands(world: &World, case: &str) -> usize {
    let count = |node: NodeId, value: &str| {
        let commands = world.application(node).delivered.iter().map(|delivery| delivery.command);
        commands.filter(|command| world.values().show(command.value) == value).collect::<BTreeSet<_>>().len()
    };
    let requests = |value: &str| {
        world
            .clients()
            .history()
            .iter()
            .filter(|operation| world.values().show(operation.command.value) == value)
            .count()
            .max(1)
    };
    let mut checked = 0;
    for property in world.properties(None).into_iter().filter(|property| property.liveness) {
        let (Status::Pending { why } | Status::Violated { why, .. }) = property.status else { continue };
        let is_true = if let Some((before, after)) = why.split_once(" has not delivered ") {
            let (lacking, what) =
                (node(before.rsplit(' ').next().unwrap()).unwrap(), after.split(", wh").next().unwrap());
            match (what.strip_prefix("position "), what.strip_prefix("another ")) {
                (Some(position), _) => world.application(lacking).position < position.parse().unwrap(),
                (_, Some(value)) => count(lacking, value) > 0,
                _ => match what.split_once(" (") {
                    Some((_, value)) => count(lacking, unquoted(value)) < requests(unquoted(value)),
                    None => count(lacking, what) == 0,
                },
            }
        } else if let Some(rest) = why.strip_prefix("no node has delivered ") {
            let value = unquoted(rest.split(", requested").next().unwrap());
            world
                .up()
                .difference(world.byzantine_config().nodes)
                .iter()
                .all(|node| count(node, value) < requests(value))
        } else {
            continue;
        };
        assert!(is_true, "{case}, event {}: {why}", world.events());
        checked += 1;
    }
    checked
}

#[test]
fn a_command_that_is_said_to_be_missing_is_missing() {
    let shipped =
        library::all().chain(library::BUGS).map(|shipped| (shipped.stem.to_owned(), shipped.try_scenario().unwrap()));
    let random = registry::ALL.iter().filter(|protocol| protocol.problem != Problem::Consensus).flat_map(|protocol| {
        effort(4, 20).seeds().map(|seed| (format!("{} {seed}", protocol.id), culprits::random(protocol, seed).0))
    });
    let mut checked = 0;
    for (case, scenario) in shipped.chain(random) {
        let mut world = start(&scenario);
        while world.step() && world.events() < 3_000 {
            if world.events() < 200 || world.events().is_multiple_of(17) {
                checked += check_missing_commands(&world, &case);
            }
        }
    }
    assert!(checked > 10_000, "{checked}");
}

#[test]
fn rounds_without_a_fault_are_no_stall() {
    for protocol in registry::ALL.iter().filter(|protocol| protocol.timing == TimingModel::Synchronous) {
        for (nodes, settings) in [(25, json!({ "f": 24 })), (3, json!({ "round_ms": 20_000 }))] {
            let script =
                [0, 300, 45_000].map(|at_ms| json!({ "at_ms": at_ms, "do": "propose", "node": 0, "value": "a" }));
            let mut world = start(&scenario(json!({
                "version": 1, "protocol": protocol.id, "nodes": nodes, "settings": settings, "script": script,
                "network": { "model": "synchronous" }, "stop": { "at_ms": if nodes == 3 { 200_000 } else { 6_000 } }
            })));
            while world.step() {
                if nodes == 3 || world.events().is_multiple_of(100) {
                    assert_eq!(diagnose(&world), None, "{} with {nodes} nodes at {} µs", protocol.id, world.now());
                }
            }
            assert!(world.max_delivered_index() > 0, "{}", protocol.id);
        }
    }
}

fn with_cuts(protocol: &str, nodes: u8, cuts: &[(u8, u8)]) -> World {
    let mut script: Vec<Value> = cuts.iter().map(|(from, to)| json!({ "do": "cut", "from": from, "to": to })).collect();
    script.push(json!({ "do": "propose", "node": 1, "value": "1" }));
    run(&scenario(json!({
        "version": 1, "protocol": protocol, "nodes": nodes, "network": { "model": "partially-synchronous" },
        "script": script, "stop": { "at_ms": 1 }
    })))
}

#[test]
fn a_missing_quorum_describes_the_links_as_they_are() {
    let mut proofs = 0;
    for protocol in registry::ALL {
        for seed in effort(20, 60).seeds() {
            let mut random = Random::stream(seed, 3);
            let (n, tenths) = (random.within(3, 5) as u8, random.within(3, 7));
            let links = (0..n).flat_map(|from| (0..n).map(move |to| (from, to))).filter(|(from, to)| from != to);
            let cuts: Vec<(u8, u8)> = links.filter(|_| random.below(10) < tenths).collect();
            let Some(diagnosis) = diagnose(&with_cuts(protocol.id, n, &cuts)) else { continue };
            let [Sentence::Rule(Rule::NoQuorum { connected, .. })] = diagnosis.evidence[..] else { continue };
            let reach = |a: NodeId, b: NodeId| !cuts.contains(&(a.0, b.0)) && !cuts.contains(&(b.0, a.0));
            let groups = (0..1 << n).map(NodeSet).filter(|group| group.len() > connected);
            let mut cliques = groups.filter(|group| group.iter().all(|a| group.iter().all(|b| reach(a, b))));
            assert!(cliques.next().is_none(), "{} without {cuts:?}: {connected}", protocol.id);
            proofs += 1;
        }
    }
    assert!(proofs > 20, "{proofs}");
}

#[test]
fn a_star_has_a_center_but_no_three_nodes_that_reach_each_other() {
    let world = with_cuts("pbft", 4, &[(1, 2), (2, 1), (1, 3), (3, 1), (2, 3), (3, 2)]);
    let why = diagnose(&world).unwrap().why(&world);
    assert!(why.ends_with("A quorum is three, but at most two nodes can vote together."), "{why}");
}
