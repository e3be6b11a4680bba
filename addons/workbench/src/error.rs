//! The errors of reading an exercise, loading a program and running its handlers.

use crate::limits::{CHOICES, EFFECTS, IN_FLIGHT, WRITES};
use consensus_checker::checker::request::RequestError;
use consensus_protocols::erased::program::ProgramFailure;
use consensus_simulation::input::{FileError, InputError};
use consensus_simulation::scenario::{FieldError, JsonError, ScenarioError};
use thiserror::Error;

/// Why the file of an exercise was rejected.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum ExerciseError {
    /// The file is too large.
    #[error(transparent)]
    File(#[from] FileError),
    /// The file is not valid JSON.
    #[error(transparent)]
    Json(#[from] JsonError),
    /// A top-level field is missing, unknown or invalid.
    #[error(transparent)]
    Field(#[from] FieldError),
    /// No program can be loaded with the exercise's contract.
    #[error(transparent)]
    Contract(#[from] LoadError),
    /// The tests are invalid.
    #[error(transparent)]
    Plan(#[from] PlanError),
    /// The tests require no progress.
    #[error(
        "a program that does nothing would pass; promise a liveness property and add requests, or add a goal or an \
         expect step"
    )]
    RequiresNothing,
}

/// Why the tests for a program cannot be prepared. Each path refers to the file of the exercise.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum PlanError {
    /// The generated default tests are not valid JSON.
    #[error(transparent)]
    Json(#[from] JsonError),
    /// A field is missing, unknown or invalid.
    #[error(transparent)]
    Field(#[from] FieldError),
    /// The scenario at `path` is invalid. The path in `cause` is relative to it.
    #[error("{path}.{cause}")]
    Scenario { path: String, cause: Box<ScenarioError> },
    /// The bounds of a search are invalid.
    #[error(transparent)]
    Bounds(FieldError<Box<RequestError>>),
    /// The model checker rejects the configuration of the walks.
    #[error(transparent)]
    Walks(FieldError<InputError>),
    /// A condition of the random runs is invalid.
    #[error(transparent)]
    Condition(FieldError<Box<ScenarioError>>),
    /// The scenario of the random runs is invalid for their smallest cluster.
    #[error(transparent)]
    ClusterSize(FieldError<Box<ScenarioError>>),
    /// The scenario of the random runs has a scheduler other than `random`.
    #[error("{path}: random runs need the scheduler random")]
    WrongScheduler { path: String },
    /// Untimed runs are requested for a network that cannot be simulated without time.
    #[error("{path}: untimed runs need links in any order, and a model that is not synchronous")]
    UntimedUnsupported { path: String },
}

/// Why [`initial_recording`](crate::initial_recording) has no run to display.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum OpenError {
    /// The program cannot be loaded, or lacks a name that the exercise requires.
    #[error("{}", .0.sentence)]
    Load(ProgramFailure),
    /// The tests, which provide the default scenario, are invalid for this program.
    #[error(transparent)]
    Plan(#[from] PlanError),
}

/// Why a program cannot be loaded.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum LoadError {
    /// The source text is too long.
    #[error("it has {bytes} bytes, and the limit is {max_bytes}")]
    TooLarge { bytes: usize, max_bytes: usize },
    /// The programs of this thread exceed [`LOADED_BYTES`](crate::limits::LOADED_BYTES).
    #[error("too many programs have been loaded; reload the page, or start the command again")]
    TooManyPrograms,
    /// The interpreter could not run the top level of the program.
    #[error("{}", .0.sentence)]
    Interpreter(ProgramFailure),
    /// A field of the declarations or of the contract is invalid.
    #[error(transparent)]
    Declaration(#[from] FieldError),
}

/// Why the result of a handler was rejected. The engine receives it as the text of a [`ProgramFailure`].
#[derive(Debug, Error)]
pub(crate) enum HandlerError {
    #[error("ctx.{method} expects {expected}, not {found}")]
    InvalidArgument { method: String, expected: String, found: String },
    #[error("{found} is no effect")]
    UnknownEffect { found: String },
    #[error("{subject} has {bytes} bytes as JSON, and the limit is {max_bytes}; leave out what is no longer needed")]
    TooLarge { subject: &'static str, bytes: usize, max_bytes: usize },
    #[error("it has more than {EFFECTS} effects; look for a loop that does not end")]
    TooManyEffects,
    #[error("it calls persist more than {WRITES} times; write several keys at once")]
    TooManyWrites,
    #[error(
        "ctx.choose allows {CHOICES} combinations for each event, and none at a start; for a random timeout, use \
         ctx.setTimer(name, min, max)"
    )]
    TooManyChoices,
    #[error("it keeps sending messages to itself, which arrive at once; use a timer to repeat something")]
    TooManySelfSends,
    #[error("more than {IN_FLIGHT} messages are in flight; look for a message that causes several others every time")]
    TooManyInFlight,
    #[error("the run has used up its fuel; end it earlier, or keep states small and loops short")]
    OutOfFuel,
}
