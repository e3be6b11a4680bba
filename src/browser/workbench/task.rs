//! Loads what the visitor works on: an exercise or a template of the playground, or a lecturer's by address or from a file.

use super::catalogue::{CATALOGUE, Listed};
use super::drafts::Work;
use super::words;
use crate::courses;
use consensus_workbench::Exercise;

/// The beginning of the key of an exercise that was opened as a file.
const OPENED: &str = "file:";

impl Listed {
    /// Loads its file. An error is one sentence.
    pub async fn load(&self) -> Result<String, String> {
        courses::fetch(&format!("exercises/{}", self.file)).await
    }
}

/// What the visitor works on.
#[derive(Default)]
pub struct Task {
    /// Its name in the address and in the browser's storage. It is empty for free work.
    pub key: String,
    /// Free work has none.
    pub exercise: Option<Exercise>,
    pub starter: String,
    /// Whether it comes with the playground. Only then may its starter run unasked.
    pub ours: bool,
}

impl Task {
    /// Loads the task of a key. Free work starts from the first template. An error is one sentence.
    pub async fn load(key: &str) -> Result<Task, String> {
        if key.is_empty() {
            return Ok(Task { starter: CATALOGUE.templates[0].load().await?, ours: true, ..Task::default() });
        }
        let listed = CATALOGUE.exercises.iter().find(|listed| listed.id == key);
        let bytes = match (listed, key.starts_with(OPENED)) {
            (Some(listed), _) => listed.load().await?.into_bytes(),
            (_, true) => {
                Work::of(key).file.ok_or_else(|| words::no_exercise(key))?.chars().map(|letter| letter as u8).collect()
            }
            _ if key.starts_with(courses::IN_COURSE) => courses::exercise(key).await?.into_bytes(),
            _ if key.contains(['.', '/']) => {
                courses::fetch(key).await.map_err(|_| words::not_loaded(key))?.into_bytes()
            }
            _ => return Err(words::no_exercise(key)),
        };
        let exercise = Exercise::from_json(bytes)?;
        let starter = exercise.starter.clone();
        Ok(Task { key: key.to_owned(), exercise: Some(exercise), starter, ours: listed.is_some() })
    }

    /// Keeps the file of an exercise, so that a reload finds it, and returns its key. An error is one sentence.
    pub fn store(bytes: &[u8]) -> Result<String, String> {
        let key = format!("{OPENED}{}", Exercise::from_json(bytes)?.id);
        Work::update(&key, |work| work.file = Some(bytes.iter().copied().map(char::from).collect()));
        Ok(key)
    }

    /// Returns the shipped exercise that follows this one.
    pub fn next(&self) -> Option<&'static Listed> {
        CATALOGUE.exercises.iter().skip_while(|listed| listed.id != self.key).nth(1)
    }

    /// Returns whether this code may run without the visitor's consent.
    pub fn trusts(&self, code: &str) -> bool {
        self.ours && code == self.starter || super::drafts::is_own(&self.key, code)
    }
}
