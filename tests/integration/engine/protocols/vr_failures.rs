//! Tests Viewstamped Replication with up to f failures and with more: which assumptions a run reports as broken, how a
//! stall is diagnosed, and which properties still hold.

use consensus_checker::swarm;
use consensus_simulation::properties::Assumption;
use consensus_simulation::report::Report;
use consensus_simulation::scenario::Model;
use consensus_simulation::simulation::{Options, World};
use serde_json::{Value, json};
use std::sync::Arc;
use test_support::effort::TestEffort;

fn run(nodes: u8, script: Value) -> Report {
    let scenario = json!({
        "version": 1, "title": "t", "protocol": "vr", "nodes": nodes, "seed": 3,
        "network": { "model": "partially-synchronous", "min_ms": 5, "delta_ms": 20 },
        "script": script, "stop": { "at_ms": 90_000, "quiescent": true }
    });
    super::runs::run(&scenario).report()
}

fn step_at(at_ms: u64, verb: &str, node: u8) -> Value {
    match verb {
        "restart" => json!({ "at_ms": at_ms, "do": verb, "node": node, "disk": "kept" }),
        "propose" => json!({ "at_ms": at_ms, "do": verb, "node": node, "value": format!("v{at_ms}") }),
        _ => json!({ "at_ms": at_ms, "do": verb, "node": node }),
    }
}

fn status(report: &Report, name: &str) -> &'static str {
    report.properties.iter().find(|property| property.name == name).unwrap().status
}

/// If all replicas crash at once, the log is lost. The group stalls with a diagnosis, and violates no property.
#[test]
fn restarting_all_replicas_stalls_with_a_diagnosis() {
    let script =
        [step_at(500, "propose", 0), step_at(2000, "crash", 0), step_at(2000, "crash", 1), step_at(2000, "crash", 2)];
    let restarts = [
        step_at(3000, "restart", 0),
        step_at(3000, "restart", 1),
        step_at(3000, "restart", 2),
        step_at(4000, "propose", 1),
    ];
    let report = run(3, json!([script, restarts].concat()));
    assert!(!report.violated(), "{}", report.json());
    let stalled = report.stalled.as_ref().expect("stalled");
    assert_eq!(
        stalled.why,
        "Nothing has been committed for 35.9 s. n0, n1 and n2 are recovering, and cannot vote yet. A quorum is two, but \
         no node can vote. Too few nodes still have the log for a recovery."
    );
    assert_eq!((stalled.cause, &stalled.nodes[..]), ("no quorum reachable", &[0, 1, 2][..]));
    assert_eq!(status(&report, "Validity"), "stalled");
    assert!(report.nodes.iter().all(|node| node.role == "recovering" && node.log.is_empty()));
    let assumption = &report.assumptions[0];
    assert_eq!((assumption.broken, assumption.by.as_str()), ("A majority of the nodes is up at any time.", "crash"));
}

/// A replica counts as crashed until it has recovered: the second crash is one too many, though both were never down at
/// once.
#[test]
fn a_crash_while_another_recovers_is_one_too_many() {
    let script = json!([
        step_at(500, "propose", 0),
        step_at(2000, "crash", 2),
        json!({ "at_ms": 2010, "do": "partition", "groups": [[2]] }),
        step_at(2020, "restart", 2),
        step_at(3000, "crash", 1),
        json!({ "at_ms": 3010, "do": "heal" }),
        step_at(3020, "restart", 1),
        step_at(4000, "propose", 0)
    ]);
    let report = run(3, script);
    assert!(!report.violated(), "{}", report.json());
    assert_eq!(report.assumptions[1].by, "crash while another node recovers");
    assert!(report.stalled.as_ref().is_some_and(|stalled| stalled.why.contains("n1 and n2 are recovering")));
    assert_eq!(report.nodes[0].log.len(), 2, "what n0 knows it keeps");
}

/// Every replica may crash in turn without losing data, as long as at most f have failed at any time.
#[test]
fn every_replica_may_crash_one_after_the_other() {
    let mut script = vec![step_at(500, "propose", 0)];
    for (round, node) in (0..3).chain(0..3).zip([0, 1, 2, 0, 1, 2]) {
        let from = 2000 + 4000 * (script.len() as u64 / 3 + round / 3);
        script.extend([
            step_at(from, "crash", node),
            step_at(from + 500, "restart", node),
            step_at(from + 2000, "propose", node),
        ]);
    }
    let report = run(3, json!(script));
    assert!(!report.violated() && report.assumptions.is_empty(), "{}", report.json());
    assert_eq!(report.stalled.map(|stalled| stalled.why), None);
    assert!(report.nodes.iter().all(|node| node.delivered.len() == 7 && node.delivered == report.nodes[0].delivered));
}

/// A primary that can send but not receive is replaced: the other two reach each other.
#[test]
fn a_primary_that_hears_no_quorum_is_replaced() {
    let cut = |from: u8| json!({ "at_ms": 1000, "do": "cut", "from": from, "to": 0 });
    let report = run(
        3,
        json!([step_at(500, "propose", 0), cut(1), cut(2), step_at(1500, "propose", 0), step_at(6000, "propose", 1)]),
    );
    assert!(!report.violated(), "{}", report.json());
    assert_eq!([1, 2].map(|node| report.nodes[node].delivered.len()), [3, 3]);
}

/// A restart cannot help once a majority has lost the log, so the diagnosis suggests none.
#[test]
fn no_restart_is_suggested_if_recovery_cannot_finish() {
    let script = json!([step_at(2000, "crash", 1), step_at(2000, "crash", 2), step_at(2500, "propose", 0)]);
    let scenario = json!({
        "version": 1, "title": "t", "protocol": "vr", "nodes": 3, "seed": 3,
        "network": { "model": "partially-synchronous", "min_ms": 5, "delta_ms": 20 },
        "script": script, "stop": { "at_ms": 5_000 }
    });
    let session = super::runs::run(&scenario);
    let diagnosis = session.diagnosis().expect("stalled");
    assert!(diagnosis.change.is_empty(), "{:?}", diagnosis.change);
    assert!(diagnosis.stuck);
}

/// Random scenarios sometimes crash more than f replicas at once, and permanent link cuts keep some from recovering.
/// Most must still end in a state that requires progress, or the swarm's liveness check would be vacuous.
#[test]
fn most_random_scenarios_end_in_a_state_that_requires_progress() {
    let info = consensus_protocols::protocols::registry::find("vr").unwrap();
    let (mut progress_required, mut bounded, mut broken) = (0, 0, 0);
    let effort = TestEffort::new(100, 400);
    for seed in effort.seeds() {
        let scenario = swarm::generate(info, "correct", seed);
        let model = scenario.network.model;
        let options = Options { trace: false, properties: false };
        let mut world = World::new(Arc::new(scenario), Arc::default(), options).unwrap();
        while world.step() {}
        bounded += u32::from(model != Model::Asynchronous);
        progress_required += u32::from(model != Model::Asynchronous && world.can_progress());
        broken += u32::from(world.ledger().is_broken(Assumption::MajorityUp));
    }
    assert!(progress_required * 4 > bounded * 3, "{progress_required} of {bounded}");
    assert!(broken > effort.scaled(20), "{broken}");
}
