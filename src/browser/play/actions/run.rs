//! [`Actions`], the handle through which components change the page's state and the simulated run.
//!
//! This file has the basics: callbacks, dialogs, notices and interventions such as crashing a node. Each submodule adds
//! the methods of one feature. The *stage* is the picture of the nodes, the *headline* is the text above it, and the
//! *cursor* is the event of the run that is being shown.

use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::state::{Notice, Overlay, State, Tool};
use crate::browser::platform::dom;
use crate::browser::play::playback::Playback;
use crate::route::{Destination, Filter, Page, Pane};
use consensus_engine::internal::accepts_actions;
use consensus_engine::learning::lesson::Answer;
use consensus_engine::protocol::NodeId;
use consensus_engine::protocols::registry;
use consensus_engine::scenario::{self, Scenario, Scheduler, Verb, library};
use consensus_presentation::details::Details;
use consensus_presentation::headline::Try;
use consensus_presentation::internal::changes::{Outcome, act_together, with_longer_timeouts};
use consensus_presentation::internal::{arrival, command};
use consensus_presentation::network::cuts;
use consensus_presentation::player::{Player, StartError};
use consensus_presentation::view::View;
use consensus_presentation::{labels, setup, spacetime};
use std::cell::RefCell;
use std::fmt::Display;
use std::rc::Rc;
use yew::prelude::*;

/// The delay that *Slow down* adds to each message of a node, in microseconds.
pub const SLOW_US: u64 = 200_000;
const NO_EFFECT: &str = "That has no effect at this moment.";

/// Whether a run starts playing as soon as it opens.
#[derive(Clone, Copy, PartialEq)]
pub enum Autoplay {
    On,
    Off,
}

/// A cheaply cloned handle to the page's state and run. The root component provides it as a Yew context.
#[derive(Clone)]
pub struct Actions {
    /// Controls the simulated run.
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
    /// Creates the handle, and subscribes `state` to the views that `playback` publishes. `root` re-renders the page.
    pub fn new(playback: Playback, state: State, root: UseForceUpdateHandle) -> Actions {
        let state = Rc::new(RefCell::new(Rc::new(state)));
        let shared_state = state.clone();
        let renderer = root.clone();
        playback.subscribe(Callback::from(move |view: Rc<View>| {
            let has_changed = Rc::make_mut(&mut shared_state.borrow_mut()).show(&view);
            if has_changed {
                renderer.force_update();
            }
        }));
        Actions { playback, state, root }
    }

    /// Returns whether the user has changed the run, by intervening or by changing its Byzantine nodes.
    pub fn can_undo(&self, state: &State) -> bool {
        state.view.clock.changes > 0 || self.playback.query(|player| player.is_revised())
    }

    /// Returns a snapshot of the current state.
    pub fn state(&self) -> Rc<State> {
        self.state.borrow().clone()
    }

    /// Changes the state and re-renders the page. `change` must not use this handle, because the state is borrowed.
    pub fn update(&self, change: impl FnOnce(&mut State)) {
        change(Rc::make_mut(&mut self.state.borrow_mut()));
        self.root.force_update();
    }

    /// Creates a click callback that calls `click`.
    pub fn on(&self, click: fn(&Actions)) -> Callback<MouseEvent> {
        self.on_with(click, |actions, click| click(actions))
    }

    /// Creates a callback that passes its event or value to `act`.
    pub fn handler<E: 'static>(&self, act: fn(&Actions, E)) -> Callback<E> {
        let actions = self.clone();
        Callback::from(move |event| act(&actions, event))
    }

    /// Creates a callback that ignores its event and passes a clone of `value` to `act`.
    pub fn on_with<T: Clone + 'static, E>(&self, value: T, act: fn(&Actions, T)) -> Callback<E> {
        let actions = self.clone();
        Callback::from(move |_| act(&actions, value.clone()))
    }

    /// Opens a dialog or a menu.
    pub fn open(&self, overlay: Overlay) {
        self.update(|state| {
            state.overlay = Some(overlay);
            state.tool = None;
        });
    }

    /// Closes the dialog or menu that is open.
    pub fn close(&self) {
        self.update(|state| state.overlay = None);
    }

    /// Pauses the run and opens the *Share* dialog.
    pub fn share(&self) {
        let playing = self.playback.playing();
        self.playback.pause();
        self.open(Overlay::Share(playing));
    }

    /// Opens the details panel beside the stage, or closes it for `None`.
    pub fn set_details(&self, details: Option<Details>) {
        self.update(|state| {
            state.layout.details = details;
            state.overlay = None;
            // Closing keeps the tool selected: the user may be uncovering the node to use it on.
            if details.is_some() {
                state.tool = None;
            }
        });
    }

    /// Switches to another view of the run without adding a history entry.
    pub fn set_pane(&self, pane: Pane) {
        self.update(|state| {
            state.layout.pane = pane;
            state.layout.explained = None;
            state.overlay = None;
            state.tool = None;
            state.layout.clocks = None;
            if !matches!(pane, Pane::Compare(_)) {
                state.layout.fault = None;
            }
            // The details panel describes nodes, which only these two panes show.
            if !matches!(pane, Pane::Stage | Pane::Diagram) {
                state.layout.details = None;
            }
        });
    }

    /// Shows only what `node` knows, or the whole cluster for `None`.
    pub fn see_as(&self, node: Option<NodeId>) {
        self.update(|state| {
            state.layout.perspective = node;
            state.layout.details = None;
        });
    }

    /// Selects the tool to apply to the next clicked node, or deselects it for `None`.
    pub fn select(&self, tool: Option<Tool>) {
        self.update(|state| state.tool = tool);
    }

    /// Shows a notice about the last action, or clears it for `None`.
    pub fn set_notice(&self, notice: Option<Notice>) {
        self.update(|state| state.notice = notice);
    }

    /// Shows the result of an action.
    pub fn notify(&self, message: String) {
        self.set_notice(Some(Notice::Done(message)));
    }

    /// Shows the reason why an action was not possible.
    pub fn show_error(&self, error: impl Display) {
        self.set_notice(Some(Notice::Error(error.to_string())));
    }

    /// Shows the reason if an action has failed.
    pub fn report_error(&self, outcome: Result<(), impl Display>) {
        if let Err(error) = outcome {
            self.show_error(error);
        }
    }

    /// Plays the run, unless the user prefers reduced motion.
    pub fn play(&self) {
        if !dom::reduced_motion() {
            self.playback.play();
        }
    }

    /// Executes one step of the scenario script language at the cursor. Shows a notice if it has no effect.
    pub fn perform(&self, verb: Verb) {
        self.intervene(scenario::Action::Step(verb));
    }

    /// Executes an intervention at the cursor. Shows a notice if it has no effect.
    pub fn intervene(&self, action: scenario::Action) {
        self.intervene_together(&[action]);
    }

    /// Executes interventions at the cursor as one undo step. Shows a notice if they are forbidden or have no effect.
    pub fn intervene_together(&self, actions: &[scenario::Action]) {
        match self.playback.change(|player| act_together(player, actions)) {
            Outcome::Changed => {}
            Outcome::NoEffect => return self.report_no_effect(),
            Outcome::Forbidden(reason) => {
                return self.show_error(consensus_presentation::learning::words::refused(&reason));
            }
        }

        self.advance_to_pending_message();
        self.set_notice(None);
        // Dropping a message seems to do nothing if it is retransmitted, so tell the user.
        if let [scenario::Action::DropMessage { id }] = actions
            && self.playback.read(|session, _| arrival::is_retransmitted(session.world(), *id))
        {
            self.notify(arrival::RETRANSMISSION_NOTICE.to_owned());
        }
    }

    /// Runs until the next message is pending, if the user delivers messages manually. A node may have to finish a disk
    /// write before it replies.
    pub fn advance_to_pending_message(&self) {
        let scheduler = self.playback.read(|session, _| session.world().network().config().scheduler);
        match scheduler {
            // `rest` skips to that point without an animation.
            Scheduler::Manual if dom::reduced_motion() => self.playback.change(Player::rest),
            Scheduler::Manual | Scheduler::Adversary => self.play(),
            Scheduler::Random => {}
        }
    }

    pub fn report_no_effect(&self) {
        let has_ended = !self.playback.read(|session, _| accepts_actions(session.world()));
        let reason = if has_ended { labels::ENDED } else { NO_EFFECT };
        self.show_error(reason);
    }

    /// Carries out the action that the headline suggests.
    pub fn follow_suggestion(&self, suggestion: &Try) {
        match suggestion {
            Try::Act(actions) => self.intervene_together(actions),
            // These actions apply at `event`, so rewind if playback has already passed it.
            Try::ActAt(event, actions) => {
                if self.playback.read(|session, _| session.world().events()) > *event {
                    self.playback.seek(*event);
                }
                self.intervene_together(actions);
            }
            Try::RestartWith(setting) => {
                self.start_or_report(with_longer_timeouts(&self.playback.scenario(), *setting))
            }
            Try::Seek(event) => self.playback.seek(*event),
            Try::Scenarios => self.navigate(Page::Scenarios(Filter::default())),
            Try::Lesson(id) => self.navigate(Destination::Lesson((*id).to_owned(), 0)),
            Try::Play => self.playback.play(),
            Try::SeeAll => self.see_as(None),
            Try::BreakRule(variant, event) => self.break_rule(variant, *event),
            Try::RestoreRule => self.restore_rule(),
            Try::Protocol(id) => {
                if let Some(info) = registry::find(id) {
                    self.start_changed(move |scenario| setup::first_run(scenario, info));
                }
            }
            Try::NextSeed => {
                let scenario = self.playback.scenario();
                self.start_or_report(Scenario { seed: scenario.seed + 1, ..scenario });
            }
            Try::Open(name) => {
                if let Some(scenario) = library::shipped(name).and_then(|shipped| shipped.try_scenario().ok()) {
                    self.start_or_report(scenario);
                }
            }
            Try::Explain(event) => self.explain(*event),
        }
        // Resume after a change to the current run, so that the user sees its effect.
        if matches!(suggestion, Try::Act(_) | Try::ActAt(..) | Try::BreakRule(..)) {
            self.play();
        }
    }

    /// Opens the space–time diagram at an event and explains it.
    pub fn explain(&self, event: u32) {
        self.playback.pause();
        self.show_pane(Pane::Diagram);
        self.update(|state| {
            state.layout.explained = Some(event);
            state.layout.details = None;
        });
    }

    /// Explains in the space–time diagram how the command at a log index was confirmed.
    pub fn explain_command(&self, index: u64) {
        let event = self.playback.read(|session, _| spacetime::confirmed_at(session, index));
        if let Some(event) = event {
            self.explain(event);
        }
    }

    /// Goes to an event, and continues from there with another variant of the protocol.
    pub fn break_rule(&self, variant: &'static str, event: u32) {
        let mut recording = self.playback.read(|session, _| session.recording());
        recording.scenario.variant = variant;
        recording.cursor = Some(event.into());
        // The hint on what to watch for describes the previous variant.
        recording.scenario.watch.clear();
        self.change_when_planned(
            move |player| player.try_open(recording.clone()),
            |actions, opened| actions.report_error(opened.map(|()| actions.show_run())),
        );
    }

    /// Uses the selected tool on a node.
    pub fn use_tool(&self, tool: Tool, node: NodeId) {
        self.select(None);
        let verb = match tool {
            // A lesson has asked the learner to pick a node, so the click is an answer rather than a fault.
            Tool::Bet => return self.answer(Answer::Nodes(vec![node])),
            Tool::Crash => Verb::Crash { node },
            Tool::Pause => Verb::Pause { node },
            // Each use adds to the node's delay.
            Tool::Slow => {
                let slow_ms = self.playback.view().cluster.nodes[node.index()].slow_ms;
                Verb::Slow { node, by_us: slow_ms * 1000 + SLOW_US }
            }
            Tool::Isolate => self.playback.read(|session, _| cuts::cut_off(session.world(), node)),
        };
        self.perform(verb);
        self.play();
    }

    /// Sends a typed command to `node`, or to the default node.
    pub fn send(&self, typed: &str, node: Option<NodeId>) -> Result<(), command::input::CommandError> {
        self.perform(self.playback.read(|session, _| command::input::proposal(session.world(), typed, node))?);
        self.play();
        Ok(())
    }

    /// Starts a run of `scenario`. On error, the current run is kept.
    pub fn start(&self, scenario: Scenario) -> Result<(), ActionError> {
        let copy = scenario.clone();
        if let Some(planning) = self.plan_for(&scenario, move |player| player.try_start(&copy)) {
            self.defer(planning, move |actions| actions.start_or_report(scenario.clone()));
            return Ok(());
        }
        self.start_with(|player| player.try_start(&scenario))
    }

    /// Calls `start` to load a new run into the player, then shows and plays that run.
    pub fn start_with(&self, start: impl FnOnce(&mut Player) -> Result<(), StartError>) -> Result<(), ActionError> {
        self.visit(|| {
            self.playback.change(start)?;
            self.show_run();
            Ok(())
        })?;
        self.play();
        Ok(())
    }

    /// Starts a run of `scenario`, and shows any error as a notice.
    pub fn start_or_report(&self, scenario: Scenario) {
        self.report_error(self.start(scenario));
    }
}
