//! Swarm testing: each seed gives a random scenario with a storm of faults and then a calm cluster that must make
//! progress, although some links may stay cut. Failing scenarios are reduced.

mod cuts;
#[doc(hidden)]
pub mod faults;
mod generate;
mod liars;
mod membership;
mod minimize;
mod variation;

pub use generate::generate;
pub use minimize::{Minimizer, minimize};
pub use variation::generate_varied;

use consensus_protocols::erased::program::NO_FAILURE;
use consensus_protocols::protocol::{Command, NodeId, Problem, TimingModel};
use consensus_simulation::input::InputError;
use consensus_simulation::properties::{Name, Property, Status};
use consensus_simulation::scenario::{Model, Scenario};
use consensus_simulation::simulation::{EndReason, Options, World};
use std::sync::Arc;

/// A protocol with coins is still at work if its newest round is younger than this, µs.
const TOSSING_US: u64 = 20_000_000;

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

/// The result of one run, and what the run has left open.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Examination {
    /// The result.
    pub result: RunResult,
    /// Without a failure: a property that may or may not hold, because its search or the run has reached a bound.
    pub inconclusive: Option<&'static str>,
}

/// Runs `scenario` to its end. Safety is always judged; progress is judged if the model promises it. A broken
/// variant does not fail by a stall that the scenario's times cause in the correct protocol, too. Only [`examine`] tells a
/// run without a failure from an inconclusive one.
pub fn judge(scenario: &Scenario) -> Result<RunResult, String> {
    Ok(examine(scenario)?.result)
}

/// Does the same as [`judge`], and says whether the run was inconclusive.
pub fn examine(scenario: &Scenario) -> Result<Examination, InputError> {
    let world = run(scenario.clone())?;
    if let Some(failure) = world.failure() {
        let failure =
            Failure { property: NO_FAILURE.to_owned(), event: Some(world.events() - 1), why: failure.sentence };
        let result = RunResult { events: world.events(), failure: Some(failure) };
        return Ok(Examination { result, inconclusive: None });
    }
    if let Some(EndReason::Refused(sentence)) = world.ended() {
        return Err(InputError::Refused(sentence.clone()));
    }
    let promised = |name: &str| scenario.protocol.promises.contains(&name);
    // In the asynchronous model, a run of an asynchronous protocol ends only when nothing is left to do. All other
    // protocols owe progress only in a model with a bound. None owes it while nodes are missing that it needs.
    let at_rest = match (scenario.network.model, scenario.protocol.timing) {
        // A slow log can still be growing at the time limit.
        (Model::Asynchronous, TimingModel::Asynchronous) if is_growing(&world) => false,
        (Model::Asynchronous, TimingModel::Asynchronous) => world.ended().is_some() && world.can_progress(),
        (Model::Asynchronous, _) => false,
        _ => world.ended() == Some(&EndReason::Quiescent) && world.can_progress(),
    };
    // Nor is progress owed with timeouts that are too short, and coins that are still being tossed can yet agree.
    let is_tossing = world.last_toss().is_some_and(|at| world.now() - at < TOSSING_US);
    let at_rest = at_rest && world.timing_breaches().is_empty() && !is_tossing;
    let must_decide = world.must_deliver();
    let undecided = must_decide.iter().any(|node| world.application(node).position == 0);
    // Without a proposal at one of these nodes there is nothing to decide.
    let proposed = !world.clients().asked().is_disjoint(must_decide);
    let idle = scenario.protocol.problem == Problem::Consensus && !(undecided && proposed);
    let owed = |name: &str| promised(name) && !(name == Name::Validity.text() && only_excused_clients_wait(&world));
    let properties = world.owed_properties();
    let is_open = |property: &&Property| {
        let is_pending = matches!(property.status, Status::Pending { .. }) && !idle && owed(property.name);
        property.is_inconclusive() || is_pending && world.promises_progress()
    };
    let open = properties.iter().find(is_open).map(|property| property.name);
    let failure = properties.into_iter().find_map(|property| {
        let (event, why) = match property.status {
            Status::Violated { event, why } => (Some(event), why),
            Status::Pending { why } if property.liveness && at_rest && !idle && owed(property.name) => {
                (None, format!("the run ended without progress: {why}"))
            }
            _ => return None,
        };
        Some(Failure { property: property.name.to_owned(), event, why })
    });
    let failure = failure.filter(|failure| !stalls_with_the_rule(scenario, &failure.property));
    let inconclusive = if failure.is_none() { open } else { None };
    Ok(Examination { result: RunResult { events: world.events(), failure }, inconclusive })
}

/// Runs `scenario` to its first violation of safety, or to its end.
fn run(scenario: Scenario) -> Result<World, InputError> {
    let options = Options { trace: false, properties: true };
    let mut world = World::new(Arc::new(scenario), Arc::default(), options).map_err(InputError::Refused)?;
    while world.monitor().violated().is_none() && world.step() {}
    Ok(world)
}

/// Returns the scenario of a broken variant with the correct protocol, or `None` if it has that already.
fn with_the_rule(scenario: &Scenario) -> Option<Scenario> {
    (scenario.variant != "correct").then(|| Scenario { variant: "correct", ..scenario.clone() })
}

/// Returns whether the times in the scenario of a broken variant keep the correct protocol from reaching `property`, too.
fn stalls_with_the_rule(scenario: &Scenario, property: &str) -> bool {
    let is_liveness = Name::of(property).is_some_and(|name| name.liveness(scenario.protocol.problem));
    let Some(Ok(world)) = with_the_rule(scenario).filter(|_| is_liveness).map(run) else { return false };
    world.owed_properties().iter().any(|own| own.name == property && world.is_excused_by_timing(own))
}

/// Returns whether the correct protocol violates `property`, too, in the scenario of a broken variant.
#[doc(hidden)]
pub fn fails_with_the_rule(scenario: &Scenario, property: &str) -> bool {
    with_the_rule(scenario).is_some_and(|correct| fails(&correct, property))
}

fn fails(scenario: &Scenario, property: &str) -> bool {
    judge(scenario).ok().and_then(|outcome| outcome.failure).is_some_and(|failure| failure.property == property)
}

/// Returns whether a randomised log has delivered something shortly before a limit ended its run.
fn is_growing(world: &World) -> bool {
    let protocol = world.scenario().protocol;
    let is_log = protocol.problem == Problem::Replication && protocol.model().randomised;
    is_log && world.ended() != Some(&EndReason::Quiescent) && world.now() - world.advanced_at() < TOSSING_US
}

/// Returns whether commands are undelivered, and each of them comes from a client that is cut off from a possible leader, or
/// adds a node that the protocol need not add.
fn only_excused_clients_wait(world: &World) -> bool {
    let newcomers = world.newcomers();
    let is_excused =
        |command: Command| newcomers.excuse(command).is_some() || world.out_of_reach(command.client).is_some();
    let is_delivered = |command: &Command| {
        NodeId::all(world.scenario().nodes.into()).any(|node| world.application(node).knows(*command))
    };
    let waiting = world.clients().history().iter().filter(|operation| operation.answered.is_none());
    let mut undelivered =
        waiting.map(|operation| operation.command).filter(|command| !is_delivered(command)).peekable();
    undelivered.peek().is_some() && undelivered.all(is_excused)
}
