//! The present moment of a run and the steps that may come next: which decisions can still be reached (M. Fischer, N.
//! Lynch, M. Paterson 1985), and how each next step changes that. In a run that an adversary schedules, also which
//! steps it avoids.

use super::adversary::{Decision, Next, ReachByMajorities};
use super::answer_report::words;
use super::cluster::bounds::UNCOUNTED;
use super::cluster::trace_step::{TraceAction, TraceStep};
use super::cluster::{ClusterModel, Origin, Question, State};
use super::valence::{self, ReachableDecisions, Valence, ValenceSearch};
use consensus_protocols::protocol::*;
use consensus_simulation::english;
use consensus_simulation::scenario::{Model, Scenario, Scheduler};
use consensus_simulation::simulation::{self, InFlight, Values, World};
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use std::sync::Arc;

/// The highest number of states in the search from the present moment, and in that from the state after a next step.
const STATES_NOW: u64 = 60_000;
const STATES_AFTER_STEP: u64 = 12_000;

/// A next step, or one of its possible results.
struct NextStep {
    trace_step: TraceStep,
    /// The messages of the run that it may deliver.
    messages: Vec<u32>,
    after: State,
    decisions: Option<ReachableDecisions>,
}

/// Examines the present moment and its next steps, in slices.
pub struct Lookahead {
    scenario: Arc<Scenario>,
    proposals: Vec<String>,
    restarts_at_once: bool,
    values: Values,
    model: Rc<ClusterModel>,
    /// The index whose decision is open.
    index: usize,
    reach: Option<ReachByMajorities>,
    search: Option<ValenceSearch<Rc<ClusterModel>>>,
    now: Option<ReachableDecisions>,
    start: State,
    next_steps: Vec<NextStep>,
    adversary: Option<AdversaryStatus>,
    /// The epochs of the no-ops that leaders may decide, where no-ops count as decisions. Their values are counted down
    /// from the highest number.
    noops: Vec<u64>,
}

/// What an adversary has achieved so far, and the next step that it takes.
struct AdversaryStatus {
    deliveries: u32,
    undecided: bool,
    /// With the id of the message that the step delivers.
    next: Option<(TraceStep, Option<u32>)>,
}

impl Lookahead {
    /// Begins at the present moment of `world`. An error is one sentence.
    pub fn new(world: &World, question: &Question) -> Result<Lookahead, String> {
        let scenario = world.scenario().clone();
        if scenario.protocol.problem == Problem::Broadcast {
            return Err("a broadcast decides nothing".to_owned());
        }
        let origin = Origin::Run(world);
        let mut question = question.clone();
        if scenario.network.model == Model::Synchronous {
            // The rounds are counted and come to an end, and only crashes make them differ.
            (question.bounds.timeouts, question.bounds.crashes) = (UNCOUNTED - 1, question.bounds.crashes.max(1));
        }
        let model = Rc::new(ClusterModel::of(origin, &question)?);
        let start = model.starts()[0].clone();
        let values = origin.values();
        let show = |value| values.show(value);
        let next_step = |(step, after, _)| {
            let trace_step = model.describe(&start, step, &show);
            let messages = messages_of(world, &trace_step);
            NextStep { trace_step, messages, after, decisions: None }
        };
        let next_steps = model.steps(&start).into_iter().map(next_step).collect();
        let restarts_at_once = model.cache().restarts_at_once();
        // In the synchronous model a majority cannot run by itself.
        let majorities_run = scenario.network.model != Model::Synchronous;
        Ok(Lookahead {
            proposals: origin.proposals().map(str::to_owned).collect(),
            restarts_at_once,
            index: valence::place(&model, &start),
            reach: if majorities_run { ReachByMajorities::of(&scenario, world) } else { None },
            adversary: (scenario.network.scheduler == Scheduler::Adversary).then(|| AdversaryStatus::of(world)),
            search: None,
            now: None,
            noops: Vec::new(),
            scenario,
            values,
            model,
            start,
            next_steps,
        })
    }

    /// Expands up to `budget` more states. Returns whether the examination goes on.
    pub fn run(&mut self, budget: u64) -> bool {
        // First the present moment, then one step after the other.
        let next = match &self.now {
            None => None,
            Some(now) => {
                let next = self.next_steps.iter().position(|step| step.decisions.is_none());
                let Some(next) = next else { return false };
                if now.settled && now.reached.is_empty() {
                    // No step reaches more than can be reached now.
                    self.next_steps[next].decisions = Some(now.clone());
                    return true;
                }
                Some(next)
            }
        };
        let decisions = if self.majorities_only() {
            let reached = self.by_majorities(next);
            ReachableDecisions { settled: reached.len() > 1, reached, states: 0, depth: 0 }
        } else {
            if self.search.is_none() {
                self.search = Some(self.search_from(next));
            }
            let Some(decisions) = self.search.as_mut().and_then(|search| search.run(budget)) else { return true };
            self.search = None;
            decisions
        };
        match next {
            Some(next) => self.next_steps[next].decisions = Some(decisions),
            None => self.now = Some(decisions),
        }
        true
    }

    /// Creates the search from the present moment, or from the state after a next step.
    fn search_from(&mut self, next: Option<usize>) -> ValenceSearch<Rc<ClusterModel>> {
        let mut known = self.by_majorities(next);
        let (start, states) = match next {
            Some(next) => (&self.next_steps[next].after, STATES_AFTER_STEP),
            None => (&self.start, STATES_NOW),
        };
        // No step reaches another decision than can be reached now. But it may use up the bounds that a decision needs.
        let only = self.now.as_ref().filter(|now| now.settled && now.reached.len() == 1);
        known.retain(|value| only.is_none_or(|now| now.reached.contains(value)));
        let search = ValenceSearch::new(self.model.clone(), start, self.index, known, states);
        if only.is_some() { search.for_one() } else { search }
    }

    /// Returns the decisions of majorities that run by themselves, from now or from the state after a next step.
    fn by_majorities(&mut self, next: Option<usize>) -> Vec<Value> {
        let Some(reach) = &mut self.reach else { return Vec::new() };
        let decisions = match next.map(|next| &self.next_steps[next].trace_step) {
            None => reach.now(),
            // A crash, or a step with several results.
            Some(step) if !step.answers.is_empty() || step.cut.is_some() => Vec::new(),
            Some(TraceStep { node, what: TraceAction::Deliver { from, digest, .. }, .. }) => {
                reach.after(Next::Deliver { from: *from, to: *node, digest: *digest })
            }
            Some(TraceStep { node, what: TraceAction::Fire(timer), .. }) => reach.after(Next::Fire(*node, *timer)),
            Some(_) => Vec::new(),
        };
        decisions.into_iter().map(|decision| self.value(decision)).collect()
    }

    /// Returns whether only the decisions of majorities count. In a log, the no-ops of leaders are decisions as well,
    /// and there are too many states for a search.
    fn majorities_only(&self) -> bool {
        self.adversary.is_some() && self.scenario.protocol.problem == Problem::Replication
    }

    /// Returns the value of a decision.
    fn value(&mut self, (epoch, command): Decision) -> Value {
        if !command.is_noop() || !self.majorities_only() {
            return command.value;
        }
        let at = self.noops.iter().position(|known| *known == epoch).unwrap_or_else(|| {
            self.noops.push(epoch);
            self.noops.len() - 1
        });
        Value(u32::MAX - at as u32)
    }
}

/// Returns the messages of the run that `step` may deliver.
fn messages_of(world: &World, step: &TraceStep) -> Vec<u32> {
    let TraceAction::Deliver { from, digest, .. } = step.what else { return Vec::new() };
    let same = |(slot, flight): &(u32, &InFlight)| {
        (flight.from, flight.to) == (from, step.node) && world.cluster().digest(*slot) == digest
    };
    world.in_flight().filter(same).map(|(_, flight)| flight.id).collect()
}

impl AdversaryStatus {
    fn of(world: &World) -> AdversaryStatus {
        let deliveries = world.trace().events.iter();
        let deliveries =
            deliveries.filter(|event| event.kind == simulation::EventKind::Arrive && event.node != event.peer);
        AdversaryStatus {
            deliveries: deliveries.count() as u32,
            undecided: world.frontier() == 0,
            next: next_step(world),
        }
    }

    fn takes(&self, step: &NextStep) -> bool {
        self.next.as_ref().is_some_and(|(next, id)| match id {
            Some(id) => step.messages.contains(id),
            None => (step.trace_step.node, &step.trace_step.what) == (next.node, &next.what),
        })
    }
}

/// Returns the next step that the adversary takes after `world`, with the id of the message that it delivers. `None` if
/// it delivers a message that is not sent yet.
fn next_step(world: &World) -> Option<(TraceStep, Option<u32>)> {
    let step = |node, what| TraceStep { node, what, answers: Vec::new(), cut: None };
    let mut next = world.clone();
    while next.step() {
        // Writes and messages from a node to itself come between two steps of the adversary.
        let event = *next.trace().events.last()?;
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

/// What is known so far, as JSON.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LookaheadReport {
    /// The [kind of valence](Valence::word) of the present moment; empty until it is known.
    pub kind: String,
    /// That valence in a word or two, with its value.
    pub word: String,
    /// That valence in a sentence.
    pub says: String,
    /// The possible next steps whose effect is known.
    pub steps: Vec<StepReport>,
    /// What the adversary does, if one schedules the run.
    pub adversary: Option<AdversaryReport>,
}

/// A possible next step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StepReport {
    /// The messages whose delivery is this step; none for other steps.
    pub messages: Vec<u32>,
    /// The step in words.
    pub step: String,
    /// The kind of valence after the step, "decides" or "chance".
    pub kind: String,
    /// The effect of the step on the valence, in words.
    pub makes: String,
}

/// The choice of an adversary.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AdversaryReport {
    /// The number of deliveries so far, in words.
    pub survived: String,
    /// The next step.
    pub picks: Option<String>,
    /// The steps that would settle the decision.
    pub avoids: Vec<String>,
}

/// The report.
impl Lookahead {
    /// Returns what is known so far.
    pub fn report(&self) -> LookaheadReport {
        let mut report = LookaheadReport::default();
        if let Some(now) = &self.now {
            report.kind = now.valence().word().to_owned();
            (report.word, report.says) = self.describe(now);
        }
        let mut avoids = Vec::new();
        for (next, effects) in self.effects() {
            let step = self.words(&TraceStep { answers: Vec::new(), ..next.trace_step.clone() });
            let kind = if let [(kind, _)] = effects[..] { kind } else { "chance" };
            let makes = effects.iter().map(|(_, effect)| effect.as_str()).collect::<Vec<_>>().join(", or, by chance, ");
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
                picks: adversary.next.as_ref().map(|(step, _)| self.words(step)),
                avoids,
            }
        });
        report
    }

    fn words(&self, step: &TraceStep) -> String {
        words(&self.scenario, self.restarts_at_once, &self.proposals, step)
    }

    /// Returns the steps whose effect is known, each once. A step with several results has several effects.
    fn effects(&self) -> Vec<(&NextStep, Vec<(&'static str, String)>)> {
        let mut steps: Vec<(&NextStep, Vec<(&'static str, String)>)> = Vec::new();
        for next in &self.next_steps {
            let Some(effect) = self.effect(next) else { continue };
            let same = |other: &NextStep| {
                let (one, other) = (&next.trace_step, &other.trace_step);
                (one.node, &one.what, one.cut) == (other.node, &other.what, other.cut)
            };
            match steps.iter_mut().find(|(other, _)| same(other)) {
                Some((_, effects)) if !effects.contains(&effect) => effects.push(effect),
                Some(_) => {}
                None => steps.push((next, vec![effect])),
            }
        }
        steps
    }

    fn name(&self, value: Value) -> String {
        match self.noops.get((u32::MAX - value.0) as usize) {
            Some(epoch) => format!("the no-op of {} {epoch}", self.scenario.protocol.epoch_word()),
            None if value == Command::NOOP.value => "no-op".to_owned(),
            None => self.values.show(value),
        }
    }

    fn list(&self, reached: &[Value]) -> String {
        english::and(reached.iter().map(|value| self.name(*value)))
    }

    /// Returns the decision at the open index in `state`, if there is one.
    fn decision(&self, state: &State) -> Option<String> {
        let cache = self.model.cache();
        let command = cache.history(state.history).decision(self.index)?;
        Some(if command.is_noop() { "a no-op".to_owned() } else { self.values.show(command.value) })
    }

    /// Describes the valence of the present moment by a word and a sentence.
    fn describe(&self, now: &ReachableDecisions) -> (String, String) {
        let open = self.list(&now.reached);
        let word = self.valence_word(now);
        let sentence = match now.valence() {
            Valence::Bivalent if now.reached.len() > 2 => format!("{open} can all still be decided"),
            Valence::Bivalent => format!("{open} can both still be decided"),
            Valence::Univalent(_) => format!("within the bounds only {open} can be decided any more"),
            Valence::Undecided => "within the bounds nothing is decided at all".to_owned(),
            Valence::NotSettled if open.is_empty() => String::new(),
            Valence::NotSettled => format!("{open} can be decided, the rest is open"),
        };
        if self.scenario.protocol.problem == Problem::Replication {
            let position = format!("{} {}", self.scenario.protocol.position_word, self.index + 1);
            return (word, if sentence.is_empty() { position } else { format!("{position}: {sentence}") });
        }
        match self.decision(&self.start) {
            Some(value) => (word, format!("{value} is decided")),
            None => (word, sentence),
        }
    }

    fn valence_word(&self, decisions: &ReachableDecisions) -> String {
        match decisions.valence() {
            Valence::Univalent(_) => format!("{}-valent", self.list(&decisions.reached)),
            Valence::NotSettled => "not settled within the bound".to_owned(),
            valence => valence.word().to_owned(),
        }
    }

    /// Returns the effect of a step on the valence: its kind and a sentence.
    fn effect(&self, next: &NextStep) -> Option<(&'static str, String)> {
        let (decisions, now) = (next.decisions.as_ref()?, self.now.as_ref()?);
        if let (None, Some(value)) = (self.decision(&self.start), self.decision(&next.after)) {
            let verb = if self.scenario.protocol.problem == Problem::Replication { "commits" } else { "decides" };
            return Some(("decides", format!("{verb} {value}")));
        }
        if self.majorities_only() && decisions.reached.len() == 1 {
            return Some(("univalent", format!("leaves only {} within the bounds", self.list(&decisions.reached))));
        }
        let (valence, word) = (decisions.valence(), self.valence_word(decisions));
        let effect = match valence {
            Valence::NotSettled if decisions.reached.is_empty() => word,
            Valence::NotSettled => format!("{} can be decided, the rest is not settled", self.list(&decisions.reached)),
            _ if valence == now.valence() => format!("keeps it {word}"),
            Valence::Undecided => "nothing is decided after it, within the bounds".to_owned(),
            _ => format!("makes it {word}"),
        };
        Some((valence.word(), effect))
    }
}
