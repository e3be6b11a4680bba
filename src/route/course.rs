//! Parses and formats URLs inside a lecturer's course.
//!
//! Normally, a URL without a destination opens the simulator. In a course it opens the list of lessons instead, and the
//! simulator is at `page=play`.

use super::query::Query;
use super::{Context, Page, Route};

impl Route {
    /// Works like [`Route::parse`], except that a URL without a destination opens the list of lessons.
    pub(crate) fn parse_in_course(address: &str) -> Route {
        let (route, _) = Route::parse(address);
        let query = address.split('#').next().unwrap_or_default();
        let has_page_parameter = Query::parse(query).take("page").is_some();
        if route == Route::default() && !has_page_parameter { Page::Lessons.into() } else { route }
    }

    /// Formats the route as a URL. This is the inverse of [`Route::parse_in_course`].
    pub(crate) fn print_in_course(&self, context: &Context) -> String {
        let base = Route::default().print(context);
        if *self == Page::Lessons.into() {
            return base;
        }
        if *self == Route::default() {
            let separator = if base.is_empty() { "?" } else { "&" };
            return format!("{base}{separator}page=play");
        }
        self.print(context)
    }
}
