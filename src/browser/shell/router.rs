//! Navigation: opens the screen that a [`Route`] (a parsed URL) describes, and keeps the browser's history in sync.
//!
//! A *link* is a run encoded as text. All screens share one player, so the run of the main playground screen is
//! *suspended* (saved) while another screen is open. The *workbench* is the editor for protocols written in JavaScript.
//!
//! There are four ways to change the screen. `navigate` takes a route, writes it to the history and opens it. `visit`
//! is for content that is already in memory: it opens the screen first, and derives the route from it. `show_route`
//! opens a route that is already in the address bar, as after the back button. `set_screen` ignores the history.

use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::sections::{Section, words};
use crate::browser::navigation::state::{Activity, LookaheadStatus, Overlay, Screen, WorkbenchStatus};
use crate::browser::platform::address::{self, HistoryEntry};
use crate::browser::platform::dom;
use crate::browser::play::actions::run::Actions;
use crate::route::{Destination, Dialog, Layout, Page, Pane, Route};
use consensus_engine::protocols::registry;
use consensus_engine::scenario::{RecordingError, library};
use consensus_presentation::clients::{self, history_file::JudgedHistory};
use consensus_presentation::compare::Kind;
use consensus_presentation::glossary::{self, Tool};
use consensus_presentation::player::Player;
use consensus_presentation::setup;
use std::mem::discriminant;
use std::rc::Rc;

impl Actions {
    /// Returns the route of the current screen. Fails if its run cannot be encoded as a link.
    pub fn shown_route(&self) -> Result<Route, RecordingError> {
        let state = self.state();
        let mut route = Route { destination: state.screen.destination(), run: None, layout: state.layout };
        match (&state.screen, &state.bench) {
            (Screen::Loading(requested, _), _) => return Ok(requested.clone()),
            (Screen::Sheet(sheet), _) => route.run = Some(sheet.link()),
            // The link's code has not run, for example because it awaits consent. Keep that link in the URL.
            (_, WorkbenchStatus::Waiting(link)) => route.run.clone_from(link),
            // Keep the author's solution out of the URL while the learner watches it.
            (Screen::Activity(Activity::Challenge(attempt)), _) if attempt.helped.watching => {
                route.run.clone_from(&state.own_attempt);
            }
            // The URL of a lesson step has no run, and a solved challenge keeps the link of its solution.
            (Screen::Activity(activity), _) if activity.has_own_address() => {
                if let Some(solved) = activity.solved() {
                    route = Route { destination: route.destination, ..Route::of_link(solved) };
                }
            }
            _ if state.has_run() => route.run = Some(self.playback.query(Player::try_link)?),
            _ => {}
        }
        Ok(route)
    }

    /// Returns the route of the current screen, or only its destination if the run cannot be encoded.
    pub fn route(&self) -> Route {
        self.shown_route().unwrap_or_else(|_| self.state().screen.destination().into())
    }

    /// Returns the link to the run at this moment, with the user's perspective.
    pub fn link(&self) -> Result<String, RecordingError> {
        let layout = Layout { perspective: self.state().layout.perspective, ..Layout::default() };
        Ok(Route { run: Some(self.playback.query(Player::try_link)?), layout, ..Route::default() }.fragment())
    }

    /// Saves the current screen and its progress in the current history entry.
    pub fn save_to_history(&self) {
        let progress = if self.has_progress() { self.snapshot().ok() } else { None };
        address::write_with_progress(&self.route(), HistoryEntry::Same, progress.as_deref());
    }

    /// Returns whether the history entry must store state that the URL omits: progress in a lesson, a challenge or a
    /// narration. A slide restores its narration from the URL, and an iframe's progress is stored by its host page.
    pub fn has_progress(&self) -> bool {
        if address::embedded() {
            return false;
        }
        match self.state().screen {
            Screen::Activity(_) => self.state().has_run(),
            Screen::Run => self.playback.query(|player| !player.narrated_beats().is_empty()),
            _ => false,
        }
    }

    /// Returns whether the run is the default one, with no interventions.
    pub fn is_untouched_default_run(&self) -> bool {
        self.playback.read(|session, _| session.interventions().is_empty() && *session.scenario() == setup::opening())
    }

    /// Navigates to a route. An iframe that is tied to one embedded item opens the route in a new tab instead.
    pub fn navigate(&self, route: impl Into<Route>) {
        let route = route.into();
        let previous = self.route();
        if self.has_embedded_item() {
            return address::open_tab(&route);
        }
        // The Check tab of the Explore section opens a dialog, without leaving that section.
        if route.layout.dialog == Some(Dialog::Check) && Section::of(&self.state()) == Some(Section::Explore) {
            return self.open_checker_over_screen();
        }
        self.save_to_history();
        write_next_route(&previous, &route);
        self.show_route(route);
        // A notice may mean that the route was rejected, so make the URL match the screen.
        if self.state().notice.is_some() {
            self.save_to_history();
        }
        dom::scroll_to_top();
    }

    /// Opens the model checker for the playground's own run, over the current screen.
    pub fn open_checker_over_screen(&self) {
        let screen = self.state().screen.clone();
        if !matches!(screen, Screen::Run) {
            // The checker reads the player's run. Loading the playground's run also switches screens, so switch back,
            // and record that the player already holds that run.
            self.resume_suspended_run();
            self.set_screen(screen);
            self.update(|state| state.suspended.replaced = false);
        }
        self.open(Overlay::Check);
    }

    /// Switches to another view of the run. The back button returns to the previous view.
    pub fn show_pane(&self, pane: Pane) {
        let state = self.state();
        let is_other_pane = discriminant(&pane) != discriminant(&state.layout.pane);
        let adds_history_entry = is_other_pane && matches!(state.screen, Screen::Run | Screen::Activity(_));
        if adds_history_entry {
            self.save_to_history();
        }
        self.set_pane(pane);
        if adds_history_entry {
            address::write(&self.route(), HistoryEntry::New);
        }
    }

    /// Calls `open` to switch screens, and updates the history so that the back button returns to the current screen in
    /// its current state.
    pub fn visit(&self, open: impl FnOnce() -> Result<(), ActionError>) -> Result<(), ActionError> {
        let previous = self.route();
        self.save_to_history();
        self.suspend_run();
        open()?;
        write_next_route(&previous, &self.route());
        dom::scroll_to_top();
        Ok(())
    }

    /// Goes to a screen without a run.
    pub fn visit_screen(&self, screen: Screen) {
        let _ = self.visit(|| {
            self.set_screen(screen);
            Ok(())
        });
    }

    /// Pauses the run and switches to `screen`, without changing the history.
    pub fn set_screen(&self, screen: Screen) {
        self.playback.pause();
        self.update(|state| state.open(screen));
    }

    /// Opens a route that is already in the address bar, and shows any error as a notice.
    pub fn show_route(&self, route: Route) {
        // If only the pane differs, do not reopen the run: that would lose its branches and the learner's answers.
        if self.differs_only_in_pane(&route) {
            self.update(|state| {
                state.layout = Layout::default();
                state.overlay = None;
            });
            return self.apply_layout(route.layout);
        }

        self.suspend_run();
        // `visit` is a counter that increases whenever a screen opens.
        let previous_visit = self.state().visit;
        if let Err(error) = self.open_route(&route) {
            // Fall back to the playground if the failure left nothing to show.
            let has_opened_screen = self.state().visit != previous_visit;
            if !has_opened_screen && !self.state().has_run() {
                self.resume_suspended_run();
            }
            return self.show_error(error);
        }

        if let Some(progress) = address::progress() {
            self.restore_progress(&progress);
        }
        // Rewrite the URL in its canonical form.
        let keeps_bare_url = route == Route::default() && self.is_untouched_default_run();
        if !keeps_bare_url {
            self.save_to_history();
        }
    }

    /// Returns whether `route` shows the current run in another pane.
    pub fn differs_only_in_pane(&self, route: &Route) -> bool {
        let current = self.route();
        let is_same_run = route.destination == current.destination && route.run == current.run;
        self.state().has_run() && is_same_run && route.layout.pane != current.layout.pane
    }

    pub fn open_route(&self, route: &Route) -> Result<(), ActionError> {
        match (&route.destination, &route.run) {
            (Destination::Run | Destination::Set(_), Some(link)) => {
                if self.leads_to_suspended_run(link) {
                    self.resume_suspended_run();
                } else if self.plan_link(&route.fragment(), |_| {}).is_some() {
                    self.load(route.clone());
                } else {
                    self.open_link(&route.fragment(), Screen::Run)?;
                }
            }
            (Destination::Run, None) => self.resume_suspended_run(),
            (Destination::Scenario(name), _) => {
                let shipped = library::find(name).ok_or_else(|| ActionError::UnknownScenario { name: name.clone() })?;
                self.start_in_playground(&shipped.try_scenario()?)?;
            }
            (Destination::Example(id), _) => self.open_example(id)?,
            (Destination::Protocol(id), _) => {
                let protocol = registry::find(id).ok_or_else(|| ActionError::UnknownProtocol { id: id.clone() })?;
                self.start_in_playground(&setup::first_run(&setup::opening(), protocol))?;
                self.playback.change(Player::skip_beginning);
            }
            (Destination::Workbench(key), Some(_)) => {
                self.open_link(&route.fragment(), Screen::Workbench(key.clone()))?
            }
            (Destination::Workbench(key), None) => self.enter_workbench(Screen::Workbench(key.clone()), None),
            (Destination::Practice(kind, seed), _) => self.open_named_practice(kind, seed.as_deref())?,
            (Destination::Page(Page::Histories), _) => {
                let example = JudgedHistory::try_of_file(clients::words::EXAMPLE)?;
                self.set_screen(Screen::History(Rc::new(example), None));
            }
            (Destination::Page(page), _) => self.set_screen(Screen::Page(page.clone())),
            (Destination::Lesson(..) | Destination::ReleasedStep(..) | Destination::Challenge(_), _)
            | (Destination::Deck(..) | Destination::Set(_), _) => self.load(route.clone()),
        }
        self.apply_layout(route.layout);
        Ok(())
    }

    /// Opens the run or the tool that illustrates a glossary term.
    pub fn open_example(&self, id: &str) -> Result<(), ActionError> {
        let unknown = || ActionError::UnknownExample { id: id.to_owned() };
        let entry = glossary::find(id).ok_or_else(unknown)?;
        let example = entry.example();
        if example.tool == Some(Tool::Map) {
            return self.open_route(&Page::MAP.into());
        }
        let mut scenario = example.scenario.and_then(library::find).ok_or_else(unknown)?.try_scenario()?;
        if !example.note.is_empty() {
            scenario.title = words::example(entry.term);
            scenario.watch = example.note.to_owned();
        }
        scenario.opens_at_us = example.opens_at_us.or(scenario.opens_at_us);
        self.start_in_playground(&scenario)?;
        match example.tool {
            Some(Tool::Check) => self.open(Overlay::Check),
            Some(Tool::Compare) => self.set_pane(Pane::Compare(Kind::Protocols)),
            Some(Tool::Share) => self.share(),
            Some(Tool::Lookahead) => self.update(|state| state.lookahead = Some(LookaheadStatus::Waiting)),
            _ => {}
        }
        Ok(())
    }

    /// Opens a route whose files must be loaded first, or whose run must be planned.
    pub fn load(&self, route: Route) {
        self.set_screen(Screen::Loading(route.clone(), None));
        let actions = self.clone();
        let visit = self.state().visit;
        let has_step_parameter = address::has_step_parameter();
        let progress = address::progress();
        yew::platform::spawn_local(async move {
            let open = match &route.destination {
                Destination::Deck(source, slide) => actions.load_slide(source, *slide, route.run.clone()).await,
                Destination::Run => {
                    let actions = actions.clone();
                    let link = route.fragment();
                    Ok(Box::new(move || actions.open_link_when_planned(&link)) as OpenScreen)
                }
                Destination::Set(file) => actions.load_practice_set(file).await,
                _ => actions.load_activity(&route, has_step_parameter).await,
            };
            // Drop the result if the user navigated elsewhere while it was loading.
            if actions.state().visit != visit {
                return;
            }
            match open.and_then(|open| open()) {
                Ok(()) => {
                    if !actions.finish_planning().await {
                        return;
                    }
                    if let Some(progress) = progress {
                        actions.restore_progress(&progress);
                    }
                    actions.apply_layout(route.layout);
                    if actions.has_embedded_item() {
                        actions.pin_embedded_item();
                    }
                }
                Err(error) => actions.update(|state| state.screen = Screen::Loading(route, Some(error.to_string()))),
            }
            actions.save_to_history();
        });
    }
}

/// Writes `next` to the address bar. Adds a history entry unless the two routes share one.
fn write_next_route(previous: &Route, next: &Route) {
    let entry = if previous.shares_history_entry(next) { HistoryEntry::Same } else { HistoryEntry::New };
    address::write(next, entry);
}

/// A closure that opens a screen whose files have been loaded. The caller drops it if the user has navigated away.
pub type OpenScreen = Box<dyn FnOnce() -> Result<(), ActionError>>;
