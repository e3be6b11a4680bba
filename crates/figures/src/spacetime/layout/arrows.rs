//! The arrows of messages. One that does not arrive ends at the cut that stops it, or shortly before the line of its receiver.

use super::{Draft, Frame, Label};
use crate::drawing::{Drawing, Form, Stroke, Style};
use crate::spacetime::content::{Message, Weight};
use crate::spacetime::markers::{self, HEAD, Marker};
use consensus_engine::simulation::MessageStatus;
use consensus_stage::beats::faces::Face;
use consensus_stage::geometry::{Point, Rect, point};

/// The horizontal length of an arrow that shows only the beginning or the end of a message's way.
const SHORT: f64 = 16.0;
/// The most arrows that get heads. More could not be told apart.
const HEADS: usize = 400;
/// The place of a second face's square along its arrow. In the middle, it would often lie on the line of a third node.
const SQUARE: f64 = 0.42;

/// An arrow. Its marker determines how its ends are drawn.
struct Arrow<'a> {
    message: &'a Message,
    from: Point,
    to: Point,
    marker: Marker,
}

impl Frame<'_> {
    /// Returns the arrows of a message: one, or two if it takes too long.
    fn arrows<'a>(&self, message: &'a Message, events: &std::ops::Range<u32>) -> [Option<Arrow<'a>>; 2] {
        let record = message.record;
        let arrow = |from, to, marker| Some(Arrow { message, from, to, marker });
        let (from, y) = (self.at(record.sent, record.from), self.y(record.to));
        let gap = (y - from.y).signum() * self.lane * 0.3;
        let is_sent_here = record.sent >= events.start;
        let beginning = |marker| if is_sent_here { arrow(from, point(from.x + SHORT, y - gap), marker) } else { None };
        if let Some(barrier) = message.barrier.filter(|_| message.is_blocked()) {
            let x = self.place(barrier.since.max(record.sent)).acts + SHORT;
            let tip = point(x, barrier.height(self.rows, from.y, y));
            return [arrow(from, tip, Marker::Blocked).filter(|_| is_sent_here), None];
        }
        let x = match record.status {
            MessageStatus::LostAtOnce => return [beginning(Marker::Lost), None],
            MessageStatus::InFlight => return [beginning(Marker::InFlight), None],
            _ => self.place(record.ended).arrives,
        };
        let joined = is_sent_here && x - from.x <= self.longest;
        match record.status {
            MessageStatus::Lost if joined => [arrow(from, point(x, y - gap), Marker::Lost), None],
            MessageStatus::Lost => [beginning(Marker::Lost), None],
            _ if joined => {
                [arrow(from, point(x, y), if message.kind.reply { Marker::Reply } else { Marker::Message }), None]
            }
            _ => [beginning(Marker::InFlight), arrow(point(x - SHORT, from.y + gap), point(x, y), Marker::Earlier)],
        }
    }

    /// Returns the part of a line that lies within the area.
    fn clipped(&self, from: Point, to: Point) -> Option<(Point, Point)> {
        let (left, right) = (self.area.x, self.area.right());
        let at = |x: f64| point(x, from.y + (to.y - from.y) * (x - from.x) / (to.x - from.x));
        (to.x >= left && from.x <= right)
            .then(|| (if from.x < left { at(left) } else { from }, if to.x > right { at(right) } else { to }))
    }
}

impl Draft<'_> {
    pub(super) fn messages(&mut self) {
        let (frame, content) = (self.frame, self.content);
        let all = content.messages.iter().flat_map(|message| frame.arrows(message, &content.events)).flatten();
        let mut arrows: Vec<Arrow<'_>> = all.filter(|arrow| frame.clipped(arrow.from, arrow.to).is_some()).collect();
        // A canvas paints neighbours of one style in one stroke.
        arrows.sort_by_key(|arrow| (arrow.message.weight, arrow.message.kind.reply, arrow.marker));
        let (with_heads, markers) = (arrows.len() <= HEADS, self.space.taken.len());
        let mut heads = Vec::new();
        for Arrow { message, from, to, marker } in arrows {
            // The head stays clear of a thick line, and of a marker at its tip.
            let at_marker = self.space.taken[..markers].iter().any(|area| area.meets(Rect::around(to, 1.0, 1.0)));
            let short_by = match marker {
                Marker::Lost | Marker::Blocked | Marker::InFlight => 0.0,
                _ if at_marker => 6.5,
                _ => 2.0,
            };
            let back = |length: f64| to.towards(from, (length / from.distance(to).max(1.0)).min(1.0));
            let (tip, ink, faint) = (back(short_by), message.ink(), message.weight <= Weight::Faint);
            let untold = message.weight == Weight::Untold;
            let Some(line) = frame.clipped(from, tip) else { continue };
            let kind = if message.kind.reply { Marker::Reply } else { Marker::Message };
            let is_stopped = matches!(marker, Marker::Lost | Marker::Blocked);
            let dashes = if is_stopped { marker.dashes() } else { kind.dashes() };
            let thinness = match message.weight {
                Weight::Strong => 5.5,
                Weight::Untold => 20.0,
                Weight::Faint if message.repeats => 20.0,
                _ => 10.0,
            };
            let stroke = Stroke { ink, width: f64::from(frame.font.0) / thinness, dashes };
            self.arrows.add(Form::Line(line.0, line.1), Style { faint, ..Style::stroked(stroke) });
            if untold {
                self.layout.markers.insert(Marker::Untold);
                continue;
            }
            self.layout.markers.extend([marker, if is_stopped { marker } else { kind }]);
            if frame.folds {
                self.layout.markers.extend(Marker::of_ink(ink));
                self.layout.markers.extend((faint && message.repeats).then_some(Marker::Repeated));
            }
            self.space.arrows.extend((!faint).then_some(line));
            if faint && (!with_heads || message.repeats) {
                continue;
            }
            let mut ends = Drawing::default();
            if message.face == Some(Face::Second) {
                Marker::SecondFace.draw(&mut ends, line.0.towards(line.1, SQUARE));
                self.layout.markers.insert(Marker::SecondFace);
            }
            if marker == Marker::Earlier && frame.shows(from.x) {
                markers::tail(&mut ends, from, ink);
                self.arrivals.extend((!faint).then(|| Label::on_arrival(message)));
            }
            match marker {
                _ if !frame.shows(tip.x) => {}
                _ if is_stopped && faint => marker.draw(&mut ends, tip),
                _ if is_stopped => _ = self.marker(marker, tip),
                _ => {
                    markers::head(&mut ends, from, tip, ink, marker == Marker::InFlight);
                    heads.extend((!faint).then(|| Rect::around(back(short_by + HEAD / 2.0), 7.0, 7.0)));
                }
            }
            ends.shapes.iter_mut().for_each(|shape| shape.style.faint = faint);
            self.ends.append(ends);
        }
        self.space.taken.extend(heads);
    }
}
