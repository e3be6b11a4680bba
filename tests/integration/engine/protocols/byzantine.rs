//! Tests Byzantine nodes in the four crash-tolerant replication protocols and in PBFT.
//!
//! A Byzantine node (a "liar" in the settings) equivocates by running as two twins ("faces"), each of which talks to a
//! different part of the cluster.

use super::runs::with_fields;
use consensus_checker::checker::walks::{Plan, Walks};
use consensus_engine::session::Session;
use consensus_protocols::protocol::{NodeId, NodeSet, liars};
use consensus_simulation::diagnosis::{Cause, diagnose};
use consensus_simulation::scenario::Scenario;
use serde_json::{Value, json};

const CRASH_TOLERANT_PROTOCOLS: [&str; 4] = ["raft", "multi-paxos", "zab", "vr"];
const MODELS: [&str; 3] = ["synchronous", "partially-synchronous", "asynchronous"];

fn file(protocol: &str, nodes: u8, model: &str, overrides: Value) -> Value {
    let defaults = json!({"version": 1, "protocol": protocol, "nodes": nodes, "network": {"model": model},
        "clients": {"count": 2, "operations": 1000}, "stop": {"at_ms": 12_000}});
    with_fields(defaults, overrides)
}

pub(super) fn scenario(protocol: &str, nodes: u8, model: &str, overrides: Value) -> Result<Scenario, String> {
    Scenario::try_from_json(file(protocol, nodes, model, overrides).to_string()).map_err(|error| error.to_string())
}

pub(super) fn run(protocol: &str, nodes: u8, model: &str, overrides: Value) -> Session {
    super::runs::run(&file(protocol, nodes, model, overrides))
}

/// Returns a run in which the current leader turns Byzantine after two seconds.
fn with_byzantine_leader(protocol: &str, nodes: u8, model: &str, seed: u64) -> Session {
    let honest = run(protocol, nodes, model, json!({"seed": seed, "stop": {"at_ms": 2000}}));
    let leader = honest.world().leaderships().last().unwrap().node;
    let settings = json!({"liars": 1, "first_liar": leader.0, "lie_from_ms": 2000});
    run(protocol, nodes, model, json!({"seed": seed, "settings": settings}))
}

fn has_forked(session: &Session) -> bool {
    session
        .world()
        .monitor()
        .violated()
        .is_some_and(|violation| ["Total order", "State Machine Safety"].contains(&violation.name))
}

#[test]
fn a_byzantine_leader_forks_the_log_of_each_crash_tolerant_protocol() {
    for (protocol, nodes) in CRASH_TOLERANT_PROTOCOLS.into_iter().flat_map(|protocol| [(protocol, 3), (protocol, 5)]) {
        let session = with_byzantine_leader(protocol, nodes, "synchronous", 1);
        assert!(has_forked(&session), "{protocol}, {nodes} nodes");
        assert_eq!(session.report().assumptions[0].broken, "A node may crash, but it never lies.");
    }
}

#[test]
fn pbft_outlasts_a_lying_primary() {
    for (nodes, model) in (4..=7).flat_map(|nodes| MODELS.map(|model| (nodes, model))) {
        let session = with_byzantine_leader("pbft", nodes, model, 1);
        let world = session.world();
        assert!(world.monitor().violated().is_none() && world.too_many_byzantine().is_none(), "{nodes}, {model}");
        let answered = world
            .clients()
            .history()
            .iter()
            .filter(|operation| operation.invoked.0 > 2_000_000 && operation.answered.is_some());
        assert!(model == "asynchronous" || answered.count() >= 5, "{nodes}, {model}");
    }
}

#[test]
fn pbft_forks_when_a_third_of_the_nodes_are_byzantine() {
    for (nodes, byzantine) in [(3, 1), (4, 2), (7, 3)] {
        let script = ["x", "y"].map(|value| json!({"at_ms": 0, "do": "propose", "node": 0, "value": value}));
        let session = run("pbft", nodes, "synchronous", json!({"settings": {"liars": byzantine}, "script": script}));
        assert!(has_forked(&session), "{byzantine} of {nodes}");
        assert_eq!(session.report().assumptions[0].broken, "Fewer than a third of the nodes lie.");
    }
}

#[test]
fn a_run_is_the_same_until_its_liars_begin() {
    for protocol in CRASH_TOLERANT_PROTOCOLS.into_iter().chain(["pbft"]) {
        let script = json!([{"at_ms": 700, "do": "crash", "node": 1}, {"at_ms": 1500, "do": "restart", "node": 1}]);
        let trace = |settings: Value| {
            let overrides = json!({"settings": settings, "script": script, "stop": {"at_ms": 2999}});
            run(protocol, 5, "partially-synchronous", overrides).report().trace_hash
        };
        assert_eq!(trace(json!({"liars": 2, "lie_from_ms": 3000})), trace(json!({})), "{protocol}");
        assert_ne!(trace(json!({"liars": 2, "lie_from_ms": 200})), trace(json!({})), "{protocol}");
    }
}

#[test]
fn a_byzantine_node_and_a_crash_are_diagnosed_as_the_cause_of_a_stall() {
    let overrides =
        json!({"settings": {"liars": 1, "second_face": 0b11000}, "script": [{"at_ms": 0, "do": "crash", "node": 4}]});
    let session = run("pbft", 5, "synchronous", overrides);
    let diagnosis = diagnose(session.world()).unwrap();
    assert_eq!((diagnosis.cause, diagnosis.nodes), (Cause::Byzantine, NodeSet::of(NodeId(0))));
    assert!(session.world().monitor().violated().is_none());
}

#[test]
fn any_two_quorums_share_an_honest_node_and_the_honest_nodes_are_one() {
    for nodes in 1..=25 {
        let (f, quorum) = (liars::tolerable(nodes), liars::quorum(nodes));
        assert!(3 * f < nodes && 2 * quorum > nodes + f && quorum <= nodes - f, "{nodes}");
    }
}

/// Castro and Liskov 1999, figure 1, without the client's messages.
#[test]
fn a_command_of_pbft_costs_two_n_times_n_minus_one_messages() {
    for nodes in [4_u8, 5, 7] {
        let script = json!([{"at_ms": 0, "do": "propose", "node": 0, "value": "x"}]);
        let scenario = json!({"version": 1, "protocol": "pbft", "nodes": nodes, "network": {"model": "synchronous"},
            "script": script, "stop": {"at_ms": 5000}});
        let session = super::runs::run(&scenario);
        let sent: u64 = session.world().message_counts().iter().map(|counts| counts.sent).sum();
        assert_eq!(sent, 2 * u64::from(nodes) * u64::from(nodes - 1));
    }
}

#[test]
fn a_view_change_by_a_single_backup_is_not_a_stall() {
    let script = json!([
        {"at_ms": 0, "do": "partition", "groups": [[3]]},
        {"at_ms": 0, "do": "propose", "node": 3, "value": "x"},
        {"at_ms": 1000, "do": "heal"}
    ]);
    let overrides = json!({"script": script, "clients": {"count": 1, "operations": 1}, "stop": {"at_ms": 30_000}});
    let session = run("pbft", 4, "synchronous", overrides);
    assert_eq!(session.world().cluster().summary(NodeId(3)).unwrap().role, "view change");
    assert_eq!(diagnose(session.world()), None);
}

#[test]
fn random_walks_report_no_false_violation_for_byzantine_restarts_or_small_clusters() {
    for (nodes, byzantine, sizes) in [(3, 2, 3..=3), (5, 1, 3..=5)] {
        let scenario = scenario("pbft", nodes, "asynchronous", json!({"settings": {"liars": byzantine}})).unwrap();
        let mut plan = Plan::default();
        (plan.walks, plan.nodes) = (300, sizes);
        let mut walks = Walks::new(&scenario, plan).unwrap();
        while !walks.advance(1000).ended {}
        assert!(!walks.outcome().verdict().contains("violated"), "{byzantine} of {nodes}");
    }
}

#[test]
fn invalid_byzantine_settings_are_rejected() {
    for (settings, expected) in [
        (json!({"liars": 3}), "liars must be below the number of nodes"),
        (json!({"liars": 1, "first_liar": 3}), "first_liar must be one of the 3 nodes"),
        (json!({"liars": 1, "second_face": 8}), "second_face must name only the 3 nodes"),
        (json!({"liars": 1, "snapshot_every": 5}), "cannot be combined with snapshot_every"),
        (json!({"liars": 1, "initial_members": 2}), "cannot be combined with initial_members"),
    ] {
        let error = scenario("raft", 3, "synchronous", json!({"settings": settings})).unwrap_err();
        assert!(error.contains(expected), "{error}");
    }
}
