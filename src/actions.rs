//! What components can do: change the root's state, and act upon the run.

mod deck;
mod homework;
mod learning;
mod practice;
mod workbench;

pub use deck::{names_deck, use_deck};
pub use homework::{markable, named_student};
pub use learning::{names_course, names_lesson, use_course, use_courses, use_history, with_collection};
pub use practice::{names_practice, practice_address, use_practice};
pub use workbench::{loaded_workbench, names_workbench, use_workbench};

use crate::address::{Layout, Opened};
use crate::playback::Playback;
use crate::state::{Action, Notice, Overlay, Screen, State, Tool};
use crate::{address, dom};
use consensus_engine::learning::lesson::Answer;
use consensus_engine::protocol::{NodeId, SettingValue};
use consensus_engine::protocols::registry;
use consensus_engine::scenario::{self, Scenario, Verb, library, link};
use consensus_engine::storm;
use consensus_presentation::clients::history_file::JudgedHistory;
use consensus_presentation::details::Details;
use consensus_presentation::headline::Try;
use consensus_presentation::network::cuts;
use consensus_presentation::player::Player;
use consensus_presentation::setup;
use consensus_presentation::{site, spacetime};
use std::rc::Rc;
use yew::prelude::*;

/// The delay that *Slow down* adds to each message of a node, µs.
pub const SLOW_US: u64 = 200_000;

/// The actions of the page. The root provides them to all components.
#[derive(Clone, PartialEq)]
pub struct Actions {
    /// The run.
    pub playback: Playback,
    /// The root's state.
    pub state: UseReducerDispatcher<State>,
}

/// Returns the page's actions.
#[hook]
pub fn use_actions() -> Actions {
    use_context::<Actions>().expect("the root provides the actions")
}

impl Actions {
    /// Changes the root's state.
    pub fn dispatch(&self, action: Action) {
        self.state.dispatch(action);
    }

    /// Returns what a button does on a click.
    pub fn on(&self, click: fn(&Actions)) -> Callback<MouseEvent> {
        let actions = self.clone();
        Callback::from(move |_| click(&actions))
    }

    /// Opens a dialog or a menu.
    pub fn open(&self, overlay: Overlay) {
        self.dispatch(Action::Overlay(Some(overlay)));
    }

    /// Closes the dialog or menu that is open.
    pub fn close(&self) {
        self.dispatch(Action::Overlay(None));
    }

    /// Opens something beside the stage, or closes it.
    pub fn details(&self, details: Option<Details>) {
        self.dispatch(Action::Details(details));
    }

    /// Shows another screen. The browser's back button leads back from the lists of scenarios and lessons.
    pub fn show(&self, screen: Screen) {
        let name = screen.name_in_history();
        if name != dom::screen_in_history() {
            // It leads to the run as the visitor leaves it.
            if !learning::names_lesson() {
                address::remember(&self.playback);
            }
            dom::push_screen(name);
        }
        self.dispatch(Action::Screen(screen));
    }

    /// Shows the screen of the present entry in the browser's history.
    pub fn show_screen_in_history(&self) {
        if !self.open_named_practice() {
            self.dispatch(Action::Screen(Screen::in_history(&dom::screen_in_history())));
        }
    }

    /// Shows the result of an action.
    pub fn notify(&self, sentence: String) {
        self.dispatch(Action::Notice(Some(Notice::Done(sentence))));
    }

    /// Shows the reason why an action was not possible.
    pub fn refuse(&self, sentence: String) {
        self.dispatch(Action::Notice(Some(Notice::Refused(sentence))));
    }

    /// Executes a script verb at the cursor, and shows whether it had an effect.
    pub fn perform(&self, verb: Verb) {
        self.intervene(scenario::Action::Step(verb));
    }

    /// Executes an intervention at the cursor, and shows whether it had an effect.
    pub fn intervene(&self, action: scenario::Action) {
        if let Some(why) = self.playback.query(|player| player.refuses(&action)) {
            return self.refuse(consensus_presentation::learning::words::refused(&why));
        }
        self.notify_of(self.playback.change(|player| player.act(action)));
    }

    /// Says why an action had no effect. What it has done can be seen on the stage. Where a person delivers the messages, time
    /// goes on until the next one waits: a node that has got a message may have to write to its disk first.
    fn notify_of(&self, done: bool) {
        if done && self.playback.read(|session, _| session.world().network().manual()) {
            if dom::reduced_motion() { self.playback.change(Player::rest) } else { self.playback.play() }
        }
        let refused = (!done).then(|| Notice::Refused(site::ENDED.to_owned()));
        self.dispatch(Action::Notice(refused));
    }

    /// Does what the headline suggests.
    pub fn follow(&self, what: &Try) {
        match what {
            Try::Act(actions) => actions.iter().for_each(|action| self.intervene(action.clone())),
            Try::ActAt(event, actions) => {
                if self.playback.read(|session, _| session.world().events()) > *event {
                    self.playback.seek(*event);
                }
                actions.iter().for_each(|action| self.intervene(action.clone()));
            }
            Try::RestartWith(setting) => self.restart_with(*setting),
            Try::Seek(event) => self.playback.seek(*event),
            Try::Scenarios => self.show(Screen::Scenarios),
            Try::Lesson(id) => self.open_lesson(id),
            Try::Play => self.playback.play(),
            Try::SeeAll => self.dispatch(Action::Perspective(None)),
            Try::BreakRule(variant, event) => self.break_rule(variant, *event),
            Try::RestoreRule => self.restore_rule(),
            Try::Protocol(id) => {
                if let Some(info) = registry::find(id) {
                    self.try_start(setup::with_protocol(&self.playback.scenario(), info));
                }
            }
            Try::NextSeed => {
                let scenario = self.playback.scenario();
                self.try_start(Scenario { seed: scenario.seed + 1, ..scenario });
            }
            Try::Open(name) => {
                if let Some(scenario) = library::shipped(name).and_then(|shipped| shipped.scenario().ok()) {
                    self.try_start(scenario);
                }
            }
            Try::Explain(event) => self.explain(*event),
        }
        if matches!(what, Try::Act(_) | Try::ActAt(..) | Try::BreakRule(..)) && !dom::reduced_motion() {
            self.playback.play();
        }
    }

    /// Opens the history at an event and explains it.
    pub fn explain(&self, event: u32) {
        self.playback.pause();
        self.dispatch(Action::Explain(event));
    }

    /// Explains in the history how the command at a position was confirmed.
    pub fn explain_command(&self, position: u64) {
        let event = self.playback.read(|session, _| spacetime::confirmed_at(session, position));
        if let Some(event) = event {
            self.explain(event);
        }
    }

    /// Goes to an event, and continues from there with another variant of the protocol.
    fn break_rule(&self, variant: &'static str, event: u32) {
        let mut recording = self.playback.read(|session, _| session.recording());
        (recording.scenario.variant, recording.cursor) = (variant, Some(event.into()));
        // It was written about the other variant.
        recording.scenario.watch.clear();
        let scenario = Rc::new(recording.scenario.clone());
        address::remember(&self.playback);
        match self.playback.change(|player| player.open(recording)) {
            Ok(()) => self.dispatch(Action::Run(scenario, None)),
            Err(sentence) => self.refuse(sentence),
        }
    }

    /// Uses the selected tool on a node.
    pub fn use_tool(&self, tool: Tool, node: NodeId) {
        self.dispatch(Action::Tool(None));
        let verb = match tool {
            Tool::Bet => return self.dispatch(Action::Answer(Answer::Nodes(vec![node]))),
            Tool::Crash => Verb::Crash { node },
            Tool::Pause => Verb::Pause { node },
            // Each time by more.
            Tool::Slow => {
                let slow_ms = self.playback.view().cluster.nodes[node.index()].slow_ms;
                Verb::Slow { node, by_us: slow_ms * 1000 + SLOW_US }
            }
            Tool::Isolate => self.playback.read(|session, _| cuts::cut_off(session.world(), node)),
            Tool::Write => Verb::Propose { node, value: self.unused_value() },
        };
        self.perform(verb);
        if !dom::reduced_motion() {
            self.playback.play();
        }
    }

    /// Returns a value that has not been proposed by hand yet.
    pub fn unused_value(&self) -> String {
        self.playback.read(|session, _| {
            let (done, values) = (session.interventions().len(), session.scenario().protocol.values);
            match values.get(done % values.len().max(1)) {
                Some(value) => (*value).to_owned(),
                None => format!("you{}", done + 1),
            }
        })
    }

    /// Starts a run. If that is not possible, the present run stays, and the error is one sentence.
    pub fn start(&self, scenario: Scenario) -> Result<(), String> {
        address::remember(&self.playback);
        self.playback.change(|player| player.start(&scenario))?;
        address::push(&self.playback);
        self.dispatch(Action::Run(Rc::new(scenario), None));
        dom::scroll_to_top();
        if !dom::reduced_motion() {
            self.playback.play();
        }
        Ok(())
    }

    /// Starts a changed run, without its silent beginning. What was done to the present run happens there, too, if possible.
    pub fn begin_changed(&self, change: impl Fn(&Scenario) -> Scenario) {
        let (recording, touched) =
            self.playback.read(|session, _| (session.recording(), !session.interventions().is_empty()));
        let scenario = if touched { storm::with_faults(recording).ok() } else { None };
        let next = change(&scenario.unwrap_or_else(|| self.playback.scenario()));
        let notice = match setup::has_faults(&next) {
            true => Some(site::FAULTS_STAY),
            false => touched.then_some(site::WITHOUT_FAULTS),
        };
        let opens = next.opens_at_us.is_some();
        match self.start(next) {
            Ok(()) => {
                if !opens {
                    self.playback.change(Player::skip_beginning);
                }
                if let Some(notice) = notice {
                    self.notify(notice.to_owned());
                }
            }
            Err(sentence) => self.refuse(sentence),
        }
    }

    /// Starts a run, or shows beside the title why that is not possible.
    pub fn try_start(&self, scenario: Scenario) {
        if let Err(sentence) = self.start(scenario) {
            self.refuse(sentence);
        }
    }

    /// Starts the present scenario again with another value of one setting.
    pub fn restart_with(&self, (name, value): (&'static str, SettingValue)) {
        let mut next = self.playback.scenario();
        setup::set(&mut next, name, value);
        // It was written about the run with the other value.
        next.watch.clear();
        self.try_start(next);
    }

    /// Opens the run of a link. If that is not possible, the present run stays, and the page shows why.
    pub fn open_link(&self, text: &str) {
        if let Err(sentence) = self.try_open_link(text) {
            self.refuse(sentence);
        }
    }

    /// Opens the run of a link. If that is not possible, the present run stays, and the error is one sentence.
    pub fn try_open_link(&self, text: &str) -> Result<(), String> {
        if self.open_sheet(text) || self.offer_program(text) {
            return Ok(());
        }
        self.open_allowed_link(text)
    }

    fn open_allowed_link(&self, text: &str) -> Result<(), String> {
        let Opened { recording, perspective, layout, notice } = address::read(text)?;
        let scenario = Rc::new(recording.scenario.clone());
        self.playback.change(|player| player.open(recording))?;
        self.dispatch(Action::Run(scenario, notice.map(|notice| Notice::Refused(notice.to_string()))));
        self.dispatch(Action::Perspective(perspective));
        if !dom::embedded() {
            self.arrange(layout);
        }
        Ok(())
    }

    /// Opens the screen and the details that a link names, as far as its run has them.
    fn arrange(&self, Layout { screen, explained, details }: Layout) {
        let (events, messages) =
            self.playback.read(|session, _| (session.world().events(), session.world().trace().messages.len()));
        match explained.filter(|event| *event < events) {
            Some(event) => self.dispatch(Action::Explain(event)),
            None => self.dispatch(Action::Screen(screen)),
        }
        self.details(details.filter(|details| !matches!(details, Details::Message(id) if *id as usize >= messages)));
    }

    /// Starts the run of a scenario file or of a file with a link, or shows why that is not possible.
    pub fn open_file(&self, text: &str) {
        if !self.offer_program(text) {
            self.open_allowed(text);
        }
    }

    /// Opens a file or a link that carries no program, or one that the visitor has agreed to run.
    fn open_allowed(&self, text: &str) {
        if link::in_file(text) {
            return self.open_allowed_link(text).unwrap_or_else(|sentence| self.refuse(sentence));
        }
        match Scenario::from_json(text) {
            Ok(scenario) => self.try_start(scenario),
            Err(sentence) => self.refuse(sentence),
        }
    }

    /// Shows what the clients of another system have seen. The run stays as it is.
    pub fn show_history(&self, history: JudgedHistory) {
        self.playback.pause();
        self.dispatch(Action::Opened(Rc::new(history)));
    }
}
