//! Lists the kinds of generated practice questions, and reads and writes practice sets, which assign such questions as
//! homework. `docs/file-formats.md` describes the format.

use super::error::DocumentError;
use super::{EXPECTED_ID, MAX_TITLE_CHARS, open_versioned, parse_id, read_array, read_student_id, read_text};
use consensus_simulation::scenario::fields::{FieldError, Object, list};
use consensus_simulation::scenario::json::{Path, is_word};
use serde_json::{Value, json};

/// The ID of each kind of question. Append new kinds at the end: quizzes from earlier releases draw from a prefix of
/// this list.
pub const KINDS: &[&str] = &[
    "fifo-deliver",
    "causal-deliver",
    "broadcast-order",
    "linearizable",
    "raft-vote",
    "raft-append",
    "raft-commit",
    "raft-electable",
    "paxos-accept",
    "paxos-value",
    "paxos-chosen",
    "multi-paxos-slot",
    "zab-history",
    "vr-log",
    "floodset-round",
    "network-model",
    "quorum-group",
    "flp-valence",
    "ben-or-step",
    "lamport-deliver",
    "floodset-log-epoch",
    "ben-or-log-round",
    "pbft-votes",
    "raft-possible",
    "raft-safe",
];

/// The maximum number of questions in a set.
pub const MAX_QUESTIONS: usize = 50;

const FIELDS: &[&str] = &["$schema", "version", "id", "title", "questions", "pass", "student_id", "handout"];

/// Practice questions as homework. The set names their kinds, and each student gets different questions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PracticeSet {
    /// The permanent identifier. Changing it changes the generated questions.
    pub id: String,
    /// The title shown to students.
    pub title: String,
    /// The kind of each question, one of [`KINDS`].
    pub questions: Vec<&'static str>,
    /// The number of right answers needed to pass.
    pub pass: usize,
    /// The ID that students are asked for, such as "student number".
    pub student_id: Option<String>,
    /// Whether the set was read from a students' copy.
    pub handout: bool,
}

impl PracticeSet {
    /// Returns whether `json` looks like a practice set, without validating it.
    pub fn resembles(json: &Value) -> bool {
        json.get("questions").is_some()
    }

    /// Reads a set. The error is one sentence that begins with the field's path.
    pub fn read(json: &Value) -> Result<PracticeSet, DocumentError> {
        let object = open_versioned(json, &Path::Root("the practice set"))?;
        object.check("a practice set", FIELDS)?;
        let questions =
            read_array(&object, "questions", "an array of kinds of question", read_question_group)?.concat();
        let count = questions.len();
        if count > MAX_QUESTIONS {
            return Err(object.invalid("questions", format_args!("at most {MAX_QUESTIONS}"), count).into());
        }
        let id = object.required("id", EXPECTED_ID, parse_id)?;
        let title = read_text(&object, "title", MAX_TITLE_CHARS)?;
        let pass = object.integer("pass", "a number of right answers", 1, count as u64)?;
        let pass = pass.map_or(count, |pass| pass as usize);
        let handout = object.optional("handout", "true or false", Value::as_bool)?.unwrap_or(false);
        Ok(PracticeSet { id, title, questions, pass, student_id: read_student_id(&object)?, handout })
    }

    /// Serialises the set in the format that [`PracticeSet::read`] accepts. Omits `handout`, which earlier
    /// releases reject in a link.
    pub fn to_value(&self) -> Value {
        let mut json =
            json!({"version": 1, "id": self.id, "title": self.title, "questions": self.questions, "pass": self.pass});
        if let Some(label) = &self.student_id {
            json["student_id"] = label.as_str().into();
        }
        json
    }
}

/// Reads a kind, or an object with a `kind` and a `count`, and returns the kind once per question.
fn read_question_group(json: &Value, path: &Path<'_>) -> Result<Vec<&'static str>, DocumentError> {
    let parse_kind = |json: &Value| KINDS.iter().copied().find(|kind| is_word(json, kind));
    let expected = format!("one of {}", list(KINDS));
    if !json.is_object() {
        let kind = parse_kind(json).ok_or_else(|| FieldError::unexpected(path, expected, json))?;
        return Ok(vec![kind]);
    }
    let object = Object::open(json, path, "a group of questions", &["kind", "count"])?;
    let count = object.integer("count", "a number", 1, MAX_QUESTIONS as u64)?.unwrap_or(1);
    Ok(vec![object.required("kind", expected, parse_kind)?; count as usize])
}
