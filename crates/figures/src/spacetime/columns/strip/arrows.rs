//! Draws the message arrows in a *strip*, a range of columns of a space–time diagram. Lengths are in pixels.
//!
//! An arrow leads from a *step* (a point) on its sender's horizontal line (its *lane*) to a step on its receiver's. It
//! is straight, unless the message is late or meets a partition. A step outside the strip has an infinite x coordinate.

use super::StripPainter;
use crate::drawing::{Drawing, Ink, Stroke};
use crate::spacetime::columns::exchange::{Arrow, End, Lane};
use crate::spacetime::columns::plan::{MARKER_WIDTH, MIN_ARROW_WIDTH, Step, StepKind};
use crate::spacetime::content::State;
use crate::spacetime::markers::{self, Marker};
use consensus_simulation::sorting::CompactSort;
use consensus_views::geometry::{Point, point};

/// The gap between the arrow of an undelivered message and its receiver's lane.
const UNDELIVERED_GAP: f64 = 12.0;

/// The distance at which a late message runs parallel to its receiver's lane, as a fraction of the lane spacing.
const DETOUR_FRACTION: f64 = 0.42;
/// The limit on that distance, before the arrows of different senders are spread apart.
const MAX_DETOUR_OFFSET: f64 = 21.0;
/// The distance added for each lane between the sender and the receiver, and the limit on the sum.
const SPREAD_PER_LANE: f64 = 2.0;
const MAX_SPREAD: f64 = 4.0;
/// The factor by which a late message that is still needed runs closer to the lane than a faded one.
const NEEDED_DETOUR_FACTOR: f64 = 0.8;
/// The width of the segment in which a late message finally turns to its receiver's lane.
const FINAL_SEGMENT_WIDTH: f64 = 10.0;
/// The distance between the tips of two arrows at a barrier, that is, a partition or a cut link.
const BARRIER_SPACING: f64 = 7.0;
/// The gap between a barrier and the arrow of a message that waits at it.
const BARRIER_GAP: f64 = 4.0;

impl StripPainter<'_> {
    /// Draws the arrows that reach into the strip, with the faded ones at the back.
    pub(super) fn draw_arrows(&mut self) {
        let plan = self.plan;
        let arrows = &plan.exchange.arrows;
        let mut ends = vec![None; arrows.len()];
        for step in &plan.steps {
            if let StepKind::Receive(arrow) = step.kind {
                ends[arrow] = Some(step);
            }
        }

        let mut order: Vec<usize> = (0..arrows.len()).collect();
        order.compact_sort_by_key(|arrow| !arrows[*arrow].is_faded);
        for index in order {
            let arrow = &arrows[index];
            let start = &plan.steps[plan.send_steps[index]];
            if start.column < self.columns.end && ends[index].unwrap_or(start).column >= self.columns.start {
                self.draw_arrow(arrow, start, ends[index]);
            }
        }
    }

    /// Returns the corners of an arrow's path. A late arrow starts like the others, and then runs beside its receiver's
    /// line, past the steps that precede its arrival.
    fn arrow_path(&self, arrow: &Arrow, start: &Step, end: Option<&Step>) -> Vec<Point> {
        let from = self.point_of(start);
        // Where the shortest straight arrow would meet the receiver's lane.
        let target = point(self.absolute_x(start.column, start.x + MIN_ARROW_WIDTH), self.frame.rows[arrow.to]);
        if let Some(barrier) = arrow.barrier {
            let y = barrier.height(&self.frame.rows[..self.plan.exchange.clients], from.y, target.y);
            return self.path_to_barrier(arrow, start, end, y);
        }
        let Some(end) = end else {
            // The dotted lane of a crashed receiver explains the loss, so the arrow may touch it.
            let tip = if self.is_down(arrow.to, target.x) { target } else { stop_short(from, target, UNDELIVERED_GAP) };
            return vec![from, tip];
        };

        let tip = self.point_of(end);
        if start.column == end.column && !self.has_box_between(start, end) {
            return vec![from, tip];
        }

        let offset = self.detour_offset(arrow, from.y, target.y);
        let towards_sender = (from.y - target.y).signum();
        let y = target.y + offset * towards_sender;
        self.bent_path(from, stop_short(from, target, offset), point(tip.x - FINAL_SEGMENT_WIDTH, y), tip)
    }

    /// Returns whether the receiver's lane has a text box between a send and its arrival in the same column.
    fn has_box_between(&self, start: &Step, end: &Step) -> bool {
        let mut receiver_steps =
            self.plan.steps.iter().filter(|step| step.lane == end.lane && step.column == end.column);
        receiver_steps.any(|step| !step.lines.is_empty() && start.x < step.x && step.x < end.x)
    }

    /// Returns a path that runs horizontally between two bends. If an end lies outside the strip, the horizontal
    /// segment extends to the strip's edge instead.
    fn bent_path(&self, from: Point, first_bend: Point, last_bend: Point, tip: Point) -> Vec<Point> {
        let (left, right) = self.lane_ends();
        let y = last_bend.y;
        let mut path = if from.x.is_finite() { vec![from, first_bend] } else { vec![point(left, y)] };
        if tip.x.is_finite() {
            // Never run backwards.
            let bend_x = last_bend.x.max(path[path.len() - 1].x);
            path.extend([point(bend_x, y), tip]);
        } else {
            path.push(point(right, y));
        }
        path
    }

    /// Returns the distance at which a late arrow runs parallel to its receiver's lane. It grows slightly with the
    /// sender's distance, which keeps the arrows of different senders apart.
    fn detour_offset(&self, arrow: &Arrow, from_y: f64, to_y: f64) -> f64 {
        let distances = self.frame.rows.iter().map(|y| (y - to_y).abs());
        let lane_spacing = distances.filter(|distance| *distance > 0.0).fold(f64::MAX, f64::min);
        let lanes_crossed = (to_y - from_y).abs() / lane_spacing - 1.0;
        let spread = (SPREAD_PER_LANE * lanes_crossed).min(MAX_SPREAD);
        let offset = (lane_spacing * DETOUR_FRACTION).min(MAX_DETOUR_OFFSET) + spread;
        if arrow.is_faded { offset } else { offset * NEEDED_DETOUR_FACTOR }
    }

    /// Returns the corners of the path of an arrow that meets a barrier at `y`. The arrow stays on its sender's side
    /// until the barrier stops it, or until it arrives after a repair.
    fn path_to_barrier(&self, arrow: &Arrow, start: &Step, end: Option<&Step>, y: f64) -> Vec<Point> {
        let from = self.point_of(start);
        let to_y = self.frame.rows[arrow.to];
        // Keep the tips of a broadcast apart: the further the receiver is beyond the barrier, the steeper the arrow.
        let (top, bottom) = (y.min(to_y), y.max(to_y));
        let lanes_beyond = self.frame.rows.iter().filter(|row| top < **row && **row < bottom).count();
        let x = from.x + (MIN_ARROW_WIDTH - BARRIER_SPACING * lanes_beyond as f64).max(BARRIER_GAP);
        let Some(end) = end else { return vec![from, point(x, y)] };

        let waiting_y = y - BARRIER_GAP * (to_y - from.y).signum();
        let tip = self.point_of(end);
        let tip = if arrow.end == End::Blocked { point(tip.x, y) } else { tip };
        self.bent_path(from, point(x, waiting_y), point(tip.x - BARRIER_GAP, waiting_y), tip)
    }

    /// Returns whether `x` lies within an outage of the lane's node, clear of the crash marker.
    fn is_down(&self, lane: Lane, x: f64) -> bool {
        let outages =
            self.frame.spans.iter().filter(|span| matches!(span.state, State::Down(node) if node.index() == lane));
        outages.filter_map(|span| self.extent(span, lane)).any(|(from, to)| (from + MARKER_WIDTH..to).contains(&x))
    }

    fn draw_arrow(&mut self, arrow: &Arrow, start: &Step, end: Option<&Step>) {
        let path = self.arrow_path(arrow, start, end);
        let mut drawing = Drawing::default();
        let [.., before, tip] = path[..] else { return };
        let marker = match arrow.end {
            End::Lost => Marker::Lost,
            End::Blocked => Marker::Blocked,
            _ if arrow.is_reply => Marker::Reply,
            _ => Marker::Message,
        };
        let stroke = Stroke { ink: arrow.ink, width: f64::from(self.plan.font.0) / 10.0, dashes: marker.dashes() };
        path.windows(2).for_each(|ends| drawing.line(ends[0], ends[1], stroke));

        let ends_beyond_strip = end.is_some_and(|end| end.column >= self.columns.end);
        let ends_in_cross = arrow.end == End::Lost && end.is_none() && tip.y != self.frame.rows[arrow.to];
        match arrow.end {
            _ if ends_beyond_strip => {}
            End::Blocked => marker.draw(&mut drawing, tip),
            End::Lost if ends_in_cross => marker.draw(&mut drawing, tip),
            End::Lost => {}
            End::Arrives(_) | End::InFlight => {
                let is_hollow = arrow.end == End::InFlight;
                markers::head(&mut drawing, before, tip, arrow.ink, is_hollow);
            }
        }
        drawing.shapes.iter_mut().for_each(|shape| shape.style.faint = arrow.is_faded);
        self.strip.drawing.append(drawing);

        let is_bent = path.len() > 2;
        let legend_entries = [
            (arrow.end == End::InFlight, Marker::InFlight),
            (arrow.is_faded && arrow.end != End::Lost, Marker::NotNeeded),
            (arrow.ink == Ink::Alarm, Marker::Rejection),
            (ends_in_cross, Marker::Lost),
            (arrow.end == End::Blocked, Marker::Blocked),
            (marker == Marker::Reply, Marker::Reply),
            (is_bent && !arrow.is_faded && arrow.arrival().is_some(), Marker::Late),
        ];
        self.strip.markers.extend(legend_entries.into_iter().filter_map(|(is_used, marker)| is_used.then_some(marker)));
    }
}

/// Returns the point on the line from `from` to `target` whose vertical distance from `target` is `gap`, or `from` if
/// the line is too short.
fn stop_short(from: Point, target: Point, gap: f64) -> Point {
    let height = (target.y - from.y).abs();
    target.towards(from, gap / height.max(gap))
}
