//! The errors of opening a task in the workbench.

use crate::browser::library::courses::LoadError;
use crate::browser::platform::files::JavaScriptError;
use consensus_workbench::ExerciseError;

/// The reason why an exercise, or the editor for it, could not be loaded.
#[derive(Debug, thiserror::Error)]
pub(crate) enum TaskError {
    #[error("This browser knows no exercise “{key}”. Choose one under Exercises, or open its file there.")]
    UnknownExercise { key: String },
    #[error("“{url}” could not be loaded. Check the address: the file must be on the same site as the playground.")]
    Fetch { url: String, source: LoadError },
    #[error(transparent)]
    Editor(#[from] JavaScriptError),
    #[error(transparent)]
    Load(#[from] LoadError),
    #[error(transparent)]
    Exercise(#[from] ExerciseError),
}
