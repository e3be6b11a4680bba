//! Going from screen to screen: from a route to the state, and back.

use super::Actions;
use crate::address::{self, Entry};
use crate::dom;
use crate::places::{Place, words};
use crate::route::{Destination, Dialog, Layout, Page, Pane, Route};
use crate::state::{Activity, Bench, LookaheadStatus, Notice, Overlay, Parked, Screen};
use consensus_engine::internal::protocol_id;
use consensus_engine::protocol::{NodeId, Problem};
use consensus_engine::protocols::registry;
use consensus_engine::scenario::{Scenario, library, link};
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
    /// Returns the route of what the page shows. An error says why its run has no link.
    pub fn shown_route(&self) -> Result<Route, String> {
        let state = self.state();
        let mut route = Route { destination: state.screen.destination(), run: None, layout: state.layout };
        match (&state.screen, &state.bench) {
            (Screen::Loading(route, _), _) => return Ok(route.clone()),
            (Screen::Sheet(sheet), _) => route.run = Some(sheet.link()),
            (_, Bench::Waiting(link)) => route.run.clone_from(link),
            (Screen::Activity(Activity::Challenge(attempt)), _) if attempt.helped.watching => {
                route.run.clone_from(&state.own_attempt);
            }
            (Screen::Activity(activity), _) if activity.has_own_address() => {
                if let Some(solved) = activity.solved() {
                    route = Route { destination: route.destination, ..Route::of_link(solved) };
                }
            }
            _ if state.has_run() => route.run = Some(self.playback.query(Player::link)?),
            _ => {}
        }
        Ok(route)
    }

    fn route(&self) -> Route {
        self.shown_route().unwrap_or_else(|_| self.state().screen.destination().into())
    }

    /// Returns the link to the run at this moment, with the visitor's perspective.
    pub fn link(&self) -> Result<String, String> {
        let layout = Layout { perspective: self.state().layout.perspective, ..Layout::default() };
        Ok(Route { run: Some(self.playback.query(Player::link)?), layout, ..Route::default() }.fragment())
    }

    /// Puts what the page shows into the present entry of the browser's history.
    pub fn remember(&self) {
        let progress = if self.has_progress() { self.place().ok() } else { None };
        address::write_with_progress(&self.route(), Entry::Same, progress.as_deref());
    }

    /// Returns whether the screen has state that its address leaves out: the work on a lesson or a challenge, or a beat. A slide
    /// finds its beat from its address, and the host of a frame keeps the progress there.
    fn has_progress(&self) -> bool {
        match self.state().screen {
            _ if address::embedded() => false,
            Screen::Activity(_) => self.state().has_run(),
            Screen::Run => self.playback.query(|player| !player.told().is_empty()),
            _ => false,
        }
    }

    /// Returns whether the run is the opening one, untouched.
    pub fn is_calm(&self) -> bool {
        self.playback.read(|session, _| session.interventions().is_empty() && *session.scenario() == setup::opening())
    }

    /// Goes to an address, as a link does. A frame with an item opens it in a new tab.
    pub fn go(&self, route: impl Into<Route>) {
        let (route, left) = (route.into(), self.route());
        if self.holds_item() {
            return address::open_tab(&route);
        }
        if route.layout.dialog == Some(Dialog::Check) && Place::of(&self.state()) == Some(Place::Explore) {
            return self.check_in_place();
        }
        self.remember();
        let stays = left.shares_entry(&route);
        address::write(&route, if stays { Entry::Same } else { Entry::New });
        self.arrive(route);
        // The route may have been refused.
        if self.state().notice.is_some() {
            self.remember();
        }
        dom::scroll_to_top();
    }

    /// Opens the model checker for the playground's own run, over the present screen.
    fn check_in_place(&self) {
        let screen = self.state().screen.clone();
        if !matches!(screen, Screen::Run) {
            self.resume();
            self.set_screen(screen);
            self.update(|state| state.parked.replaced = false);
        }
        self.open(Overlay::Check);
    }

    /// Shows the run in another view. The back button leads to the view before it.
    pub fn show(&self, pane: Pane) {
        let state = self.state();
        let is_new = discriminant(&pane) != discriminant(&state.layout.pane)
            && matches!(state.screen, Screen::Run | Screen::Activity(_));
        if is_new {
            self.remember();
        }
        self.set_pane(pane);
        if is_new {
            address::write(&self.route(), Entry::New);
        }
    }

    /// Opens another screen with `open`, and gives it its place in the browser's history. The back button leads to the
    /// present screen as the visitor leaves it.
    pub fn visit(&self, open: impl FnOnce() -> Result<(), String>) -> Result<(), String> {
        let left = self.route();
        self.remember();
        self.park();
        open()?;
        let stays = left.shares_entry(&self.route());
        address::write(&self.route(), if stays { Entry::Same } else { Entry::New });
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

    /// Notes the playground's own run, so that *Play* leads back to it.
    fn park(&self) {
        if matches!(self.state().screen, Screen::Run) {
            let recording = Some(Rc::new(self.playback.read(|session, _| session.recording())));
            let (link, playing) = (self.playback.query(Player::link).ok(), self.playback.playing());
            self.update(|state| state.parked = Parked { recording, link, playing, replaced: false });
        }
    }

    /// Returns whether a link leads back to the playground's own run from another screen.
    fn is_parked(&self, link: &str) -> bool {
        let state = self.state();
        !matches!(state.screen, Screen::Run) && state.parked.link.as_deref() == Some(link)
    }

    /// Opens a screen. The run rests until that screen plays it.
    pub fn set_screen(&self, screen: Screen) {
        self.playback.pause();
        self.update(|state| state.open(screen));
    }

    /// Shows what the address names. If that is not possible, the page says why.
    pub fn arrive(&self, route: Route) {
        // Another view of the same moment keeps the run's branches and the learner's answers.
        let (state, shown) = (self.state(), self.route());
        if state.has_run()
            && route.layout.pane != shown.layout.pane
            && (&route.destination, &route.run) == (&shown.destination, &shown.run)
        {
            self.update(|state| (state.layout, state.overlay) = Default::default());
            return self.arrange(route.layout);
        }
        self.park();
        let visit = self.state().visit;
        let opened = self.open_route(&route);
        if let (Ok(()), Some(progress)) = (&opened, address::progress()) {
            self.restore_progress(&progress);
        }
        // Each screen has one address, and the playground as it opens needs none.
        if opened.is_ok() && (route != Route::default() || !self.is_calm()) {
            self.remember();
        }
        if opened.is_err() && self.state().visit == visit && !self.state().has_run() {
            self.resume();
        }
        self.report(opened);
    }

    fn open_route(&self, route: &Route) -> Result<(), String> {
        match (&route.destination, &route.run) {
            (Destination::Run | Destination::Set(_), Some(link)) => {
                if self.is_parked(link) {
                    self.resume();
                } else {
                    self.open_link(&route.fragment(), Screen::Run)?;
                }
            }
            (Destination::Run, None) => self.resume(),
            (Destination::Scenario(name), _) => {
                self.begin(&library::find(name).ok_or_else(|| words::no_scenario(name))?.scenario()?)?;
            }
            (Destination::Example(id), _) => self.open_example(id)?,
            (Destination::Protocol(id), _) => {
                let protocol = registry::find(id).ok_or_else(|| words::no_protocol(id))?;
                self.begin(&setup::first_run(&setup::opening(), protocol))?;
                self.playback.change(Player::skip_beginning);
            }
            (Destination::Workbench(key), Some(_)) => {
                self.open_link(&route.fragment(), Screen::Workbench(key.clone()))?
            }
            (Destination::Workbench(key), None) => self.enter_workbench(Screen::Workbench(key.clone()), None),
            (Destination::Practice(kind, seed), _) => self.open_named_practice(kind, seed.as_deref())?,
            (Destination::Page(Page::Histories), _) => {
                self.set_screen(Screen::History(Rc::new(JudgedHistory::of_file(clients::words::EXAMPLE)?), None));
            }
            (Destination::Page(page), _) => self.set_screen(Screen::Page(page.clone())),
            (Destination::Lesson(..) | Destination::ReleasedStep(..) | Destination::Challenge(_), _)
            | (Destination::Deck(..) | Destination::Set(_), _) => self.load(route.clone()),
        }
        self.arrange(route.layout);
        Ok(())
    }

    /// Opens the run that shows a term of the glossary, or the tool that does.
    fn open_example(&self, id: &str) -> Result<(), String> {
        let entry = glossary::find(id).ok_or_else(|| words::no_example(id))?;
        let example = entry.example();
        if example.tool == Some(Tool::Map) {
            return self.open_route(&Page::MAP.into());
        }
        let mut scenario = example.scenario.and_then(library::find).ok_or_else(|| words::no_example(id))?.scenario()?;
        if !example.note.is_empty() {
            (scenario.title, scenario.watch) = (words::example(entry.term), example.note.to_owned());
        }
        scenario.opens_at_us = example.opens_at_us.or(scenario.opens_at_us);
        self.begin(&scenario)?;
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
        let (actions, visit, names_step) = (self.clone(), self.state().visit, address::names_step());
        let progress = address::progress();
        yew::platform::spawn_local(async move {
            let open = match &route.destination {
                Destination::Deck(source, slide) => actions.find_slide(source, *slide, route.run.clone()).await,
                Destination::Set(file) => actions.find_set(file).await,
                _ => actions.find_activity(&route, names_step).await,
            };
            if actions.state().visit != visit {
                return;
            }
            match open.and_then(|open| open()) {
                Ok(()) => {
                    if let Some(progress) = progress {
                        actions.restore_progress(&progress);
                    }
                    actions.arrange(route.layout);
                    if actions.holds_item() {
                        actions.hold_item();
                    }
                }
                Err(sentence) => actions.update(|state| state.screen = Screen::Loading(route, Some(sentence))),
            }
            actions.remember();
        });
    }

    /// Starts a run in the playground.
    fn begin(&self, scenario: &Scenario) -> Result<(), String> {
        self.playback.change(|player| player.start(scenario))?;
        self.show_run_on(Screen::Run);
        if !address::embedded() {
            self.play();
            self.playback.change(Player::tell_even_rounds);
        }
        Ok(())
    }

    /// Shows the playground's own run as the visitor has left it.
    fn resume(&self) {
        let Parked { recording, playing, replaced, .. } = self.state().parked.clone();
        // A run that is still there keeps its branches.
        if replaced
            && recording.is_none_or(|parked| self.playback.change(|player| player.open((*parked).clone())).is_err())
        {
            self.playback.change(crate::playback::open_first_run);
        }
        self.show_run_on(Screen::Run);
        self.playback.change(if playing { Player::play } else { Player::pause });
    }

    /// Opens a link or a scenario file on a screen. A program waits for consent, and a practice set has its own screen.
    pub fn open_link(&self, text: &str, screen: Screen) -> Result<(), String> {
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
        self.open_allowed(text, screen)
    }

    /// Opens a link or a scenario file that carries no program, or one that the visitor has agreed to run.
    pub fn open_allowed(&self, text: &str, screen: Screen) -> Result<(), String> {
        let warning = self.open_recording(text)?;
        self.show_run_on(screen);
        self.notice(warning.map(|warning| Notice::Warning(warning.to_string())));
        self.arrange(Route::of_link(text).layout);
        Ok(())
    }

    /// Gives the run of a link or of a scenario file to the player.
    fn open_recording(&self, text: &str) -> Result<Option<link::Notice>, String> {
        if consensus_engine::scenario::json::resembles(text) {
            let scenario = Scenario::from_json(text)?;
            return self.playback.change(|player| player.start(&scenario)).map(|()| None);
        }
        let (recording, warning) = link::decode(text)?;
        self.playback.change(|player| player.open(recording)).map(|()| warning)
    }

    /// Shows the run that the player has just been given, on the present screen if that takes any run.
    pub fn show_run(&self) {
        self.show_run_on(self.state().screen.clone());
    }

    /// Shows the run of a session in a lesson or a challenge.
    pub(super) fn take(&self, session: Session, activity: Activity) {
        self.playback.change(|player| player.take(session));
        self.show_run_on(Screen::Run);
        self.work_on(activity);
    }

    pub(super) fn show_run_on(&self, screen: Screen) {
        let scenario = Rc::new(self.playback.scenario());
        // A frame shows the run of a program alone.
        let benched = workbench::is_script(scenario.protocol) && !address::embedded();
        let screen = match screen {
            Screen::Slide(_) => screen,
            Screen::Workbench(_) if benched => screen,
            _ if benched => Screen::Workbench(String::new()),
            _ => Screen::Run,
        };
        self.playback.set_options(|options| (options.details, options.perspective) = (None, None));
        self.update(|state| {
            state.open(screen);
            state.bench = if benched { Bench::Running } else { Bench::Closed };
            if scenario.protocol.problem == Problem::Broadcast {
                state.lookahead = None;
            }
            (state.scenario, state.parked.replaced) = (scenario, true);
        });
        self.playback.publish();
    }

    /// Opens what a layout names, as far as the run has it.
    fn arrange(&self, asked: Layout) {
        let state = self.state();
        if !state.has_run() || asked == Layout::default() {
            return;
        }
        let (events, messages) =
            self.playback.read(|session, _| (session.world().events(), session.world().trace().messages.len()));
        let exists = |node: &NodeId| node.0 < state.scenario.nodes;
        let mut layout = Layout { perspective: asked.perspective.filter(exists), ..Layout::default() };
        if address::embedded() {
            return self.update(|state| state.layout = layout);
        }
        layout.pane = match asked.pane {
            Pane::Compare(kind) if !Kind::of(&state.scenario).contains(&kind) => {
                self.refuse(words::NO_COMPARISON.to_owned());
                Pane::Stage
            }
            pane => pane,
        };
        layout.fault = asked.fault.filter(|_| matches!(layout.pane, Pane::Compare(_)));
        layout.explained = asked.explained.filter(|event| *event < events && layout.pane == Pane::Diagram);
        layout.clocks = if layout.pane == Pane::Diagram { asked.clocks } else { None };
        layout.details = asked.details.filter(|details| match details {
            _ if !matches!(layout.pane, Pane::Stage | Pane::Diagram) => false,
            Details::Node(node) => exists(node),
            Details::Message(id) => (*id as usize) < messages,
            Details::Algorithm(node) => node.iter().all(exists) && !workbench::is_script(state.scenario.protocol),
            _ => true,
        });
        self.update(|state| state.layout = layout);
        match asked.dialog {
            Some(Dialog::Share) => self.share(),
            Some(Dialog::Check) => self.open(Overlay::Check),
            Some(Dialog::Settings) => self.open(Overlay::Settings),
            Some(Dialog::Networks) => self.open(Overlay::Models),
            Some(Dialog::Partition) => self.open(Overlay::Partition),
            Some(Dialog::Figure) => self.open(Overlay::Figure(figure::Request::default())),
            Some(Dialog::Keys) => self.open(Overlay::Keys),
            Some(Dialog::More) => self.open(Overlay::More),
            None => {}
        }
    }
}

/// Opens what was loaded for a route. An error is one sentence.
pub(super) type Opening = Box<dyn FnOnce() -> Result<(), String>>;
