//! Positions the text labels of moving messages.
//!
//! A label is adjacent to the icon ([`Mark`]) of one of its messages, and must not cover any other icon, card or label.
//! Each candidate location has a cost, and the cheapest one wins. A label without a free location is omitted.

use super::{Flow, Mark, WayKind};
use crate::layout::gutter::Gutter;
use crate::traffic::Caption;
use consensus_views::geometry::{Point, Rect};
use consensus_views::text::{self, LINE};

/// The gap between a label and its icon, px.
const GAP: f64 = 5.0;
const MAX_LINES: usize = 4;
/// The widths at which wrapping a label is tried, the widest first, as multiples of the font size.
const WRAP_WIDTHS: [f64; 6] = [18.0, 13.0, 10.0, 7.5, 5.5, 4.0];
/// If the gutter (the area for messages) is narrower than this multiple of the font size, the message paths are so
/// short that a label must not hide any part of them.
const NARROW_GUTTER: f64 = 11.0;
/// The cost of each sampled point of a message path that a label hides.
const HIDDEN_POINT_COST: f64 = 3.0;
/// The cost of each line of text.
const LINE_COST: f64 = 2.0;
/// The costs of a label's location relative to its icon. Directly to the left costs nothing.
const RIGHT_COST: f64 = 1.0;
const DIAGONAL_COST: f64 = 1.5;
const VERTICAL_COST: f64 = 2.5;

/// The positioned text beside a message.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    pub area: Rect,
    pub lines: Vec<String>,
    /// The index in [`Flow::marks`] of the message that it is next to.
    pub mark: usize,
}

/// Positions the labels of one animation frame.
pub(super) struct Labeller<'a> {
    gutter: &'a Gutter,
    flow: &'a Flow,
    occupied: Vec<Rect>,
    /// Points sampled along the message paths. They are computed when the first label needs them.
    path_points: Option<Vec<Point>>,
}

impl<'a> Labeller<'a> {
    pub(super) fn new(gutter: &'a Gutter, flow: &'a Flow, mut occupied: Vec<Rect>) -> Labeller<'a> {
        occupied.extend(flow.marks.iter().map(|mark| mark.area));
        Labeller { gutter, flow, occupied, path_points: None }
    }

    fn is_free(&self, area: Rect) -> bool {
        self.gutter.area.contains(area) && !self.occupied.iter().any(|other| other.meets(area.grown(1.0)))
    }

    /// Places a caption at the cheapest free location, and marks that as occupied. Returns `None` if there is none.
    pub(crate) fn place(&mut self, caption: &Caption) -> Option<Label> {
        let font = self.gutter.font;
        let flow = self.flow;
        let mut wrappings = wrappings(&caption.text, font);
        let path_points = self.path_points.take().unwrap_or_else(|| sample_paths(flow));

        let mut best = None;
        let mut best_cost = f64::INFINITY;
        for mark in caption.messages.iter().copied().filter(|mark| self.is_visible(&flow.marks[*mark])) {
            for (wrapping, lines) in wrappings.iter().enumerate() {
                let size = (text::regular(font).widest(lines), lines.len() as f64 * LINE * font);
                for (area, location_cost) in self.candidates_around(flow.marks[mark].area, size) {
                    // Among otherwise equal candidates, the leftmost wins.
                    let tie_breaker = area.x / self.gutter.area.width;
                    let base_cost = location_cost + LINE_COST * lines.len() as f64 + tie_breaker;
                    if base_cost >= best_cost {
                        continue;
                    }
                    let cost = base_cost + self.overlap_cost(area, &path_points);
                    if cost < best_cost {
                        best = Some((area, mark, wrapping));
                        best_cost = cost;
                    }
                }
            }
        }
        self.path_points = Some(path_points);

        let (area, mark, wrapping) = best?;
        self.occupied.push(area);
        Some(Label { area, lines: wrappings.swap_remove(wrapping), mark })
    }

    /// Returns the cost of what a label in `area` would hide. The cost is infinite if the label must not be there.
    fn overlap_cost(&self, area: Rect, path_points: &[Point]) -> f64 {
        if !self.is_free(area) {
            return f64::INFINITY;
        }
        let hidden = path_points.iter().filter(|point| area.contains(Rect::new(point.x, point.y, 0.0, 0.0))).count();
        let is_narrow = self.gutter.area.width < NARROW_GUTTER * self.gutter.font;
        if hidden > 0 && is_narrow { f64::INFINITY } else { HIDDEN_POINT_COST * hidden as f64 }
    }

    /// Returns whether an icon is not covered by any card or note.
    fn is_visible(&self, mark: &Mark) -> bool {
        !self.gutter.occupied.iter().any(|area| area.meets(mark.area))
    }

    /// Returns the candidate areas around an icon for a label of the given size, each with its cost.
    fn candidates_around(&self, icon: Rect, (width, height): (f64, f64)) -> Vec<(Rect, f64)> {
        let bounds = self.gutter.area;
        let centre = icon.middle();
        let left_x = icon.x - GAP - width;
        let centred_x = (centre.x - width / 2.0).min(bounds.right() - width).max(bounds.x);
        let right_aligned_x = (icon.right() - width).max(bounds.x);
        let centred_y = centre.y - height / 2.0;
        let above_y = icon.y - GAP / 2.0 - height;
        let below_y = icon.bottom() + GAP / 2.0;
        let candidate = |x: f64, y: f64, cost: f64| (Rect::new(x, y, width, height), cost);
        let mut candidates = vec![
            candidate(left_x, centred_y, 0.0),
            candidate(icon.right() + GAP, centred_y, RIGHT_COST),
            candidate(left_x, centre.y - height, DIAGONAL_COST),
            candidate(left_x, centre.y, DIAGONAL_COST),
            candidate(centred_x, above_y, VERTICAL_COST),
            candidate(centred_x, below_y, VERTICAL_COST),
            candidate(right_aligned_x, above_y, VERTICAL_COST),
            candidate(right_aligned_x, below_y, VERTICAL_COST),
        ];
        // In a ring, the free space can be on any side.
        if self.gutter.is_ring() {
            let right_x = icon.right() + GAP;
            candidates.extend([centre.y - height, centre.y].map(|y| candidate(right_x, y, DIAGONAL_COST)));
            for y in [above_y, below_y] {
                candidates.extend([left_x, icon.x, right_x].map(|x| candidate(x, y, VERTICAL_COST)));
            }
        }
        candidates
    }
}

/// Returns the distinct ways to wrap a label into lines, the widest first. Falls back to one truncated line.
fn wrappings(label: &str, font: f64) -> Vec<Vec<String>> {
    let mut wrappings: Vec<Vec<String>> = Vec::new();
    for width in WRAP_WIDTHS {
        let Some(lines) = text::regular(font).wrap(label, width * font) else { continue };
        if (1..=MAX_LINES).contains(&lines.len()) && wrappings.last() != Some(&lines) {
            wrappings.push(lines);
        }
    }
    if wrappings.is_empty() && !label.is_empty() {
        wrappings.push(vec![text::regular(font).truncated(label, WRAP_WIDTHS[0] * font)]);
    }
    wrappings
}

/// Returns points along the drawn part of each emphasised message path.
fn sample_paths(flow: &Flow) -> Vec<Point> {
    let paths = flow.ways.iter().filter(|path| matches!(path.kind, WayKind::Message(..)));
    paths.flat_map(|path| path.arc.points(0.0, path.reach())).collect()
}
