//! Tests that the FLP scheduler plans each event once, and that planning in steps gives the same run.

use consensus_checker::checker::adversary::plans;
use consensus_engine::session::Session;
use consensus_presentation::player::Planning;
use consensus_simulation::scenario::Scenario;
use std::cell::Cell;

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
    assert!(plans::with_budget(|| false, replay).is_none());
}
