//! Tests the stop conditions of a run: a time limit, an event limit and quiescence.

use super::*;

fn run_until_stop(
    protocol: &str,
    network: Value,
    script: Value,
    overrides: Value,
    stop: Value,
) -> (Session, &'static str, u64) {
    let mut overrides = overrides;
    overrides["stop"] = stop;
    let session = run(protocol, network, script, overrides);
    let (reason, at) = (ended(&session), session.report().ended.at_ms);
    (session, reason, at)
}

fn propose() -> Value {
    json!([{ "at_ms": 100, "do": "propose", "node": 0, "value": "x" }])
}

#[test]
fn stops_at_the_time_limit() {
    let (session, reason, at) =
        run_until_stop("raft", partially_synchronous(), json!([]), json!({}), json!({ "at_ms": 1234 }));
    assert_eq!((reason, at), ("time", 1234));
    assert!(events(&session).iter().all(|event| event.at <= 1_234_000));
    let (_, reason, at) =
        run_until_stop("best-effort", partially_synchronous(), json!([]), json!({}), json!({ "at_ms": 777 }));
    assert_eq!((reason, at), ("time", 777), "even when nothing happens until then");
    let (session, ..) =
        run_until_stop("best-effort", partially_synchronous(), propose(), json!({}), json!({ "at_ms": 100 }));
    assert_eq!(events_of(&session, EventKind::Ask).len(), 1, "what is due at the last moment happens");
}

#[test]
fn stops_at_the_event_limit() {
    for events in [1, 2, 3, 4, 777] {
        let (session, reason, _) =
            run_until_stop("raft", partially_synchronous(), json!([]), json!({}), json!({ "events": events }));
        assert_eq!((reason, session.world().events()), ("events", events));
    }
    let drops = json!([{ "at_ms": 100, "do": "propose", "node": 0, "value": "x" }, { "at_ms": 101, "do": "drop", "count": "all" }]);
    for events in 3..12 {
        let (session, ..) = run_until_stop(
            "best-effort",
            partially_synchronous(),
            drops.clone(),
            json!({}),
            json!({ "events": events }),
        );
        assert_eq!(session.world().events(), events, "a step that drops two messages is two events");
    }
}

#[test]
fn stops_when_quiescent() {
    let no_retransmit = json!({ "settings": { "retransmit": false } });
    let (session, reason, at) =
        run_until_stop("best-effort", synchronous(), propose(), no_retransmit, json!({ "quiescent": true }));
    assert_eq!(reason, "quiescent");
    assert_eq!(at, events(&session).last().unwrap().at / 1000);
    assert!(all_delivered(&session.report(), &["x"]) && at < 120);
}

#[test]
fn heartbeats_keep_no_run_alive() {
    let (session, reason, at) =
        run_until_stop("raft", partially_synchronous(), propose(), json!({}), json!({ "quiescent": true }));
    assert_eq!(reason, "quiescent");
    assert!(all_delivered(&session.report(), &["x"]) && (5_000..20_000).contains(&at), "{at}");

    let cut = json!([{ "at_ms": 3000, "do": "partition", "groups": [[0]] }]);
    let (_, reason, at) = run_until_stop("raft", partially_synchronous(), cut, json!({}), json!({ "quiescent": true }));
    assert!(reason == "quiescent" && at < 30_000, "nor do heartbeats into a partition: {reason} {at}");

    let slow = json!([{ "at_ms": 3000, "do": "slow", "node": 0, "by_ms": 25 }]);
    let (_, reason, at) =
        run_until_stop("raft", partially_synchronous(), slow, json!({}), json!({ "quiescent": true }));
    assert!(reason == "quiescent" && at < 30_000, "nor do those that come late: {reason} {at}");
}

#[test]
fn elections_that_get_nowhere_keep_no_run_alive() {
    let script = json!([
        { "at_ms": 2000, "do": "crash", "node": 0 }, { "do": "crash", "node": 1 },
        { "do": "propose", "node": 2, "value": "x" }
    ]);
    let (session, reason, at) =
        run_until_stop("raft", partially_synchronous(), script, json!({}), json!({ "quiescent": true }));
    assert!(reason == "quiescent" && (30_000..60_000).contains(&at), "{reason} {at}");
    assert_eq!(session.report().stalled.unwrap().cause, "no quorum reachable");
}

#[test]
fn a_run_waits_for_slow_events() {
    let quiescent = || json!({ "quiescent": true });
    let slow = json!({ "model": "synchronous", "min_ms": 300_000, "delta_ms": 600_000 });
    let no_retransmit = json!({ "settings": { "retransmit": false } });
    let (session, reason, _) = run_until_stop("best-effort", slow.clone(), propose(), no_retransmit, quiescent());
    assert!(reason == "quiescent" && all_delivered(&session.report(), &["x"]), "a message that takes ten minutes");

    let heavy = json!({ "model": "asynchronous", "min_ms": 60_000 });
    for seed in 1..=5 {
        let overrides = json!({ "seed": seed, "nodes": 5 });
        let (session, reason, _) = run_until_stop("reliable", heavy.clone(), propose(), overrides, quiescent());
        assert!(reason == "quiescent" && all_delivered(&session.report(), &["x"]), "hours, in the tail");
    }

    let long_timeouts = json!({ "settings": { "election_timeout_ms": [100_000, 120_000] } });
    let (session, reason, _) = run_until_stop("raft", partially_synchronous(), propose(), long_timeouts, quiescent());
    assert!(reason == "quiescent" && all_delivered(&session.report(), &["x"]), "an election after two minutes");

    let clients = json!({ "count": 2, "operations": 3, "state_machine": "log", "think_ms": 90_000 });
    let (session, reason, _) =
        run_until_stop("raft", partially_synchronous(), json!([]), json!({ "clients": clients }), quiescent());
    assert_eq!((reason, session.world().clients().history().len()), ("quiescent", 6), "clients that think for a while");
    assert!(session.world().clients().all_answered());

    let clients = json!({ "count": 1, "operations": 2, "state_machine": "log", "think_ms": 1, "timeout_ms": 300_000 });
    let script = json!([{ "at_ms": 1, "do": "pause", "node": 0 }, { "at_ms": 1, "do": "cut", "from": 0, "to": 1 },
        { "at_ms": 1, "do": "cut", "from": 0, "to": 2 }, { "at_ms": 1, "do": "resume", "node": 0 }]);
    let (session, reason, _) =
        run_until_stop("raft", partially_synchronous(), script, json!({ "clients": clients }), quiescent());
    assert!(reason == "quiescent" && session.world().clients().all_answered(), "a client that is patient for minutes");

    let later = json!([{ "at_ms": 100, "do": "propose", "node": 0, "value": "x" },
                       { "at_ms": 80_000, "do": "propose", "node": 1, "value": "y" }]);
    let (session, ..) = run_until_stop("best-effort", partially_synchronous(), later, json!({}), quiescent());
    assert!(session.report().nodes.iter().all(|node| node.delivered.len() == 2), "a script that has more to do");
}

#[test]
fn before_gst_no_run_is_quiescent() {
    let network = json!({ "model": "partially-synchronous", "gst_ms": 50_000, "loss": 1 });
    let (session, reason, at) =
        run_until_stop("best-effort", network, propose(), json!({}), json!({ "quiescent": true }));
    assert!(reason == "quiescent" && at >= 50_000 && all_delivered(&session.report(), &["x"]), "{reason} {at}");
}

#[test]
fn idle_when_nothing_moves_by_itself() {
    let (_, reason, _) =
        run_until_stop("paxos", manual_network(), json!([{ "do": "settle" }]), json!({}), json!({ "events": 1000 }));
    assert_eq!(reason, "idle");
    let (_, reason, at) =
        run_until_stop("paxos", manual_network(), json!([]), json!({}), json!({ "at_ms": 50, "events": 1000 }));
    assert_eq!((reason, at), ("time", 50));
    let (_, reason, _) =
        run_until_stop("paxos", manual_network(), json!([]), json!({}), json!({ "events": 1000, "quiescent": true }));
    assert_eq!(reason, "quiescent");
}

#[test]
fn stops_at_the_first_condition_that_is_met() {
    let stop = json!({ "at_ms": 60_000, "events": 200_000, "quiescent": true });
    assert_eq!(run_until_stop("raft", partially_synchronous(), propose(), json!({}), stop).1, "quiescent");
    let stop = json!({ "at_ms": 300, "events": 200_000, "quiescent": true });
    assert_eq!(run_until_stop("raft", partially_synchronous(), propose(), json!({}), stop).1, "time");
    let stop = json!({ "at_ms": 60_000, "events": 10, "quiescent": true });
    assert_eq!(run_until_stop("raft", partially_synchronous(), propose(), json!({}), stop).1, "events");
}

#[test]
fn stops_at_the_limit_on_messages_in_flight_and_can_be_changed_before_it() {
    let flood = json!({ "nodes": 25, "clients": { "count": 100, "operations": 1000, "think_ms": 0, "timeout_ms": 1 } });
    let network = json!({ "model": "synchronous", "min_ms": 5000, "delta_ms": 5000 });
    let (mut session, reason, _) = run_until_stop("reliable", network, json!([]), flood, json!({ "at_ms": 60_000 }));
    assert_eq!(reason, "messages");
    assert!((100_000..110_000).contains(&session.world().in_flight().count()));
    assert_eq!(session.world().cut_short_by().unwrap().to_string(), "100,000 messages in flight");

    let crash = || consensus_simulation::scenario::Verb::Crash { node: consensus_protocols::protocol::NodeId(0) };
    assert!(!session.perform(crash()));
    session.back();
    assert!(session.perform(crash()));
}
