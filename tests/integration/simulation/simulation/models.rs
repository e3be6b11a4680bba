//! Tests message delays, loss, duplication and clock drift in the three network models: synchronous, partially
//! synchronous and asynchronous.

use super::*;
use consensus_protocols::protocol::{NodeId, TimingModel};
use consensus_protocols::protocols::registry;
use consensus_simulation::simulation::MessageStatus;

/// Returns (send time, end time, status) for each message between two nodes that is no longer in flight, in µs.
fn messages(session: &Session) -> Vec<(u64, u64, MessageStatus)> {
    let trace = session.world().trace();
    let between =
        trace.messages.iter().filter(|message| message.from != message.to && message.status != MessageStatus::InFlight);
    between.map(|m| (trace.events[m.sent as usize].at, trace.events[m.ended as usize].at, m.status)).collect()
}

/// Runs every protocol over `network`, with five proposals and three seeds.
fn runs(network: &Value) -> Vec<Session> {
    let propose = |at: u64, node: u8| json!({ "at_ms": at, "do": "propose", "node": node, "value": format!("v{at}") });
    let script = json!([propose(10, 0), propose(20, 1), propose(900, 2), propose(4000, 0), propose(6000, 1)]);
    let sessions = registry::ALL.iter().flat_map(|info| {
        (1..=3).map(|seed| run(info.id, network.clone(), script.clone(), json!({ "seed": seed, "nodes": 4 })))
    });
    sessions.collect()
}

/// Returns whether the run broke no assumption. Synchronous protocols are exempt, as the other models break theirs.
fn keeps_assumptions(session: &Session) -> bool {
    let tolerates_model = session.world().scenario().protocol.timing != TimingModel::Synchronous;
    !tolerates_model || session.report().assumptions.is_empty()
}

#[test]
fn synchronous_delays_are_within_their_bounds_and_nothing_is_lost() {
    let network = json!({ "model": "synchronous", "min_ms": 3, "delta_ms": 9 });
    let (mut min, mut max, mut seen) = (u64::MAX, 0, 0);
    for session in runs(&network) {
        for (sent, ended, status) in messages(&session) {
            assert_eq!(status, MessageStatus::Arrived);
            (min, max, seen) = (min.min(ended - sent), max.max(ended - sent), seen + 1);
        }
        assert!(session.report().assumptions.is_empty());
    }
    assert!(seen > 1000 && (3_000..3_100).contains(&min) && (8_900..=9_000).contains(&max), "{seen} {min} {max}");
}

#[test]
fn partial_synchrony_loses_and_repeats_before_gst_and_keeps_delta_after() {
    const GST: u64 = 3_000_000;
    let network = json!({ "model": "partially-synchronous", "min_ms": 3, "delta_ms": 9, "gst_ms": 3000,
                          "loss": 0.2, "duplication": 0.2 });
    let (mut late, mut lost, mut copies) = (0, 0, 0);
    for session in runs(&network) {
        for (sent, ended, status) in messages(&session) {
            if sent >= GST {
                assert_eq!(status, MessageStatus::Arrived, "nothing is lost after GST");
                assert!((3_000..=9_000).contains(&(ended - sent)), "{sent} {ended}");
            } else {
                assert!(ended <= GST + 9_000, "sent at {sent}, arrived at {ended}");
                lost += u32::from(status == MessageStatus::LostAtOnce);
                late += u32::from(ended - sent > 9_000);
            }
        }
        let sent: u64 = session.world().message_counts().iter().map(|tally| tally.sent).sum();
        copies += session.world().trace().messages.len() as u64 - sent;
        assert!(keeps_assumptions(&session), "the model allows all of this");
    }
    assert!(late > 100 && lost > 100 && copies > 100, "{late} {lost} {copies}");
}

#[test]
fn nothing_is_lost_or_repeated_when_gst_has_been_from_the_start() {
    let network = json!({ "model": "partially-synchronous", "min_ms": 3, "delta_ms": 9, "loss": 1, "duplication": 1 });
    for session in runs(&network) {
        let trace = session.world().trace();
        assert!(
            trace
                .messages
                .iter()
                .all(|message| matches!(message.status, MessageStatus::InFlight | MessageStatus::Arrived))
        );
        let sent: u64 = session.world().message_counts().iter().map(|tally| tally.sent).sum();
        assert_eq!(trace.messages.len() as u64, sent);
    }
}

/// Returns how long a one-second Retransmit timer lasts at each of 25 nodes, in µs of global time.
fn timer_durations(network: Value) -> Vec<u64> {
    let script: Vec<Value> =
        std::iter::once(json!({ "do": "partition", "groups": (0..25).map(|n| [n]).collect::<Vec<_>>() }))
            .chain((0..25).map(|node| json!({ "at_ms": 100, "do": "propose", "node": node, "value": "x" })))
            .collect();
    let overrides = json!({ "nodes": 25, "settings": { "retransmit_ms": [1000, 1000] }, "stop": { "at_ms": 120 } });
    let session = run("best-effort", network, json!(script), overrides);
    let timers =
        NodeId::all(25).map(|node| session.world().timers(node).map(|(_, since, at)| at - since).next().unwrap());
    timers.collect()
}

#[test]
fn clocks_drift_only_within_the_configured_bound() {
    assert_eq!(timer_durations(synchronous()), [1_000_000; 25]);
    assert_eq!(timer_durations(partially_synchronous()), [1_000_000; 25]);
    let drifting = timer_durations(json!({ "model": "partially-synchronous", "drift_ppm": 50_000 }));
    let (min, max) = (*drifting.iter().min().unwrap(), *drifting.iter().max().unwrap());
    assert!((952_380..970_000).contains(&min) && (1_020_000..=1_052_632).contains(&max), "{min} {max}");
}

#[test]
fn asynchronous_delays_have_a_heavy_tail_and_timers_are_unreliable() {
    let network = json!({ "model": "asynchronous", "min_ms": 2 });
    let mut delays = Vec::new();
    for session in runs(&network) {
        assert!(keeps_assumptions(&session));
        for (sent, ended, status) in messages(&session) {
            assert_eq!(status, MessageStatus::Arrived, "links are reliable");
            delays.push(ended - sent);
        }
    }
    delays.sort_unstable();
    let (median, max) = (delays[delays.len() / 2], delays[delays.len() - 1]);
    assert!(delays[0] >= 2_000 && median < 10_000 && max > 50 * median, "{median} {max}");

    let timers = timer_durations(network);
    assert!(timers.iter().any(|span| *span < 500_000) && timers.iter().any(|span| *span > 1_500_000), "{timers:?}");
}

#[test]
fn asynchronous_loss_and_duplication_happen_when_asked_for() {
    let network = json!({ "model": "asynchronous", "min_ms": 2, "loss": 0.1, "duplication": 0.1 });
    for session in runs(&network) {
        let messages = messages(&session);
        let sent: u64 = session.world().message_counts().iter().map(|tally| tally.sent).sum();
        if messages.len() > 300 {
            assert!(messages.iter().any(|message| message.2 == MessageStatus::LostAtOnce));
            assert!(session.world().trace().messages.len() as u64 > sent);
        }
    }
}
