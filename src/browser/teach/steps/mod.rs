//! Authoring of lessons and slide decks: an editor for each, and dialogs that add a step or slide from the current run.

mod adding;
mod lesson;
mod list;
mod slides;
pub(crate) mod stops;

pub(crate) use adding::{added, ask, buttons};
pub(crate) use lesson::editor as lesson_editor;
pub(crate) use slides::editor as slides_editor;
