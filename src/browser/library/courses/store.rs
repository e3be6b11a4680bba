//! Browser storage for a learner's progress, with separate keys for each course. Many courses can share an origin, and
//! thus its storage: for example, all courses on one Moodle site.

use super::stored_course;
use crate::browser::platform::{address, storage};
use consensus_simulation::scenario::json;
use gloo::utils::window;
use std::cell::RefCell;

thread_local! {
    static SCOPE: RefCell<Option<String>> = RefCell::new(scope());
}

/// Returns an identifier for the lecturer's course, or `None` for the built-in course. A hosted course is identified by
/// its path. A course in a file is identified by its title, because its path changes with each download or upload.
fn scope() -> Option<String> {
    if let Some(opened) = stored_course() {
        return course_title(opened.text.as_bytes());
    }
    if let Some(course_path) = address::parameter("lessons") {
        let page_path = window().location().pathname().ok()?;
        let directory = page_path.strip_suffix(&address::file_name())?;
        return Some(format!("{directory}{course_path}"));
    }

    // An exported HTML file contains its course as Base64. `atob` returns one character per byte.
    let base64 = address::packed_course()?.text_content()?;
    let bytes: Vec<u8> = window().atob(&base64).ok()?.chars().map(|byte| byte as u8).collect();
    course_title(&bytes)
}

fn course_title(file: &[u8]) -> Option<String> {
    json::parse(file).ok()?["title"].as_str().map(str::to_owned)
}

/// Recomputes the scope after the page has switched to another course.
pub(super) fn refresh_scope() {
    SCOPE.set(scope());
}

/// Returns `key` scoped to the current course. The built-in course uses `key` unchanged.
pub(crate) fn scoped_key(key: &str) -> String {
    SCOPE.with_borrow(|scope| match scope {
        Some(scope) => format!("{key} in {scope}"),
        None => key.to_owned(),
    })
}

/// Reads the current course's value for `key`. Falls back to the unscoped key, which earlier releases used for all
/// courses.
pub(crate) fn read(key: &str) -> Option<String> {
    storage::read(&scoped_key(key)).or_else(|| storage::read(key))
}

/// Writes the current course's value for `key`.
pub(crate) fn write(key: &str, text: &str) {
    storage::write(&scoped_key(key), text);
}
