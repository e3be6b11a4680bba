//! Benchmarks of this project's Raft: a simulation with the same workload as the other libraries get, and a
//! model-checking run.

use crate::cluster::{END_US, PROPOSAL_US};
use consensus_checker::checker::cluster::Question;
use consensus_checker::checker::{Bounds, Order, answer};
use consensus_simulation::scenario::{Scenario, Step, Verb};
use consensus_simulation::simulation::{Options, World};
use std::sync::Arc;

const SIMULATION_SCENARIO: &str = r#"{
    "version": 1, "protocol": "raft", "nodes": 5, "seed": 7,
    "settings": { "election_timeout_ms": [100, 200], "heartbeat_ms": 50 },
    "network": { "model": "partially-synchronous", "min_ms": 10, "delta_ms": 15, "gst_ms": 0, "drift_ppm": 0,
                 "links": "in-order" },
    "disk": { "min_us": 0, "max_us": 0 },
    "stop": { "at_ms": 120000 }
}"#;

/// The scenario for the model checker: three nodes and two proposals.
const SEARCH_SCENARIO: &str = r#"{
    "version": 1, "protocol": "raft", "nodes": 3,
    "network": { "model": "partially-synchronous" },
    "script": [{ "do": "propose", "node": 0, "value": "x" }, { "do": "propose", "node": 1, "value": "y" }],
    "stop": { "quiescent": true }
}"#;

/// Searches a million states of Raft and returns how many were generated.
pub fn search(threads: usize) -> u64 {
    let scenario = Scenario::try_from_json(SEARCH_SCENARIO).expect("a scenario");
    let bounds = Bounds { states: 1_000_000, ..Bounds::NONE };
    let answer = answer::try_ask(&scenario, &Question::default(), Order::Breadth, bounds, threads).expect("an answer");
    answer.progress.generated
}

/// Runs the cluster, and returns the numbers of delivered messages and committed commands. `record` enables tracing and
/// property checking.
pub fn run(record: bool) -> [u64; 2] {
    let mut scenario = Scenario::try_from_json(SIMULATION_SCENARIO).expect("a scenario");
    // Proposals do not change who is elected first, so a short run finds the leader.
    let mut world = World::new(Arc::new(scenario.clone()), Arc::default(), Options::default()).expect("a world");
    while world.leaderships().is_empty() && world.step() {}
    let leader = world.leaderships().get(0).expect("a leader").node;
    // Build the script in code, because it exceeds the limit on steps in a scenario file.
    let times = (world.now()..END_US).step_by(PROPOSAL_US as usize);
    let verb = || Verb::Propose { node: leader, value: "x".to_owned() };
    let propose = |at| Step { at_us: Some(at), verb: verb(), optional: false };
    scenario.script = times.map(propose).collect();

    let options = Options { trace: record, properties: record };
    let mut world = World::new(Arc::new(scenario), Arc::default(), options).expect("a world");
    while world.step() {}
    let committed = world.application(leader).applied;
    // Allow one second's worth of proposals to be missing, for the election and for those still in flight.
    assert!(committed > (END_US - 1_000_000) / PROPOSAL_US, "{committed} commits are too few");
    [world.message_counts().iter().map(|counts| counts.delivered).sum(), committed]
}
