//! A [`Session`] is a simulated run that can be rewound and changed. The web app, the JavaScript API and the command
//! line all use the engine through it.
//!
//! A [`World`] is the state of the whole cluster after some number of events. The *cursor* selects the world being
//! viewed, and the *head* is the latest one computed. A user's action, such as crashing a node, is an *intervention*.
//! Intervening before the head starts a new *branch*.

mod as_scenario;
mod causality;
mod explanation;

pub use as_scenario::ScriptError;
pub use causality::Cone;
pub use explanation::{Explanation, Reason, VariableChange};

use crate::evaluation::{self, Evaluation};
use consensus_checker::checker::adversary::FlpAdversary;
use consensus_protocols::protocol::{NodeId, SettingsError};
use consensus_simulation::diagnosis::stall::StallWatch;
use consensus_simulation::diagnosis::{self, Diagnosis, diagnose};
use consensus_simulation::properties::Property;
use consensus_simulation::report::{Report, describe};
use consensus_simulation::scenario::{Action, Condition, Intervention, Recording, Scenario, Scheduler, Verb};
use consensus_simulation::simulation::budget::SharedWork;
use consensus_simulation::simulation::{Adversary, Branch, Limit, Options, Timeline, World};
use std::cell::{RefCell, RefMut};
use std::rc::Rc;
use std::sync::Arc;

/// A run that can be played, moved forward and backward, changed and shared.
#[derive(Clone)]
pub struct Session {
    timeline: Timeline,
    stall_watch: RefCell<StallWatch>,
}

impl Session {
    /// Creates a session for `scenario`, positioned before its first event.
    pub fn try_new(scenario: Scenario) -> Result<Session, SettingsError> {
        Session::with(scenario, Vec::new(), Options::default())
    }

    /// Replays a recording up to its cursor, or to the end of the run if it has none.
    pub fn open(recording: Recording) -> Result<Session, SettingsError> {
        let Recording { scenario, interventions, cursor, .. } = recording;
        let mut session = Session::with(scenario, interventions, Options::default())?;
        match cursor {
            Some(event) => session.seek(event.min(u64::from(u32::MAX)) as u32),
            None => session.run(),
        }
        Ok(session)
    }

    /// Returns the world of a recording before its first event. It plays forward only, and needs much less memory than
    /// a session.
    pub fn initial_world(recording: Recording) -> Result<World, SettingsError> {
        let session = Session::with(recording.scenario, recording.interventions, Options::default())?;
        Ok(session.world().clone())
    }

    /// Creates a session that will replay `interventions`, positioned before its first event. `options` select whether
    /// it records a trace and checks properties.
    pub fn with(
        scenario: Scenario,
        interventions: Vec<Intervention>,
        options: Options,
    ) -> Result<Session, SettingsError> {
        let adversarial = scenario.network.scheduler == Scheduler::Adversary;
        let adversary = adversarial.then(|| Rc::new(FlpAdversary::new(&scenario)) as Rc<dyn Adversary>);
        Ok(Session {
            stall_watch: RefCell::default(),
            timeline: Timeline::new(Arc::new(scenario), interventions, options, adversary, Some(evaluation::holds))?,
        })
    }

    /// Returns the scenario being run.
    pub fn scenario(&self) -> &Scenario {
        self.head().scenario()
    }

    /// Returns the world at the cursor.
    pub fn world(&self) -> &World {
        self.timeline.world()
    }

    /// Returns the newest world of the current branch.
    pub fn head(&self) -> &World {
        self.timeline.head()
    }

    /// Returns whether the cursor is at the newest world of the branch.
    pub fn at_head(&self) -> bool {
        self.world().events() == self.head().events()
    }

    /// Returns the earliest possible time of the next event, µs. `None` if the run has ended or only a manual step can
    /// continue it.
    pub fn next_at(&mut self) -> Option<u64> {
        self.timeline.next_at()
    }

    /// Moves one event forward. Returns false if the run has ended.
    pub fn step(&mut self) -> bool {
        self.timeline.step()
    }

    /// Moves one event back. Returns false at the start of the run.
    pub fn back(&mut self) -> bool {
        let event = self.world().events();
        if event > 0 {
            self.timeline.seek(event - 1);
        }
        event > 0
    }

    /// Moves to the point after `event` events.
    pub fn seek(&mut self, event: u32) {
        self.timeline.seek(event);
    }

    /// Moves to the last computed event at or before the time `at`, µs.
    pub fn seek_time(&mut self, at: u64) {
        self.timeline.seek_time(at);
    }

    /// Plays until the virtual time `until`, µs, or for `events` events. Returns false if the run has ended.
    pub fn play(&mut self, until: u64, events: u32) -> bool {
        for _ in 0..events {
            if self.world().now() >= until {
                return true;
            }
            if !self.step() {
                return false;
            }
        }
        true
    }

    /// Plays all events up to the time `at`, µs.
    pub fn advance(&mut self, at: u64) {
        self.timeline.advance(at);
    }

    /// Plays all events that are pending at the current time. Under the manual scheduler, this plays the script and
    /// completes all disk writes, after which the run waits for the user.
    pub fn run_pending_events(&mut self) {
        self.start_nodes();
        while self.has_pending_work() && self.step() {}
    }

    /// Plays until all nodes have started.
    pub fn start_nodes(&mut self) {
        let last = NodeId(self.scenario().nodes - 1);
        while !self.world().started(last) && self.step() {}
    }

    fn has_pending_work(&mut self) -> bool {
        let world = self.world();
        let writing = world.is_writing();
        let manual = world.scenario().network.scheduler == Scheduler::Manual || world.is_suspended();
        let now = world.now();
        (manual && writing) || self.next_at() == Some(now)
    }

    /// Plays to the end of the run.
    pub fn run(&mut self) {
        self.timeline.seek(u32::MAX);
    }

    /// Moves to the next milestone: an election, a delivery, a fault or a violation. Returns false if there is none
    /// within `limit` events.
    pub fn next_milestone(&mut self, limit: u32) -> bool {
        let start = self.world().events();
        self.step_until(limit, |world| {
            world
                .trace()
                .milestones
                .last()
                .is_some_and(|milestone| milestone.event >= start && milestone.event + 1 == world.events())
        })
    }

    /// Moves to the previous milestone. Returns false if there is none.
    pub fn previous_milestone(&mut self) -> bool {
        let now = self.world().events();
        let milestones = &self.head().trace().milestones;
        let Some(milestone) = milestones.iter().rev().find(|milestone| milestone.event + 1 < now) else { return false };
        let event = milestone.event + 1;
        self.seek(event);
        true
    }

    /// Moves forward until `wanted` holds. Returns false if it does not within `limit` events.
    pub fn step_until(&mut self, limit: u32, wanted: impl Fn(&World) -> bool) -> bool {
        for _ in 0..limit {
            if !self.step() {
                return false;
            }
            if wanted(self.world()) {
                return true;
            }
        }
        false
    }

    /// Moves forward until `condition` holds, or not at all if it already does. Returns false if the run ends first.
    pub fn run_until(&mut self, condition: Condition) -> bool {
        let mut evaluation = Evaluation::before(condition, self.world());
        while !evaluation.holds(self.world()) {
            if !self.step() {
                return evaluation.holds(self.world());
            }
        }
        true
    }

    /// Executes `action` at the cursor. In the past this starts a new branch. Returns false if the action has no
    /// effect, and then nothing has changed.
    pub fn act(&mut self, action: Action) -> bool {
        self.timeline.act(action)
    }

    /// Executes a script command at the cursor, as [`Session::act`] does.
    pub fn perform(&mut self, verb: Verb) -> bool {
        self.act(Action::Step(verb))
    }

    /// Returns the interventions of the current branch, including those after the cursor.
    pub fn interventions(&self) -> &[Intervention] {
        self.branches()[self.branch()].interventions()
    }

    /// Extends the run to the time `at`, µs, if its scenario would end it earlier. Past events stay the same.
    pub fn prolong(&mut self, at: u64) {
        self.timeline.prolong(at);
    }

    /// Undoes the last intervention. Returns false if there is none.
    pub fn undo(&mut self) -> bool {
        self.timeline.undo()
    }

    /// Returns all branches. The first one is the original run.
    pub fn branches(&self) -> &[Branch] {
        self.timeline.branches()
    }

    /// Returns the index of the current branch.
    pub fn branch(&self) -> usize {
        self.timeline.current()
    }

    /// Makes another branch the current one.
    pub fn switch(&mut self, branch: usize) {
        self.timeline.switch(branch);
    }

    /// Returns a recording from which this branch can be replayed. It includes the cursor, unless the run has ended
    /// there.
    pub fn recording(&self) -> Recording {
        let mut recording = Recording::new(self.scenario().clone());
        recording.interventions = self.interventions().to_vec();
        let world = self.world();
        // Another program may have more memory, and continue the run.
        let has_fixed_end = world.ended().is_some() && world.cut_short_by() != Some(Limit::Memory);
        recording.cursor = (!has_fixed_end).then_some(u64::from(world.events()));
        recording
    }

    /// Returns what the nodes are waiting for, if the run makes no progress. The [report](Session::report) finds the
    /// cause by experiment, which takes longer.
    pub fn diagnosis(&self) -> Option<Diagnosis> {
        diagnose(self.world())
    }

    /// Returns the cached experiments on this run's stalls.
    pub fn stall_watch(&self) -> RefMut<'_, StallWatch> {
        self.stall_watch.borrow_mut()
    }

    /// Returns the status of the properties at the cursor.
    pub fn properties(&self) -> Vec<Property> {
        diagnosis::properties(self.world())
    }

    /// Returns the report at the cursor.
    pub fn report(&self) -> Report {
        Report::of(self.world())
    }

    /// Describes event `number` in one line. `None` if there is no such event.
    pub fn line(&self, number: u32) -> Option<String> {
        let trace = self.head().trace();
        let event = trace.events.get(number as usize)?;
        Some(describe(self.head(), event))
    }

    /// Returns the session that opening its recording after `event` events would give, without replaying all of them.
    pub fn reopened_at(&self, event: u32) -> Result<Session, SettingsError> {
        if self.head().options() != Options::default() {
            return Session::open(Recording { cursor: Some(event.into()), ..self.recording() });
        }
        let mut session = Session { timeline: self.timeline.up_to(event), stall_watch: RefCell::default() };
        session.seek(event);
        Ok(session)
    }

    /// Lets other sessions of the same run reuse the events of the current branch, for as long as the result exists.
    #[must_use]
    pub fn lend(&self) -> SharedWork {
        self.timeline.lend()
    }

    /// Returns the world after `event` events of the current branch. The cursor does not move.
    pub fn at(&self, event: u32) -> World {
        self.timeline.at(event)
    }
}
