//! The address bar: its only reader, its only writer and its only listener.

use crate::route::{Context, Destination, Route};
use consensus_presentation::homework::Student;
use gloo::events::EventListener;
use gloo::utils::{document, window};
use wasm_bindgen::JsValue;

/// Where an address goes in the browser's history.
#[derive(Clone, Copy, PartialEq)]
pub enum Entry {
    New,
    Same,
}

/// The collection in the HTML file of a course. `www/scripts/loader/course.mjs` puts it there.
pub const PACKED_COURSE: &str = "lessons/course.json";

thread_local! {
    static CONTEXT: Context = Route::parse(&text()).1;
    static COURSE: Option<String> = parameter("lessons").or_else(|| packed_course()?.get_attribute("data-file"));
}

/// Returns the element with the collection, in Base64, if the page is the HTML file of a course or part of a SCORM package.
pub fn packed_course() -> Option<web_sys::Element> {
    let selector = "head > script:is([data-file='lessons/course.json'], [data-file='lessons/collection.json'])";
    document().query_selector(selector).ok()?
}

fn text() -> String {
    let location = window().location();
    location.search().unwrap_or_default() + &location.hash().unwrap_or_default()
}

/// Returns the route in the address bar. A frame has no front page.
pub fn read() -> Route {
    if course().is_some() && !embedded() { Route::parse_in_course(&text()) } else { Route::parse(&text()).0 }
}

fn print(route: &Route, context: &Context) -> String {
    if course().is_some() { route.print_in_course(context) } else { route.print(context) }
}

/// Returns whether this frame belongs to an element, which keeps the reader's place for it.
pub fn in_element() -> bool {
    window().name().is_ok_and(|name| name == "consensus-playground")
}

/// Returns whether the address names a step of a lesson.
pub fn names_step() -> bool {
    text().split(['?', '&', ';']).any(|part| part.starts_with("step=") || part.starts_with("part="))
}

/// Puts a route into the address bar. A frame may refuse that, and the page works all the same.
pub fn write(route: &Route, entry: Entry) {
    write_with_progress(route, entry, None);
}

/// Does the same as [`write`], and stores `progress` as the state of the history's entry. A reload keeps it, and a link does not.
pub fn write_with_progress(route: &Route, entry: Entry, progress: Option<&str>) {
    // The address of a frame and the back button belong to its host. A SCORM package reads a student's answers from there.
    if embedded() && !matches!(route.destination, Destination::Set(_)) {
        return;
    }
    let Ok(history) = window().history() else { return };
    let state = progress.map_or(JsValue::NULL, JsValue::from_str);
    let _ = match entry {
        Entry::New if !embedded() => history.push_state_with_url(&state, "", Some(&href(route))),
        _ => history.replace_state_with_url(&state, "", Some(&href(route))),
    };
    crate::results::announce_address();
}

/// Returns the progress that is [stored](write_with_progress) with the present entry of the history.
pub fn progress() -> Option<String> {
    window().history().ok()?.state().ok()?.as_string()
}

/// Opens a route in a new tab, on the whole page.
pub fn open_tab(route: &Route) {
    let _ = window().open_with_url_and_target_and_features(&public(route), "_blank", "noopener");
}

/// Calls `follow` when the visitor goes back or forward, or enters another link.
pub fn listen(follow: impl Fn(Route) + 'static) -> EventListener {
    EventListener::new(&window(), "popstate", move |_| follow(read()))
}

/// Returns the value of a parameter that stays wherever the visitor goes.
pub fn parameter(name: &str) -> Option<String> {
    CONTEXT.with(|context| context.get(name))
}

/// Returns the address of the lecturer's collection that the page's address names, or that its HTML file holds.
pub fn course() -> Option<String> {
    COURSE.with(Clone::clone)
}

/// Returns the student whom the address names. A learning platform knows the ID, so the page does not ask.
pub fn student() -> Option<Student> {
    Student::new(&parameter("student")?).ok()
}

/// Returns whether the address asks for the embedded view.
pub fn embedded() -> bool {
    parameter("view").as_deref() == Some("embed")
}

/// Returns the parameters that stay and pass a test.
pub fn context(keeps: impl Fn(&str, &str) -> bool) -> Context {
    CONTEXT.with(|context| context.only(keeps))
}

/// Returns the address of a route, relative to this page.
pub fn href(route: &Route) -> String {
    format!("./{}{}", file_name(), CONTEXT.with(|context| print(route, context)))
}

/// Returns the address of a route for other people. It leads to the whole page, and names a student only with that
/// student's homework.
pub fn public(route: &Route) -> String {
    let personal = matches!(route.destination, Destination::Challenge(_) | Destination::Set(_));
    let context = context(|name, value| (name, value) != ("view", "embed") && (name != "student" || personal));
    public_page() + &print(route, &context)
}

/// Returns the address of the page, without parameters. A file on a disk gives that of the site from which it was saved, if
/// it knows one.
pub fn public_page() -> String {
    let home = if on_disk() { document().query_selector("meta[name=playground-home]").ok().flatten() } else { None };
    home.and_then(|home| home.get_attribute("content")).unwrap_or_else(|| {
        window().location().href().unwrap_or_default().split(['?', '#']).next().unwrap_or_default().to_owned()
    })
}

/// Returns whether the page is part of a site, and not the single file.
pub fn is_hosted() -> bool {
    matches!(document().query_selector("script#boot[src]"), Ok(Some(_)))
}

/// Returns the address of a page of the manual, if this page has the manual beside it.
pub fn manual(page: &str) -> Option<String> {
    is_hosted().then(|| format!("manual/{}", if page.is_empty() { "index.html" } else { page }))
}

/// Returns whether the page was opened from a disk.
pub fn on_disk() -> bool {
    window().location().protocol().is_ok_and(|protocol| protocol == "file:")
}

/// Returns the last part of the page's path, which is empty where the address names a folder.
pub fn file_name() -> String {
    window().location().pathname().unwrap_or_default().rsplit('/').next().unwrap_or_default().to_owned()
}
