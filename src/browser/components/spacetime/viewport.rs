//! The visible part of the space–time diagram: its painter, the changes that the buttons make to it, and its figure.

use super::selection::Selection;
use crate::actions::use_actions;
use crate::canvas::{OPENING_US, STEP, SpaceTime, Surface, Viewport};
use crate::components::pan_zoom::PanZoom;
use consensus_engine::session::Session;
use consensus_presentation::figure::{Kind, Moment, Request};
use consensus_presentation::internal::axis::Axis;
use consensus_presentation::spacetime::clocks::ClockKind;
use gloo::events::EventListener;
use gloo::utils::window;
use std::rc::Rc;
use web_sys::{Element, HtmlCanvasElement};
use yew::prelude::*;

/// The width at first if each event is one step.
const OPENING_STEPS: u64 = 60 * STEP;
/// The length of a step that leaves room for a Lamport clock, and for a vector clock, pixels.
const LAMPORT_STEP: i32 = 24;
const VECTOR_STEP: i32 = 52;
/// The smallest width that shows the time of each leader, µs.
const FAR_US: u64 = 6_000_000;

/// Returns the viewport, and paints it on `canvas` for as long as the component is there.
#[hook]
pub fn use_viewport(canvas: &NodeRef) -> Rc<Viewport> {
    let playback = use_actions().playback;
    let viewport = use_memo((), |()| Viewport::new(playback.read(|session, _| Axis::clearest(session.scenario()))));
    use_effect_with((), {
        let (canvas, viewport) = (canvas.clone(), viewport.clone());
        move |()| {
            let stage = canvas.cast::<Element>().and_then(|canvas| canvas.closest(".stage").ok().flatten());
            let surface = canvas.cast::<HtmlCanvasElement>().and_then(Surface::new);
            let painter = surface.zip(stage).map(|(surface, stage)| SpaceTime::new(surface, stage, viewport));
            let id = painter.map(|painter| playback.attach(Box::new(painter)));
            let repaint = playback.clone();
            let resize = EventListener::new(&window(), "resize", move |_| repaint.repaint());
            move || {
                drop(resize);
                id.into_iter().for_each(|id| playback.detach(id));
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
            make_space(&viewport, kind, canvas.cast::<Element>().map_or(0, |canvas| canvas.client_width()));
        }
        selection.select(kind.and(viewport.selected.get()));
    });
}

/// Gives each event a step that is long enough for its clock, on a canvas that is `pixels` wide.
fn make_space(viewport: &Viewport, kind: ClockKind, pixels: i32) {
    let step = if kind == ClockKind::Lamport { LAMPORT_STEP } else { VECTOR_STEP };
    let width = (pixels / step).max(5) as u64 * STEP;
    let browsed =
        if viewport.steps() { viewport.fixed.get().map(|from| from + viewport.width.get() / 2) } else { None };
    let middle = viewport.selected.get().map(|event| u64::from(event) * STEP).or(browsed);
    viewport.axis.set(Axis::Events);
    viewport.width.set(width);
    viewport.fixed.set(middle.map(|middle| middle.saturating_sub(width / 2)));
}

/// What a button does to the viewport.
#[derive(Clone, Copy)]
pub enum Change {
    Axis(Axis),
    /// Switches between the whole run and the last few rounds.
    ToggleFar,
    Follow,
    Earlier,
    Later,
    ZoomOut,
    ZoomIn,
}

impl Change {
    pub fn apply(self, pan_zoom: &PanZoom) {
        let viewport = &pan_zoom.viewport;
        match self {
            Change::Axis(axis) => {
                viewport.axis.set(axis);
                viewport.width.set(if axis == Axis::Events { OPENING_STEPS } else { OPENING_US });
                pan_zoom.follow();
            }
            Change::ToggleFar => {
                let (far, whole) = (viewport.far(), pan_zoom.now().max(FAR_US) / 20 * 21);
                viewport.axis.set(Axis::Time);
                viewport.width.set(if far { OPENING_US } else { whole });
                viewport.fixed.set((!far).then_some(0));
                pan_zoom.repaint();
            }
            Change::Follow => pan_zoom.follow(),
            Change::Earlier => pan_zoom.earlier(),
            Change::Later => pan_zoom.later(),
            Change::ZoomOut => pan_zoom.zoom_out(),
            Change::ZoomIn => pan_zoom.zoom_in(),
        }
    }
}

/// Returns the figure of the part of the run that is visible, as far as it has happened.
pub fn visible_stretch(viewport: &Viewport, session: &Session, shown: u64) -> Request {
    if viewport.rounds() {
        let to = Some(Moment::Event(session.world().events()));
        return Request { kind: Some(Kind::Spacetime), to, ..Request::default() };
    }
    let (steps, from) = (viewport.steps(), viewport.from.get());
    let (to, head) = (from + viewport.width.get(), session.head());
    let (from, to) = if steps {
        let end = (to / STEP).min(head.events().into()) as u32;
        (Moment::Event(((from / STEP) as u32).min(end).saturating_sub(1)), Moment::Event(end))
    } else {
        let end = to.min(head.now().max(shown));
        (Moment::Time(from.min(end)), Moment::Time(end))
    };
    Request { from: Some(from), to: Some(to), steps: steps.then_some(true), ..Request::default() }
}
