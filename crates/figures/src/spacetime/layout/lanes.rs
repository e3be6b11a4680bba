//! Draws the parts of a space–time diagram other than messages: each node's horizontal line (its *lane*), *spans*
//! (periods such as a leadership or an outage), event markers, and the headings above the diagram. Lengths are in
//! pixels.
//!
//! Shapes go into the layer behind the arrows (`back`) or in front of them (`front`). `space` records the occupied
//! areas (`taken`) and the vertical lines (`guides`), which later text avoids. `layout.markers` collects the legend.

use super::{LayoutBuilder, space};
use crate::drawing::{Align, Form, Ink, Stroke, Style, Text, line_height};
use crate::spacetime::content::{Mark, MarkKind, Span, State, Title};
use crate::spacetime::markers::{self, DOWN, FAULT, LEADS, Marker, VIOLATION};
use consensus_simulation::sorting::CompactSort;
use consensus_views::geometry::{Point, Rect, point};
use consensus_views::text::Font;

/// The radius of the circle around a numbered heading.
const NUMBER_RADIUS: f64 = 8.5;
/// The distance between two markers of one event.
const MARKER_SPACING: f64 = 12.0;
/// How far the break symbol, which replaces omitted events, lies to the left of the last of those events.
const BREAK_OFFSET: f64 = 12.0;

impl LayoutBuilder<'_> {
    /// Returns the left and right x coordinates of a span, clipped to the diagram, or `None` if it lies outside.
    fn span_extent(&self, span: &Span) -> Option<(f64, f64)> {
        let frame = self.frame;
        // Extend an ongoing outage to the edge, because a solid line after it would suggest a restart.
        let ongoing_end = if matches!(span.state, State::Down(_)) { frame.area.right() } else { frame.end };
        let left = self.state_change_x(span.from).max(frame.area.x);
        let right = span.to.map_or(ongoing_end, |to| self.state_change_x(to)).min(frame.area.right());
        (left < right).then_some((left, right))
    }

    /// Returns the x coordinate of a state change in `event`. If the event is omitted, that is at the break symbol.
    fn state_change_x(&self, event: u32) -> f64 {
        let coordinates = self.frame.coordinates(event);
        let marks = self.content.marks.iter().filter(|mark| mark.event == event);
        match marks.map(|mark| mark.kind).min() {
            Some(MarkKind::Folded) => coordinates.arrives - BREAK_OFFSET,
            _ => coordinates.acts,
        }
    }

    /// Draws the vertical line at the current playback time. It ends above the brackets at the bottom.
    pub(super) fn draw_playhead(&mut self) {
        let Some(x) = self.frame.present else { return };
        let (top, end) = (point(x, self.frame.area.y), point(x, self.bracket_band().y - 4.0));
        self.back.line(top, end, Stroke::solid(Ink::Text, 2.0));
        self.back.add(Form::Circle(end, 4.0), Style::filled(Ink::Text));
        let line = Rect::from_edges(x - 1.0, top.y, x + 1.0, end.y);
        self.space.taken.extend([line, Rect::around(end, 8.0, 8.0)]);
    }

    /// Draws the lanes, shades the periods without a leader, and shows when nodes are down, Byzantine or leading.
    pub(super) fn draw_lanes(&mut self) {
        let frame = self.frame;
        let area = frame.area;
        let spans: Vec<_> =
            self.content.spans.iter().filter_map(|span| Some((span, self.span_extent(span)?))).collect();
        for (_, (left, right)) in spans.iter().filter(|(span, _)| matches!(span.state, State::Leaderless)) {
            let shade = Rect { x: *left, width: right - left, ..area };
            self.back.add(Form::Box(shade, 0.0), Style::filled(Ink::Shade));
            self.shaded.push(shade);
            self.layout.markers.insert(Marker::Leaderless);
        }
        for (node, y) in frame.rows.iter().copied().enumerate() {
            let stroke = Stroke::solid(Ink::Soft, 1.0);
            let mut x = area.x;
            for (span, (left, right)) in &spans {
                if matches!(span.state, State::Down(down) if down.index() == node) {
                    self.back.line(point(x, y), point(*left, y), stroke);
                    self.back.line(point(*left, y), point(*right, y), DOWN);
                    self.layout.markers.insert(Marker::Down);
                    x = *right;
                }
            }
            self.back.line(point(x, y), point(area.right(), y), stroke);
        }
        for (span, (left, right)) in spans {
            if let State::Byzantine(node) = span.state {
                markers::rails(&mut self.back, point(left, frame.y(node)), point(right, frame.y(node)));
                self.layout.markers.insert(Marker::Byzantine);
            }
            let State::Leads(node) = span.state else { continue };
            let y = frame.y(node);
            self.layout.markers.insert(Marker::Leads);
            if frame.is_zoomed_out {
                self.draw_leader_block(
                    span,
                    Rect::around(point((left + right) / 2.0, y), right - left, self.block_height()),
                );
            } else {
                self.back.line(point(left, y), point(right, y), LEADS);
            }
        }
    }

    fn block_height(&self) -> f64 {
        (self.frame.row_spacing * 0.7).clamp(8.0, 48.0)
    }

    /// Draws a leadership in a zoomed-out diagram as a block, with as many lines of its label as fit.
    fn draw_leader_block(&mut self, span: &Span, block: Rect) {
        const MIN_WIDTH: f64 = 2.0;
        const CORNER_RADIUS: f64 = 6.0;
        const PADDING: f64 = 10.0;
        let font = self.frame.font;
        let width = block.width;
        let block = block.widened((MIN_WIDTH - width).max(0.0) / 2.0);
        self.back.add(Form::Box(block, CORNER_RADIUS.min(width / 2.0)), Style::filled(Ink::Soft));
        let height = line_height(font) + 2.0;
        let fits = |words: &&String| f64::from(Font(font.0, true).width(words)) + 2.0 * PADDING <= width;
        let lines: Vec<_> = span.words.iter().take((self.block_height() / height) as usize).take_while(fits).collect();
        for (line, words) in lines.iter().enumerate() {
            let y = block.middle().y + height * (line as f64 - (lines.len() - 1) as f64 / 2.0);
            let text = Text::new(words, point(block.x + PADDING, y), Align::Left, Font(font.0, line == 0));
            if self.space.take(text.area) {
                self.front.write(text, Ink::Paper);
            }
        }
    }

    /// Draws the markers of events, and the lines of faults and violations.
    pub(super) fn draw_marks(&mut self) {
        let frame = self.frame;
        let mut marks: Vec<&Mark> = self.content.marks.iter().collect();
        // Draw the most important kinds first, because a marker is omitted if its space is taken.
        marks.compact_sort_by_key(|mark| mark.kind);
        for mark in marks {
            let at = frame.at(mark.event, mark.node);
            if !frame.shows(at.x) {
                continue;
            }
            let marker = match mark.kind {
                MarkKind::Crash => Marker::Crash,
                MarkKind::Restart => Marker::Restart,
                MarkKind::Delivery => Marker::Delivery,
                MarkKind::Toss => Marker::Coin,
                MarkKind::Timeout => Marker::Timeout,
                MarkKind::Heartbeat => Marker::Heartbeat,
                MarkKind::Folded => {
                    for y in frame.rows {
                        self.try_draw_marker(
                            Marker::Folded,
                            point(frame.coordinates(mark.event).arrives - BREAK_OFFSET, *y),
                        );
                    }
                    continue;
                }
                MarkKind::Violation | MarkKind::Network | MarkKind::NodeFault => {
                    self.draw_fault_line(mark.kind, at);
                    continue;
                }
                MarkKind::Elected | MarkKind::Adoption | MarkKind::Remark | MarkKind::Scheduling => continue,
            };
            // A restarting node redelivers the entries on its disk. That marker goes next to the restart's marker.
            let restarts = |other: &Mark| other.kind == MarkKind::Restart && other.event == mark.event;
            let beside = point(at.x + MARKER_SPACING, at.y);
            let mut is_drawn = self.try_draw_marker(marker, at);
            if !is_drawn
                && marker == Marker::Delivery
                && frame.shows(beside.x)
                && self.content.marks.iter().any(restarts)
            {
                is_drawn = self.try_draw_marker(marker, beside);
            }
            if !is_drawn {
                self.layout.left_out += 1;
            }
        }
    }

    /// Draws the vertical line of a fault or violation. For a fault of one node, the line ends at that node's lane.
    fn draw_fault_line(&mut self, kind: MarkKind, at: Point) {
        /// Faults that are closer together than this share a line.
        const MIN_SPACING: f64 = 4.0;
        let top = point(at.x, self.frame.area.y);
        let bottom = if kind == MarkKind::NodeFault { at } else { point(at.x, self.frame.area.bottom()) };
        if self.space.guides.iter().any(|(_, end)| (end.x - at.x).abs() < MIN_SPACING && end.y >= bottom.y) {
            return;
        }
        let is_violation = kind == MarkKind::Violation;
        self.back.line(top, bottom, if is_violation { VIOLATION } else { FAULT });
        self.space.guides.push((top, bottom));
        self.layout.markers.insert(if is_violation { Marker::Violation } else { Marker::Fault });
    }

    /// Returns the y coordinates of the centres of the text lines that fit above the diagram, from the bottom up.
    fn header_lines(&self) -> impl Iterator<Item = f64> + use<> {
        let top = self.frame.area.y;
        let height = line_height(self.frame.font) + 6.0;
        (0..(self.frame.header / height) as u32).map(move |line| top - height * (f64::from(line) + 0.5))
    }

    /// Returns the possible placements of a heading above `x`, best first, each with the area that it occupies.
    fn heading_candidates(&self, title: &Title, x: f64) -> Vec<(Rect, Text)> {
        let font = self.frame.font;
        let max_lines = if matches!(title, Title::Aside(_)) { 1 } else { usize::MAX };
        let mut candidates = Vec::new();
        for y in self.header_lines().take(max_lines) {
            match title {
                Title::Number(number) => {
                    let diameter = 2.0 * NUMBER_RADIUS;
                    for shift in [0.0, 1.0, -1.0, 2.0, -2.0] {
                        let centre = point(x + shift * (diameter + 1.0), y);
                        let text = Text::new(&number.to_string(), centre, Align::Middle, font);
                        candidates.push((Rect::around(centre, diameter, diameter), text));
                    }
                }
                Title::Name(name) | Title::Aside(name) => {
                    for (align, offset) in [(Align::Left, -2.0), (Align::Right, 2.0)] {
                        let text = Text::new(name, point(x + offset, y), align, Font(font.0, true));
                        candidates.push((text.area.widened(3.0), text));
                    }
                }
            }
        }
        candidates
    }

    /// Draws the headings, each with a connector line down to its event.
    pub(super) fn draw_headings(&mut self) {
        let frame = self.frame;
        for heading in &self.content.headings {
            let event = frame.at(heading.event, heading.node);
            if !frame.shows(event.x) {
                continue;
            }
            let candidates = self.heading_candidates(&heading.title, event.x);
            let (left, right) = (event.x - 0.5, event.x + 0.5);
            let connector = |area: Rect| Rect::from_edges(left, area.bottom(), right, frame.area.y);
            let numbered = matches!(heading.title, Title::Number(_));
            let free = |(area, _): &(Rect, Text)| {
                frame.fits_horizontally(*area)
                    && self.space.is_free(*area)
                    && (numbered || self.space.is_free(connector(*area)))
            };
            let Some((area, text)) = candidates.into_iter().find(free) else {
                self.layout.left_out += 1;
                continue;
            };
            self.space.taken.push(area);
            let stroke = Stroke::solid(Ink::Guide, 0.7);
            let corner = point(event.x, frame.area.y);
            if numbered {
                self.back.line(area.middle(), corner, stroke);
                self.front.add(Form::Circle(area.middle(), NUMBER_RADIUS - 0.5), Style::hollow(Ink::Text, 0.9));
            } else {
                self.back.line(point(event.x, area.bottom()), corner, stroke);
                self.space.taken.push(connector(area));
            }
            if !self.space.guides.iter().any(|(_, end)| (end.x - event.x).abs() < 1.0 && end.y >= event.y) {
                self.back.line(corner, event, stroke);
            }
            self.space.guides.push((corner, event));
            self.front.write(text, Ink::Text);
        }
    }

    /// Labels the outages and the periods without a leader with their durations, where there is room.
    pub(super) fn draw_span_labels(&mut self) {
        let frame = self.frame;
        for span in &self.content.spans {
            let Some((left, right)) = self.span_extent(span) else { continue };
            let Some(words) = span.words.first() else { continue };
            let (candidates, ink): (Vec<Text>, _) = match span.state {
                State::Leaderless => {
                    let at = |y| Text::new(words, point((left + right) / 2.0, y), Align::Middle, frame.font);
                    (self.header_lines().map(at).collect(), Ink::Alarm)
                }
                State::Down(node) => {
                    let at = point(left + 12.0, frame.y(node) - 4.0 - line_height(frame.font) / 2.0);
                    let text = Text::new(words, at, Align::Left, frame.font);
                    let fits = text.area.right() < right && frame.row_spacing > 2.0 * line_height(frame.font);
                    if !fits {
                        continue;
                    }
                    (vec![text], Ink::Soft)
                }
                State::Leads(_) | State::Byzantine(_) => continue,
            };
            let try_reserve = |text: &Text| {
                frame.fits_horizontally(text.area)
                    && space::crossing(&self.space.arrows, text.area) == 0
                    && self.space.take(text.area.widened(4.0))
            };
            if let Some(text) = candidates.into_iter().find(try_reserve) {
                self.front.write(text, ink);
            }
        }
    }
}
