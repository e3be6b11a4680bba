//! Opening a whole course: for a look at its front page, or for editing.

use super::Actions;
use crate::courses::{self, Opened};
use crate::drafts::{self, Key};
use crate::route::{Destination, Page};
use crate::state::{Notice, Screen};
use consensus_engine::learning::Challenge;
use consensus_engine::learning::practice::PracticeSet;
use consensus_engine::scenario::json;
use consensus_presentation::collection::Part;
use consensus_presentation::homework::Assignment;
use consensus_presentation::outline::{self, Entry, Outline, StudentsCopy, words};
use std::rc::Rc;

/// Returns the challenges and practice sets that the lecturer has made in this browser, or has put into a course. Those
/// of a students' copy are handouts.
pub(super) fn own_assignments() -> Vec<Assignment> {
    let drafts = drafts::all();
    let single = drafts.iter().filter_map(|(key, draft)| Entry::of_draft(*key, draft));
    let in_courses = drafts.iter().flat_map(|(_, draft)| Outline::read(draft).groups).flat_map(|group| group.entries);
    let assignment = |entry: Entry| match entry.part {
        Part::Challenge => {
            Challenge::from_json(&entry.item.to_string()).ok().map(|challenge| Assignment::Challenge(challenge.into()))
        }
        Part::Practice => PracticeSet::read(&entry.item).ok().map(|set| Assignment::Practice(set.into())),
        _ => None,
    };
    single.chain(in_courses).filter_map(assignment).collect()
}

impl Actions {
    /// Loads the course of the page. If the page has opened on a course with one task, it goes on to that task.
    pub async fn enter_course(&self) {
        let _ = self.course().await;
        let state = self.state();
        let has_just_opened = state.visit == 1 && matches!(state.screen, Screen::Page(Page::Lessons));
        // The front page of a preview or of an opened file has the way out of it.
        if let Some(task) = state.only_task().filter(|_| has_just_opened && courses::kept_course().is_none()) {
            self.arrive(task);
        }
    }

    /// Returns the language that the course declares for the lesson, the challenge or the practice set with this id.
    pub fn language(&self, id: &str) -> Option<String> {
        self.state().course.as_ref()?.as_ref().ok()?.language_of(id)
    }

    /// Shows a part of the draft of a course as students get it. An error is one sentence.
    pub async fn preview_course(&self, key: Key, part: Destination) -> Result<(), String> {
        let text = StudentsCopy::begin(&super::drafts::finished(key)?.file)?.text(false)?;
        self.show_course(Opened { text, draft: Some(key) }, part).await
    }

    /// Hands out the homework of a ready plan. That is its practice set: one link, and one mark. An error is one sentence.
    pub async fn hand_out_homework(&self, address: &str) -> Result<(), String> {
        let plan = json::parse(courses::fetch(address).await?.as_bytes())?;
        self.prepare(&plan[Part::Practice.field()][0].to_string(), None, false).await
    }

    /// Shows a part of a collection that has no address. An error is one sentence.
    pub async fn show_course(&self, opened: Opened, part: Destination) -> Result<(), String> {
        let course = courses::read(&opened.text, "").await?;
        courses::keep_course(Some(opened));
        self.update(|state| state.course = Some(Ok(Rc::new(course))));
        self.go(part);
        Ok(())
    }

    /// Returns from such a collection to the one that the address names.
    pub fn close_course(&self) {
        courses::keep_course(None);
        self.update(|state| state.course = None);
    }

    /// Opens the text of a collection for editing. An error is one sentence.
    pub fn edit_course(&self, text: &str) -> Result<(), String> {
        let key = keep_course_draft(text)?;
        let entries = drafts::read(key).map(|draft| Outline::read(&draft)).unwrap_or_default();
        let handouts = entries.entries().filter(|entry| entry.is_handout()).count();
        self.go(Page::Draft(key.to_string()));
        self.notice((handouts > 0).then(|| Notice::Warning(words::without_solutions(handouts))));
        Ok(())
    }
}

/// Keeps a collection as a draft, and returns its number. The lecturer's copy and the students' copy share one draft.
fn keep_course_draft(text: &str) -> Result<Key, String> {
    let all = drafts::all();
    let opened = outline::reopen(text, &all)?;
    let Some((key, completed)) = outline::on_desk(&opened, &all) else { return Ok(drafts::add(opened)) };
    drafts::change(key, |draft, _| *draft = completed);
    Ok(key)
}
