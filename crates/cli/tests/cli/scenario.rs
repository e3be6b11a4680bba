//! Tests `consensus scenario`, which converts a link to a scenario file that reproduces its run.

use super::*;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Action, Stop, Verb, link};

/// Runs `session` to its end, and returns its events with their times set to zero.
fn untimed_events(mut session: Session) -> Vec<Event> {
    session.run();
    events(&session).into_iter().map(|event| Event { at: 0, ..event }).collect()
}

#[test]
fn a_link_becomes_a_scenario_file() {
    let scenario =
        consensus_simulation::scenario::library::shipped("raft-split-brain").unwrap().try_scenario().unwrap();
    let written = |session: &Session| execute(&["scenario", &link::try_encode(&session.recording()).unwrap()]);
    let mut session = Session::try_new(scenario.clone()).unwrap();
    let output = written(&session);
    assert_eq!(Scenario::try_from_json(&output.stdout).unwrap(), scenario, "{}", text(&output.stderr));

    session.run();
    session.seek_time(1_500_000);
    assert!(session.perform(Verb::Crash { node: NodeId(2) }));
    assert!(session.perform(Verb::Restart { node: NodeId(2), disk_lost: false }));
    let output = written(&session);
    let read = Scenario::try_from_json(&output.stdout).unwrap_or_else(|_| panic!("{}", text(&output.stderr)));
    assert_eq!(read.script.len(), scenario.script.len() + 2);
    assert_eq!(untimed_events(Session::try_new(read).unwrap()), untimed_events(session));

    let mut session = Session::try_new(scenario).unwrap();
    session.seek(700);
    let id = session.world().in_flight().next().unwrap().1.id;
    assert!(session.act(Action::HoldMessage { id }));
    let error = run_err(&["scenario", &link::try_encode(&session.recording()).unwrap()]);
    assert!(error.starts_with("the intervention after event 700: a script has no such step. To keep"), "{error}");
}

/// The proposals occur at arbitrary times, not only at whole milliseconds.
#[test]
fn a_run_with_added_proposals_becomes_a_scenario_file() {
    let scenario = consensus_simulation::scenario::library::shipped("raft-first-run").unwrap().try_scenario().unwrap();
    let mut session =
        Session::try_new(Scenario { stop: Stop { at_us: Some(5_000_000), ..scenario.stop }, ..scenario }).unwrap();
    for number in 1..40 {
        session.seek(number * 97);
        assert!(session.perform(Verb::Propose { node: NodeId((number % 5) as u8), value: format!("added {number}") }));
    }
    session.run();
    let file = run_ok(&["scenario", &link::try_encode(&session.recording()).unwrap()]);
    assert_eq!(
        untimed_events(Session::try_new(Scenario::try_from_json(file).unwrap()).unwrap()),
        untimed_events(session)
    );
}

/// Under the manual scheduler, delivering and dropping individual messages can be written as a script.
#[test]
fn a_manual_run_becomes_a_scenario_file() {
    let stop = json!({ "stop": { "events": 500 } });
    let mut session = Session::try_new(scenario("reliable", manual_network(), json!([]), stop)).unwrap();
    session.run();
    assert!(session.perform(Verb::Propose { node: NodeId(0), value: "x".to_owned() }));
    for number in 0..12 {
        session.run();
        let mut ids: Vec<u32> = session.world().in_flight().map(|(_, message)| message.id).collect();
        ids.sort_unstable();
        let Some(id) = ids.last().copied() else { break };
        let action = if number == 3 { Action::DropMessage { id } } else { Action::DeliverMessage { id } };
        assert!(session.act(action));
    }
    let output = run_ok(&["scenario", &link::try_encode(&session.recording()).unwrap()]);
    let read = Scenario::try_from_json(output).unwrap();
    assert!(read.script.len() > 5);
    assert_eq!(untimed_events(Session::try_new(read).unwrap()), untimed_events(session));
}

#[test]
fn a_file_from_a_link_opens_at_the_moment_of_the_link() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../www/scenarios/raft-first-run.json");
    let link = run_ok(&["link", path, "--at-ms", "1500"]);
    let file: Value = run_ok(&["scenario", link.trim()]).parse().unwrap();
    assert_eq!(file["opens_at_ms"], 1500);
}
