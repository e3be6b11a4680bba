//! Tests the steps that delay messages: `destabilize`, `stabilize` (which sets GST, the global stabilization time), and
//! the adversary that withholds messages.

use super::*;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::properties::{Assumption, Status};
use consensus_simulation::scenario::{Lateness, Recording, Verb, link};
use consensus_simulation::simulation::{MessageStatus, Period};

const LOG_PROTOCOLS: [&str; 4] = ["raft", "multi-paxos", "zab", "vr"];
const LINKS: [&str; 2] = ["any-order", "in-order"];
const LATE: Lateness = Lateness { share_ppm: 1_000_000, min_us: 800_000, max_us: 1_200_000 };

fn destabilize(at_ms: u64) -> Value {
    json!({ "at_ms": at_ms, "do": "destabilize", "min_ms": 800, "max_ms": 1200 })
}

/// Sets up a run of five nodes and 30 commands, without starting it.
fn with_clients(protocol: &str, network: Value, script: Value, seed: u64) -> Session {
    let clients = json!({ "count": 3, "operations": 10, "think_ms": 400, "timeout_ms": 300, "asks_all": true });
    let overrides = json!({ "nodes": 5, "seed": seed, "clients": clients, "stop": { "at_ms": 30_000 } });
    Session::try_new(scenario(protocol, network, script, overrides)).unwrap()
}

/// Advances to time `ms`, and returns the largest number of commands that any node has applied.
fn applied(session: &mut Session, ms: u64) -> u64 {
    session.advance(ms * 1000);
    NodeId::all(5).map(|node| session.world().application(node).applied).max().unwrap()
}

fn lost(session: &Session) -> u64 {
    session.world().message_counts().iter().map(|counts| counts.dropped).sum()
}

#[test]
fn a_log_stalls_while_the_network_is_unstable_and_catches_up_after_gst() {
    for (protocol, links) in LOG_PROTOCOLS.into_iter().flat_map(|protocol| LINKS.map(|links| (protocol, links))) {
        let network = json!({ "model": "partially-synchronous", "delta_ms": 30, "links": links });
        let script = json!([destabilize(2000), { "at_ms": 4000, "do": "stabilize" }]);
        let mut session = with_clients(protocol, network, script, 1);
        let before = applied(&mut session, 2100);
        assert!(before > 3 && applied(&mut session, 3990) == before, "{protocol}, {links}");
        let world = session.world();
        assert!(world.is_unstable() && world.in_flight().any(|(_, flight)| world.is_late(flight)));
        assert_eq!((world.stabilized_at(), world.stabilizes_at()), (None, Some(4_000_000)));

        assert_eq!(applied(&mut session, 12_000), 30, "{protocol}, {links}");
        let world = session.world();
        assert_eq!(world.unstable_periods().collect::<Vec<_>>(), [Period { from: 2_000_000, to: Some(4_000_000) }]);
        assert_eq!((world.is_unstable(), world.stabilized_at()), (false, Some(4_000_000)));
        assert_eq!((lost(&session), world.ledger().broken()), (0, &[][..]), "{protocol}, {links}");
        let time = |event: u32| world.trace().events[event as usize].at;
        for (id, message) in (0..).zip(world.trace().messages.iter()) {
            if message.status == MessageStatus::Arrived && message.from != message.to {
                let (sent, arrived) = (time(message.sent), time(message.ended));
                assert!(arrived <= sent.max(4_000_000) + 30_000);
                assert!(!world.was_late(id) || (2_000_000..4_000_000).contains(&sent));
                assert!(world.was_late(id) || !(2_000_001..3_900_000).contains(&sent));
            }
        }
    }
}

#[test]
fn no_progress_is_required_while_the_network_is_unstable() {
    let late = json!({ "at_ms": 1000, "do": "destabilize", "min_ms": 100_000, "max_ms": 100_000 });
    let script = json!([late, { "at_ms": 1500, "do": "propose", "node": 0, "value": "x" }]);
    let session =
        run("raft", partially_synchronous(), script, json!({ "stop": { "at_ms": 90_000, "quiescent": true } }));
    assert_eq!((ended(&session), session.world().stabilizes_at()), ("time", None));
    assert_eq!(session.world().clients().outstanding(), 1);
    assert!(session.properties().iter().all(|property| !matches!(property.status, Status::Violated { .. })));
    assert!(session.world().ledger().is_clean());
}

#[test]
fn stabilize_brings_the_gst_of_the_network_forward() {
    let network = json!({ "model": "partially-synchronous", "gst_ms": 9000, "loss": 1 });
    let mut session = with_clients("raft", network, json!([]), 1);
    assert_eq!((applied(&mut session, 2000), session.world().stabilizes_at()), (0, Some(9_000_000)));
    assert!(session.perform(Verb::Stabilize) && !session.perform(Verb::Stabilize));
    assert!(applied(&mut session, 4000) > 0);
}

#[test]
fn late_messages_break_the_synchrony_assumption() {
    let session = run("raft", synchronous(), json!([destabilize(1000)]), json!({}));
    assert!(session.world().ledger().is_broken(Assumption::DelayWithinDelta));
}

#[test]
fn a_late_message_that_is_lost_holds_up_no_other() {
    let network = json!({ "model": "partially-synchronous", "links": "in-order" });
    let script = json!([
        destabilize(1000), { "at_ms": 1100, "do": "crash", "node": "leader" },
        { "do": "restart", "node": "leader" }, { "do": "stabilize" }
    ]);
    assert_eq!(run("raft", network, script, json!({})).world().ledger().broken(), []);
}

#[test]
fn an_intervention_overrides_the_script_and_is_saved_in_a_link() {
    let script = json!([destabilize(2000), { "at_ms": 3000, "do": "stabilize" }]);
    let mut session = with_clients("raft", partially_synchronous(), script, 1);
    session.advance(1_000_000);
    assert!(session.perform(Verb::Destabilize(Lateness { share_ppm: 900_000, ..LATE })));
    session.advance(4_000_000);
    assert!(session.world().is_unstable() && session.world().stabilizes_at().is_none());
    assert!(session.perform(Verb::Stabilize));
    session.run();
    let recording: Recording = link::decode(&link::try_encode(&session.recording()).unwrap()).unwrap().0;
    assert_eq!(Session::open(recording.clone()).unwrap().world().trace().hash(), session.world().trace().hash());
    assert_eq!(Session::as_scenario(recording).unwrap().script.len(), 2);
}

/// Returns an asynchronous network, and a step that makes its timers run for their nominal durations.
fn asynchronous(links: &str) -> (Value, Value) {
    let steady = json!({ "at_ms": 0, "do": "destabilize", "min_ms": 1, "max_ms": 1, "share": 0 });
    (json!({ "model": "asynchronous", "links": links }), steady)
}

#[test]
fn the_adversary_holds_up_a_log_and_loses_no_message() {
    for (protocol, links) in LOG_PROTOCOLS.into_iter().flat_map(|protocol| LINKS.map(|links| (protocol, links))) {
        for seed in 1..=2 {
            let (network, steady) = asynchronous(links);
            let script = json!([steady, { "at_ms": 2000, "do": "start-adversary" }, { "at_ms": 15_000, "do": "stop-adversary" }]);
            let mut session = with_clients(protocol, network, script, seed);
            let before = applied(&mut session, 3000);
            assert!(before > 0 && applied(&mut session, 14_990) == before, "{protocol}, {links}, {seed}");
            let world = session.world();
            // On an ordered link, the votes for a new epoch can wait behind a withheld message.
            let min_epochs = if protocol == "zab" { 1 } else { 3 };
            assert!(
                world.has_active_adversary() && world.epochs_without_delivery() >= min_epochs,
                "{protocol}, {links}, {seed}"
            );
            assert_eq!(applied(&mut session, 30_000), 30, "{protocol}, {links}, {seed}");
            assert_eq!(session.world().adversary_periods(), [Period { from: 2_000_000, to: Some(15_000_000) }]);
            assert_eq!((lost(&session), session.world().ledger().broken()), (0, &[][..]));
        }
    }
}

#[test]
fn the_adversary_blocks_paxos_but_not_ben_or() {
    for (protocol, decides) in [("paxos", false), ("ben-or", true)] {
        let (network, steady) = asynchronous("in-order");
        let propose = |node, value| json!({ "do": "propose", "node": node, "value": value });
        let script = json!([steady, { "do": "start-adversary" }, propose(0, "x"), propose(2, "y")]);
        let session = run(protocol, network, script, json!({ "stop": { "at_ms": 60_000 } }));
        assert_eq!((session.world().max_delivered_index() > 0, lost(&session)), (decides, 0), "{protocol}");
    }
}

#[test]
fn the_steps_are_rejected_where_they_have_no_meaning() {
    let end_reason = |network, step| run("raft", network, json!([step]), json!({})).world().ended().cloned();
    let end_message = |network, step| format!("{:?}", end_reason(network, step));
    assert!(end_message(manual_network(), json!({ "do": "start-adversary" })).contains("for the random scheduler"));
    assert!(end_message(manual_network(), destabilize(0)).contains("for the random scheduler"));
}
