//! Edits the JSON of a practice set: an assignment that lists how many generated questions of each kind to answer.

use super::words;
use crate::authoring::{Fields, SetFile};
use indexmap::IndexMap;
use serde_json::{Value, json};

/// Returns an empty set whose id contains `number`. The id determines which questions each student gets.
pub fn new_set(number: u64) -> Value {
    json!({"version": 1, "id": format!("set-{number}"), "title": words::NEW_SET, "questions": []})
}

/// Returns the kinds of question in a set, each with its number of questions.
pub fn count_questions(set: &Value) -> Vec<(String, u64)> {
    let mut counts = IndexMap::new();
    for item in SetFile::read(set).questions {
        let Some(kind) = item.as_str().or(item["kind"].as_str()) else { continue };
        let count = item["count"].as_u64().unwrap_or(1);
        *counts.entry(kind.to_owned()).or_default() += count;
    }
    counts.into_iter().collect()
}

/// Sets the number of questions of a kind. Removes the pass mark if it exceeds the new total.
pub fn set_count(set: &mut Value, kind: &str, count: u64) {
    let mut counts: IndexMap<_, _> = count_questions(set).into_iter().collect();
    counts.insert(kind.to_owned(), count);
    counts.retain(|_, count| *count > 0);
    let total: u64 = counts.values().sum();
    SetFile::edit(set, |set| {
        set.questions = counts.into_iter().map(|(kind, count)| json!({"kind": kind, "count": count})).collect();
        set.pass.take_if(|pass| *pass > total);
    });
}
