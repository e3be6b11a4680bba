//! Describes the steps of a search without the ids that are local to one model, so that they can be printed, replayed
//! in the simulator, or repeated in another model of the same cluster.

use super::cluster_model::{ClusterModel, ClusterStep};
use super::state::State;
use super::transition_cache::NodeEvent;
use consensus_protocols::protocol::*;
use consensus_simulation::scenario::Verb;

/// One event at one node, with everything needed to reproduce its result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TraceStep {
    /// The node that takes the step.
    pub(crate) node: NodeId,
    /// The event that the node handles.
    pub(crate) what: TraceAction,
    /// The handler's random choices, as `(result, number of alternatives)`.
    pub(crate) answers: Vec<(u32, u32)>,
    /// If a crash interrupted the step, the number of disk writes completed before it.
    pub cut: Option<u32>,
}

/// What happened to a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum TraceAction {
    /// A message arrived. `digest` is its hash, and `gist` is its hash without the parts that only inform learners.
    Deliver { from: NodeId, kind: u8, digest: u64, gist: u64, fields: Vec<(&'static str, String)> },
    /// A timer fired.
    Fire(u8),
    /// A client requested the command with this index.
    Ask(u8),
    /// The node crashed and kept its disk.
    Crash,
    /// The node restarted from its disk.
    Restart,
    /// The node crashed and restarted without its disk.
    Wipe,
}

impl ClusterModel {
    /// Converts `step`, taken from `state`, to a [`TraceStep`].
    pub(crate) fn describe(
        &self,
        state: &State,
        step: ClusterStep,
        format_value: &dyn Fn(Value) -> String,
    ) -> TraceStep {
        let cache = self.cache();
        let what = match step.event {
            NodeEvent::Deliver(envelope) => {
                let envelope = cache.envelope(envelope);
                let handlers = &cache.handlers;
                let (digest, gist) = handlers.digests(envelope.message);
                TraceAction::Deliver {
                    from: envelope.from,
                    kind: handlers.kind(envelope.message),
                    digest,
                    gist,
                    fields: handlers.message_fields(envelope.message, format_value),
                }
            }
            NodeEvent::Fire(timer) => TraceAction::Fire(timer),
            NodeEvent::Ask(command) => TraceAction::Ask(command),
            NodeEvent::Crash => TraceAction::Crash,
            NodeEvent::Restart => TraceAction::Restart,
            NodeEvent::Wipe => TraceAction::Wipe,
        };
        let transitions = cache.transitions_of(state.members[step.node.index()], step.event).unwrap_or(0);
        let transition = cache.transitions(transitions).get(usize::from(step.transition));
        TraceStep {
            node: step.node,
            what,
            answers: transition.map_or_else(Vec::new, |transition| transition.answers.to_vec()),
            cut: transition.and_then(|transition| transition.cut),
        }
    }

    /// Finds the step from `state` that matches `trace_step`. Returns it with its successor state and the bit mask of
    /// the properties that it violates.
    pub fn follow(&self, state: &State, trace_step: &TraceStep) -> Option<(ClusterStep, State, u64)> {
        self.steps(state)
            .into_iter()
            .find(|(step, ..)| self.describe(state, *step, &|_| String::new()).is_equivalent(trace_step))
    }
}

impl TraceStep {
    /// Returns whether both steps deliver the same message.
    pub(super) fn delivers_same_message(&self, other: &TraceStep) -> bool {
        let message = |trace_step: &TraceStep| match trace_step.what {
            TraceAction::Deliver { from, digest, .. } => Some((trace_step.node, from, digest)),
            _ => None,
        };
        message(self).is_some() && message(self) == message(other)
    }

    /// Returns the script actions for a timeout, a crash or a restart. Returns none for deliveries and requests, whose
    /// actions depend on the state of the run.
    pub(super) fn verbs(&self) -> Vec<Verb> {
        let node = self.node;
        match self.what {
            TraceAction::Fire(timer) => vec![Verb::Fire { node, timer }],
            TraceAction::Crash => vec![Verb::Crash { node }],
            TraceAction::Restart => vec![Verb::Restart { node, disk_lost: false }],
            TraceAction::Wipe => vec![Verb::Crash { node }, Verb::Restart { node, disk_lost: true }],
            TraceAction::Deliver { .. } | TraceAction::Ask(_) => Vec::new(),
        }
    }

    /// Returns whether the node crashes and keeps its disk.
    pub(super) fn crashes(&self) -> bool {
        self.cut.is_some() || self.what == TraceAction::Crash
    }

    /// Returns whether the step delivers a self-addressed message, which the simulator does automatically.
    pub(super) fn is_own_message(&self) -> bool {
        matches!(self.what, TraceAction::Deliver { from, .. } if from == self.node)
    }

    /// Compares two steps, ignoring the parts of a message that only inform learners.
    fn is_equivalent(&self, other: &TraceStep) -> bool {
        let same_action = match (&self.what, &other.what) {
            (
                TraceAction::Deliver { from, gist, .. },
                TraceAction::Deliver { from: other_from, gist: other_gist, .. },
            ) => (from, gist) == (other_from, other_gist),
            (one, other) => one == other,
        };
        same_action && (self.node, &self.answers, self.cut) == (other.node, &other.answers, other.cut)
    }
}
