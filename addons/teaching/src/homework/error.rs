//! The errors of reading a homework file, building its handout and parsing a student ID.

use super::words;
use crate::collection::LookupError;
use consensus_engine::learning::{DocumentError, SolutionError};
use consensus_simulation::input::FileError;
use consensus_simulation::scenario::JsonError;
use thiserror::Error;

/// Why a lecturer's homework file cannot be read.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum SourceError {
    /// The file is too large.
    #[error(transparent)]
    File(#[from] FileError),
    /// The file is not valid JSON.
    #[error(transparent)]
    Json(#[from] JsonError),
    /// The file or an assignment in it is invalid.
    #[error(transparent)]
    Document(#[from] DocumentError),
    /// A referenced file is missing or invalid.
    #[error(transparent)]
    Lookup(#[from] LookupError),
    /// The file holds a learner's saved progress.
    #[error("{}", words::PROGRESS)]
    IsProgress,
}

/// Why the students' copy of a homework file cannot be built.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum HandoutError {
    /// The reference solution of the challenge `id` cannot be played.
    #[error("{id}: {cause}")]
    Solution { id: String, cause: SolutionError },
    /// The reference solution of the challenge `id` fails. `reason` is the first reason in its grade.
    #[error("{}", words::unsolved(.id, .reason))]
    Unsolved { id: String, reason: String },
}

/// A student ID is too long, or has no letter or digit.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", words::bad_id(*.max_chars))]
pub struct StudentIdError {
    /// The maximum length of an ID.
    pub(crate) max_chars: usize,
}
