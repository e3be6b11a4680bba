//! Tests conditions on a run that must hold for a duration (`for_ms`) or that refer to a time (`at_ms`).

use crate::simulation::{partially_synchronous, run, scenario, synchronous};
use consensus_engine::evaluation::{self, Evaluation, actual, holds, longest_interval};
use consensus_engine::session::Session;
use consensus_simulation::scenario::{Condition, Recording, link};
use consensus_simulation::simulation::EndReason;
use serde_json::{Value, json};

fn condition(json: Value) -> Condition {
    Condition::from_json(&json.to_string(), 3).unwrap_or_else(|message| panic!("{message}"))
}

/// n2 is paused from 1 s to 2 s, from 3 s to 8.2 s, and from 9 s on. The run has no other events after its start.
fn pauses(overrides: Value) -> Session {
    let step = |at_ms, verb| json!({ "at_ms": at_ms, "do": verb, "node": 2 });
    let script = [(1000, "pause"), (2000, "resume"), (3000, "pause"), (8200, "resume"), (9000, "pause")];
    run("fifo", synchronous(), script.map(|(at_ms, verb)| step(at_ms, verb)).into_iter().collect(), overrides)
}

fn paused(mut fields: Value) -> Condition {
    fields["always"] = json!({ "node": 2, "is": "paused" });
    condition(fields)
}

#[test]
fn an_interval_lasts_until_its_closing_event_and_is_clipped_to_the_window() {
    let session = pauses(json!({}));
    for (window, longest_ms) in [
        (json!({}), 5200),
        (json!({ "from_ms": 4000 }), 4200),
        (json!({ "to_ms": 5000 }), 2000),
        (json!({ "from_ms": 1500, "to_ms": 3200 }), 500),
        (json!({ "from_ms": 4000, "to_ms": 6000 }), 2000),
        (json!({ "from_ms": 8000 }), 1000),
    ] {
        let lasting = |for_ms: u64| {
            let mut fields = window.clone();
            fields["for_ms"] = for_ms.into();
            paused(fields)
        };
        let longest = longest_interval(&lasting(1), session.world()).unwrap();
        assert_eq!(longest.length_us(), longest_ms * 1000, "{window}");
        assert!(holds(&lasting(longest_ms), session.world()), "{window}");
        let fills_window = window == json!({ "from_ms": 4000, "to_ms": 6000 });
        assert!(fills_window || !holds(&lasting(longest_ms + 1), session.world()), "{window}");
    }
    assert_eq!(longest_interval(&paused(json!({ "for_ms": 1, "to_ms": 900 })), session.world()), None);
    let message = "the longest time in which n2 is paused was 5.2 s, from 3 s to 8.2 s; the goal is 6 s";
    assert_eq!(actual(&paused(json!({ "for_ms": 6000 })), session.world()), message);
}

#[test]
fn the_last_state_of_a_run_at_rest_lasts_for_ever() {
    let session = pauses(json!({ "stop": { "quiescent": true } }));
    assert_eq!(session.world().ended(), Some(&EndReason::Quiescent));
    assert!(holds(&paused(json!({ "for_ms": 60_000 })), session.world()));
    assert!(!holds(&paused(json!({ "for_ms": 6000, "to_ms": 14_000 })), session.world()));
    assert!(!holds(&condition(json!({ "never": { "node": 2, "is": "paused" }, "for_ms": 1001 })), session.world()));
}

/// The run records its leadership intervals independently of conditions, so they serve as the reference.
#[test]
fn the_longest_time_without_a_leader_agrees_with_the_leaderships() {
    let script = json!([
        { "at_ms": 1000, "do": "partition", "groups": [[0], [1], [2]] }, { "at_ms": 3000, "do": "heal" },
        { "at_ms": 5000, "do": "crash", "node": "leader" }
    ]);
    for seed in 1..=5 {
        let session = run("raft", partially_synchronous(), script.clone(), json!({ "seed": seed }));
        let led: Vec<_> = session.world().leaderships().iter().collect();
        let gap = led.windows(2).map(|pair| pair[1].from.saturating_sub(pair[0].to.unwrap())).max().unwrap();
        let goal = condition(json!({ "never": { "leader": "any" }, "for_ms": gap / 1000 }));
        let mut world = session.world().at_start().unwrap();
        let mut evaluation = Evaluation::before(Condition::All(vec![Condition::at(0), goal.clone()]), &world);
        let mut verdicts = vec![evaluation.holds(&world)];
        while world.step() {
            verdicts.push(evaluation.holds(&world));
        }
        verdicts.dedup();
        assert_eq!(verdicts, [false, true], "seed {seed}");
        let (_, intervals) = evaluation.intervals().next().unwrap();
        assert_eq!((intervals.longest.unwrap().length_us(), intervals.present), (gap, None), "seed {seed}");
        assert_eq!(longest_interval(&condition(json!({ "leaders": 0 })), &world), intervals.longest);
    }
}

#[test]
fn a_run_until_a_time_shows_the_state_at_that_time() {
    let until = |session: &Session, ms: u64| {
        let mut world = session.world().at_start().unwrap();
        evaluation::run_until(condition(json!({ "at_ms": ms })), &mut world).then_some(world)
    };
    let sparse = pauses(json!({}));
    let reached = [2900, 3000, 9500, 10_001].map(|ms| until(&sparse, ms).map(|world| world.now() / 1000));
    assert_eq!(reached, [Some(2000), Some(3000), Some(9000), None]);

    let mut busy = run("raft", partially_synchronous(), json!([]), json!({}));
    for ms in [333, 2900, 7001] {
        let events = until(&busy, ms).unwrap().events();
        busy.seek_time(ms * 1000);
        assert_eq!(events, busy.world().events(), "{ms} ms");
    }
}

#[test]
fn links_and_files_keep_durations_and_times() {
    let that =
        json!({ "all": [{ "at_ms": 900 }, { "never": { "leaders": 2 }, "for_ms": 500, "from_ms": 1, "to_ms": 800 }] });
    assert_eq!(condition(that.clone()).to_value(), that);
    let script = json!([{ "at_ms": 900, "do": "expect", "that": that }]);
    let recording = Recording::new(scenario("raft", partially_synchronous(), script, json!({})));
    let (opened, _) = link::decode(&link::try_encode(&recording).unwrap()).unwrap();
    assert_eq!(opened, recording);
    assert_eq!(Session::open(opened).unwrap().world().ended(), Some(&EndReason::Time));
}

#[test]
fn a_duration_that_cannot_be_met_is_rejected() {
    let error_of = |json: Value| Condition::from_json(&json.to_string(), 3).unwrap_err();
    let message = error_of(json!({ "never": { "leaders": 2 }, "for_ms": 501, "from_ms": 500, "to_ms": 1000 }));
    assert_eq!(message.to_string(), "for_ms: from_ms and to_ms leave only 500 ms for it");
    assert!(
        error_of(json!({ "once": { "leaders": 2 }, "for_ms": 5 })).to_string().starts_with("for_ms: unknown field")
    );
}

#[test]
fn a_state_that_spans_a_time_counts_before_it_and_after_it() {
    // The pause from 1 s to 2 s is a single state.
    let session = pauses(json!({}));
    let paused_and = |time: Value| json!({ "all": [time, { "node": 2, "is": "paused" }] });
    let (before, after) = (paused_and(json!({ "not": { "at_ms": 1500 } })), paused_and(json!({ "at_ms": 1500 })));
    for (json, expected) in [
        (json!({ "once": before }), true),
        (json!({ "never": before }), false),
        (json!({ "once": paused_and(json!({ "not": { "at_ms": 1000 } })) }), false),
        (json!({ "once": after, "to_ms": 1900 }), true),
        (json!({ "once": after, "to_ms": 1400 }), false),
        (json!({ "always": before, "for_ms": 500 }), true),
        (json!({ "always": before, "for_ms": 501 }), false),
        (json!({ "always": after, "for_ms": 501, "to_ms": 2500 }), false),
    ] {
        assert_eq!(holds(&condition(json.clone()), session.world()), expected, "{json}");
    }
    assert!(evaluation::run_until(condition(before), &mut session.world().at_start().unwrap()));
}
