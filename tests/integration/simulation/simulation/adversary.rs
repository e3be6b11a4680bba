//! Tests that only the network model limits the adversary of a `start-adversary` step.

use super::*;
use consensus_protocols::protocol::{SettingKind, growing_timeouts};
use consensus_simulation::scenario::Verb;
use consensus_simulation::simulation::{MessageStatus, Options, Period, World};
use std::sync::Arc;
use test_support::effort::TestEffort;

const SECOND_US: u64 = 1_000_000;
const TIMEOUTS: [&str; 3] = ["fixed", "long", "growing"];

fn logs_with_leaders() -> impl Iterator<Item = &'static str> {
    registry::ALL
        .iter()
        .filter(|protocol| protocol.settings.contains(&growing_timeouts::SETTING))
        .map(|protocol| protocol.id)
}

/// Returns the settings for one of [`TIMEOUTS`]. Long ones make every duration 60 times its default.
fn settings(protocol: &str, timeouts: &str) -> Value {
    let mut settings = json!({ "growing_timeouts": timeouts == "growing" });
    let durations = registry::find(protocol).unwrap().settings.iter().filter(|setting| setting.name.ends_with("_ms"));
    for setting in durations.filter(|_| timeouts == "long") {
        match setting.kind {
            SettingKind::Timeout { default: (min, max), .. } => settings[setting.name] = json!([60 * min, 60 * max]),
            SettingKind::Integer { default: ms @ 1.., .. } => settings[setting.name] = json!(60 * ms),
            _ => {}
        }
    }
    settings
}

fn world(protocol: &str, timeouts: &str, case: u64, mut network: Value, script: Value) -> World {
    network["links"] = json!(["in-order", "any-order"][case as usize % 2]);
    let overrides = json!({
        "nodes": 3 + case % 5, "seed": case, "settings": settings(protocol, timeouts), "stop": { "at_ms": 86_400_000 },
        "clients": { "count": 2, "operations": 100_000, "think_ms": 700, "timeout_ms": 2000, "asks_all": true }
    });
    World::new(Arc::new(scenario(protocol, network, script, overrides)), Arc::default(), Options::default()).unwrap()
}

/// Advances to a second or to the engine's limit on events, and returns whether a command was committed on the way.
fn commits_until(world: &mut World, second: u64) -> bool {
    let before = world.last_new_delivery_at();
    while world.next_at().is_some_and(|at| at <= second * SECOND_US) && world.step() {}
    world.last_new_delivery_at() > before
}

fn assert_within_the_model(world: &World, case: &str) {
    assert_eq!(world.message_counts().iter().map(|counts| counts.dropped).sum::<u64>(), 0, "{case}");
    assert_eq!(world.ledger().broken(), [], "{case}");
}

/// Returns each log with each kind of timeout, and a number that selects its size and its links.
fn cases() -> Vec<(&'static str, &'static str, u64)> {
    let pairs = logs_with_leaders().flat_map(|protocol| TIMEOUTS.map(|timeouts| (protocol, timeouts)));
    let numbered = |((protocol, timeouts), first): (_, u64)| {
        TestEffort::new(1, 10).seeds().map(move |seed| (protocol, timeouts, first + seed))
    };
    pairs.zip(0..).flat_map(numbered).collect()
}

#[test]
fn in_the_asynchronous_model_it_outwaits_any_timeout_and_delivers_in_the_end() {
    let end = 80 + 60 * TestEffort::new(2, 15).count;
    let mut wrong = Vec::new();
    for (protocol, timeouts, number) in cases() {
        let case = format!("{protocol}, {timeouts} timeouts, case {number}");
        let mut script = vec![json!({ "at_ms": 60_000, "do": "start-adversary" })];
        if number % 4 < 2 {
            // This makes the timers exact, as on the page.
            script.insert(0, json!({ "at_ms": 0, "do": "destabilize", "min_ms": 1, "max_ms": 1, "share": 0 }));
        }
        let mut world = world(protocol, timeouts, number, json!({ "model": "asynchronous" }), json!(script));
        commits_until(&mut world, 80);
        let sent = world.trace().messages.len();
        if commits_until(&mut world, end) {
            wrong.push(format!("{case}: a commit at {} µs", world.last_new_delivery_at()));
        }
        let has_arrived_by = |second| {
            commits_until(&mut world, second);
            world.trace().messages.iter().take(sent).all(|message| message.status == MessageStatus::Arrived)
        };
        if !(end..80_000).step_by(100).any(has_arrived_by) {
            wrong.push(format!("{case}: an early message has not arrived"));
        }
        assert_within_the_model(&world, &case);
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn in_the_synchronous_model_it_uses_all_of_delta_and_the_log_grows() {
    for (protocol, timeouts, number) in cases() {
        let mut world = world(protocol, timeouts, number, synchronous(), json!([{ "do": "start-adversary" }]));
        let case = format!("{protocol}, {timeouts} timeouts, case {number}");
        assert!(commits_until(&mut world, 60) && commits_until(&mut world, 65), "{case}");
        assert_within_the_model(&world, &case);
        let time = |event: u32| world.trace().events[event as usize].at;
        let arrived = world.trace().messages.iter().filter(|message| message.status == MessageStatus::Arrived);
        assert!(arrived.filter(|message| time(message.ended) - time(message.sent) == 10_000).count() > 20, "{case}");
    }
}

#[test]
fn under_partial_synchrony_it_wins_until_gst() {
    for (protocol, timeouts, number) in cases() {
        for end in ["gst_ms", "stabilize", "stop-adversary"] {
            let mut network = partially_synchronous();
            let mut script = vec![json!({ "at_ms": 3000, "do": "start-adversary" })];
            match end {
                "gst_ms" => network["gst_ms"] = json!(60_000),
                verb => script.push(json!({ "at_ms": 60_000, "do": verb })),
            }
            let case = format!("{protocol}, {timeouts} timeouts, case {number}, {end}");
            let mut world = world(protocol, timeouts, number, network, json!(script));
            commits_until(&mut world, 15);
            assert_eq!(world.stabilizes_at(), Some(60 * SECOND_US), "{case}");
            assert!(
                !commits_until(&mut world, 59) && (61..200).any(|second| commits_until(&mut world, second)),
                "{case}"
            );
            assert_eq!(world.gst(world.now()), Some(60 * SECOND_US), "{case}");
            assert_within_the_model(&world, &case);
        }
    }
}

#[test]
fn starting_it_again_after_gst_moves_gst() {
    let script = json!([{ "at_ms": 1000, "do": "start-adversary" }, { "at_ms": 2000, "do": "stabilize" }]);
    let mut session = Session::try_new(scenario("raft", partially_synchronous(), script, json!({}))).unwrap();
    session.advance(3 * SECOND_US);
    assert!(session.perform(Verb::StartAdversary) && !session.perform(Verb::StartAdversary));
    assert!(session.world().is_unstable());
    assert_eq!(session.world().adversary_periods(), [Period { from: SECOND_US, to: None }]);
}
