//! Computes the valence of a run's current state, and how each possible next step would change it.
//!
//! The *valence* says which decisions are still reachable (M. Fischer, N. Lynch, M. Paterson 1985). Decisions are found
//! in two ways: cheaply, by letting each majority run in isolation, and by a bounded search. If the adversarial
//! scheduler, which tries to prevent a decision, controls the run, the report also lists the steps that it avoids.
//!
//! A state is *univalent* if exactly one decision is reachable. A result is `settled` if the valence is known: two
//! decisions were found, or the search saw every state within its bounds.

mod report;

pub use report::{AdversaryReport, LookaheadReport, StepReport};

use super::adversary::{Decision, Next, ReachByMajorities};
use super::cluster::bounds::UNCOUNTED;
use super::cluster::trace_step::{TraceAction, TraceStep};
use super::cluster::{ClusterModel, ModelError, Origin, Question, State, runs_in_rounds};
use super::valence::{self, ReachableDecisions, ValenceSearch};
use consensus_protocols::protocol::*;
use consensus_simulation::scenario::{Scenario, Scheduler};
use consensus_simulation::simulation::{self, InFlight, Values, World};
use std::rc::Rc;
use std::sync::Arc;
use thiserror::Error;

/// The bound on distinct states for the search from the current state.
const MAX_STATES_FROM_START: u64 = 60_000;
/// The bound on distinct states for the search that follows each next step.
const MAX_STATES_AFTER_STEP: u64 = 12_000;

/// Why the valence of a run cannot be computed.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum LookaheadError {
    /// The protocol solves broadcast, which has no decisions.
    #[error("a broadcast decides nothing")]
    Broadcast,
    /// The run cannot be model checked.
    #[error(transparent)]
    Model(#[from] ModelError),
}

/// A possible next step. A step that makes random choices appears once per outcome.
struct NextStep {
    trace_step: TraceStep,
    /// The IDs of the identical in-flight messages of which the step delivers one.
    messages: Vec<u32>,
    after: State,
    /// The decisions that are reachable from `after`, once they have been computed.
    decisions: Option<ReachableDecisions>,
}

/// The state whose reachable decisions are being computed.
#[derive(Clone, Copy)]
enum Target {
    CurrentState,
    /// The state after the step with this index in `next_steps`.
    AfterStep(usize),
}

/// An incremental analysis of the current state and its next steps. Call [`Lookahead::run`] until it returns `false`.
pub struct Lookahead {
    scenario: Arc<Scenario>,
    proposals: Vec<String>,
    restarts_at_once: bool,
    values: Values,
    model: Rc<ClusterModel>,
    /// The zero-based log index whose decision is analysed.
    index: usize,
    /// Finds decisions by running each majority in isolation.
    majority_runs: Option<ReachByMajorities>,
    /// The search in progress, if any.
    search: Option<ValenceSearch<Rc<ClusterModel>>>,
    /// The decisions that are reachable from `start`, once they have been computed.
    current: Option<ReachableDecisions>,
    start: State,
    next_steps: Vec<NextStep>,
    adversary: Option<AdversaryStatus>,
    /// The epochs (terms) whose no-op entries count as distinct decisions. The no-op of `noop_epochs[i]` is represented
    /// by `Value(u32::MAX - i)`.
    noop_epochs: Vec<u64>,
}

/// What an adversary has achieved so far, and the next step that it takes.
struct AdversaryStatus {
    deliveries: u32,
    undecided: bool,
    next: Option<AdversaryStep>,
}

struct AdversaryStep {
    trace_step: TraceStep,
    /// `None` unless the step is a delivery.
    message_id: Option<u32>,
}

impl AdversaryStep {
    fn new(node: NodeId, action: TraceAction, message_id: Option<u32>) -> Self {
        let trace_step = TraceStep { node, what: action, answers: Vec::new(), cut: None };
        AdversaryStep { trace_step, message_id }
    }
}

impl Lookahead {
    /// Prepares the analysis of the current state of `world`.
    pub fn new(world: &World, question: &Question) -> Result<Lookahead, LookaheadError> {
        let scenario = world.scenario().clone();
        if scenario.protocol.problem == Problem::Broadcast {
            return Err(LookaheadError::Broadcast);
        }
        let origin = Origin::Run(world);
        let mut question = question.clone();
        if runs_in_rounds(&scenario) {
            // A synchronous run has finitely many rounds, so allow as many timeouts as can be counted. Allow a crash
            // too, because only crashes make such runs differ.
            question.bounds.timeouts = UNCOUNTED - 1;
            question.bounds.crashes = question.bounds.crashes.max(1);
        }
        let model = Rc::new(ClusterModel::of(origin, &question)?);
        let start = model.starts()[0].clone();
        let values = origin.values();

        let mut next_steps = Vec::new();
        for (step, after, _) in model.steps(&start) {
            let trace_step = model.describe(&start, step, &|value| values.show(value));
            let messages = matching_message_ids(world, &trace_step);
            next_steps.push(NextStep { trace_step, messages, after, decisions: None });
        }

        let restarts_at_once = model.cache().restarts_at_once();
        // In the synchronous model, a majority cannot run in isolation.
        let can_isolate = !runs_in_rounds(&scenario);
        Ok(Lookahead {
            proposals: origin.proposals().map(str::to_owned).collect(),
            restarts_at_once,
            index: valence::decision_index(&model, &start),
            majority_runs: if can_isolate { ReachByMajorities::of(&scenario, world) } else { None },
            adversary: (scenario.network.scheduler == Scheduler::Adversary).then(|| AdversaryStatus::of(world)),
            search: None,
            current: None,
            noop_epochs: Vec::new(),
            scenario,
            values,
            model,
            start,
            next_steps,
        })
    }

    /// Expands up to `budget` more states. Returns `false` once the analysis is complete.
    pub fn run(&mut self, budget: u64) -> bool {
        // Analyse the current state first, and then each next step.
        let Some(current) = &self.current else {
            self.current = self.analyse(Target::CurrentState, budget);
            return true;
        };
        let Some(index) = self.next_steps.iter().position(|step| step.decisions.is_none()) else { return false };

        let decisions = if current.settled && current.reached.is_empty() {
            // If no decision is reachable now, none is reachable after a step.
            Some(current.clone())
        } else {
            self.analyse(Target::AfterStep(index), budget)
        };
        self.next_steps[index].decisions = decisions;
        true
    }

    /// Starts or continues the analysis of `target`. Returns `None` if it needs more than `budget` states.
    fn analyse(&mut self, target: Target, budget: u64) -> Option<ReachableDecisions> {
        if self.majorities_only() {
            let reached = self.majority_decisions(target);
            return Some(ReachableDecisions { settled: reached.len() > 1, reached, states: 0, depth: 0 });
        }

        if self.search.is_none() {
            self.search = Some(self.search_from(target));
        }
        let decisions = self.search.as_mut()?.run(budget)?;
        self.search = None;
        Some(decisions)
    }

    fn search_from(&mut self, target: Target) -> ValenceSearch<Rc<ClusterModel>> {
        let mut known = self.majority_decisions(target);
        let (start, max_states) = match target {
            Target::CurrentState => (&self.start, MAX_STATES_FROM_START),
            Target::AfterStep(index) => (&self.next_steps[index].after, MAX_STATES_AFTER_STEP),
        };

        // No step from a univalent state makes another decision reachable. A search is still needed, because the step
        // may use up the timeouts or crashes that the one decision requires.
        let univalent = self.current.as_ref().filter(|current| current.settled && current.reached.len() == 1);
        if let Some(current) = univalent {
            known.retain(|value| current.reached.contains(value));
        }
        let search = ValenceSearch::new(self.model.clone(), start, self.index, known, max_states);
        if univalent.is_some() { search.for_one() } else { search }
    }

    /// Returns what isolated majorities decide from the state `target`.
    fn majority_decisions(&mut self, target: Target) -> Vec<Value> {
        let Some(runs) = &mut self.majority_runs else { return Vec::new() };
        let decisions = match target {
            Target::CurrentState => runs.now(),
            Target::AfterStep(index) => {
                let Some(step) = first_majority_step(&self.next_steps[index].trace_step) else { return Vec::new() };
                runs.after(step)
            }
        };
        decisions.into_iter().map(|decision| self.decision_value(decision)).collect()
    }

    /// Returns whether to skip the search and rely on majority runs alone. This applies to a replicated log under the
    /// adversary: leaders' no-ops count as decisions there, and there are too many states to search.
    fn majorities_only(&self) -> bool {
        self.adversary.is_some() && self.scenario.protocol.problem == Problem::Replication
    }

    /// Returns the value that represents a decision, allocating one for the no-op of a new epoch.
    fn decision_value(&mut self, (epoch, command): Decision) -> Value {
        if !command.is_noop() || !self.majorities_only() {
            return command.value;
        }
        let index = self.noop_epochs.iter().position(|known| *known == epoch).unwrap_or_else(|| {
            self.noop_epochs.push(epoch);
            self.noop_epochs.len() - 1
        });
        Value(u32::MAX - index as u32)
    }
}

/// Converts `step` to the first step of a majority run. Only deliveries and timeouts qualify, and only if they make no
/// random choice and no crash interrupts them.
fn first_majority_step(step: &TraceStep) -> Option<Next> {
    if !step.answers.is_empty() || step.cut.is_some() {
        return None;
    }
    match step.what {
        TraceAction::Deliver { from, digest, .. } => Some(Next::Deliver { from, to: step.node, digest }),
        TraceAction::Fire(timer) => Some(Next::Fire(step.node, timer)),
        _ => None,
    }
}

/// Returns the IDs of the in-flight messages that have the sender, receiver and content that `step` delivers.
fn matching_message_ids(world: &World, step: &TraceStep) -> Vec<u32> {
    let TraceAction::Deliver { from, digest, .. } = step.what else { return Vec::new() };
    let is_match = |(slot, message): &(u32, &InFlight)| {
        (message.from, message.to) == (from, step.node) && world.cluster().digest(*slot) == digest
    };
    world.in_flight().filter(is_match).map(|(_, message)| message.id).collect()
}

impl AdversaryStatus {
    fn of(world: &World) -> AdversaryStatus {
        let last_decided_index = world.max_delivered_index();
        let events = world.trace().events.iter();
        let deliveries = events.filter(|event| event.kind == simulation::EventKind::Arrive && event.node != event.peer);
        AdversaryStatus {
            deliveries: deliveries.count() as u32,
            undecided: last_decided_index == 0,
            next: adversary_next_step(world),
        }
    }

    /// Returns whether `step` is the one that the adversary takes next.
    fn takes(&self, step: &NextStep) -> bool {
        let Some(next) = &self.next else { return false };
        match next.message_id {
            Some(id) => step.messages.contains(&id),
            None => step.trace_step.node == next.trace_step.node && step.trace_step.what == next.trace_step.what,
        }
    }
}

/// Simulates ahead to find the adversary's next step, and the ID of the message that it delivers. Returns `None` if the
/// run ends first, or if that message has not been sent yet.
fn adversary_next_step(world: &World) -> Option<AdversaryStep> {
    let mut future = world.clone();
    while future.step() {
        // Skip disk writes and a node's messages to itself, which the adversary does not schedule.
        let event = *future.trace().events.last()?;
        match event.kind {
            simulation::EventKind::Fire => {
                return Some(AdversaryStep::new(event.node, TraceAction::Fire(event.aux), None));
            }
            simulation::EventKind::Arrive | simulation::EventKind::Lose if event.node != event.peer => {
                let (slot, flight) = world.in_flight().find(|(_, flight)| flight.id == event.data)?;
                let InFlight { id, from, to, kind, .. } = *flight;
                let digest = world.cluster().digest(slot);
                let fields = world.cluster().message_fields(slot, &|value| world.values().show(value));
                let delivery = TraceAction::Deliver { from, kind, digest, gist: 0, fields };
                return Some(AdversaryStep::new(to, delivery, Some(id)));
            }
            _ => {}
        }
    }
    None
}
