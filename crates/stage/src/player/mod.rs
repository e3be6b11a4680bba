//! Plays a run: the cursor, the speed, and the moment that the page shows. It knows no browser.

mod advance;
pub mod ahead;
mod algorithm;
mod announcer;
#[doc(hidden)]
pub mod changes;
mod command;
mod jump;
mod navigate;
pub mod pace;
pub mod scene;
mod stall;
mod stops;
mod telling;
mod watch;

pub use crate::timeline::{goal, status};

/// What the page needs. It is not offered to programs, and can change in any release.
#[doc(hidden)]
pub mod internal {
    pub use super::announcer::{Announcement, Announcer};
    pub use super::telling::BeatBookmark;
}

use crate::beats;
use crate::command::{CommandView, Follower};
use crate::details::Details;
use crate::moment;
use crate::state::run;
use crate::view::{View, ViewCache, ViewOptions};
use ahead::Ahead;
pub use algorithm::LineFound;
use changes::ChangeLog;
use consensus_engine::evaluation::Stretches;
use consensus_engine::learning::Challenge;
use consensus_engine::protocol::{NodeId, Problem};
use consensus_engine::scenario::{Action, Condition, Recording, Scenario, Scheduler, Verb, bounds, link};
use consensus_engine::session::Session;
use consensus_engine::simulation::World;
use goal::{Goal, RunUntil};
use pace::Pace;
use status::PlaybackStatus;
use std::rc::Rc;
use telling::StoryCursor;
use watch::Watch;

/// The speeds on offer, in virtual seconds per second.
pub const SPEEDS: [f64; 9] = [0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 1.0, 10.0];
/// The place in [`SPEEDS`] of the speed at which the page opens, and of the one for runs in which a script delivers one message
/// after the other: a message takes half a second then.
const OPENING_SPEED: usize = 3;
const MANUAL_SPEED: usize = 0;
/// The beginning of a run that may be skipped: this many commands, or this time, µs.
const BEGINNING_COMMANDS: u64 = 5;
const BEGINNING_US: u64 = 3_000_000;
/// The longest time until the run answers a question, s.
const ANSWER_S: f64 = 12.0;
/// The number of events within which the conditions of a lesson must hold.
const HURRY_EVENTS: u32 = 100_000;
/// The time by which a run goes on at least after an intervention, µs, so that its consequences can be seen.
const EXTENSION_US: u64 = 10_000_000;

/// A run that is being played. Its owner calls [`Player::advance`] once for each frame.
pub struct Player {
    /// Returns the real time, ms. It limits the work of one frame.
    clock: fn() -> f64,
    session: Session,
    playing: bool,
    /// Virtual seconds per second.
    speed: f64,
    /// The speed to which the page returns after a lesson or a challenge.
    own_speed: Option<f64>,
    pace: Pace,
    /// The time until the next delivery in a run of an adversary, ms.
    until_delivery: f64,
    pause: DeliveryPause,
    ahead: Ahead,
    /// The moment that the page shows, µs. It lies at or after the last event.
    shown: f64,
    options: ViewOptions,
    cache: ViewCache,
    follower: Follower,
    /// What the last view has shown about commands.
    commands: Rc<CommandView>,
    run_until: Option<RunUntil>,
    /// What a lesson or a challenge waits for.
    watch: Watch,
    task: Task,
    /// The event and the frontier at which the run towards the goal began.
    goal_start: (u32, u64),
    slide: stops::SlideState,
    /// The story by whose beats the run is moving.
    telling: Option<StoryCursor>,
    changes: ChangeLog,
    /// The real time of the last frame, ms.
    last_frame: Option<f64>,
}

/// What a lesson or a challenge asks of the visitor.
#[derive(Default)]
struct Task {
    /// The challenge whose rules hold for interventions.
    challenge: Option<Rc<Challenge>>,
    /// The number of events before which the challenge allows no intervention.
    first_move: u32,
    /// The moment at which a lesson asks its question, as a number of events.
    asked_at: Option<u32>,
}

/// The pause after a delivery in a run of an adversary. Hardly any time passes there, so what the events before it have sent
/// moves during the pause.
#[derive(Clone, Copy, Debug, Default)]
struct DeliveryPause {
    /// The number of events before and after the delivery.
    from: u32,
    to: u32,
    /// Its length, ms.
    ms: f64,
}

impl Player {
    /// Takes over a session. The run is paused. `clock` returns the real time, ms.
    pub fn new(session: Session, options: ViewOptions, clock: fn() -> f64) -> Player {
        Player {
            clock,
            shown: session.world().now() as f64,
            session,
            playing: false,
            speed: SPEEDS[OPENING_SPEED],
            own_speed: None,
            pace: Pace::default(),
            until_delivery: 0.0,
            pause: DeliveryPause::default(),
            ahead: Ahead::default(),
            options,
            cache: ViewCache::default(),
            follower: Follower::default(),
            commands: Rc::default(),
            run_until: None,
            watch: Watch::default(),
            task: Task::default(),
            goal_start: (0, 0),
            slide: Default::default(),
            telling: None,
            changes: ChangeLog::default(),
            last_frame: None,
        }
    }

    /// Returns the session.
    pub fn session(&self) -> &Session {
        &self.session
    }

    /// Returns the moment that the page shows, µs. It lies at or after the last event.
    pub fn shown(&self) -> u64 {
        self.shown as u64
    }

    /// Returns the speed, in virtual seconds per second.
    pub fn speed(&self) -> f64 {
        self.speed
    }

    /// Returns the view of the present moment. It fills caches, and leaves the run as it is.
    pub fn view(&mut self) -> View {
        let Player { playing, speed, run_until, .. } = *self;
        let quiet = playing && self.telling.is_none() && (self.pace.quiet() || self.fast_forwards());
        let status = PlaybackStatus { shown: self.shown(), playing, speed, quiet, run_until };
        let story =
            self.told().is_empty() && (!self.slide.presented || self.session.world().events() <= self.beginning());
        let focus = self.told().last().and_then(|beat| beat.position);
        let mut view = View::with_story(&mut self.session, status, self.options, &mut self.cache, story, focus);
        self.show_commands(&mut view);
        if self.shows_caption() {
            self.show_caption(Rc::make_mut(&mut view.headline));
        }
        if let Some(beat) = self.told().last() {
            beats::headline::tell(Rc::make_mut(&mut view.headline), beat, self.session.scenario());
            // The stage shows one count at a time.
            if beat.support.is_some() {
                Rc::make_mut(&mut view.logs).holders.clear();
            }
        }
        View { held: self.watch.held().to_vec(), held_after: self.session.world().interventions().len(), ..view }
    }

    /// Changes what the views contain; returns whether anything is different.
    pub fn set_options(&mut self, change: impl FnOnce(&mut ViewOptions)) -> bool {
        let before = self.options;
        change(&mut self.options);
        before != self.options
    }

    /// Continues the search of the events, if they are open; returns whether there were more to search.
    pub fn continue_search(&mut self) -> bool {
        self.options.details == Some(Details::Events) && self.cache.search.advance(&self.session)
    }

    /// Searches the list of events.
    pub fn search(&mut self, query: &str) {
        self.cache.search.start(query);
    }

    /// Starts a run, and goes to the moment at which its scenario opens. If that is not possible, the present run stays,
    /// and the error is one sentence.
    pub fn start(&mut self, scenario: &Scenario) -> Result<(), String> {
        let mut session = Session::new(scenario.checked()?)?;
        moment::open(&mut session);
        self.replace(session);
        Ok(())
    }

    /// Opens the run of a recording at its cursor, and pauses. If that is not possible, the present run stays, and the
    /// error is one sentence.
    pub fn open(&mut self, recording: Recording) -> Result<(), String> {
        let left_at = recording.left_at_us;
        let session = Session::open(recording)?;
        self.replace(session);
        if let Some(left_at) = left_at {
            self.show_at(left_at);
        }
        self.pause();
        Ok(())
    }

    /// Takes over another session at its cursor, and pauses.
    pub fn take(&mut self, session: Session) {
        self.replace(session);
        self.pause();
    }

    fn replace(&mut self, mut session: Session) {
        if let Some(speed) = self.own_speed.take() {
            self.speed = speed;
        }
        let manual = session.scenario().network.scheduler == Scheduler::Manual;
        if manual != (self.session.scenario().network.scheduler == Scheduler::Manual) {
            self.speed = SPEEDS[if manual { MANUAL_SPEED } else { OPENING_SPEED }];
        }
        // At the moment for which the scenario was written, the last event may be a while ago.
        let opens_at = session.scenario().opens_at_us.filter(|at| session.next_at().is_none_or(|next| next > *at));
        self.shown = opens_at.unwrap_or(0).max(session.world().now()) as f64;
        *self.leave_story() = session;
        (self.cache, self.run_until, self.watch, self.task, self.ahead) = Default::default();
        (self.slide, self.pace, self.changes, self.follower, self.commands) = Default::default();
    }

    /// Marks the present moment as the one at which a lesson asks what happens next.
    pub fn ask(&mut self) {
        self.task.asked_at = Some(self.session.world().events());
    }

    /// Lets the rules of a challenge hold for this run.
    pub fn obey(&mut self, challenge: Rc<Challenge>) {
        (self.task.first_move, self.task.challenge) = (challenge.first_move(), Some(challenge));
    }

    /// Returns whether the present challenge, if there is one, allows interventions of this kind.
    pub fn allows(&self, action: &Action) -> bool {
        self.task.challenge.as_ref().is_none_or(|challenge| challenge.allows(action))
    }

    /// Returns why the present challenge does not allow an intervention.
    pub fn refuses(&self, action: &Action) -> Option<String> {
        let (challenge, world) = (self.task.challenge.as_ref()?, self.session.world());
        let early = (world.events() < self.task.first_move).then(|| challenge.too_early());
        early.or_else(|| challenge.refuses(action, world.interventions()))
    }

    /// Waits for `conditions`: the view tells which of them have held, and time stops when all have.
    pub fn watch(&mut self, conditions: Vec<Condition>) {
        self.watch = Watch::new(conditions);
        self.watch.look(&self.session);
    }

    /// Returns each part of the watched conditions that has a duration, and its stretches up to the cursor.
    pub fn stretches(&self) -> impl Iterator<Item = (&Condition, Stretches)> {
        self.watch.stretches()
    }

    /// Computes all events at once until each watched condition has held.
    pub fn hurry(&mut self) {
        if !self.watch.is_empty() && !self.watch.is_waiting() {
            return self.stop();
        }
        for _ in 0..HURRY_EVENTS {
            if self.session.next_at().is_none() || !self.leave_story().step() || self.follow() {
                break;
            }
        }
        self.wait_out();
        self.stop();
    }

    /// Computes all events at once until only a person can go on. The messages that wait have arrived.
    pub fn rest(&mut self) {
        self.leave_story().rest();
        self.watch.look(&self.session);
        let world = self.session.world();
        let arrived = world.in_flight().map(|(_, flight)| flight.arrives_at).max().unwrap_or(0);
        self.shown = arrived.max(world.now()) as f64;
    }

    /// Computes all events up to `at` µs at once.
    pub fn run_to(&mut self, at: u64) {
        self.leave_story().advance(at);
        self.watch.look(&self.session);
        self.shown = at as f64;
    }

    /// Follows the first command with words, for as long as a round takes.
    pub fn introduce(&mut self) {
        self.pace.introduce(self.shown);
    }

    /// Computes the beginning of the run at once, in which there is little to see: until some commands are confirmed, or
    /// until the first message of a broadcast, and for a few seconds of virtual time at most.
    pub fn skip_beginning(&mut self) {
        let has_begun = |world: &World| match run::problem(world) {
            Problem::Replication => world.frontier() >= BEGINNING_COMMANDS,
            Problem::Broadcast => !world.trace().messages.is_empty(),
            Problem::Consensus => true,
        };
        let session = &mut self.session;
        while !has_begun(session.world()) && session.next_at().is_some_and(|at| at < BEGINNING_US) && session.step() {}
        self.shown = self.session.world().now() as f64;
    }

    /// Returns whether the run is playing.
    pub fn playing(&self) -> bool {
        self.playing
    }

    /// Plays or pauses the run. A run that has ended begins again.
    pub fn toggle(&mut self) {
        if self.playing() {
            return self.pause();
        }
        if self.ended() {
            self.home();
        }
        self.play();
    }

    /// Returns whether the cursor is at the end of the run, and no manual step is possible either.
    fn ended(&mut self) -> bool {
        let session = &mut self.session;
        session.at_head() && session.next_at().is_none() && !session.world().network().manual()
    }

    /// Plays the run. An election that is being told goes on beat by beat.
    pub fn play(&mut self) {
        self.telling.take_if(|telling| !telling.is_automatic());
        (self.playing, self.run_until, self.last_frame) = (true, None, None);
    }

    /// Pauses the run.
    pub fn pause(&mut self) {
        self.finish_motion();
        (self.playing, self.run_until) = (false, None);
    }

    /// Plays the run at full speed until it reaches `goal`, ends or is paused.
    pub fn run_until(&mut self, goal: Goal) {
        self.leave_story();
        self.play();
        self.goal_start = (self.session.world().events(), self.session.world().frontier());
        self.run_until = Some(RunUntil::Running(goal));
    }

    /// Selects a speed by its place in [`SPEEDS`]. An election is no longer told beat by beat then.
    pub fn set_speed(&mut self, place: usize) {
        if let Some(speed) = SPEEDS.get(place) {
            self.speed = *speed;
            self.telling.take_if(|telling| telling.is_automatic());
        }
    }

    /// Selects the speed that suits a lesson or a challenge. The page returns to the present one when another run opens.
    pub fn borrow_speed(&mut self, place: usize) {
        self.own_speed = self.own_speed.or(Some(self.speed));
        self.set_speed(place);
    }

    /// Selects the lowest speed at which `condition` holds within a few seconds, for the present run only.
    pub fn set_pace(&mut self, condition: &Condition) {
        let (recording, now) = (self.session.recording(), self.session.world().now());
        let Ok(mut ahead) = Session::open(recording) else { return };
        ahead.run_until(condition.clone());
        let seconds = (ahead.world().now() - now) as f64 / 1e6;
        let place = SPEEDS.iter().position(|speed| *speed >= SPEEDS[OPENING_SPEED] && seconds / speed <= ANSWER_S);
        self.borrow_speed(place.unwrap_or(SPEEDS.len() - 1));
    }

    /// Executes an intervention at the cursor; returns false if it had no effect.
    pub fn act(&mut self, action: Action) -> bool {
        let before = self.session.world().events();
        // A beat that was on its way has not asked for the run to play on.
        self.playing &= self.telling.take().is_none_or(|telling| telling.is_automatic());
        self.run_until = None;
        let is_command = matches!(action, Action::Step(Verb::Propose { .. }));
        self.session.act(action);
        self.look_again();
        let done = self.session.world().events() > before;
        if done {
            let until = self.session.world().now() + self.watch.duration_us() + EXTENSION_US;
            self.session.prolong(until.min(bounds::AT_MS * 1000));
        }
        self.shown = self.shown.max(self.session.world().now() as f64);
        if done {
            self.follow_intervention(is_command);
            self.tell_consequences(before);
        }
        done
    }

    /// Switches to another branch.
    pub fn switch(&mut self, branch: usize) {
        self.navigate(|session| session.switch(branch));
    }

    /// Returns the node whose knowledge is shown.
    pub fn perspective(&self) -> Option<NodeId> {
        self.options.perspective
    }

    /// Returns the link to this run at this moment. An error is one sentence.
    pub fn link(&self) -> Result<String, String> {
        let (recording, shown) = (self.session.recording(), self.shown());
        let between = recording.cursor.is_some() && shown > self.session.world().now();
        link::encode(&Recording { left_at_us: between.then_some(shown), ..recording })
    }

    /// Returns this run at this event as the source of a job for the checker.
    pub fn source(&self) -> String {
        let cursor = Some(self.session.world().events().into());
        link::carry(&Recording { cursor, ..self.session.recording() }).unwrap_or_default()
    }
}
