//! The words beside moving messages. A label touches one of its messages, and covers nothing; without such a place it is left out.

use super::{Flow, Mark, WayKind};
use crate::geometry::{Point, Rect};
use crate::stage::layout::gutter::Gutter;
use crate::stage::traffic::Caption;
use crate::text::{self, LINE};

/// The gap between a label and its sign, px.
const GAP: f64 = 5.0;
/// The most lines of a label.
const LINES: usize = 4;
/// The width of a gutter whose ways are so short that a label must not hide any part of them, as a multiple of the font's size.
const NARROW: f64 = 11.0;
/// What a place costs: for each point of a way that it hides, for each further line, and for not being beside its sign.
const HIDES: f64 = 3.0;
const WRAPS: f64 = 2.0;
const ABOVE: f64 = 2.5;

/// Words beside a message.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Label {
    pub area: Rect,
    pub lines: Vec<String>,
    /// The index in [`Flow::marks`] of the message beside which it stands.
    pub mark: usize,
}

/// Finds places for the labels of one frame.
pub(super) struct Labeller<'a> {
    gutter: &'a Gutter,
    flow: &'a Flow,
    taken: Vec<Rect>,
    /// Points along the ways of messages, once a label needs them.
    ways: Option<Vec<Point>>,
}

impl<'a> Labeller<'a> {
    pub fn new(gutter: &'a Gutter, flow: &'a Flow, mut taken: Vec<Rect>) -> Labeller<'a> {
        taken.extend(flow.marks.iter().map(|mark| mark.area));
        Labeller { gutter, flow, taken, ways: None }
    }

    fn is_free(&self, area: Rect) -> bool {
        self.gutter.area.contains(area) && !self.taken.iter().any(|other| other.meets(area.grown(1.0)))
    }

    /// Returns the label in the place that hides least.
    pub fn place(&mut self, caption: &Caption) -> Option<Label> {
        let (font, flow) = (self.gutter.font, self.flow);
        let mut shapes: Vec<Vec<String>> = Vec::new();
        for room in [18.0, 13.0, 10.0, 7.5, 5.5, 4.0] {
            let lines = text::wrap(&caption.text, font, false, room * font);
            shapes.extend(lines.filter(|lines| (1..=LINES).contains(&lines.len()) && shapes.last() != Some(lines)));
        }
        if shapes.is_empty() && !caption.text.is_empty() {
            shapes.push(vec![text::truncated(&caption.text, font, false, 18.0 * font)]);
        }
        let ways = self.ways.take().unwrap_or_else(|| {
            let ways = flow.ways.iter().filter(|way| matches!(way.kind, WayKind::Message(..)));
            ways.flat_map(|way| way.arc.points(0.0, way.reach())).collect()
        });
        let (mut best, mut least) = (None, f64::INFINITY);
        for mark in caption.of.iter().copied().filter(|mark| self.is_seen(&flow.marks[*mark])) {
            for (shape, lines) in shapes.iter().enumerate() {
                let size = (text::widest(lines, font, false), lines.len() as f64 * LINE * font);
                for (area, cost) in self.around(flow.marks[mark].area, size) {
                    // Among equal places, the outermost one wins.
                    let cost = cost + WRAPS * lines.len() as f64 + area.x / self.gutter.area.width;
                    if least <= cost || !self.is_free(area) {
                        continue;
                    }
                    let hidden = ways.iter().filter(|at| area.contains(Rect::new(at.x, at.y, 0.0, 0.0))).count();
                    if hidden > 0 && self.gutter.area.width < NARROW * font {
                        continue;
                    }
                    let cost = cost + HIDES * hidden as f64;
                    if cost < least {
                        (best, least) = (Some((area, mark, shape)), cost);
                    }
                }
            }
        }
        self.ways = Some(ways);
        let (area, mark, shape) = best?;
        self.taken.push(area);
        Some(Label { area, lines: shapes.swap_remove(shape), mark })
    }

    /// Returns whether no card and no note lies over a mark.
    fn is_seen(&self, mark: &Mark) -> bool {
        !self.gutter.taken.iter().any(|area| area.meets(mark.area))
    }

    /// Returns the places around a sign for a label of this size, each with its cost.
    fn around(&self, sign: Rect, (width, height): (f64, f64)) -> [(Rect, f64); 8] {
        let (area, middle) = (self.gutter.area, sign.middle());
        let at = |x: f64, y: f64, cost: f64| (Rect::new(x, y, width, height), cost);
        let (level, centred) =
            (middle.y - height / 2.0, (middle.x - width / 2.0).min(area.right() - width).max(area.x));
        let (left, above, below) = (sign.x - GAP - width, sign.y - GAP / 2.0 - height, sign.bottom() + GAP / 2.0);
        let ending = (sign.right() - width).max(area.x);
        [
            at(left, level, 0.0),
            at(sign.right() + GAP, level, 1.0),
            at(left, middle.y - height, 1.5),
            at(left, middle.y, 1.5),
            at(centred, above, ABOVE),
            at(centred, below, ABOVE),
            at(ending, above, ABOVE),
            at(ending, below, ABOVE),
        ]
    }
}
