//! Tests that the page explains stalls whose cause is not visible, such as slow disks, and never reports an unknown
//! result as a success.

use crate::claims::known_cases::{assert_says, view};
use consensus_engine::session::Session;
use consensus_narration::beats::Story;
use consensus_narration::details::node::{NodeDetail, WorldBefore};
use consensus_presentation::timeline;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Recording, Scenario, library};
use serde_json::{Value, json};

fn run(file: &str) -> Session {
    Session::open(Recording::new(Scenario::try_from_json(file).unwrap())).unwrap()
}

fn case(name: &str) -> Session {
    let path = format!("{}/simulation/testdata/verdicts/{name}.json", env!("CARGO_MANIFEST_DIR"));
    run(&std::fs::read_to_string(path).unwrap())
}

#[test]
fn the_headline_names_disks_timeouts_and_a_primary_that_only_sends() {
    let forbidden = ["guarantee is broken"];
    let view = assert_says(&mut case("slow-disk"), &["takes up to 150 ms", "with faster disks"], &forbidden);
    assert_eq!(view.properties.broken[0].breach, "the disks are too slow for the timeouts");
    assert_says(&mut case("far-multi-paxos"), &["with longer timeouts"], &forbidden);
    assert_says(&mut case("deaf-primary"), &["The links n1 → n0 and n2 → n0 are cut"], &forbidden);
    assert_says(&mut case("wiped-of-two"), &["n1 has lost a disk"], &forbidden);
}

#[test]
fn a_synchronous_network_does_not_excuse_a_short_timeout() {
    let file = include_str!("../../simulation/testdata/stalls/synchronous-cannot-know.json");
    let mut session = Session::try_new(Scenario::try_from_json(file).unwrap()).unwrap();
    session.advance(4_700_000);
    let mut story = Story::new(&session, session.world().events()..u32::MAX);
    let texts: Vec<String> = (0..20).filter_map(|index| Some(story.get(index)?.sentence.clone())).collect();
    let says = |phrase| texts.iter().any(|text| text.contains(phrase));
    assert!(says("too short for the known bound") && !says("cannot know"), "{texts:#?}");
}

#[test]
fn a_split_brain_has_two_leaders_and_one_repair() {
    let mut session = Session::try_new(library::find("raft-split-brain").unwrap().try_scenario().unwrap()).unwrap();
    session.advance(5_000_000);
    assert_says(&mut session, &["n1 leads term 2. n4 leads term 1.", "with the network healed"], &[]);
}

#[test]
fn a_leader_with_only_older_entries_waits_for_a_new_command() {
    let waits = NodeDetail::of(&case("old-term-entry"), NodeId(0), &mut WorldBefore::default()).waits;
    assert_eq!(waits, ["a new command, because it commits older entries only together with one of its own term"]);
}

#[test]
fn the_guarantees_say_that_a_search_has_given_up() {
    let propose = |at_ms: u64, value: &str| json!({ "at_ms": at_ms, "do": "propose", "node": 0, "value": value });
    let mut script: Vec<Value> = (0..40).map(|number| propose(1000, &format!("write w{number}"))).collect();
    script.extend([
        propose(2000, "write x"),
        json!({ "at_ms": 3000, "do": "crash", "node": 0 }),
        json!({ "at_ms": 3100, "do": "restart", "node": 0, "disk": "lost" }),
        propose(5000, "cas x y"),
    ]);
    let file = json!({
        "version": 1, "protocol": "raft", "nodes": 1, "network": { "model": "synchronous" }, "script": script,
        "clients": { "state_machine": "register" }, "stop": { "at_ms": 6000 }
    });
    let view = view(&mut run(&file.to_string()));
    let line = view.properties.lines.iter().find(|line| line.name == "Linearizability").unwrap();
    assert!(line.status == "inconclusive" && line.why.as_ref().unwrap().contains("bound"), "{line:?}");
}

#[test]
fn a_fork_of_the_floodset_log_is_put_down_to_timing_only_if_no_node_has_crashed() {
    let partition = library::find("floodset-log-outside").unwrap().json;
    assert_says(&mut run(partition), &["a link was cut"], &[]);
    let challenge: Value =
        serde_json::from_str(include_str!("../../../../www/challenges/one-crash-too-many.json")).unwrap();
    let mut crashes = challenge["scenario"].clone();
    crashes["script"].as_array_mut().unwrap().extend(challenge["solution"].as_array().unwrap().clone());
    assert_says(&mut run(&crashes.to_string()), &["guarantee is broken"], &["a link was cut"]);
}

#[test]
fn the_timeline_does_not_call_a_pause_unstable() {
    let file = json!({
        "version": 1, "protocol": "raft", "nodes": 3, "network": { "model": "synchronous" },
        "script": [{ "at_ms": 500, "do": "pause", "node": 0 }], "stop": { "at_ms": 1000 }
    });
    let view = view(&mut run(&file.to_string()));
    let labels: Vec<&str> =
        view.story.disruptions.iter().map(|period| timeline::words::disruption(period.kind)).collect();
    assert_eq!(labels, ["Δ suspended"]);
}
