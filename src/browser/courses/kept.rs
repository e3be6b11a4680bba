//! What the browser keeps for a reload and for the back button: opened files, and the answers to practice sets.

use super::store;
use crate::drafts::Key;
use crate::{address, storage};
use consensus_engine::learning::Document;
use consensus_engine::learning::practice::PracticeSet;
use consensus_engine::scenario::link;
use consensus_presentation::homework::Sheet;
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use std::rc::Rc;

/// The name under which a tab keeps the lesson or the challenge that was last opened from a file.
const OPENED: &str = "opened";

/// Keeps the file of a lesson or a challenge. The frames of a tab would share it.
pub fn keep_file(text: &str) {
    if !address::embedded() {
        storage::write_in_tab(OPENED, text);
    }
}

/// Returns the file that [`keep_file`] has kept.
pub fn kept_file() -> Option<Document> {
    Document::from_json(&storage::read_in_tab(OPENED)?).ok()
}

/// A collection that a tab shows in place of the one that its address names.
#[derive(Serialize, Deserialize)]
pub struct Opened {
    pub text: String,
    /// The draft of which it is the preview. A file has none.
    pub draft: Option<Key>,
}

thread_local! {
    static COURSE: RefCell<Option<Rc<Opened>>> = RefCell::new(stored_course());
}

/// A tab may go on to another course, so the name includes the present one.
fn course_name() -> String {
    format!("course {} {}", address::public_page(), address::parameter("lessons").unwrap_or_default())
}

fn stored_course() -> Option<Rc<Opened>> {
    let text = if address::embedded() { return None } else { storage::read_in_tab(&course_name())? };
    serde_json::from_str::<Option<Opened>>(&text).ok()?.map(Rc::new)
}

/// Keeps the collection that this tab shows, or forgets it.
pub fn keep_course(course: Option<Opened>) {
    storage::write_in_tab(&course_name(), &serde_json::to_string(&course).unwrap_or_default());
    COURSE.set(course.map(Rc::new));
    store::change_course();
}

pub fn kept_course() -> Option<Rc<Opened>> {
    COURSE.with_borrow(Clone::clone)
}

fn sheet_name(set: &PracticeSet) -> String {
    format!("sheet {}", set.id)
}

/// Keeps a student's answers, so that the front page of the course leads back to them.
pub fn keep_sheet(sheet: &Sheet) {
    if super::is_own() && !address::embedded() {
        store::write(&sheet_name(&sheet.set), &sheet.link());
    }
}

/// Returns the answers that were last given to a set in this browser, or an empty sheet.
pub fn kept_sheet(set: &Rc<PracticeSet>) -> Sheet {
    let kept = store::read(&sheet_name(set)).and_then(|text| Sheet::from_link(&link::best(&text)?)?.ok());
    let named = address::student();
    let mut sheet = Sheet::new(set.clone(), None);
    if let Some(kept) = kept.filter(|kept| kept.belongs_to(set) && (named.is_none() || named == kept.student)) {
        (sheet.student, sheet.answers) = (kept.student, kept.answers);
    }
    sheet
}
