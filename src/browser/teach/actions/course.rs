//! Actions that open a course for viewing, previewing or editing.
//!
//! A course is defined by a *collection*, a JSON file that lists its lessons, challenges and other items. The lecturer
//! edits it as a *draft* in the browser, and students get a copy without the solutions.

use crate::browser::library::courses::{self, OpenedCourse};
use crate::browser::library::drafts::{self, Key};
use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::state::{Notice, Screen};
use crate::browser::play::actions::run::Actions;
use crate::browser::teach::actions;
use crate::route::{Destination, Page};
use consensus_engine::learning::Challenge;
use consensus_engine::learning::practice::PracticeSet;
use consensus_engine::scenario::json;
use consensus_presentation::collection::Part;
use consensus_presentation::homework::Assignment;
use consensus_presentation::outline::{self, Entry, Outline, StudentsCopy, words};
use std::rc::Rc;

/// Returns the challenges and practice sets in this browser's drafts, including those inside courses. Those that came
/// from a students' copy have no solutions.
pub(super) fn drafted_assignments() -> Vec<Assignment> {
    let drafts = drafts::all();
    let standalone = drafts.iter().filter_map(|(key, draft)| Entry::of_draft(*key, draft));
    let in_courses = drafts.iter().flat_map(|(_, draft)| Outline::read(draft).groups).flat_map(|group| group.entries);
    standalone.chain(in_courses).filter_map(parse_assignment).collect()
}

/// Parses a course entry, if it is a valid challenge or practice set.
fn parse_assignment(entry: Entry) -> Option<Assignment> {
    match entry.part {
        Part::Challenge => {
            let challenge = Challenge::try_from_json(&entry.item.to_string()).ok()?;
            Some(Assignment::Challenge(challenge.into()))
        }
        Part::Practice => {
            let set = PracticeSet::try_read(&entry.item).ok()?;
            Some(Assignment::Practice(set.into()))
        }
        _ => None,
    }
}

impl Actions {
    /// Loads the page's course. If the page has just opened on a course with a single item, opens that item.
    pub async fn enter_course(&self) {
        // The result, including any error, is stored in the state.
        let _ = self.course().await;
        let state = self.state();
        // `visit` counts the screens opened so far. `Page::Lessons` is the course's front page.
        let has_just_opened = state.visit == 1 && matches!(state.screen, Screen::Page(Page::Lessons));
        // Do not skip the front page of a preview or an opened file: it has the button that closes the course.
        if let Some(task) = state.only_item_route()
            && has_just_opened
            && courses::stored_course().is_none()
        {
            self.show_route(task);
        }
    }

    /// Returns the language that the course declares for the lesson, the challenge or the practice set with this id.
    pub fn language(&self, id: &str) -> Option<String> {
        self.state().course.as_ref()?.as_ref().ok()?.language_of(id)
    }

    /// Previews the course draft `key` as students will see it, starting at `destination`.
    pub async fn preview_course(&self, key: Key, destination: Destination) -> Result<(), ActionError> {
        let draft = actions::drafts::ready_to_save(key)?;
        let include_hints = false;
        let text = StudentsCopy::try_begin(&draft.file)?.try_text(include_hints)?;
        self.show_course(OpenedCourse { text, draft: Some(key) }, destination).await
    }

    /// Opens the handout screen for the homework of the built-in lecture plan at `address`. The homework is the plan's
    /// practice set, so that each student submits one link and gets one mark.
    pub async fn hand_out_homework(&self, address: &str) -> Result<(), ActionError> {
        let plan = json::try_parse(courses::fetch(address).await?.as_bytes())?;
        let practice_set = &plan[Part::Practice.field()][0];
        self.open_handout_screen(&practice_set.to_string()).await
    }

    /// Makes a preview or a local file this tab's course, and navigates to `destination`.
    pub async fn show_course(&self, opened: OpenedCourse, destination: Destination) -> Result<(), ActionError> {
        // The URL is empty, because this course does not come from a server.
        let course = courses::read(&opened.text, "").await?;
        courses::store_course(Some(opened));
        self.update(|state| state.course = Some(Ok(Rc::new(course))));
        self.navigate(destination);
        Ok(())
    }

    /// Closes the course opened by [`Self::show_course`], so that the one in the URL applies again.
    pub fn close_course(&self) {
        courses::store_course(None);
        self.update(|state| state.course = None);
    }

    /// Opens a collection in the course editor, with a warning if some of its items have no solutions.
    pub fn edit_course(&self, text: &str) -> Result<(), ActionError> {
        let key = store_course_draft(text)?;
        let contents = drafts::read(key).map(|draft| Outline::read(&draft)).unwrap_or_default();
        let handouts = contents.entries().filter(|entry| entry.is_handout()).count();
        self.navigate(Page::Draft(key.to_string()));
        self.set_notice((handouts > 0).then(|| Notice::Warning(words::without_solutions(handouts))));
        Ok(())
    }
}

/// Stores a collection as a draft and returns its key. If the course already has a draft, adds the solutions that the
/// draft lacks, so that the lecturer's copy and the students' copy share one draft.
fn store_course_draft(text: &str) -> Result<Key, ActionError> {
    let all_drafts = drafts::all();
    let opened = outline::try_reopen(text, &all_drafts)?;
    let Some((key, merged)) = outline::find_existing_draft(&opened, &all_drafts) else {
        return Ok(drafts::add(opened));
    };
    drafts::change(key, |draft, _| *draft = merged);
    Ok(key)
}
