//! The path along which a message travels from its sender to its receiver. On the page, it is a straight lane. In an
//! exported figure, it consists of two quarter ellipses that bulge into the gutter, the area to the left of the nodes.

use consensus_views::geometry::Point;
use std::f64::consts::PI;

/// The number of straight segments that approximate an arc when its length is measured.
const SEGMENTS: usize = 16;
/// The sines of 0°, 11.25°, …, 90°.
const SINES: [f64; SEGMENTS / 2 + 1] = [0.0, 0.1951, 0.3827, 0.5556, 0.707, 0.8315, 0.9239, 0.9808, 1.0];
/// The number of points that are sampled to find where an arc crosses a horizontal line.
const CROSSING_STEPS: u32 = 50;
/// The distance before and after a point over which the direction is measured, px.
const TANGENT_STEP: f64 = 5.0;
/// The preferred length of a segment when an arc is drawn as a polyline, px, and the maximum number of segments.
const DRAWN_SEGMENT_LENGTH: f64 = 7.0;
const MAX_DRAWN_SEGMENTS: f64 = 64.0;

/// The path from one row to another.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Arc {
    from: Point,
    to: Point,
    /// The x coordinate of the leftmost point, where the arc turns back towards the nodes. A straight path has none.
    turn: Option<f64>,
    /// The cumulative length at the end of each segment.
    lengths: [f32; SEGMENTS + 1],
}

impl Arc {
    /// Returns the straight path between two points.
    pub(super) fn straight(from: Point, to: Point) -> Arc {
        Arc { from, to, turn: None, lengths: [from.distance(to) as f32; SEGMENTS + 1] }
    }

    /// Returns the path between two points that bulges to the left as far as the x coordinate `turn`.
    pub(super) fn curved(from: Point, to: Point, turn: f64) -> Arc {
        let mut arc = Arc { from, to, turn: Some(turn), lengths: [0.0; SEGMENTS + 1] };
        arc.measure();
        arc
    }

    /// Fills in `lengths`.
    fn measure(&mut self) {
        let mut previous = self.from;
        for segment in 1..=SEGMENTS {
            // Beyond 90°, the sine is mirrored and the cosine is negative.
            let (step, sign) = if segment <= SEGMENTS / 2 { (segment, 1.0) } else { (SEGMENTS - segment, -1.0) };
            let next = self.point(SINES[step], sign * SINES[SEGMENTS / 2 - step]);
            let (dx, dy) = (next.x - previous.x, next.y - previous.y);
            self.lengths[segment] = self.lengths[segment - 1] + (dx * dx + dy * dy).sqrt() as f32;
            previous = next;
        }
    }

    /// Returns the point at an angle, which grows from 0° at the sender to 180° at the receiver.
    fn point(&self, sine: f64, cosine: f64) -> Point {
        let edge = if cosine >= 0.0 { self.from.x } else { self.to.x };
        let y = (self.from.y + self.to.y) / 2.0 - (self.to.y - self.from.y) / 2.0 * cosine;
        Point { x: edge - (edge - self.turn.unwrap_or(edge)) * sine, y }
    }

    /// Returns the length in pixels. It is at least 1, so it is safe to divide by.
    pub fn length(&self) -> f64 {
        f64::from(self.lengths[SEGMENTS]).max(1.0)
    }

    /// Returns the point at a fraction of the length, from 0 to 1.
    pub fn at(&self, fraction: f64) -> Point {
        if self.turn.is_none() {
            return self.from.towards(self.to, fraction.clamp(0.0, 1.0));
        }
        let distance = (fraction.clamp(0.0, 1.0) * self.length()) as f32;
        let segment = self.lengths.partition_point(|length| *length < distance).clamp(1, SEGMENTS);
        let (start, end) = (self.lengths[segment - 1], self.lengths[segment]);
        let within = f64::from((distance - start) / (end - start).max(0.001)).min(1.0);
        let (sine, cosine) = ((segment as f64 - 1.0 + within) / SEGMENTS as f64 * PI).sin_cos();
        self.point(sine, cosine)
    }

    /// Returns the direction of travel at a fraction of the length, as a unit vector.
    pub fn direction(&self, fraction: f64) -> Point {
        let step = TANGENT_STEP / self.length();
        let (before, after) = (self.at(fraction - step), self.at(fraction + step));
        let length = before.distance(after).max(0.001);
        Point { x: (after.x - before.x) / length, y: (after.y - before.y) / length }
    }

    /// Returns a polyline that approximates the arc between two fractions of its length.
    pub fn points(&self, from: f64, to: f64) -> impl Iterator<Item = Point> + '_ {
        let segments = ((to - from) * self.length() / DRAWN_SEGMENT_LENGTH).clamp(2.0, MAX_DRAWN_SEGMENTS) as u32;
        (0..=segments).map(move |segment| self.at(from + (to - from) * f64::from(segment) / f64::from(segments)))
    }

    /// Returns the fraction of the length at which the arc crosses the horizontal line at `y`, if it does.
    pub(super) fn crosses(&self, y: f64) -> Option<f64> {
        let is_above = |fraction: f64| self.at(fraction).y < y;
        let starts_above = is_above(0.0);
        if is_above(1.0) == starts_above {
            return None;
        }
        let mut fractions = (1..=CROSSING_STEPS).map(|step| f64::from(step) / f64::from(CROSSING_STEPS));
        fractions.find(|fraction| is_above(*fraction) != starts_above)
    }
}
