//! Tests FIFO network links (`"links": "in-order"`), as specified in `docs/file-formats.md`.

use super::*;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::simulation::{MessageRecord, MessageStatus};
use std::collections::BTreeMap;

/// Returns `network` with FIFO links.
fn in_order(mut network: Value) -> Value {
    network["links"] = json!("in-order");
    network
}

/// Returns the messages between different nodes that are no longer in flight, in the order they were sent.
fn ended_messages(session: &Session) -> Vec<MessageRecord> {
    let trace = session.world().trace();
    let ended = |m: &&MessageRecord| m.from != m.to && m.status != MessageStatus::InFlight;
    trace.messages.iter().filter(ended).copied().collect()
}

/// Returns the time of an event, in µs.
fn at(session: &Session, event: u32) -> u64 {
    session.world().trace().events[event as usize].at
}

/// Checks that on each link no message arrived before an older one.
#[track_caller]
fn assert_order(session: &Session) {
    let mut newest: BTreeMap<(NodeId, NodeId), u32> = BTreeMap::new();
    for message in ended_messages(session).into_iter().filter(|message| message.status == MessageStatus::Arrived) {
        let newest = newest.entry((message.from, message.to)).or_default();
        assert!(message.ended > *newest, "{message:?} overtook another");
        *newest = message.ended;
    }
}

fn proposals(times: impl Iterator<Item = u64>) -> Vec<Value> {
    times.map(|at| json!({ "at_ms": at, "do": "propose", "node": at % 3, "value": format!("v{at}") })).collect()
}

#[test]
fn messages_arrive_in_order_in_every_model_and_none_is_lost() {
    let partially_synchronous =
        json!({ "model": "partially-synchronous", "min_ms": 1, "delta_ms": 20, "gst_ms": 5000, "loss": 0.1 });
    for network in [synchronous(), partially_synchronous, json!({ "model": "asynchronous", "loss": 0.1 })] {
        for info in registry::ALL {
            let script = json!(proposals((10..3000).step_by(100)));
            let session = run(info.id, in_order(network.clone()), script, json!({}));
            assert_order(&session);
            assert!(ended_messages(&session).iter().all(|message| message.status == MessageStatus::Arrived));
            assert!(session.report().assumptions.iter().all(|broken| !broken.broken.contains("stay up")));
        }
    }
}

#[test]
fn a_lost_packet_delays_its_message_and_those_after_it() {
    let mut script = proposals((500..900).step_by(10));
    script.extend([
        json!({ "at_ms": 1000, "do": "drop", "match": { "from": 0 }, "count": 3 }),
        json!({ "at_ms": 1100, "do": "delay", "match": { "to": 1 }, "count": 5, "by_ms": 80 }),
        json!({ "at_ms": 1200, "do": "duplicate", "count": "all" }),
        json!({ "at_ms": 1300, "do": "slow", "node": 2, "by_ms": 70 }),
        json!({ "at_ms": 1500, "do": "slow", "node": 2, "by_ms": 0 }),
        json!({ "at_ms": 1600, "do": "pause", "node": 0 }),
        json!({ "at_ms": 1800, "do": "resume", "node": 0 }),
    ]);
    script.extend(proposals((2000..3000).step_by(10)));
    for info in registry::ALL {
        let session = run(info.id, in_order(partially_synchronous()), json!(script), json!({}));
        assert_order(&session);
        assert!(ended_messages(&session).iter().all(|message| message.status == MessageStatus::Arrived));
        assert_eq!(count(&session, |event| event.kind == EventKind::Duplicate), 0, "a second copy is ignored");
    }
    let session = run("raft", in_order(partially_synchronous()), json!(script), json!({}));
    let late = |message: &MessageRecord| at(&session, message.ended) - at(&session, message.sent) > 10_000;
    assert!(ended_messages(&session).into_iter().filter(late).count() > 8);
}

/// Counts the messages sent between n0 and n1 from 1.5 s until `cut` heals at `end_ms`, as (arrived, lost).
fn sent_in_a_cut(cut: Value, end_ms: u64) -> (usize, usize) {
    let script = json!([cut, { "at_ms": end_ms, "do": "heal" }]);
    let session = run("raft", in_order(partially_synchronous()), script, json!({}));
    assert_order(&session);
    let between =
        |message: &MessageRecord| (message.from.0, message.to.0) == (0, 1) || (message.from.0, message.to.0) == (1, 0);
    let sent = |message: &MessageRecord| (1_500_000..end_ms * 1000).contains(&at(&session, message.sent));
    let messages = ended_messages(&session).into_iter().filter(|message| between(message) && sent(message));
    let (arrived, lost): (Vec<_>, Vec<_>) = messages.partition(|message| message.status == MessageStatus::Arrived);
    assert!(arrived.iter().all(|message| at(&session, message.ended) >= end_ms * 1000));
    (arrived.len(), lost.len())
}

#[test]
fn a_connection_survives_a_cut_of_less_than_a_second_in_either_direction() {
    for cut in [
        json!({ "at_ms": 1000, "do": "partition", "groups": [[0], [1, 2]] }),
        json!({ "at_ms": 1000, "do": "cut", "from": 0, "to": 1 }),
        json!({ "at_ms": 1000, "do": "cut", "from": 1, "to": 0 }),
    ] {
        let (arrived, lost) = sent_in_a_cut(cut.clone(), 1999);
        assert!(arrived > 0 && lost == 0, "{cut}: {arrived} {lost}");
        let (arrived, lost) = sent_in_a_cut(cut.clone(), 2001);
        assert!(arrived == 0 && lost > 0, "{cut}: {arrived} {lost}");
    }
}

#[test]
fn the_crash_of_either_end_loses_what_is_in_flight() {
    let script = json!([{ "at_ms": 1000, "do": "crash", "node": 0 }, { "at_ms": 1000, "do": "restart", "node": 0 }]);
    for info in registry::ALL.iter().filter(|info| info.restarts) {
        let overrides =
            json!({ "clients": { "count": 9, "operations": 1000, "think_ms": 1 }, "stop": { "at_ms": 2000 } });
        let session = run(info.id, in_order(partially_synchronous()), script.clone(), overrides);
        let crash = events_of(&session, EventKind::Crash)[0];
        let event =
            session.world().trace().events.iter().position(|event| event.kind == EventKind::Crash).unwrap() as u32;
        let messages = ended_messages(&session).into_iter().filter(|m| m.sent < event && m.ended > event);
        let (of_zero, others): (Vec<_>, Vec<_>) = messages.partition(|m| m.from.0 == 0 || m.to.0 == 0);
        assert!(
            of_zero.iter().all(|m| m.status == MessageStatus::Lost && at(&session, m.ended) == crash.at),
            "{}",
            info.id
        );
        assert!(others.iter().all(|m| m.status == MessageStatus::Arrived), "{}", info.id);
        assert_order(&session);
    }
}

/// Counts the negative replies in a Raft run after the first leader is elected.
fn rejections(network: Value) -> usize {
    let overrides = json!({ "clients": { "count": 5, "operations": 500, "think_ms": 5 } });
    let mut session = Session::try_new(scenario("raft", network, json!([]), overrides)).unwrap();
    let (mut rejections, mut last) = (0, 0);
    while session.step() {
        let world = session.world();
        let new = world.in_flight().filter(|(_, flight)| flight.id >= last && !world.leaderships().is_empty());
        rejections += new.filter(|(slot, _)| !world.cluster().positive(*slot)).count();
        last = world.trace().messages.len() as u32;
    }
    assert!(session.world().max_delivered_index() > 500);
    rejections
}

#[test]
fn a_healthy_raft_run_has_no_rejections() {
    let network = json!({ "model": "partially-synchronous", "min_ms": 5, "delta_ms": 50 });
    assert!(rejections(network.clone()) > 0, "messages overtake each other");
    assert_eq!(rejections(in_order(network)), 0);
}
