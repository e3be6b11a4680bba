//! Draws a *strip*: a range of columns of a space–time diagram with one column per round of messages. The web page
//! draws the visible columns, and a printed figure may stack several strips.
//!
//! Each node has a horizontal line, its *lane*. The [`Plan`] has already assigned each *step* (a send, an arrival or a
//! note) to a column and an offset. Lengths are in pixels.

use super::exchange::{Arrow, End, Lane, NoteKind};
use super::plan::{MARKER_WIDTH, MIN_ARROW_WIDTH, Plan, Step, StepKind};
use crate::drawing::{Align, Drawing, Form, Ink, Stroke, Style, Text, line_height};
use crate::spacetime::content::{Span, State};
use crate::spacetime::markers::{self, CUT, DOWN, FAULT, LEADS, Marker};
use consensus_stage::geometry::{Point, Rect, point};
use consensus_stage::text::Font;
use std::collections::BTreeSet;
use std::ops::Range;

/// The maximum width that is added to a column to fill the strip.
const MAX_EXTRA_WIDTH: f64 = 110.0;
/// The gap between the arrow of an undelivered message and its receiver's lane.
const UNDELIVERED_GAP: f64 = 12.0;

/// The distance at which a late message runs parallel to its receiver's lane, as a fraction of the lane spacing.
const DETOUR_FRACTION: f64 = 0.42;
/// The limit on that distance, before the arrows of different senders are spread apart.
const MAX_DETOUR_OFFSET: f64 = 21.0;
/// The factor by which a late message that is still needed runs closer to the lane than a faded one.
const NEEDED_DETOUR_FACTOR: f64 = 0.8;
/// The width of the segment in which a late message finally turns to its receiver's lane.
const FINAL_SEGMENT_WIDTH: f64 = 10.0;
/// The distance between the tips of two arrows at a barrier, that is, a partition or a cut link.
const BARRIER_SPACING: f64 = 7.0;
/// The gap between a barrier and the arrow of a message that waits at it.
const BARRIER_GAP: f64 = 4.0;

// The style of text boxes.
const THIN_BORDER: f64 = 0.9;
const THICK_BORDER: f64 = 1.6;
const BOX_RADIUS: f64 = 5.0;
const BOX_VERTICAL_PADDING: f64 = 2.5;

/// Where and how a strip is drawn.
pub(crate) struct Frame<'a> {
    /// The bounds of the strip, including the headings at the top.
    pub area: Rect,
    /// The y coordinate of each node's lane, followed by that of the clients' lane if there is one.
    pub rows: &'a [f64],
    /// The periods in which nodes lead, are down or are Byzantine.
    pub spans: &'a [Span],
    /// The alignment of the columns if they do not fill the area.
    pub align: Align,
    /// The ids of the messages that are currently being narrated. Their columns are outlined.
    pub narrated: &'a [u32],
}

/// The drawing of a range of columns.
#[derive(Default)]
pub(crate) struct Strip {
    pub drawing: Drawing,
    /// The symbols that the legend must explain.
    pub markers: BTreeSet<Marker>,
    /// The events of the strip in their order, with their coordinates.
    pub events: Vec<(u32, Point)>,
    /// The left edge of each column and the right edge of the last one.
    pub edges: Vec<f64>,
}

struct StripPainter<'a> {
    plan: &'a Plan,
    frame: &'a Frame<'a>,
    columns: Range<usize>,
    /// The left edge of each column and the right edge of the last one.
    edges: Vec<f64>,
    strip: Strip,
}

impl Plan {
    /// Draws `columns`, widening those with messages to fill the frame.
    pub fn draw(&self, columns: Range<usize>, frame: &Frame<'_>) -> Strip {
        let visible = &self.columns[columns.clone()];
        let spare = (frame.area.width - self.width(columns.clone())).max(0.0);
        let rounds = visible.iter().filter(|column| column.round.is_some()).count() as f64;
        let extra_width = (spare / rounds.max(1.0)).min(MAX_EXTRA_WIDTH);
        let mut edges =
            vec![frame.area.x + if frame.align == Align::Right { spare - extra_width * rounds } else { 0.0 }];
        for column in visible {
            edges.push(edges[edges.len() - 1] + column.width + if column.round.is_some() { extra_width } else { 0.0 });
        }
        let mut painter = StripPainter { plan: self, frame, columns, edges, strip: Strip::default() };
        painter.draw_headings();
        painter.outline_narrated_columns();
        (0..frame.rows.len()).for_each(|lane| painter.draw_lane(lane));
        painter.draw_partitions();
        painter.draw_arrows();
        self.steps.iter().for_each(|step| painter.draw_step(step));
        Strip { edges: painter.edges, ..painter.strip }
    }
}

impl StripPainter<'_> {
    /// Converts an offset within a column to a coordinate. The result is infinite for a column outside the strip.
    fn x(&self, column: usize, x: f64) -> f64 {
        if !self.columns.contains(&column) {
            return if column < self.columns.start { f64::NEG_INFINITY } else { f64::INFINITY };
        }
        let planned = &self.plan.columns[column];
        let index = column - self.columns.start;
        let extra_width = self.edges[index + 1] - self.edges[index] - planned.width + planned.slack;
        let shift = match planned.arrival_x {
            None => extra_width / 2.0,
            Some(arrival_x) if x >= arrival_x => extra_width,
            Some(_) => 0.0,
        };
        self.edges[index] + x + shift
    }

    fn point_of(&self, step: &Step) -> Point {
        point(self.x(step.column, step.x), self.frame.rows[step.lane])
    }

    /// Returns the x coordinates at which the lanes begin and end.
    fn lane_ends(&self) -> (f64, f64) {
        let right =
            if self.frame.align == Align::Right { self.frame.area.right() } else { self.edges[self.edges.len() - 1] };
        (self.frame.area.x, right)
    }

    fn draw_marker(&mut self, marker: Marker, at: Point) {
        marker.draw(&mut self.strip.drawing, at);
        self.strip.markers.insert(marker);
    }

    fn draw_headings(&mut self) {
        let area = self.frame.area;
        let font = self.plan.font;
        for (column, edges) in self.plan.columns[self.columns.clone()].iter().zip(self.edges.windows(2)) {
            let border = Form::Line(point(edges[0], area.y), point(edges[0], area.bottom()));
            self.strip.drawing.add(border, Style { faint: true, ..Style::stroked(Stroke::solid(Ink::Guide, 1.0)) });
            let lines = [&column.name].into_iter().chain(&column.details).enumerate();
            for (line, words) in lines.filter(|(_, words)| !words.is_empty()) {
                let at = point((edges[0] + edges[1]) / 2.0, area.y + (line_height(font) + 1.0) * (line as f64 + 0.5));
                self.strip.drawing.write(Text::new(words, at, Align::Middle, Font(font.0, line == 0)), Ink::Text);
            }
        }
    }

    fn outline_narrated_columns(&mut self) {
        let Self { plan, frame, .. } = *self;
        let arrows = plan.exchange.arrows.iter().zip(&plan.send_steps);
        let narrated = arrows.filter(|(arrow, _)| arrow.id.is_some_and(|id| frame.narrated.contains(&id)));
        let columns: BTreeSet<usize> = narrated.map(|(_, start)| plan.steps[*start].column).collect();
        for index in columns.range(self.columns.clone()).map(|column| column - self.columns.start) {
            let top = (frame.area.y - 3.0).max(1.0);
            let area = Rect::from_edges(self.edges[index], top, self.edges[index + 1], frame.area.bottom());
            self.strip.drawing.add(Form::Box(area, 6.0), Style::stroked(Stroke::solid(Ink::Soft, 1.2)));
        }
    }

    /// Returns the left and right x coordinates of a span on a lane, or `None` if it lies outside the strip.
    fn extent(&self, span: &Span, lane: Lane) -> Option<(f64, f64)> {
        let events = &self.plan.exchange.events;
        let (left, right) = self.lane_ends();
        let lane_steps = || self.plan.steps.iter().filter(|step| step.lane == lane);
        let x = |step: &Step| match step.kind {
            StepKind::Note(NoteKind::Crash | NoteKind::Restart) => self.point_of(step).x + MARKER_WIDTH / 2.0,
            _ => self.point_of(step).x,
        };
        let begins = |step: &&Step| step.last_event >= span.from;
        let from = if span.from < events.start { left } else { x(lane_steps().find(begins)?) };
        let to = match span.to.filter(|to| *to < events.end) {
            Some(to) => {
                // The messages that a crash stops have their steps after its marker, in the same event.
                let crash = lane_steps().find(|step| step.event == to && step.kind == StepKind::Note(NoteKind::Crash));
                // A deposed leader may have no step in the diagram, so fall back to the steps of any lane.
                let is_past = |step: &&Step| step.event <= to;
                x(crash.or_else(|| lane_steps().rfind(is_past)).or_else(|| self.plan.steps.iter().rfind(is_past))?)
            }
            None => right,
        };
        Some((from.max(left), to.min(right))).filter(|(from, to)| from < to)
    }

    /// Draws a lane, with the periods in which its node leads, is Byzantine or is down.
    fn draw_lane(&mut self, lane: Lane) {
        let y = self.frame.rows[lane];
        let (mut left, right) = self.lane_ends();
        let plain = Stroke::solid(Ink::Soft, 1.0);
        for span in self.frame.spans {
            let (State::Leads(node) | State::Down(node) | State::Byzantine(node)) = span.state else { continue };
            let is_shown =
                node.index() == lane && (self.plan.exchange.has_leaders || !matches!(span.state, State::Leads(_)));
            if !is_shown {
                continue;
            }
            let Some((from, to)) = self.extent(span, lane) else { continue };
            let (from, to) = (point(from, y), point(to, y));
            let drawing = &mut self.strip.drawing;
            self.strip.markers.insert(match span.state {
                State::Down(_) => {
                    drawing.line(point(left, y), from, plain);
                    drawing.line(from, to, DOWN);
                    left = to.x;
                    Marker::Down
                }
                State::Byzantine(_) => {
                    markers::rails(drawing, from, to);
                    Marker::Byzantine
                }
                _ => {
                    drawing.line(from, to, Stroke { width: 3.5, ..LEADS });
                    Marker::Leads
                }
            });
        }
        self.strip.drawing.line(point(left, y), point(right, y), plain);
    }

    /// Draws the lines between the sides of each partition, for as long as it lasts.
    fn draw_partitions(&mut self) {
        let plan = self.plan;
        let (left, right) = self.lane_ends();
        let x = |event: u32| {
            let step =
                plan.steps.iter().find(|step| step.event == event && step.kind == StepKind::Note(NoteKind::Network));
            step.map_or(left, |step| (self.point_of(step).x + MARKER_WIDTH / 2.0).clamp(left, right))
        };
        let starts: Vec<f64> =
            plan.exchange.partitions.iter().map(|partition| x(partition.since)).chain([right]).collect();
        for (partition, ends) in plan.exchange.partitions.iter().zip(starts.windows(2)).filter(|(_, x)| x[0] < x[1]) {
            for y in partition.borders(&self.frame.rows[..plan.exchange.clients]) {
                self.strip.drawing.line(point(ends[0], y), point(ends[1], y), CUT);
                self.strip.markers.insert(Marker::Partition);
            }
        }
    }

    /// Draws the arrows that reach into the strip, with the faded ones at the back.
    fn draw_arrows(&mut self) {
        let plan = self.plan;
        let arrows = &plan.exchange.arrows;
        let mut ends = vec![None; arrows.len()];
        for step in &plan.steps {
            if let StepKind::Receive(arrow) = step.kind {
                ends[arrow] = Some(step);
            }
        }
        let mut order: Vec<usize> = (0..arrows.len()).collect();
        order.sort_by_key(|arrow| !arrows[*arrow].is_faded);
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
        let (left, right) = self.lane_ends();
        let target = point(self.x(start.column, start.x + MIN_ARROW_WIDTH), self.frame.rows[arrow.to]);
        let short_by = |length: f64| target.towards(from, length / (target.y - from.y).abs().max(length));
        if let Some(barrier) = arrow.barrier {
            let y = barrier.height(&self.frame.rows[..self.plan.exchange.clients], from.y, target.y);
            return self.path_to_barrier(arrow, start, end, y);
        }
        let Some(end) = end else {
            return vec![from, if self.is_down(arrow.to, target.x) { target } else { short_by(UNDELIVERED_GAP) }];
        };
        let is_between = |step: &Step| {
            let is_boxed = step.lane == end.lane && step.column == end.column && !step.lines.is_empty();
            is_boxed && start.x < step.x && step.x < end.x
        };
        let tip = self.point_of(end);
        if start.column == end.column && !self.plan.steps.iter().any(is_between) {
            return vec![from, tip];
        }
        let offset = self.detour_offset(arrow, from.y, target.y);
        let y = target.y + offset * (from.y - target.y).signum();
        let mut path = if from.x.is_finite() { vec![from, short_by(offset)] } else { vec![point(left, y)] };
        if tip.x.is_finite() {
            let turn_x = (tip.x - FINAL_SEGMENT_WIDTH).max(path[path.len() - 1].x);
            path.extend([point(turn_x, y), tip]);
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
        let offset = (lane_spacing * DETOUR_FRACTION).min(MAX_DETOUR_OFFSET) + 2.0 * lanes_crossed.min(2.0);
        if arrow.is_faded { offset } else { offset * NEEDED_DETOUR_FACTOR }
    }

    /// Returns the corners of the path of an arrow that meets a barrier at `y`. The arrow stays on its sender's side
    /// until the barrier stops it, or until it arrives after a repair.
    fn path_to_barrier(&self, arrow: &Arrow, start: &Step, end: Option<&Step>, y: f64) -> Vec<Point> {
        let from = self.point_of(start);
        let to_y = self.frame.rows[arrow.to];
        let (left, right) = self.lane_ends();
        let lanes_beyond = self.frame.rows.iter().filter(|row| (**row - y) * (to_y - **row) > 0.0).count();
        let x = from.x + (MIN_ARROW_WIDTH - BARRIER_SPACING * lanes_beyond as f64).max(BARRIER_GAP);
        let Some(end) = end else { return vec![from, point(x, y)] };
        let waiting_y = y - BARRIER_GAP * (to_y - from.y).signum();
        let tip = self.point_of(end);
        let tip = if arrow.end == End::Blocked { point(tip.x, y) } else { tip };
        let mut path = if from.x.is_finite() { vec![from, point(x, waiting_y)] } else { vec![point(left, waiting_y)] };
        if tip.x.is_finite() {
            let turn_x = (tip.x - BARRIER_GAP).max(path[path.len() - 1].x);
            path.extend([point(turn_x, waiting_y), tip]);
        } else {
            path.push(point(right, waiting_y));
        }
        path
    }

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
        let ends_in_cross = arrow.end == End::Lost && end.is_none() && tip.y != self.frame.rows[arrow.to];
        match arrow.end {
            _ if end.is_some_and(|end| end.column >= self.columns.end) => {}
            End::Blocked => marker.draw(&mut drawing, tip),
            End::Lost if ends_in_cross => marker.draw(&mut drawing, tip),
            End::Lost => {}
            end => markers::head(&mut drawing, before, tip, arrow.ink, end == End::InFlight),
        }
        drawing.shapes.iter_mut().for_each(|shape| shape.style.faint = arrow.is_faded);
        self.strip.drawing.append(drawing);
        let legend_entries = [
            (arrow.end == End::InFlight, Marker::InFlight),
            (arrow.is_faded && arrow.end != End::Lost, Marker::NotNeeded),
            (arrow.ink == Ink::Alarm, Marker::Rejection),
            (ends_in_cross, Marker::Lost),
            (arrow.end == End::Blocked, Marker::Blocked),
            (marker == Marker::Reply, Marker::Reply),
            (path.len() > 2 && !arrow.is_faded && arrow.arrival().is_some(), Marker::Late),
        ];
        self.strip.markers.extend(legend_entries.into_iter().filter_map(|(is_used, marker)| is_used.then_some(marker)));
    }

    /// Draws the box or the marker of a step.
    fn draw_step(&mut self, step: &Step) {
        if !self.columns.contains(&step.column) {
            return;
        }
        let at = self.point_of(step);
        let width = self.plan.box_width(step);
        // An event with a result is located at that result, and not at the messages that follow.
        let is_result = |other: &Step| other.kind == StepKind::Note(NoteKind::Result) && other.last_event == step.event;
        let follows = |other: &Step| is_result(other) && other.column == step.column && other.x < step.x;
        if !self.plan.steps.iter().any(follows) {
            self.strip.events.push((step.event, at));
        }
        let middle = point(at.x + MARKER_WIDTH / 2.0, at.y);
        match &step.kind {
            StepKind::Receive(_) => {}
            StepKind::Send(arrows) => {
                let arrow = &self.plan.exchange.arrows[arrows[0]];
                if arrow.after_timeout {
                    self.draw_marker(Marker::Timeout, point(at.x - width - MARKER_WIDTH / 2.0, at.y));
                }
                self.draw_text_box(step, at.x - width, Stroke::solid(arrow.ink, THIN_BORDER));
            }
            StepKind::Note(NoteKind::Crash) => self.draw_marker(Marker::Crash, middle),
            StepKind::Note(NoteKind::Restart) => self.draw_marker(Marker::Restart, middle),
            StepKind::Note(NoteKind::Folded) => {
                self.frame.rows.iter().for_each(|y| self.draw_marker(Marker::Folded, point(middle.x, *y)));
            }
            StepKind::Note(NoteKind::Network) => {
                let top = self.frame.area.y + line_height(self.plan.font) + 4.0;
                self.strip.drawing.line(point(middle.x, top), point(middle.x, self.frame.area.bottom()), FAULT);
            }
            StepKind::Note(NoteKind::Violation | NoteKind::Fault) => {
                self.draw_text_box(step, at.x, Stroke::solid(Ink::Alarm, THICK_BORDER))
            }
            StepKind::Note(NoteKind::Result) => self.draw_text_box(step, at.x, Stroke::solid(Ink::Text, THICK_BORDER)),
            StepKind::Note(NoteKind::TooFew | NoteKind::Stall) => {
                self.draw_text_box(step, at.x, Stroke::solid(Ink::Alarm, THIN_BORDER))
            }
            StepKind::Note(NoteKind::Omitted) => {
                self.draw_text_box(step, at.x, markers::OMITTED);
                self.strip.markers.insert(Marker::Omitted);
            }
            StepKind::Note(NoteKind::Quorum | NoteKind::Rule | NoteKind::Request) => {
                self.draw_text_box(step, at.x, Stroke::solid(Ink::Text, THIN_BORDER))
            }
        }
        if step.has_quorum {
            self.strip.markers.insert(Marker::Quorum);
        }
    }

    fn draw_text_box(&mut self, step: &Step, left: f64, border: Stroke) {
        let font = self.plan.font;
        let width = self.plan.box_width(step);
        if step.lines.is_empty() {
            return;
        }
        let height = line_height(font) * step.lines.len() as f64 + 2.0 * BOX_VERTICAL_PADDING;
        let area = Rect::around(point(left + width / 2.0, self.frame.rows[step.lane]), width, height);
        self.strip.drawing.add(Form::Box(area, BOX_RADIUS), Style::outlined(border));
        for (line, (words, bold)) in step.lines.iter().enumerate() {
            let at = point(area.middle().x, area.y + BOX_VERTICAL_PADDING + line_height(font) * (line as f64 + 0.5));
            let ink = if border.ink == Ink::Alarm { Ink::Alarm } else { Ink::Text };
            self.strip.drawing.write(Text::new(words, at, Align::Middle, Font(font.0, *bold)), ink);
        }
    }
}
