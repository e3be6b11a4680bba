//! Owns the session outside the virtual DOM. One loop of animation frames plays the run, lets the canvases paint, and
//! publishes a view a few times per second. The loop stops while nothing changes.

mod advance;
mod navigate;
mod watch;

use crate::ahead::Ahead;
use crate::canvas::{CLIENT_MS, DETAILED, Paint, Palette, Scene};
use crate::crash;
use crate::goal::{Goal, RunUntil};
use crate::pace::{Pace, SLOW};
use crate::views::{Details, PlaybackStatus, View, ViewCache, ViewOptions, moment};
use consensus_engine::learning::Challenge;
use consensus_engine::protocol::{NodeId, Problem};
use consensus_engine::scenario::{Action, Condition, Recording, Scenario, Scheduler, bounds, link};
use consensus_engine::session::Session;
use consensus_engine::simulation::World;
use gloo::utils::window;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::*;
use watch::Watch;
use yew::Callback;

/// The speeds on offer, in virtual seconds per second.
pub const SPEEDS: [f64; 9] = [0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 1.0, 10.0];
/// The place in [`SPEEDS`] of the speed at which the page opens, and of the one for runs in which a script delivers one message
/// after the other: a message takes half a second then.
const OPENING_SPEED: usize = 3;
const MANUAL_SPEED: usize = 0;
/// The beginning of a run that may be skipped: this many commands, or this time, µs.
const BEGINNING_COMMANDS: u64 = 5;
const BEGINNING_US: u64 = 3_000_000;
/// The time between two views while the run plays, ms, and while it plays so slowly, with so few messages, that each event can be
/// followed.
const PUBLISH_MS: f64 = 100.0;
const PUBLISH_SLOW_MS: f64 = 33.0;
/// The longest time until the run answers a question, s.
const ANSWER_S: f64 = 12.0;
/// The number of events within which the conditions of a lesson must hold.
const HURRY_EVENTS: u32 = 100_000;
/// The time by which a run goes on at least after an intervention, µs, so that its consequences can be seen.
const EXTENSION_US: u64 = 10_000_000;

struct Inner {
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
    run_until: Option<RunUntil>,
    /// What a lesson or a challenge waits for.
    watch: Watch,
    /// The challenge whose rules hold for interventions.
    challenge: Option<Rc<Challenge>>,
    /// The event that broke the guarantee which the last view shows.
    broken: Option<u32>,
    /// The event and the frontier at which the run towards the goal began.
    goal_start: (u32, u64),
    palette: Palette,
    painters: Vec<(u32, Box<dyn Paint>)>,
    next_painter: u32,
    subscriber: Option<Callback<Rc<View>>>,
    /// Whether the last published view is out of date.
    stale: bool,
    published_at: f64,
    last_frame: Option<f64>,
    /// Whether a frame has been requested from the browser.
    requested: bool,
    frame: Option<Closure<dyn FnMut(f64)>>,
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

/// A handle to the run, for components. Clones refer to the same run.
#[derive(Clone)]
pub struct Playback(Rc<RefCell<Inner>>);

impl PartialEq for Playback {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Playback {
    /// Takes over a session. The run is paused.
    pub fn new(session: Session, options: ViewOptions) -> Playback {
        let shown = session.world().now() as f64;
        let inner = Inner {
            session,
            playing: false,
            speed: SPEEDS[OPENING_SPEED],
            own_speed: None,
            pace: Pace::default(),
            until_delivery: 0.0,
            pause: DeliveryPause::default(),
            ahead: Ahead::default(),
            shown,
            options,
            cache: ViewCache::default(),
            run_until: None,
            watch: Watch::default(),
            challenge: None,
            broken: None,
            goal_start: (0, 0),
            palette: Palette::default(),
            painters: Vec::new(),
            next_painter: 0,
            subscriber: None,
            stale: true,
            published_at: f64::MIN,
            last_frame: None,
            requested: false,
            frame: None,
        };
        let playback = Playback(Rc::new(RefCell::new(inner)));
        playback.remember_run();
        let weak = Rc::downgrade(&playback.0);
        let frame = Closure::<dyn FnMut(f64)>::new(move |now| {
            if let Some(inner) = weak.upgrade() {
                Playback(inner).frame(now);
            }
        });
        playback.0.borrow_mut().frame = Some(frame);
        playback
    }

    /// Publishes views to `subscriber` from now on.
    pub fn subscribe(&self, subscriber: Callback<Rc<View>>) {
        self.0.borrow_mut().subscriber = Some(subscriber);
        self.invalidate();
    }

    /// Returns the view of the present moment.
    pub fn view(&self) -> View {
        self.0.borrow_mut().view()
    }

    /// Calls `read` with the session and the moment that the page shows, µs.
    pub fn read<T>(&self, read: impl FnOnce(&Session, u64) -> T) -> T {
        let inner = self.0.borrow();
        read(&inner.session, inner.shown as u64)
    }

    /// Returns the scenario of the run.
    pub fn scenario(&self) -> Scenario {
        self.read(|session, _| session.scenario().clone())
    }

    /// Lets `painter` paint in each frame, until [`Playback::detach`] is called with the number that this returns.
    pub fn attach(&self, painter: Box<dyn Paint>) -> u32 {
        let mut inner = self.0.borrow_mut();
        inner.next_painter += 1;
        let id = inner.next_painter;
        inner.painters.push((id, painter));
        drop(inner);
        self.repaint();
        id
    }

    /// Removes a painter.
    pub fn detach(&self, id: u32) {
        self.0.borrow_mut().painters.retain(|(painter, _)| *painter != id);
    }

    /// Reads the colours from the style sheet again, and paints.
    pub fn reload_colours(&self) {
        self.0.borrow_mut().palette = Palette::default();
        self.repaint();
    }

    /// Paints all canvases in the next frame.
    pub fn repaint(&self) {
        let mut inner = self.0.borrow_mut();
        if inner.requested {
            return;
        }
        if let Some(frame) = &inner.frame {
            inner.requested = window().request_animation_frame(frame.as_ref().unchecked_ref()).is_ok();
        }
    }

    /// Publishes a view and paints in the next frame.
    fn invalidate(&self) {
        self.0.borrow_mut().stale = true;
        self.repaint();
    }

    /// Changes what the views contain.
    pub fn set_options(&self, change: impl FnOnce(&mut ViewOptions)) {
        let mut inner = self.0.borrow_mut();
        let before = inner.options;
        change(&mut inner.options);
        let changed = before != inner.options;
        drop(inner);
        if changed {
            self.invalidate();
        }
    }

    /// Searches the list of events.
    pub fn search(&self, query: &str) {
        self.0.borrow_mut().cache.search.start(query);
        self.invalidate();
    }

    /// Starts a run, and goes to the moment at which its scenario opens. If that is not possible, the present run stays,
    /// and the error is one sentence.
    pub fn start(&self, scenario: &Scenario) -> Result<(), String> {
        let mut session = Session::new(scenario.checked()?)?;
        moment::open(&mut session);
        self.replace(session);
        Ok(())
    }

    /// Opens the run of a recording at its cursor, and pauses. If that is not possible, the present run stays, and the
    /// error is one sentence.
    pub fn open(&self, recording: Recording) -> Result<(), String> {
        let left_at = recording.left_at_us;
        let session = Session::open(recording)?;
        self.replace(session);
        if let Some(left_at) = left_at {
            self.0.borrow_mut().show_at(left_at);
        }
        self.pause();
        Ok(())
    }

    /// Takes over another session at its cursor, and pauses.
    pub fn take(&self, session: Session) {
        self.replace(session);
        self.pause();
    }

    fn replace(&self, mut session: Session) {
        let mut inner = self.0.borrow_mut();
        if let Some(speed) = inner.own_speed.take() {
            inner.speed = speed;
        }
        let manual = session.scenario().network.scheduler == Scheduler::Manual;
        if manual != (inner.session.scenario().network.scheduler == Scheduler::Manual) {
            inner.speed = SPEEDS[if manual { MANUAL_SPEED } else { OPENING_SPEED }];
        }
        // At the moment for which the scenario was written, the last event may be a while ago.
        let opens_at = session.scenario().opens_at_us.filter(|at| session.next_at().is_none_or(|next| next > *at));
        inner.shown = opens_at.unwrap_or(0).max(session.world().now()) as f64;
        inner.session = session;
        (inner.cache, inner.run_until, inner.watch, inner.challenge, inner.ahead) = Default::default();
        inner.pace = Pace::default();
        drop(inner);
        self.remember_run();
        self.invalidate();
    }

    /// Gives the run to the crash panel.
    fn remember_run(&self) {
        crash::remember_run(self.read(|session, _| session.recording()));
    }

    /// Lets the rules of a challenge hold for this run.
    pub fn obey(&self, challenge: Rc<Challenge>) {
        self.0.borrow_mut().challenge = Some(challenge);
    }

    /// Returns whether the present challenge, if there is one, allows interventions of this kind.
    pub fn allows(&self, action: &Action) -> bool {
        self.0.borrow().challenge.as_ref().is_none_or(|challenge| challenge.allows(action))
    }

    /// Returns why the present challenge does not allow an intervention.
    pub fn refuses(&self, action: &Action) -> Option<String> {
        let inner = self.0.borrow();
        inner.challenge.as_ref()?.refuses(action, inner.session.world().interventions())
    }

    /// Waits for `conditions`: the view tells which of them have held, and time stops when all have.
    pub fn watch(&self, conditions: Vec<Condition>) {
        self.0.borrow_mut().watch = Watch::new(conditions);
        self.invalidate();
    }

    /// Computes all events at once until each watched condition has held.
    pub fn hurry(&self) {
        let mut inner = self.0.borrow_mut();
        for _ in 0..HURRY_EVENTS {
            if inner.session.next_at().is_none() || !inner.session.step() || inner.follow() {
                break;
            }
        }
        inner.stop();
        drop(inner);
        self.invalidate();
    }

    /// Computes all events at once until only a person can go on. The messages that wait have arrived.
    pub fn rest(&self) {
        let mut inner = self.0.borrow_mut();
        inner.session.rest();
        let world = inner.session.world();
        let arrived = world.in_flight().map(|(_, flight)| flight.arrives_at).max().unwrap_or(0);
        inner.shown = arrived.max(world.now()) as f64;
        drop(inner);
        self.invalidate();
    }

    /// Computes all events up to `at` µs at once.
    pub fn run_to(&self, at: u64) {
        let mut inner = self.0.borrow_mut();
        inner.session.advance(at);
        inner.shown = at as f64;
        drop(inner);
        self.invalidate();
    }

    /// Follows the first command with words, for as long as a round takes.
    pub fn introduce(&self) {
        let mut inner = self.0.borrow_mut();
        let shown = inner.shown;
        inner.pace.introduce(shown);
    }

    /// Computes the beginning of the run at once, in which there is little to see: until some commands are confirmed, or
    /// until the first message of a broadcast, and for a few seconds of virtual time at most.
    pub fn skip_beginning(&self) {
        let mut inner = self.0.borrow_mut();
        let has_begun = |world: &World| match world.scenario().protocol.problem {
            Problem::Replication => world.frontier() >= BEGINNING_COMMANDS,
            Problem::Broadcast => !world.trace().messages.is_empty(),
            Problem::Consensus => true,
        };
        while !has_begun(inner.session.world())
            && inner.session.next_at().is_some_and(|at| at < BEGINNING_US)
            && inner.session.step()
        {}
        inner.shown = inner.session.world().now() as f64;
        drop(inner);
        self.invalidate();
    }

    /// Returns whether the run is playing.
    pub fn playing(&self) -> bool {
        self.0.borrow().playing
    }

    /// Plays or pauses the run. A run that has ended begins again.
    pub fn toggle(&self) {
        if self.playing() {
            return self.pause();
        }
        if self.ended() {
            self.home();
        }
        self.play();
    }

    /// Returns whether the cursor is at the end of the run, and no manual step is possible either.
    fn ended(&self) -> bool {
        let session = &mut self.0.borrow_mut().session;
        session.at_head() && session.next_at().is_none() && !session.world().network().manual()
    }

    /// Plays the run.
    pub fn play(&self) {
        let mut inner = self.0.borrow_mut();
        (inner.playing, inner.run_until, inner.last_frame) = (true, None, None);
        drop(inner);
        self.invalidate();
    }

    /// Pauses the run.
    pub fn pause(&self) {
        let mut inner = self.0.borrow_mut();
        (inner.playing, inner.run_until) = (false, None);
        drop(inner);
        self.invalidate();
    }

    /// Plays the run at full speed until it reaches `goal`, ends or is paused.
    pub fn run_until(&self, goal: Goal) {
        self.play();
        let mut inner = self.0.borrow_mut();
        inner.goal_start = (inner.session.world().events(), inner.session.world().frontier());
        inner.run_until = Some(RunUntil::Running(goal));
    }

    /// Selects a speed by its place in [`SPEEDS`].
    pub fn set_speed(&self, place: usize) {
        if let Some(speed) = SPEEDS.get(place) {
            self.0.borrow_mut().speed = *speed;
            self.invalidate();
        }
    }

    /// Selects the speed that suits a lesson or a challenge. The page returns to the present one when another run opens.
    pub fn borrow_speed(&self, place: usize) {
        let mut inner = self.0.borrow_mut();
        inner.own_speed = inner.own_speed.or(Some(inner.speed));
        drop(inner);
        self.set_speed(place);
    }

    /// Selects the lowest speed at which `condition` holds within a few seconds, for the present run only.
    pub fn set_pace(&self, condition: &Condition) {
        let (recording, now) = self.read(|session, _| (session.recording(), session.world().now()));
        let Ok(mut ahead) = Session::open(recording) else { return };
        ahead.run_until(condition.clone());
        let seconds = (ahead.world().now() - now) as f64 / 1e6;
        let place = SPEEDS.iter().position(|speed| *speed >= SPEEDS[OPENING_SPEED] && seconds / speed <= ANSWER_S);
        self.borrow_speed(place.unwrap_or(SPEEDS.len() - 1));
    }

    /// Executes an intervention at the cursor; returns false if it had no effect.
    pub fn act(&self, action: Action) -> bool {
        let mut inner = self.0.borrow_mut();
        let before = inner.session.world().events();
        inner.run_until = None;
        inner.session.act(action);
        inner.look_again();
        let done = inner.session.world().events() > before;
        if done {
            let until = inner.session.world().now() + EXTENSION_US;
            inner.session.prolong(until.min(bounds::AT_MS * 1000));
        }
        inner.shown = inner.shown.max(inner.session.world().now() as f64);
        drop(inner);
        self.remember_run();
        self.invalidate();
        done
    }

    /// Takes back the last intervention.
    pub fn undo(&self) {
        self.navigate(Session::undo);
        self.remember_run();
    }

    /// Switches to another branch.
    pub fn switch(&self, branch: usize) {
        self.navigate(|session| session.switch(branch));
        self.remember_run();
    }

    /// Returns the node whose knowledge is shown.
    pub fn perspective(&self) -> Option<NodeId> {
        self.0.borrow().options.perspective
    }

    /// Returns the link to this run at this moment. An error is one sentence.
    pub fn link(&self) -> Result<String, String> {
        self.read(|session, shown| {
            let recording = session.recording();
            let between = recording.cursor.is_some() && shown > session.world().now();
            link::encode(&Recording { left_at_us: between.then_some(shown), ..recording })
        })
    }

    /// Returns this run at this event as the source of a [`crate::checker::Job`].
    pub fn source(&self) -> String {
        self.read(|session, _| {
            let cursor = Some(session.world().events().into());
            link::carry(&Recording { cursor, ..session.recording() }).unwrap_or_default()
        })
    }

    /// Plays the run for one frame, paints, and publishes a view if it is time.
    fn frame(&self, now: f64) {
        let mut inner = self.0.borrow_mut();
        inner.requested = false;
        inner.advance(now);
        inner.paint();
        let follows_each = inner.speed <= SLOW && inner.session.world().in_flight().nth(DETAILED).is_none();
        let interval = if follows_each { PUBLISH_SLOW_MS } else { PUBLISH_MS };
        let publish = inner.stale || inner.playing && now - inner.published_at >= interval;
        let view = publish.then(|| {
            inner.stale = false;
            inner.published_at = now;
            crash::remember_cursor(inner.session.world().events());
            inner.view()
        });
        let searching = inner.options.details == Some(Details::Events) && inner.continue_search();
        inner.stale |= searching;
        let (subscriber, more) = (inner.subscriber.clone(), inner.playing || searching);
        drop(inner);
        if let (Some(view), Some(subscriber)) = (view, subscriber) {
            subscriber.emit(Rc::new(view));
        }
        if more {
            self.repaint();
        }
    }
}

impl Inner {
    fn view(&mut self) -> View {
        let Inner { playing, speed, run_until, .. } = *self;
        let quiet = playing && (self.pace.quiet() || self.fast_forwards());
        let status = PlaybackStatus { shown: self.shown as u64, playing, speed, quiet, run_until };
        let mut view = View::of(&mut self.session, status, self.options, &mut self.cache);
        // An intervention is an event, too.
        self.watch.look(&self.session);
        view.held = self.watch.held().to_vec();
        view.held_after = self.session.world().interventions().len();
        // Time stops at the event that breaks a guarantee.
        let broken = view.broken.as_ref().map(|broken| broken.event);
        if let Some(event) = broken.filter(|_| playing && broken != self.broken) {
            self.broken = broken;
            self.session.seek(event + 1);
            self.shown = self.session.world().now() as f64;
            self.stop();
            return self.view();
        }
        self.broken = broken;
        view
    }

    /// Continues the search of the events; returns whether there were more to search.
    fn continue_search(&mut self) -> bool {
        self.cache.search.advance(&self.session)
    }

    fn paint(&mut self) {
        let introduction = self.pace.introduces(&self.session, self.shown);
        let Inner { session, palette, painters, shown, options, ahead, speed, until_delivery, pause, .. } = self;
        if painters.is_empty() {
            return;
        }
        palette.load();
        let shown = *shown as u64;
        // At high speeds a command would be on its way for many events.
        let travel = if *speed <= SLOW { (CLIENT_MS * 1000.0 * *speed) as u64 } else { 0 };
        // An adversary takes long to pick events, and nothing is on its way from clients then.
        if !session.world().network().adversarial() {
            ahead.follow(session, shown + travel);
        }
        let requests = ahead.requests();
        let values = ahead.values().unwrap_or(session.world().values());
        let message = match options.details {
            Some(Details::Message(id)) => Some(id),
            _ => None,
        };
        let perspective = options.perspective;
        let on_way = (pause.ms > 0.0 && session.world().events() == pause.to)
            .then(|| (pause.from, 1.0 - *until_delivery / pause.ms));
        let scene = Scene {
            session,
            shown,
            on_way,
            speed: *speed,
            requests,
            values,
            introduction,
            palette,
            perspective,
            message,
        };
        for (_, painter) in painters {
            painter.paint(&scene);
        }
    }
}
