//! Making lessons and slides: the dialogs that add a step or a slide from the run, and the two editors.

mod adding;
mod lesson;
mod list;
mod slides;

pub use adding::{added, ask, buttons};
pub use lesson::editor as lesson_editor;
pub use slides::editor as slides_editor;
