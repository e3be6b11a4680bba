//! Swarm testing: each seed gives a random scenario with a storm of faults and then a calm cluster that must make
//! progress, although some links may stay cut. Failing scenarios are reduced.

mod cuts;
mod generate;
mod membership;
mod minimize;

pub use generate::generate;
pub use minimize::{Minimizer, minimize};

use crate::erased::program::NO_FAILURE;
use crate::properties::{Name, Status};
use crate::protocol::{Problem, TimingModel};
use crate::scenario::{Model, Scenario};
use crate::simulation::{EndReason, Options, World};
use std::sync::Arc;

/// The failure of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// The property.
    pub property: String,
    /// The event that violated it, if there is one.
    pub event: Option<u32>,
    /// The reason, in one sentence.
    pub why: String,
}

/// The result of one run.
#[derive(Clone, Debug)]
pub struct RunResult {
    /// The number of events.
    pub events: u32,
    /// The failure, if there is one.
    pub failure: Option<Failure>,
}

/// Runs `scenario` to its end. Safety is always judged; progress is judged if the model promises it.
pub fn judge(scenario: &Scenario) -> Result<RunResult, String> {
    let scenario = Arc::new(scenario.clone());
    let options = Options { trace: false, properties: true };
    let mut world = World::new(scenario.clone(), Arc::default(), options)?;
    while world.monitor().violated().is_none() && world.step() {}
    if let Some(failure) = world.failure() {
        let failure =
            Failure { property: NO_FAILURE.to_owned(), event: Some(world.events() - 1), why: failure.sentence };
        return Ok(RunResult { events: world.events(), failure: Some(failure) });
    }
    if let Some(EndReason::Refused(sentence)) = world.ended() {
        return Err(sentence.clone());
    }
    let promised = |name: &str| scenario.protocol.promises.contains(&name);
    // In the asynchronous model, a run of an asynchronous protocol ends only when nothing is left to do. All other
    // protocols owe progress only in a model with a bound. None owes it while nodes are missing that it needs.
    let at_rest = match (scenario.network.model, scenario.protocol.timing) {
        (Model::Asynchronous, TimingModel::Asynchronous) => world.ended().is_some() && world.can_progress(),
        (Model::Asynchronous, _) => false,
        _ => world.ended() == Some(&EndReason::Quiescent) && world.can_progress(),
    };
    let must_decide = world.must_deliver();
    let undecided = must_decide.iter().any(|node| world.application(node).position == 0);
    // Without a proposal at one of these nodes there is nothing to decide.
    let proposed = world.clients().asked().0 & must_decide.0 != 0;
    let idle = scenario.protocol.problem == Problem::Consensus && !(undecided && proposed);
    let owed = |name: &str| promised(name) && !(name == Name::Validity.text() && only_newcomers_wait(&world));
    let failure = world.owed_properties().into_iter().find_map(|property| {
        let (event, why) = match property.status {
            Status::Violated { event, why } => (Some(event), why),
            Status::Pending { why } if at_rest && !idle && owed(property.name) => {
                (None, format!("the run ended without progress: {why}"))
            }
            _ => return None,
        };
        Some(Failure { property: property.name.to_owned(), event, why })
    });
    Ok(RunResult { events: world.events(), failure })
}

/// Returns whether clients wait, and all of them for the addition of a node that the protocol need not add.
fn only_newcomers_wait(world: &World) -> bool {
    let newcomers = world.newcomers();
    let mut waiting = world.clients().history().iter().filter(|operation| operation.answered.is_none());
    world.clients().outstanding() > 0 && waiting.all(|operation| newcomers.excuse(operation.command).is_some())
}
