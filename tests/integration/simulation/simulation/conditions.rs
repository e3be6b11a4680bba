//! Tests conditions (predicates on a run, written in JSON), the `expect` steps that assert them, steps that name a node
//! by its role, and the clients' retry options.

use crate::simulation::{manual_network, partially_synchronous, run, scenario};
use consensus_engine::evaluation;
use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::properties::Status;
use consensus_simulation::scenario::{Condition, Recording, Verb};
use consensus_simulation::simulation::{EndReason, Options};
use serde_json::{Value, json};

fn condition(json: Value) -> Condition {
    Condition::from_json(&json.to_string(), 3).unwrap_or_else(|message| panic!("{message}"))
}

#[track_caller]
fn check(session: &Session, holds: bool, json: Value) {
    assert_eq!(evaluation::holds(&condition(json.clone()), session.world()), holds, "{json}");
}

/// Runs three Raft nodes that commit x and y. The leader crashes at 3 s, and a follower pauses at 6 s.
fn raft() -> Session {
    let script = json!([
        { "at_ms": 1000, "do": "propose", "node": 0, "value": "x" }, { "at_ms": 2000, "do": "propose", "node": 1, "value": "y" },
        { "at_ms": 3000, "do": "crash", "node": "leader" }, { "at_ms": 6000, "do": "pause", "node": "follower" }
    ]);
    run("raft", partially_synchronous(), script, json!({}))
}

#[test]
fn plain_conditions_evaluate_the_current_state() {
    let mut session = raft();
    let end = session.world();
    let crashed = (0..3).find(|node| !end.up().iter().any(|up| up.0 == *node)).expect("a crashed node");
    let paused = end.up().iter().find(|node| end.paused(*node)).expect("a paused node").0;
    let other = 3 - crashed - paused;
    for (holds, json) in [
        (false, json!({ "leader": "any" })),
        (true, json!({ "leaders": 0 })),
        (true, json!({ "node": crashed, "is": "crashed" })),
        (false, json!({ "node": crashed, "is": "up" })),
        (true, json!({ "node": paused, "is": "paused" })),
        (false, json!({ "node": "every", "is": "up" })),
        (true, json!({ "node": "every", "delivered": "x", "position": 2 })),
        (false, json!({ "node": "any", "delivered": "x", "position": 1 })),
        (true, json!({ "node": other, "delivered": "y" })),
        (true, json!({ "node": other, "logged": "y" })),
        (false, json!({ "node": "any", "decided": "z" })),
        (false, json!({ "lists": "differ" })),
        (true, json!({ "property": "Election Safety", "is": "holds" })),
        (false, json!({ "property": "Election Safety", "is": "violated" })),
        (true, json!({ "network": "whole" })),
        (false, json!({ "network": "divided" })),
        (true, json!({ "stalled": "any" })),
        (true, json!({ "stalled": "no quorum reachable" })),
        (false, json!({ "stalled": "a gap" })),
        (false, json!({ "broken": "any" })),
        (true, json!({ "possible": "x" })),
        (false, json!({ "possible": "z" })),
        (true, json!({ "epoch": { "at_least": 2 } })),
        (false, json!({ "epoch": { "at_most": 1 } })),
        (true, json!({ "nodes_up": 2 })),
        (true, json!({ "commands_delivered": 2 })),
        (true, json!({ "crashes": 1 })),
        (true, json!({ "operations": 2 })),
        (true, json!({ "unanswered": 0 })),
        (true, json!({ "interventions": 0 })),
        (true, json!({ "events": { "at_least": 100, "at_most": 100_000 } })),
        (true, json!({ "all": [{ "leaders": 0 }, { "not": { "crashes": 0 } }] })),
        (false, json!({ "all": [{ "leaders": 0 }, { "crashes": 0 }] })),
        (true, json!({ "any": [{ "crashes": 0 }, { "leaders": 0 }] })),
        (false, json!({ "any": [] })),
    ] {
        check(&session, holds, json);
    }
    // Before the pause, two nodes are up and one of them leads.
    session.seek_time(5_900_000);
    let leads = |node: &u8| session.world().leadership(NodeId(*node)).is_some();
    let leader = [other, paused].into_iter().find(leads).expect("a leader");
    check(&session, true, json!({ "leader": leader }));
    check(&session, false, json!({ "leader": crashed }));
    check(&session, true, json!({ "leader": "any", "epoch": 2 }));
    check(&session, false, json!({ "leader": "any", "epoch": 1 }));
    check(&session, false, json!({ "leader": "every" }));
    check(&session, true, json!({ "leaders": 1 }));
    check(&session, true, json!({ "lists": "equal" }));
}

#[test]
fn a_condition_over_time_looks_at_its_window() {
    let mut session = raft();
    let first = session.world().leaderships().get(0).unwrap().from / 1000;
    for (holds, json) in [
        (false, json!({ "never": { "leader": "any" } })),
        (true, json!({ "never": { "leader": "any" }, "to_ms": first - 1 })),
        (false, json!({ "never": { "leader": "any" }, "to_ms": first + 1 })),
        (true, json!({ "always": { "leaders": 1 }, "from_ms": first + 1, "to_ms": 2999 })),
        (false, json!({ "always": { "leaders": 1 }, "from_ms": first + 1, "to_ms": 3001 })),
        (true, json!({ "once": { "crashes": 1 } })),
        (false, json!({ "once": { "crashes": 1 }, "to_ms": 2999 })),
        (true, json!({ "finally": { "crashes": 1 }, "to_ms": 3001 })),
        (true, json!({ "finally": { "crashes": 0 }, "to_ms": 2999 })),
        // A window that lies between two events sees the state that lasts through it.
        (true, json!({ "finally": { "node": "any", "delivered": "x" }, "from_ms": 2500, "to_ms": 2500 })),
        (false, json!({ "never": { "node": "any", "delivered": "x" }, "from_ms": 2500, "to_ms": 2500 })),
        // The window extends past the end of the run at 10 s.
        (false, json!({ "never": { "crashes": 9 }, "to_ms": 11_000 })),
        (true, json!({ "all": [{ "once": { "crashes": 1 } }, { "never": { "crashes": 2 } }] })),
    ] {
        check(&session, holds, json);
    }
    session.seek(0);
    assert!(session.run_until(condition(json!({ "crashes": 1 }))));
    assert_eq!(session.world().now(), 3_000_000);
    assert!(session.run_until(condition(json!({ "once": { "crashes": 0 } }))), "the past counts");
    assert_eq!(session.world().now(), 3_000_000);
    assert!(!session.run_until(condition(json!({ "crashes": 2 }))));
}

#[test]
fn the_state_after_the_last_event_lasts_until_an_expectation() {
    // The last event is the arrival of the last message.
    for (time, met) in [("always", true), ("never", false)] {
        let script = json!([
            { "at_ms": 100, "do": "propose", "node": 0, "value": "x" },
            { "at_ms": 3000, "do": "expect", "that": { time: { "messages_in_flight": 0 }, "from_ms": 2000 } },
        ]);
        let session = run("best-effort", partially_synchronous(), script, json!({}));
        assert_eq!(!matches!(session.world().ended(), Some(EndReason::Unmet(_))), met, "{time}");
    }
}

/// Runs `script`, and returns the message of the `expect` step that failed, if any.
fn unmet(script: Value) -> Option<String> {
    match run("raft", partially_synchronous(), script, json!({})).world().ended() {
        Some(EndReason::Unmet(message)) => Some(message.clone()),
        Some(EndReason::Time) => None,
        other => panic!("{other:?}"),
    }
}

#[test]
fn an_expectation_that_is_not_met_ends_the_run() {
    let expect = |at_ms: u64, that: Value| json!({ "at_ms": at_ms, "do": "expect", "that": that });
    let leader = json!({ "leader": "any" });
    assert_eq!(unmet(json!([expect(2000, leader.clone()), expect(3000, json!({ "always": { "crashes": 0 } }))])), None);
    assert_eq!(
        unmet(json!([expect(2000, leader.clone()), expect(3000, json!({ "leaders": 2 }))])),
        Some("script[1]: expected at 3000 ms: two nodes lead".to_owned())
    );
    let parts = json!({ "all": [{ "leaders": 1 }, { "crashes": 1 }, { "epoch": 9 }] });
    assert_eq!(
        unmet(json!([expect(3000, parts)])),
        Some("script[0]: expected at 3000 ms: one crash has happened; the highest epoch is 9".to_owned()),
        "only what does not hold"
    );
    assert_eq!(
        unmet(json!([expect(20_000, leader.clone())])),
        Some("script[0]: the run ended at 10000 ms, before this step".to_owned())
    );
    // The step itself changes nothing.
    let with = run("raft", partially_synchronous(), json!([expect(2000, leader)]), json!({}));
    let without = run("raft", partially_synchronous(), json!([]), json!({}));
    assert_eq!(with.world().trace().hash(), without.world().trace().hash());
}

#[test]
fn a_step_can_name_a_node_by_its_role() {
    let script = json!([
        { "at_ms": 2000, "do": "cut", "from": "follower", "to": "leader" },
        { "at_ms": 2001, "do": "partition", "groups": [["leader"]] }
    ]);
    let mut session = run("raft", partially_synchronous(), script, json!({}));
    let leader = session.world().leaderships().get(0).unwrap().node;
    let (follower, other) = (NodeId(u8::from(leader.0 == 0)), NodeId(if leader.0 == 2 { 1 } else { 2 }));
    let blocked = |session: &Session, from, to| session.world().network().blocked(from, to);
    session.seek_time(2_000_000);
    assert!(blocked(&session, follower, leader) && !blocked(&session, leader, follower));
    session.seek_time(2_001_000);
    assert!(blocked(&session, leader, follower) && blocked(&session, other, leader));
    assert!(!blocked(&session, other, follower));
}

#[test]
fn a_condition_can_name_a_node_by_its_role() {
    let mut session = raft();
    session.seek_time(2_900_000);
    check(&session, true, json!({ "node": "leader", "delivered": "y" }));
    check(&session, true, json!({ "node": "follower", "is": "up" }));
    check(&session, false, json!({ "leader": "follower" }));
    check(&session, false, json!({ "node": "leader", "is": "crashed" }));
    session.seek_time(3_001_000);
    check(&session, false, json!({ "node": "leader", "is": "up" }));
    check(&session, true, json!({ "node": "leader", "is": "crashed" }));
    check(&session, false, json!({ "node": "follower", "is": "crashed" }));
    session.seek_time(6_001_000);
    check(&session, true, json!({ "node": "follower", "is": "paused" }));
    let written = json!({ "node": "leader", "is": "up" });
    assert_eq!(condition(written.clone()).to_value(), written);
    assert_eq!(condition(written).in_words(), "the leader is up");
}

#[test]
fn a_stopped_node_comes_back_by_the_role_that_it_had() {
    for (stop, start) in [("crash", "restart"), ("pause", "resume")] {
        let script = json!([
            { "at_ms": 2000, "do": stop, "node": "follower" }, { "do": stop, "node": "leader" },
            { "at_ms": 3000, "do": start, "node": "leader" }, { "at_ms": 4000, "do": start, "node": "follower" }
        ]);
        let session = run("raft", partially_synchronous(), script, json!({}));
        let faults = session.report().faults;
        let nodes: Vec<_> =
            faults.iter().map(|fault| session.world().trace().events[fault.event as usize].node).collect();
        let leader = session.world().leaderships()[0].node;
        let follower = NodeId(u8::from(leader.0 == 0));
        assert_eq!(nodes, [follower, leader, leader, follower], "{stop}");
    }
}

#[test]
fn a_role_that_fits_no_node_or_repeats_one_is_rejected() {
    let leader = raft().world().leaderships()[0].node;
    let twice = format!("the step names {leader} twice, by its number and by its role");
    for (mut step, message) in [
        (json!({ "do": "restart", "node": "follower" }), "no follower has crashed"),
        (json!({ "do": "resume", "node": "leader" }), "no leader is paused"),
        (json!({ "do": "cut", "from": "leader", "to": leader }), &twice),
        (json!({ "do": "partition", "groups": [["leader"], [leader]] }), &twice),
    ] {
        step["at_ms"] = json!(2000);
        let session = run("raft", partially_synchronous(), json!([step]), json!({}));
        assert_eq!(session.world().ended(), Some(&EndReason::Rejected(format!("script[0]: {message}"))));
    }
}

#[test]
fn an_optional_step_may_be_impossible() {
    let ended = |optional: bool| {
        let script = json!([{ "do": "deliver", "match": { "to": "leader" }, "optional": optional }]);
        run("raft", manual_network(), script, json!({})).world().ended().unwrap().word()
    };
    assert_eq!((ended(true), ended(false)), ("time", "error"));
    let session = Session::open(Recording::new(scenario(
        "raft",
        manual_network(),
        json!([{ "do": "crash", "node": "leader" }]),
        json!({}),
    )));
    let end_reason = session.unwrap().world().ended().cloned();
    assert_eq!(end_reason, Some(EndReason::Rejected("script[0]: no node leads".to_owned())));
}

#[test]
fn a_client_can_ask_once() {
    let answered = |retry: bool| {
        let script = json!([
            { "at_ms": 1000, "do": "partition", "groups": [[0]] },
            { "at_ms": 4000, "do": "propose", "node": 0, "value": "x", "retry": retry }
        ]);
        let session = run("raft", partially_synchronous(), script, json!({}));
        let validity = session.properties().into_iter().find(|property| property.name == "Validity").unwrap();
        assert_eq!(validity.status, Status::Holds, "nothing is owed to a client that has stopped asking");
        session.world().clients().outstanding() == 0
    };
    assert_eq!((answered(true), answered(false)), (true, false));
}

#[test]
fn partitions_can_apply_to_clients() {
    let answered = |partitioned: bool| {
        let script = json!([
            { "at_ms": 1000, "do": "partition", "groups": [[0]] }, { "at_ms": 4000, "do": "propose", "node": 0, "value": "write x" }
        ]);
        let clients = json!({ "clients": { "state_machine": "register", "partitioned": partitioned } });
        let mut session = run("raft", partially_synchronous(), script, clients);
        let before = session.world().clients().outstanding();
        session.prolong(20_000_000);
        session.perform(Verb::Heal);
        session.run();
        assert_eq!(session.world().clients().outstanding(), 0, "the client asks again after the partition");
        assert_eq!(session.report().nodes[1].state, "x");
        before == 0
    };
    assert_eq!((answered(false), answered(true)), (true, false));
}

/// A follower that is cut off with the old leader sends clients back to it.
#[test]
fn clients_can_ask_every_node_before_they_ask_one_again() {
    let confirmed = |asks_all: bool| {
        let script = json!([{ "at_ms": 2000, "do": "partition", "groups": [[2, 3], [0, 1, 4]] }]);
        let overrides = json!({
            "nodes": 5,
            "seed": 113,
            "settings": { "pre_vote": false, "check_quorum": false },
            "clients": { "count": 3, "operations": 1000, "timeout_ms": 300, "asks_all": asks_all },
            "stop": { "at_ms": 12_000 },
        });
        let network = json!({ "model": "partially-synchronous", "min_ms": 12, "delta_ms": 36 });
        let session = run("raft", network, script, overrides);
        assert_eq!(session.world().leaderships().get(0).map(|first| first.node), Some(NodeId(2)));
        session.world().application(NodeId(0)).applied
    };
    assert!(confirmed(true) > 3 * confirmed(false), "{} and {}", confirmed(true), confirmed(false));
}

/// A client tries one node after the other. Its operation is pending whichever node it has asked last.
#[test]
fn validity_does_not_depend_on_the_node_that_was_asked_last() {
    let script = json!([
        { "at_ms": 2000, "do": "partition", "groups": [[0], [1], [2]] }, { "at_ms": 3000, "do": "propose", "node": 0, "value": "x" }
    ]);
    let mut session = run("raft", partially_synchronous(), script, json!({}));
    for at in (3_500_000..10_000_000).step_by(100_000) {
        session.seek_time(at);
        let status = session.properties().into_iter().find(|property| property.name == "Validity").unwrap().status;
        let stalled = matches!(status, Status::Stalled { .. });
        assert!(stalled, "{at}: {status:?}");
    }
}

/// A role in a script must resolve to the same node whether or not tracing and property checks are enabled.
#[test]
fn a_script_finds_the_leader_without_properties_and_trace() {
    for protocol in ["raft", "multi-paxos", "zab", "vr"] {
        let script = json!([{ "at_ms": 3000, "do": "crash", "node": "leader" }]);
        let scenario = scenario(protocol, partially_synchronous(), script, json!({}));
        let end = |properties| {
            let options = Options { trace: properties, properties };
            let mut session = Session::with(scenario.clone(), Vec::new(), options).expect("a run");
            session.run();
            (session.world().events(), session.world().up(), session.world().leaderships().len())
        };
        assert_eq!(end(false), end(true), "{protocol}");
        assert_eq!(end(true).1.len(), 2, "{protocol}");
    }
}
