//! The error that ends a run when a step of the scenario's script is impossible or its expectation is not met.

use std::fmt;

/// The step that has ended a run as [`Refused`](super::EndReason::Refused) or [`Unmet`](super::EndReason::Unmet).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepFailure {
    /// The index of the step in the script.
    pub step: usize,
    pub reason: StepError,
}

/// Why a step has failed. It is displayed as a clause without the index of the step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StepError {
    /// The step is impossible, for this reason.
    Impossible(String),
    /// The condition of an `expect` step is false. `required` names the parts that do not hold.
    Unmet { at_ms: u64, required: String },
    /// The run has ended before an `expect` step. `why` is empty, or a phrase that begins with a space.
    NotReached { at_ms: u64, why: &'static str },
}

impl fmt::Display for StepError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            StepError::Impossible(reason) => f.write_str(reason),
            StepError::Unmet { at_ms, required } => write!(f, "expected at {at_ms} ms: {required}"),
            StepError::NotReached { at_ms, why } => write!(f, "the run ended{why} at {at_ms} ms, before this step"),
        }
    }
}
