//! Describes the results of a [`Lookahead`] in English: the *valence* of the current state (which decisions are still
//! reachable), and how each possible next step changes it.
//!
//! A state is *bivalent* if at least two decisions are reachable, *univalent* if one is, and *undecided* if none is. It
//! is *not settled* if the search stopped before it could tell. The *adversary* is a scheduler that avoids decisions.

use super::{AdversaryStatus, Lookahead, NextStep};
use crate::checker::answer_report::describe_step;
use crate::checker::cluster::State;
use crate::checker::cluster::trace_step::TraceStep;
use crate::checker::valence::{ReachableDecisions, Valence};
use consensus_protocols::protocol::{Command, Problem, Value};
use consensus_simulation::english;
use serde::{Deserialize, Serialize};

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

/// The effect of a step on the valence.
#[derive(PartialEq)]
struct ValenceEffect {
    /// See [`StepReport::kind`].
    kind: &'static str,
    description: String,
}

impl Lookahead {
    /// Builds a report of the results so far.
    pub fn report(&self) -> LookaheadReport {
        let mut report = LookaheadReport::default();
        if let Some(current) = &self.current {
            report.kind = current.valence().word().to_owned();
            report.word = self.valence_label(current);
            report.says = self.explain_valence(current);
        }

        let mut avoids = Vec::new();
        for (next, effects) in self.effects() {
            let step_report = self.step_report(next, &effects);
            let settles = effects.iter().any(|effect| matches!(effect.kind, "univalent" | "decides"));
            if settles && self.adversary.as_ref().is_some_and(|adversary| !adversary.takes(next)) {
                avoids.push(format!("{}: {}", step_report.step, step_report.makes));
            }
            report.steps.push(step_report);
        }
        report.adversary = self.adversary.as_ref().map(|adversary| self.adversary_report(adversary, avoids));
        report
    }

    fn step_report(&self, next: &NextStep, effects: &[ValenceEffect]) -> StepReport {
        let without_random_choices = TraceStep { answers: Vec::new(), ..next.trace_step.clone() };
        let kind = if let [effect] = effects { effect.kind } else { "chance" };
        let descriptions: Vec<&str> = effects.iter().map(|effect| effect.description.as_str()).collect();
        StepReport {
            messages: next.messages.clone(),
            step: self.describe_step(&without_random_choices),
            kind: kind.to_owned(),
            makes: descriptions.join(", or, by chance, "),
        }
    }

    fn adversary_report(&self, adversary: &AdversaryStatus, avoids: Vec<String>) -> AdversaryReport {
        let outcome = if adversary.undecided { " survived: nothing is decided" } else { ", and something is decided" };
        AdversaryReport {
            survived: format!("{} deliveries{outcome}", adversary.deliveries),
            picks: adversary.next.as_ref().map(|next| self.describe_step(&next.trace_step)),
            avoids,
        }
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
        // The values that represent the no-ops of different epochs count down from `u32::MAX`.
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

    fn explain_valence(&self, current: &ReachableDecisions) -> String {
        let reachable = self.list_values(&current.reached);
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
            return if explanation.is_empty() { position } else { format!("{position}: {explanation}") };
        }
        match self.decision(&self.start) {
            Some(value) => format!("{value} is decided"),
            None => explanation,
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
            return Some(ValenceEffect { kind: "decides", description: format!("{verb} {value}") });
        }
        // In this mode no search is made, so report the only decision that isolated majorities have reached.
        if self.majorities_only() && decisions.reached.len() == 1 {
            let description = format!("leaves only {} within the bounds", self.list_values(&decisions.reached));
            return Some(ValenceEffect { kind: "univalent", description });
        }
        let valence = decisions.valence();
        let label = self.valence_label(decisions);
        let description = match valence {
            Valence::NotSettled if decisions.reached.is_empty() => label,
            Valence::NotSettled => {
                format!("{} can be decided, the rest is not settled", self.list_values(&decisions.reached))
            }
            _ if valence == current.valence() => format!("keeps it {label}"),
            Valence::Undecided => "nothing is decided after it, within the bounds".to_owned(),
            _ => format!("makes it {label}"),
        };
        Some(ValenceEffect { kind: valence.word(), description })
    }
}
