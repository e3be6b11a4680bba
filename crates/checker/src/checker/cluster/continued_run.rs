//! The run of a counterexample to a search that began in a run: that run up to the start of the search, and from there
//! on the steps of the counterexample as interventions.

use super::manual_run::{self, CounterexampleRun, FoundMessage};
use super::trace_step::{TraceAction, TraceStep};
use consensus_protocols::protocol::*;
use consensus_simulation::scenario::{Action, Stop, Verb};
use consensus_simulation::simulation::{Options, Timeline, World};
use std::sync::Arc;

/// The highest number of events until a step is done: writes, and messages from a node to itself.
const PATIENCE: u32 = 1_000;

/// Returns the run that continues `world` with the steps of `trace`. `value` returns what a client asks for by the
/// number of the command. `restarts_at_once`: a crashed node restarts at once.
pub fn of(
    world: &World,
    trace: &[TraceStep],
    restarts_at_once: bool,
    value: &dyn Fn(u8) -> Option<String>,
) -> Result<CounterexampleRun, String> {
    let seed = manual_run::seed(trace).ok_or("no seed gives the answers that the steps rest on")?;
    let mut scenario = world.scenario().as_ref().clone();
    scenario.stop = Stop { at_us: None, events: None, quiescent: false };
    let scenario = Arc::new(scenario);
    let interventions = world.interventions().to_vec();
    let mut manual =
        ManualTimeline(Timeline::new(scenario.clone(), interventions, Options::default(), world.adversary(), None)?);
    manual.0.seek(world.events());
    // A search has neither slow nodes nor partitions, and a pending write counts as done.
    for node in NodeId::all(scenario.nodes.into()).filter(|node| world.paused(*node)) {
        manual.act(Verb::Resume { node })?;
    }
    if !world.network().whole() {
        manual.act(Verb::Heal)?;
    }
    manual.perform(Action::TakeOver { seed: seed as u32 })?;
    // If the first step delivers a message from a node to itself, the run does that without an intervention.
    if !trace.first().is_some_and(TraceStep::is_own_message) {
        manual.settle();
    }
    for (at, trace_step) in trace.iter().enumerate() {
        let again = trace[at + 1..].iter().any(|later| later.delivers_as(trace_step));
        manual.take(trace_step, again, restarts_at_once, value)?;
    }
    let (last, violated) = manual_run::violated(manual.0.world());
    let mut scenario = scenario.as_ref().clone();
    scenario.stop.events = Some(u64::from(last) + 1);
    let mut interventions = manual.0.branches()[manual.0.current()].interventions().to_vec();
    interventions.retain(|done| done.event <= u64::from(last));
    Ok(CounterexampleRun { scenario, interventions, file: None, violated })
}

struct ManualTimeline(Timeline);

/// Returns whether something is pending that needs no intervention: a write, or a message from a node to itself.
fn busy(world: &World) -> bool {
    NodeId::all(world.scenario().nodes.into()).any(|node| world.writing(node))
        || world.in_flight().any(|(_, flight)| flight.from == flight.to)
}

impl ManualTimeline {
    fn perform(&mut self, action: Action) -> Result<(), String> {
        if self.0.act(action) { Ok(()) } else { Err("the run does not take the step".to_owned()) }
    }

    fn act(&mut self, verb: Verb) -> Result<(), String> {
        self.perform(Action::Step(verb))
    }

    /// Runs until all writes are done and all messages from nodes to themselves have arrived.
    fn settle(&mut self) {
        for _ in 0..PATIENCE {
            if !(busy(self.0.world()) || self.0.next_at() == Some(self.0.world().now())) || !self.0.step() {
                return;
            }
        }
    }

    /// Runs until `node` has done this number of writes and the next one is pending. Some may follow a message to
    /// itself.
    fn written(&mut self, node: NodeId, writes: u32) {
        let done = |world: &World, first: u32| {
            let events = world.trace().events.from(first as usize);
            events
                .filter(|event| event.node == node && event.kind == consensus_simulation::simulation::EventKind::Write)
                .count() as u32
        };
        let first = self.0.world().events();
        for _ in 0..PATIENCE {
            let world = self.0.world();
            if done(world, first) >= writes && world.writing(node) || !busy(world) || !self.0.step() {
                return;
            }
        }
    }

    fn take(
        &mut self,
        trace_step: &TraceStep,
        again: bool,
        restarts_at_once: bool,
        value: &dyn Fn(u8) -> Option<String>,
    ) -> Result<(), String> {
        let node = trace_step.node;
        match &trace_step.what {
            _ if trace_step.is_own_message() => {}
            TraceAction::Deliver { from, kind, digest, fields, .. } => {
                let FoundMessage { id, alike, .. } =
                    manual_run::in_flight(self.0.world(), (*from, node, *kind), *digest, fields)?;
                if again && alike == 1 {
                    self.perform(Action::DuplicateMessage { id })?;
                }
                self.perform(Action::DeliverMessage { id })?;
            }
            TraceAction::Ask(command) => {
                let value = value(*command).ok_or("a command that no step proposes")?;
                self.act(Verb::Propose { node, value })?;
            }
            _ => trace_step.verbs().into_iter().try_for_each(|verb| self.act(verb))?,
        }
        if let Some(writes) = trace_step.cut {
            self.written(node, writes);
            self.act(Verb::Crash { node })?;
        }
        if restarts_at_once && trace_step.crashes() {
            self.act(Verb::Restart { node, disk_lost: false })?;
        }
        self.settle();
        Ok(())
    }
}
