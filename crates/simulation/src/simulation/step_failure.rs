//! The error that ends a run when a step of the scenario's script is impossible or its expectation is not met.

use crate::scenario::condition::NodeState;
use consensus_protocols::protocol::NodeId;
use std::fmt;
use thiserror::Error;

/// The step that has ended a run as [`Rejected`](super::EndReason::Rejected) or [`Unmet`](super::EndReason::Unmet).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepFailure {
    /// The index of the step in the script.
    pub step: usize,
    pub reason: StepError,
}

/// Why a step has failed. It is displayed as a clause without the index of the step.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum StepError {
    /// The step is impossible, for this reason.
    #[error(transparent)]
    Impossible(VerbError),
    /// The condition of an `expect` step is false. `required` names the parts that do not hold.
    #[error("expected at {at_ms} ms: {required}")]
    Unmet { at_ms: u64, required: String },
    /// The run has ended before an `expect` step. `why` is empty, or a phrase that begins with a space.
    #[error("the run ended{why} at {at_ms} ms, before this step")]
    NotReached { at_ms: u64, why: &'static str },
}

/// Why an instruction cannot be executed in the current state of the run.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum VerbError {
    #[error("deliver and settle are for the manual scheduler")]
    NeedsManualScheduler,
    #[error("destabilize, stabilize and the steps of the adversary are for the random scheduler")]
    NeedsRandomScheduler,
    #[error(transparent)]
    Role(#[from] RoleError),
    #[error("the step names {node} twice, by its number and by its role")]
    RepeatedNode { node: NodeId },
    #[error("propose: {protocol} takes {}", .allowed.join(", "))]
    UnsupportedValue { protocol: &'static str, allowed: &'static [&'static str] },
    #[error("{verb}: no message in flight{}{}{}", phrase("of kind", .kind), phrase("from", .from), phrase("to", .to))]
    NoMatchingMessage { verb: &'static str, kind: Option<&'static str>, from: Option<NodeId>, to: Option<NodeId> },
    #[error("fire: the {timer} timer of {node} is not armed")]
    TimerNotArmed { node: NodeId, timer: &'static str },
    #[error("fire: {node} is paused")]
    TimerOfPausedNode { node: NodeId },
}

/// Returns a phrase such as " from n1", or an empty string if there is no value.
fn phrase(label: &str, value: &Option<impl fmt::Display>) -> String {
    value.as_ref().map_or_else(String::new, |value| format!(" {label} {value}"))
}

/// No node in the required state has the role that a step or a condition names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
#[error("{}", self.message())]
pub enum RoleError {
    /// No leader is in this state.
    NoLeader(NodeState),
    /// No follower is in this state.
    NoFollower(NodeState),
}

impl RoleError {
    fn message(self) -> &'static str {
        match self {
            Self::NoLeader(NodeState::Up) => "no node leads",
            Self::NoLeader(NodeState::Crashed) => "no leader has crashed",
            Self::NoLeader(NodeState::Paused) => "no leader is paused",
            Self::NoFollower(NodeState::Up) => "no running node follows",
            Self::NoFollower(NodeState::Crashed) => "no follower has crashed",
            Self::NoFollower(NodeState::Paused) => "no follower is paused",
        }
    }
}
