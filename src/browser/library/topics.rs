//! Remembers the topics that the files of the loaded lessons declare.

use consensus_engine::learning::{Document, DocumentError, Lesson};
use consensus_engine::scenario::json;
use consensus_presentation::learning::subject::DeclaredTopics;
use std::cell::RefCell;
use std::collections::BTreeMap;

thread_local! {
    /// By the texts of the lesson's steps. Of two files that share them, the one that was read last counts.
    static DECLARED: RefCell<BTreeMap<Vec<String>, Option<DeclaredTopics>>> = RefCell::default();
}

fn key(lesson: &Lesson) -> Vec<String> {
    lesson.steps.iter().map(|step| step.text.clone()).collect()
}

fn remember(lesson: &Lesson, text: &str) {
    let declared = json::parse(text.as_bytes()).ok().and_then(|file| DeclaredTopics::of(&file));
    DECLARED.with_borrow_mut(|all| all.insert(key(lesson), declared));
}

/// Reads a lesson, and remembers its topics.
pub fn read_lesson(text: &str) -> Result<Lesson, DocumentError> {
    Lesson::from_json(text).inspect(|lesson| remember(lesson, text))
}

/// Reads a file of any kind. If it is a lesson, remembers its topics.
pub fn read_document(text: &str) -> Result<Document, DocumentError> {
    let document = Document::from_json(text)?;
    if let Document::Lesson(lesson) = &document {
        remember(lesson, text);
    }
    Ok(document)
}

/// Returns the topics that the file of a lesson declares, if it has any.
pub fn declared_by(lesson: &Lesson) -> Option<DeclaredTopics> {
    DECLARED.with_borrow(|all| all.get(&key(lesson)).cloned().flatten())
}
