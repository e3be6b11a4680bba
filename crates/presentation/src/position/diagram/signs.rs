//! The signs of a diagram of broadcasts, and its key. Each sign has a shape of its own, so none depends on colour.

use consensus_figures::drawing::{Align, Drawing, Form, Ink, Stroke, Style, Text};
use consensus_figures::spacetime::markers::{self, Marker};
use consensus_stage::geometry::{Point, Rect, point};
use consensus_stage::text::SMALL;
use std::collections::BTreeSet;

/// The radius of the ring around an event at fault.
pub const RING: f64 = 11.0;
/// The height of a line of the key.
const KEY_LINE: f64 = 26.0;

/// A sign, in the order of the key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Sign {
    Send,
    Receive,
    HeldBack,
    Deliver,
    Crash,
    /// The arrow of a message that arrives before it is sent.
    Backwards,
    /// The rings around events at fault.
    Violation,
    Impossible,
}

impl Sign {
    /// Draws it around a point, in the ink of its message. A band or an arrow is drawn as in the key.
    pub fn draw(self, drawing: &mut Drawing, at: Point, ink: Ink) {
        let by = |(x, y): (f64, f64)| point(at.x + x, at.y + y);
        match self {
            Sign::Send => drawing.add(Form::Circle(at, 4.5), Style::filled(ink)),
            Sign::Receive => drawing.add(Form::Box(Rect::around(at, 9.0, 9.0), 0.0), Style::hollow(ink, 1.8)),
            Sign::HeldBack => band(drawing, Rect::around(at, 2.0 * RING, 10.0), ink),
            Sign::Deliver => {
                let diamond = [(0.0, -6.5), (6.5, 0.0), (0.0, 6.5), (-6.5, 0.0)].map(by).to_vec();
                drawing.add(Form::Polygon(diamond), Style::tinted(ink, Stroke::solid(ink, 1.8)));
            }
            Sign::Crash => Marker::Crash.draw(drawing, at),
            Sign::Backwards => {
                let (from, to) = (by((RING, 0.0)), by((-RING, 0.0)));
                drawing.line(from, to, Stroke::dashed(ink, 1.4));
                markers::head(drawing, from, to, ink, false);
            }
            Sign::Violation | Sign::Impossible => {
                drawing.add(Form::Circle(at, RING), Style::stroked(markers::VIOLATION))
            }
        }
    }

    fn meaning(self) -> &'static str {
        match self {
            Sign::Send => "send",
            Sign::Receive => "receive",
            Sign::HeldBack => "held back",
            Sign::Deliver => "deliver",
            Sign::Crash => "crash",
            Sign::Backwards => "arrives before it is sent",
            Sign::Violation => "shows a violation",
            Sign::Impossible => "cannot occur",
        }
    }

    fn half_width(self) -> f64 {
        if matches!(self, Sign::Send | Sign::Receive | Sign::Deliver | Sign::Crash) { 7.0 } else { RING + 1.0 }
    }
}

/// Draws the time for which a process holds a message back.
pub fn band(drawing: &mut Drawing, area: Rect, ink: Ink) {
    drawing.add(Form::Box(area, 2.0), Style::tinted(ink, Stroke::dotted(ink, 1.0)));
}

/// Draws the key in lines that begin at `corner`, and end before `right`. Returns its lower right corner.
pub fn key(drawing: &mut Drawing, signs: &BTreeSet<Sign>, corner: Point, right: f64) -> Point {
    let (mut next, mut end) = (point(corner.x, corner.y + KEY_LINE / 2.0), corner);
    for sign in signs {
        let indent = 2.0 * sign.half_width() + 5.0;
        let width = indent + f64::from(SMALL.width(sign.meaning()));
        if next.x > corner.x && next.x + width > right {
            next = point(corner.x, next.y + KEY_LINE);
        }
        sign.draw(drawing, point(next.x + sign.half_width(), next.y), Ink::Soft);
        drawing.write(Text::new(sign.meaning(), point(next.x + indent, next.y), Align::Left, SMALL), Ink::Soft);
        end = point(end.x.max(next.x + width), next.y + KEY_LINE / 2.0);
        next.x += width + 14.0;
    }
    end
}
