//! Reads and writes a learner's progress as JSON. `docs/file-formats.md` describes the fields.

use super::self_test::{Item, QUESTIONS, Test};
use super::{Answer, DUE_AFTER, KEPT_ANSWERS, Mistake, Record, progress};
use crate::practice::Kind;
use serde_json::{Value, json};

impl Record {
    /// Parses a record from the browser's storage or from a progress file. Malformed elements are skipped.
    pub fn from_json(text: &str) -> Record {
        let json = consensus_simulation::scenario::json::parse(text.as_bytes()).unwrap_or_default();
        let elements = |field: &str| json[field].as_array().into_iter().flatten();
        let mut record = Record::default();
        for id in elements("lessons").filter_map(Value::as_str) {
            record.finish_lesson(id);
        }
        for id in elements("challenges").filter_map(Value::as_str) {
            record.solve_challenge(id);
        }
        for (id, pages) in elements("passed").filter_map(parse_passed_pages) {
            progress::pass(&mut record, id, &pages);
        }
        for (id, page) in elements("stops").filter_map(parse_stop) {
            record.visit(id, page);
        }
        for answer in elements("answers").filter_map(parse_answer) {
            if !record.has_answered(&answer.kind, answer.seed) && record.answer_count(&answer.kind) < KEPT_ANSWERS {
                record.answers.push(answer);
            }
        }
        for mistake in elements("mistakes").filter_map(parse_mistake) {
            record.mistakes.retain(|earlier| earlier.kind != mistake.kind);
            record.mistakes.push(mistake);
        }
        let items: Vec<Item> = elements("test").filter_map(parse_test_item).take(QUESTIONS).collect();
        if !items.is_empty() {
            record.test = Some(Test { items });
        }
        record
    }

    /// Serialises the record. Empty lists are omitted, except for `lessons` and `challenges`.
    pub fn to_json(&self) -> String {
        let items = self.test.iter().flat_map(|test| &test.items);
        let optional: [(&str, Vec<Value>); 5] = [
            ("stops", self.last_opened_pages.iter().map(|(id, page)| json!([id, page])).collect()),
            ("passed", self.passed.iter().map(|(id, pages)| json!([id, pages])).collect()),
            ("answers", self.answers.iter().map(|answer| json!([answer.kind, answer.seed, answer.right])).collect()),
            ("mistakes", self.mistakes.iter().map(|mistake| json!([mistake.kind, mistake.wait])).collect()),
            ("test", items.map(|item| json!([item.kind.id, item.seed, item.right, item.comes_back])).collect()),
        ];
        let mut json = json!({"lessons": self.lessons, "challenges": self.challenges});
        for (field, list) in optional.into_iter().filter(|(_, list)| !list.is_empty()) {
            json[field] = Value::Array(list);
        }
        json.to_string()
    }
}

/// Parses `[lesson id, last opened page]`.
fn parse_stop(json: &Value) -> Option<(&str, usize)> {
    Some((json[0].as_str()?, json[1].as_u64()?.try_into().ok()?))
}

/// Parses `[lesson id, passed pages]`.
fn parse_passed_pages(json: &Value) -> Option<(&str, Vec<usize>)> {
    let pages = json[1].as_array()?.iter().filter_map(|page| usize::try_from(page.as_u64()?).ok());
    Some((json[0].as_str()?, pages.collect()))
}

/// Parses `[question kind, seed, whether the answer was right]`.
fn parse_answer(json: &Value) -> Option<Answer> {
    Some(Answer { kind: json[0].as_str()?.to_owned(), seed: json[1].as_u64()?, right: json[2].as_bool()? })
}

/// Parses `[question kind, number of questions until it is due for review]`.
fn parse_mistake(json: &Value) -> Option<Mistake> {
    Some(Mistake { kind: json[0].as_str()?.to_owned(), wait: json[1].as_u64()?.min(DUE_AFTER) })
}

/// Parses `[question kind, seed, result or null, whether it reviews a mistake]`.
fn parse_test_item(json: &Value) -> Option<Item> {
    let kind = Kind::find(json[0].as_str()?)?;
    let seed = json[1].as_u64()?;
    Some(Item { kind, seed, right: json[2].as_bool(), comes_back: json[3].as_bool()? })
}
