//! The store of the course that the page shows.

use super::courses::{self, Course, LoadError};
use crate::browser::platform::context::{AppContext, store};
use crate::route::Route;
use std::rc::Rc;

#[derive(Clone, Default)]
pub(crate) struct CourseState {
    /// The course's lessons and challenges, or the error from loading them. `None` until loading ends.
    pub course: Option<Result<Rc<Course>, LoadError>>,
}

store!(CourseState, CourseState::default());

impl CourseState {
    fn loaded(&self) -> Option<&Course> {
        self.course.as_ref()?.as_deref().ok()
    }

    /// Returns the title of the lecturer's course that the page shows, once it is loaded.
    pub(crate) fn course_title(&self) -> Option<&str> {
        courses::is_custom().then_some(&self.loaded()?.title)
    }

    /// Returns the route of the single task in a lecturer's course, or `None` if the course has several.
    pub(crate) fn only_item_route(&self) -> Option<Route> {
        if courses::is_custom() { self.loaded()?.only_item_route() } else { None }
    }

    /// Returns the language of the lesson or the challenge `id`, if the course declares one.
    pub(crate) fn language_of(&self, id: &str) -> Option<String> {
        self.loaded()?.language_of(id)
    }
}

/// Returns the page's course, loading it on first use.
pub(crate) async fn load_course(cx: &AppContext) -> Result<Rc<Course>, LoadError> {
    if let Some(Ok(course)) = &cx.get::<CourseState>().course {
        return Ok(course.clone());
    }
    let course = courses::load().await.map(Rc::new);
    cx.update(|library: &mut CourseState| {
        // Keep a course that the user opened from a file while this one was loading.
        if !matches!(library.course, Some(Ok(_))) {
            library.course = Some(course.clone());
        }
    });
    course
}
