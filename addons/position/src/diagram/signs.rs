//! Draws the symbols and the legend of a broadcast space–time diagram. The symbols differ in shape, so they can be told
//! apart without colour.

use consensus_figures::drawing::{Align, Drawing, Form, Ink, Stroke, Style, Text};
use consensus_figures::spacetime::markers::{self, Marker};
use consensus_views::geometry::{Point, Rect, point};
use consensus_views::text::SMALL;
use std::collections::BTreeSet;

/// The radius of the ring that highlights an event.
pub(crate) const RING_RADIUS: f64 = 11.0;
const LEGEND_LINE_HEIGHT: f64 = 26.0;
/// The gap between a symbol in the legend and its label.
const LABEL_GAP: f64 = 5.0;
/// The gap between two entries of the legend.
const ENTRY_GAP: f64 = 14.0;

/// A symbol in the diagram. The legend lists the symbols in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Sign {
    Send,
    Receive,
    HeldBack,
    Deliver,
    Crash,
    /// The arrow of a message that arrives before it is sent.
    Backwards,
    /// A ring around an event that violates a delivery order.
    Violation,
    /// A ring around an event that makes the diagram impossible.
    Impossible,
}

impl Sign {
    /// Draws the symbol centred on `at`. For a band or an arrow, draws the short sample that the legend shows.
    pub(crate) fn draw(self, drawing: &mut Drawing, at: Point, ink: Ink) {
        let offset = |(x, y): (f64, f64)| point(at.x + x, at.y + y);
        match self {
            Sign::Send => drawing.add(Form::Circle(at, 4.5), Style::filled(ink)),
            Sign::Receive => drawing.add(Form::Box(Rect::around(at, 9.0, 9.0), 0.0), Style::hollow(ink, 1.8)),
            Sign::HeldBack => draw_band(drawing, Rect::around(at, 2.0 * RING_RADIUS, 10.0), ink),
            Sign::Deliver => {
                let diamond = [(0.0, -6.5), (6.5, 0.0), (0.0, 6.5), (-6.5, 0.0)].map(offset).to_vec();
                drawing.add(Form::Polygon(diamond), Style::tinted(ink, Stroke::solid(ink, 1.8)));
            }
            Sign::Crash => Marker::Crash.draw(drawing, at),
            Sign::Backwards => {
                let (from, to) = (offset((RING_RADIUS, 0.0)), offset((-RING_RADIUS, 0.0)));
                drawing.line(from, to, Stroke::dashed(ink, 1.4));
                markers::head(drawing, from, to, ink, false);
            }
            Sign::Violation | Sign::Impossible => {
                drawing.add(Form::Circle(at, RING_RADIUS), Style::stroked(markers::VIOLATION))
            }
        }
    }

    fn label(self) -> &'static str {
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
        if matches!(self, Sign::Send | Sign::Receive | Sign::Deliver | Sign::Crash) { 7.0 } else { RING_RADIUS + 1.0 }
    }
}

/// Draws the band that marks the interval in which a process holds a message back.
pub(crate) fn draw_band(drawing: &mut Drawing, area: Rect, ink: Ink) {
    drawing.add(Form::Box(area, 2.0), Style::tinted(ink, Stroke::dotted(ink, 1.0)));
}

/// Draws the legend from its top left `corner`, wrapping at `right`. Returns its bottom right corner.
pub(crate) fn draw_legend(drawing: &mut Drawing, signs: &BTreeSet<Sign>, corner: Point, right: f64) -> Point {
    let mut next = point(corner.x, corner.y + LEGEND_LINE_HEIGHT / 2.0);
    let mut end = corner;
    for sign in signs {
        let indent = 2.0 * sign.half_width() + LABEL_GAP;
        let width = indent + f64::from(SMALL.width(sign.label()));
        if next.x > corner.x && next.x + width > right {
            next = point(corner.x, next.y + LEGEND_LINE_HEIGHT);
        }
        sign.draw(drawing, point(next.x + sign.half_width(), next.y), Ink::Soft);
        drawing.write(Text::new(sign.label(), point(next.x + indent, next.y), Align::Left, SMALL), Ink::Soft);
        end = point(end.x.max(next.x + width), next.y + LEGEND_LINE_HEIGHT / 2.0);
        next.x += width + ENTRY_GAP;
    }
    end
}
