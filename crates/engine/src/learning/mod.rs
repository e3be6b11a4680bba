//! Lessons, challenges and collections: JSON files that a lecturer writes without Rust, and the grader.
//!
//! - [`challenge`]: a mission, the interventions that are allowed, and a goal.
//! - [`lesson`]: steps with a question, tasks or challenges.
//! - `class`: the submissions of a class.
//! - [`collection`]: lessons and challenges in groups.
//! - [`deck`]: the scenarios of a collection, as slides.
//! - [`document`]: a file of any of these kinds, or a learner's progress.
//! - [`grade`](mod@grade): whether a recording meets a challenge.
//! - `help`: hints and dead ends.
//! - `personal`: the instances of a challenge, one for each student.
//! - [`practice`]: the kinds of practice question, and sets of them.
//! - `rescue`: the last moment at which a challenge could still be won.
//! - `solution`: plays the steps of a reference solution as a person would.
//! - `stamp`: the title and the version of a challenge, in a link that is handed in.
//!
//! `docs/file-formats.md` describes the files. Each error is one sentence that begins with the path of the field.

pub mod challenge;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod claim;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod class;
pub mod collection;
pub mod deck;
pub mod document;
pub mod grade;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod help;
pub mod lesson;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod personal;
pub mod practice;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod rescue;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod solution;
mod stamp;

/// What the playground's other crates need. It is not offered to programs, and can change in any release.
#[doc(hidden)]
pub mod internal {
    pub use super::deck::file::{DeckEntry, DeckFile, Slide};
    pub use super::deck::plain::{Definition, PlainSlide};
    pub use super::stamp::Stamp;
}

pub use challenge::Challenge;
pub use collection::Collection;
pub use deck::Deck;
pub use document::Document;
pub use grade::{Grade, Reason, grade};
pub use lesson::Lesson;

use consensus_simulation::scenario::fields::{Object, array, unexpected};
use consensus_simulation::scenario::json::{Path, unsigned};
use consensus_simulation::scenario::{Condition, Scenario, bounds, json, library, parse};
use serde_json::Value;

/// The sentence on a programming exercise, which the engine cannot read.
const EXERCISE: &str = "the file is an exercise in JavaScript; open it in the playground's workbench, or grade it under \
    Node with the command of the npm package consensus-playground";

/// Reads the text of a file.
fn value(text: &str) -> Result<Value, String> {
    consensus_simulation::input::check_size(text.len() as u64, bounds::FILE_BYTES)?;
    json::parse(text.as_bytes())
}

/// Returns the object of a file, after a check of its version. That comes first: a file of a later version may have fields that
/// this version does not know.
fn versioned<'a>(json: &'a Value, root: &'a Path<'a>) -> Result<Object<'a>, String> {
    let object = Object::raw(json, root)?;
    if object.get("starter").is_some() {
        return Err(EXERCISE.to_owned());
    }
    object.required("version", "1, the version of the format", |json| unsigned(json, 1, 1))?;
    object.given("$schema", "a string", Value::as_str)?;
    Ok(object)
}

/// Reads a text for people.
fn text(object: &Object<'_>, name: &str, most: usize) -> Result<String, String> {
    sentence(
        object.required(name, format_args!("a string of 1 to {most} characters"), Some)?,
        &object.path_of(name),
        most,
    )
}

/// Reads a text for people that is an element of an array.
fn sentence(json: &Value, path: &Path<'_>, most: usize) -> Result<String, String> {
    let text = json.as_str().filter(|text| (1..=most).contains(&text.chars().count()));
    text.map(str::to_owned).ok_or_else(|| unexpected(path, format_args!("a string of 1 to {most} characters"), json))
}

/// Reads the field `student_id`, which names the ID that students are asked for. An empty text names none.
fn student_id(object: &Object<'_>) -> Result<Option<String>, String> {
    let is_given =
        object.get("student_id").is_some_and(|json| json.as_str().is_none_or(|text| !text.trim().is_empty()));
    is_given.then(|| text(object, "student_id", 60)).transpose()
}

/// Reads the name of a lesson or a challenge, which is also the name of its file.
fn id(json: &Value) -> Option<String> {
    let allowed = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    json.as_str().filter(|id| (1..=60).contains(&id.len()) && id.bytes().all(allowed)).map(str::to_owned)
}

const AN_ID: &str = "a name of lowercase letters, digits and hyphens";

/// Reads the field `name`, an array of at least one element.
fn elements<T>(
    object: &Object<'_>,
    name: &str,
    expected: &str,
    mut read: impl FnMut(&Value, &Path<'_>) -> Result<T, String>,
) -> Result<Vec<T>, String> {
    let json = object.required(name, expected, Some)?;
    let path = object.path_of(name);
    let items = array(json, &path, expected)?;
    if items.is_empty() {
        return Err(format!("{path}: expected {expected}, found none"));
    }
    (0..).zip(items).map(|(at, item)| read(item, &Path::Index(&path, at))).collect()
}

/// Reads the field `name` as [`elements`] does. A missing field has no elements.
fn optional_elements<T>(
    object: &Object<'_>,
    name: &str,
    expected: &str,
    read: impl FnMut(&Value, &Path<'_>) -> Result<T, String>,
) -> Result<Vec<T>, String> {
    if object.get(name).is_none() { Ok(Vec::new()) } else { elements(object, name, expected, read) }
}

/// Reads the field `scenario`: the name of a scenario that comes with the playground, or a scenario.
fn scenario(object: &Object<'_>) -> Result<Option<Scenario>, String> {
    let Some(json) = object.get("scenario") else { return Ok(None) };
    let read = match json.as_str() {
        Some(name) => match library::find(name) {
            Some(shipped) => shipped.scenario(),
            None => Err(format!("no scenario of the playground is called {name:?}")),
        },
        None => parse::scenario(json),
    };
    read.map(Some).map_err(|sentence| object.says("scenario", sentence))
}

/// Reads the field `name`, a condition on a run with this number of nodes.
fn read_condition(object: &Object<'_>, name: &str, nodes: u8) -> Result<Condition, String> {
    consensus_simulation::scenario::condition::read(
        object.required(name, "a condition", Some)?,
        &object.path_of(name),
        nodes,
    )
}
