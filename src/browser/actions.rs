//! What components can do: change the root's state, and act upon the run.

mod challenge;
mod changes;
mod course;
mod deck;
mod drafts;
mod files;
mod homework;
mod item;
mod learning;
mod liars;
mod navigation;
mod place;
mod position;
mod practice;
mod steps;

pub use drafts::stored_making;
pub use learning::use_activity;

use crate::dom;
use crate::playback::Playback;
use crate::route::{Destination, Filter, Page, Pane};
use crate::state::{Notice, Overlay, State, Tool};
use consensus_engine::internal::accepts_actions;
use consensus_engine::learning::lesson::Answer;
use consensus_engine::protocol::NodeId;
use consensus_engine::protocols::registry;
use consensus_engine::scenario::{self, Scenario, Verb, library};
use consensus_presentation::details::Details;
use consensus_presentation::headline::Try;
use consensus_presentation::internal::changes::{Outcome, act_together, with_longer_timeouts};
use consensus_presentation::internal::{arrival, command};
use consensus_presentation::network::cuts;
use consensus_presentation::player::Player;
use consensus_presentation::setup;
use consensus_presentation::view::View;
use consensus_presentation::{labels, spacetime};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The delay that *Slow down* adds to each message of a node, µs.
pub const SLOW_US: u64 = 200_000;
const NO_EFFECT: &str = "That has no effect at this moment.";

/// The actions of the page. The root provides them to all components.
#[derive(Clone)]
pub struct Actions {
    /// The run.
    pub playback: Playback,
    state: Rc<RefCell<Rc<State>>>,
    root: UseForceUpdateHandle,
}

impl PartialEq for Actions {
    fn eq(&self, other: &Actions) -> bool {
        self.playback == other.playback
    }
}

/// Returns the page's actions.
#[hook]
pub fn use_actions() -> Actions {
    use_context::<Actions>().expect("the root provides the actions")
}

impl Actions {
    /// Joins the run with the state. `root` renders the page.
    pub fn new(playback: Playback, state: State, root: UseForceUpdateHandle) -> Actions {
        let state = Rc::new(RefCell::new(Rc::new(state)));
        let (shown, render) = (state.clone(), root.clone());
        playback.subscribe(Callback::from(move |view: Rc<View>| {
            if Rc::make_mut(&mut shown.borrow_mut()).show(&view) {
                render.force_update();
            }
        }));
        Actions { playback, state, root }
    }

    /// Returns whether the visitor has changed the run, by a step or by a lie.
    pub fn can_undo(&self, state: &State) -> bool {
        state.view.clock.changes > 0 || self.playback.query(|player| player.is_revised())
    }

    /// Returns the state as it is now.
    pub fn state(&self) -> Rc<State> {
        self.state.borrow().clone()
    }

    /// Changes the state, and renders the page. `change` must not use these actions.
    pub fn update(&self, change: impl FnOnce(&mut State)) {
        change(Rc::make_mut(&mut self.state.borrow_mut()));
        self.root.force_update();
    }

    /// Returns what a button does on a click.
    pub fn on(&self, click: fn(&Actions)) -> Callback<MouseEvent> {
        self.on_with(click, |actions, click| click(actions))
    }

    /// Returns what a control does with its event or its value.
    pub fn handler<E: 'static>(&self, act: fn(&Actions, E)) -> Callback<E> {
        let actions = self.clone();
        Callback::from(move |event| act(&actions, event))
    }

    /// Returns what a control does on an event, with a copy of `value`.
    pub fn on_with<T: Clone + 'static, E>(&self, value: T, act: fn(&Actions, T)) -> Callback<E> {
        let actions = self.clone();
        Callback::from(move |_| act(&actions, value.clone()))
    }

    /// Opens a dialog or a menu.
    pub fn open(&self, overlay: Overlay) {
        self.update(|state| (state.overlay, state.tool) = (Some(overlay), None));
    }

    /// Closes the dialog or menu that is open.
    pub fn close(&self) {
        self.update(|state| state.overlay = None);
    }

    /// Opens the dialog with the link to the screen. The run rests meanwhile.
    pub fn share(&self) {
        let playing = self.playback.playing();
        self.playback.pause();
        self.open(Overlay::Share(playing));
    }

    /// Opens something beside the stage, or closes it.
    pub fn details(&self, details: Option<Details>) {
        self.update(|state| {
            (state.layout.details, state.overlay) = (details, None);
            // Whoever closes the details may want to see the node that the tool is for.
            if details.is_some() {
                state.tool = None;
            }
        });
    }

    /// Changes the view of the run, within the present entry of the browser's history.
    fn set_pane(&self, pane: Pane) {
        self.update(|state| {
            (state.layout.pane, state.layout.explained, state.overlay, state.tool) = (pane, None, None, None);
            state.layout.clocks = None;
            state.layout.fault.take_if(|_| !matches!(pane, Pane::Compare(_)));
            // What lies beside the stage speaks of the nodes.
            if !matches!(pane, Pane::Stage | Pane::Diagram) {
                state.layout.details = None;
            }
        });
    }

    /// Shows the knowledge of one node, or everything.
    pub fn see_as(&self, node: Option<NodeId>) {
        self.update(|state| (state.layout.perspective, state.layout.details) = (node, None));
    }

    /// Selects an action for the next node that is clicked, or none.
    pub fn select(&self, tool: Option<Tool>) {
        self.update(|state| state.tool = tool);
    }

    /// Shows a sentence about the last action, or removes it.
    pub fn notice(&self, notice: Option<Notice>) {
        self.update(|state| state.notice = notice);
    }

    /// Shows the result of an action.
    pub fn notify(&self, sentence: String) {
        self.notice(Some(Notice::Done(sentence)));
    }

    /// Shows the reason why an action was not possible.
    pub fn refuse(&self, sentence: String) {
        self.notice(Some(Notice::Refused(sentence)));
    }

    /// Shows the reason if an action has failed.
    pub fn report(&self, outcome: Result<(), String>) {
        outcome.unwrap_or_else(|sentence| self.refuse(sentence));
    }

    /// Plays the run, unless the visitor prefers reduced motion.
    pub fn play(&self) {
        if !dom::reduced_motion() {
            self.playback.play();
        }
    }

    /// Executes a script verb at the cursor, and shows whether it had an effect.
    pub fn perform(&self, verb: Verb) {
        self.intervene(scenario::Action::Step(verb));
    }

    /// Executes an intervention at the cursor, and shows whether it had an effect.
    pub fn intervene(&self, action: scenario::Action) {
        self.intervene_together(&[action]);
    }

    /// Executes interventions at the cursor as one change, and shows whether they had an effect.
    pub fn intervene_together(&self, actions: &[scenario::Action]) {
        let has_effect = match self.playback.change(|player| act_together(player, actions)) {
            Outcome::Changed => true,
            Outcome::NoEffect => false,
            Outcome::Forbidden(reason) => {
                return self.refuse(consensus_presentation::learning::words::refused(&reason));
            }
        };
        self.notify_of(has_effect);
        if let [scenario::Action::DropMessage { id }] = actions
            && has_effect
            && self.playback.read(|session, _| arrival::is_retransmitted(session.world(), *id))
        {
            self.notify(arrival::RETRANSMISSION_NOTICE.to_owned());
        }
    }

    /// Says why an action had no effect. What it has done can be seen on the stage. Where a person delivers the messages, time
    /// goes on until the next one waits: a node that has got a message may have to write to its disk first.
    fn notify_of(&self, done: bool) {
        if done && self.playback.read(|session, _| session.world().network().manual()) {
            if dom::reduced_motion() { self.playback.change(Player::rest) } else { self.playback.play() }
        }
        let why = || {
            if self.playback.read(|session, _| accepts_actions(session.world())) { NO_EFFECT } else { labels::ENDED }
        };
        self.notice((!done).then(|| Notice::Refused(why().to_owned())));
    }

    /// Does what the headline suggests.
    pub fn follow(&self, what: &Try) {
        match what {
            Try::Act(actions) => self.intervene_together(actions),
            Try::ActAt(event, actions) => {
                if self.playback.read(|session, _| session.world().events()) > *event {
                    self.playback.seek(*event);
                }
                self.intervene_together(actions);
            }
            Try::RestartWith(setting) => self.try_start(with_longer_timeouts(&self.playback.scenario(), *setting)),
            Try::Seek(event) => self.playback.seek(*event),
            Try::Scenarios => self.go(Page::Scenarios(Filter::default())),
            Try::Lesson(id) => self.go(Destination::Lesson((*id).to_owned(), 0)),
            Try::Play => self.playback.play(),
            Try::SeeAll => self.see_as(None),
            Try::BreakRule(variant, event) => self.break_rule(variant, *event),
            Try::RestoreRule => self.restore_rule(),
            Try::Protocol(id) => {
                if let Some(info) = registry::find(id) {
                    self.start_changed(|scenario| setup::first_run(scenario, info));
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
        if matches!(what, Try::Act(_) | Try::ActAt(..) | Try::BreakRule(..)) {
            self.play();
        }
    }

    /// Opens the space–time diagram at an event and explains it.
    pub fn explain(&self, event: u32) {
        self.playback.pause();
        self.show(Pane::Diagram);
        self.update(|state| (state.layout.explained, state.layout.details) = (Some(event), None));
    }

    /// Explains in the space–time diagram how the command at a position was confirmed.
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
        self.report(self.playback.change(|player| player.open(recording)).map(|()| self.show_run()));
    }

    /// Uses the selected tool on a node.
    pub fn use_tool(&self, tool: Tool, node: NodeId) {
        self.select(None);
        let verb = match tool {
            Tool::Bet => return self.answer(Answer::Nodes(vec![node])),
            Tool::Crash => Verb::Crash { node },
            Tool::Pause => Verb::Pause { node },
            // Each time by more.
            Tool::Slow => {
                let slow_ms = self.playback.view().cluster.nodes[node.index()].slow_ms;
                Verb::Slow { node, by_us: slow_ms * 1000 + SLOW_US }
            }
            Tool::Isolate => self.playback.read(|session, _| cuts::cut_off(session.world(), node)),
        };
        self.perform(verb);
        self.play();
    }

    /// Sends a typed command to `node`, or else to the usual node. Returns false, and says why, if the text is refused.
    pub fn send(&self, typed: &str, node: Option<NodeId>) -> bool {
        let proposal = self.playback.read(|session, _| command::input::proposal(session.world(), typed, node));
        let Ok(verb) = proposal.map_err(|sentence| self.refuse(sentence)) else { return false };
        self.perform(verb);
        self.play();
        true
    }

    /// Starts a run. If that is not possible, the present run stays, and the error is one sentence.
    pub fn start(&self, scenario: Scenario) -> Result<(), String> {
        self.start_with(|player| player.start(&scenario))
    }

    /// Lets `start` give the player another run, and shows and plays that run.
    fn start_with(&self, start: impl FnOnce(&mut Player) -> Result<(), String>) -> Result<(), String> {
        self.visit(|| self.playback.change(start).map(|()| self.show_run()))?;
        self.play();
        Ok(())
    }

    /// Starts a run, or shows beside the title why that is not possible.
    pub fn try_start(&self, scenario: Scenario) {
        self.report(self.start(scenario));
    }
}
