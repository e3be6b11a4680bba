//! Tests determinism: each golden recording must produce its committed trace hash on every machine. `tests/web.rs`
//! checks the same recordings in the browser.
//!
//! `cargo xtask update` adds lines for new scenarios and protocols. It never changes an existing line, because shared
//! links must keep opening the same run. The recordings include one link per encoding, with user interventions: a
//! crash, a held message, a duplicated message and a slow node.

use consensus_engine::session::Session;
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::library;
use test_support::golden;

#[test]
fn golden_recordings_give_their_traces() {
    let changed = golden::lines().filter(|(name, line)| golden::replay(name) != *line);
    let changed: Vec<&str> = changed.map(|(name, _)| name).collect();
    assert!(
        changed.is_empty(),
        "Links to these recordings now show other runs:\n{}\nIf nobody can have such links yet, because the protocol or \
         scenario is new, remove the lines from tests/support/testdata/golden.txt and run `cargo xtask update`.",
        changed.join("\n")
    );
}

#[test]
fn the_list_of_golden_recordings_is_up_to_date() {
    let existing: Vec<&str> = golden::lines().map(|(name, _)| name).collect();
    let missing = required_names().into_iter().filter(|name| !existing.contains(&name.as_str()));
    let new: String = missing.map(|name| golden::replay(&name) + "\n").collect();
    super::compare_or_update("tests/support/testdata/golden.txt", &format!("{}{new}", golden::GOLDEN));
}

#[test]
fn seeking_back_and_forth_gives_the_same_trace() {
    let scenario = library::shipped("raft-split-brain").unwrap().try_scenario().unwrap();
    let mut uninterrupted = Session::try_new(scenario.clone()).unwrap();
    uninterrupted.run();
    let mut seeking = Session::try_new(scenario).unwrap();
    for event in [700, 20, 1500, 3, 2999, 1501, 1500] {
        seeking.seek(event);
        assert_eq!(seeking.world().events(), event);
    }
    seeking.run();
    assert_eq!(seeking.report().json(), uninterrupted.report().json());
}

fn required_names() -> Vec<String> {
    let mut names: Vec<String> = library::all().map(|shipped| format!("library {}", shipped.stem)).collect();
    for info in registry::ALL {
        names.extend((1..=6).map(|seed| format!("swarm {} {seed}", info.id)));
    }
    names
}
