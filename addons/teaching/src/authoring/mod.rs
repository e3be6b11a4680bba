//! The logic of the editors in which a lecturer creates challenges, lessons, slide decks and courses. Each editor works
//! on a [`Draft`], a JSON file in a documented format.

pub mod challenge;
mod draft;
mod files;
mod history;
pub mod steps;
pub mod words;

pub use draft::{Draft, DraftError, Kind};
pub use history::History;

use consensus_engine::learning::DocumentError;
use thiserror::Error;

pub use files::{ChallengeFile, Fields, Header, LessonFile, Limits, SetFile, SlideFile, StepFile, WithText};
pub use steps::plain::{ADD_PLAIN_SLIDE, Extent, new_plain_slide};

/// Why a draft cannot be saved.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum SaveError {
    /// A text field of a challenge is invalid.
    #[error(transparent)]
    Challenge(#[from] challenge::ChallengeError),
    /// A lesson or a slide deck is invalid.
    #[error(transparent)]
    Content(#[from] steps::ContentError),
    /// The file breaks the rules of its format.
    #[error(transparent)]
    Document(#[from] DocumentError),
}

/// Validates a draft, and returns the JSON text to save. An error names the invalid field as the editor labels it.
pub fn saved(draft: &Draft) -> Result<String, SaveError> {
    match draft.kind {
        Kind::Challenge => challenge::check_texts(draft)?,
        Kind::Lesson => steps::texts::check_lesson(&draft.file)?,
        Kind::Slides => steps::texts::check_deck(&draft.file)?,
        Kind::Course => {}
    }
    Ok(draft.text()?)
}
