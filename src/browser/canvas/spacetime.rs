//! Paints the diagram to the left of the nodes, in their rows. [`SpacetimeDiagram`] lays it out.

use super::{Paint, Scene, Surface, drawing};
use consensus_presentation::geometry::Point;
use consensus_presentation::internal::axis::Axis;
use consensus_presentation::spacetime::clocks::ClockKind;
use consensus_presentation::spacetime::diagram::{FAR_US, SpacetimeDiagram, Window, following};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use web_sys::Element;

pub use consensus_presentation::spacetime::diagram::STEP;

/// The width at first, µs: the last few rounds.
pub const OPENING_US: u64 = 600_000;

/// The visible part of the run, and the event that is examined. The painter shares it with the component that has the
/// buttons. Lengths are in µs, or if each event is one step, in thousandths of a step.
#[derive(Debug)]
pub struct Viewport {
    /// The width of the visible part.
    pub width: Cell<u64>,
    /// The left end; none while the diagram follows the present.
    pub fixed: Cell<Option<u64>>,
    pub axis: Cell<Axis>,
    /// The number of rounds beyond the right edge.
    pub back: Cell<usize>,
    /// The left end in the last frame.
    pub from: Cell<u64>,
    /// The position of the pointer.
    pub pointer: Cell<Option<(f64, f64)>>,
    /// The event under the pointer in the last frame.
    pub hover: Cell<Option<u32>>,
    /// The selected event.
    pub selected: Cell<Option<u32>>,
    /// If the selected event is a commit: the events by which its node learned of the quorum.
    pub quorum_events: RefCell<Vec<u32>>,
    /// The event in which the round began that is explained.
    pub round: Cell<Option<u32>>,
    /// The logical clocks that are shown.
    pub clocks: Cell<Option<ClockKind>>,
}

impl Viewport {
    /// Returns a viewport that follows the present.
    pub fn new(axis: Axis) -> Viewport {
        Viewport {
            width: Cell::new(OPENING_US),
            fixed: Cell::new(None),
            axis: Cell::new(axis),
            back: Cell::new(0),
            from: Cell::new(0),
            pointer: Cell::new(None),
            hover: Cell::new(None),
            selected: Cell::new(None),
            quorum_events: RefCell::default(),
            round: Cell::new(None),
            clocks: Cell::new(None),
        }
    }

    /// Returns whether each event is one step.
    pub fn steps(&self) -> bool {
        self.axis.get() == Axis::Events
    }

    pub fn rounds(&self) -> bool {
        self.axis.get() == Axis::Rounds
    }

    /// Moves an event into the middle, unless it is well in sight. `at` is its time, µs.
    pub fn reveal(&self, event: u32, at: u64) {
        let (place, width) = (if self.steps() { (u64::from(event) + 1) * STEP } else { at }, self.width.get());
        let from = self.from.get();
        if !(from + width / 10..=from + width / 10 * 9).contains(&place) {
            self.fixed.set(Some(place.saturating_sub(width / 2)));
        }
    }

    /// Returns whether so much time is visible that leaders are shown as blocks.
    pub fn far(&self) -> bool {
        self.axis.get() == Axis::Time && self.width.get() > FAR_US
    }
}

/// The margins: none on the left, and the room above the rows.
pub const LEFT: f64 = 0.0;
pub const TOP: f64 = 26.0;

/// The painter.
pub struct SpaceTime {
    surface: Surface,
    stage: Element,
    viewport: Rc<Viewport>,
    diagram: SpacetimeDiagram,
    /// The width that [`SpaceTime::fit`] has chosen last, with the time and the width of the canvas at that moment.
    fitted: (u64, Option<(u64, f64)>),
}

impl SpaceTime {
    /// Creates a painter for a canvas on a stage whose rows it continues.
    pub fn new(surface: Surface, stage: Element, viewport: Rc<Viewport>) -> SpaceTime {
        SpaceTime { surface, stage, viewport, diagram: SpacetimeDiagram::default(), fitted: (OPENING_US, None) }
    }

    /// Returns the height of each node on the stage; `None` until all are there.
    fn rows(&self, nodes: u8) -> Option<Vec<f64>> {
        let top = self.stage.get_bounding_client_rect().y();
        let row = |node: u8| {
            let place = self.stage.query_selector(&format!("#node-{node}")).ok()??.get_bounding_client_rect();
            Some(place.y() + place.height() / 2.0 - top)
        };
        (0..nodes).map(row).collect()
    }

    /// Narrows the window for a quick election while the run stands still, unless the visitor has chosen what to see.
    fn fit(&mut self, scene: &Scene<'_>, window: &mut Window) {
        let is_chosen = window.steps
            || window.rounds
            || self.viewport.fixed.get().is_some()
            || ![OPENING_US, self.fitted.0].contains(&window.width);
        let moment = Some((scene.shown, window.size.0));
        if is_chosen || self.fitted.1 == moment || scene.telling.beat.is_some() && scene.telling.progress < 1.0 {
            return;
        }
        window.width = OPENING_US;
        if !scene.telling.playing {
            window.width = self.diagram.fitting_width(scene.session, window);
        }
        self.fitted = (window.width, moment);
        self.viewport.width.set(window.width);
    }
}

impl Paint for SpaceTime {
    fn paint(&mut self, scene: &Scene<'_>) {
        let (session, viewport) = (scene.session, &self.viewport);
        let Some(rows) = self.surface.clear().then(|| self.rows(session.scenario().nodes)).flatten() else { return };
        let mut window = Window::default();
        (window.width, window.steps, window.shown) = (viewport.width.get(), viewport.steps(), scene.shown);
        (window.size, window.rows) = ((self.surface.width, self.surface.height), rows);
        window.pointer = viewport.pointer.get().map(|(x, y)| Point { x, y });
        (window.perspective, window.selected) = (scene.perspective, viewport.selected.get());
        (window.quorum, window.round) = (viewport.quorum_events.borrow().clone(), viewport.round.get());
        (window.beat, window.clocks) = (scene.telling.beat.cloned(), viewport.clocks.get());
        (window.rounds, window.back) = (viewport.rounds(), viewport.back.get());
        self.fit(scene, &mut window);
        let viewport = &self.viewport;
        let present = if window.steps { u64::from(session.world().events()) * STEP } else { scene.shown };
        window.from = viewport.fixed.get().unwrap_or(following(present, window.width));
        let (diagram, hover) = self.diagram.draw(session, &window);
        viewport.from.set(window.from);
        viewport.back.set(window.back.min(self.diagram.most_back()));
        viewport.hover.set(hover);
        drawing::paint(&self.surface, scene.palette, &diagram.shapes);
    }
}
