//! The layout of a space–time diagram: from its content and a frame to shapes. The page lays out its window with it, and a
//! figure each of its strips.
//!
//! Markers get their space first, then clocks, headings and labels. Whatever finds no free space is folded, or left out and
//! reported, so nothing covers anything else.

mod arrows;
mod axis;
mod folds;
mod labels;
mod lanes;
#[doc(hidden)]
pub mod space;
mod spots;
mod stamps;

pub(crate) use axis::{Axis, Place};
pub(crate) use labels::Label;

use super::content::Content;
use super::markers::Marker;
use crate::drawing::Drawing;
use consensus_engine::protocol::NodeId;
use consensus_engine::simulation::Trace;
use consensus_stage::geometry::{Point, Rect, point};
use consensus_stage::text::Font;
use space::Space;
use std::collections::BTreeSet;

/// Where a diagram is drawn, and in which manner.
pub(crate) struct Frame<'a> {
    pub trace: &'a Trace,
    pub axis: Axis<'a>,
    /// The ends of the nodes' lines, and the space above and below them that labels may use.
    pub area: Rect,
    /// The space for headings above the area.
    pub header: f64,
    /// The height of each node's line, by its number.
    pub rows: &'a [f64],
    /// The distance between two lines.
    pub lane: f64,
    pub font: Font,
    /// The position of the end of the run as far as it is known. It may lie outside the area.
    pub end: f64,
    /// The longest arrow. A message that takes longer is drawn as two short arrows.
    pub longest: f64,
    /// The most arrows that a label may partly hide. The label of an outcome may hide twice as many.
    pub most_hidden: usize,
    /// Whether labels that lack a clear place at their line are folded into brackets. A figure makes space instead.
    pub folds: bool,
    /// The position of the line of the present, if there is one. No label crosses it.
    pub present: Option<f64>,
    /// Whether the times without a leader and the times in which nodes are down get labels.
    pub worded: bool,
    /// Whether the time of a leader is a block, and events have no labels.
    pub far: bool,
}

impl Frame<'_> {
    fn y(&self, node: NodeId) -> f64 {
        self.rows.get(node.index()).copied().unwrap_or(0.0)
    }

    fn place(&self, event: u32) -> Place {
        self.axis.place(self.trace, event)
    }

    /// Returns the point at which `node` acts in an event.
    pub fn at(&self, event: u32, node: NodeId) -> Point {
        point(self.place(event).acts, self.y(node))
    }

    pub fn shows(&self, x: f64) -> bool {
        (self.area.x..=self.area.right()).contains(&x)
    }

    /// Returns whether an area lies between the left and the right edge.
    fn spans(&self, area: Rect) -> bool {
        self.shows(area.x) && self.shows(area.right())
    }
}

/// A label that has no space, that hides a part of an arrow, or that stands away from its line.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Cramped {
    pub event: u32,
    /// The width of its narrowest form.
    pub width: f64,
    /// The number of arrows that it hides, and one more if it stands away; `None` if it is left out.
    pub flaws: Option<usize>,
}

/// A diagram that is laid out.
#[derive(Default)]
pub(crate) struct Layout {
    pub drawing: Drawing,
    /// The markers in it.
    pub markers: BTreeSet<Marker>,
    pub cramped: Vec<Cramped>,
    /// The number of markers and headings that have no space.
    pub left_out: usize,
    /// The number of messages of elections that are folded into brackets.
    pub folded_votes: usize,
}

/// The layout while it is made. Its layers are painted in this order.
struct Draft<'a> {
    frame: &'a Frame<'a>,
    content: &'a Content,
    space: Space,
    back: Drawing,
    arrows: Drawing,
    ends: Drawing,
    front: Drawing,
    /// The labels of the messages that were sent earlier.
    arrivals: Vec<Label>,
    /// The times without a leader.
    shaded: Vec<Rect>,
    /// The labels so far, each with its event.
    labelled: Vec<(Point, Rect)>,
    layout: Layout,
}

/// Lays out the part of `content` that lies within `frame`. `labels` are those of [`Label::all`].
pub(crate) fn lay_out(content: &Content, labels: &[Label], frame: &Frame<'_>) -> Layout {
    let (space, back, arrows, ends, front, arrivals, shaded, labelled, layout) = Default::default();
    let mut draft = Draft { frame, content, space, back, arrows, ends, front, arrivals, shaded, labelled, layout };
    draft.causality();
    draft.lanes();
    draft.marks();
    draft.messages();
    draft.present();
    draft.stamps();
    draft.headings();
    if !frame.far {
        draft.labels(labels);
    }
    if frame.worded {
        draft.span_words();
    }
    draft.ticks();
    let Draft { back, arrows, ends, front, mut layout, .. } = draft;
    for layer in [back, arrows, ends, front] {
        layout.drawing.append(layer);
    }
    layout
}

impl Draft<'_> {
    /// Draws a marker if its space is free. Returns whether it was.
    fn marker(&mut self, marker: Marker, at: Point) -> bool {
        let area = marker.area(at);
        let free = self.space.take(area);
        if free {
            marker.draw(&mut self.front, at);
            self.front.marks.push(area);
            self.layout.markers.insert(marker);
        }
        free
    }
}
