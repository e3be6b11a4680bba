//! The kinds of practice question that a lesson can name, and sets of them as homework. `docs/file-formats.md` describes both.

use super::{AN_ID, elements, id, student_id, text, versioned};
use consensus_simulation::scenario::fields::{Object, list, unexpected};
use consensus_simulation::scenario::json::{Path, is_word};
use serde_json::{Value, json};

/// The id of each kind. A new one goes to the end, because released tests draw from the first ones.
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

/// The greatest number of questions in a set.
pub const MOST_QUESTIONS: usize = 50;

const FIELDS: &[&str] = &["$schema", "version", "id", "title", "questions", "pass", "student_id"];

/// Practice questions as homework. The set names their kinds, and each student gets other questions.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PracticeSet {
    /// Its name, which stays the same for ever. The questions depend on it.
    pub id: String,
    /// The title.
    pub title: String,
    /// The kind of each question, one of [`KINDS`].
    pub questions: Vec<&'static str>,
    /// The number of right answers with which the set is met.
    pub pass: usize,
    /// The ID that students are asked for, such as "student number".
    pub student_id: Option<String>,
}

impl PracticeSet {
    /// Returns whether the content of a file is meant as a set.
    pub fn resembles(json: &Value) -> bool {
        json.get("questions").is_some()
    }

    /// Reads a set. The error is one sentence that begins with the field's path.
    pub fn read(json: &Value) -> Result<PracticeSet, String> {
        let object = versioned(json, &Path::Root("the practice set"))?;
        object.check(FIELDS, || format!("unknown field; a practice set has {}", list(FIELDS)))?;
        let questions = elements(&object, "questions", "an array of kinds of question", questions)?.concat();
        let count = questions.len();
        if count > MOST_QUESTIONS {
            return Err(object.says("questions", format!("expected at most {MOST_QUESTIONS}, found {count}")));
        }
        let (id, title) = (object.required("id", AN_ID, id)?, text(&object, "title", 60)?);
        let pass = object.integer("pass", "a number of right answers", 1, count as u64)?;
        let pass = pass.map_or(count, |pass| pass as usize);
        Ok(PracticeSet { id, title, questions, pass, student_id: student_id(&object)? })
    }

    /// Returns the content of its file.
    pub fn to_value(&self) -> Value {
        let mut json =
            json!({"version": 1, "id": self.id, "title": self.title, "questions": self.questions, "pass": self.pass});
        if let Some(asked) = &self.student_id {
            json["student_id"] = asked.as_str().into();
        }
        json
    }
}

/// Reads a kind, or an object with a `kind` and a `count`.
fn questions(json: &Value, path: &Path<'_>) -> Result<Vec<&'static str>, String> {
    let kind = |json: &Value| KINDS.iter().copied().find(|kind| is_word(json, kind));
    let expected = format!("one of {}", list(KINDS));
    if !json.is_object() {
        return kind(json).map(|kind| vec![kind]).ok_or_else(|| unexpected(path, expected, json));
    }
    let object = Object::open(json, path, "a group of questions", &["kind", "count"])?;
    let count = object.integer("count", "a number", 1, MOST_QUESTIONS as u64)?.unwrap_or(1);
    Ok(vec![object.required("kind", expected, kind)?; count as usize])
}
