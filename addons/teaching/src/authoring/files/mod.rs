//! Typed views of the JSON files that lecturers edit: lessons, slide decks, challenges and practice sets.
//!
//! Each struct lists only the fields that the editors need, and is read and written through [`Fields`]. New fields are
//! written in declaration order. `docs/file-formats.md` documents the formats.

mod fields;

pub use fields::Fields;

use serde::{Deserialize, Serialize};
use serde_json::Value;

/// The fields that identify a file, a slide or a scenario.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Header {
    pub id: Option<String>,
    pub title: String,
    pub caption: String,
    /// Whether this is a students' copy, which has no solution.
    pub handout: bool,
    pub protocol: Option<String>,
    pub variant: Option<String>,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub struct LessonFile {
    pub minutes: usize,
    /// Each one is a [`StepFile`].
    pub steps: Vec<Value>,
    /// The takeaways at the end of the lesson.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub remember: Vec<Value>,
}

/// A step of a lesson.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub struct StepFile {
    pub text: String,
    pub scenario: Option<Value>,
    pub opens_at_ms: Value,
    /// The question, if the step has one.
    pub ask: Option<String>,
    /// Empty unless the answer is one of several choices.
    #[serde(rename = "answer")]
    pub choices: Vec<WithText>,
    /// The feedback on an answer, keyed by outcome, such as `right` or `wrong`.
    pub reveal: serde_json::Map<String, Value>,
    pub tasks: Vec<WithText>,
    pub hints: Vec<String>,
    /// States from which the tasks can no longer be completed.
    pub dead_ends: Vec<WithText>,
    pub challenges: Option<Value>,
    pub practice: Option<Value>,
}

impl StepFile {
    /// Returns whether the step only links to challenges or practice questions. Such a step needs no run.
    pub(crate) fn links_to_exercises(&self) -> bool {
        self.challenges.is_some() || self.practice.is_some()
    }
}

/// A choice, a task or a dead end.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub struct WithText {
    pub text: String,
}

/// An entry of a deck. Only a slide with a caption has these fields.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub struct SlideFile {
    pub caption: Option<String>,
    /// The slide's run, encoded as a link.
    pub link: Option<String>,
    /// Each one is a `StopFile`.
    pub stops: Vec<Value>,
    pub text: Option<String>,
}

/// The fields of a slide that shows definitions or a table instead of a run.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct PlainFile {
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub definitions: Vec<Value>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub table: Vec<Vec<String>>,
}

/// A beat (a narrated step of a run) at which a slide pauses.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct StopFile {
    /// The number of events up to the end of the beat.
    pub event: u32,
    /// The beat's number, from 1, among those that end at that event.
    pub beat: u8,
}

impl Default for StopFile {
    fn default() -> StopFile {
        StopFile { event: 0, beat: 1 }
    }
}

/// A puzzle in which students steer a run to a goal.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub struct ChallengeFile {
    pub title: String,
    pub mission: String,
    /// The explanation that students read after winning.
    pub after: String,
    /// The choices for the question of which rule a broken protocol omits. The first is right.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub rules: Vec<String>,
    pub scenario: Value,
    /// The allowed kinds of move, such as `crash`.
    pub allow: Option<Vec<String>>,
    pub solution: Value,
    pub goal: Value,
    /// The [`Limits`].
    pub limits: Value,
    pub hint: Option<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub hints: Vec<String>,
    /// Whether each student gets an instance with its own seed, or the number of such instances.
    pub personal: Value,
    /// The search bounds of a challenge that is won by claiming that its goal is unreachable.
    pub impossible: Value,
    /// The reasons offered for that claim. The first is right.
    pub why: Value,
    /// A second run, which one node must be unable to distinguish from the student's.
    pub twin: Value,
    pub dead_ends: Value,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Limits {
    pub interventions: Option<u16>,
}

/// The state of the challenge editor that is not written to the saved file.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct ChallengeNotes {
    #[serde(rename = "gives hints")]
    pub gives_hints: bool,
    /// The link of the lecturer's run.
    pub run: Option<String>,
    /// The number of events in that run before students take control.
    pub takeover: Option<u32>,
    /// A property that the lecturer's run violates and the solution does not.
    #[serde(rename = "not repeated")]
    pub not_repeated: Option<String>,
    /// The lecturer's own texts that have been kept across a change of the rules.
    #[serde(rename = "kept texts", skip_serializing_if = "Vec::is_empty")]
    pub kept_texts: Vec<KeptText>,
}

/// A text of a challenge, and the rules at the time when it was written.
#[derive(Serialize, Deserialize)]
pub(super) struct KeptText {
    /// The key of the text's field in the file.
    pub field: String,
    pub text: String,
    pub written_for: Value,
}

/// A practice set.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub struct SetFile {
    pub title: String,
    /// Each element is the name of a question kind, or an object with `kind` and `count`.
    pub questions: Vec<Value>,
    /// The number of right answers needed to pass.
    pub pass: Option<u64>,
    pub student_id: Option<String>,
}

/// Returns the steps of a lesson.
pub fn steps(lesson: &Value) -> &[Value] {
    lesson["steps"].as_array().map_or(&[], Vec::as_slice)
}

/// Returns the entries of a deck.
pub fn slides(deck: &Value) -> &[Value] {
    deck["scenarios"].as_array().map_or(&[], Vec::as_slice)
}
