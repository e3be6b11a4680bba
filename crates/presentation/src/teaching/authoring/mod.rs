//! The logic of the editors in which a lecturer creates challenges, lessons, slide decks and courses. Each editor works
//! on a [`Draft`], a JSON file in a documented format.

pub mod challenge;
mod draft;
mod files;
mod history;
pub mod steps;
pub mod words;

pub use draft::{Draft, Kind};
pub use history::History;

/// Items for the playground's web page. They are not part of the supported API, and can change in any release.
#[doc(hidden)]
pub mod internal {
    pub use super::files::{
        ChallengeFile, Fields, Header, LessonFile, Limits, SetFile, SlideFile, StepFile, StopFile, WithText,
    };
    pub use super::steps::plain::{ADD_PLAIN_SLIDE, Extent, new_plain_slide};
}

/// Validates a draft, and returns the JSON text to save. An error names the invalid field as the editor labels it.
pub fn saved(draft: &Draft) -> Result<String, String> {
    let mistake = match draft.kind {
        Kind::Challenge => challenge::text_fault(draft),
        Kind::Lesson => steps::texts::lesson_mistake(&draft.file),
        Kind::Slides => steps::texts::deck_mistake(&draft.file),
        Kind::Course => None,
    };
    mistake.map_or_else(|| draft.text(), Err)
}
