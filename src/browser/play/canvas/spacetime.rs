//! Paints the space–time diagram, in which each node's timeline extends to the left of that node's DOM element.
//!
//! [`SpacetimeDiagram`] computes the shapes. This file tracks the scrolling, zoom and selection.
//!
//! The horizontal axis has three modes: simulated time, evenly spaced events (`Window::steps`), or one column per round
//! of messages (`Window::rounds`). `Scene::shown` is the simulated time that playback has reached.

pub(crate) use consensus_figures::spacetime::diagram::STEP;

use super::{Paint, Scene, Surface, drawing};
use consensus_figures::spacetime::axis::Axis;
use consensus_figures::spacetime::clocks::ClockKind;
use consensus_figures::spacetime::diagram::{FAR_US, SpacetimeDiagram, Window, following};
use consensus_views::geometry::Point;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use web_sys::Element;

/// The initial width of the viewport, which covers the last few message rounds.
pub(crate) const INITIAL_WIDTH_US: u64 = 600_000;

/// The visible range of the run and the selection, shared between the painter and the diagram's controls.
///
/// Offsets and widths are in microseconds, or on the event axis in units of [`STEP`] per event.
#[derive(Debug)]
pub(crate) struct Viewport {
    /// The width of the visible part.
    pub width: Cell<u64>,
    /// The left edge if it is pinned, or `None` while the diagram scrolls with the run.
    pub fixed: Cell<Option<u64>>,
    pub axis: Cell<Axis>,
    /// The number of rounds by which the user has scrolled back.
    pub back: Cell<usize>,
    /// The left edge in the last frame.
    pub from: Cell<u64>,
    /// The position of the pointer.
    pub pointer: Cell<Option<(f64, f64)>>,
    /// The event under the pointer in the last frame.
    pub hover: Cell<Option<u32>>,
    /// The selected event.
    pub selected: Cell<Option<u32>>,
    /// If the selected event is a commit: the events by which its node learned of the quorum.
    pub quorum_events: RefCell<Vec<u32>>,
    /// The first event of the round that is being explained.
    pub round: Cell<Option<u32>>,
    /// The logical clocks that are shown.
    pub clocks: Cell<Option<ClockKind>>,
}

impl Viewport {
    /// Creates a viewport that scrolls with the run.
    pub(crate) fn new(axis: Axis) -> Viewport {
        Viewport {
            width: Cell::new(INITIAL_WIDTH_US),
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

    /// Returns whether the axis spaces events evenly, regardless of their times.
    pub(crate) fn has_event_axis(&self) -> bool {
        self.axis.get() == Axis::Events
    }

    /// Returns whether the axis is divided into message rounds.
    pub(crate) fn has_round_axis(&self) -> bool {
        self.axis.get() == Axis::Rounds
    }

    /// Centres an event, unless it is already within the middle 80% of the viewport.
    pub(crate) fn reveal(&self, event: u32, time_us: u64) {
        let offset = if self.has_event_axis() { (u64::from(event) + 1) * STEP } else { time_us };
        let width = self.width.get();
        let from = self.from.get();
        let tenth = width / 10;
        let middle = (from + tenth)..=(from + 9 * tenth);
        if !middle.contains(&offset) {
            self.fixed.set(Some(offset.saturating_sub(width / 2)));
        }
    }

    /// Returns whether the diagram is zoomed out so far that it shows each leader's time in office as a block.
    pub(crate) fn is_zoomed_out(&self) -> bool {
        self.axis.get() == Axis::Time && self.width.get() > FAR_US
    }
}

/// The left margin, in pixels.
pub(crate) const LEFT: f64 = 0.0;
/// The margin above the first row, in pixels.
pub(crate) const TOP: f64 = 26.0;

/// The painter of the space–time diagram.
pub(crate) struct SpaceTime {
    surface: Surface,
    stage: Element,
    viewport: Rc<Viewport>,
    diagram: SpacetimeDiagram,
    /// The viewport width that [`SpaceTime::auto_zoom`] last chose.
    auto_width: u64,
    /// The simulated time and the canvas width for which `auto_width` was computed.
    auto_width_inputs: Option<(u64, f64)>,
}

impl SpaceTime {
    /// Creates a painter whose rows line up with the node elements inside `stage`.
    pub(crate) fn new(surface: Surface, stage: Element, viewport: Rc<Viewport>) -> SpaceTime {
        SpaceTime {
            surface,
            stage,
            viewport,
            diagram: SpacetimeDiagram::default(),
            auto_width: INITIAL_WIDTH_US,
            auto_width_inputs: None,
        }
    }

    /// Returns the y coordinate of each node's centre within `stage`, or `None` until all nodes are rendered.
    fn row_centres(&self, nodes: u8) -> Option<Vec<f64>> {
        let top = self.stage.get_bounding_client_rect().y();
        let row = |node: u8| {
            let bounds = self.stage.query_selector(&format!("#node-{node}")).ok()??.get_bounding_client_rect();
            Some(bounds.y() + bounds.height() / 2.0 - top)
        };
        (0..nodes).map(row).collect()
    }

    /// Collects the inputs of the diagram's layout, except for the left edge, which depends on the zoom.
    fn diagram_window(&self, scene: &Scene<'_>, rows: Vec<f64>) -> Window {
        let viewport = &self.viewport;
        Window {
            width: viewport.width.get(),
            steps: viewport.has_event_axis(),
            shown: scene.shown,
            size: (self.surface.width, self.surface.height),
            rows,
            pointer: viewport.pointer.get().map(|(x, y)| Point { x, y }),
            perspective: scene.perspective,
            selected: viewport.selected.get(),
            quorum: viewport.quorum_events.borrow().clone(),
            round: viewport.round.get(),
            beat: scene.narration.beat.cloned(),
            clocks: viewport.clocks.get(),
            rounds: viewport.has_round_axis(),
            back: viewport.back.get(),
            from: 0,
        }
    }

    /// Zooms in while paused if an election is too short for its labels to fit, unless the user has chosen the view.
    fn auto_zoom(&mut self, scene: &Scene<'_>, window: &mut Window) {
        let has_time_axis = !window.steps && !window.rounds;
        let is_zoomed_by_user = window.width != INITIAL_WIDTH_US && window.width != self.auto_width;
        let is_pinned = self.viewport.fixed.get().is_some();
        if !has_time_axis || is_zoomed_by_user || is_pinned {
            return;
        }

        let inputs = Some((scene.shown, self.surface.width));
        let is_narrating = scene.narration.beat.is_some() && scene.narration.progress < 1.0;
        if self.auto_width_inputs == inputs || is_narrating {
            return;
        }
        window.width = INITIAL_WIDTH_US;
        if !scene.narration.playing {
            window.width = self.diagram.fitting_width(scene.session, window);
        }
        self.auto_width = window.width;
        self.auto_width_inputs = inputs;
        self.viewport.width.set(window.width);
    }
}

impl Paint for SpaceTime {
    fn paint(&mut self, scene: &Scene<'_>) {
        let session = scene.session;
        if !self.surface.clear() {
            return;
        }
        let Some(rows) = self.row_centres(session.scenario().nodes) else { return };
        let mut window = self.diagram_window(scene, rows);
        self.auto_zoom(scene, &mut window);
        let viewport = &self.viewport;
        let now = if window.steps { u64::from(session.world().events()) * STEP } else { scene.shown };
        window.from = viewport.fixed.get().unwrap_or(following(now, window.width));
        let (diagram, hover) = self.diagram.draw(session, &window);
        viewport.from.set(window.from);
        viewport.back.set(window.back.min(self.diagram.max_scroll_back()));
        viewport.hover.set(hover);
        drawing::paint(&self.surface, scene.palette, &diagram.shapes);
    }
}
