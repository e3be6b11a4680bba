//! Tests that an operation which is planned in steps has the same result, and then needs no long simulation.

use consensus_engine::session::Session;
use consensus_figures::figure::{Figure, Options, Request};
use consensus_narration::beats::Story;
use consensus_presentation::player::Planning;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::diagnosis::stall::Stall;
use consensus_simulation::replay::{FaultReplay, FaultSchedule};
use consensus_simulation::scenario::{Action, Intervention, Recording, Scenario, Verb, link};
use consensus_simulation::simulation::budget;
use consensus_teaching::authoring::steps::outline::Outline;
use serde_json::json;
use std::cell::Cell;
use std::fmt::Debug;

const EVENTS: u32 = 300;

fn finished_run() -> Session {
    let json = format!(
        r#"{{"version": 1, "protocol": "raft", "nodes": 3, "clients": {{"count": 2, "operations": 100}},
            "network": {{"model": "asynchronous", "scheduler": "adversary"}}, "stop": {{"events": {EVENTS}}}}}"#
    );
    let mut session = Session::try_new(Scenario::try_from_json(json).unwrap()).unwrap();
    session.run();
    session
}

/// A clock that advances by 10 ms whenever it is read.
fn clock() -> f64 {
    thread_local!(static NOW: Cell<f64> = const { Cell::new(0.0) });
    NOW.replace(NOW.get() + 10.0)
}

#[test]
fn a_run_that_is_planned_in_steps_is_unchanged_and_needs_no_more_plans() {
    let mut planning = Planning::start(clock, || drop(finished_run())).unwrap();
    assert!(planning.events() < EVENTS / 4);
    while planning.advance() {}

    let replay = || {
        let mut session = finished_run();
        assert_eq!(session.world().trace().hash(), 0x6f73_4320_f7d3_229b);
        session.back();
        assert_eq!(session.world().events(), EVENTS - 1);
    };
    assert!(budget::with_budget(|| false, replay).is_none());
}

/// Checks that `operation` is interrupted, and that after its planning it needs no time and has its usual result.
fn assert_plannable<T: PartialEq + Debug>(operation: impl Fn() -> T + Clone + 'static) {
    let expected = operation();
    let dry_run = operation.clone();
    // Each reading of this clock uses up the time of a dry run.
    let mut planning = Planning::start(|| 100.0 * clock(), move || drop(dry_run())).expect("an interruption");
    while planning.advance() {}
    assert!(budget::with_budget(|| false, || assert_eq!(operation(), expected)).is_none());
    drop(planning);
    assert!(budget::with_budget(|| false, || drop(operation())).is_some(), "the results outlive their planning");
}

/// Returns a run of Raft whose leader crashes after 20 s, and whose messages are late from 30 s on.
fn long_run() -> Scenario {
    let json = r#"{"version": 1, "protocol": "raft", "nodes": 5, "network": {"model": "partially-synchronous"},
        "clients": {"count": 3, "operations": 100000, "think_ms": 200}, "stop": {"at_ms": 40000},
        "script": [{"at_ms": 20000, "do": "crash", "node": "leader"},
                   {"at_ms": 30000, "do": "destabilize", "min_ms": 1000, "max_ms": 1600}]}"#;
    Scenario::try_from_json(json).unwrap()
}

#[test]
fn seeks_to_an_event_and_to_a_time_are_planned() {
    assert_plannable(|| {
        let mut session = Session::open(Recording { cursor: Some(5000), ..Recording::new(long_run()) }).unwrap();
        let first_hash = session.world().trace().hash();
        session.advance(35_000_000);
        session.back();
        (first_hash, session.world().trace().hash(), session.head().events())
    });
}

#[test]
fn experiments_storyboards_and_replayed_faults_are_planned() {
    let session = Session::open(Recording::new(long_run())).unwrap();
    let world = session.world().clone();
    let replay = FaultReplay::until(&FaultSchedule::of(&world), world.now(), 0);

    assert_plannable(move || Stall::of(&world).map(|stall| stall.diagnosis.why(&world)));
    assert_plannable(move || replay.bound().map(|binding| binding.scenario().clone()));
    assert_plannable(move || {
        let mut options = Options::default();
        options.storyboard = true;
        Figure::with(&session.clone(), 0, &Request::default(), &options).ok().map(|figure| figure.svg())
    });
}

/// Returns [`long_run`] with a crash by the user after 9,000 events.
fn changed_run(cursor: Option<u64>) -> Recording {
    let crash = Intervention { event: 9000, action: Action::Step(Verb::Crash { node: NodeId(1) }) };
    Recording { interventions: vec![crash], cursor, ..Recording::new(long_run()) }
}

#[test]
fn the_outline_of_a_story_with_a_late_action_is_planned() {
    let slide = json!({ "caption": "", "link": link::try_encode(&changed_run(Some(100))).unwrap(), "stops": [] });
    let beats = Outline::of(&slide).unwrap().beats;
    assert!(beats.iter().any(|point| point.event == 9001));
    assert!(beats.len() < 200, "{} beats are too many to choose from", beats.len());
    assert_plannable(move || Outline::of(&slide).unwrap());
}

#[test]
fn a_beat_long_before_the_next_action_is_planned() {
    let session = Session::open(changed_run(Some(100))).unwrap();
    let script = session.scenario().script[1..].to_vec();
    let session =
        Session::open(Recording { scenario: Scenario { script, ..long_run() }, ..session.recording() }).unwrap();
    assert_plannable(move || {
        Story::new(&session, 1000..u32::MAX).get(0).map(|beat| (beat.events.clone(), beat.title()))
    });
}

#[test]
fn a_lent_run_gives_the_same_events_without_a_long_simulation_but_only_to_that_run() {
    let state =
        |session: &Session| (session.world().trace().hash(), session.head().events(), session.world().ended().cloned());
    let last_event = Session::open(changed_run(None)).unwrap().world().events();
    let states = move || {
        let cursors = [Some(3000), Some(9000), Some(9001), Some(last_event.into()), None];
        let mut states = Vec::from(cursors.map(|cursor| state(&Session::open(changed_run(cursor)).unwrap())));
        let mut session = Session::open(changed_run(Some(10))).unwrap();
        session.advance(25_000_000);
        states.push(state(&session));
        states
    };
    let expected = states();

    let _lent = Session::open(changed_run(None)).unwrap().lend();
    assert!(budget::with_budget(|| false, || assert_eq!(states(), expected)).is_none());
    assert!(budget::with_budget(|| false, || drop(Session::open(Recording::new(long_run())))).is_some());
}
