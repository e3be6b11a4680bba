//! Handles mouse, touch and keyboard input on the space–time diagram.
//!
//! The wheel and pinching zoom, and dragging pans. Dragging the playhead, which marks the current time, scrubs through
//! the run. A click selects an event or seeks to that time. If the axis shows rounds, the diagram cannot zoom and
//! scrolls by whole columns.

use crate::browser::play::canvas::{LEFT, STEP, TOP, Viewport};
use crate::browser::play::playback::Playback;
use gloo::events::{EventListener, EventListenerOptions};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent, PointerEvent, WheelEvent};
use yew::prelude::*;

/// The limits of the visible range: 5 ms to an hour, or 5 steps to the longest run.
const MIN_WIDTH: f64 = 5_000.0;
const MAX_WIDTH: f64 = 3.6e9;
/// The longest pointer movement that still counts as a click, in pixels.
const CLICK_DISTANCE: f64 = 4.0;
/// A drag that starts within this many pixels of the playhead scrubs.
const SCRUB_DISTANCE: f64 = 8.0;
/// The lower limit on the distance between two pinching fingers, in pixels.
const MIN_PINCH_DISTANCE: f64 = 20.0;
/// Where the playhead is while the diagram follows it, as a fraction of the width.
const PLAYHEAD_FRACTION: f64 = 0.8;
/// The zoom factor per button click or key press.
const BUTTON_ZOOM: f64 = 1.6;
const WHEEL_ZOOM: f64 = 1.2;

/// The visible range after a click on a leader's block in the overview, in microseconds.
const DETAIL_WIDTH_US: f64 = 600_000.0;

/// How far the user must drag or scroll to move by one round.
const PIXELS_PER_ROUND: f64 = 90.0;

/// What a drag does.
#[derive(Clone, Copy, PartialEq)]
enum DragMode {
    Pan,
    Scrub,
}

/// The pointer's x, the left end of the diagram and its width when a drag began.
#[derive(Clone, Copy, Default)]
struct DragStart {
    x: f64,
    from: f64,
    width: f64,
}

/// A finger or mouse button that is down.
struct Pointer {
    id: i32,
    x: f64,
}

/// Where an input event occurred on the canvas, in pixels.
struct Location {
    x: f64,
    y: f64,
    /// The width of the canvas without its left margin.
    plot_width: f64,
}

/// Returns the horizontal distance between the pointers if exactly two are down.
fn pinch_distance(pointers: &[Pointer]) -> Option<f64> {
    let [first, second] = pointers else { return None };
    Some((first.x - second.x).abs().max(MIN_PINCH_DISTANCE))
}

/// Tracks the gesture in progress and applies it to the viewport.
pub(super) struct PanZoom {
    pub viewport: Rc<Viewport>,
    playback: Playback,
    canvas: RefCell<Option<Element>>,
    pointers: RefCell<Vec<Pointer>>,
    mode: Cell<Option<DragMode>>,
    start: Cell<DragStart>,
    /// Whether the pointer has moved too far for a click.
    moved: Cell<bool>,
    /// The scroll distance that does not yet add up to a whole round, in pixels.
    scroll_remainder: Cell<f64>,
}

impl PanZoom {
    pub(super) fn new(viewport: Rc<Viewport>, playback: Playback) -> PanZoom {
        PanZoom {
            viewport,
            playback,
            canvas: RefCell::default(),
            pointers: RefCell::default(),
            mode: Cell::default(),
            start: Cell::default(),
            moved: Cell::default(),
            scroll_remainder: Cell::default(),
        }
    }

    /// Makes the diagram follow the playhead again.
    pub(super) fn follow(&self) {
        self.viewport.fixed.set(None);
        self.viewport.back.set(0);
        self.playback.repaint();
    }

    /// Returns how far the run has been simulated, in microseconds.
    pub(super) fn simulated_until(&self) -> u64 {
        self.playback.read(|session, playhead_us| session.head().now().max(playhead_us))
    }

    /// Paints the diagram again.
    pub(super) fn repaint(&self) {
        self.playback.repaint();
    }

    /// Converts an x coordinate on the canvas to a value on the axis.
    fn time_at(&self, x: f64, plot_width: f64) -> f64 {
        self.viewport.from.get() as f64 + (x - LEFT) / plot_width * self.width()
    }

    /// Zooms from the overview to a few rounds around `x`.
    fn zoom_to_detail(&self, x: f64, plot_width: f64) {
        let time = self.time_at(x, plot_width);
        self.viewport.width.set(DETAIL_WIDTH_US as u64);
        self.pan_to(time - DETAIL_WIDTH_US / 4.0);
        self.playback.repaint();
    }

    /// Zooms in around the playhead.
    pub(super) fn zoom_in(&self) {
        self.zoom(PLAYHEAD_FRACTION, 1.0 / BUTTON_ZOOM);
    }

    pub(super) fn zoom_out(&self) {
        self.zoom(PLAYHEAD_FRACTION, BUTTON_ZOOM);
    }

    /// Scrolls back by one round.
    pub(super) fn earlier(&self) {
        self.scroll_rounds(PIXELS_PER_ROUND);
    }

    pub(super) fn later(&self) {
        self.scroll_rounds(-PIXELS_PER_ROUND);
    }

    /// Scrolls by whole rounds. Positive `pixels` reveal earlier rounds.
    fn scroll_rounds(&self, pixels: f64) {
        let back = &self.viewport.back;
        let pixels = self.scroll_remainder.get() + pixels;
        back.set(back.get().saturating_add_signed((pixels / PIXELS_PER_ROUND) as isize));
        self.scroll_remainder.set(pixels % PIXELS_PER_ROUND);
        self.playback.repaint();
    }

    /// Multiplies the visible range by `factor`, keeping the point at `fraction` of the width fixed.
    fn zoom(&self, fraction: f64, factor: f64) {
        if self.viewport.has_round_axis() {
            return;
        }
        let before = self.width();
        let after = (before * factor).clamp(MIN_WIDTH, MAX_WIDTH);
        self.viewport.width.set(after as u64);

        let mut pinned_left_edge = self.viewport.fixed.get();
        if pinned_left_edge.is_none() && fraction != PLAYHEAD_FRACTION {
            // Zooming around a point other than the playhead stops following it.
            pinned_left_edge = Some(self.viewport.from.get());
        }
        if let Some(left_edge) = pinned_left_edge {
            self.pan_to(left_edge as f64 + fraction * (before - after));
        }
        self.playback.repaint();
    }

    /// Pans by a fraction of the visible range.
    fn pan(&self, fraction: f64) {
        if self.viewport.has_round_axis() {
            return self.scroll_rounds(-PIXELS_PER_ROUND * fraction.signum());
        }
        self.pan_to(self.viewport.from.get() as f64 + fraction * self.width());
        self.playback.repaint();
    }

    fn pan_to(&self, from: f64) {
        self.viewport.fixed.set(Some(from.max(0.0) as u64));
    }

    /// Moves the playhead to `x`.
    fn seek(&self, x: f64, plot_width: f64) {
        let time = self.time_at(x, plot_width).max(0.0) as u64;
        if self.viewport.has_event_axis() {
            self.playback.seek((time / STEP) as u32)
        } else {
            self.playback.change(|player| player.seek_time(time))
        }
    }

    /// Returns the width of the diagram in time or steps.
    fn width(&self) -> f64 {
        self.viewport.width.get() as f64
    }

    fn locate(&self, event: &MouseEvent) -> Location {
        let Some(canvas) = &*self.canvas.borrow() else { return Location { x: 0.0, y: 0.0, plot_width: 1.0 } };
        let bounds = canvas.get_bounding_client_rect();
        let (x, y) = (f64::from(event.client_x()) - bounds.x(), f64::from(event.client_y()) - bounds.y());
        Location { x, y, plot_width: (bounds.width() - LEFT).max(1.0) }
    }

    fn playhead_x(&self, plot_width: f64) -> f64 {
        let (events, time_us) = self.playback.read(|session, time_us| (session.world().events(), time_us));
        let playhead = if self.viewport.has_event_axis() { u64::from(events) * STEP } else { time_us };
        LEFT + (playhead as f64 - self.viewport.from.get() as f64) / self.width() * plot_width
    }

    fn start_drag(&self, x: f64) {
        self.start.set(DragStart { x, from: self.viewport.from.get() as f64, width: self.width() });
    }

    fn on_pointer_down(&self, event: &PointerEvent) {
        let Location { x, y, plot_width } = self.locate(event);
        if let Some(canvas) = &*self.canvas.borrow() {
            let _ = canvas.set_pointer_capture(event.pointer_id());
        }
        self.pointers.borrow_mut().push(Pointer { id: event.pointer_id(), x });
        if self.pointers.borrow().len() == 1 {
            let is_on_playhead = (x - self.playhead_x(plot_width)).abs() < SCRUB_DISTANCE;
            let is_in_top_margin = y < TOP;
            let scrub = !self.viewport.has_round_axis() && (is_on_playhead || is_in_top_margin);
            self.mode.set(Some(if scrub { DragMode::Scrub } else { DragMode::Pan }));
            self.moved.set(false);
        }
        self.start_drag(x);
    }

    fn on_pointer_move(&self, event: &PointerEvent) {
        let Location { x, y, plot_width } = self.locate(event);
        self.viewport.pointer.set(Some((x, y)));
        let mut pointers = self.pointers.borrow_mut();
        let distance_before = pinch_distance(&pointers);
        let mut previous_x = x;
        if let Some(pointer) = pointers.iter_mut().find(|pointer| pointer.id == event.pointer_id()) {
            previous_x = pointer.x;
            pointer.x = x;
        }

        if let (Some(before), Some(after)) = (distance_before, pinch_distance(&pointers)) {
            self.moved.set(true);
            let middle = (pointers[0].x + pointers[1].x) / 2.0;
            return self.zoom((middle - LEFT) / plot_width, before / after);
        }

        let DragStart { x: start_x, from, width } = self.start.get();
        if pointers.len() == 1 && (x - start_x).abs() > CLICK_DISTANCE {
            self.moved.set(true);
        }
        match self.mode.get() {
            Some(DragMode::Scrub) if self.moved.get() => self.seek(x, plot_width),
            Some(DragMode::Pan) if self.viewport.has_round_axis() => self.scroll_rounds(x - previous_x),
            Some(DragMode::Pan) if self.moved.get() => self.pan_to(from - (x - start_x) / plot_width * width),
            _ => {}
        }
        self.playback.repaint();
    }

    /// Ends a gesture; returns whether it was a click.
    fn on_pointer_up(&self, event: &PointerEvent) -> bool {
        self.pointers.borrow_mut().retain(|pointer| pointer.id != event.pointer_id());
        if let Some(remaining) = self.pointers.borrow().first() {
            // The remaining finger pans from where it is now.
            self.start_drag(remaining.x);
            return false;
        }
        self.mode.take().is_some() && !self.moved.get()
    }

    fn on_wheel(&self, event: &WheelEvent) {
        let is_sideways = event.shift_key() || event.delta_x().abs() > event.delta_y().abs();
        if self.viewport.has_round_axis() && !is_sideways {
            return;
        }
        event.prevent_default();
        let Location { x, plot_width, .. } = self.locate(event);
        if self.viewport.has_round_axis() {
            self.scroll_rounds(-event.delta_x() - event.delta_y());
        } else if is_sideways {
            self.pan((event.delta_x() + event.delta_y()) / plot_width);
        } else {
            let factor = if event.delta_y() > 0.0 { WHEEL_ZOOM } else { 1.0 / WHEEL_ZOOM };
            self.zoom(((x - LEFT) / plot_width).clamp(0.0, 1.0), factor);
        }
    }

    fn on_key(&self, event: &KeyboardEvent) {
        match event.key().as_str() {
            "+" | "=" => self.zoom_in(),
            "-" => self.zoom_out(),
            "PageUp" => self.pan(-0.5),
            "PageDown" => self.pan(0.5),
            _ => return,
        }
        event.prevent_default();
    }

    fn on_click(&self, event: &MouseEvent, select: &Callback<Option<u32>>) {
        let Location { x, plot_width, .. } = self.locate(event);
        match self.viewport.hover.get() {
            Some(event_number) => select.emit(Some(event_number)),
            None if self.viewport.is_zoomed_out() => self.zoom_to_detail(x, plot_width),
            None if self.viewport.has_round_axis() => select.emit(None),
            None if x > LEFT => self.seek(x, plot_width),
            None => {}
        }
    }

    fn on_event(&self, event: &web_sys::Event, select: &Callback<Option<u32>>) {
        match event.type_().as_str() {
            "wheel" => self.on_wheel(event.unchecked_ref()),
            "keydown" => self.on_key(event.unchecked_ref()),
            "pointerdown" => self.on_pointer_down(event.unchecked_ref()),
            "pointermove" => self.on_pointer_move(event.unchecked_ref()),
            "pointerleave" => {
                self.viewport.pointer.set(None);
                self.playback.repaint();
            }
            name => {
                let is_click = self.on_pointer_up(event.unchecked_ref());
                if is_click && name != "pointercancel" {
                    self.on_click(event.unchecked_ref(), select);
                }
            }
        }
    }
}

/// Attaches the gesture listeners to `canvas`. `select` receives the simulation event that was clicked. `changed` is
/// triggered when the zoom changes or the diagram stops following the playhead.
#[hook]
pub fn use_pan_zoom(
    pan_zoom: &Rc<PanZoom>,
    canvas: &NodeRef,
    select: Callback<Option<u32>>,
    changed: UseForceUpdateHandle,
) {
    let (pan_zoom, canvas) = (pan_zoom.clone(), canvas.clone());
    use_effect_with((), move |()| {
        let canvas = canvas.cast::<Element>();
        pan_zoom.canvas.replace(canvas.clone());
        // Yew attaches its listeners to the document root, where browsers do not let them cancel wheel scrolling.
        let listen = |name: &'static str| {
            let (pan_zoom, select, changed) = (pan_zoom.clone(), select.clone(), changed.clone());
            let options = EventListenerOptions::enable_prevent_default();
            let on_event = move |event: &web_sys::Event| {
                let state = || (pan_zoom.viewport.width.get(), pan_zoom.viewport.fixed.get().is_some());
                let before = state();
                pan_zoom.on_event(event, &select);
                if before != state() {
                    changed.force_update();
                }
            };
            canvas.as_ref().map(|canvas| EventListener::new_with_options(canvas, name, options, on_event))
        };
        let names = ["pointerdown", "pointermove", "pointerup", "pointercancel", "pointerleave", "wheel", "keydown"];
        let listeners = names.map(listen);
        move || {
            drop(listeners);
            pan_zoom.canvas.replace(None);
        }
    });
}
