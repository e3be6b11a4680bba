//! Computes the valence of a run's current state, and how each possible next step would change it.
//!
//! The *valence* says which decisions are still reachable (M. Fischer, N. Lynch, M. Paterson 1985). Decisions are found
//! in two ways: cheaply, by letting each majority run in isolation, and by a bounded search. If the adversarial
//! scheduler, which tries to prevent a decision, controls the run, the report also lists the steps that it avoids.

use super::adversary::{Decision, Next, ReachByMajorities};
use super::answer_report::describe_step;
use super::cluster::bounds::UNCOUNTED;
use super::cluster::trace_step::{TraceAction, TraceStep};
use super::cluster::{ClusterModel, ModelError, Origin, Question, State};
use super::valence::{self, ReachableDecisions, Valence, ValenceSearch};
use consensus_protocols::protocol::*;
use consensus_simulation::english;
use consensus_simulation::scenario::{Model, Scenario, Scheduler};
use consensus_simulation::simulation::{self, InFlight, Values, World};
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use std::sync::Arc;
use thiserror::Error;

/// The bound on distinct states for the search from the current state.
const MAX_STATES_FROM_START: u64 = 60_000;
/// The bound on distinct states for the search that follows each next step.
const MAX_STATES_AFTER_STEP: u64 = 12_000;

/// Why the valence of a run cannot be computed.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[non_exhaustive]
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

/// The effect of a step on the valence: a [`StepReport::kind`] and a description.
type ValenceEffect = (&'static str, String);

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
    /// The next step, and the ID of the message that it delivers, if any.
    next: Option<(TraceStep, Option<u32>)>,
}

impl Lookahead {
    /// Prepares the analysis of the current state of `world`.
    pub fn try_new(world: &World, question: &Question) -> Result<Lookahead, LookaheadError> {
        let scenario = world.scenario().clone();
        if scenario.protocol.problem == Problem::Broadcast {
            return Err(LookaheadError::Broadcast);
        }
        let origin = Origin::Run(world);
        let mut question = question.clone();
        if scenario.network.model == Model::Synchronous {
            // A synchronous run has finitely many rounds, so allow as many timeouts as can be counted. Allow a crash
            // too, because only crashes make such runs differ.
            question.bounds.timeouts = UNCOUNTED - 1;
            question.bounds.crashes = question.bounds.crashes.max(1);
        }
        let model = Rc::new(ClusterModel::try_of(origin, &question)?);
        let start = model.starts()[0].clone();
        let values = origin.values();
        let show = |value| values.show(value);
        let next_step = |(step, after, _)| {
            let trace_step = model.describe(&start, step, &show);
            let messages = matching_message_ids(world, &trace_step);
            NextStep { trace_step, messages, after, decisions: None }
        };
        let next_steps = model.steps(&start).into_iter().map(next_step).collect();
        let restarts_at_once = model.cache().restarts_at_once();
        // In the synchronous model, a majority cannot run in isolation.
        let can_isolate = scenario.network.model != Model::Synchronous;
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
        // Analyse the current state first (`None`), and then each next step.
        let step_index = match &self.current {
            None => None,
            Some(current) => {
                let step_index = self.next_steps.iter().position(|step| step.decisions.is_none());
                let Some(step_index) = step_index else { return false };
                if current.settled && current.reached.is_empty() {
                    // If no decision is reachable now, none is reachable after a step.
                    self.next_steps[step_index].decisions = Some(current.clone());
                    return true;
                }
                Some(step_index)
            }
        };
        let decisions = if self.majorities_only() {
            let reached = self.majority_decisions(step_index);
            ReachableDecisions { settled: reached.len() > 1, reached, states: 0, depth: 0 }
        } else {
            if self.search.is_none() {
                self.search = Some(self.search_from(step_index));
            }
            let Some(decisions) = self.search.as_mut().and_then(|search| search.run(budget)) else { return true };
            self.search = None;
            decisions
        };
        match step_index {
            Some(step_index) => self.next_steps[step_index].decisions = Some(decisions),
            None => self.current = Some(decisions),
        }
        true
    }

    /// Creates the search from the state after the given step, or from the current state for `None`.
    fn search_from(&mut self, step_index: Option<usize>) -> ValenceSearch<Rc<ClusterModel>> {
        let mut known = self.majority_decisions(step_index);
        let (start, max_states) = match step_index {
            Some(step_index) => (&self.next_steps[step_index].after, MAX_STATES_AFTER_STEP),
            None => (&self.start, MAX_STATES_FROM_START),
        };
        // No step from a univalent state makes another decision reachable. A search is still needed, because the step
        // may use up the timeouts or crashes that the one decision requires.
        let univalent = self.current.as_ref().filter(|current| current.settled && current.reached.len() == 1);
        known.retain(|value| univalent.is_none_or(|current| current.reached.contains(value)));
        let search = ValenceSearch::new(self.model.clone(), start, self.index, known, max_states);
        if univalent.is_some() { search.for_one() } else { search }
    }

    /// Returns what isolated majorities decide after the given step, or from the current state for `None`.
    fn majority_decisions(&mut self, step_index: Option<usize>) -> Vec<Value> {
        let Some(runs) = &mut self.majority_runs else { return Vec::new() };
        let decisions = match step_index.map(|step_index| &self.next_steps[step_index].trace_step) {
            None => runs.now(),
            // Majority runs cannot start with a step that makes random choices or is interrupted by a crash.
            Some(step) if !step.answers.is_empty() || step.cut.is_some() => Vec::new(),
            Some(TraceStep { node, what: TraceAction::Deliver { from, digest, .. }, .. }) => {
                runs.after(Next::Deliver { from: *from, to: *node, digest: *digest })
            }
            Some(TraceStep { node, what: TraceAction::Fire(timer), .. }) => runs.after(Next::Fire(*node, *timer)),
            Some(_) => Vec::new(),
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
        let events = world.trace().events.iter();
        let deliveries = events.filter(|event| event.kind == simulation::EventKind::Arrive && event.node != event.peer);
        AdversaryStatus {
            deliveries: deliveries.count() as u32,
            undecided: world.frontier() == 0,
            next: adversary_next_step(world),
        }
    }

    /// Returns whether `step` is the one that the adversary takes next.
    fn takes(&self, step: &NextStep) -> bool {
        self.next.as_ref().is_some_and(|(next, id)| match id {
            Some(id) => step.messages.contains(id),
            None => (step.trace_step.node, &step.trace_step.what) == (next.node, &next.what),
        })
    }
}

/// Simulates ahead to find the adversary's next step, and the ID of the message that it delivers. Returns `None` if the
/// run ends first, or if that message has not been sent yet.
fn adversary_next_step(world: &World) -> Option<(TraceStep, Option<u32>)> {
    let step = |node, what| TraceStep { node, what, answers: Vec::new(), cut: None };
    let mut future = world.clone();
    while future.step() {
        // Skip disk writes and a node's messages to itself, which the adversary does not schedule.
        let event = *future.trace().events.last()?;
        match event.kind {
            simulation::EventKind::Fire => return Some((step(event.node, TraceAction::Fire(event.aux)), None)),
            simulation::EventKind::Arrive | simulation::EventKind::Lose if event.node != event.peer => {
                let (slot, flight) = world.in_flight().find(|(_, flight)| flight.id == event.data)?;
                let InFlight { id, from, to, kind, .. } = *flight;
                let digest = world.cluster().digest(slot);
                let fields = world.cluster().message_fields(slot, &|value| world.values().show(value));
                return Some((step(to, TraceAction::Deliver { from, kind, digest, gist: 0, fields }), Some(id)));
            }
            _ => {}
        }
    }
    None
}

/// The results of the analysis so far, which the page receives as JSON.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LookaheadReport {
    /// The [kind of valence](Valence::word) of the current state; empty until it is known.
    pub kind: String,
    /// A short label for the valence, such as "bivalent" or "0-valent".
    pub word: String,
    /// A sentence that explains the valence.
    pub says: String,
    /// The possible next steps whose effect is known.
    pub steps: Vec<StepReport>,
    /// What the adversary does, if one schedules the run.
    pub adversary: Option<AdversaryReport>,
}

/// A possible next step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepReport {
    /// The IDs of the messages that this step can deliver; empty if it is not a delivery.
    pub messages: Vec<u32>,
    /// A description of the step.
    pub step: String,
    /// The kind of valence after the step; or "decides"; or "chance" if the effect depends on a random choice.
    pub kind: String,
    /// A description of the step's effect on the valence.
    pub makes: String,
}

/// The choice of an adversary.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AdversaryReport {
    /// A message that says how many deliveries have happened, and whether anything is decided.
    pub survived: String,
    /// A description of the step that the adversary takes next.
    pub picks: Option<String>,
    /// The steps that would settle the decision.
    pub avoids: Vec<String>,
}

impl Lookahead {
    /// Builds a report of the results so far.
    pub fn report(&self) -> LookaheadReport {
        let mut report = LookaheadReport::default();
        if let Some(current) = &self.current {
            report.kind = current.valence().word().to_owned();
            (report.word, report.says) = self.describe(current);
        }
        let mut avoids = Vec::new();
        for (next, effects) in self.effects() {
            let step = self.describe_step(&TraceStep { answers: Vec::new(), ..next.trace_step.clone() });
            let kind = if let [(kind, _)] = effects[..] { kind } else { "chance" };
            let descriptions: Vec<&str> = effects.iter().map(|(_, description)| description.as_str()).collect();
            let makes = descriptions.join(", or, by chance, ");
            let settles = effects.iter().any(|(kind, _)| matches!(*kind, "univalent" | "decides"));
            if settles && self.adversary.as_ref().is_some_and(|adversary| !adversary.takes(next)) {
                avoids.push(format!("{step}: {makes}"));
            }
            report.steps.push(StepReport { messages: next.messages.clone(), step, kind: kind.to_owned(), makes });
        }
        report.adversary = self.adversary.as_ref().map(|adversary| {
            let deliveries = adversary.deliveries;
            let outcome =
                if adversary.undecided { " survived: nothing is decided" } else { ", and something is decided" };
            AdversaryReport {
                survived: format!("{deliveries} deliveries{outcome}"),
                picks: adversary.next.as_ref().map(|(step, _)| self.describe_step(step)),
                avoids,
            }
        });
        report
    }

    fn describe_step(&self, step: &TraceStep) -> String {
        describe_step(&self.scenario, self.restarts_at_once, &self.proposals, step)
    }

    /// Groups the known effects by step. A step that makes random choices can have several effects.
    fn effects(&self) -> Vec<(&NextStep, Vec<ValenceEffect>)> {
        let mut steps: Vec<(&NextStep, Vec<ValenceEffect>)> = Vec::new();
        for next in &self.next_steps {
            let Some(effect) = self.effect(next) else { continue };
            let is_same_step = |other: &NextStep| {
                let (one, other) = (&next.trace_step, &other.trace_step);
                (one.node, &one.what, one.cut) == (other.node, &other.what, other.cut)
            };
            match steps.iter_mut().find(|(other, _)| is_same_step(other)) {
                Some((_, effects)) if !effects.contains(&effect) => effects.push(effect),
                Some(_) => {}
                None => steps.push((next, vec![effect])),
            }
        }
        steps
    }

    fn value_name(&self, value: Value) -> String {
        match self.noop_epochs.get((u32::MAX - value.0) as usize) {
            Some(epoch) => format!("the no-op of {} {epoch}", self.scenario.protocol.epoch_word()),
            None if value == Command::NOOP.value => "no-op".to_owned(),
            None => self.values.show(value),
        }
    }

    fn list_values(&self, reached: &[Value]) -> String {
        english::and(reached.iter().map(|value| self.value_name(*value)))
    }

    /// Returns the name of the value that `state` has decided at the analysed index, if any.
    fn decision(&self, state: &State) -> Option<String> {
        let cache = self.model.cache();
        let command = cache.history(state.history).decision(self.index)?;
        Some(if command.is_noop() { "a no-op".to_owned() } else { self.values.show(command.value) })
    }

    /// Returns a label and an explanation for the valence of the current state.
    fn describe(&self, current: &ReachableDecisions) -> (String, String) {
        let reachable = self.list_values(&current.reached);
        let label = self.valence_label(current);
        let explanation = match current.valence() {
            Valence::Bivalent if current.reached.len() > 2 => format!("{reachable} can all still be decided"),
            Valence::Bivalent => format!("{reachable} can both still be decided"),
            Valence::Univalent(_) => format!("within the bounds only {reachable} can be decided any more"),
            Valence::Undecided => "within the bounds nothing is decided at all".to_owned(),
            Valence::NotSettled if reachable.is_empty() => String::new(),
            Valence::NotSettled => format!("{reachable} can be decided, the rest is open"),
        };
        if self.scenario.protocol.problem == Problem::Replication {
            let position = format!("{} {}", self.scenario.protocol.position_word, self.index + 1);
            return (label, if explanation.is_empty() { position } else { format!("{position}: {explanation}") });
        }
        match self.decision(&self.start) {
            Some(value) => (label, format!("{value} is decided")),
            None => (label, explanation),
        }
    }

    fn valence_label(&self, decisions: &ReachableDecisions) -> String {
        match decisions.valence() {
            Valence::Univalent(_) => format!("{}-valent", self.list_values(&decisions.reached)),
            Valence::NotSettled => "not settled within the bound".to_owned(),
            valence => valence.word().to_owned(),
        }
    }

    /// Returns the effect of a step on the valence, or `None` if it has not been computed yet.
    fn effect(&self, next: &NextStep) -> Option<ValenceEffect> {
        let decisions = next.decisions.as_ref()?;
        let current = self.current.as_ref()?;
        if let (None, Some(value)) = (self.decision(&self.start), self.decision(&next.after)) {
            let verb = if self.scenario.protocol.problem == Problem::Replication { "commits" } else { "decides" };
            return Some(("decides", format!("{verb} {value}")));
        }
        if self.majorities_only() && decisions.reached.len() == 1 {
            return Some((
                "univalent",
                format!("leaves only {} within the bounds", self.list_values(&decisions.reached)),
            ));
        }
        let valence = decisions.valence();
        let label = self.valence_label(decisions);
        let effect = match valence {
            Valence::NotSettled if decisions.reached.is_empty() => label,
            Valence::NotSettled => {
                format!("{} can be decided, the rest is not settled", self.list_values(&decisions.reached))
            }
            _ if valence == current.valence() => format!("keeps it {label}"),
            Valence::Undecided => "nothing is decided after it, within the bounds".to_owned(),
            _ => format!("makes it {label}"),
        };
        Some((valence.word(), effect))
    }
}
