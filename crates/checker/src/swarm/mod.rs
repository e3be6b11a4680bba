//! Swarm testing: generates random scenarios, checks them for safety and liveness, and minimises those that fail.
//!
//! Each scenario has a period of faults, after which the cluster must make progress, although some links may stay cut.
//! A scenario runs either the correct protocol or a *broken variant*, which deliberately omits one of its rules.
//!
//! A safety violation always fails a run. An unmet liveness property fails it only if the run gave the protocol a fair
//! chance (`is_progress_due`), and the property applies to that run (`must_be_met`). For example, a run that ends with
//! a majority down is not expected to commit anything.

mod byzantine;
pub mod faults;
mod generate;
mod membership;
mod minimize;
mod permanent_faults;
mod variation;

pub use generate::generate;
pub use minimize::{Minimizer, minimize};
pub use variation::generate_varied;

use consensus_protocols::erased::program::NO_FAILURE;
use consensus_protocols::protocol::{Command, NodeId, Problem, SettingsError, TimingModel};
use consensus_simulation::input::InputError;
use consensus_simulation::properties::{Name, Property, Status};
use consensus_simulation::scenario::{Model, Scenario};
use consensus_simulation::simulation::{EndReason, Options, World};
use std::sync::Arc;

/// A protocol counts as still active if it has tossed a coin or delivered an entry within this time.
const ACTIVITY_WINDOW_US: u64 = 20_000_000;

/// A violation of safety or liveness in a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// The name of the violated property.
    pub property: String,
    /// The index of the violating event; `None` if the run failed to make progress.
    pub event: Option<u32>,
    /// The reason, in one sentence.
    pub why: String,
}

/// The result of one run.
#[derive(Clone, Debug)]
pub struct RunResult {
    /// The number of events that were simulated.
    pub events: u32,
    /// The violation that the run showed, if any.
    pub failure: Option<Failure>,
}

/// The result of one run, and whether it is conclusive.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Examination {
    /// The length of the run, and its violation if it has one.
    pub result: RunResult,
    /// A property that could not be decided, because its check or the run reached a bound. `None` if the run failed.
    pub inconclusive: Option<&'static str>,
}

/// Runs `scenario` and checks it. Safety is always checked, and liveness only if the timing model guarantees progress.
/// A stall of a broken variant is not a failure if the scenario's timing also stalls the correct protocol.
pub fn examine(scenario: &Scenario) -> Result<Examination, InputError> {
    let world = run(scenario.clone()).map_err(|error| InputError::Rejected(error.to_string()))?;
    if let Some(failure) = world.failure() {
        let failure =
            Failure { property: NO_FAILURE.to_owned(), event: Some(world.events() - 1), why: failure.sentence };
        let result = RunResult { events: world.events(), failure: Some(failure) };
        return Ok(Examination { result, inconclusive: None });
    }
    if let Some(EndReason::Rejected(message)) = world.ended() {
        return Err(InputError::Rejected(message.clone()));
    }

    let properties = world.required_properties();
    let failure = first_failure(scenario, &world, &properties)
        .filter(|failure| !correct_variant_also_stalls(scenario, &failure.property));
    let inconclusive = if failure.is_none() { first_unresolved(scenario, &world, &properties) } else { None };
    Ok(Examination { result: RunResult { events: world.events(), failure }, inconclusive })
}

/// Returns the first property that is violated, or that is still unmet although progress was due.
fn first_failure(scenario: &Scenario, world: &World, properties: &[Property]) -> Option<Failure> {
    let progress_is_due = is_progress_due(scenario, world);
    for property in properties {
        let (event, why) = match &property.status {
            Status::Violated { event, why } => (Some(*event), why.clone()),
            Status::Pending { why }
                if property.liveness && progress_is_due && must_be_met(scenario, world, property) =>
            {
                (None, format!("the run ended without progress: {why}"))
            }
            _ => continue,
        };
        return Some(Failure { property: property.name.to_owned(), event, why });
    }
    None
}

/// Returns the first property whose check reached a bound, or that the run had yet to meet when it stopped.
fn first_unresolved(scenario: &Scenario, world: &World, properties: &[Property]) -> Option<&'static str> {
    for property in properties {
        let is_pending = matches!(property.status, Status::Pending { .. }) && must_be_met(scenario, world, property);
        if property.is_inconclusive() || (is_pending && world.promises_progress()) {
            return Some(property.name);
        }
    }
    None
}

/// Returns whether this run must eventually meet `property`, which is still pending.
fn must_be_met(scenario: &Scenario, world: &World, property: &Property) -> bool {
    if has_nothing_to_decide(scenario, world) || !scenario.protocol.promises.contains(&property.name) {
        return false;
    }
    let is_excused = property.name == Name::Validity.text() && only_excused_clients_wait(world);
    !is_excused
}

/// Returns whether the run ended in a state in which an unmet liveness property counts as a failure.
fn is_progress_due(scenario: &Scenario, world: &World) -> bool {
    let had_enough_time = match (scenario.network.model, scenario.protocol.timing) {
        // An asynchronous protocol must be done when its run ends, unless a slow log is still growing at the limit.
        (Model::Asynchronous, TimingModel::Asynchronous) => !is_log_still_growing(world) && world.ended().is_some(),
        // Other protocols guarantee progress only if message delays are bounded.
        (Model::Asynchronous, _) => false,
        _ => world.ended() == Some(&EndReason::Quiescent),
    };
    // A randomised protocol that is still tossing coins may yet decide.
    let is_tossing_coins = world.last_toss().is_some_and(|tossed_at| world.now() - tossed_at < ACTIVITY_WINDOW_US);
    // Progress is not required while necessary nodes are unavailable, or if the timeouts are too short.
    had_enough_time && world.can_progress() && world.timing_breaches().is_empty() && !is_tossing_coins
}

/// Returns whether, in single-value consensus, the nodes that must decide have all decided or received no proposal.
fn has_nothing_to_decide(scenario: &Scenario, world: &World) -> bool {
    let must_decide = world.must_deliver();
    let has_decided = |node: NodeId| world.application(node).position != 0;
    let all_decided = must_decide.iter().all(has_decided);
    let no_proposal = world.clients().asked().is_disjoint(must_decide);
    scenario.protocol.problem == Problem::Consensus && (all_decided || no_proposal)
}

/// Runs `scenario` to its first violation of safety, or to its end.
fn run(scenario: Scenario) -> Result<World, SettingsError> {
    let options = Options { trace: false, properties: true };
    let mut world = World::new(Arc::new(scenario), Arc::default(), options)?;
    while world.monitor().violated().is_none() && world.step() {}
    Ok(world)
}

/// Returns a copy of `scenario` that runs the correct protocol, or `None` if it already does.
fn with_correct_variant(scenario: &Scenario) -> Option<Scenario> {
    (scenario.variant != "correct").then(|| Scenario { variant: "correct", ..scenario.clone() })
}

/// Returns whether the timing of a broken variant's scenario also keeps the correct protocol from satisfying the
/// liveness property `property`.
fn correct_variant_also_stalls(scenario: &Scenario, property: &str) -> bool {
    let is_liveness = Name::of(property).is_some_and(|name| name.liveness(scenario.protocol.problem));
    if !is_liveness {
        return false;
    }
    let Some(Ok(world)) = with_correct_variant(scenario).map(run) else { return false };
    world.required_properties().iter().any(|checked| checked.name == property && world.is_excused_by_timing(checked))
}

/// Returns whether a broken variant's scenario still violates `property` when it runs the correct protocol.
pub fn correct_variant_fails(scenario: &Scenario, property: &str) -> bool {
    with_correct_variant(scenario).is_some_and(|correct| fails(&correct, property))
}

fn fails(scenario: &Scenario, property: &str) -> bool {
    let Ok(examination) = examine(scenario) else { return false };
    examination.result.failure.is_some_and(|failure| failure.property == property)
}

/// Returns whether a replicated log delivered an entry shortly before a limit ended the run.
fn is_log_still_growing(world: &World) -> bool {
    world.scenario().protocol.problem == Problem::Replication
        && world.ended() != Some(&EndReason::Quiescent)
        && world.now() - world.last_new_delivery_at() < ACTIVITY_WINDOW_US
}

/// Returns whether there are undelivered commands and none of them is required to be delivered. A command is excused if
/// its client cannot reach a possible leader, or if it adds a node that the protocol is not required to add.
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
