//! Paints the history to the left of the nodes, in their rows. [`History`] lays it out.

use super::{Paint, Palette, Scene, Surface};
use consensus_presentation::geometry::Point;
use consensus_presentation::internal::axis::Axis;
use consensus_presentation::spacetime::clocks::ClockKind;
use consensus_presentation::spacetime::history::{FAR_US, History, Window, following};
use consensus_presentation::spacetime::shapes::{Align, Form, Ink, Shape, Style};
use std::cell::{Cell, RefCell};
use std::f64::consts::TAU;
use std::rc::Rc;
use web_sys::Element;

pub use consensus_presentation::spacetime::history::STEP;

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
/// The opacity of what recedes, and of the background of a time without a leader.
const FAINT: f64 = 0.3;
const SHADE: f64 = 0.13;

/// The painter.
pub struct SpaceTime {
    surface: Surface,
    stage: Element,
    viewport: Rc<Viewport>,
    history: History,
    /// The width that the painter has chosen, and the time and the width of the canvas for which it has.
    fitted: (u64, Option<(u64, f64)>),
}

impl SpaceTime {
    /// Creates a painter for a canvas on a stage whose rows it continues.
    pub fn new(surface: Surface, stage: Element, viewport: Rc<Viewport>) -> SpaceTime {
        SpaceTime { surface, stage, viewport, history: History::default(), fitted: (OPENING_US, None) }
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
            window.width = self.history.fitting_width(scene.session, window);
        }
        self.fitted = (window.width, moment);
        self.viewport.width.set(window.width);
    }

    /// Paints shapes of one style in one stroke, because strokes are slow.
    fn shapes(&self, shapes: &[Shape], style: Style, palette: &Palette) {
        let ctx = &self.surface.ctx;
        ctx.set_global_alpha(match style {
            Style { fill: Some(Ink::Shade), .. } => SHADE,
            Style { faint: true, .. } => FAINT,
            _ => 1.0,
        });
        if let Some(ink) = style.fill {
            ctx.set_fill_style_str(colour(palette, ink));
        }
        ctx.begin_path();
        for shape in shapes {
            self.trace(&shape.form, palette);
        }
        if style.fill.is_some() {
            ctx.fill();
        }
        if let Some(stroke) = style.stroke {
            ctx.set_stroke_style_str(colour(palette, stroke.ink));
            ctx.set_line_width(stroke.width);
            self.surface.dash(stroke.dashes);
            ctx.stroke();
        }
    }

    /// Adds an outline to the path, or writes a text.
    fn trace(&self, form: &Form, palette: &Palette) {
        let ctx = &self.surface.ctx;
        match form {
            Form::Line(from, to) => {
                ctx.move_to(from.x, from.y);
                ctx.line_to(to.x, to.y);
            }
            Form::Polygon(corners) => {
                corners.iter().take(1).for_each(|first| ctx.move_to(first.x, first.y));
                corners.iter().skip(1).for_each(|corner| ctx.line_to(corner.x, corner.y));
                ctx.close_path();
            }
            Form::Circle(at, radius) => {
                ctx.move_to(at.x + radius, at.y);
                let _ = ctx.arc(at.x, at.y, *radius, 0.0, TAU);
            }
            Form::Box(area, radius) => {
                let (width, height) = (area.right - area.left, area.bottom - area.top);
                if ctx.round_rect_with_f64(area.left, area.top, width, height, *radius).is_err() {
                    ctx.rect(area.left, area.top, width, height);
                }
            }
            Form::Text(text) => {
                ctx.set_font(&format!("{} {}px {}", if text.bold { 650 } else { 400 }, text.size, palette.font));
                ctx.set_text_align(match text.align {
                    Align::Left => "left",
                    Align::Middle => "center",
                    Align::Right => "right",
                });
                let (at, width) = (text.anchor(), text.area.right - text.area.left);
                let _ = ctx.fill_text_with_max_width(&text.words, at.x, at.y + 0.5, width);
            }
        }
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
        let (drawing, hover) = self.history.lay_out(session, &window);
        viewport.from.set(window.from);
        viewport.back.set(window.back.min(self.history.most_back()));
        viewport.hover.set(hover);
        self.surface.ctx.set_text_baseline("middle");
        for shapes in drawing.shapes.chunk_by(|a, b| a.style == b.style) {
            self.shapes(shapes, shapes[0].style, scene.palette);
        }
    }
}

fn colour(palette: &Palette, ink: Ink) -> &str {
    match ink {
        Ink::Paper => &palette.paper,
        Ink::Text => &palette.ink,
        Ink::Soft => &palette.soft,
        Ink::Guide => &palette.way,
        Ink::Shade | Ink::Alarm => &palette.no,
        Ink::Vote => &palette.vote,
        Ink::Command(colour) => palette.own(Some(colour)).1,
    }
}
