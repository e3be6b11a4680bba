//! Pan, zoom and scrub in the space–time diagram: the wheel and two fingers zoom, dragging pans, dragging the present
//! scrubs. A click selects an event or goes to a moment. Keys do the same.

use crate::canvas::{LEFT, STEP, TOP, Viewport};
use crate::playback::Playback;
use gloo::events::{EventListener, EventListenerOptions};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent, PointerEvent, WheelEvent};
use yew::prelude::*;

/// The smallest and the largest width: 5 ms to an hour, or 5 steps to the longest run.
const SMALLEST_WIDTH: f64 = 5_000.0;
const LARGEST_WIDTH: f64 = 3.6e9;
/// The longest movement that counts as a click, pixels.
const CLICK_DISTANCE: f64 = 4.0;
/// The distance from the present within which a drag scrubs, pixels.
const SCRUB_DISTANCE: f64 = 8.0;
/// Two fingers that are closer count as this far apart, pixels.
const PINCH_DISTANCE: f64 = 20.0;
/// The place of the present in a diagram that follows it, as a part of the width.
const PRESENT: f64 = 0.8;
/// The factor of one step of the zoom buttons and keys, and of the wheel.
const ZOOM: f64 = 1.6;
const WHEEL_ZOOM: f64 = 1.2;

/// The time that is shown after a click on the block of a leader, µs.
const ROUNDS: f64 = 600_000.0;

/// The distance by which a drag or the wheel moves the diagram of rounds by one column, pixels.
const COLUMN: f64 = 90.0;

/// What a drag does.
#[derive(Clone, Copy, PartialEq)]
enum Mode {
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

/// The state of the gestures.
pub struct PanZoom {
    pub viewport: Rc<Viewport>,
    playback: Playback,
    canvas: RefCell<Option<Element>>,
    /// The pointers that are down: id and x.
    pointers: RefCell<Vec<(i32, f64)>>,
    mode: Cell<Option<Mode>>,
    start: Cell<DragStart>,
    /// Whether the pointer has moved too far for a click.
    moved: Cell<bool>,
    /// The movement that has not made a whole column so far, pixels.
    rest: Cell<f64>,
}

impl PanZoom {
    pub fn new(viewport: Rc<Viewport>, playback: Playback) -> PanZoom {
        let (canvas, pointers, mode, start, moved, rest) = Default::default();
        PanZoom { viewport, playback, canvas, pointers, mode, start, moved, rest }
    }

    /// Follows the present again.
    pub fn follow(&self) {
        self.viewport.fixed.set(None);
        self.viewport.back.set(0);
        self.playback.repaint();
    }

    /// Returns the time that has been computed so far, µs.
    pub fn now(&self) -> u64 {
        self.playback.read(|session, shown| session.head().now().max(shown))
    }

    /// Paints the diagram again.
    pub fn repaint(&self) {
        self.playback.repaint();
    }

    /// Shows the rounds around the moment at `x`.
    fn open(&self, x: f64, pixels: f64) {
        let at = self.viewport.from.get() as f64 + (x - LEFT) / pixels * self.width();
        self.viewport.width.set(ROUNDS as u64);
        self.pan_to(at - ROUNDS / 4.0);
        self.playback.repaint();
    }

    /// Shows a shorter or a longer time around the present.
    pub fn zoom_in(&self) {
        self.zoom(PRESENT, 1.0 / ZOOM);
    }

    pub fn zoom_out(&self) {
        self.zoom(PRESENT, ZOOM);
    }

    /// Shows one earlier round, or one later one.
    pub fn earlier(&self) {
        self.turn(COLUMN);
    }

    pub fn later(&self) {
        self.turn(-COLUMN);
    }

    /// Moves the diagram of rounds to the right.
    fn turn(&self, pixels: f64) {
        let (back, pixels) = (&self.viewport.back, self.rest.get() + pixels);
        back.set(back.get().saturating_add_signed((pixels / COLUMN) as isize));
        self.rest.set(pixels % COLUMN);
        self.playback.repaint();
    }

    /// Multiplies the width by `factor`; the moment at `part` of the width stays in its place.
    fn zoom(&self, part: f64, factor: f64) {
        if self.viewport.rounds() {
            return;
        }
        let before = self.width();
        let after = (before * factor).clamp(SMALLEST_WIDTH, LARGEST_WIDTH);
        self.viewport.width.set(after as u64);
        let from = self.viewport.fixed.get().or_else(|| (part != PRESENT).then(|| self.viewport.from.get()));
        if let Some(from) = from {
            self.viewport.fixed.set(Some((from as f64 + part * (before - after)).max(0.0) as u64));
        }
        self.playback.repaint();
    }

    /// Moves the diagram by a part of its width.
    fn pan(&self, part: f64) {
        if self.viewport.rounds() {
            return self.turn(-COLUMN * part.signum());
        }
        self.pan_to(self.viewport.from.get() as f64 + part * self.width());
        self.playback.repaint();
    }

    fn pan_to(&self, from: f64) {
        self.viewport.fixed.set(Some(from.max(0.0) as u64));
    }

    /// Goes to the moment at `x`.
    fn seek(&self, x: f64, pixels: f64) {
        let at = (self.viewport.from.get() as f64 + (x - LEFT) / pixels * self.width()).max(0.0) as u64;
        if self.viewport.steps() {
            self.playback.seek((at / STEP) as u32)
        } else {
            self.playback.change(|player| player.seek_time(at))
        }
    }

    /// Returns the width of the diagram in time or steps.
    fn width(&self) -> f64 {
        self.viewport.width.get() as f64
    }

    /// Returns the pointer's position on the canvas, and the width of the diagram in pixels.
    fn position(&self, event: &MouseEvent) -> (f64, f64, f64) {
        let Some(canvas) = &*self.canvas.borrow() else { return (0.0, 0.0, 1.0) };
        let edge = canvas.get_bounding_client_rect();
        let (x, y) = (f64::from(event.client_x()) - edge.x(), f64::from(event.client_y()) - edge.y());
        (x, y, (edge.width() - LEFT).max(1.0))
    }

    fn on_pointer_down(&self, event: &PointerEvent) {
        let (x, y, pixels) = self.position(event);
        if let Some(canvas) = &*self.canvas.borrow() {
            let _ = canvas.set_pointer_capture(event.pointer_id());
        }
        self.pointers.borrow_mut().push((event.pointer_id(), x));
        if self.pointers.borrow().len() == 1 {
            let (events, shown) = self.playback.read(|session, shown| (session.world().events(), shown));
            let present = if self.viewport.steps() { u64::from(events) * STEP } else { shown };
            let present_x = LEFT + (present as f64 - self.viewport.from.get() as f64) / self.width() * pixels;
            let scrub = !self.viewport.rounds() && ((x - present_x).abs() < SCRUB_DISTANCE || y < TOP);
            self.mode.set(Some(if scrub { Mode::Scrub } else { Mode::Pan }));
            self.moved.set(false);
        }
        self.start.set(DragStart { x, from: self.viewport.from.get() as f64, width: self.width() });
    }

    fn on_pointer_move(&self, event: &PointerEvent) {
        let (x, y, pixels) = self.position(event);
        self.viewport.pointer.set(Some((x, y)));
        let mut pointers = self.pointers.borrow_mut();
        let distance = |pointers: &[(i32, f64)]| match pointers {
            [(_, one), (_, other)] => Some((one - other).abs().max(PINCH_DISTANCE)),
            _ => None,
        };
        let before = distance(&pointers);
        let own = pointers.iter_mut().find(|(id, _)| *id == event.pointer_id());
        let last = own.map_or(x, |(_, own)| std::mem::replace(own, x));
        if let (Some(before), Some(after)) = (before, distance(&pointers)) {
            self.moved.set(true);
            let middle = (pointers[0].1 + pointers[1].1) / 2.0;
            return self.zoom((middle - LEFT) / pixels, before / after);
        }
        let DragStart { x: start, from, width } = self.start.get();
        if pointers.len() == 1 && (x - start).abs() > CLICK_DISTANCE {
            self.moved.set(true);
        }
        match self.mode.get() {
            Some(Mode::Scrub) if self.moved.get() => self.seek(x, pixels),
            Some(Mode::Pan) if self.viewport.rounds() => self.turn(x - last),
            Some(Mode::Pan) if self.moved.get() => self.pan_to(from - (x - start) / pixels * width),
            _ => {}
        }
        self.playback.repaint();
    }

    /// Ends a gesture; returns whether it was a click.
    fn on_pointer_up(&self, event: &PointerEvent) -> bool {
        self.pointers.borrow_mut().retain(|(id, _)| *id != event.pointer_id());
        if let Some((_, x)) = self.pointers.borrow().first() {
            // The remaining finger pans from where it is now.
            self.start.set(DragStart { x: *x, from: self.viewport.from.get() as f64, width: self.width() });
            return false;
        }
        self.mode.take().is_some() && !self.moved.get()
    }

    fn on_wheel(&self, event: &WheelEvent) {
        let is_sideways = event.shift_key() || event.delta_x().abs() > event.delta_y().abs();
        if self.viewport.rounds() && !is_sideways {
            return;
        }
        event.prevent_default();
        let (x, _, pixels) = self.position(event);
        if self.viewport.rounds() {
            self.turn(-event.delta_x() - event.delta_y());
        } else if is_sideways {
            self.pan((event.delta_x() + event.delta_y()) / pixels);
        } else {
            let factor = if event.delta_y() > 0.0 { WHEEL_ZOOM } else { 1.0 / WHEEL_ZOOM };
            self.zoom(((x - LEFT) / pixels).clamp(0.0, 1.0), factor);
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
                let click = self.on_pointer_up(event.unchecked_ref());
                if !click || name == "pointercancel" {
                    return;
                }
                let (x, _, pixels) = self.position(event.unchecked_ref());
                match self.viewport.hover.get() {
                    Some(number) => select.emit(Some(number)),
                    None if self.viewport.far() => self.open(x, pixels),
                    None if self.viewport.rounds() => select.emit(None),
                    None if x > LEFT => self.seek(x, pixels),
                    None => {}
                }
            }
        }
    }
}

/// Handles the gestures on a canvas. `select` is called with the event that was clicked, `changed` when the diagram
/// follows the present no longer or shows another width.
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
        // Yew listens at the page's root, where a browser does not allow to prevent the scrolling by the wheel.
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
