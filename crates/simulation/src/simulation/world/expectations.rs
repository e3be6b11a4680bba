//! `expect` steps, and what conditions over time ask of a run.

use super::{Judge, World};
use crate::scenario::{Condition, Verb};
use crate::simulation::step_failure::{StepError, StepFailure};
use crate::simulation::types::EndReason;
use consensus_protocols::protocol::NodeId;

impl World {
    /// Sets the function that judges `expect` steps. Without one they are skipped.
    pub fn judge_with(&mut self, judge: Judge) {
        self.judge = Some(judge);
    }

    /// Returns the same run before its first event. Its `expect` steps are skipped.
    pub fn at_start(&self) -> Result<World, String> {
        let mut world = World::new(self.scenario.clone(), self.interventions.all().clone(), self.options)?;
        if let Some(adversary) = self.adversary() {
            world.consult(adversary);
        }
        Ok(world)
    }

    /// Returns whether the run has ended because nothing is left to happen. Its state then stays as it is.
    #[doc(hidden)]
    pub fn is_at_rest(&self) -> bool {
        matches!(self.ended, Some(EndReason::Quiescent | EndReason::Idle))
    }

    /// Returns whether the present state is that at the time `at`, µs, or a later one. A state lasts until the next event.
    #[doc(hidden)]
    pub fn has_reached(&self, at: u64) -> bool {
        let is_there = |world: &World| world.now >= at || world.is_at_rest();
        if is_there(self) || self.ended.is_some() || self.network.manual() || self.network.adversarial() {
            return is_there(self);
        }
        // A timer that is due saves the copy of the run.
        let fires = |node: NodeId| !self.paused(node) && self.timers(node).any(|(_, _, due)| due <= at);
        if self.up().iter().any(fires) {
            return false;
        }
        let mut next = self.clone();
        next.judge = None;
        if next.step() { next.now > at } else { is_there(&next) }
    }

    /// Returns the step of the script that has ended the run, if there is one.
    #[doc(hidden)]
    pub fn failed_step(&self) -> Option<&StepFailure> {
        self.script.failure.as_ref()
    }

    /// Executes an `expect` step: the run ends if the condition does not hold.
    pub(super) fn expect(&mut self, step: usize, condition: &Condition) {
        let fails = |condition: &Condition| self.judge.is_some_and(|judge| !judge(condition, self));
        if fails(condition) {
            // Of several parts, only those that do not hold are of interest.
            let parts = match condition {
                Condition::All(parts) => parts.iter().filter(|part| fails(part)).collect(),
                _ => vec![condition],
            };
            let parts: Vec<String> = parts.into_iter().map(|part| part.in_words()).collect();
            let reason = StepError::Unmet { at_ms: self.now / 1000, required: parts.join("; ") };
            self.ended = Some(self.script.fail(step, reason));
        }
    }

    /// Returns the end of a run that would end for the reason `ended`. If an `expect` step is left, it is not met.
    pub(super) fn end_with_expectations(&mut self, ended: EndReason) -> EndReason {
        let steps = self.scenario.script.iter().enumerate().skip(self.script.next);
        let left = steps.filter(|(_, step)| matches!(step.verb, Verb::Expect { .. })).map(|(number, _)| number).next();
        match left {
            Some(step) if self.judge.is_some() => {
                let why = match ended {
                    EndReason::Events => " at its limit of events",
                    EndReason::Quiescent | EndReason::Idle => " because nothing more could happen",
                    _ => "",
                };
                self.script.fail(step, StepError::NotReached { at_ms: self.now / 1000, why })
            }
            _ => ended,
        }
    }
}
