//! Tests the liveness verdicts and stall diagnoses of Raft runs with membership changes.

use super::{partially_synchronous, run};
use consensus_checker::swarm;
use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_protocols::protocols::registry;
use consensus_simulation::diagnosis::diagnose;
use consensus_simulation::properties::Status;
use consensus_simulation::scenario::Verb;
use serde_json::{Value as Json, json};

fn propose(at_ms: u64, value: &str) -> Json {
    json!({ "at_ms": at_ms, "do": "propose", "node": 0, "value": value })
}

fn crash(at_ms: u64, node: u8) -> Json {
    json!({ "at_ms": at_ms, "do": "crash", "node": node })
}

fn raft(nodes: u8, settings: Json, script: Json, until_ms: u64) -> Session {
    let network = json!({ "model": "partially-synchronous", "delta_ms": 10, "min_ms": 2 });
    run("raft", network, script, json!({ "nodes": nodes, "settings": settings, "stop": { "at_ms": until_ms } }))
}

fn validity(session: &Session) -> Status {
    let mut properties = session.world().properties(None).into_iter();
    properties.find(|property| property.name == "Validity").unwrap().status
}

#[track_caller]
fn pending(session: &Session) -> String {
    assert!(!session.report().violated(), "{}", session.report().json());
    let Status::Pending { why } = validity(session) else { panic!("{:?}", validity(session)) };
    why
}

#[test]
fn a_crashed_node_need_not_be_added() {
    let script = json!([crash(900, 3), propose(1000, "add n3")]);
    let session = raft(4, json!({ "initial_members": 3 }), script, 15_000);
    let why = pending(&session);
    assert!(why.ends_with("; n3 cannot be added while it is down, paused or cut off"), "{why}");
    assert_eq!((session.world().members().len(), session.world().quorum()), (3, 2));
}

#[test]
fn a_node_is_added_once_it_has_restarted() {
    let script = json!([crash(900, 3), propose(1000, "add n3"), { "at_ms": 14_000, "do": "restart", "node": 3 }]);
    let session = raft(4, json!({ "initial_members": 3 }), script, 17_000);
    assert_eq!(validity(&session), Status::Holds);
    assert_eq!((session.world().members().len(), session.world().quorum()), (4, 3));
}

#[test]
fn a_request_to_add_a_crashed_node_hides_no_other_request() {
    let script = json!([crash(900, 3), propose(1000, "add n3"), propose(14_999, "a")]);
    let why = pending(&raft(4, json!({ "initial_members": 3 }), script, 15_000));
    assert!(why.starts_with("no node has delivered a,"), "{why}");
}

#[test]
fn a_request_to_add_a_crashed_node_can_hold_up_other_changes() {
    let script = json!([crash(1207, 1), propose(3426, "add n1"), propose(4151, "add n0")]);
    let session = raft(2, json!({ "initial_members": 1 }), script, 30_000);
    pending(&session);
    assert_eq!(swarm::examine(session.scenario()).unwrap().result.failure, None);
}

#[test]
fn a_removed_node_is_added_again_only_with_pre_vote() {
    let script = || json!([propose(1000, "remove n2"), propose(4000, "add n2")]);
    let session = raft(3, json!({}), script(), 60_000);
    assert_eq!(validity(&session), Status::Holds);
    assert!(session.world().members().contains(NodeId(2)));
    let why = pending(&raft(3, json!({ "pre_vote": false }), script(), 60_000));
    assert!(why.ends_with("so Validity is not promised with these settings"), "{why}");
}

#[test]
fn a_removed_node_that_waits_is_no_stall() {
    let session = raft(3, json!({}), json!([propose(1000, "remove n2"), propose(3000, "a")]), 10_000);
    assert_eq!(diagnose(session.world()), None);
}

#[test]
fn a_change_that_leaves_no_quorum_violates_nothing() {
    for (down, removed) in [(0, 1), (1, 2), (2, 0)] {
        let script = json!([crash(900, down), propose(2000, &format!("remove n{removed}")), propose(3000, "a")]);
        let session = run("raft", partially_synchronous(), script, json!({ "stop": { "at_ms": 20_000 } }));
        assert!(!session.world().can_progress());
        pending(&session);
    }
}

#[test]
fn the_swarm_adds_crashed_nodes_and_removed_ones() {
    let (mut left_out, mut again) = (0, 0);
    for seed in 0..200 {
        let scenario = swarm::generate(registry::find("raft").unwrap(), "correct", seed);
        let requests = |word: &str| {
            let steps = scenario.script.iter();
            steps.filter(|step| matches!(&step.verb, Verb::Propose { value, .. } if value.starts_with(word))).count()
        };
        if requests("add ") > 0 {
            assert_eq!(swarm::examine(&scenario).unwrap().result.failure, None, "seed {seed}: {}", scenario.to_json());
            left_out += requests("add ") - requests("remove ");
            again += requests("remove ");
        }
    }
    assert!(left_out > 15 && again > 15, "{left_out} and {again}");
}
