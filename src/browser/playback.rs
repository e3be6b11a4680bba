//! Owns the player outside the virtual DOM. One loop of animation frames plays the run, lets the canvases paint, and
//! publishes a view a few times per second. The loop stops while nothing changes.

use crate::canvas::{Paint, Palette, Scene};
use crate::{dom, panic_panel};
use consensus_engine::scenario::Scenario;
use consensus_engine::session::Session;
use consensus_presentation::player::Player;
use consensus_presentation::player::pace::SLOW;
use consensus_presentation::setup;
use consensus_presentation::stage::traffic::DETAILED;
use consensus_presentation::view::{View, ViewOptions};
use gloo::utils::window;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::*;
use yew::Callback;

/// The time between two views while the run plays, ms, and while it plays so slowly, with so few messages, that each event can be
/// followed.
const PUBLISH_MS: f64 = 100.0;
const PUBLISH_SLOW_MS: f64 = 33.0;

struct Inner {
    player: Player,
    palette: Palette,
    painters: Vec<(u32, Box<dyn Paint>)>,
    next_painter: u32,
    subscriber: Option<Callback<Rc<View>>>,
    /// Whether the last published view is out of date.
    stale: bool,
    published_at: f64,
    /// Whether a frame has been requested from the browser.
    requested: bool,
    frame: Option<Closure<dyn FnMut(f64)>>,
}

fn first_session() -> Session {
    Session::new(setup::opening()).expect("the opening run is valid")
}

/// Gives a player the run that the page opens on, at a moment when it has a leader and some entries.
pub fn open_first_run(player: &mut Player) {
    player.take(first_session());
    player.run_to(setup::OPENING_US);
    player.introduce();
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
    /// Returns the opening run, paused.
    pub fn new() -> Playback {
        let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
        let mut player = Player::new(first_session(), options, dom::now);
        open_first_run(&mut player);
        panic_panel::remember_run(player.session().recording());
        let inner = Inner {
            player,
            palette: Palette::default(),
            painters: Vec::new(),
            next_painter: 0,
            subscriber: None,
            stale: true,
            published_at: f64::MIN,
            requested: false,
            frame: None,
        };
        let playback = Playback(Rc::new(RefCell::new(inner)));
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

    /// Changes the player, and shows the result in the next frame. `change` must not use this handle.
    pub fn change<T>(&self, change: impl FnOnce(&mut Player) -> T) -> T {
        let result = change(&mut self.0.borrow_mut().player);
        panic_panel::remember_run(self.read(|session, _| session.recording()));
        self.invalidate();
        result
    }

    /// Calls `query` with the player.
    pub fn query<T>(&self, query: impl FnOnce(&Player) -> T) -> T {
        query(&self.0.borrow().player)
    }

    /// Calls `read` with the session and the moment that the page shows, µs.
    pub fn read<T>(&self, read: impl FnOnce(&Session, u64) -> T) -> T {
        self.query(|player| read(player.session(), player.shown()))
    }

    /// Returns the view of the present moment.
    pub fn view(&self) -> View {
        self.0.borrow_mut().player.view()
    }

    /// Returns whether the player has been changed since the last view was published.
    pub fn is_stale(&self) -> bool {
        self.0.borrow().stale
    }

    /// Returns the scenario of the run.
    pub fn scenario(&self) -> Scenario {
        self.read(|session, _| session.scenario().clone())
    }

    /// Returns whether the run is playing.
    pub fn playing(&self) -> bool {
        self.query(Player::playing)
    }

    /// Plays the run.
    pub fn play(&self) {
        self.change(Player::play);
    }

    /// Pauses the run.
    pub fn pause(&self) {
        self.change(Player::pause);
    }

    /// Pauses the run at the moment after `event` events.
    pub fn seek(&self, event: u32) {
        self.change(|player| player.seek(event));
    }

    /// Changes what the views contain.
    pub fn set_options(&self, change: impl FnOnce(&mut ViewOptions)) {
        let changed = self.0.borrow_mut().player.set_options(change);
        if changed {
            self.invalidate();
        }
    }

    /// Lets `painter` paint in each frame, until [`Playback::detach`] is called with the number that this returns.
    pub fn attach(&self, painter: Box<dyn Paint>) -> u32 {
        let mut inner = self.0.borrow_mut();
        inner.next_painter += 1;
        let id = inner.next_painter;
        inner.painters.push((id, painter));
        drop(inner);
        self.invalidate();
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

    /// Publishes a view now if the last one is out of date. A frame that is out of sight gets no animation frames.
    pub fn publish(&self) {
        let inner = self.0.borrow();
        let subscriber = if inner.stale || inner.player.playing() { inner.subscriber.clone() } else { None };
        drop(inner);
        if let Some(subscriber) = subscriber {
            subscriber.emit(Rc::new(self.view()));
        }
    }

    /// Publishes a view and paints in the next frame.
    fn invalidate(&self) {
        self.0.borrow_mut().stale = true;
        self.repaint();
    }

    /// Plays the run for one frame, paints, and publishes a view if it is time.
    fn frame(&self, now: f64) {
        let mut inner = self.0.borrow_mut();
        inner.requested = false;
        let played = inner.player.playing();
        inner.player.advance(now);
        let (player, playing) = (&inner.player, inner.player.playing());
        let follows_each = player.speed() <= SLOW && player.session().world().in_flight().nth(DETAILED).is_none();
        let interval = if follows_each { PUBLISH_SLOW_MS } else { PUBLISH_MS };
        let publish = inner.stale || played != playing || playing && now - inner.published_at >= interval;
        inner.paint(publish);
        let view = publish.then(|| {
            inner.stale = false;
            inner.published_at = now;
            panic_panel::remember_cursor(inner.player.session().world().events());
            inner.player.view()
        });
        let searching = inner.player.continue_search();
        inner.stale |= searching;
        let subscriber = inner.subscriber.clone();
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
    fn paint(&mut self, publishes: bool) {
        if self.painters.is_empty() {
            return;
        }
        self.palette.load();
        let (run, telling) = self.player.told_scene();
        let scene = Scene { run, telling, publishes, palette: &self.palette };
        for (_, painter) in &mut self.painters {
            painter.paint(&scene);
        }
    }
}
