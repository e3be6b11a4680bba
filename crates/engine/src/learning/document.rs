//! Reads a JSON file of any kind that has to do with lessons. Its fields show its kind.

use super::{AN_ID, Challenge, Collection, Lesson, id, value};
use consensus_simulation::scenario::fields::{Object, array, unexpected};
use consensus_simulation::scenario::json::Path;
use serde_json::Value;

/// The fields of saved progress. Only the page reads those after the first two.
const PROGRESS: &[&str] = &["lessons", "challenges", "stops", "passed", "answers", "mistakes", "test"];

/// The fields that mark a collection only if the file also has a version or a title.
const LISTS: &[&str] = &["challenges", "lessons", "practice", "exercises", "decks"];

/// The content of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Document {
    /// A lesson.
    Lesson(Box<Lesson>),
    /// A challenge.
    Challenge(Box<Challenge>),
    /// A collection.
    Collection(Collection),
    /// A learner's progress.
    Progress(Progress),
}

/// The lessons and challenges that a learner has completed, as the page saves them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Progress {
    /// The ids of the finished lessons.
    pub lessons: Vec<String>,
    /// The ids of the solved challenges.
    pub challenges: Vec<String>,
}

impl Document {
    /// Reads a file. The error is one sentence about the kind of file that it appears to be.
    pub fn from_json(text: &str) -> Result<Document, String> {
        let json = value(text)?;
        let has = |fields: &[&str]| fields.iter().any(|field| json.get(field).is_some());
        if has(&["mission", "goal", "allow"]) {
            Challenge::from_json(text).map(|challenge| Document::Challenge(Box::new(challenge)))
        } else if has(&["steps", "minutes"]) {
            Lesson::from_json(text).map(|lesson| Document::Lesson(Box::new(lesson)))
        } else if has(&["starter"]) {
            Err(super::EXERCISE.to_owned())
        } else if has(&["protocol"]) {
            Err("the file is a scenario, not a lesson, a challenge or a collection".to_owned())
        } else if has(&["groups", "scenarios"]) || has(&["version", "title"]) && has(LISTS) {
            Collection::from_json(text).map(Document::Collection)
        } else if has(&["lessons", "challenges"]) {
            Progress::read(&json).map(Document::Progress)
        } else {
            Err("the file is not a lesson, a challenge, a collection or saved progress".to_owned())
        }
    }
}

impl Progress {
    fn read(json: &Value) -> Result<Progress, String> {
        let root = Path::Root("the progress");
        let object = Object::open(json, &root, "saved progress", PROGRESS)?;
        let ids = |field| -> Result<Vec<String>, String> {
            let Some(json) = object.get(field) else { return Ok(Vec::new()) };
            let path = object.path_of(field);
            let read = |(at, json)| id(json).ok_or_else(|| unexpected(&Path::Index(&path, at), AN_ID, json));
            array(json, &path, "an array of ids")?.iter().enumerate().map(read).collect()
        };
        Ok(Progress { lessons: ids("lessons")?, challenges: ids("challenges")? })
    }
}
