//! The actions that open another screen. They involve all sections, so `shell/router.rs` implements them, and the
//! sections call it through [`Router`].

use super::error::ActionError;
use super::state::{Screen, ScreenState};
use crate::browser::platform::address::{self, HistoryEntry};
use crate::browser::platform::context::{AppContext, store};
use crate::route::Route;
use consensus_simulation::scenario::RecordingError;

/// The shell's implementations of the functions below.
pub(crate) struct Router {
    pub navigate: fn(&AppContext, Route),
    pub show_route: fn(&AppContext, Route),
    pub shown_route: fn(&AppContext) -> Result<Route, RecordingError>,
    pub address_bar_route: fn(&AppContext) -> Route,
    pub save_to_history: fn(&AppContext),
    pub open_screen: fn(&AppContext, Screen),
    pub open_link: fn(&AppContext, &str, Screen) -> Result<(), ActionError>,
}

store!(Router);

/// Navigates to a route. An iframe that is tied to one embedded item opens the route in a new tab instead.
pub(crate) fn navigate(cx: &AppContext, route: impl Into<Route>) {
    (cx.get::<Router>().navigate)(cx, route.into());
}

/// Opens a route that is already in the address bar, and shows any error as a notice.
pub(crate) fn show_route(cx: &AppContext, route: Route) {
    (cx.get::<Router>().show_route)(cx, route);
}

/// Returns the route of the current screen. Fails if its run cannot be encoded as a link.
pub(crate) fn shown_route(cx: &AppContext) -> Result<Route, RecordingError> {
    (cx.get::<Router>().shown_route)(cx)
}

/// Saves the current screen and its progress in the current history entry.
pub(crate) fn save_to_history(cx: &AppContext) {
    (cx.get::<Router>().save_to_history)(cx);
}

/// Switches to `screen`, and resets the state that belonged to the previous one. The run and the history stay.
pub(crate) fn open_screen(cx: &AppContext, screen: Screen) {
    (cx.get::<Router>().open_screen)(cx, screen);
}

/// Opens a link or a scenario file on `screen`. JavaScript in it waits for the user's consent. Links to practice
/// sets and to positions (typed cluster states) open their own screens.
pub(crate) fn open_link(cx: &AppContext, text: &str, screen: Screen) -> Result<(), ActionError> {
    (cx.get::<Router>().open_link)(cx, text, screen)
}

/// Returns the route of the current screen, or only its destination if the run cannot be encoded.
pub(crate) fn current_route(cx: &AppContext) -> Route {
    shown_route(cx).unwrap_or_else(|_| cx.get::<ScreenState>().screen.destination().into())
}

/// Works like [`current_route`], but names a run that has only just been chosen in the menus by those choices.
pub(crate) fn address_bar_route(cx: &AppContext) -> Route {
    (cx.get::<Router>().address_bar_route)(cx)
}

/// Writes `next` to the address bar. Adds a history entry unless the two routes share one.
pub(crate) fn write_next_route(previous: &Route, next: &Route) {
    let entry = if previous.shares_history_entry(next) { HistoryEntry::Same } else { HistoryEntry::New };
    address::write(next, entry);
}

/// A closure that opens a screen whose files have been loaded. The caller drops it if the user has navigated away.
pub(crate) type OpenScreen = Box<dyn FnOnce() -> Result<(), ActionError>>;
