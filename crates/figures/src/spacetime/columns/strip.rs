//! Draws a *strip*: a range of columns of a space–time diagram with one column per round of messages. The web page
//! draws the visible columns, and a printed figure may stack several strips.
//!
//! Each node has a horizontal line, its *lane*. The [`Plan`] has already assigned each *step* (a send, an arrival or a
//! note) to a column and an offset. Lengths are in pixels.

mod arrows;

use super::exchange::{Lane, NoteKind};
use super::plan::{MARKER_WIDTH, Plan, Step, StepKind};
use crate::drawing::{Align, Drawing, Form, Ink, Stroke, Style, Text, line_height};
use crate::spacetime::content::{Span, State};
use crate::spacetime::markers::{self, CUT, DOWN, FAULT, LEADS, Marker};
use consensus_views::geometry::{Point, Rect, point};
use consensus_views::text::Font;
use std::collections::BTreeSet;
use std::ops::Range;

/// The maximum width that is added to a column to fill the strip.
const MAX_EXTRA_WIDTH: f64 = 110.0;
/// How far the outline of a narrated column extends above its heading.
const OUTLINE_OVERHANG: f64 = 3.0;
const OUTLINE_RADIUS: f64 = 6.0;
/// The gap between the heading of a network change and its vertical line.
const FAULT_LINE_GAP: f64 = 4.0;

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
    pub(crate) fn draw(&self, columns: Range<usize>, frame: &Frame<'_>) -> Strip {
        let edges = self.column_edges(columns.clone(), frame);
        let mut painter = StripPainter { plan: self, frame, columns, edges, strip: Strip::default() };
        painter.draw_headings();
        painter.outline_narrated_columns();
        (0..frame.rows.len()).for_each(|lane| painter.draw_lane(lane));
        painter.draw_partitions();
        painter.draw_arrows();
        self.steps.iter().for_each(|step| painter.draw_step(step));
        Strip { edges: painter.edges, ..painter.strip }
    }

    /// Returns the left edge of each column and the right edge of the last one. The columns with messages share the
    /// frame's spare width equally, up to a limit.
    fn column_edges(&self, columns: Range<usize>, frame: &Frame<'_>) -> Vec<f64> {
        let visible = &self.columns[columns.clone()];
        let spare_width = (frame.area.width - self.width(columns)).max(0.0);
        let round_count = visible.iter().filter(|column| column.round.is_some()).count() as f64;
        let extra_per_round = (spare_width / round_count.max(1.0)).min(MAX_EXTRA_WIDTH);
        let unused_width = spare_width - extra_per_round * round_count;
        let indent = if frame.align == Align::Right { unused_width } else { 0.0 };

        let mut edge = frame.area.x + indent;
        let mut edges = vec![edge];
        for column in visible {
            edge += column.width;
            if column.round.is_some() {
                edge += extra_per_round;
            }
            edges.push(edge);
        }
        edges
    }
}

impl StripPainter<'_> {
    /// Converts an offset within a column to a coordinate. The result is infinite for a column outside the strip.
    fn absolute_x(&self, column: usize, offset: f64) -> f64 {
        if !self.columns.contains(&column) {
            return if column < self.columns.start { f64::NEG_INFINITY } else { f64::INFINITY };
        }
        let planned = &self.plan.columns[column];
        let index = column - self.columns.start;
        let extra_width = self.edges[index + 1] - self.edges[index] - planned.width + planned.slack;
        // The extra width lengthens the arrows, so it moves the arrivals and all later steps. A column without
        // arrivals centres its contents.
        let shift = match planned.arrival_x {
            None => extra_width / 2.0,
            Some(arrival_x) if offset >= arrival_x => extra_width,
            Some(_) => 0.0,
        };
        self.edges[index] + offset + shift
    }

    fn point_of(&self, step: &Step) -> Point {
        point(self.absolute_x(step.column, step.x), self.frame.rows[step.lane])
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
            for (line, text) in lines.filter(|(_, text)| !text.is_empty()) {
                let centre_x = (edges[0] + edges[1]) / 2.0;
                let centre_y = area.y + (line_height(font) + 1.0) * (line as f64 + 0.5);
                let is_bold = line == 0;
                let text = Text::new(text, point(centre_x, centre_y), Align::Middle, Font(font.0, is_bold));
                self.strip.drawing.write(text, Ink::Text);
            }
        }
    }

    fn outline_narrated_columns(&mut self) {
        let Self { plan, frame, .. } = *self;
        let arrows = plan.exchange.arrows.iter().zip(&plan.send_steps);
        let narrated = arrows.filter(|(arrow, _)| arrow.id.is_some_and(|id| frame.narrated.contains(&id)));
        let columns: BTreeSet<usize> = narrated.map(|(_, start)| plan.steps[*start].column).collect();
        for index in columns.range(self.columns.clone()).map(|column| column - self.columns.start) {
            let top = (frame.area.y - OUTLINE_OVERHANG).max(1.0);
            let area = Rect::from_edges(self.edges[index], top, self.edges[index + 1], frame.area.bottom());
            self.strip.drawing.add(Form::Box(area, OUTLINE_RADIUS), Style::stroked(Stroke::solid(Ink::Soft, 1.2)));
        }
    }

    /// Returns the left and right x coordinates of a span on a lane, or `None` if it lies outside the strip.
    fn extent(&self, span: &Span, lane: Lane) -> Option<(f64, f64)> {
        let events = &self.plan.exchange.events;
        let (left, right) = self.lane_ends();
        let from = if span.from < events.start {
            left
        } else {
            let first = self.plan.steps.iter().find(|step| step.lane == lane && step.last_event >= span.from)?;
            self.state_change_x(first).max(left)
        };
        let to = match span.to {
            Some(event) if event < events.end => self.state_change_x(self.span_end_step(lane, event)?).min(right),
            _ => right,
        };
        (from < to).then_some((from, to))
    }

    /// Returns the step that best represents the end of a span in `event`.
    fn span_end_step(&self, lane: Lane, event: u32) -> Option<&Step> {
        let mut past_steps = self.plan.steps.iter().filter(|step| step.event <= event);
        let mut on_lane = past_steps.clone().filter(|step| step.lane == lane);

        // A crash need not be the last step of its event, because the messages that it stops come after it.
        let crash = on_lane.clone().find(|step| step.event == event && step.kind == StepKind::Note(NoteKind::Crash));
        if crash.is_some() {
            return crash;
        }
        // A deposed leader may have no step in the diagram, so fall back to the last step of any lane.
        on_lane.next_back().or_else(|| past_steps.next_back())
    }

    /// Returns the x coordinate at which a step changes the style of its lane: the centre of its marker, if it has one.
    fn state_change_x(&self, step: &Step) -> f64 {
        match step.kind {
            StepKind::Note(NoteKind::Crash | NoteKind::Restart) => self.point_of(step).x + MARKER_WIDTH / 2.0,
            _ => self.point_of(step).x,
        }
    }

    /// Draws a lane, with the periods in which its node leads, is Byzantine or is down.
    fn draw_lane(&mut self, lane: Lane) {
        let y = self.frame.rows[lane];
        // The plain line is interrupted by each outage, and resumes after it.
        let (mut plain_start, right) = self.lane_ends();
        let plain = Stroke::solid(Ink::Soft, 1.0);
        for span in self.frame.spans {
            let (State::Leads(node) | State::Down(node) | State::Byzantine(node)) = span.state else { continue };
            let is_hidden_leadership = matches!(span.state, State::Leads(_)) && !self.plan.exchange.has_leaders;
            if node.index() != lane || is_hidden_leadership {
                continue;
            }
            let Some((from, to)) = self.extent(span, lane) else { continue };
            let (from, to) = (point(from, y), point(to, y));
            let drawing = &mut self.strip.drawing;
            let marker = match span.state {
                State::Down(_) => {
                    drawing.line(point(plain_start, y), from, plain);
                    drawing.line(from, to, DOWN);
                    plain_start = to.x;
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
            };
            self.strip.markers.insert(marker);
        }
        self.strip.drawing.line(point(plain_start, y), point(right, y), plain);
    }

    /// Draws the lines between the sides of each partition, for as long as it lasts.
    fn draw_partitions(&mut self) {
        let plan = self.plan;
        let (left, right) = self.lane_ends();
        let network_change_x = |event: u32| {
            let step =
                plan.steps.iter().find(|step| step.event == event && step.kind == StepKind::Note(NoteKind::Network));
            step.map_or(left, |step| (self.point_of(step).x + MARKER_WIDTH / 2.0).clamp(left, right))
        };
        let starts: Vec<f64> =
            plan.exchange.partitions.iter().map(|partition| network_change_x(partition.since)).chain([right]).collect();
        for (partition, ends) in plan.exchange.partitions.iter().zip(starts.windows(2)) {
            let (from, to) = (ends[0], ends[1]);
            if from >= to {
                continue;
            }
            for y in partition.borders(&self.frame.rows[..plan.exchange.clients]) {
                self.strip.drawing.line(point(from, y), point(to, y), CUT);
                self.strip.markers.insert(Marker::Partition);
            }
        }
    }

    /// Draws the box or the marker of a step.
    fn draw_step(&mut self, step: &Step) {
        if !self.columns.contains(&step.column) {
            return;
        }
        let at = self.point_of(step);
        let width = self.plan.box_width(step);

        // An event with a result is located at that result, and not at the messages that follow.
        if !self.follows_result(step) {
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
                let top = self.frame.area.y + line_height(self.plan.font) + FAULT_LINE_GAP;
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

    /// Returns whether a result of the step's event lies further left in the same column.
    fn follows_result(&self, step: &Step) -> bool {
        let mut results = self.plan.steps.iter().filter(|other| other.kind == StepKind::Note(NoteKind::Result));
        results.any(|result| result.last_event == step.event && result.column == step.column && result.x < step.x)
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
        for (line, (text, bold)) in step.lines.iter().enumerate() {
            let at = point(area.middle().x, area.y + BOX_VERTICAL_PADDING + line_height(font) * (line as f64 + 0.5));
            let ink = if border.ink == Ink::Alarm { Ink::Alarm } else { Ink::Text };
            self.strip.drawing.write(Text::new(text, at, Align::Middle, Font(font.0, *bold)), ink);
        }
    }
}
