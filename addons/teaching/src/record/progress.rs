//! Tracks which pages of a lesson a learner has passed, and suggests what to do next. Not part of the public API.
//!
//! A lesson has one page for each step, and may end with a summary page. Both are indexed from 0. The lesson is
//! finished once every question has been answered, rightly or wrongly, and every task completed.

use super::{Item, Record, Test, Weakness};
use crate::learning::course::pages;
use crate::practice::{KINDS, Posed};
use consensus_engine::learning::lesson::Exercise;
use consensus_engine::learning::{Challenge, Lesson};
use consensus_simulation::sorting::CompactSort;
use std::rc::Rc;

/// Limits the passed pages that are inferred from a stored page number, which could be arbitrarily large.
const MAX_INFERRED_PAGES: usize = u8::MAX as usize;

/// Returns the list of a lesson's passed pages, creating it if necessary.
fn passed_mut<'a>(record: &'a mut Record, id: &str) -> &'a mut Vec<usize> {
    let index = record.passed.iter().position(|(lesson_id, _)| lesson_id == id).unwrap_or_else(|| {
        // Earlier releases stored only the last opened page, so treat the pages before it as passed.
        let last_opened =
            record.last_opened_pages.iter().find(|(lesson_id, _)| lesson_id == id).map_or(0, |(_, page)| *page);
        record.passed.push((id.to_owned(), (0..last_opened.min(MAX_INFERRED_PAGES)).collect()));
        record.passed.len() - 1
    });
    let (_, passed) = &mut record.passed[index];
    passed
}

/// Ensures that an unfinished lesson has a list of passed pages. Call this before changing its last opened page, from
/// which a missing list is inferred.
fn start_tracking(record: &mut Record, id: &str) {
    pass(record, id, &[]);
}

/// Returns whether the learner has passed a page of an unfinished lesson.
pub fn has_passed(record: &Record, lesson: &Lesson, page: usize) -> bool {
    record.passed.iter().any(|(id, pages)| *id == lesson.id && pages.contains(&page))
}

/// Records that the learner has opened a page of a lesson.
pub fn enter(record: &mut Record, id: &str, page: usize) {
    start_tracking(record, id);
    record.visit(id, page);
}

/// Records that the learner has gone to the page `to` of a lesson, from the page `from` if one was open. The saved
/// page moves backwards only if the learner came from it, so a tab that is behind cannot undo another tab's progress.
pub fn go_to(record: &mut Record, lesson: &Lesson, from: Option<usize>, to: usize) {
    let saved = record.last_opened_page(lesson);
    let page = if saved == from { to } else { to.max(saved.unwrap_or(0)) };
    enter(record, &lesson.id, page);
}

/// Finishes a lesson if the learner has passed all its questions and tasks, and the texts after the last of them. A
/// summary or a list of challenges need not be opened. Returns whether this call has finished the lesson.
pub fn finish_if_complete(record: &mut Record, lesson: &Lesson) -> bool {
    let is_started = record.passed.iter().any(|(id, pages)| *id == lesson.id && !pages.is_empty());
    let has_unread_ending = (lesson.steps.iter().enumerate().rev())
        .take_while(|(_, step)| matches!(step.exercise, Exercise::Read | Exercise::Challenges(_)))
        .any(|(page, step)| matches!(step.exercise, Exercise::Read) && !has_passed(record, lesson, page));
    let is_complete = is_started && !has_unread_ending && open_steps(record, lesson).is_empty();
    if is_complete {
        record.finish_lesson(&lesson.id);
    }
    is_complete
}

/// Records that the learner has passed `pages`, by reading them, answering their questions or completing their tasks.
pub fn pass(record: &mut Record, id: &str, pages: &[usize]) {
    if record.has_finished_lesson(id) {
        return;
    }
    let passed = passed_mut(record, id);
    for page in pages {
        if !passed.contains(page) {
            passed.push(*page);
        }
    }
}

/// Returns the indexes of the steps with a question or task that the learner has not passed yet.
pub fn open_steps(record: &Record, lesson: &Lesson) -> Vec<usize> {
    let is_open = |step: &usize| {
        matches!(lesson.steps[*step].exercise, Exercise::Question(_) | Exercise::Tasks { .. })
            && !record.has_finished_lesson(&lesson.id)
            && !has_passed(record, lesson, *step)
    };
    (0..lesson.steps.len()).filter(is_open).collect()
}

/// Returns the page to show after `page`, or `None` after the last one. A learner who has already reached the end of
/// the lesson skips the passed pages, except for the last one.
pub fn next_page(record: &Record, lesson: &Lesson, page: usize) -> Option<usize> {
    let last = pages(lesson) - 1;
    let is_retrying = has_passed(record, lesson, last);
    let is_skipped = |next: usize| is_retrying && next != last && has_passed(record, lesson, next);
    (page + 1..=last).find(|next| !is_skipped(*next))
}

/// Records that the learner has left a lesson from its last page. Returns whether the lesson is now finished.
pub fn end(record: &mut Record, lesson: &Lesson) -> bool {
    start_tracking(record, &lesson.id);
    record.last_opened_pages.retain(|(id, _)| *id != lesson.id);
    let is_done = open_steps(record, lesson).is_empty();
    if is_done {
        record.finish_lesson(&lesson.id);
    }
    is_done
}

/// Returns the steps still to pass in a lesson that the learner has left from its last page. Returns an empty list for
/// any other lesson.
pub fn to_retry(record: &Record, lesson: &Lesson) -> Vec<usize> {
    let has_ended = record.last_opened_page(lesson).is_none() && record.passed.iter().any(|(id, _)| *id == lesson.id);
    if has_ended { open_steps(record, lesson) } else { Vec::new() }
}

/// Returns the lesson to take next. Within each group, new lessons come before those with steps to try again.
pub fn next_lesson<'a>(record: &Record, groups: &'a [(String, Vec<Rc<Lesson>>)]) -> Option<&'a Rc<Lesson>> {
    groups.iter().find_map(|(_, lessons)| {
        let mut unfinished = lessons.iter().filter(|lesson| !record.has_finished_lesson(&lesson.id));
        let first_new = unfinished.clone().find(|lesson| to_retry(record, lesson).is_empty());
        first_new.or_else(|| unfinished.next())
    })
}

/// Returns the first unsolved challenge after the one with this id, wrapping around. Returns `None` if the id is
/// unknown or all other challenges are solved.
pub fn next_challenge<'a>(record: &Record, challenges: &[&'a Rc<Challenge>], id: &str) -> Option<&'a Rc<Challenge>> {
    let index = challenges.iter().position(|challenge| challenge.id == id)?;
    challenges[index + 1..]
        .iter()
        .chain(&challenges[..index])
        .copied()
        .find(|challenge| !record.has_challenge(&challenge.id))
}

/// Starts a new self-test that draws on all kinds of question. Adding a kind changes the test that a seed produces.
pub fn start_test(record: &mut Record, seed: u64) {
    record.start_test_from_pool(seed, KINDS.iter().collect());
}

/// Generates the question of a test item, together with the cluster state that it shows.
pub fn posed(item: &Item) -> Option<Posed> {
    item.posed()
}

/// The sort key of a topic to review. Fields are compared in order, and the most urgent topic sorts first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct ReviewOrder {
    is_satisfactory: bool,
    success_per_mille: u32,
    lesson_index: usize,
}

/// Returns the topics with a wrong answer in `test`, weakest first. Ties follow the order of `lessons`.
pub fn ranked(test: &Test, record: &Record, lessons: &[&Rc<Lesson>]) -> Vec<Weakness> {
    let mut weaknesses = test.weaknesses(record);
    weaknesses.compact_sort_by_key(|Weakness { topic, overall, .. }| {
        // Estimate the success rate by Laplace's rule of succession, so that 0 of 2 ranks as weaker than 0 of 1.
        let success_per_mille = 1000 * (overall.right + 1) / (overall.answered + 2);
        let lesson_index = lessons.iter().position(|lesson| lesson.id == topic.lesson).unwrap_or(lessons.len());
        ReviewOrder { is_satisfactory: !overall.is_weak(), success_per_mille, lesson_index }
    });
    weaknesses
}
