//! Executes `expect` steps, which are the assertions in a scenario's script, and provides the queries that their
//! time-based conditions need.

use super::{Judge, World};
use crate::scenario::{Condition, Verb};
use crate::simulation::step_failure::{StepError, StepFailure};
use crate::simulation::types::{EndReason, Limit};
use consensus_protocols::protocol::{NodeId, SettingsError};

impl World {
    /// Sets the function that evaluates `expect` steps. Without one they are skipped.
    pub(crate) fn judge_with(&mut self, judge: Judge) {
        self.judge = Some(judge);
    }

    /// Returns a copy of this run rewound to before its first event. The copy skips `expect` steps.
    pub fn at_start(&self) -> Result<World, SettingsError> {
        let mut world = World::new(self.scenario.clone(), self.interventions.all().clone(), self.options)?;
        if let Some(adversary) = self.adversary() {
            world.set_adversary(adversary);
        }
        Ok(world)
    }

    /// Returns whether the run ended because nothing more could happen, so that its state is final.
    pub fn is_at_rest(&self) -> bool {
        matches!(self.ended, Some(EndReason::Quiescent | EndReason::Idle))
    }

    /// Returns whether the run has reached the time `at`, in µs. The clock stops at the last event, so this is also
    /// true if the next event comes after `at`.
    pub fn has_reached(&self, at: u64) -> bool {
        let is_past = |world: &World| world.now >= at || world.is_at_rest();
        if is_past(self) {
            return true;
        }
        if self.ended.is_some() || self.network.manual() || self.network.adversarial() {
            return false;
        }

        // Avoid cloning the world if a timer already shows that another event is due by `at`.
        let has_timer_due = |node: NodeId| !self.paused(node) && self.timers(node).any(|(_, _, due)| due <= at);
        if self.up().iter().any(has_timer_due) {
            return false;
        }

        // Execute the next event on a copy to learn its time.
        let mut next = self.clone();
        next.judge = None;
        if next.step() { next.now > at } else { is_past(&next) }
    }

    /// Returns the step of the script that has ended the run, if there is one.
    pub fn failed_step(&self) -> Option<&StepFailure> {
        self.script.failure.as_ref()
    }

    /// Executes an `expect` step: the run ends if the condition does not hold.
    pub(super) fn expect(&mut self, step: usize, condition: &Condition) {
        let fails = |condition: &Condition| self.judge.is_some_and(|judge| !judge(condition, self));
        if !fails(condition) {
            return;
        }
        // For a conjunction, report only the parts that fail.
        let failed_parts = match condition {
            Condition::All(parts) => parts.iter().filter(|part| fails(part)).collect(),
            _ => vec![condition],
        };
        let descriptions: Vec<String> = failed_parts.into_iter().map(|part| part.in_words()).collect();
        let reason = StepError::Unmet { at_ms: self.now / 1000, required: descriptions.join("; ") };
        self.ended = Some(self.script.fail(step, reason));
    }

    /// Returns `ended`, unless the script has an `expect` step that was never reached. In that case, fails that step.
    pub(super) fn end_with_expectations(&mut self, ended: EndReason) -> EndReason {
        if self.judge.is_none() {
            return ended;
        }
        let mut remaining = self.scenario.script.iter().enumerate().skip(self.script.next);
        let Some((index, _)) = remaining.find(|(_, step)| matches!(step.verb, Verb::Expect { .. })) else {
            return ended;
        };
        let why = match ended {
            EndReason::Limit(Limit::Events(_)) => " at its limit of events",
            EndReason::Limit(Limit::MessagesInFlight) => " at its limit of messages in flight",
            EndReason::Limit(Limit::Memory) => " at its limit of memory",
            EndReason::Quiescent | EndReason::Idle => " because nothing more could happen",
            _ => "",
        };
        self.script.fail(index, StepError::NotReached { at_ms: self.now / 1000, why })
    }
}
