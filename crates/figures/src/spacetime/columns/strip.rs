//! Draws some columns of a plan: the visible ones on the page, or one strip of a figure.

use super::exchange::{Arrow, End, Lane, NoteKind};
use super::plan::{FLIGHT, MARKER, Plan, Step, StepKind};
use crate::drawing::{Align, Drawing, Form, Ink, Stroke, Style, Text, line_height};
use crate::spacetime::content::{Span, State};
use crate::spacetime::markers::{self, CUT, DOWN, FAULT, LEADS, Marker};
use consensus_stage::geometry::{Point, Rect, point};
use consensus_stage::text::Font;
use std::collections::BTreeSet;
use std::ops::Range;

/// The most by which a column is stretched to fill a strip.
const STRETCH: f64 = 110.0;
/// The distance from its receiver's line at which an arrow ends that does not arrive.
const SHORT_BY: f64 = 12.0;

/// The greatest distance of a late message from its receiver's line, and the length of its way down to that line.
const BESIDE: f64 = 21.0;
const DESCENT: f64 = 10.0;
/// The distance between the ends of two arrows at a barrier, and that of a waiting message from the barrier.
const FAN: f64 = 7.0;
const CLEAR: f64 = 4.0;

/// Where a strip is drawn.
pub(crate) struct Frame<'a> {
    /// The ends of the lines, and of the borders of the columns. The headings stand at the top.
    pub area: Rect,
    /// The height of each node's line, and then that of the clients, if they have one.
    pub rows: &'a [f64],
    pub spans: &'a [Span],
    /// The side to which the columns keep if they do not fill the area.
    pub align: Align,
    /// The ids of the messages of which the present beat tells. Their columns get a frame.
    pub told: &'a [u32],
}

/// Some columns that are drawn.
#[derive(Default)]
pub(crate) struct Strip {
    pub drawing: Drawing,
    pub markers: BTreeSet<Marker>,
    /// The events of the strip in their order, with their coordinates.
    pub events: Vec<(u32, Point)>,
    /// The left edge of each column and the right edge of the last one.
    pub edges: Vec<f64>,
}

struct Draft<'a> {
    plan: &'a Plan,
    frame: &'a Frame<'a>,
    columns: Range<usize>,
    /// The left edge of each column and the right edge of the last one.
    edges: Vec<f64>,
    strip: Strip,
}

impl Plan {
    /// Draws `columns`.
    pub fn draw(&self, columns: Range<usize>, frame: &Frame<'_>) -> Strip {
        let own = &self.columns[columns.clone()];
        let spare = (frame.area.width - self.width(columns.clone())).max(0.0);
        let rounds = own.iter().filter(|column| column.round.is_some()).count() as f64;
        let stretch = (spare / rounds.max(1.0)).min(STRETCH);
        let mut edges = vec![frame.area.x + if frame.align == Align::Right { spare - stretch * rounds } else { 0.0 }];
        for column in own {
            edges.push(edges[edges.len() - 1] + column.width + if column.round.is_some() { stretch } else { 0.0 });
        }
        let mut draft = Draft { plan: self, frame, columns, edges, strip: Strip::default() };
        draft.headings();
        draft.told();
        (0..frame.rows.len()).for_each(|lane| draft.lane(lane));
        draft.divisions();
        draft.arrows();
        self.steps.iter().for_each(|step| draft.step(step));
        Strip { edges: draft.edges, ..draft.strip }
    }
}

impl Draft<'_> {
    /// Converts an offset within a column to a coordinate. The result is infinite for a column outside the strip.
    fn x(&self, column: usize, x: f64) -> f64 {
        if !self.columns.contains(&column) {
            return if column < self.columns.start { f64::NEG_INFINITY } else { f64::INFINITY };
        }
        let (own, index) = (&self.plan.columns[column], column - self.columns.start);
        let more = self.edges[index + 1] - self.edges[index] - own.width + own.slack;
        self.edges[index] + x + own.landing.map_or(more / 2.0, |landing| if x >= landing { more } else { 0.0 })
    }

    fn at(&self, step: &Step) -> Point {
        point(self.x(step.column, step.x), self.frame.rows[step.lane])
    }

    /// Returns the ends of the lines.
    fn ends(&self) -> (f64, f64) {
        let right =
            if self.frame.align == Align::Right { self.frame.area.right() } else { self.edges[self.edges.len() - 1] };
        (self.frame.area.x, right)
    }

    fn mark(&mut self, marker: Marker, at: Point) {
        marker.draw(&mut self.strip.drawing, at);
        self.strip.markers.insert(marker);
    }

    fn headings(&mut self) {
        let (area, font) = (self.frame.area, self.plan.font);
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

    fn told(&mut self) {
        let (plan, frame) = (self.plan, self.frame);
        let arrows = plan.exchange.arrows.iter().zip(&plan.starts);
        let told = arrows.filter(|(arrow, _)| arrow.id.is_some_and(|id| frame.told.contains(&id)));
        let columns: BTreeSet<usize> = told.map(|(_, start)| plan.steps[*start].column).collect();
        for index in columns.range(self.columns.clone()).map(|column| column - self.columns.start) {
            let top = (frame.area.y - 3.0).max(1.0);
            let area = Rect::from_edges(self.edges[index], top, self.edges[index + 1], frame.area.bottom());
            self.strip.drawing.add(Form::Box(area, 6.0), Style::stroked(Stroke::solid(Ink::Soft, 1.2)));
        }
    }

    /// Returns the ends of a span on a line, if it reaches into the strip.
    fn extent(&self, span: &Span, lane: Lane) -> Option<(f64, f64)> {
        let (events, (left, right)) = (&self.plan.exchange.events, self.ends());
        let own = || self.plan.steps.iter().filter(|step| step.lane == lane);
        let x = |step: &Step| match step.kind {
            StepKind::Note(NoteKind::Crash | NoteKind::Restart) => self.at(step).x + MARKER / 2.0,
            _ => self.at(step).x,
        };
        let begins = |step: &&Step| step.last_event >= span.from;
        let from = if span.from < events.start { left } else { x(own().find(begins)?) };
        let to = match span.to.filter(|to| *to < events.end) {
            Some(to) => {
                // The messages that a crash stops have their steps after its marker, in the same event.
                let crash = own().find(|step| step.event == to && step.kind == StepKind::Note(NoteKind::Crash));
                // The diagram may have no step of a node that ceases to lead.
                let is_past = |step: &&Step| step.event <= to;
                x(crash.or_else(|| own().rfind(is_past)).or_else(|| self.plan.steps.iter().rfind(is_past))?)
            }
            None => right,
        };
        Some((from.max(left), to.min(right))).filter(|(from, to)| from < to)
    }

    /// Draws a line, with the times in which its node leads, lies or is down.
    fn lane(&mut self, lane: Lane) {
        let (y, (mut left, right), plain) = (self.frame.rows[lane], self.ends(), Stroke::solid(Ink::Soft, 1.0));
        for span in self.frame.spans {
            let (State::Leads(node) | State::Down(node) | State::Lies(node)) = span.state else { continue };
            let is_shown =
                node.index() == lane && (self.plan.exchange.has_leaders || !matches!(span.state, State::Leads(_)));
            let Some((from, to)) = is_shown.then(|| self.extent(span, lane)).flatten() else { continue };
            let (drawing, from, to) = (&mut self.strip.drawing, point(from, y), point(to, y));
            self.strip.markers.insert(match span.state {
                State::Down(_) => {
                    drawing.line(point(left, y), from, plain);
                    drawing.line(from, to, DOWN);
                    left = to.x;
                    Marker::Down
                }
                State::Lies(_) => {
                    markers::rails(drawing, from, to);
                    Marker::Lies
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
    fn divisions(&mut self) {
        let (plan, (left, right)) = (self.plan, self.ends());
        let x = |event: u32| {
            let step =
                plan.steps.iter().find(|step| step.event == event && step.kind == StepKind::Note(NoteKind::Network));
            step.map_or(left, |step| (self.at(step).x + MARKER / 2.0).clamp(left, right))
        };
        let starts: Vec<f64> = plan.exchange.divisions.iter().map(|own| x(own.since)).chain([right]).collect();
        for (division, ends) in plan.exchange.divisions.iter().zip(starts.windows(2)).filter(|(_, x)| x[0] < x[1]) {
            for y in division.borders(&self.frame.rows[..plan.exchange.clients]) {
                self.strip.drawing.line(point(ends[0], y), point(ends[1], y), CUT);
                self.strip.markers.insert(Marker::Partition);
            }
        }
    }

    fn arrows(&mut self) {
        let (plan, arrows) = (self.plan, &self.plan.exchange.arrows);
        let mut ends = vec![None; arrows.len()];
        for step in &plan.steps {
            if let StepKind::Receive(arrow) = step.kind {
                ends[arrow] = Some(step);
            }
        }
        let mut order: Vec<usize> = (0..arrows.len()).collect();
        order.sort_by_key(|arrow| !arrows[*arrow].is_idle);
        for index in order {
            let (arrow, start) = (&arrows[index], &plan.steps[plan.starts[index]]);
            if start.column < self.columns.end && ends[index].unwrap_or(start).column >= self.columns.start {
                self.arrow(arrow, start, ends[index]);
            }
        }
    }

    /// Returns the corners of an arrow's path. A late arrow starts like the others, and then runs beside its receiver's
    /// line, past the steps that precede its arrival.
    fn way(&self, arrow: &Arrow, start: &Step, end: Option<&Step>) -> Vec<Point> {
        let (from, (left, right)) = (self.at(start), self.ends());
        let aim = point(self.x(start.column, start.x + FLIGHT), self.frame.rows[arrow.to]);
        let short_by = |length: f64| aim.towards(from, length / (aim.y - from.y).abs().max(length));
        if let Some(barrier) = arrow.barrier {
            let y = barrier.height(&self.frame.rows[..self.plan.exchange.clients], from.y, aim.y);
            return self.way_to_barrier(arrow, start, end, y);
        }
        let Some(end) = end else {
            return vec![from, if self.is_down(arrow.to, aim.x) { aim } else { short_by(SHORT_BY) }];
        };
        let is_between = |step: &Step| {
            let is_boxed = step.lane == end.lane && step.column == end.column && !step.lines.is_empty();
            is_boxed && start.x < step.x && step.x < end.x
        };
        let tip = self.at(end);
        if start.column == end.column && !self.plan.steps.iter().any(is_between) {
            return vec![from, tip];
        }
        let apart =
            self.frame.rows.iter().map(|y| (y - aim.y).abs()).filter(|apart| *apart > 0.0).fold(f64::MAX, f64::min);
        let beside = (apart * 0.42).min(BESIDE) + 2.0 * ((aim.y - from.y).abs() / apart - 1.0).min(2.0);
        // Late messages that are still needed run closer to the line than idle ones.
        let beside = if arrow.is_idle { beside } else { beside * 0.8 };
        let y = aim.y + beside * (from.y - aim.y).signum();
        let out = if from.x.is_finite() { vec![from, short_by(beside)] } else { vec![point(left, y)] };
        let turn = (tip.x - DESCENT).max(out[out.len() - 1].x);
        out.into_iter()
            .chain(if tip.x.is_finite() { vec![point(turn, y), tip] } else { vec![point(right, y)] })
            .collect()
    }

    /// Returns the corners of the path of an arrow that meets a barrier at the height `y`. It stays on its sender's side until
    /// the barrier stops it, or until it arrives after a repair.
    fn way_to_barrier(&self, arrow: &Arrow, start: &Step, end: Option<&Step>, y: f64) -> Vec<Point> {
        let (from, to, (left, right)) = (self.at(start), self.frame.rows[arrow.to], self.ends());
        let beyond = self.frame.rows.iter().filter(|row| (**row - y) * (to - **row) > 0.0).count();
        let x = from.x + (FLIGHT - FAN * beyond as f64).max(CLEAR);
        let Some(end) = end else { return vec![from, point(x, y)] };
        let (tip, beside) = (self.at(end), y - CLEAR * (to - from.y).signum());
        let tip = if arrow.end == End::Blocked { point(tip.x, y) } else { tip };
        let out = if from.x.is_finite() { vec![from, point(x, beside)] } else { vec![point(left, beside)] };
        let turn = point((tip.x - CLEAR).max(out[out.len() - 1].x), beside);
        out.into_iter().chain(if tip.x.is_finite() { vec![turn, tip] } else { vec![point(right, beside)] }).collect()
    }

    fn is_down(&self, lane: Lane, x: f64) -> bool {
        let own =
            self.frame.spans.iter().filter(|span| matches!(span.state, State::Down(node) if node.index() == lane));
        own.filter_map(|span| self.extent(span, lane)).any(|(from, to)| (from + MARKER..to).contains(&x))
    }

    fn arrow(&mut self, arrow: &Arrow, start: &Step, end: Option<&Step>) {
        let (way, mut drawing) = (self.way(arrow, start, end), Drawing::default());
        let [.., before, tip] = way[..] else { return };
        let marker = match arrow.end {
            End::Lost => Marker::Lost,
            End::Blocked => Marker::Blocked,
            _ if arrow.is_reply => Marker::Reply,
            _ => Marker::Message,
        };
        let stroke = Stroke { ink: arrow.ink, width: f64::from(self.plan.font.0) / 10.0, dashes: marker.dashes() };
        way.windows(2).for_each(|ends| drawing.line(ends[0], ends[1], stroke));
        let is_crossed = arrow.end == End::Lost && end.is_none() && tip.y != self.frame.rows[arrow.to];
        match arrow.end {
            _ if end.is_some_and(|end| end.column >= self.columns.end) => {}
            End::Blocked => marker.draw(&mut drawing, tip),
            End::Lost if is_crossed => marker.draw(&mut drawing, tip),
            End::Lost => {}
            end => markers::head(&mut drawing, before, tip, arrow.ink, end == End::InFlight),
        }
        drawing.shapes.iter_mut().for_each(|shape| shape.style.faint = arrow.is_idle);
        self.strip.drawing.append(drawing);
        let others = [
            (arrow.end == End::InFlight, Marker::InFlight),
            (arrow.is_idle && arrow.end != End::Lost, Marker::NotNeeded),
            (arrow.ink == Ink::Alarm, Marker::Refusal),
            (is_crossed, Marker::Lost),
            (arrow.end == End::Blocked, Marker::Blocked),
            (marker == Marker::Reply, Marker::Reply),
            (way.len() > 2 && !arrow.is_idle && arrow.arrival().is_some(), Marker::Late),
        ];
        self.strip.markers.extend(others.into_iter().filter_map(|(is_used, marker)| is_used.then_some(marker)));
    }

    /// Draws the box or the marker of a step.
    fn step(&mut self, step: &Step) {
        if !self.columns.contains(&step.column) {
            return;
        }
        let (at, width) = (self.at(step), self.plan.box_width(step));
        // An event with a result is located at that result, and not at the messages that follow.
        let is_result = |other: &Step| other.kind == StepKind::Note(NoteKind::Result) && other.last_event == step.event;
        let follows = |other: &Step| is_result(other) && other.column == step.column && other.x < step.x;
        if !self.plan.steps.iter().any(follows) {
            self.strip.events.push((step.event, at));
        }
        let middle = point(at.x + MARKER / 2.0, at.y);
        match &step.kind {
            StepKind::Receive(_) => {}
            StepKind::Send(arrows) => {
                let arrow = &self.plan.exchange.arrows[arrows[0]];
                if arrow.after_timeout {
                    self.mark(Marker::Timeout, point(at.x - width - MARKER / 2.0, at.y));
                }
                self.words(step, at.x - width, Stroke::solid(arrow.ink, 0.9));
            }
            StepKind::Note(NoteKind::Crash) => self.mark(Marker::Crash, middle),
            StepKind::Note(NoteKind::Restart) => self.mark(Marker::Restart, middle),
            StepKind::Note(NoteKind::Folded) => {
                self.frame.rows.iter().for_each(|y| self.mark(Marker::Folded, point(middle.x, *y)));
            }
            StepKind::Note(NoteKind::Network) => {
                let top = self.frame.area.y + line_height(self.plan.font) + 4.0;
                self.strip.drawing.line(point(middle.x, top), point(middle.x, self.frame.area.bottom()), FAULT);
            }
            StepKind::Note(NoteKind::Violation | NoteKind::Fault) => {
                self.words(step, at.x, Stroke::solid(Ink::Alarm, 1.6))
            }
            StepKind::Note(NoteKind::Result) => self.words(step, at.x, Stroke::solid(Ink::Text, 1.6)),
            StepKind::Note(NoteKind::TooFew | NoteKind::Stall) => {
                self.words(step, at.x, Stroke::solid(Ink::Alarm, 0.9))
            }
            StepKind::Note(NoteKind::Omitted) => {
                self.words(step, at.x, markers::OMITTED);
                self.strip.markers.insert(Marker::Omitted);
            }
            StepKind::Note(NoteKind::Quorum | NoteKind::Rule | NoteKind::Request) => {
                self.words(step, at.x, Stroke::solid(Ink::Text, 0.9))
            }
        }
        self.strip.markers.extend(step.has_quorum.then_some(Marker::Quorum));
    }

    fn words(&mut self, step: &Step, left: f64, border: Stroke) {
        let (font, width) = (self.plan.font, self.plan.box_width(step));
        if step.lines.is_empty() {
            return;
        }
        let height = line_height(font) * step.lines.len() as f64 + 5.0;
        let area = Rect::around(point(left + width / 2.0, self.frame.rows[step.lane]), width, height);
        self.strip.drawing.add(Form::Box(area, 5.0), Style::outlined(border));
        for (line, (words, bold)) in step.lines.iter().enumerate() {
            let at = point(area.middle().x, area.y + 2.5 + line_height(font) * (line as f64 + 0.5));
            let ink = if border.ink == Ink::Alarm { Ink::Alarm } else { Ink::Text };
            self.strip.drawing.write(Text::new(words, at, Align::Middle, Font(font.0, *bold)), ink);
        }
    }
}
