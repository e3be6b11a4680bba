//! UI text that all editors share, for listing, saving and previewing a lecturer's drafts of teaching material.

use super::Kind;

pub(crate) const UNTITLED: &str = "Untitled";
pub const UNDO: &str = "Undo";
pub const REDO: &str = "Redo";
pub const SAVE: &str = "Save your copy";
pub const SAVE_NOTE: &str = "A file with all solutions, which you can open here again.";
pub const REMOVE: &str = "Remove";
pub const RESTORE: &str = "Bring it back";
pub const KEPT: &str = "This browser keeps the draft.";
pub const MAY_BE_DELETED: &str = "This browser may delete the draft. Save your copy to keep it.";
pub const NOT_KEPT: &str = "This browser cannot keep the draft. Save your copy before you leave.";
pub const NO_DRAFT: &str = "This browser does not have this draft. Open its file under Teach.";
pub(crate) const HANDOUT: &str =
    "This is a students’ copy, which has no solution. Open your own copy of the challenge to edit it.";
pub(crate) const NO_EDITOR: &str = "Only a challenge, a lesson, slides or a course can be edited here.";

/// The label of the lecturer's toolbar.
pub const BAR: &str = "Make something from this run";
pub const CLOSE_BAR: &str = "Close the lecturer’s tools";
pub const AS_STUDENT: &str = "This is what your students see.";
pub const BACK_TO_EDITOR: &str = "Back to the editor";

pub fn kind(kind: Kind) -> &'static str {
    match kind {
        Kind::Challenge => "Challenge",
        Kind::Lesson => "Lesson",
        Kind::Slides => "Slides",
        Kind::Course => "Course",
    }
}

pub fn removed(title: &str) -> String {
    format!("Removed: {title}.")
}

/// Returns the character counter of a text field.
pub fn characters(used: usize, max: usize) -> String {
    format!("{used} of {max} characters")
}
