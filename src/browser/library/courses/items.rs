//! Finds a lesson or a challenge by the id in a URL, and tracks which items are on the site and so can be linked to.
//!
//! The *shipped* course, which comes with the playground, is listed from copies bundled at build time. The site's owner
//! may have edited the individual files since, so an item is fetched from its own file when it is opened.

use super::error::LoadError;
use super::fetching::{escape, fetch};
use super::{Course, SHIPPED, is_custom, load_from, stored_file};
use consensus_engine::learning::{Challenge, Document, DocumentError, Lesson};
use consensus_simulation::scenario::json;
use consensus_teaching::collection::Part;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

thread_local! {
    /// The kind, id and title of each item loaded from the site. Local files are not included.
    static ON_SITE: RefCell<BTreeSet<(Part, String, String)>> = RefCell::default();
}

fn register(part: Part, id: &str, title: &str) {
    ON_SITE.with_borrow_mut(|site| site.insert((part, id.to_owned(), title.to_owned())));
}

/// Records that the items of this course are on the site.
pub(super) fn register_site_items(course: &Course) {
    course.all_lessons().for_each(|item| register(Part::Lesson, &item.id, &item.title));
    course.all_challenges().for_each(|item| register(Part::Challenge, &item.id, &item.title));
}

/// Returns whether this lesson is on the site, so that a link to it works for other people.
pub(crate) fn site_has_lesson(lesson: &Lesson) -> bool {
    ON_SITE.with_borrow(|site| site.contains(&(Part::Lesson, lesson.id.clone(), lesson.title.clone())))
}

/// Returns whether this challenge is on the site. Students' copies and personalised variants of it also match.
pub(crate) fn site_has_challenge(challenge: &Challenge) -> bool {
    ON_SITE.with_borrow(|site| site.contains(&(Part::Challenge, challenge.id.clone(), challenge.title.clone())))
}

/// Returns whether the course's item may be a build-time copy, without the site owner's edits.
fn is_bundled_copy(course: &Course, id: &str) -> bool {
    !is_custom() && course.shipped_ids.iter().any(|name| name == id)
}

/// Reloads the shipped course with the site owner's edits. Returns `course` if it is a lecturer's or if loading fails.
pub(crate) async fn with_site_edits(course: Rc<Course>) -> Rc<Course> {
    if is_custom() {
        return course;
    }
    let Ok(edited) = load_from(SHIPPED).await else { return course };
    register_site_items(&edited);
    Rc::new(edited)
}

/// Loads one lesson without the rest of the course. Returns `None` unless the page shows the shipped course and that
/// course lists `id`.
pub(crate) async fn find_shipped_lesson(id: &str) -> Option<Rc<Lesson>> {
    if is_custom() {
        return None;
    }
    let collection = json::parse(fetch(SHIPPED).await.ok()?.as_bytes()).ok()?;
    if !Part::Lesson.items(&collection).into_iter().any(|item| item == id) {
        return None;
    }
    let lesson = load_shipped_item("lessons", id, Lesson::from_json).await.ok()??;
    register(Part::Lesson, &lesson.id, &lesson.title);
    Some(lesson)
}

/// Looks for a lesson in the course, then in the file opened in this tab, then among the shipped lessons.
pub(crate) async fn find_lesson(course: &Course, id: &str) -> Result<Option<Rc<Lesson>>, LoadError> {
    let load_file = || load_shipped_item("lessons", id, Lesson::from_json);
    let listed = course.all_lessons().find(|lesson| lesson.id == id).cloned();
    Ok(match (listed, stored_file()) {
        (Some(listed), _) if is_bundled_copy(course, id) => {
            let edited = load_file().await?;
            if let Some(item) = &edited {
                register(Part::Lesson, &item.id, &item.title);
            }
            edited.or(Some(listed))
        }
        (None, Some(Document::Lesson(opened))) if opened.id == id => Some(Rc::new(*opened)),
        // The playground may suggest a shipped lesson that the lecturer's course does not list.
        (None, _) if is_custom() => load_file().await.unwrap_or_default(),
        (listed, _) => listed,
    })
}

/// Looks for a challenge in the course, then in the file opened in this tab.
pub(crate) async fn find_challenge(course: &Course, id: &str) -> Result<Option<Rc<Challenge>>, LoadError> {
    let listed = course.all_challenges().find(|challenge| challenge.id == id).cloned();
    Ok(match (listed, stored_file()) {
        (Some(listed), _) if is_bundled_copy(course, id) => {
            let edited = load_shipped_item("challenges", id, Challenge::from_json).await?;
            if let Some(item) = &edited {
                register(Part::Challenge, &item.id, &item.title);
            }
            edited.or(Some(listed))
        }
        (None, Some(Document::Challenge(opened))) if opened.id == id => Some(Rc::new(*opened)),
        (listed, _) => listed,
    })
}

/// Loads a shipped item from its own file. Returns `None` if the file cannot be fetched, and an error if it is invalid.
async fn load_shipped_item<T>(
    folder: &str,
    id: &str,
    parse: fn(&str) -> Result<T, DocumentError>,
) -> Result<Option<Rc<T>>, LoadError> {
    let address = format!("{folder}/{}.json", escape(id));
    let Ok(text) = fetch(&address).await else { return Ok(None) };
    parse(&text).map(|item| Some(Rc::new(item))).map_err(|error| LoadError::in_file(&address, error))
}
