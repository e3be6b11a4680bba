//! Reads an exercise: a lecturer's JSON file with a programming task, starter code, tests and a *contract*, which
//! states the problem to solve and the properties that a solution must satisfy.

use crate::description::read_names;
use crate::error::ExerciseError;
use crate::interpreter::failure;
use crate::plan::Plan;
use crate::program::{self, Loaded};
use crate::{limits, stages};
use consensus_protocols::erased::program::{ProgramFailure, Source};
use consensus_simulation::input;
use consensus_simulation::scenario::bounds;
use consensus_simulation::scenario::fields::Object;
use consensus_simulation::scenario::json::{self, Path, unsigned};
use serde_json::{Map, Value, json};

const FIELDS: &[&str] = &[
    "$schema", "version", "id", "title", "task", "starter", "hints", "contract", "timers", "messages", "scenario",
    "runs", "random", "searches", "walks", "events", "work",
];
const MAX_ID_CHARS: usize = 60;

/// An exercise. `docs/file-formats.md` describes its file.
#[derive(Clone)]
#[non_exhaustive]
pub struct Exercise {
    /// A name of lowercase letters, digits and hyphens.
    pub id: String,
    /// The title shown to students.
    pub title: String,
    /// What the student has to do.
    pub task: String,
    /// The code that the student starts from.
    pub starter: String,
    /// Hints, from the least to the most revealing.
    pub hints: Vec<String>,
    /// A program whose handlers do nothing. It carries the contract and the required timer and message names.
    stub: Loaded,
    pub(crate) json: Value,
}

impl Exercise {
    /// Reads the file of an exercise. An error message starts with the path of the invalid field.
    pub fn from_json(text: impl AsRef<[u8]>) -> Result<Exercise, ExerciseError> {
        Exercise::read(text.as_ref())
    }

    fn read(text: &[u8]) -> Result<Exercise, ExerciseError> {
        input::check_size(text.len() as u64, bounds::FILE_BYTES)?;
        let json = json::parse(text)?;
        let root = Path::Root("the exercise");
        Object::raw(&json, &root)?.required("version", "1, the version of the format", |json| unsigned(json, 1, 1))?;
        let object = Object::open(&json, &root, "an exercise", FIELDS)?;
        let is_id = |id: &&str| {
            (1..=MAX_ID_CHARS).contains(&id.len())
                && id.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'))
        };
        let id = object
            .required("id", "a name of lowercase letters, digits and hyphens", |json| json.as_str().filter(is_id))?;
        let title = object.required("title", "a string of 1 to 200 characters", |json| {
            json.as_str().filter(|title| (1..=bounds::TITLE_CHARS).contains(&title.chars().count()))
        })?;
        let lines = |field| object.required(field, "a string, or an array of its lines", text_or_lines);
        let messages = read_names(&object, "messages", limits::MESSAGE_KINDS)?;
        // Every message kind needs a purpose. The stub sends nothing, so any purpose will do.
        let messages: Map<String, Value> = messages.into_iter().map(|name| (name.to_owned(), "store".into())).collect();
        let declared = json!({ "timers": read_names(&object, "timers", limits::TIMERS)?, "messages": messages });
        let exercise = Exercise {
            id: id.to_owned(),
            title: title.to_owned(),
            task: lines("task")?,
            starter: lines("starter")?,
            hints: object.optional("hints", "an array of strings", strings)?.unwrap_or_default(),
            stub: program::stub(declared, object.required("contract", "an object with a problem", Some)?)?,
            json: json.clone(),
        };
        // Reject an exercise whose runs are passed even by the stub, which does nothing.
        if stages::passes_runs(Plan::read(&json, exercise.stub)?) {
            return Err(ExerciseError::RequiresNothing);
        }
        Ok(exercise)
    }

    /// Loads `code` with the exercise's contract in place of its own. Fails if it lacks a required timer
    /// or message kind.
    pub fn load(&self, code: &str) -> Result<Loaded, ProgramFailure> {
        let loaded = program::load(&Source::new(code.to_owned(), self.json.get("contract").cloned()))?;
        let required = self.stub.to_json();
        let declared = loaded.to_json();
        for field in ["timers", "messages"] {
            let is_missing = |name: &&Value| !declared[field].as_array().is_some_and(|names| names.contains(name));
            if let Some(name) = required[field].as_array().into_iter().flatten().find(is_missing) {
                return Err(failure(format!("the exercise needs {name} among the {field} of the protocol")));
            }
        }
        Ok(loaded)
    }

    /// Returns `{id, title, task, starter, hints, problem, promises}`.
    pub fn to_json(&self) -> Value {
        let contract = self.stub.to_json();
        json!({
            "id": self.id, "title": self.title, "task": self.task, "starter": self.starter, "hints": self.hints,
            "problem": contract["problem"], "promises": contract["promises"],
        })
    }
}

/// Loads `code` with the contract of `exercise`, or with its own contract if there is no exercise.
pub(crate) fn load(code: &str, exercise: Option<&Exercise>) -> Result<Loaded, ProgramFailure> {
    match exercise {
        Some(exercise) => exercise.load(code),
        None => program::load(&Source::new(code.to_owned(), None)),
    }
}

fn strings(json: &Value) -> Option<Vec<String>> {
    json.as_array()?.iter().map(|line| line.as_str().map(str::to_owned)).collect()
}

fn text_or_lines(json: &Value) -> Option<String> {
    json.as_str().map(str::to_owned).or_else(|| Some(strings(json)?.join("\n")))
}
