//! The step at which a lesson opens again.
//!
//! The page has the step in its address and in the learner's record, and an element keeps the place of its frame. A plain frame
//! has neither: its address belongs to its host, and course notes can embed several steps of one lesson. So the tab keeps a
//! bookmark for each step at which such a frame has opened.

use crate::courses::store;
use crate::{address, learner, storage};
use consensus_engine::learning::Lesson;
use consensus_presentation::learning::course::pages;
use consensus_presentation::record::internal::enter;
use std::cell::Cell;

thread_local! {
    /// The step that the host of this frame has asked for.
    static ASKED: Cell<usize> = Cell::default();
}

fn name(lesson: &Lesson) -> String {
    store::name(&format!("bookmark:{}:{}", lesson.id, ASKED.get()))
}

/// Returns the step at which a lesson opens. `asked` is the step that its address names.
pub fn opening(lesson: &Lesson, asked: Option<usize>) -> usize {
    let step = if address::in_element() {
        asked
    } else if address::embedded() {
        ASKED.set(asked.unwrap_or(0));
        storage::read_in_tab(&name(lesson)).and_then(|step| step.parse().ok()).or(asked)
    } else {
        asked.or_else(|| learner::record().stop(lesson))
    };
    step.unwrap_or(0).min(pages(lesson) - 1)
}

/// Notes that a step is open.
pub fn set(lesson: &Lesson, step: usize) {
    if !address::embedded() {
        learner::update(|record| enter(record, &lesson.id, step));
    } else if !address::in_element() {
        storage::write_in_tab(&name(lesson), &step.to_string());
    }
}

/// Lets a plain frame begin a lesson again that the learner has left at its end.
pub fn clear(lesson: &Lesson) {
    if address::embedded() && !address::in_element() {
        storage::write_in_tab(&name(lesson), "");
    }
}
