//! The state of the script: the next step, its rules for messages, and the interventions of a person.

use super::network::InFlight;
use super::step_failure::{StepError, StepFailure};
use super::traffic::fits;
use super::types::EndReason;
use crate::scenario::{Intervention, Pattern, Scenario};
use consensus_protocols::protocol::*;
use std::collections::VecDeque;
use std::sync::Arc;

/// A fault of one message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum MessageFault {
    Drop,
    Duplicate,
    Delay(u64),
}

impl MessageFault {
    pub(super) fn verb(self) -> &'static str {
        match self {
            MessageFault::Drop => "drop",
            MessageFault::Duplicate => "duplicate",
            MessageFault::Delay(_) => "delay",
        }
    }
}

/// A `drop`, `duplicate` or `delay` step that applies to messages that are not sent yet.
#[derive(Clone, Copy, Debug)]
pub(super) struct Rule {
    pub(super) pattern: Pattern,
    pub(super) fault: MessageFault,
    pub(super) left: u32,
}

/// The rest of an action that takes several events. All of them happen at the same instant.
#[derive(Clone, Copy, Debug)]
pub(super) enum FollowUp {
    /// Apply a fault to this message.
    Fault { id: u32, slot: u32, fault: MessageFault },
    /// Lose a message from the inbox of a crashed node.
    Lose { id: u32, slot: u32 },
    /// Start the node again. Its disk was lost in the event `cause`.
    Boot { node: NodeId, cause: u32 },
}

/// The requests that clients have sent again under the manual scheduler since the last step or answer.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Retries {
    pub first_event: u32,
    pub count: u32,
    /// Whether the client of a `propose` step is among them.
    pub of_proposal: bool,
}

/// The progress of the script.
#[derive(Clone, Debug, Default)]
pub(super) struct Script {
    /// The index of the next step.
    pub next: usize,
    /// Queue entries below this number are ignored, except for messages and disk writes: the run was switched to the
    /// manual scheduler.
    pub ignored_below: u64,
    /// The number of nodes that have started.
    pub started: usize,
    /// Steps that wait for messages.
    pub rules: Vec<Rule>,
    /// The messages that the present `deliver` step has not delivered yet, by id and slot.
    pub(super) delivering: VecDeque<(u32, u32)>,
    /// Whether a `settle` step is in progress.
    pub(super) settling: bool,
    /// The rest of actions that take several events, since each step executes one event.
    pub follow_ups: VecDeque<FollowUp>,
    /// The step that has ended the run.
    pub failure: Option<StepFailure>,
    pub retries: Option<Retries>,
}

impl Script {
    /// The number of unfinished parts of steps.
    pub fn under_way(&self) -> usize {
        self.delivering.len() + usize::from(self.settling)
    }

    /// Returns the number of unfinished actions.
    pub fn unfinished(&self) -> usize {
        self.follow_ups.len() + self.under_way()
    }

    /// Applies the first rule that fits to a message that was just sent.
    pub fn apply_rules(&mut self, slot: u32, flight: &InFlight) {
        let fitting = |rule: &Rule| flight.from != flight.to && fits(rule.pattern, flight);
        let Some(index) = self.rules.iter().position(fitting) else { return };
        let rule = &mut self.rules[index];
        if rule.pattern.skip > 0 {
            rule.pattern.skip -= 1;
            return;
        }
        rule.left -= 1;
        self.follow_ups.push_back(FollowUp::Fault { id: flight.id, slot, fault: rule.fault });
        if rule.left == 0 {
            self.rules.remove(index);
        }
    }

    /// Records that a step has failed, and returns the end of the run.
    pub fn fail(&mut self, step: usize, reason: StepError) -> EndReason {
        let sentence = format!("script[{step}]: {reason}");
        let ended = match reason {
            StepError::Impossible(_) => EndReason::Refused(sentence),
            StepError::Unmet { .. } | StepError::NotReached { .. } => EndReason::Unmet(sentence),
        };
        self.failure = Some(StepFailure { step, reason });
        ended
    }

    /// Skips the rest of the script.
    pub fn skip_rest(&mut self, steps: usize) {
        self.next = steps;
        self.rules.clear();
        self.delivering.clear();
        self.settling = false;
    }

    /// Whether the script is finished.
    pub fn done(&self, scenario: &Scenario) -> bool {
        self.next >= scenario.script.len() && self.under_way() == 0
    }
}

/// The actions of a person, of which the first ones are executed.
#[derive(Clone)]
pub(super) struct Interventions {
    all: Arc<Vec<Intervention>>,
    executed: usize,
}

impl Interventions {
    /// Creates interventions that are all still to come.
    pub fn pending(all: Arc<Vec<Intervention>>) -> Self {
        Interventions { all, executed: 0 }
    }

    /// Creates interventions that are all executed.
    pub fn completed(all: Arc<Vec<Intervention>>) -> Self {
        Interventions { executed: all.len(), all }
    }

    pub fn all(&self) -> &Arc<Vec<Intervention>> {
        &self.all
    }

    pub fn executed(&self) -> &[Intervention] {
        &self.all[..self.executed]
    }

    /// Returns whether the next intervention is due after `events` events.
    pub fn is_due(&self, events: u32) -> bool {
        self.all.get(self.executed).is_some_and(|next| next.event <= u64::from(events))
    }

    /// Counts the next intervention as executed, and returns its index.
    pub fn advance(&mut self) -> usize {
        self.executed += 1;
        self.executed - 1
    }

    /// Replaces the list by one that begins with the executed interventions.
    pub fn replace(&mut self, all: Arc<Vec<Intervention>>) {
        debug_assert!(self.executed <= all.len());
        self.all = all;
    }
}
