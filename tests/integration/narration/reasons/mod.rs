//! Tests the reasons given for verdicts: removing the blamed cause changes the outcome, and each explanation is true of
//! the run.

mod culprits;
mod sentences;

use consensus_engine::session::Session;
use consensus_simulation::properties::Status;
use consensus_simulation::scenario::{Recording, Scenario};
use consensus_simulation::simulation::World;
use test_support::effort::TestEffort;

/// Returns the number of random runs of each protocol.
fn effort(quick: u64, full: u64) -> TestEffort {
    TestEffort::new(quick, full).overridden_by("RUNS")
}

fn start(scenario: &Scenario) -> World {
    Session::initial_world(Recording::new(scenario.clone()))
        .unwrap_or_else(|error| panic!("{}: {error}", scenario.title))
}

fn run(scenario: &Scenario) -> World {
    let mut world = start(scenario);
    while world.step() {}
    world
}

fn scenario(file: serde_json::Value) -> Scenario {
    Scenario::try_from_json(file.to_string()).unwrap()
}

fn violated(world: &World) -> Vec<&'static str> {
    let properties = world.properties(None).into_iter();
    properties
        .filter(|property| matches!(property.status, Status::Violated { .. }))
        .map(|property| property.name)
        .collect()
}
