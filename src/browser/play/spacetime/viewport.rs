//! Manages the viewport (the visible range) of the space–time diagram: attaches the canvas painter, applies the
//! toolbar's changes, and describes the range for export as a figure.
//!
//! The range is in microseconds on the time axis, and in units of [`STEP`] per event on the events axis.
//! `Viewport::from` is the left edge as last painted. `Viewport::fixed` pins that edge, or is `None` to follow
//! playback.

use super::pan_zoom::PanZoom;
use super::selection::Selection;
use crate::browser::play::canvas::{INITIAL_WIDTH_US, STEP, SpaceTime, Surface, Viewport};
use crate::browser::play::playback::use_playback;
use crate::browser::play::run::Run;
use consensus_engine::session::Session;
use consensus_figures::figure::{Kind, Moment, Request};
use consensus_figures::spacetime::axis::Axis;
use consensus_figures::spacetime::clocks::ClockKind;
use gloo::events::EventListener;
use gloo::utils::window;
use std::rc::Rc;
use web_sys::{Element, HtmlCanvasElement};
use yew::prelude::*;

/// The initial width of the events axis, on which each event takes one `STEP`.
const INITIAL_EVENTS_WIDTH: u64 = 60 * STEP;
/// The width that an event needs for its Lamport timestamp.
const LAMPORT_STEP_PX: i32 = 24;
/// The width that an event needs for its vector timestamp.
const VECTOR_STEP_PX: i32 = 52;
const MIN_VISIBLE_EVENTS: i32 = 5;
/// The minimum width of the overview, which shows who was leader when.
const MIN_OVERVIEW_US: u64 = 6_000_000;

/// Creates the viewport, and paints it on `canvas` while the component is mounted.
#[hook]
pub fn use_viewport(run: &Run, canvas: &NodeRef) -> Rc<Viewport> {
    let playback = use_playback();
    let viewport = use_memo((), |()| Viewport::new(Axis::clearest(run.session().scenario())));
    use_effect_with((), {
        let (canvas, viewport) = (canvas.clone(), viewport.clone());
        move |()| {
            let stage = canvas.cast::<Element>().and_then(|canvas| canvas.closest(".stage").ok().flatten());
            let surface = canvas.cast::<HtmlCanvasElement>().and_then(Surface::new);
            let painter = surface.zip(stage).map(|(surface, stage)| SpaceTime::new(surface, stage, viewport));
            let id = painter.map(|painter| playback.attach(Box::new(painter), None));
            let resize = EventListener::new(&window(), "resize", {
                let playback = playback.clone();
                move |_| playback.repaint()
            });
            move || {
                drop(resize);
                if let Some(id) = id {
                    playback.detach(id);
                }
            }
        }
    });
    viewport
}

/// Passes the kind of logical clocks to the painter whenever it changes, and makes space for them.
#[hook]
pub fn use_clocks(viewport: &Rc<Viewport>, canvas: &NodeRef, selection: &Selection, clocks: Option<ClockKind>) {
    let (viewport, canvas, selection) = (viewport.clone(), canvas.clone(), selection.clone());
    use_effect_with(clocks, move |&kind| {
        if viewport.clocks.replace(kind) == kind {
            return;
        }
        if let Some(kind) = kind {
            zoom_to_fit_clocks(&viewport, kind, canvas.cast::<Element>().map_or(0, |canvas| canvas.client_width()));
        }
        // Turning the clocks off clears the selection.
        selection.select(if kind.is_some() { viewport.selected.get() } else { None });
    });
}

/// Switches to the events axis, zoomed so that each event has space for its timestamp. `canvas_width` is in pixels.
fn zoom_to_fit_clocks(viewport: &Viewport, kind: ClockKind, canvas_width: i32) {
    let step = if kind == ClockKind::Lamport { LAMPORT_STEP_PX } else { VECTOR_STEP_PX };
    let width = (canvas_width / step).max(MIN_VISIBLE_EVENTS) as u64 * STEP;

    // Centre the selected event, or else keep the centre that the user panned to. With neither, follow playback.
    let panned_centre =
        if viewport.has_event_axis() { viewport.fixed.get().map(|from| from + viewport.width.get() / 2) } else { None };
    let centre = viewport.selected.get().map(|event| u64::from(event) * STEP).or(panned_centre);
    viewport.axis.set(Axis::Events);
    viewport.width.set(width);
    viewport.fixed.set(centre.map(|centre| centre.saturating_sub(width / 2)));
}

/// What a button does to the viewport.
#[derive(Clone, Copy)]
pub(super) enum ViewportChange {
    Axis(Axis),
    /// Switches between the whole run and the last few rounds.
    ToggleOverview,
    Follow,
    Earlier,
    Later,
    ZoomOut,
    ZoomIn,
}

impl ViewportChange {
    pub(super) fn apply(self, pan_zoom: &PanZoom) {
        let viewport = &pan_zoom.viewport;
        match self {
            ViewportChange::Axis(axis) => {
                viewport.axis.set(axis);
                viewport.width.set(if axis == Axis::Events { INITIAL_EVENTS_WIDTH } else { INITIAL_WIDTH_US });
                pan_zoom.follow();
            }
            ViewportChange::ToggleOverview => {
                if viewport.is_zoomed_out() {
                    viewport.width.set(INITIAL_WIDTH_US);
                    viewport.fixed.set(None);
                } else {
                    // Show the whole run with a margin of 5%.
                    viewport.width.set(pan_zoom.simulated_until().max(MIN_OVERVIEW_US) / 20 * 21);
                    viewport.fixed.set(Some(0));
                }
                viewport.axis.set(Axis::Time);
                pan_zoom.repaint();
            }
            ViewportChange::Follow => pan_zoom.follow(),
            ViewportChange::Earlier => pan_zoom.earlier(),
            ViewportChange::Later => pan_zoom.later(),
            ViewportChange::ZoomOut => pan_zoom.zoom_out(),
            ViewportChange::ZoomIn => pan_zoom.zoom_in(),
        }
    }
}

/// Returns a request for a figure of the visible range, clipped to what has been simulated.
pub(super) fn visible_figure(viewport: &Viewport, session: &Session, playhead_us: u64) -> Request {
    if viewport.has_round_axis() {
        let to = Some(Moment::Event(session.world().events()));
        return Request { kind: Some(Kind::Spacetime), to, ..Request::default() };
    }
    let by_events = viewport.has_event_axis();
    let from = viewport.from.get();
    let to = from + viewport.width.get();
    let head = session.head();
    let (from, to) = if by_events {
        let end = (to / STEP).min(head.events().into()) as u32;
        let first_visible = ((from / STEP) as u32).min(end);
        (Moment::Event(first_visible.saturating_sub(1)), Moment::Event(end))
    } else {
        let end = to.min(head.now().max(playhead_us));
        (Moment::Time(from.min(end)), Moment::Time(end))
    };
    Request { from: Some(from), to: Some(to), steps: by_events.then_some(true), ..Request::default() }
}
