//! Finds the lesson or the challenge that an address names.

use super::fetching::{escape, fetch};
use super::{Course, SHIPPED, is_own, kept_file, load_from};
use consensus_engine::learning::{Challenge, Document, Lesson};
use consensus_engine::scenario::json;
use consensus_presentation::collection::Part;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

thread_local! {
    /// The ids and titles of the site's items that have been loaded. A file that the visitor opens adds none.
    static ON_SITE: RefCell<BTreeSet<(Part, String, String)>> = RefCell::default();
}

fn note(part: Part, id: &str, title: &str) {
    ON_SITE.with_borrow_mut(|site| site.insert((part, id.to_owned(), title.to_owned())));
}

/// Notes that addresses can name the items of this course.
pub(super) fn note_on_site(course: &Course) {
    course.all_lessons().for_each(|own| note(Part::Lesson, &own.id, &own.title));
    course.all_challenges().for_each(|own| note(Part::Challenge, &own.id, &own.title));
}

/// Returns whether an address can name this lesson: one from the visitor's disk is unknown to another page.
pub fn site_has_lesson(lesson: &Lesson) -> bool {
    ON_SITE.with_borrow(|site| site.contains(&(Part::Lesson, lesson.id.clone(), lesson.title.clone())))
}

/// Returns whether an address can name this challenge, or the one of which it is a handout or a personal instance.
pub fn site_has_challenge(challenge: &Challenge) -> bool {
    ON_SITE.with_borrow(|site| site.contains(&(Part::Challenge, challenge.id.clone(), challenge.title.clone())))
}

/// Returns whether the page's course may have this item as it was built, and not as the host's owner has edited it.
fn is_copy(course: &Course, id: &str) -> bool {
    !is_own() && course.shipped.iter().any(|name| name == id)
}

/// Returns the page's course with all that the host's owner has edited, or `course` itself if the files are out of reach.
pub async fn as_edited(course: Rc<Course>) -> Rc<Course> {
    if is_own() { course } else { load_from(SHIPPED).await.inspect(note_on_site).map_or(course, Rc::new) }
}

/// Loads one lesson without the rest of the course. Returns `None` unless the page shows the shipped course, and that
/// lists the lesson by its id.
pub async fn find_shipped_lesson(id: &str) -> Option<Rc<Lesson>> {
    if is_own() {
        return None;
    }
    let collection = json::parse(fetch(SHIPPED).await.ok()?.as_bytes()).ok()?;
    if !Part::Lesson.items(&collection).into_iter().any(|item| item == id) {
        return None;
    }
    let lesson = shipped("lessons", id, Lesson::from_json).await.ok()??;
    note(Part::Lesson, &lesson.id, &lesson.title);
    Some(lesson)
}

/// Returns the lesson of the course, or else that of the file that was opened in this tab. An error is one sentence.
pub async fn find_lesson(course: &Course, id: &str) -> Result<Option<Rc<Lesson>>, String> {
    let shipped = || shipped("lessons", id, Lesson::from_json);
    Ok(match (course.all_lessons().find(|own| own.id == id).cloned(), kept_file()) {
        (Some(listed), _) if is_copy(course, id) => {
            shipped().await?.inspect(|own| note(Part::Lesson, &own.id, &own.title)).or(Some(listed))
        }
        (None, Some(Document::Lesson(opened))) if opened.id == id => Some(Rc::new(*opened)),
        // The playground's own suggestions lead to lessons that a lecturer's course does not list.
        (None, _) if is_own() => shipped().await.unwrap_or_default(),
        (listed, _) => listed,
    })
}

/// Returns the challenge of the course, or else that of the file that was opened in this tab. An error is one sentence.
pub async fn find_challenge(course: &Course, id: &str) -> Result<Option<Rc<Challenge>>, String> {
    Ok(match (course.all_challenges().find(|own| own.id == id).cloned(), kept_file()) {
        (Some(listed), _) if is_copy(course, id) => {
            let edited = shipped("challenges", id, Challenge::from_json).await?;
            edited.inspect(|own| note(Part::Challenge, &own.id, &own.title)).or(Some(listed))
        }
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
