//! Remembers the step at which a lesson reopens.
//!
//! The full page saves the step in its URL and in the learner's progress record, and a `<consensus-playground>` element
//! saves it for its iframe. A plain iframe can use neither: the host page sets its URL, and may embed several steps of
//! one lesson. It therefore uses a bookmark in the tab's storage, keyed by the lesson and the embedded step.

use crate::browser::library::courses::store;
use crate::browser::library::learner;
use crate::browser::platform::{address, storage};
use consensus_engine::learning::Lesson;
use consensus_teaching::learning::course::pages;
use consensus_teaching::record::progress::go_to;
use std::cell::Cell;

thread_local! {
    /// The step that the host page requested for this iframe.
    static EMBEDDED_STEP: Cell<usize> = Cell::default();
}

fn storage_key(lesson: &Lesson) -> String {
    store::scoped_key(&format!("bookmark:{}:{}", lesson.id, EMBEDDED_STEP.get()))
}

/// Returns the step at which a lesson opens. `requested` is the step in the URL, if any.
pub(super) fn initial_step(lesson: &Lesson, requested: Option<usize>) -> usize {
    let step = if address::in_element() {
        requested
    } else if address::embedded() {
        EMBEDDED_STEP.set(requested.unwrap_or(0));
        storage::read_in_tab(&storage_key(lesson)).and_then(|step| step.parse().ok()).or(requested)
    } else {
        requested.or_else(|| learner::record().last_opened_page(lesson))
    };
    step.unwrap_or(0).min(pages(lesson) - 1)
}

/// Saves `step` as the one at which the lesson reopens. `previous` is the step that the learner has come from.
pub(super) fn set(lesson: &Lesson, previous: Option<usize>, step: usize) {
    if !address::embedded() {
        learner::update(|record| go_to(record, lesson, previous, step));
    } else if !address::in_element() {
        storage::write_in_tab(&storage_key(lesson), &step.to_string());
    }
}

/// Clears the bookmark of a plain iframe, so that a finished lesson reopens at the embedded step.
pub(super) fn clear(lesson: &Lesson) {
    if address::embedded() && !address::in_element() {
        storage::write_in_tab(&storage_key(lesson), "");
    }
}
