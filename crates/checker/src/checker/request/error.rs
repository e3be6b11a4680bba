//! The errors of parsing a request for the model checker.

use consensus_simulation::scenario::json::{self, JsonError};
use serde_json::Value;
use thiserror::Error;

/// Why a request cannot be parsed.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum RequestError {
    /// The text is not valid JSON.
    #[error(transparent)]
    Json(#[from] JsonError),
    /// The text is JSON, but not an object.
    #[error("a question is a JSON object")]
    NotAnObject,
    /// The field `name` is invalid. `found` describes its value.
    #[error("{name}: {cause}, not {found}")]
    Field { name: String, found: String, cause: RequestFieldError },
    /// The field `name` does not apply to random walks.
    #[error("{name}: random walks take only walks, seed and steps")]
    UnknownWalkField { name: String },
}

impl RequestError {
    pub(super) fn field(name: &str, value: &Value, cause: RequestFieldError) -> Self {
        Self::Field { name: name.to_owned(), found: json::found(value), cause }
    }
}

/// What is wrong with one field of a request.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum RequestFieldError {
    /// Requests have no such field.
    #[error("there is no such field; expected none")]
    Unknown,
    /// The value is not an integer in this inclusive range.
    #[error("expected a number from {min} to {max}")]
    OutOfRange { min: u64, max: u64 },
    /// The value is not of the kind that `expected` describes.
    #[error("expected {expected}")]
    Invalid { expected: &'static str },
    /// A key of `timeouts` is invalid.
    #[error(transparent)]
    Timer(#[from] TimerError),
}

/// Why a name such as `Election@2` does not identify a timer.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum TimerError {
    /// The protocol has only the timers in `known`.
    #[error("the timers are {}", .known.join(", "))]
    UnknownTimer { known: Vec<&'static str> },
    /// The part after `@` is not a node of the cluster.
    #[error("the nodes are 0 to {max_node}")]
    UnknownNode { max_node: u8 },
}
