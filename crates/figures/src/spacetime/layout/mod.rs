//! Lays out a space–time diagram, in which each node is a horizontal line and each message an arrow. It turns the
//! diagram's contents into shapes, for both the web page and printed figures.
//!
//! Markers are placed first, then clocks, headings and labels. Nothing may overlap, so an item that does not fit is
//! either *folded* (summarised in a bracket at the bottom), or omitted and reported to the caller.

mod arrows;
mod axis;
mod folds;
mod label_placement;
mod labels;
mod lanes;
pub mod space;
mod stamps;

pub(crate) use axis::{Axis, EventCoordinates};
pub(crate) use labels::Label;

use super::content::Content;
use super::markers::Marker;
use crate::drawing::Drawing;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::simulation::Trace;
use consensus_views::geometry::{Point, Rect, point};
use consensus_views::text::Font;
use space::Space;
use std::collections::BTreeSet;

/// The geometry and the options of a layout. Lengths are in pixels.
pub(crate) struct Frame<'a> {
    pub trace: &'a Trace,
    pub axis: Axis<'a>,
    /// The bounds of the nodes' lines, including the space for labels above and below them.
    pub area: Rect,
    /// The height that is available for headings above `area`.
    pub header: f64,
    /// The y coordinate of each node's line.
    pub rows: &'a [f64],
    /// The distance between two lines.
    pub row_spacing: f64,
    pub font: Font,
    /// The x coordinate up to which the run has been simulated. It may lie outside `area`.
    pub end: f64,
    /// The maximum width of an arrow. A message that takes longer is drawn as two short arrows.
    pub max_arrow_width: f64,
    /// The maximum number of arrows that a label may overlap. The label of an outcome may overlap twice as many.
    pub max_hidden_arrows: usize,
    /// Whether labels that do not fit next to their lines are folded. A printed figure spreads its events out instead.
    pub folds: bool,
    /// The x coordinate of the vertical line at the current playback time, if any. No label crosses that line.
    pub present: Option<f64>,
    /// Whether outages and periods without a leader are labelled.
    pub has_span_labels: bool,
    /// Whether the diagram is zoomed out, so that leaderships are drawn as blocks and events have no labels.
    pub is_zoomed_out: bool,
}

impl Frame<'_> {
    fn y(&self, node: NodeId) -> f64 {
        self.rows.get(node.index()).copied().unwrap_or(0.0)
    }

    fn coordinates(&self, event: u32) -> EventCoordinates {
        self.axis.coordinates(self.trace, event)
    }

    /// Returns the point at which `node` acts in an event.
    pub(crate) fn at(&self, event: u32, node: NodeId) -> Point {
        point(self.coordinates(event).acts, self.y(node))
    }

    pub(crate) fn shows(&self, x: f64) -> bool {
        (self.area.x..=self.area.right()).contains(&x)
    }

    /// Returns whether an area lies between the left and the right edge.
    fn fits_horizontally(&self, area: Rect) -> bool {
        self.shows(area.x) && self.shows(area.right())
    }
}

/// A badly placed label: it is omitted, overlaps an arrow, or is detached from its node's line.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CrampedLabel {
    pub event: u32,
    /// The width of its narrowest form.
    pub width: f64,
    /// The number of arrows that the label overlaps, plus one if it is detached. `None` if it is omitted.
    pub flaws: Option<usize>,
}

/// The finished drawing, with a report of what did not fit.
#[derive(Default)]
pub(crate) struct Layout {
    pub drawing: Drawing,
    /// The symbols that the legend must explain.
    pub markers: BTreeSet<Marker>,
    pub cramped: Vec<CrampedLabel>,
    /// The number of markers and headings that have no space.
    pub left_out: usize,
    /// The number of messages of elections that are folded into brackets.
    pub folded_votes: usize,
}

/// A layout in progress. The layers `back`, `arrows`, `ends` and `front` are painted in that order.
struct LayoutBuilder<'a> {
    frame: &'a Frame<'a>,
    content: &'a Content,
    space: Space,
    back: Drawing,
    arrows: Drawing,
    /// Arrowheads and the other symbols at the ends of arrows.
    ends: Drawing,
    front: Drawing,
    /// The labels for the arrivals of messages whose departures are too far away to be connected.
    arrivals: Vec<Label>,
    /// The shaded areas of the periods without a leader.
    shaded: Vec<Rect>,
    /// The event location and the bounding box of each label that has been placed.
    placed_labels: Vec<(Point, Rect)>,
    layout: Layout,
}

/// Lays out the part of `content` that lies within `frame`. `labels` are those of [`Label::all`].
pub(crate) fn lay_out(content: &Content, labels: &[Label], frame: &Frame<'_>) -> Layout {
    let mut builder = LayoutBuilder {
        frame,
        content,
        space: Space::default(),
        back: Drawing::default(),
        arrows: Drawing::default(),
        ends: Drawing::default(),
        front: Drawing::default(),
        arrivals: Vec::new(),
        shaded: Vec::new(),
        placed_labels: Vec::new(),
        layout: Layout::default(),
    };
    builder.draw_causal_bands();
    builder.draw_lanes();
    builder.draw_marks();
    builder.draw_messages();
    builder.draw_playhead();
    builder.draw_clocks();
    builder.draw_headings();
    if !frame.is_zoomed_out {
        builder.draw_labels(labels);
    }
    if frame.has_span_labels {
        builder.draw_span_labels();
    }
    builder.draw_axis();
    let LayoutBuilder { back, arrows, ends, front, mut layout, .. } = builder;
    for layer in [back, arrows, ends, front] {
        layout.drawing.append(layer);
    }
    layout
}

impl LayoutBuilder<'_> {
    /// Draws a marker unless it would overlap something. Returns whether it was drawn.
    fn try_draw_marker(&mut self, marker: Marker, at: Point) -> bool {
        let area = marker.area(at);
        let is_free = self.space.take(area);
        if is_free {
            marker.draw(&mut self.front, at);
            self.front.marks.push(area);
            self.layout.markers.insert(marker);
        }
        is_free
    }
}
