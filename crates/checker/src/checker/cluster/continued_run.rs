//! Replays a counterexample in the simulator when its search began in the middle of a run.
//!
//! The original run is repeated up to that point. Each step of the counterexample is then applied as an *intervention*:
//! a recorded manual action, such as delivering one message or crashing a node.
//!
//! The model checker treats a handler, its disk writes and the node's messages to itself as one step, whereas the
//! simulator runs them as separate events. After each step, the replay therefore *settles*: it runs those events.

use super::error::ReplayError;
use super::manual_run::{self, CounterexampleRun, FoundMessage};
use super::trace_step::{TraceAction, TraceStep};
use consensus_protocols::protocol::*;
use consensus_simulation::scenario::{Action, Stop, Verb};
use consensus_simulation::simulation::{EventKind, Options, Timeline, World};
use std::sync::Arc;

/// The maximum number of simulator events (disk writes and self-addressed messages) to wait for within one step.
const MAX_EVENTS_PER_STEP: u32 = 1_000;

/// Builds the run that continues `world` with the steps of `trace`. `proposals` maps a command index to the value
/// that the client requests, and `restarts_at_once` says whether a crash includes the restart.
pub(super) fn build(
    world: &World,
    trace: &[TraceStep],
    restarts_at_once: bool,
    proposals: Vec<&str>,
) -> Result<CounterexampleRun, ReplayError> {
    let seed = manual_run::find_seed(trace).ok_or(ReplayError::NoSeed)?;
    let mut scenario = world.scenario().as_ref().clone();
    scenario.stop = Stop { at_us: None, events: None, quiescent: false };
    let scenario = Arc::new(scenario);
    let interventions = world.interventions().to_vec();
    let timeline = Timeline::new(scenario.clone(), interventions, Options::default(), world.adversary(), None)?;
    let mut replayer = Replayer { timeline, restarts_at_once, proposals };
    replayer.take_over(world, seed)?;

    // Settling delivers self-addressed messages, so skip it if such a delivery is the first step of the trace.
    if !trace.first().is_some_and(TraceStep::is_own_message) {
        replayer.settle();
    }
    for (index, trace_step) in trace.iter().enumerate() {
        let delivered_again = trace[index + 1..].iter().any(|later| later.delivers_same_message(trace_step));
        replayer.take_step(trace_step, delivered_again)?;
    }

    // End the run at the violation.
    let (last_event, violated) = manual_run::last_violation(replayer.timeline.world());
    let mut scenario = scenario.as_ref().clone();
    scenario.stop.events = Some(u64::from(last_event) + 1);
    let mut interventions = replayer.timeline.branches()[replayer.timeline.current()].interventions().to_vec();
    interventions.retain(|intervention| intervention.event <= u64::from(last_event));
    Ok(CounterexampleRun { scenario, interventions, file: None, violated })
}

/// Applies the steps of a trace to a simulated run.
struct Replayer<'a> {
    timeline: Timeline,
    restarts_at_once: bool,
    proposals: Vec<&'a str>,
}

/// Returns whether something is pending that needs no intervention: a write, or a message from a node to itself.
fn has_pending_work(world: &World) -> bool {
    NodeId::all(world.scenario().nodes.into()).any(|node| world.writing(node))
        || world.in_flight().any(|(_, flight)| flight.from == flight.to)
}

impl Replayer<'_> {
    /// Repeats the run of `world`, and then switches to manual scheduling with random choices from `seed`.
    fn take_over(&mut self, world: &World, seed: u64) -> Result<(), ReplayError> {
        self.timeline.seek(world.events());
        // Match the search's assumptions: no paused nodes, no partitions, and pending writes count as done.
        for node in NodeId::all(world.scenario().nodes.into()).filter(|node| world.paused(*node)) {
            self.perform_verb(Verb::Resume { node })?;
        }
        if !world.network().is_fully_connected() {
            self.perform_verb(Verb::Heal)?;
        }
        self.perform(Action::TakeOver { seed: seed as u32 })
    }

    fn perform(&mut self, action: Action) -> Result<(), ReplayError> {
        if self.timeline.act(action) { Ok(()) } else { Err(ReplayError::StepNotTaken) }
    }

    fn perform_verb(&mut self, verb: Verb) -> Result<(), ReplayError> {
        self.perform(Action::Step(verb))
    }

    /// Runs until all writes are done and all messages from nodes to themselves have arrived.
    fn settle(&mut self) {
        for _ in 0..MAX_EVENTS_PER_STEP {
            let is_busy =
                has_pending_work(self.timeline.world()) || self.timeline.next_at() == Some(self.timeline.world().now());
            if !is_busy || !self.timeline.step() {
                return;
            }
        }
    }

    /// Runs until `node` has completed `writes` disk writes and the next one is pending. The count includes the writes
    /// caused by its self-addressed messages.
    fn run_until_write(&mut self, node: NodeId, writes: u32) {
        let first_event = self.timeline.world().events();
        for _ in 0..MAX_EVENTS_PER_STEP {
            let world = self.timeline.world();
            let events = world.trace().events.from(first_event as usize);
            let completed = events.filter(|event| event.node == node && event.kind == EventKind::Write).count() as u32;
            let at_crash_point = completed >= writes && world.writing(node);
            if at_crash_point || !has_pending_work(world) || !self.timeline.step() {
                return;
            }
        }
    }

    /// Applies one step. If a later step delivers the same message (`delivered_again`), leaves a copy in flight.
    fn take_step(&mut self, trace_step: &TraceStep, delivered_again: bool) -> Result<(), ReplayError> {
        let node = trace_step.node;
        match &trace_step.what {
            _ if trace_step.is_own_message() => {}
            TraceAction::Deliver { from, kind, digest, fields, .. } => {
                let FoundMessage { id, copies, .. } =
                    manual_run::find_message(self.timeline.world(), *from, node, *kind, *digest, fields)?;
                if delivered_again && copies == 1 {
                    self.perform(Action::DuplicateMessage { id })?;
                }
                self.perform(Action::DeliverMessage { id })?;
            }
            TraceAction::Ask(command) => {
                let value = *self
                    .proposals
                    .get(usize::from(*command))
                    .ok_or(ReplayError::UnknownCommand { command: *command })?;
                self.perform_verb(Verb::Propose { node, value: value.to_owned() })?;
            }
            _ => {
                for verb in trace_step.verbs() {
                    self.perform_verb(verb)?;
                }
            }
        }
        // `cut` means that a crash interrupts the step after this many disk writes.
        if let Some(writes) = trace_step.cut {
            self.run_until_write(node, writes);
            self.perform_verb(Verb::Crash { node })?;
        }
        if self.restarts_at_once && trace_step.crashes() {
            self.perform_verb(Verb::Restart { node, disk_lost: false })?;
        }
        self.settle();
        Ok(())
    }
}
