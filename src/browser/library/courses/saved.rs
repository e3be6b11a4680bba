//! Saves opened files and the answers to practice sets in browser storage, so that they survive a reload or the back
//! button. A [`Sheet`] is a practice set with one student's answers.

use super::store;
use crate::browser::library::drafts::Key;
use crate::browser::library::topics::read_document;
use crate::browser::platform::{address, storage};
use consensus_engine::learning::Document;
use consensus_engine::learning::practice::PracticeSet;
use consensus_engine::scenario::link;
use consensus_presentation::homework::Sheet;
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use std::rc::Rc;

/// The per-tab storage key of the lesson or challenge last opened from a file.
const OPENED_FILE_KEY: &str = "opened";

/// Saves the file of a lesson or a challenge. Does nothing in an iframe, because all iframes of a tab share the
/// storage.
pub fn store_file(text: &str) {
    if !address::embedded() {
        storage::write_in_tab(OPENED_FILE_KEY, text);
    }
}

/// Returns the file last saved by [`store_file`].
pub fn stored_file() -> Option<Document> {
    read_document(&storage::read_in_tab(OPENED_FILE_KEY)?).ok()
}

/// A course from a local file or an editor preview, which the tab shows instead of the course in its URL.
#[derive(Serialize, Deserialize)]
pub struct OpenedCourse {
    /// The course's JSON.
    pub text: String,
    /// The draft being previewed, or `None` for a local file.
    pub draft: Option<Key>,
}

thread_local! {
    static COURSE: RefCell<Option<Rc<OpenedCourse>>> = RefCell::new(read_course_from_storage());
}

/// Returns the storage key of the opened course. It includes the URL's course, because the tab may navigate to another.
fn course_key() -> String {
    format!("course {} {}", address::public_page(), address::parameter("lessons").unwrap_or_default())
}

fn read_course_from_storage() -> Option<Rc<OpenedCourse>> {
    if address::embedded() {
        return None;
    }
    let text = storage::read_in_tab(&course_key())?;
    serde_json::from_str::<Option<OpenedCourse>>(&text).ok()?.map(Rc::new)
}

/// Saves the course opened in this tab, or clears it for `None`.
pub fn store_course(course: Option<OpenedCourse>) {
    storage::write_in_tab(&course_key(), &serde_json::to_string(&course).unwrap_or_default());
    COURSE.set(course.map(Rc::new));
    store::refresh_scope();
}

/// Returns the course last saved by [`store_course`].
pub fn stored_course() -> Option<Rc<OpenedCourse>> {
    COURSE.with_borrow(Clone::clone)
}

fn sheet_key(set: &PracticeSet) -> String {
    format!("sheet {}", set.id)
}

/// Saves a student's answers, so that the front page of a lecturer's course can link back to them.
pub fn store_sheet(sheet: &Sheet) {
    if super::is_custom() && !address::embedded() {
        store::write(&sheet_key(&sheet.set), &sheet.link());
    }
}

/// Returns the saved answers to a set, or an empty sheet if there are none or the URL names a different student.
pub fn stored_sheet(set: &Rc<PracticeSet>) -> Sheet {
    let saved = store::read(&sheet_key(set)).and_then(|text| Sheet::try_from_link(&link::best(&text)?)?.ok());
    let url_student = address::student();
    let mut sheet = Sheet::new(set.clone(), None);
    if let Some(saved) = saved
        && saved.belongs_to(set)
        && (url_student.is_none() || url_student == saved.student)
    {
        sheet.student = saved.student;
        sheet.answers = saved.answers;
    }
    sheet
}
