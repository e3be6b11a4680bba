//! Tests FloodSet in the synchronous model that it assumes, and checks that a run outside that model records the broken
//! assumptions in its ledger. Δ is the bound on message delays and processing steps.

use super::runs::with_fields;
use consensus_checker::swarm;
use consensus_engine::session::Session;
use consensus_protocols::protocols::registry;
use consensus_simulation::properties::Status;
use consensus_simulation::scenario::Model;
use consensus_simulation::simulation::Options;
use serde_json::{Value, json};

fn run(network: Value, disk_us: u64, overrides: Value) -> Session {
    let file = json!({
        "version": 1, "protocol": "floodset", "nodes": 3, "seed": 1, "settings": { "f": 1 }, "network": network,
        "disk": { "min_us": disk_us, "max_us": disk_us },
        "script": [
            { "at_ms": 10, "do": "propose", "node": 0, "value": "red" },
            { "at_ms": 10, "do": "propose", "node": 1, "value": "green" },
            { "at_ms": 10, "do": "propose", "node": 2, "value": "blue" },
        ],
        "stop": { "at_ms": 2000 }
    });
    super::runs::run(&with_fields(file, overrides))
}

fn decisions(session: &Session) -> Vec<Vec<String>> {
    session.report().nodes.iter().map(|node| node.delivered.clone()).collect()
}

fn broken_assumptions(session: &Session) -> Vec<(&'static str, String)> {
    session.report().assumptions.iter().map(|assumption| (assumption.broken, assumption.by.clone())).collect()
}

/// Even if the network and the disk each take the full Δ, a message arrives before its round ends.
#[test]
fn messages_with_the_maximum_delay_arrive_within_their_round() {
    let network = json!({ "model": "synchronous", "min_ms": 50, "delta_ms": 50 });
    let session = run(network, 50_000, json!({}));
    assert_eq!(decisions(&session), [["red"], ["red"], ["red"]]);
    assert!(session.world().ledger().is_clean());
}

/// A disk that takes longer than Δ breaks the assumption on steps, and may break Agreement.
#[test]
fn a_slow_disk_is_noticed() {
    let network = json!({ "model": "synchronous", "min_ms": 50, "delta_ms": 50 });
    let session = run(network, 50_001, json!({}));
    assert_eq!(broken_assumptions(&session)[0].0, "A node that is up takes its next step within Δ.");
}

/// Rounds that are shorter than the message delay break an assumption, even in the synchronous model.
#[test]
fn rounds_that_are_too_short_are_noticed() {
    let network = json!({ "model": "synchronous", "min_ms": 50, "delta_ms": 50 });
    let session = run(network, 0, json!({ "settings": { "f": 1, "round_ms": 40 } }));
    assert_eq!(decisions(&session), [["red"], ["green"], ["blue"]]);
    let late = ("A message arrives before its round is over.", "a message that came too late".to_owned());
    assert_eq!(broken_assumptions(&session), [late]);
}

/// Outside the synchronous model, Agreement is still checked and can be violated.
#[test]
fn other_timing_models_are_reported_as_broken_assumptions() {
    for (model, by) in [("partially-synchronous", "partial synchrony"), ("asynchronous", "the asynchronous model")] {
        let session = run(json!({ "model": model, "min_ms": 5 }), 0, json!({}));
        let expected = ("The network is synchronous, and every node knows Δ.", by.to_owned());
        assert_eq!(broken_assumptions(&session)[0], expected);
    }
    let network = json!({ "model": "partially-synchronous", "min_ms": 5, "delta_ms": 50 });
    let session = run(network, 0, json!({ "settings": { "f": 1, "round_ms": 4 } }));
    let agreement = session.properties().into_iter().find(|property| property.name == "Agreement").expect("watched");
    assert!(matches!(agreement.status, Status::Violated { .. }), "{agreement:?}");
    assert_eq!(broken_assumptions(&session).len(), 2);
}

/// FloodSet's random scenarios crash nodes, but break none of its assumptions.
#[test]
fn random_scenarios_stay_within_the_synchronous_model() {
    let info = registry::find("floodset").expect("registered");
    let (mut crashed, mut crashed_with_disk_delay) = (0, 0);
    for seed in 0..400 {
        let scenario = swarm::generate(info, "correct", seed);
        assert_eq!(scenario.network.model, Model::Synchronous);
        let mut session =
            Session::with(scenario, Vec::new(), Options { trace: false, properties: true }).expect("a run");
        session.play(2_000_000, 100_000);
        let world = session.world();
        assert!(world.ledger().is_clean(), "seed {seed}: {:?}", world.ledger().broken());
        crashed += usize::from(world.up().len() < usize::from(world.scenario().nodes));
        crashed_with_disk_delay +=
            usize::from(world.scenario().disk.max_us > 0 && world.up().len() < usize::from(world.scenario().nodes));
    }
    assert!(crashed > 150 && crashed_with_disk_delay > 100, "{crashed} {crashed_with_disk_delay}");
}
