//! Actions that open and close a course.

use crate::browser::library::courses::{self, OpenedCourse};
use crate::browser::library::state::{CourseState, load_course};
use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::router::{navigate, show_route};
use crate::browser::navigation::state::{Screen, ScreenState};
use crate::browser::platform::context::AppContext;
use crate::route::{Destination, Page};
use std::rc::Rc;

/// Loads the page's course. If the page has just opened on a course with a single item, opens that item.
pub(crate) async fn enter_course(cx: &AppContext) {
    // The result, including any error, is stored in the state.
    let _ = load_course(cx).await;
    let state = cx.get::<ScreenState>();
    // `visit` counts the screens opened so far. `Page::Lessons` is the course's front page.
    let has_just_opened = state.visit == 1 && matches!(state.screen, Screen::Page(Page::Lessons));
    // Do not skip the front page of a preview or an opened file: it has the button that closes the course.
    if let Some(task) = cx.get::<CourseState>().only_item_route()
        && has_just_opened
        && courses::stored_course().is_none()
    {
        show_route(cx, task);
    }
}

/// Makes a preview or a local file this tab's course, and navigates to `destination`.
pub(crate) async fn show_course(
    cx: &AppContext,
    opened: OpenedCourse,
    destination: Destination,
) -> Result<(), ActionError> {
    // The URL is empty, because this course does not come from a server.
    let course = courses::read(&opened.text, "").await?;
    courses::store_course(Some(opened));
    cx.update(|library: &mut CourseState| library.course = Some(Ok(Rc::new(course))));
    navigate(cx, destination);
    Ok(())
}

/// Closes the course opened by [`show_course`], so that the one in the URL applies again.
pub(crate) fn close_course(cx: &AppContext) {
    courses::store_course(None);
    cx.update(|library: &mut CourseState| library.course = None);
}
