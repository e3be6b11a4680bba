//! Plays the simulation in an animation loop, outside Yew's virtual DOM.
//!
//! Each animation frame advances the [`Player`] and repaints the canvases. Several times per second, the loop also
//! *publishes* a [`View`]: a snapshot of the run from which Yew renders the components. The loop stops while nothing
//! changes.

use super::canvas::{Paint, Palette, Scene};
use crate::browser::platform::context::{AppContext, store, use_app_context};
use crate::browser::platform::{dom, panic_panel};
use consensus_engine::session::Session;
use consensus_presentation::player::pace::SLOW;
use consensus_presentation::player::{Player, continue_examining_stall, is_examining_stall};
use consensus_presentation::view::{View, ViewOptions};
use consensus_simulation::scenario::{Recording, Scenario};
use consensus_stage::traffic::DETAILED as MAX_DETAILED_MESSAGES;
use consensus_views::setup;
use gloo::utils::window;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::*;
use yew::{Callback, hook};

/// The interval between published views during playback.
const PUBLISH_INTERVAL_MS: f64 = 100.0;
/// The shorter interval used when playback is slow enough, and has few enough messages, to follow each event.
const SLOW_PUBLISH_INTERVAL_MS: f64 = 33.0;

/// The longer interval used while terms, waits and counts would change faster than anyone can read.
const READABLE_PUBLISH_INTERVAL_MS: f64 = 500.0;

/// The number of log entries shown per node until a component changes the view options.
const INITIAL_LOG_COLUMNS: u64 = 12;

struct Inner {
    player: Player,
    /// A copy of the player, until the player changes.
    snapshot: Option<Rc<Player>>,
    palette: Palette,
    painters: Vec<Painter>,
    last_painter_id: u32,
    subscriber: Option<Callback<Rc<View>>>,
    /// Whether the last published view is out of date.
    stale: bool,
    /// Whether the last view was published before the experiments on a stall had finished.
    view_lacks_stall: bool,
    published_at: f64,
    /// Whether a frame has been requested from the browser.
    frame_requested: bool,
    frame_callback: Option<Closure<dyn FnMut(f64)>>,
}

struct Painter {
    /// The ID that `attach` returned.
    id: u32,
    /// The lane that it paints, or `None` for the single run.
    lane: Option<usize>,
    canvas: Box<dyn Paint>,
}

fn first_session() -> Session {
    Session::try_new(setup::opening()).expect("the opening run is valid")
}

/// Loads the home page's run into `player`, and advances it until it has a leader and some log entries.
pub(crate) fn open_first_run(player: &mut Player) {
    player.take(first_session());
    player.run_to(setup::OPENING_US);
    player.introduce();
}

/// A handle to the run, for components. Clones refer to the same run.
#[derive(Clone)]
pub(crate) struct Playback(Rc<RefCell<Inner>>);

impl PartialEq for Playback {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

store!(Playback, Playback::new());

/// Returns the handle for event handlers and effects. A component renders from `use_run` instead.
#[hook]
pub fn use_playback() -> Playback {
    Playback::of(&use_app_context())
}

impl Playback {
    pub(crate) fn of(cx: &AppContext) -> Playback {
        Playback::clone(&cx.get())
    }

    /// Creates a paused player with the home page's run.
    fn new() -> Playback {
        let options = ViewOptions { columns: INITIAL_LOG_COLUMNS, details: None, top: 0, perspective: None };
        let mut player = Player::new(first_session(), options, dom::now);
        open_first_run(&mut player);
        panic_panel::remember_run(player.session().recording());
        let inner = Inner {
            player,
            snapshot: None,
            palette: Palette::default(),
            painters: Vec::new(),
            last_painter_id: 0,
            subscriber: None,
            stale: true,
            view_lacks_stall: false,
            published_at: f64::MIN,
            frame_requested: false,
            frame_callback: None,
        };
        let playback = Playback(Rc::new(RefCell::new(inner)));
        let weak = Rc::downgrade(&playback.0);
        let frame_callback = Closure::<dyn FnMut(f64)>::new(move |now| {
            if let Some(inner) = weak.upgrade() {
                Playback(inner).on_frame(now);
            }
        });
        playback.0.borrow_mut().frame_callback = Some(frame_callback);
        playback
    }

    /// Publishes views to `subscriber` from now on.
    pub(crate) fn subscribe(&self, subscriber: Callback<Rc<View>>) {
        self.0.borrow_mut().subscriber = Some(subscriber);
        self.invalidate();
    }

    /// Changes the player, and shows the result in the next frame. `change` must not use this handle.
    pub(crate) fn change<T>(&self, change: impl FnOnce(&mut Player) -> T) -> T {
        let result = change(self.0.borrow_mut().player_mut());
        panic_panel::remember_run(self.query(|player| Recording {
            side_by_side: player.side_by_side().cloned(),
            ..player.session().recording()
        }));
        self.invalidate();
        result
    }

    /// Returns an immutable copy of the player as it is now.
    pub(crate) fn snapshot(&self) -> Rc<Player> {
        let Inner { player, snapshot, .. } = &mut *self.0.borrow_mut();
        snapshot.get_or_insert_with(|| Rc::new(player.snapshot())).clone()
    }

    /// Calls `query` with the player.
    pub(crate) fn query<T>(&self, query: impl FnOnce(&Player) -> T) -> T {
        query(&self.0.borrow().player)
    }

    /// Calls `read` with the session and the simulated time on screen, in microseconds.
    pub(crate) fn read<T>(&self, read: impl FnOnce(&Session, u64) -> T) -> T {
        self.query(|player| read(player.session(), player.shown()))
    }

    /// Returns the view of the current moment.
    pub(crate) fn view(&self) -> View {
        self.0.borrow_mut().player_mut().view()
    }

    /// Stops publishing, which frees the subscriber.
    pub(crate) fn unsubscribe(&self) {
        self.0.borrow_mut().subscriber = None;
    }

    /// Returns whether the player has been changed since the last view was published.
    pub(crate) fn is_stale(&self) -> bool {
        self.0.borrow().stale
    }

    /// Returns the scenario of the run.
    pub(crate) fn scenario(&self) -> Scenario {
        self.read(|session, _| session.scenario().clone())
    }

    /// Returns whether the run is playing.
    pub(crate) fn playing(&self) -> bool {
        self.query(Player::playing)
    }

    /// Plays the run.
    pub(crate) fn play(&self) {
        self.change(Player::play);
    }

    /// Pauses the run.
    pub(crate) fn pause(&self) {
        self.change(Player::pause);
    }

    /// Pauses the run at the moment after `event` events.
    pub(crate) fn seek(&self, event: u32) {
        self.change(|player| player.seek(event));
    }

    /// Changes what the views contain.
    pub(crate) fn set_options(&self, change: impl FnOnce(&mut ViewOptions)) {
        let changed = self.0.borrow_mut().player_mut().set_options(change);
        if changed {
            self.invalidate();
        }
    }

    /// Has `canvas` paint the run, or one `lane`, in every frame. Returns the ID to pass to [`Playback::detach`].
    pub(crate) fn attach(&self, canvas: Box<dyn Paint>, lane: Option<usize>) -> u32 {
        let mut inner = self.0.borrow_mut();
        inner.last_painter_id += 1;
        let id = inner.last_painter_id;
        inner.painters.push(Painter { id, lane, canvas });
        drop(inner);
        self.invalidate();
        id
    }

    /// Removes a painter.
    pub(crate) fn detach(&self, id: u32) {
        self.0.borrow_mut().painters.retain(|painter| painter.id != id);
    }

    /// Reads the colours from the style sheet again, and paints.
    pub(crate) fn reload_colours(&self) {
        self.0.borrow_mut().palette = Palette::default();
        self.repaint();
    }

    /// Paints all canvases in the next frame.
    pub(crate) fn repaint(&self) {
        let mut inner = self.0.borrow_mut();
        if inner.frame_requested {
            return;
        }
        if let Some(frame_callback) = &inner.frame_callback {
            inner.frame_requested = window().request_animation_frame(frame_callback.as_ref().unchecked_ref()).is_ok();
        }
    }

    /// Publishes a view immediately if the last one is out of date. An off-screen iframe needs this, because it gets no
    /// animation frames.
    pub(crate) fn publish(&self) {
        let inner = self.0.borrow();
        let subscriber = if inner.stale || inner.player.playing() { inner.subscriber.clone() } else { None };
        drop(inner);
        if let Some(subscriber) = subscriber {
            subscriber.emit(Rc::new(self.view()));
        }
    }

    /// Marks the view as out of date, so that the next frame publishes a new one and repaints.
    fn invalidate(&self) {
        self.0.borrow_mut().stale = true;
        self.repaint();
    }

    /// Plays the run for one frame, paints, and publishes a view if it is time.
    fn on_frame(&self, now: f64) {
        let mut inner = self.0.borrow_mut();
        inner.frame_requested = false;
        let was_playing = inner.player.playing();
        if was_playing {
            inner.snapshot = None;
        }
        inner.player.advance(now);
        let playing = inner.player.playing();

        let interval_elapsed = now - inner.published_at >= inner.publish_interval_ms();
        let started_or_stopped = was_playing != playing;
        let should_publish = inner.stale || started_or_stopped || (playing && interval_elapsed);
        inner.paint(should_publish);
        let view = if should_publish { Some(inner.view_to_publish(now)) } else { None };

        // The experiments on a stall and a text search in the event list also advance a little in each frame.
        let searching = inner.player.continue_search() || inner.view_lacks_stall;
        if !should_publish {
            continue_examining_stall(&inner.player);
        }
        if searching && !is_examining_stall(&inner.player) {
            inner.stale = true;
        }
        let subscriber = inner.subscriber.clone();
        // Release the borrow first, because the subscriber may use this handle.
        drop(inner);
        if let (Some(view), Some(subscriber)) = (view, subscriber) {
            subscriber.emit(Rc::new(view));
        }
        if playing || searching {
            self.repaint();
        }
    }
}

impl Inner {
    fn player_mut(&mut self) -> &mut Player {
        self.snapshot = None;
        &mut self.player
    }

    fn publish_interval_ms(&self) -> f64 {
        if self.player.side_by_side().is_some() {
            return PUBLISH_INTERVAL_MS;
        }
        if self.player.outruns_reading() {
            return READABLE_PUBLISH_INTERVAL_MS;
        }
        let has_few_messages = || self.player.session().world().in_flight().nth(MAX_DETAILED_MESSAGES).is_none();
        if self.player.speed() <= SLOW && has_few_messages() { SLOW_PUBLISH_INTERVAL_MS } else { PUBLISH_INTERVAL_MS }
    }

    /// Returns the current view, and records it as published at `now`.
    fn view_to_publish(&mut self, now: f64) -> View {
        self.stale = false;
        self.published_at = now;
        panic_panel::remember_cursor(self.player.session().world().events());
        let view = self.player.view();
        self.view_lacks_stall = is_examining_stall(&self.player);
        view
    }

    /// Paints every canvas. `publishes` says whether this frame also publishes a view.
    fn paint(&mut self, publishes: bool) {
        if self.painters.is_empty() {
            return;
        }
        self.palette.load();
        for Painter { lane, canvas, .. } in &mut self.painters {
            let player = match *lane {
                Some(lane) => self.player.lane_mut(lane),
                None => Some(&mut self.player),
            };
            let Some((run, narration)) = player.map(Player::narrated_scene) else { continue };
            canvas.paint(&Scene { run, narration, publishes, palette: &self.palette });
        }
    }
}
