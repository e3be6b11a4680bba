//! Finds the lesson or the challenge that an address names.

use super::fetching::{escape, fetch};
use super::{Course, is_own, kept_file};
use consensus_engine::learning::{Challenge, Document, Lesson};
use std::rc::Rc;

/// Returns the lesson of the course, or else that of the file that was opened in this tab. An error is one sentence.
pub async fn find_lesson(course: &Course, id: &str) -> Result<Option<Rc<Lesson>>, String> {
    let shipped = || shipped("lessons", id, Lesson::from_json);
    Ok(match (course.all_lessons().find(|own| own.id == id).cloned(), kept_file()) {
        (Some(listed), _) if !is_own() => shipped().await?.or(Some(listed)),
        (None, Some(Document::Lesson(opened))) if opened.id == id => Some(Rc::new(*opened)),
        // The playground's own suggestions lead to lessons that a lecturer's course does not list.
        (None, _) if is_own() => shipped().await.unwrap_or_default(),
        (listed, _) => listed,
    })
}

/// Returns the challenge of the course, or else that of the file that was opened in this tab. An error is one sentence.
pub async fn find_challenge(course: &Course, id: &str) -> Result<Option<Rc<Challenge>>, String> {
    Ok(match (course.all_challenges().find(|own| own.id == id).cloned(), kept_file()) {
        (Some(listed), _) if !is_own() => shipped("challenges", id, Challenge::from_json).await?.or(Some(listed)),
        (None, Some(Document::Challenge(opened))) if opened.id == id => Some(Rc::new(*opened)),
        (listed, _) => listed,
    })
}

/// Loads a shipped item from its own file, which the host's owner may have edited. Returns `None` if that is out of reach.
async fn shipped<T>(folder: &str, id: &str, parse: fn(&str) -> Result<T, String>) -> Result<Option<Rc<T>>, String> {
    let address = format!("{folder}/{}.json", escape(id));
    let Ok(text) = fetch(&address).await else { return Ok(None) };
    parse(&text).map(|item| Some(Rc::new(item))).map_err(|sentence| format!("{address}: {sentence}"))
}
