//! Places the nodes of the page's picture. Each node is at the height of its row, and the nodes alternate between the
//! left and the right half of an ellipse, so that straight links can join all of them. A large cluster stays in a
//! column, and its messages come from a column of dots.
//!
//! ```text
//!        n0 ─────── n1 ...        n0 ·╲    ( n0 )
//!       ╱  ╲     ╱   │            n1 · ╲──▶( n1 )
//!     n2 ─── ╳ ───── n3 ...       n2 ·     ( n2 )
//! ```

use super::lanes::distance_to_segment;
use consensus_views::geometry::{Point, Rect};

/// The smallest node in a ring, px. It is the smallest target that WCAG 2.2 allows.
const MIN_NODE_SIZE: f64 = 24.0;
/// The space around the ring for the timers of its outermost nodes, px.
pub(super) const MARGIN: f64 = 4.0;
/// The distance that the middle of a link keeps from the edge of a third node, px.
const LINK_CLEARANCE: f64 = 4.0;
/// By how many rows the ellipse extends beyond the first and the last node, so that these two are not at its poles.
const POLE_OFFSET: f64 = 0.1;
/// The width of the senders' names in a column, as a multiple of the font size.
const SENDER_NAME_WIDTH: f64 = 2.3;

/// The horizontal positions and the size of the nodes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Ring {
    /// The edges of the area for the nodes and their links. The clients are to its left.
    pub left: f64,
    pub right: f64,
    /// The diameter of a node.
    pub node: f64,
    /// The x coordinate of the senders' dots if the nodes are in a column.
    pub senders: Option<f64>,
    rows: usize,
}

impl Ring {
    /// Returns a column of nodes of this size between the x coordinates `left` and `right`.
    pub(crate) fn column([left, right]: [f64; 2], rows: usize, node: f64, font: f64) -> Ring {
        Ring { left, right, node, senders: Some(left + (SENDER_NAME_WIDTH * font).ceil()), rows }
    }

    /// Spreads a column into a ring for rows that are at least `row_height` apart. The nodes shrink until no link
    /// crosses one. Returns `None` if they would become too small.
    pub(crate) fn spread(self, row_height: f64) -> Option<Ring> {
        let sizes = (0..).map(|step| self.node - f64::from(step)).take_while(|size| *size >= MIN_NODE_SIZE);
        let mut rings = sizes.map(|node| Ring { node, senders: None, ..self });
        rings.find(|ring| ring.clearance(row_height) >= ring.node / 2.0 + LINK_CLEARANCE)
    }

    /// Returns the box of the node in the row with this number, whose middle is at `y`.
    pub(crate) fn disc(&self, row: usize, y: f64) -> Rect {
        Rect::around(Point { x: self.x(row), y }, self.node, self.node)
    }

    fn x(&self, row: usize) -> f64 {
        let min_x = self.left + MARGIN + self.node / 2.0;
        let max_x = self.right - MARGIN - self.node / 2.0;
        if self.senders.is_some() || self.rows == 1 {
            return max_x;
        }
        let offsets = (0..self.rows).map(|row| offset(row, self.rows));
        let leftmost = offsets.clone().fold(0.0, f64::min);
        let rightmost = offsets.fold(0.0, f64::max);
        (min_x + (max_x - min_x) * (offset(row, self.rows) - leftmost) / (rightmost - leftmost)).round()
    }

    /// Returns the smallest distance between a link and the centre of a third node.
    fn clearance(&self, row_height: f64) -> f64 {
        let centres = Vec::from_iter((0..self.rows).map(|row| Point { x: self.x(row), y: row as f64 * row_height }));
        let mut smallest = f64::INFINITY;
        for (first, from) in centres.iter().enumerate() {
            for (last, to) in centres.iter().enumerate().skip(first + 2) {
                let between = centres[first + 1..last].iter();
                smallest = between.map(|third| distance_to_segment(*third, *from, *to)).fold(smallest, f64::min);
            }
        }
        smallest
    }
}

/// Returns where a row meets an ellipse from -1 to 1. Even rows take its left half.
fn offset(row: usize, rows: usize) -> f64 {
    let middle = (rows - 1) as f64 / 2.0;
    let height = (row as f64 - middle) / (middle + POLE_OFFSET);
    let distance = (1.0 - height * height).sqrt();
    if row.is_multiple_of(2) { -distance } else { distance }
}
