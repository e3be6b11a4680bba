//! A step in terms that do not depend on the numbers of a model: for another model of the same cluster, and for a run.

use super::cluster_model::{ClusterModel, ClusterStep};
use super::state::State;
use super::transition_cache::NodeEvent;
use consensus_protocols::protocol::*;
use consensus_simulation::scenario::Verb;

/// A step of a trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TraceStep {
    /// The node.
    pub node: NodeId,
    /// What happened to it.
    pub what: TraceAction,
    /// The answers to its choices, each with the number of alternatives.
    pub answers: Vec<(u32, u32)>,
    /// If a crash cut it short: how many writes were done by then.
    pub cut: Option<u32>,
}

/// What happened to a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TraceAction {
    /// A message arrived. `gist` is the digest of the message without what serves learning.
    Deliver { from: NodeId, kind: u8, digest: u64, gist: u64, fields: Vec<(&'static str, String)> },
    /// A timer fired.
    Fire(u8),
    /// A client asked for the command with this number.
    Ask(u8),
    /// A crash.
    Crash,
    /// A restart.
    Restart,
    /// A crash, and a restart with the disk lost.
    Wipe,
}

impl ClusterModel {
    /// Describes `step`, taken from `state`. `value` returns the string of a value.
    pub fn describe(&self, state: &State, step: ClusterStep, value: &dyn Fn(Value) -> String) -> TraceStep {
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
                    fields: handlers.message_fields(envelope.message, value),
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

    /// Takes a described step from `state`. Returns the step of this model, the state after it and its marks.
    pub fn follow(&self, state: &State, trace_step: &TraceStep) -> Option<(ClusterStep, State, u64)> {
        self.steps(state).into_iter().find(|(step, ..)| self.describe(state, *step, &|_| String::new()).is(trace_step))
    }
}

impl TraceStep {
    /// Returns whether both steps deliver the same message.
    pub(super) fn delivers_as(&self, other: &TraceStep) -> bool {
        let message = |trace_step: &TraceStep| match trace_step.what {
            TraceAction::Deliver { from, digest, .. } => Some((trace_step.node, from, digest)),
            _ => None,
        };
        message(self).is_some() && message(self) == message(other)
    }

    /// Returns the actions of a script for a timeout, a crash or a restart. Those of other steps depend on the run.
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

    /// Returns whether a node receives its own message. In a run this needs no intervention.
    pub(super) fn is_own_message(&self) -> bool {
        matches!(self.what, TraceAction::Deliver { from, .. } if from == self.node)
    }

    fn is(&self, other: &TraceStep) -> bool {
        let same = match (&self.what, &other.what) {
            (TraceAction::Deliver { from, gist, .. }, TraceAction::Deliver { from: sender, gist: content, .. }) => {
                (from, gist) == (sender, content)
            }
            (one, other) => one == other,
        };
        same && (self.node, &self.answers, self.cut) == (other.node, &other.answers, other.cut)
    }
}
