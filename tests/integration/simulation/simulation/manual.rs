//! Tests the manual scheduler, under which messages arrive and timers fire only when a step says so. A step that cannot
//! be performed ends the run with an error.

use super::*;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Action, Verb, link};
use consensus_simulation::simulation::EndReason;

fn run_manual(protocol: &str, script: Value) -> Session {
    run(protocol, manual_network(), script, json!({}))
}

fn step_error(protocol: &str, script: Value) -> String {
    match run_manual(protocol, script).world().ended() {
        Some(EndReason::Rejected(error)) => error.clone(),
        other => panic!("{other:?}"),
    }
}

#[test]
fn nothing_moves_by_itself() {
    for protocol in ["raft", "paxos", "best-effort", "sequencer"] {
        let session = run_manual(protocol, json!([{ "at_ms": 100, "do": "propose", "node": 1, "value": "x" }]));
        let moved = |event: &Event| {
            event.kind == EventKind::Fire
                || event.kind == EventKind::Lose
                || event.kind == EventKind::Arrive && event.peer != event.node
        };
        assert_eq!(count(&session, moved), 0, "{protocol}");
    }
    let session = run_manual("paxos", json!([{ "do": "propose", "node": 0, "value": "x" }]));
    assert_eq!(session.world().in_flight().filter(|(_, flight)| flight.held).count(), 2, "two Prepares wait");
    assert_eq!(ended(&session), "time");
}

#[test]
fn deliver_takes_the_oldest_that_match() {
    let script = json!([
        { "do": "propose", "node": 0, "value": "a" },
        { "do": "propose", "node": 1, "value": "b" },
        { "do": "deliver", "match": { "kind": "Data", "from": 1, "to": 2 } },
        { "do": "deliver", "match": { "kind": "Data" }, "count": 1 }
    ]);
    let session = run_manual("best-effort", script);
    let report = session.report();
    assert_eq!((delivered(&report, 1), delivered(&report, 2)), (vec!["b", "a"], vec!["b"]));
    let all = json!([
        { "do": "propose", "node": 0, "value": "a" },
        { "do": "propose", "node": 1, "value": "b" },
        { "do": "deliver", "count": "all" }
    ]);
    let session = run_manual("best-effort", all);
    assert_eq!(delivered(&session.report(), 2), ["a", "b"]);
    let left: Vec<_> = session.world().in_flight().map(|(_, flight)| flight.kind).collect();
    assert_eq!(left, [1; 4], "what was in flight at the step is delivered, the acknowledgements are not");
}

#[test]
fn settle_delivers_everything_and_fires_nothing() {
    let session = run_manual("paxos", json!([{ "do": "propose", "node": 0, "value": "a" }, { "do": "settle" }]));
    assert!(all_delivered(&session.report(), &["a"]));
    assert_eq!((events_of(&session, EventKind::Fire).len(), session.world().in_flight().count()), (0, 0));
    assert_eq!(events_of(&session, EventKind::Arrive).iter().map(|event| event.at).max(), Some(session_time(&session)));
    let nothing = run_manual("paxos", json!([{ "do": "settle" }, { "do": "crash", "node": 0 }]));
    assert_eq!(events_of(&nothing, EventKind::Crash).len(), 1, "nothing to settle is no error");
}

/// `settle` stops once nothing is in flight, and does not resume when a later intervention sends messages.
#[test]
fn settle_delivers_no_messages_of_later_interventions() {
    let mut session = run_manual("best-effort", json!([]));
    for verb in [propose("a"), Verb::Settle, propose("b")] {
        assert!(session.perform(verb));
        session.run();
    }
    assert_eq!(delivered(&session.report(), 2), ["a"]);
    let replayed = Session::open(session.recording()).unwrap();
    assert_eq!(replayed.report().trace_hash, session.report().trace_hash);
}

fn propose(value: &str) -> Verb {
    Verb::Propose { node: NodeId(0), value: value.to_owned() }
}

fn session_time(session: &Session) -> u64 {
    events(session).last().unwrap().at
}

#[test]
fn fire_fires_one_timer() {
    let script = json!([
        { "do": "fire", "node": 1, "timer": "Election" },
        { "do": "settle" },
        { "do": "propose", "node": 1, "value": "a" },
        { "do": "settle" },
        { "do": "fire", "node": 1, "timer": "Heartbeat" },
        { "do": "settle" }
    ]);
    let session = run_manual("raft", script);
    let report = session.report();
    assert_eq!(report.nodes[1].role, "leader");
    assert!(all_delivered(&report, &["a"]));
    assert_eq!(events_of(&session, EventKind::Fire).len(), 2);
}

#[test]
fn drop_duplicate_and_delay_apply_to_held_messages() {
    let script = json!([
        { "do": "propose", "node": 0, "value": "a" },
        { "do": "drop", "match": { "to": 1 }, "count": 5 },
        { "do": "duplicate", "match": { "to": 2 } },
        { "do": "delay", "match": { "to": 2 }, "count": 1, "by_ms": 40 },
        { "do": "deliver", "match": { "kind": "Data" }, "count": "all" }
    ]);
    let session = run_manual("best-effort", script);
    assert_eq!((events_of(&session, EventKind::Drop).len(), events_of(&session, EventKind::Duplicate).len()), (1, 1));
    assert_eq!(events_of(&session, EventKind::Rule).len(), 0, "by hand no rule waits for what comes");
    let arrivals: Vec<_> =
        events_of(&session, EventKind::Arrive).iter().map(|event| (event.node.0, event.at / 1000)).collect();
    assert_eq!(arrivals, [(2, 45), (2, 45)], "late, and the copy behind it");
}

#[test]
fn settle_delivers_nothing_to_a_paused_node() {
    let script = json!([
        { "do": "propose", "node": 0, "value": "a" },
        { "do": "pause", "node": 1 },
        { "do": "settle" },
        { "at_ms": 500, "do": "resume", "node": 1 },
        { "do": "settle" }
    ]);
    let session = run_manual("best-effort", script);
    let at_1: Vec<_> = events_of(&session, EventKind::Arrive).into_iter().filter(|event| event.node.0 == 1).collect();
    assert_eq!((at_1.len(), at_1[0].at), (1, 500_000));
}

#[test]
fn a_step_that_cannot_be_done_ends_the_run() {
    let propose = json!({ "do": "propose", "node": 0, "value": "a" });
    let error = |verb: Value| step_error("best-effort", json!([propose, verb]));
    assert_eq!(
        error(json!({ "do": "deliver", "match": { "from": 1, "to": 2, "kind": "Ack" } })),
        "script[1]: deliver: no message in flight of kind Ack from n1 to n2"
    );
    assert_eq!(error(json!({ "do": "drop", "match": { "to": 0 } })), "script[1]: drop: no message in flight to n0");
    assert_eq!(
        error(json!({ "do": "duplicate", "match": { "from": 2 }, "count": "all" })),
        "script[1]: duplicate: no message in flight from n2"
    );
    assert_eq!(
        error(json!({ "do": "delay", "match": { "kind": "Ack" }, "by_ms": 1 })),
        "script[1]: delay: no message in flight of kind Ack"
    );
    assert_eq!(
        error(json!({ "do": "fire", "node": 1, "timer": "Retransmit" })),
        "script[1]: fire: the Retransmit timer of n1 is not armed"
    );
    let paused = json!([propose, { "do": "pause", "node": 0 }, { "do": "fire", "node": 0, "timer": "Retransmit" }]);
    assert_eq!(step_error("best-effort", paused), "script[2]: fire: n0 is paused");
    let down = json!([propose, { "do": "crash", "node": 0 }, { "do": "fire", "node": 0, "timer": "Retransmit" }]);
    assert_eq!(step_error("best-effort", down), "script[2]: fire: the Retransmit timer of n0 is not armed");
}

/// `TakeOver` switches a run to the manual scheduler, after which no message, timer, client or script advances it.
#[test]
fn a_run_that_is_taken_over_waits_for_manual_steps() {
    let script = json!([
        { "at_ms": 0, "do": "propose", "node": 0, "value": "x" },
        { "at_ms": 2000, "do": "crash", "node": 1 }
    ]);
    let clients = json!({ "clients": { "count": 2, "operations": 5, "state_machine": "log", "think_ms": 10 } });
    let mut session = Session::try_new(scenario("raft", partially_synchronous(), script, clients)).unwrap();
    while session.world().now() < 500_000 && session.step() {}
    assert!(session.act(Action::TakeOver { seed: 1 }));
    let taken = session.world().events() as usize;
    session.run();
    let by_itself = events(&session);
    let moved = by_itself[taken..].iter().filter(|event| event.kind != EventKind::Write && event.node != event.peer);
    assert_eq!(moved.count(), 0);
    let waits: Vec<u32> = session.world().in_flight().map(|(_, flight)| flight.id).collect();
    assert!(!waits.is_empty() && session.world().in_flight().all(|(_, flight)| flight.held));
    assert!(session.act(Action::DeliverMessage { id: waits[0] }));
    let timer = session.world().timers(NodeId(1)).next().expect("an armed timer").0;
    assert!(session.perform(Verb::Fire { node: NodeId(1), timer }), "a timer fires when it is told to");
    let recording = session.recording();
    let link = link::try_encode(&recording).expect("a link");
    let again = Session::open(link::decode(&link).expect("a recording").0).expect("a session");
    assert_eq!(again.report().json(), session.report().json());
}

#[test]
fn deliver_still_finds_a_message_that_waits_at_a_paused_node() {
    let script = json!([
        { "do": "propose", "node": 0, "value": "x" },
        { "do": "pause", "node": 1 },
        { "do": "deliver", "match": { "to": 1 } },
        { "do": "drop", "match": { "to": 1 } },
        { "do": "deliver", "match": { "to": 1 } },
    ]);
    assert_eq!(step_error("best-effort", script), "script[4]: deliver: no message in flight to n1");
}
