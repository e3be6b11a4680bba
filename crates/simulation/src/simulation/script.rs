//! Tracks the execution of a scenario's *script* (its list of steps, such as faults and proposals) and of the
//! *interventions* (the actions that the user takes during a run).

use super::network::InFlight;
use super::role_binder::RoleBinder;
use super::step_failure::{StepError, StepFailure};
use super::traffic::{MessageHandle, matches_pattern};
use super::types::EndReason;
use crate::scenario::{Action, Intervention, Pattern, Scenario, Verb};
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::*;
use std::collections::VecDeque;
use std::sync::Arc;

/// A fault that is injected into a single message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum MessageFault {
    Drop,
    Duplicate,
    /// Delays the message by this many µs.
    Delay(u64),
}

impl MessageFault {
    /// Returns the name of the script step that injects this fault.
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
    /// How many more messages the rule applies to.
    pub(super) remaining: u32,
}

/// A deferred part of an action that takes several events, all at the same virtual time.
#[derive(Clone, Copy, Debug)]
pub(super) enum FollowUp {
    /// Apply a fault to this message.
    Fault { id: u32, slot: u32, fault: MessageFault },
    /// Lose a message because its receiver crashed or its connection broke.
    Lose { id: u32, slot: u32 },
    /// Start the node again. Its disk was lost in the event `cause`.
    Boot { node: NodeId, cause: u32 },
    /// Fire a timer before it is due.
    Fire { node: NodeId, timer: u8 },
}

/// Counts the client retries under the manual scheduler since the last script step or reply.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Retries {
    pub first_event: u32,
    pub count: u32,
    /// Whether any of the retries came from the client of a `propose` step.
    pub includes_proposal: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StepOrigin {
    Script,
    User,
}

/// A step or an intervention that was due, whether or not it was possible.
#[derive(Clone, Debug)]
pub(crate) struct Attempt {
    pub at_us: u64,
    /// The action, as a script step if there is an equivalent one.
    pub action: Action,
    pub origin: StepOrigin,
    /// The step with node ids in place of roles, or `None` if no node was in a state to which it applies.
    pub resolved: Option<Verb>,
    /// The node that led at that moment.
    pub leader: Option<NodeId>,
}

/// The progress of the script.
#[derive(Clone, Debug, Default)]
pub(super) struct Script {
    /// The index of the next step.
    pub next: usize,
    /// Timers and client wake-ups with a lower sequence number are ignored, because they were queued before the run
    /// switched to the manual scheduler.
    pub ignored_below: u64,
    /// The number of nodes that have started.
    pub started: usize,
    /// The faults to inject into messages that have not been sent yet.
    pub rules: Vec<Rule>,
    /// The messages that the current `deliver` step has not delivered yet.
    pub(super) delivering: VecDeque<MessageHandle>,
    /// Whether a `settle` step, which delivers messages until none is left, is in progress.
    pub(super) settling: bool,
    /// The deferred parts of actions. They are queued because `World::step` executes only one event.
    pub follow_ups: VecDeque<FollowUp>,
    /// The step that has ended the run.
    pub failure: Option<StepFailure>,
    pub retries: Option<Retries>,
    /// The steps of the script and of the user so far. A manual scheduler records none.
    pub attempts: PersistentVec<Attempt>,
    /// Rewrites each step before it is executed, if the script comes from another run.
    pub binder: Option<Box<RoleBinder>>,
}

impl Script {
    /// Returns the number of pending deliveries, plus one if a `settle` step is in progress.
    pub(crate) fn under_way(&self) -> usize {
        self.delivering.len() + usize::from(self.settling)
    }

    /// Returns the number of unfinished actions.
    pub(super) fn unfinished(&self) -> usize {
        self.follow_ups.len() + self.under_way()
    }

    /// Applies the first matching rule to a message that was just sent.
    #[cold]
    pub(crate) fn apply_rules(&mut self, slot: u32, flight: &InFlight) {
        let applies = |rule: &Rule| flight.from != flight.to && matches_pattern(rule.pattern, flight);
        let Some(index) = self.rules.iter().position(applies) else { return };
        let rule = &mut self.rules[index];
        if rule.pattern.skip > 0 {
            rule.pattern.skip -= 1;
            return;
        }
        rule.remaining -= 1;
        self.follow_ups.push_back(FollowUp::Fault { id: flight.id, slot, fault: rule.fault });
        if rule.remaining == 0 {
            self.rules.remove(index);
        }
    }

    /// Records that a step has failed, and returns the reason with which the run ends.
    pub(crate) fn fail(&mut self, step: usize, reason: StepError) -> EndReason {
        let message = format!("script[{step}]: {reason}");
        let ended = match reason {
            StepError::Impossible(_) => EndReason::Rejected(message),
            StepError::Unmet { .. } | StepError::NotReached { .. } => EndReason::Unmet(message),
        };
        self.failure = Some(StepFailure { step, reason });
        ended
    }

    /// Skips the rest of the script.
    pub(crate) fn skip_rest(&mut self, step_count: usize) {
        self.next = step_count;
        self.rules.clear();
        self.delivering.clear();
        self.settling = false;
    }

    /// Returns whether the script is finished.
    pub(crate) fn done(&self, scenario: &Scenario) -> bool {
        self.next >= scenario.script.len() && self.under_way() == 0
    }
}

/// The user's actions in order, and how many of them have been executed.
#[derive(Clone)]
pub(super) struct Interventions {
    all: Arc<Vec<Intervention>>,
    executed: usize,
}

impl Interventions {
    /// Creates a list in which no intervention has been executed yet.
    pub(super) fn pending(all: Arc<Vec<Intervention>>) -> Self {
        Interventions { all, executed: 0 }
    }

    /// Creates a list in which every intervention has been executed.
    pub(crate) fn completed(all: Arc<Vec<Intervention>>) -> Self {
        Interventions { executed: all.len(), all }
    }

    pub(super) fn all(&self) -> &Arc<Vec<Intervention>> {
        &self.all
    }

    pub(crate) fn executed(&self) -> &[Intervention] {
        &self.all[..self.executed]
    }

    /// Returns whether the next intervention is due after `events` events.
    pub(crate) fn is_due(&self, events: u32) -> bool {
        self.all.get(self.executed).is_some_and(|next| next.event <= u64::from(events))
    }

    /// Counts the next intervention as executed, and returns its index.
    pub(super) fn advance(&mut self) -> usize {
        self.executed += 1;
        self.executed - 1
    }

    /// Replaces the list by one that begins with the executed interventions.
    pub(crate) fn replace(&mut self, all: Arc<Vec<Intervention>>) {
        debug_assert!(self.executed <= all.len());
        self.all = all;
    }
}
