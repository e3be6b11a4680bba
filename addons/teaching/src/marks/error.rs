//! The errors of selecting an assignment and of grading a single submission.

use super::words;
use consensus_simulation::scenario::RecordingError;
use thiserror::Error;

/// Why no assignment can be selected from a homework file.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum AssignmentError {
    /// The file has no challenge and no practice set.
    #[error("{}", words::NOTHING_TO_MARK)]
    NoAssignments,
    /// Neither the requested ID nor the submitted links identify one of the file's `ids`.
    #[error("{}", words::choose_among(&Vec::from_iter(.ids.iter().map(String::as_str))))]
    Undetermined { ids: Vec<String> },
}

/// Why a submission cannot be graded.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum GradeError {
    /// The submitted file is not a valid run.
    #[error(transparent)]
    Recording(#[from] RecordingError),
    /// The submission's mark has no grade. `message` is the error in `Mark::grade`, which stores it as text.
    #[error("{message}")]
    UngradedMark { message: String },
}
