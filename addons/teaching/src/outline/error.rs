//! The errors of opening and saving a course, and of building the students' copy.

use super::words;
use crate::collection::ItemError;
use crate::homework::{HandoutError, SourceError};
use consensus_engine::learning::{DocumentError, LessonError};
use consensus_simulation::scenario::JsonError;
use thiserror::Error;

/// Why a course cannot be opened, extended or saved.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum CourseError {
    /// The file is not valid JSON.
    #[error(transparent)]
    Json(#[from] JsonError),
    /// The course breaks the rules of the collection format.
    #[error(transparent)]
    Document(#[from] DocumentError),
    /// An item in the opened file is invalid.
    #[error(transparent)]
    Item(#[from] ItemError),
    /// The file is neither a course nor an item of one.
    #[error("{}", words::NO_ITEM)]
    UnknownKind,
    /// The entry with this title cannot be saved.
    #[error("{}", words::in_entry(.title, &.cause.to_string()))]
    Entry { title: String, cause: Box<EntryError> },
    /// The course has no entries.
    #[error("{}", words::EMPTY)]
    Empty,
    /// The title of the course is blank or too long.
    #[error("{}", words::NO_TITLE)]
    InvalidTitle,
    /// The title of a group is blank or too long.
    #[error("{}", words::NO_GROUP_TITLE)]
    InvalidGroupTitle,
}

/// Why an entry of a course cannot be saved.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum EntryError {
    /// The entry refers to a file that does not ship with the playground.
    #[error("{}", words::FILE_MISSING)]
    FileMissing,
    /// The entry is an empty practice set.
    #[error("{}", words::NO_QUESTIONS)]
    NoQuestions,
    /// The item is not valid yet.
    #[error("{}", words::unfinished(&.cause.to_string()))]
    Unfinished { cause: ItemError },
    /// Another entry of the same kind has this id.
    #[error("{}", words::same_id(.id))]
    DuplicateId { id: String },
}

/// An item of a course cannot be handed out to students.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", words::in_entry(.title, &.cause.to_string()))]
pub struct StudentsCopyError {
    /// The title of the item.
    pub(crate) title: String,
    /// What is wrong with the item.
    pub(crate) cause: Box<StudentsCopyProblem>,
}

/// The cause of a [`StudentsCopyError`].
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum StudentsCopyProblem {
    /// The lesson cannot be read.
    #[error(transparent)]
    Document(#[from] DocumentError),
    /// A step of the lesson fails when it is played.
    #[error(transparent)]
    Lesson(#[from] LessonError),
    /// The challenge cannot be read.
    #[error(transparent)]
    Source(#[from] SourceError),
    /// The challenge's reference solution fails.
    #[error(transparent)]
    Handout(#[from] HandoutError),
}
