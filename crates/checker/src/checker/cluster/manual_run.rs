//! The run of a trace: a scenario under the manual scheduler that takes exactly the steps of the trace.

use super::trace_step::{TraceAction, TraceStep};
use consensus_protocols::erased::program::NO_FAILURE;
use consensus_protocols::protocol::*;
use consensus_simulation::properties::{Property, Status};
use consensus_simulation::scenario::{
    Count, Disk, Intervention, Network, Pattern, Recording, Scenario, Scheduler, Step, Stop, Verb,
};
use consensus_simulation::simulation::{self, Options, World};
use std::sync::Arc;

/// The duration of a write in µs, where a crash must come before it is done. Even, and in whole milliseconds.
pub(crate) const WRITE_US: u64 = 2_000;

/// The number of seeds from which the run of a counterexample gets its own.
pub(crate) const SEEDS: u64 = 1 << 20;

/// A run that takes the steps of a counterexample and ends with the last one.
#[derive(Clone, Debug)]
pub struct CounterexampleRun {
    /// The scenario.
    pub scenario: Scenario,
    /// The interventions. There are none if the search began at the start of a scenario: the script has all steps.
    pub interventions: Vec<Intervention>,
    /// A scenario whose script alone takes the same steps, if there is one.
    pub file: Option<Scenario>,
    /// The properties that its last event violates, as the monitor of the run judges.
    pub violated: Vec<Property>,
}

impl CounterexampleRun {
    /// Returns the recording, which ends with the last step.
    pub fn recording(&self) -> Recording {
        Recording { interventions: self.interventions.clone(), ..Recording::new(self.scenario.clone()) }
    }
}

/// Returns the run that takes the steps of `trace` from the start of `scenario`. `restarts_at_once`: a crashed node
/// restarts at once.
pub fn of(scenario: &Scenario, trace: &[TraceStep], restarts_at_once: bool) -> Result<CounterexampleRun, String> {
    let seed = seed(trace).ok_or("no seed gives the answers that the steps rest on")?;
    seeded(scenario, seed, trace, restarts_at_once)
}

/// Does the same with a given seed.
pub(super) fn seeded(
    scenario: &Scenario,
    seed: u64,
    trace: &[TraceStep],
    restarts_at_once: bool,
) -> Result<CounterexampleRun, String> {
    let mut run = bare(scenario, trace.iter().any(|trace_step| trace_step.cut.is_some()));
    run.seed = seed;
    let proposals: Vec<&Verb> =
        scenario.script.iter().map(|step| &step.verb).filter(|verb| matches!(verb, Verb::Propose { .. })).collect();
    for (at, trace_step) in trace.iter().enumerate() {
        let node = trace_step.node;
        match &trace_step.what {
            _ if trace_step.is_own_message() => {}
            TraceAction::Deliver { from, kind, digest, fields, .. } => {
                let again = trace[at + 1..].iter().any(|later| later.delivers_as(trace_step));
                let skip = in_flight(&world(&run)?, (*from, node, *kind), *digest, fields)?.place;
                let pattern = Pattern { from: Some(*from), to: Some(node), kind: Some(*kind), skip };
                if again {
                    run.script.push(untimed(Verb::Duplicate { pattern, count: Count::Number(1) }));
                }
                run.script.push(untimed(Verb::Deliver { pattern, count: Count::Number(1) }));
            }
            TraceAction::Ask(_) if trace[..at].iter().any(|before| before.what == trace_step.what) => {
                // By then its client has waited for a second and has found the leader.
                let at_us = world(&run)?.now() + RETRY_US;
                run.script.push(timed(at_us, Verb::Heal));
            }
            TraceAction::Ask(command) => {
                let Some(Verb::Propose { value, .. }) = proposals.get(usize::from(*command)) else {
                    return Err("a command that no step proposes".to_owned());
                };
                run.script.push(untimed(Verb::Propose { node, value: value.clone() }));
            }
            _ => run.script.extend(trace_step.verbs().into_iter().map(untimed)),
        }
        if let Some(writes) = trace_step.cut {
            let at_us = began(&run, node)? + u64::from(writes) * WRITE_US + WRITE_US / 2;
            run.script.push(timed(at_us, Verb::Crash { node }));
        }
        if restarts_at_once && trace_step.crashes() {
            run.script.push(untimed(Verb::Restart { node, disk_lost: false }));
        }
    }
    finish(run)
}

pub(crate) fn timed(at_us: u64, verb: Verb) -> Step {
    Step { at_us: Some(at_us), verb, optional: false }
}

pub(crate) fn untimed(verb: Verb) -> Step {
    Step { at_us: None, verb, optional: false }
}

/// Returns the scenario with an empty script, in which nothing happens without an intervention.
pub(crate) fn bare(scenario: &Scenario, slow_disk: bool) -> Scenario {
    let write = if slow_disk { WRITE_US } else { 0 };
    Scenario {
        network: Network::asynchronous(0, Scheduler::Manual),
        disk: Disk { min_us: write, max_us: write },
        settings: consensus_protocols::protocol::liars::at_once(&scenario.settings),
        clients: None,
        script: Vec::new(),
        watch: String::new(),
        opens_at_us: None,
        stop: Stop { at_us: None, events: None, quiescent: true },
        ..scenario.clone()
    }
}

/// Returns a seed with which choices get the answers of `trace`.
pub(super) fn seed(trace: &[TraceStep]) -> Option<u64> {
    let answers: Vec<(u32, u32)> = trace.iter().flat_map(|trace_step| trace_step.answers.iter().copied()).collect();
    (1..=SEEDS).find(|seed| {
        let mut choices = World::choices(*seed);
        answers.iter().all(|(answer, bound)| choices.choose(*bound) == *answer)
    })
}

/// Runs the script to its end and returns the world.
pub(super) fn world(run: &Scenario) -> Result<World, String> {
    world_until(run, run.script.iter().filter_map(|step| step.at_us).max().unwrap_or(0) + PATIENCE_US)
}

/// Runs the events before `end_us`, and returns the world.
pub(crate) fn world_until(run: &Scenario, end_us: u64) -> Result<World, String> {
    let mut world = World::new(Arc::new(run.clone()), Arc::default(), Options::default())?;
    while world.next_at().is_some_and(|at| at < end_us) && world.step() {}
    match world.ended() {
        Some(simulation::EndReason::Refused(sentence)) if world.failure().is_none() => Err(sentence.clone()),
        _ => Ok(world),
    }
}

/// Clients without an answer retry after a second. The script ends before, unless it waits for a retry.
const PATIENCE_US: u64 = 850_000;
/// By then a client has retried, and the node that it asked has forwarded the request.
const RETRY_US: u64 = 1_120_000;

/// The place of a message in a world.
pub(super) struct FoundMessage {
    /// How many messages of its kind were sent before it on its link.
    pub place: u32,
    /// Its number.
    pub id: u32,
    /// How many messages are equal to it, itself included.
    pub alike: usize,
}

/// Finds the message with these fields, if there are any, and among several the one with this digest. The digest alone
/// is not enough, because a run numbers values and clients in the order in which they appear.
pub(super) fn in_flight(
    world: &World,
    (from, to, kind): (NodeId, NodeId, u8),
    digest: u64,
    fields: &[(&'static str, String)],
) -> Result<FoundMessage, String> {
    let fits = |flight: &simulation::InFlight| (flight.from, flight.to, flight.kind) == (from, to, kind);
    let value = |value| world.values().show(value);
    let has_fields = !fields.is_empty();
    let same = |slot: u32| !has_fields || world.cluster().message_fields(slot, &value) == fields;
    let messages: Vec<(u32, u32)> = world.oldest_first(fits).map(|(slot, flight)| (flight.id, slot)).collect();
    let exact = |(_, slot): &(u32, u32)| same(*slot) && world.cluster().digest(*slot) == digest;
    let alike = |(_, slot): &(u32, u32)| has_fields && same(*slot);
    let place = messages.iter().position(exact).or_else(|| messages.iter().position(alike));
    let place = place.ok_or_else(|| format!("the run has no such message from {from} to {to}"))?;
    let known = messages.iter().filter(|message| exact(message)).count();
    let alike = if known > 0 { known } else { messages.iter().filter(|message| alike(message)).count() };
    Ok(FoundMessage { place: place as u32, id: messages[place].0, alike })
}

/// Returns when the last step of the run so far began at `node`, in µs.
fn began(run: &Scenario, node: NodeId) -> Result<u64, String> {
    let mut before = run.clone();
    before.script.pop();
    let first = world(&before)?.events();
    let world = world(run)?;
    let events = world.trace().events.from(first as usize);
    let mut own = events.filter(|event| event.node == node && event.kind != simulation::EventKind::Write);
    own.next().map(|event| event.at).ok_or_else(|| "the run does not take the step".to_owned())
}

/// Ends the run with its last step, and judges it.
pub(super) fn finish(mut run: Scenario) -> Result<CounterexampleRun, String> {
    let (last, violated) = violated(&world(&run)?);
    run.stop = Stop { at_us: None, events: Some(u64::from(last) + 1), quiescent: false };
    Ok(CounterexampleRun { file: Some(run.clone()), scenario: run, interventions: Vec::new(), violated })
}

/// Returns the last event of `world` that violates a property, or its last event, and the properties that it violates.
pub(crate) fn violated(world: &World) -> (u32, Vec<Property>) {
    let event = world.events().saturating_sub(1);
    let mut violated: Vec<(u32, Property)> = Vec::new();
    for property in world.properties(None) {
        if let Status::Violated { event, .. } = property.status
            && !property.liveness
        {
            violated.push((event, property));
        }
    }
    if violated.is_empty()
        && let Some(failure) = world.failure()
    {
        let status = Status::Violated { event, why: failure.sentence };
        violated.push((event, Property { name: NO_FAILURE, source: "No handler fails.", liveness: false, status }));
    }
    let last = violated.iter().map(|(event, _)| *event).max().unwrap_or(event);
    violated.retain(|(event, _)| *event == last);
    (last, violated.into_iter().map(|(_, property)| property).collect())
}
