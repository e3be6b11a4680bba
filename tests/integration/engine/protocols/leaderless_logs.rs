//! Tests the fault tolerance and message cost of the leaderless replicated logs built on FloodSet and on Ben-Or (the
//! "randomised log"). The numbered deviations from the papers are listed in `docs/deviations.md`.

use super::runs::with_fields;
use consensus_checker::checker::answer;
use consensus_checker::checker::request::CheckRequest;
use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::report::Report;
use consensus_simulation::scenario::library;
use serde_json::{Value, json};

fn run(protocol: &str, nodes: u8, model: &str, overrides: Value) -> Session {
    let file = json!({"version": 1, "protocol": protocol, "nodes": nodes, "network": {"model": model}});
    super::runs::run(&with_fields(file, overrides))
}

/// Runs a scenario under continuous client load, and performs `steps` after one second.
fn run_under_load(protocol: &str, nodes: u8, model: &str, steps: &[Value]) -> Session {
    let script: Vec<Value> = steps.iter().map(|step| with_fields(step.clone(), json!({"at_ms": 1000}))).collect();
    let overrides = json!({"clients": {"count": 3, "operations": 1000}, "script": script, "stop": {"at_ms": 20_000}});
    run(protocol, nodes, model, overrides)
}

/// Counts the commands submitted after the first second that `node` has delivered.
fn later_commands(session: &Session, node: u8) -> usize {
    let world = session.world();
    let later = world.clients().history().iter().filter(|operation| operation.invoked.0 > 1_000_000);
    later.filter(|operation| world.application(NodeId(node)).knows(operation.command)).count()
}

fn crashes(nodes: impl IntoIterator<Item = u8>) -> Vec<Value> {
    nodes.into_iter().map(|node| json!({"do": "crash", "node": node})).collect()
}

#[test]
fn the_floodset_log_grows_whichever_node_survives() {
    for survivor in 0..5 {
        let session =
            run_under_load("floodset-log", 5, "synchronous", &crashes((0..5).filter(|node| *node != survivor)));
        assert!(later_commands(&session, survivor) > 20 && session.world().monitor().violated().is_none());
    }
}

/// Deviation 4. Outside the synchronous model, a node ignores a message of a finished round. It keeps the commands of a
/// later epoch for its own next one. In the source: Such messages do not exist. Reason: A finished round must not
/// change.
#[test]
fn the_floodset_log_diverges_when_messages_are_late() {
    let session = run_under_load("floodset-log", 5, "asynchronous", &[json!({"do": "start-adversary"})]);
    assert!(session.world().monitor().violated().is_some());
}

#[test]
fn the_randomised_log_grows_under_the_adversary_that_stops_raft() {
    let steps = [crashes([0, 1]), vec![json!({"do": "start-adversary"})]].concat();
    assert!(later_commands(&run_under_load("ben-or-log", 5, "asynchronous", &steps), 4) >= 6);
    assert_eq!(later_commands(&run_under_load("raft", 5, "asynchronous", &steps), 4), 0);
}

/// Deviation 7. A node writes each step to its disk before it sends it. After a wait of `retry_ms`, it sends `Status`,
/// and the receiver repeats what is missing. In the source: Links are reliable, and crashed processes stay down.
/// Reason: Messages may be lost, and a restarted node must not contradict itself.
#[test]
fn the_randomised_log_brings_a_restarted_node_up_to_date() {
    let script = json!([{"at_ms": 500, "do": "crash", "node": 2}, {"at_ms": 9000, "do": "restart", "node": 2}]);
    let overrides = json!({"clients": {"count": 2, "operations": 5}, "script": script, "stop": {"at_ms": 12_000}});
    assert_eq!(run("ben-or-log", 3, "synchronous", overrides).world().application(NodeId(2)).applied, 10);
}

#[test]
fn the_randomised_log_grows_among_25_nodes() {
    let overrides = json!({"clients": {"count": 3, "operations": 10}, "stop": {"at_ms": 20_000}});
    assert_eq!(run("ben-or-log", 25, "synchronous", overrides).world().application(NodeId(24)).applied, 30);
}

/// Deviation 5. A node that has decided an epoch sends `Decided` with its commands, and leaves the epoch. In the
/// source: A process of Ben-Or takes part in further rounds. Reason: No node waits for one that has moved on.
#[test]
fn an_epoch_costs_what_its_rounds_add_up_to() {
    for nodes in [2, 3, 5] {
        let script: Vec<Value> =
            (0..nodes).map(|node| json!({"at_ms": 1, "do": "propose", "node": node, "value": "x"})).collect();
        let messages = |protocol, settings| {
            let overrides = json!({"settings": settings, "script": script, "stop": {"at_ms": 5000}});
            run(protocol, nodes, "synchronous", overrides).world().trace().messages.len()
        };
        let round = usize::from(nodes) * usize::from(nodes - 1);
        assert_eq!(messages("floodset-log", json!({})), usize::from(nodes) * round);
        assert_eq!(messages("floodset-log", json!({"f": 1})), 2 * round);
        // Two nodes wait for each other in every step, so they vote alike.
        assert!(nodes > 2 || messages("ben-or-log", json!({})) == 6 * round);
    }
}

#[test]
fn a_search_of_the_floodset_log_covers_an_epoch_by_default() {
    let scenario = library::bug("floodset-log", "one-round-less").unwrap().try_scenario().unwrap();
    let CheckRequest { question, order, bounds } = CheckRequest::from_json(r#"{"crashes": 1}"#, &scenario).unwrap();
    assert!(answer::try_ask(&scenario, &question, order, bounds, 1).unwrap().violated());
}

/// A lost disk is outside the model of these protocols, and the report says so.
#[test]
fn a_node_that_has_lost_its_disk_stays_behind_in_an_idle_cluster() {
    for (protocol, next_command_helps) in [("lamport", true), ("ben-or-log", true), ("floodset-log", false)] {
        let mut script = vec![
            json!({"at_ms": 10, "do": "propose", "node": 0, "value": "red"}),
            json!({"at_ms": 2000, "do": "crash", "node": 2}),
            json!({"at_ms": 2100, "do": "restart", "node": 2, "disk": "lost"}),
        ];
        let report = |script: &[Value]| {
            Report::of(run(protocol, 3, "synchronous", json!({"script": script, "stop": {"at_ms": 30_000}})).world())
        };
        let idle = report(&script);
        assert_eq!((idle.nodes[2].applied, idle.stalled.unwrap().nodes), (0, vec![2]), "{protocol}");
        assert_eq!(idle.assumptions[0].by, "restart with the disk lost", "{protocol}");
        assert_ne!(
            idle.properties.iter().find(|property| property.name == "Agreement").unwrap().status,
            "holds",
            "{protocol}"
        );

        script.push(json!({"at_ms": 5000, "do": "propose", "node": 0, "value": "blue"}));
        let later = report(&script);
        assert_eq!((later.nodes[2].applied == 2, later.violated()), (next_command_helps, !next_command_helps));
    }
}
