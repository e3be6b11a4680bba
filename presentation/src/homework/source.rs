//! A lecturer's file: a challenge, a practice set, a lesson or a collection.

use super::words;
use consensus_engine::input;
use consensus_engine::learning::practice::PracticeSet;
use consensus_engine::learning::{Challenge, Document};
use consensus_engine::scenario::{bounds, json};
use serde_json::Value;
use std::rc::Rc;

/// Returns the text of a file that a collection names, by its path from the collection's folder. An error is one sentence.
pub type Load<'a> = &'a dyn Fn(&str) -> Result<String, String>;

/// What a class hands in links for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Assignment {
    Challenge(Rc<Challenge>),
    Practice(Rc<PracticeSet>),
}

impl Assignment {
    /// Returns the challenge, unless this is a practice set.
    pub fn challenge(&self) -> Option<&Rc<Challenge>> {
        match self {
            Assignment::Challenge(challenge) => Some(challenge),
            Assignment::Practice(_) => None,
        }
    }

    pub fn id(&self) -> &str {
        match self {
            Assignment::Challenge(challenge) => &challenge.id,
            Assignment::Practice(set) => &set.id,
        }
    }

    pub fn title(&self) -> &str {
        match self {
            Assignment::Challenge(challenge) => &challenge.title,
            Assignment::Practice(set) => &set.title,
        }
    }
}

/// A file that has been checked. A collection holds all that it names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Source {
    pub(super) json: Value,
    /// What can be marked, in the order of the file.
    pub assignments: Vec<Assignment>,
}

impl Source {
    /// Reads a file, and the files that it names. An error is one sentence.
    pub fn read(text: &str, load: Load<'_>) -> Result<Source, String> {
        input::check_size(text.len() as u64, bounds::FILE_BYTES)?;
        let mut json = json::parse(text.as_bytes())?;
        if PracticeSet::resembles(&json) {
            let assignments = vec![Assignment::Practice(Rc::new(PracticeSet::read(&json)?))];
            return Ok(Source { json, assignments });
        }
        let mut assignments = Vec::new();
        match Document::from_json(text)? {
            Document::Challenge(challenge) => assignments.push(Assignment::Challenge(challenge.into())),
            Document::Lesson(_) => {}
            Document::Progress(_) => return Err(words::PROGRESS.to_owned()),
            Document::Collection(_) => {
                for (path, item) in named(&mut json) {
                    let text = load(&path)?;
                    Document::from_json(&text).map_err(|sentence| format!("{path}: {sentence}"))?;
                    *item = json::parse(text.as_bytes())?;
                }
                for item in challenges(&mut json) {
                    assignments.push(Assignment::Challenge(Rc::new(Challenge::from_json(&item.to_string())?)));
                }
            }
        }
        Ok(Source { json, assignments })
    }

    /// Returns the paths for which [`Source::read`] will ask.
    pub fn named_files(text: &str) -> Vec<String> {
        let mut json = json::parse(text.as_bytes()).unwrap_or_default();
        named(&mut json).into_iter().map(|(path, _)| path).collect()
    }

    pub fn title(&self) -> &str {
        self.json["title"].as_str().unwrap_or_default()
    }

    /// Returns the id of the file. A collection has none.
    pub fn id(&self) -> Option<&str> {
        self.json["id"].as_str()
    }
}

/// Returns the challenges in a file: the file itself, or those of a collection.
pub(super) fn challenges(file: &mut Value) -> Vec<&mut Value> {
    if file.get("mission").is_some() { vec![file] } else { items(file.get_mut("challenges"), "challenges") }
}

/// Returns the items of a collection that stand for files, with their paths.
fn named(collection: &mut Value) -> Vec<(String, &mut Value)> {
    let mut named = Vec::new();
    for (field, groups) in collection.as_object_mut().into_iter().flatten() {
        let (list, folder) = match field.as_str() {
            "groups" => ("lessons", ""),
            "challenges" => ("challenges", "../challenges/"),
            _ => continue,
        };
        for item in items(Some(groups), list) {
            named.extend(item.as_str().map(|id| format!("{folder}{id}.json")).map(|path| (path, item)));
        }
    }
    named
}

/// Returns the elements of the field `list` in all groups.
fn items<'a>(groups: Option<&'a mut Value>, list: &str) -> Vec<&'a mut Value> {
    let groups = groups.and_then(Value::as_array_mut).into_iter().flatten();
    groups.filter_map(|group| group.get_mut(list)?.as_array_mut()).flatten().collect()
}
