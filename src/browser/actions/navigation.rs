//! Navigation: opens the screen that a [`Route`] (a parsed URL) describes, and keeps the browser's history in sync.
//!
//! A *link* is a run encoded as text. All screens share one player, so the run of the main playground screen is
//! *suspended* (saved) while another screen is open. The *workbench* is the editor for protocols written in JavaScript.

use super::{ActionError, Actions};
use crate::address::{self, HistoryEntry};
use crate::dom;
use crate::route::{Destination, Dialog, Layout, Page, Pane, Route};
use crate::sections::{Section, words};
use crate::state::{Activity, LookaheadStatus, Notice, Overlay, Screen, SuspendedRun, WorkbenchStatus};
use consensus_engine::internal::protocol_id;
use consensus_engine::protocol::{NodeId, Problem};
use consensus_engine::protocols::registry;
use consensus_engine::scenario::{RecordingError, Scenario, library, link};
use consensus_engine::session::Session;
use consensus_presentation::clients::{self, history_file::JudgedHistory};
use consensus_presentation::compare::Kind;
use consensus_presentation::details::Details;
use consensus_presentation::glossary::{self, Tool};
use consensus_presentation::player::Player;
use consensus_presentation::{figure, setup, workbench};
use std::mem::discriminant;
use std::rc::Rc;

impl Actions {
    /// Returns the route of the current screen. Fails if its run cannot be encoded as a link.
    pub fn shown_route(&self) -> Result<Route, RecordingError> {
        let state = self.state();
        let mut route = Route { destination: state.screen.destination(), run: None, layout: state.layout };
        match (&state.screen, &state.bench) {
            (Screen::Loading(route, _), _) => return Ok(route.clone()),
            (Screen::Sheet(sheet), _) => route.run = Some(sheet.link()),
            (_, WorkbenchStatus::Waiting(link)) => route.run.clone_from(link),
            (Screen::Activity(Activity::Challenge(attempt)), _) if attempt.helped.watching => {
                route.run.clone_from(&state.own_attempt);
            }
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
    fn route(&self) -> Route {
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
    fn has_progress(&self) -> bool {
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
        if route.layout.dialog == Some(Dialog::Check) && Section::of(&self.state()) == Some(Section::Explore) {
            return self.check_in_place();
        }
        self.save_to_history();
        let shares_history_entry = previous.shares_history_entry(&route);
        address::write(&route, if shares_history_entry { HistoryEntry::Same } else { HistoryEntry::New });
        self.show_route(route);
        // A notice may mean that the route was rejected, so make the URL match the screen.
        if self.state().notice.is_some() {
            self.save_to_history();
        }
        dom::scroll_to_top();
    }

    /// Opens the model checker for the playground's own run, over the current screen.
    fn check_in_place(&self) {
        let screen = self.state().screen.clone();
        if !matches!(screen, Screen::Run) {
            self.resume_suspended_run();
            self.set_screen(screen);
            self.update(|state| state.suspended.replaced = false);
        }
        self.open(Overlay::Check);
    }

    /// Switches to another view of the run. The back button returns to the previous view.
    pub fn show_pane(&self, pane: Pane) {
        let state = self.state();
        let is_new = discriminant(&pane) != discriminant(&state.layout.pane)
            && matches!(state.screen, Screen::Run | Screen::Activity(_));
        if is_new {
            self.save_to_history();
        }
        self.set_pane(pane);
        if is_new {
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
        let shares_history_entry = previous.shares_history_entry(&self.route());
        address::write(&self.route(), if shares_history_entry { HistoryEntry::Same } else { HistoryEntry::New });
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

    /// Saves the playground's run if it is on screen, so that *Play* can return to it.
    fn suspend_run(&self) {
        if matches!(self.state().screen, Screen::Run) {
            let recording = Some(Rc::new(self.playback.read(|session, _| session.recording())));
            let link = self.playback.query(Player::try_link).ok();
            let playing = self.playback.playing();
            self.update(|state| state.suspended = SuspendedRun { recording, link, playing, replaced: false });
        }
    }

    /// Returns whether a link leads back to the playground's own run from another screen.
    fn is_suspended(&self, link: &str) -> bool {
        let state = self.state();
        !matches!(state.screen, Screen::Run) && state.suspended.link.as_deref() == Some(link)
    }

    /// Pauses the run and switches to `screen`, without changing the history.
    pub fn set_screen(&self, screen: Screen) {
        self.playback.pause();
        self.update(|state| state.open(screen));
    }

    /// Opens a route that is already in the address bar, and shows any error as a notice.
    pub fn show_route(&self, route: Route) {
        // If only the pane differs, do not reopen the run: that would lose its branches and the learner's answers.
        let state = self.state();
        let shown = self.route();
        if state.has_run()
            && route.layout.pane != shown.layout.pane
            && (&route.destination, &route.run) == (&shown.destination, &shown.run)
        {
            self.update(|state| {
                state.layout = Layout::default();
                state.overlay = None;
            });
            return self.apply_layout(route.layout);
        }
        self.suspend_run();
        let visit = self.state().visit;
        let opened = self.open_route(&route);
        if let (Ok(()), Some(progress)) = (&opened, address::progress()) {
            self.restore_progress(&progress);
        }
        // Rewrite the URL in its canonical form. The untouched default run keeps the bare URL.
        if opened.is_ok() && (route != Route::default() || !self.is_untouched_default_run()) {
            self.save_to_history();
        }
        // Fall back to the playground if the failure left nothing to show.
        if opened.is_err() && self.state().visit == visit && !self.state().has_run() {
            self.resume_suspended_run();
        }
        self.report_error(opened);
    }

    fn open_route(&self, route: &Route) -> Result<(), ActionError> {
        match (&route.destination, &route.run) {
            (Destination::Run | Destination::Set(_), Some(link)) => {
                if self.is_suspended(link) {
                    self.resume_suspended_run();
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
                self.set_screen(Screen::History(Rc::new(JudgedHistory::try_of_file(clients::words::EXAMPLE)?), None));
            }
            (Destination::Page(page), _) => self.set_screen(Screen::Page(page.clone())),
            (Destination::Lesson(..) | Destination::ReleasedStep(..) | Destination::Challenge(_), _)
            | (Destination::Deck(..) | Destination::Set(_), _) => self.load(route.clone()),
        }
        self.apply_layout(route.layout);
        Ok(())
    }

    /// Opens the run or the tool that illustrates a glossary term.
    fn open_example(&self, id: &str) -> Result<(), ActionError> {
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

    /// Opens a route whose files must be loaded first.
    fn load(&self, route: Route) {
        self.set_screen(Screen::Loading(route.clone(), None));
        let actions = self.clone();
        let visit = self.state().visit;
        let has_step_parameter = address::has_step_parameter();
        let progress = address::progress();
        yew::platform::spawn_local(async move {
            let open = match &route.destination {
                Destination::Deck(source, slide) => actions.load_slide(source, *slide, route.run.clone()).await,
                Destination::Set(file) => actions.load_practice_set(file).await,
                _ => actions.load_activity(&route, has_step_parameter).await,
            };
            // Drop the result if the user navigated elsewhere while it was loading.
            if actions.state().visit != visit {
                return;
            }
            match open.and_then(|open| open()) {
                Ok(()) => {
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

    /// Starts a run in the playground.
    fn start_in_playground(&self, scenario: &Scenario) -> Result<(), ActionError> {
        self.playback.change(|player| player.try_start(scenario))?;
        self.show_run_on(Screen::Run);
        if !address::embedded() {
            self.play();
            self.playback.change(Player::tell_even_rounds);
        }
        Ok(())
    }

    /// Returns to the playground's suspended run, or to the default run if that cannot be restored.
    fn resume_suspended_run(&self) {
        let SuspendedRun { recording, playing, replaced, .. } = self.state().suspended.clone();
        // Reopening loses the run's branches, so do it only if the player has had another run since.
        if replaced {
            let restored = recording
                .is_some_and(|suspended| self.playback.change(|player| player.try_open((*suspended).clone())).is_ok());
            if !restored {
                self.playback.change(crate::playback::open_first_run);
            }
        }
        self.show_run_on(Screen::Run);
        self.playback.change(if playing { Player::play } else { Player::pause });
    }

    /// Opens a link or a scenario file on `screen`. JavaScript in it waits for the user's consent. Links to practice
    /// sets and to positions (typed cluster states) open their own screens.
    pub fn open_link(&self, text: &str, screen: Screen) -> Result<(), ActionError> {
        if !consensus_engine::scenario::json::resembles(text)
            && let Some(page) = Page::of_position_link(text)
        {
            self.set_screen(Screen::Page(page));
            return Ok(());
        }
        if protocol_id(text).is_none()
            && let Some(opened) = self.open_sheet(text)
        {
            return opened;
        }
        if consensus_engine::scenario::program::peek(text).is_some() {
            self.enter_workbench(screen, Some(text.to_owned()));
            return Ok(());
        }
        self.open_trusted_link(text, screen)
    }

    /// Opens a link or a scenario file that carries no program, or one that the user has agreed to run.
    pub fn open_trusted_link(&self, text: &str, screen: Screen) -> Result<(), ActionError> {
        let warning = self.open_recording(text)?;
        self.show_run_on(screen);
        self.set_notice(warning.map(|warning| Notice::Warning(warning.to_string())));
        self.apply_layout(Route::of_link(text).layout);
        Ok(())
    }

    /// Loads the run of a link or a scenario file into the player. Returns the link decoder's warning, if any.
    fn open_recording(&self, text: &str) -> Result<Option<link::Notice>, ActionError> {
        if consensus_engine::scenario::json::resembles(text) {
            let scenario = Scenario::try_from_json(text)?;
            self.playback.change(|player| player.try_start(&scenario))?;
            return Ok(None);
        }
        let (recording, warning) = link::try_decode(text)?;
        self.playback.change(|player| player.try_open(recording))?;
        Ok(warning)
    }

    /// Shows the run that was just loaded into the player, staying on the current screen if that can show it.
    pub fn show_run(&self) {
        self.show_run_on(self.state().screen.clone());
    }

    /// Shows the run of a session in a lesson or a challenge.
    pub(super) fn show_session(&self, session: Session, activity: Activity) {
        self.playback.change(|player| player.take(session));
        self.show_run_on(Screen::Run);
        self.show_activity(activity);
    }

    /// Shows the player's run. A slide can show any run; otherwise a JavaScript protocol opens in the workbench, and a
    /// built-in one in the playground.
    pub(super) fn show_run_on(&self, screen: Screen) {
        let scenario = Rc::new(self.playback.scenario());
        // An iframe shows the run of a JavaScript protocol without the editor.
        let needs_workbench = workbench::is_script(scenario.protocol) && !address::embedded();
        let screen = match screen {
            Screen::Slide(_) => screen,
            Screen::Workbench(_) if needs_workbench => screen,
            _ if needs_workbench => Screen::Workbench(String::new()),
            _ => Screen::Run,
        };
        self.playback.set_options(|options| {
            options.details = None;
            options.perspective = None;
        });
        self.update(|state| {
            state.open(screen);
            state.bench = if needs_workbench { WorkbenchStatus::Running } else { WorkbenchStatus::Closed };
            if scenario.protocol.problem == Problem::Broadcast {
                state.lookahead = None;
            }
            state.scenario = scenario;
            state.suspended.replaced = true;
        });
        self.playback.publish();
    }

    /// Applies a layout from a URL, ignoring the parts that are invalid for the current run.
    fn apply_layout(&self, requested: Layout) {
        let state = self.state();
        if !state.has_run() || requested == Layout::default() {
            return;
        }
        let (event_count, message_count) =
            self.playback.read(|session, _| (session.world().events(), session.world().trace().messages.len()));
        let exists = |node: &NodeId| node.0 < state.scenario.nodes;
        let mut layout = Layout { perspective: requested.perspective.filter(exists), ..Layout::default() };
        if address::embedded() {
            return self.update(|state| state.layout = layout);
        }
        layout.pane = match requested.pane {
            Pane::Compare(kind) if !Kind::of(&state.scenario).contains(&kind) => {
                self.show_error(words::NO_COMPARISON);
                Pane::Stage
            }
            pane => pane,
        };
        if matches!(layout.pane, Pane::Compare(_)) {
            layout.fault = requested.fault;
        }
        if layout.pane == Pane::Diagram {
            layout.explained = requested.explained.filter(|event| *event < event_count);
            layout.clocks = requested.clocks;
        }
        if matches!(layout.pane, Pane::Stage | Pane::Diagram) {
            layout.details = requested.details.filter(|details| match details {
                Details::Node(node) => exists(node),
                Details::Message(id) => (*id as usize) < message_count,
                Details::Algorithm(node) => node.iter().all(exists) && !workbench::is_script(state.scenario.protocol),
                _ => true,
            });
        }
        self.update(|state| state.layout = layout);
        if let Some(dialog) = requested.dialog {
            self.open_dialog(dialog);
        }
    }

    fn open_dialog(&self, dialog: Dialog) {
        match dialog {
            Dialog::Share => self.share(),
            Dialog::Check => self.open(Overlay::Check),
            Dialog::Settings => self.open(Overlay::Settings),
            Dialog::Networks => self.open(Overlay::Models),
            Dialog::Partition => self.open(Overlay::Partition),
            Dialog::Figure => self.open(Overlay::Figure(figure::Request::default())),
            Dialog::Keys => self.open(Overlay::Keys),
            Dialog::More => self.open(Overlay::More),
        }
    }
}

/// A closure that opens a screen whose files have been loaded. The caller drops it if the user has navigated away.
pub(super) type OpenScreen = Box<dyn FnOnce() -> Result<(), ActionError>>;
