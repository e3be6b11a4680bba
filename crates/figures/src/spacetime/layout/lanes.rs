//! The nodes' lines, what lasts on them, the markers of events, and the headings above.

use super::{Draft, space};
use crate::drawing::{Align, Form, Ink, Stroke, Style, Text, line_height};
use crate::spacetime::content::{Mark, MarkKind, Span, State, Title};
use crate::spacetime::markers::{self, DOWN, FAULT, LEADS, Marker, VIOLATION};
use consensus_stage::geometry::{Rect, point};
use consensus_stage::text::Font;

/// The radius of a heading's number.
const NUMBER: f64 = 8.5;
/// The distance between two markers of one event.
const BESIDE: f64 = 12.0;
/// The distance of a break from the last event that it leaves out.
const BREAK: f64 = 12.0;

impl Draft<'_> {
    /// Returns the ends of a span within the area; `None` if it lies outside.
    fn ends(&self, span: &Span) -> Option<(f64, f64)> {
        let frame = self.frame;
        // A solid line would say that the node comes back.
        let open = if matches!(span.state, State::Down(_)) { frame.area.right() } else { frame.end };
        let left = self.change(span.from).max(frame.area.x);
        let right = span.to.map_or(open, |to| self.change(to)).min(frame.area.right());
        (left < right).then_some((left, right))
    }

    /// Returns the position at which a state changes in an event: at the break, if the event is among those left out.
    fn change(&self, event: u32) -> f64 {
        let (place, kinds) = (self.frame.place(event), self.content.marks.iter().filter(|mark| mark.event == event));
        match kinds.map(|mark| mark.kind).min() {
            Some(MarkKind::Folded) => place.arrives - BREAK,
            _ => place.acts,
        }
    }

    /// Draws the line of the present. It ends above the words of the brackets.
    pub(super) fn present(&mut self) {
        let Some(x) = self.frame.present else { return };
        let (top, end) = (point(x, self.frame.area.y), point(x, self.band().y - 4.0));
        self.back.line(top, end, Stroke::solid(Ink::Text, 2.0));
        self.back.add(Form::Circle(end, 4.0), Style::filled(Ink::Text));
        let line = Rect::from_edges(x - 1.0, top.y, x + 1.0, end.y);
        self.space.taken.extend([line, Rect::around(end, 8.0, 8.0)]);
    }

    /// Draws the times without a leader, the nodes' lines, and the times in which nodes lead or are down.
    pub(super) fn lanes(&mut self) {
        let (frame, area) = (self.frame, self.frame.area);
        let spans: Vec<_> = self.content.spans.iter().filter_map(|span| Some((span, self.ends(span)?))).collect();
        for (_, (left, right)) in spans.iter().filter(|(span, _)| matches!(span.state, State::Leaderless)) {
            let shade = Rect { x: *left, width: right - left, ..area };
            self.back.add(Form::Box(shade, 0.0), Style::filled(Ink::Shade));
            self.shaded.push(shade);
            self.layout.markers.insert(Marker::Leaderless);
        }
        for (node, y) in frame.rows.iter().copied().enumerate() {
            let (mut x, stroke) = (area.x, Stroke::solid(Ink::Soft, 1.0));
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
            if let State::Lies(liar) = span.state {
                markers::rails(&mut self.back, point(left, frame.y(liar)), point(right, frame.y(liar)));
                self.layout.markers.insert(Marker::Lies);
            }
            let State::Leads(node) = span.state else { continue };
            let y = frame.y(node);
            self.layout.markers.insert(Marker::Leads);
            if frame.far {
                self.block(span, Rect::around(point((left + right) / 2.0, y), right - left, self.block_height()));
            } else {
                self.back.line(point(left, y), point(right, y), LEADS);
            }
        }
    }

    fn block_height(&self) -> f64 {
        (self.frame.lane * 0.7).clamp(8.0, 48.0)
    }

    /// Draws the time of a leader as a block, with the lines of its words that fit.
    fn block(&mut self, span: &Span, block: Rect) {
        let (font, width) = (self.frame.font, block.width);
        let block = block.widened((2.0 - width).max(0.0) / 2.0);
        self.back.add(Form::Box(block, 6.0_f64.min(width / 2.0)), Style::filled(Ink::Soft));
        let height = line_height(font) + 2.0;
        let fits = |words: &&String| f64::from(Font(font.0, true).width(words)) + 20.0 <= width;
        let lines: Vec<_> = span.words.iter().take((self.block_height() / height) as usize).take_while(fits).collect();
        for (line, words) in lines.iter().enumerate() {
            let y = block.middle().y + height * (line as f64 - (lines.len() - 1) as f64 / 2.0);
            let text = Text::new(words, point(block.x + 10.0, y), Align::Left, Font(font.0, line == 0));
            if self.space.take(text.area) {
                self.front.write(text, Ink::Paper);
            }
        }
    }

    /// Draws the markers of events, and the lines of faults and violations.
    pub(super) fn marks(&mut self) {
        let (frame, area) = (self.frame, self.frame.area);
        let mut marks: Vec<&Mark> = self.content.marks.iter().collect();
        marks.sort_by_key(|mark| mark.kind);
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
                        self.marker(Marker::Folded, point(frame.place(mark.event).arrives - BREAK, *y));
                    }
                    continue;
                }
                MarkKind::Violation | MarkKind::Network | MarkKind::NodeFault => {
                    let violation = mark.kind == MarkKind::Violation;
                    let foot = if mark.kind == MarkKind::NodeFault { at } else { point(at.x, area.bottom()) };
                    let line = (point(at.x, area.y), foot);
                    // Faults that come together share a line.
                    if !self.space.guides.iter().any(|(_, end)| (end.x - at.x).abs() < 4.0 && end.y >= line.1.y) {
                        self.back.line(line.0, line.1, if violation { VIOLATION } else { FAULT });
                        self.space.guides.push(line);
                        self.layout.markers.insert(if violation { Marker::Violation } else { Marker::Fault });
                    }
                    continue;
                }
                MarkKind::Elected | MarkKind::Adoption | MarkKind::Remark | MarkKind::Scheduling => continue,
            };
            // A node that restarts delivers again what is on its disk. That marker stands beside the one of the restart.
            let restarts = |other: &Mark| other.kind == MarkKind::Restart && other.event == mark.event;
            let beside = point(at.x + BESIDE, at.y);
            let drawn = self.marker(marker, at)
                || marker == Marker::Delivery
                    && frame.shows(beside.x)
                    && self.content.marks.iter().any(restarts)
                    && self.marker(marker, beside);
            self.layout.left_out += usize::from(!drawn);
        }
    }

    /// Returns the middles of the lines of text that fit above the area, from the lowest one on.
    fn header_lines(&self) -> impl Iterator<Item = f64> + use<> {
        let (top, height) = (self.frame.area.y, line_height(self.frame.font) + 6.0);
        (0..(self.frame.header / height) as u32).map(move |line| top - height * (f64::from(line) + 0.5))
    }

    /// Draws the headings, each with a line down to its event.
    pub(super) fn headings(&mut self) {
        let frame = self.frame;
        for heading in &self.content.headings {
            let event = frame.at(heading.event, heading.node);
            if !frame.shows(event.x) {
                continue;
            }
            let mut places = Vec::new();
            let lines = if matches!(heading.title, Title::Aside(_)) { 1 } else { usize::MAX };
            for y in self.header_lines().take(lines) {
                match &heading.title {
                    Title::Number(number) => places.extend([0.0, 1.0, -1.0, 2.0, -2.0].map(|shift| {
                        let at = point(event.x + shift * (2.0 * NUMBER + 1.0), y);
                        let text = Text::new(&number.to_string(), at, Align::Middle, frame.font);
                        (Rect::around(at, 2.0 * NUMBER, 2.0 * NUMBER), text)
                    })),
                    Title::Name(name) | Title::Aside(name) => {
                        places.extend([(Align::Left, -2.0), (Align::Right, 2.0)].map(|(align, by)| {
                            let text = Text::new(name, point(event.x + by, y), align, Font(frame.font.0, true));
                            (text.area.widened(3.0), text)
                        }))
                    }
                }
            }
            let (left, right) = (event.x - 0.5, event.x + 0.5);
            let pole = |area: Rect| Rect::from_edges(left, area.bottom(), right, frame.area.y);
            let numbered = matches!(heading.title, Title::Number(_));
            let free = |(area, _): &(Rect, Text)| {
                frame.spans(*area) && self.space.is_free(*area) && (numbered || self.space.is_free(pole(*area)))
            };
            let Some((area, text)) = places.into_iter().find(free) else {
                self.layout.left_out += 1;
                continue;
            };
            self.space.taken.push(area);
            let (stroke, corner) = (Stroke::solid(Ink::Guide, 0.7), point(event.x, frame.area.y));
            if numbered {
                self.back.line(area.middle(), corner, stroke);
                self.front.add(Form::Circle(area.middle(), NUMBER - 0.5), Style::hollow(Ink::Text, 0.9));
            } else {
                self.back.line(point(event.x, area.bottom()), corner, stroke);
                self.space.taken.push(pole(area));
            }
            if !self.space.guides.iter().any(|(_, end)| (end.x - event.x).abs() < 1.0 && end.y >= event.y) {
                self.back.line(corner, event, stroke);
            }
            self.space.guides.push((corner, event));
            self.front.write(text, Ink::Text);
        }
    }

    /// Says how long there was no leader, and how long a node was down, where there is space.
    pub(super) fn span_words(&mut self) {
        let frame = self.frame;
        for span in &self.content.spans {
            let (Some((left, right)), Some(words)) = (self.ends(span), span.words.first()) else { continue };
            let (places, ink): (Vec<Text>, _) = match span.state {
                State::Leaderless => {
                    let at = |y| Text::new(words, point((left + right) / 2.0, y), Align::Middle, frame.font);
                    (self.header_lines().map(at).collect(), Ink::Alarm)
                }
                State::Down(node) => {
                    let at = point(left + 12.0, frame.y(node) - 4.0 - line_height(frame.font) / 2.0);
                    let text = Text::new(words, at, Align::Left, frame.font);
                    let fits = text.area.right() < right && frame.lane > 2.0 * line_height(frame.font);
                    (fits.then_some(text).into_iter().collect(), Ink::Soft)
                }
                State::Leads(_) | State::Lies(_) => continue,
            };
            let free = |text: &Text| {
                frame.spans(text.area)
                    && space::crossing(&self.space.arrows, text.area) == 0
                    && self.space.take(text.area.widened(4.0))
            };
            if let Some(text) = places.into_iter().find(free) {
                self.front.write(text, ink);
            }
        }
    }
}
