//! Tests capturing the state of a run as a *position*, a cluster state that a user could also type.

use consensus_engine::session::Session;
use consensus_position::*;
use consensus_simulation::scenario::Scenario;
use serde_json::{Value, json};

/// Returns the position at the end of a run under the manual scheduler.
fn position(protocol: &str, nodes: usize, settings: Value, script: Vec<Value>) -> Result<Position, CaptureError> {
    let file = json!({
        "version": 1, "protocol": protocol, "nodes": nodes, "settings": settings, "script": script,
        "network": { "model": "asynchronous", "scheduler": "manual" }, "stop": { "quiescent": true },
    });
    let mut session = Session::try_new(Scenario::try_from_json(file.to_string()).unwrap()).unwrap();
    session.run();
    assert_eq!(session.world().ended().map(|end| end.word()), Some("quiescent"));
    Position::capture(session.world())
}

fn step(verb: &str, node: usize) -> Value {
    json!({ "do": verb, "node": node })
}

fn time_out(node: usize) -> Value {
    json!({ "do": "fire", "node": node, "timer": "Election" })
}

fn propose(node: usize, value: &str) -> Value {
    json!({ "do": "propose", "node": node, "value": value, "retry": false })
}

fn settle() -> Value {
    json!({ "do": "settle" })
}

#[test]
fn raft_has_logs_and_terms_and_names_only_the_leader_of_the_highest_term() {
    let mut script = vec![time_out(0), settle(), step("crash", 2), propose(0, "x"), settle()];
    let server = |node: usize, length: usize, term: Term| {
        let log = Some(vec![Some(Entry::of(1)); length]);
        Server { name: format!("n{node}"), log, term: Some(term), down: node == 2 }
    };
    let (nodes, leader) = (vec![server(0, 2, 1), server(1, 2, 1), server(2, 1, 1)], Leader { node: 0, term: Some(1) });
    let mut logs = Logs { nodes, leader: Some(leader), latest_term: None };
    assert_eq!(position("raft", 3, json!({ "pre_vote": false }), script.clone()), Ok(Position::Raft(logs.clone())));

    script.push(time_out(1));
    (logs.nodes[1].term, logs.leader) = (Some(2), None);
    assert_eq!(position("raft", 3, json!({ "pre_vote": false }), script), Ok(Position::Raft(logs)));
}

#[test]
fn paxos_has_promises_and_proposals_also_on_a_crashed_node() {
    let script = vec![step("crash", 2), propose(0, "red"), settle(), step("crash", 1)];
    let ballot = Ballot { round: 3, proposer: None };
    let accepted = Some(Proposal { ballot, value: "red".into() });
    let voter = AcceptorState::new(Promised::Ballot(ballot), accepted);
    let states = [voter.clone(), voter, AcceptorState::new(Promised::Nothing, None)];
    let acceptor = |(node, state)| Acceptor { name: format!("n{node}"), state: Some(state), down: node > 0 };
    let nodes = states.into_iter().enumerate().map(acceptor).collect();
    assert_eq!(position("paxos", 3, json!({}), script), Ok(Position::Paxos(Acceptors { nodes })));
}

#[test]
fn a_capture_error_carries_the_limit_and_the_actual_size() {
    assert_eq!(position("raft", 8, json!({}), vec![]), Err(CaptureError::TooManyNodes { nodes: 8, max: MAX_NODES }));
}

#[test]
fn a_run_beyond_the_limits_is_rejected_with_the_cause() {
    let capture_error = |nodes, settings, script| position("raft", nodes, settings, script).unwrap_err();
    let entries = |count| [vec![time_out(0)], vec![propose(0, "x"); count]].concat();
    let terms = |count| vec![[time_out(0), step("crash", 0), step("restart", 0)]; count].concat();
    for (error, cause) in [
        (position("zab", 3, json!({}), vec![]).unwrap_err(), "Only the state of Raft or of single-decree Paxos"),
        (capture_error(8, json!({}), vec![]), "up to 7 nodes, and this run has 8"),
        (capture_error(1, json!({}), entries(16)), "up to 16 entries in a log, and n0 has 17"),
        (capture_error(1, json!({}), terms(11)), "up to 10 terms, and these logs have 11"),
        (capture_error(1, json!({ "no_op": false }), terms(100)), "n0 has reached term 100"),
        (capture_error(1, json!({ "snapshot_every": 2 }), entries(3)), "snapshot"),
        (capture_error(3, json!({ "initial_members": 2 }), vec![]), "fixed members"),
        (capture_error(3, json!({ "liars": 1 }), vec![]), "Byzantine"),
    ] {
        assert!(error.to_string().contains(cause), "{error}");
    }
    assert_eq!(["raft", "paxos", "multi-paxos"].map(Position::supports_protocol), [true, true, false]);
}
