//! Loads a *task* for the protocol editor: a programming exercise, or a template for writing a protocol freely.
//!
//! An exercise is built in, or comes from a local file, a lecturer's course or a URL. Errors are messages for the user.

use super::error::TaskError;
use crate::browser::library::courses::{self, LoadError};
use crate::browser::library::exercises::{CATALOGUE, CatalogueEntry};
use crate::browser::library::saved_code::{self, Work};
use consensus_workbench::{Exercise, ExerciseError};

/// The key prefix of an exercise that was opened from a local file.
const LOCAL_FILE_PREFIX: &str = "file:";

impl CatalogueEntry {
    /// Fetches the file of this built-in exercise or template.
    pub(crate) async fn load(&self) -> Result<String, LoadError> {
        courses::fetch(&format!("exercises/{}", self.file)).await
    }
}

/// The starter code, and the exercise that it belongs to, if any.
#[derive(Default)]
pub(crate) struct Task {
    /// Identifies the task in the URL and in the browser's storage. Empty if there is no exercise.
    pub key: String,
    pub exercise: Option<Exercise>,
    /// The code that the editor starts with.
    pub starter: String,
    /// Whether the task is built in. Only then may its starter code run without the visitor's consent.
    pub is_built_in: bool,
}

impl Task {
    /// Loads the task with this key. The empty key gives the first template, without an exercise.
    pub(crate) async fn load(key: &str) -> Result<Task, TaskError> {
        if key.is_empty() {
            return Ok(Task { starter: CATALOGUE.templates[0].load().await?, is_built_in: true, ..Task::default() });
        }
        let unknown = || TaskError::UnknownExercise { key: key.to_owned() };
        let entry = CATALOGUE.exercises.iter().find(|entry| entry.id == key);
        let bytes = if let Some(entry) = entry {
            entry.load().await?.into_bytes()
        } else if key.starts_with(LOCAL_FILE_PREFIX) {
            let stored = Work::of(key).file.ok_or_else(unknown)?;
            // `store` wrote one character per byte.
            stored.chars().map(|character| character as u8).collect()
        } else if key.starts_with(courses::IN_COURSE) {
            courses::exercise(key).await?.ok_or_else(unknown)?.into_bytes()
        } else if key.contains(['.', '/']) {
            // The key is a URL.
            courses::fetch(key).await.map_err(|source| TaskError::Fetch { url: key.to_owned(), source })?.into_bytes()
        } else {
            return Err(unknown());
        };
        let exercise = Exercise::from_json(bytes)?;
        let starter = exercise.starter.clone();
        Ok(Task { key: key.to_owned(), exercise: Some(exercise), starter, is_built_in: entry.is_some() })
    }

    /// Saves an exercise file in the browser, so that it survives a reload, and returns its key.
    pub(crate) fn store(bytes: &[u8]) -> Result<String, ExerciseError> {
        let key = format!("{LOCAL_FILE_PREFIX}{}", Exercise::from_json(bytes)?.id);
        Work::update(&key, |work| work.file = Some(bytes.iter().copied().map(char::from).collect()));
        Ok(key)
    }

    /// Returns the built-in exercise that follows this one.
    pub(crate) fn next(&self) -> Option<&'static CatalogueEntry> {
        CATALOGUE.exercises.iter().skip_while(|entry| entry.id != self.key).nth(1)
    }

    /// Returns whether this code may run without the visitor's consent.
    pub(crate) fn trusts(&self, code: &str) -> bool {
        (self.is_built_in && code == self.starter) || saved_code::is_own(&self.key, code)
    }
}
