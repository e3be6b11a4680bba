//! Tests the diagnosis of a stalled run: the cause that it reports, and the remedy that it suggests.

use super::*;
use consensus_simulation::diagnosis::Diagnosis;
use consensus_simulation::scenario::Verb;

fn stalled(protocol: &str, nodes: u8, script: Value) -> (Session, Diagnosis) {
    let session =
        run(protocol, partially_synchronous(), script, json!({ "nodes": nodes, "stop": { "at_ms": 60_000 } }));
    let mut session = Session::open(session.recording()).unwrap();
    session.seek_time(20_000_000);
    let diagnosis = session.diagnosis().expect("a stall");
    (session, diagnosis)
}

/// Applies the suggested remedy, asserts that the run makes progress again, and returns the diagnosis.
fn apply_remedy(protocol: &str, nodes: u8, script: Value) -> Diagnosis {
    let (mut session, diagnosis) = stalled(protocol, nodes, script);
    let before = session.world().progress_at();
    assert!(!diagnosis.change.is_empty());
    for verb in diagnosis.change.clone() {
        session.perform(verb);
    }
    assert_eq!(session.diagnosis(), None, "{protocol}: {:?}", diagnosis.change);
    session.run();
    assert!(session.world().progress_at() > before, "{protocol}: {:?}", diagnosis.change);
    diagnosis
}

fn crash(node: u8) -> Value {
    json!({ "at_ms": 3000, "do": "crash", "node": node })
}

fn pause(node: u8) -> Value {
    json!({ "at_ms": 3000, "do": "pause", "node": node })
}

fn partition(groups: Value) -> Value {
    json!({ "at_ms": 3000, "do": "partition", "groups": groups })
}

/// Returns a step that proposes a value just after the faults, so that there is pending work.
fn propose(node: u8) -> Value {
    json!({ "at_ms": 3001, "do": "propose", "node": node, "value": "x" })
}

#[test]
fn no_quorum() {
    let cases = [
        (json!([crash(0), crash(1), crash(2), propose(3)]), 1, "n0, n1 and n2 are down"),
        (json!([pause(0), pause(1), pause(2), propose(3)]), 1, "n0, n1 and n2 are paused"),
        (
            json!([crash(4), pause(1), pause(2), propose(3)]),
            1,
            "n4 is down. n1 and n2 are paused. A quorum is three, but at most two nodes",
        ),
        (json!([crash(0), crash(1), crash(2), crash(3), propose(4)]), 2, "are down"),
        (json!([partition(json!([[0, 1], [2, 3], [4]])), propose(3)]), 1, "separates n0 and n1 from n2 and n3 from n4"),
        (json!([partition(json!([[0], [1], [2], [3], [4]])), propose(3)]), 1, "no two nodes can vote"),
        (json!([crash(0), crash(1), crash(2), partition(json!([[3], [0, 1, 2, 4]])), propose(3)]), 2, "are down"),
        (json!([crash(4), partition(json!([[0, 1], [2, 3, 4]])), propose(3)]), 1, "n4 is down"),
    ];
    for (script, changes, expected_text) in cases {
        let (session, _) = stalled("raft", 5, script.clone());
        let diagnosis = apply_remedy("raft", 5, script);
        let why = diagnosis.why(session.world());
        assert_eq!((diagnosis.cause.name(), diagnosis.change.len()), ("no quorum reachable", changes), "{diagnosis:?}");
        assert!(why.contains(expected_text) && why.contains("A quorum is three"), "{why}");
    }
    let script = json!([{ "at_ms": 1, "do": "crash", "node": 0 }, { "at_ms": 1, "do": "crash", "node": 1 },
                        { "at_ms": 2, "do": "propose", "node": 2, "value": "x" }]);
    assert_eq!(apply_remedy("paxos", 3, script).change.len(), 1);
}

#[test]
fn the_remedy_prefers_a_resume_to_a_restart() {
    let (_, diagnosis) = stalled("raft", 3, json!([crash(0), pause(1), propose(2)]));
    assert!(matches!(diagnosis.change[..], [Verb::Resume { node }] if node.0 == 1), "{:?}", diagnosis.change);
}

#[test]
fn an_unavailable_sequencer_is_diagnosed() {
    let cut = |from: u8, to: u8| json!({ "at_ms": 3000, "do": "cut", "from": from, "to": to });
    for (script, cause) in [
        (json!([crash(0), propose(1)]), "sequencer down"),
        (json!([pause(0), propose(1)]), "sequencer paused"),
        (json!([partition(json!([[0]])), propose(1)]), "sequencer cut off"),
        (json!([cut(1, 0), propose(1)]), "sequencer cut off"),
    ] {
        assert_eq!(apply_remedy("sequencer", 3, script).cause.name(), cause);
    }
}

#[test]
fn a_node_that_reaches_a_majority_is_enough() {
    // All links between the others are cut: a star around node 0, which can lead.
    let mut script = Vec::new();
    for (from, to) in [(1, 2), (1, 3), (1, 4), (2, 3), (2, 4), (3, 4)] {
        script.push(json!({ "at_ms": 10, "do": "cut", "from": from, "to": to }));
        script.push(json!({ "at_ms": 10, "do": "cut", "from": to, "to": from }));
    }
    script.push(json!({ "at_ms": 1000, "do": "propose", "node": 0, "value": "x" }));
    let session =
        run("raft", partially_synchronous(), json!(script), json!({ "nodes": 5, "stop": { "at_ms": 60_000 } }));
    assert!(all_delivered(&session.report(), &["x"]));
    assert_eq!(session.diagnosis(), None);
}

#[test]
fn nothing_to_do_is_no_stall() {
    let script = json!([{ "at_ms": 100, "do": "propose", "node": 1, "value": "x" }, crash(0)]);
    assert_eq!(run("sequencer", partially_synchronous(), script.clone(), json!({})).diagnosis(), None);
    assert_eq!(
        run("paxos", partially_synchronous(), json!([script[0], crash(0), crash(1)]), json!({})).diagnosis(),
        None
    );
    assert_eq!(
        run("reliable", partially_synchronous(), json!([crash(0), crash(1), propose(2)]), json!({})).diagnosis(),
        None
    );
}

#[test]
fn a_proposal_to_a_crashed_node_is_named() {
    let script = json!([crash(0), { "at_ms": 4000, "do": "propose", "node": 0, "value": "1" }]);
    let stalled =
        run("paxos", partially_synchronous(), script, json!({ "nodes": 3 })).report().stalled.expect("a reason");
    assert!(stalled.why.contains("n0 is down") && stalled.nodes == [0], "{stalled:?}");
}

#[test]
fn a_message_breaks_the_bound_before_it_arrives() {
    let script = json!([{ "at_ms": 2000, "do": "slow", "node": "leader", "to": "follower", "by_ms": 60_000 }]);
    let report =
        run("raft", partially_synchronous(), script, json!({ "nodes": 3, "stop": { "at_ms": 5000 } })).report();
    let [broken] = &report.assumptions[..] else { panic!("{:?}", report.assumptions) };
    assert!(broken.broken.contains("within Δ") && (2000..2300).contains(&broken.at_ms), "{broken:?}");
}

/// Runs Raft until `at_ms`, asserts that a proposal is still undelivered, and returns all statuses other than "holds".
fn open_statuses(settings: Value, network: Value, at_ms: u64) -> Vec<&'static str> {
    let script = json!([{ "at_ms": 100, "do": "propose", "node": 0, "value": "x" }]);
    let session = run("raft", network, script, json!({ "settings": settings, "stop": { "at_ms": at_ms } }));
    assert!(session.report().nodes.iter().all(|node| node.delivered.is_empty()));
    session.report().properties.iter().map(|property| property.status).filter(|status| *status != "holds").collect()
}

#[test]
fn liveness_is_judged_by_the_time_outs_that_were_given() {
    let long_timeouts =
        open_statuses(json!({ "election_timeout_ms": [50_000, 60_000] }), partially_synchronous(), 40_000);
    assert!(long_timeouts.contains(&"pending") && !long_timeouts.contains(&"violated"), "{long_timeouts:?}");
    // Elections that end before a vote can arrive: "broadcastTime ≪ electionTimeout" (Raft §5.6) does not hold.
    let slow_network = json!({ "model": "partially-synchronous", "min_ms": 900, "delta_ms": 1000 });
    let short_timeouts =
        open_statuses(json!({ "election_timeout_ms": [20, 30], "heartbeat_ms": 10 }), slow_network, 120_000);
    assert!(short_timeouts.contains(&"pending") && !short_timeouts.contains(&"violated"), "{short_timeouts:?}");
}
