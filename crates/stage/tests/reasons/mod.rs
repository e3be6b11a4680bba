//! Tests the reasons given for verdicts: removing the blamed cause changes the outcome, and each explanation is true of
//! the run.
//!
//! `RUNS=2000 cargo test -p consensus-stage reasons::` checks more runs of each protocol.

mod culprits;
mod sentences;

use consensus_engine::properties::Status;
use consensus_engine::scenario::{Recording, Scenario};
use consensus_engine::session::Session;
use consensus_engine::simulation::World;
use std::ops::Range;

/// Returns the seeds of the random runs of one protocol.
fn seeds(default_count: u64) -> Range<u64> {
    0..std::env::var("RUNS").map_or(default_count, |runs| runs.parse().expect("a number"))
}

fn start(scenario: &Scenario) -> World {
    Session::start(Recording::new(scenario.clone())).unwrap_or_else(|error| panic!("{}: {error}", scenario.title))
}

fn run(scenario: &Scenario) -> World {
    let mut world = start(scenario);
    while world.step() {}
    world
}

fn scenario(file: serde_json::Value) -> Scenario {
    Scenario::from_json(file.to_string()).unwrap()
}

fn violated(world: &World) -> Vec<&'static str> {
    let properties = world.properties(None).into_iter();
    properties
        .filter(|property| matches!(property.status, Status::Violated { .. }))
        .map(|property| property.name)
        .collect()
}
