//! The way of a message: two quarter ellipses to the left of the nodes, from row to row.

use super::gutter::Gutter;
use crate::geometry::Point;
use consensus_engine::protocol::NodeId;
use std::f64::consts::PI;

/// The number of straight pieces by which the length of a way is measured.
const PIECES: usize = 16;
/// The sines of 0°, 11.25°, …, 90°.
const SINES: [f64; PIECES / 2 + 1] = [0.0, 0.1951, 0.3827, 0.5556, 0.707, 0.8315, 0.9239, 0.9808, 1.0];
/// An answer has a flatter way than the message that it answers, so that the two do not meet head on.
const ANSWER: f64 = 0.78;
/// The number of places on a way at which its crossing with a wall is searched.
const CROSSING_STEPS: u32 = 50;

/// The way from one row to another.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Arc {
    from: Point,
    to: Point,
    /// Its leftmost edge.
    turn: f64,
    /// The length up to the end of each piece.
    lengths: [f32; PIECES + 1],
}

impl Arc {
    /// Returns the way between two nodes. The longest ways leave a `margin` at the left edge.
    pub(super) fn between(gutter: &Gutter, from: NodeId, to: NodeId, answer: bool, margin: f64) -> Arc {
        let (start, end) = (gutter.end(from, to), gutter.end(to, from));
        let (y0, y1) = (start.middle().y, end.middle().y);
        // Ways begin and end off the middle of a row, so that an arrowhead belongs to one direction.
        let offset = (y1 - y0).signum() * 0.13 * start.height;
        let (low, high) = (y0.min(y1), y0.max(y1));
        let rows = gutter.discs.iter().filter(|disc| (low..high).contains(&disc.middle().y)).count() as f64;
        let share = 0.16 + 0.84 * rows / (gutter.discs.len() - 1).max(1) as f64;
        let room = (gutter.clear - gutter.area.x - margin).max(0.0);
        let reach = (room * share).min(high - low + start.height) * if answer { ANSWER } else { 1.0 };
        let tail = (gutter.tails[to.index()] - 2.0).max(gutter.area.x + 2.0);
        let turn = (gutter.clear - reach.max(gutter.font)).clamp(gutter.area.x + 2.0, tail);
        let (from, to) = (Point { x: start.x, y: y0 + offset }, Point { x: tail, y: y1 - offset });
        let mut arc = Arc { from, to, turn, lengths: [0.0; PIECES + 1] };
        let mut before = from;
        for piece in 1..=PIECES {
            let (step, sign) = if piece <= PIECES / 2 { (piece, 1.0) } else { (PIECES - piece, -1.0) };
            let next = arc.point(SINES[step], sign * SINES[PIECES / 2 - step]);
            let (x, y) = (next.x - before.x, next.y - before.y);
            (arc.lengths[piece], before) = (arc.lengths[piece - 1] + (x * x + y * y).sqrt() as f32, next);
        }
        arc
    }

    /// Returns the point at an angle, which grows from 0° at the sender to 180° at the receiver.
    fn point(&self, sine: f64, cosine: f64) -> Point {
        let edge = if cosine >= 0.0 { self.from.x } else { self.to.x };
        let y = (self.from.y + self.to.y) / 2.0 - (self.to.y - self.from.y) / 2.0 * cosine;
        Point { x: edge - (edge - self.turn) * sine, y }
    }

    pub fn length(&self) -> f64 {
        f64::from(self.lengths[PIECES]).max(1.0)
    }

    /// Returns the point at a part of the length, from 0 to 1.
    pub fn at(&self, part: f64) -> Point {
        let wanted = (part.clamp(0.0, 1.0) * self.length()) as f32;
        let piece = self.lengths.partition_point(|length| *length < wanted).clamp(1, PIECES);
        let (start, end) = (self.lengths[piece - 1], self.lengths[piece]);
        let within = f64::from((wanted - start) / (end - start).max(0.001)).min(1.0);
        let (sine, cosine) = ((piece as f64 - 1.0 + within) / PIECES as f64 * PI).sin_cos();
        self.point(sine, cosine)
    }

    /// Returns the direction at a part of the length, as a vector of length 1.
    pub fn direction(&self, part: f64) -> Point {
        let step = 5.0 / self.length();
        let (before, after) = (self.at(part - step), self.at(part + step));
        let length = before.distance(after).max(0.001);
        Point { x: (after.x - before.x) / length, y: (after.y - before.y) / length }
    }

    /// Returns the points of a smooth line between two parts of the length.
    pub fn points(&self, from: f64, to: f64) -> impl Iterator<Item = Point> + '_ {
        let pieces = ((to - from) * self.length() / 7.0).clamp(2.0, 64.0) as u32;
        (0..=pieces).map(move |piece| self.at(from + (to - from) * f64::from(piece) / f64::from(pieces)))
    }

    /// Returns the middle of each quarter ellipse with its two radii. The second radius is negative on a way that leads upwards.
    pub fn quarters(&self) -> [(Point, f64, f64); 2] {
        let (y, half) = ((self.from.y + self.to.y) / 2.0, (self.to.y - self.from.y) / 2.0);
        [self.from.x, self.to.x].map(|x| (Point { x, y }, x - self.turn, half))
    }

    /// Returns the part of the length at which the way passes the height `y`, if it does.
    pub(super) fn crosses(&self, y: f64) -> Option<f64> {
        let side = |part: f64| self.at(part).y < y;
        let mut parts = (1..=CROSSING_STEPS).map(|step| f64::from(step) / f64::from(CROSSING_STEPS));
        if side(0.0) != side(1.0) { parts.find(|part| side(*part) != side(0.0)) } else { None }
    }
}
