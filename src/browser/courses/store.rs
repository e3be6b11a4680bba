//! What the browser keeps for a learner, apart for each course. Many courses can share an origin, as all in one Moodle do.

use super::kept_course;
use crate::{address, storage};
use consensus_engine::scenario::json;
use gloo::utils::window;
use std::cell::RefCell;

thread_local! {
    static SCOPE: RefCell<Option<String>> = RefCell::new(scope());
}

/// Returns what tells the lecturer's course of this page from others. A file moves with each download and upload, so it is
/// known by its title.
fn scope() -> Option<String> {
    let bytes = match (kept_course(), address::parameter("lessons")) {
        (Some(opened), _) => opened.text.clone().into_bytes(),
        (None, Some(lessons)) => {
            let path = window().location().pathname().ok()?;
            return Some(format!("{}{lessons}", path.strip_suffix(&address::file_name())?));
        }
        (None, None) => {
            let base64 = address::packed_course()?.text_content()?;
            window().atob(&base64).ok()?.chars().map(|byte| byte as u8).collect()
        }
    };
    json::parse(&bytes).ok()?["title"].as_str().map(str::to_owned)
}

/// Follows the page to another course.
pub(super) fn change_course() {
    SCOPE.set(scope());
}

/// Returns the name under which the present course keeps something. The shipped course uses the plain name.
pub fn name(plain: &str) -> String {
    SCOPE.with_borrow(|scope| scope.as_ref().map_or(plain.to_owned(), |scope| format!("{plain} in {scope}")))
}

/// Returns what the present course keeps under a name. Until it has written there, that is the value under the plain name,
/// which earlier releases used for all courses.
pub fn read(plain: &str) -> Option<String> {
    storage::read(&name(plain)).or_else(|| storage::read(plain))
}

/// Keeps a text for the present course.
pub fn write(plain: &str, text: &str) {
    storage::write(&name(plain), text);
}
