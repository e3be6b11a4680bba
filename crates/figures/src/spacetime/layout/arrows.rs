//! Draws the message arrows of a space–time diagram, in which each node is a horizontal line. The arrow of an
//! undelivered message ends at the partition that blocks it, or just short of its receiver's line.
//!
//! A message's [`Weight`] determines how much of it is drawn. One outside the narration (`Untold`) is only a thin line.
//! A `Faint` one may have a head, and labels may cover it. All others reserve space that labels avoid.

use super::{Frame, Label, LayoutBuilder};
use crate::drawing::{Drawing, Form, Stroke, Style};
use crate::spacetime::content::{Message, Weight};
use crate::spacetime::markers::{self, HEAD, Marker};
use consensus_narration::beats::twins::Twin;
use consensus_simulation::simulation::MessageStatus;
use consensus_views::geometry::{Point, Rect, point};

/// The width in pixels of a stub: a short arrow that shows only the departure or only the arrival of a message.
const STUB_WIDTH: f64 = 16.0;
/// The gap between the loose end of an arrow and a node's line, as a fraction of the distance between two lines.
const LOOSE_END_GAP: f64 = 0.3;
/// With more arrows than this, the faint ones get no heads, which would be indistinguishable.
const MAX_ARROWS_WITH_HEADS: usize = 400;
/// How far along an arrow the square is drawn that marks a message from a Byzantine node's second twin. At 0.5, it
/// would often lie on a third node's line.
const TWIN_MARKER_FRACTION: f64 = 0.42;
/// The gap in pixels between an arrow's tip and its event, which keeps the head clear of a thick line.
const TIP_GAP: f64 = 2.0;
/// The larger gap for an event that has a marker.
const TIP_GAP_AT_MARKER: f64 = 6.5;
/// The side of the square around an arrowhead that labels must not cover.
const HEAD_BOX_SIZE: f64 = 7.0;

/// An arrow. Its marker determines how its ends are drawn.
struct Arrow<'a> {
    message: &'a Message,
    from: Point,
    to: Point,
    marker: Marker,
}

impl Arrow<'_> {
    /// Returns the point that lies `length` pixels before the end, or the start if the arrow is shorter than that.
    fn before_end(&self, length: f64) -> Point {
        self.to.towards(self.from, (length / self.from.distance(self.to).max(1.0)).min(1.0))
    }
}

impl Frame<'_> {
    /// Returns the arrows of a message: usually one, or two stubs if a single arrow would be too long.
    fn arrows<'a>(&self, message: &'a Message, events: &std::ops::Range<u32>) -> [Option<Arrow<'a>>; 2] {
        let record = message.record;
        let arrow = |from, to, marker| Some(Arrow { message, from, to, marker });
        let from = self.at(record.sent, record.from);
        let y = self.y(record.to);
        let gap = (y - from.y).signum() * self.row_spacing * LOOSE_END_GAP;
        let is_sent_here = record.sent >= events.start;
        let departure_stub =
            |marker| if is_sent_here { arrow(from, point(from.x + STUB_WIDTH, y - gap), marker) } else { None };
        if message.is_blocked()
            && let Some(barrier) = message.barrier
        {
            if !is_sent_here {
                return [None, None];
            }
            let x = self.coordinates(barrier.since.max(record.sent)).acts + STUB_WIDTH;
            let tip = point(x, barrier.height(self.rows, from.y, y));
            return [arrow(from, tip, Marker::Blocked), None];
        }

        let x = match record.status {
            MessageStatus::LostAtOnce => return [departure_stub(Marker::Lost), None],
            MessageStatus::InFlight => return [departure_stub(Marker::InFlight), None],
            _ => self.coordinates(record.ended).arrives,
        };
        let is_drawn_whole = is_sent_here && x - from.x <= self.max_arrow_width;
        match record.status {
            MessageStatus::Lost if is_drawn_whole => [arrow(from, point(x, y - gap), Marker::Lost), None],
            MessageStatus::Lost => [departure_stub(Marker::Lost), None],
            _ if is_drawn_whole => {
                [arrow(from, point(x, y), if message.kind.reply { Marker::Reply } else { Marker::Message }), None]
            }
            _ => [
                departure_stub(Marker::InFlight),
                arrow(point(x - STUB_WIDTH, from.y + gap), point(x, y), Marker::Earlier),
            ],
        }
    }

    /// Returns the part of a line that lies within the area.
    fn clipped(&self, from: Point, to: Point) -> Option<(Point, Point)> {
        let (left, right) = (self.area.x, self.area.right());
        let is_visible = to.x >= left && from.x <= right;
        if !is_visible {
            return None;
        }
        let point_at = |x: f64| point(x, from.y + (to.y - from.y) * (x - from.x) / (to.x - from.x));
        let start = if from.x < left { point_at(left) } else { from };
        let end = if to.x > right { point_at(right) } else { to };
        Some((start, end))
    }
}

/// Returns the marker whose dash pattern is used for an arrow that ends in `end`.
fn line_style(message: &Message, end: Marker) -> Marker {
    match end {
        Marker::Lost | Marker::Blocked => end,
        _ if message.kind.reply => Marker::Reply,
        _ => Marker::Message,
    }
}

/// Returns the stroke width of a message's arrow, which scales with the font size.
fn stroke_width(message: &Message, font_size: f64) -> f64 {
    match message.weight {
        Weight::Strong => font_size / 5.5,
        Weight::Untold => font_size / 20.0,
        Weight::Faint if message.repeats => font_size / 20.0,
        _ => font_size / 10.0,
    }
}

impl LayoutBuilder<'_> {
    /// Draws all visible arrows, and records their symbols for the legend and the space that labels should avoid.
    pub(super) fn draw_messages(&mut self) {
        let Self { frame, content, .. } = *self;
        let all = content.messages.iter().flat_map(|message| frame.arrows(message, &content.events)).flatten();
        let mut arrows: Vec<Arrow<'_>> = all.filter(|arrow| frame.clipped(arrow.from, arrow.to).is_some()).collect();
        // Sort by style, because the canvas paints consecutive lines of one style in a single call.
        arrows.sort_by_key(|arrow| (arrow.message.weight, arrow.message.kind.reply, arrow.marker));
        let with_heads = arrows.len() <= MAX_ARROWS_WITH_HEADS;
        // So far, only the markers of events have reserved space.
        let marker_count = self.space.taken.len();
        let mut heads = Vec::new();
        for arrow in arrows {
            let Arrow { message, from, to, marker } = arrow;
            let at_marker = self.space.taken[..marker_count].iter().any(|area| area.meets(Rect::around(to, 1.0, 1.0)));
            let tip_gap = match marker {
                Marker::Lost | Marker::Blocked | Marker::InFlight => 0.0,
                _ if at_marker => TIP_GAP_AT_MARKER,
                _ => TIP_GAP,
            };
            let tip = arrow.before_end(tip_gap);

            let ink = message.ink();
            let faint = message.weight <= Weight::Faint;
            let Some((start, end)) = frame.clipped(from, tip) else { continue };
            let dashes = line_style(message, marker).dashes();
            let stroke = Stroke { ink, width: stroke_width(message, f64::from(frame.font.0)), dashes };
            self.arrows.add(Form::Line(start, end), Style { faint, ..Style::stroked(stroke) });

            self.add_to_legend(message, marker);
            if message.weight == Weight::Untold {
                continue;
            }
            if !faint {
                self.space.arrows.push((start, end));
            }
            if faint && (!with_heads || message.repeats) {
                continue;
            }
            heads.extend(self.draw_arrow_symbols(&arrow, (start, end), tip_gap));
        }
        self.space.taken.extend(heads);
    }

    /// Draws the head and the other symbols of an arrow that is visible from `start` to `end`. Returns the area of the
    /// head if labels must avoid it.
    fn draw_arrow_symbols(&mut self, arrow: &Arrow<'_>, (start, end): (Point, Point), tip_gap: f64) -> Option<Rect> {
        let Arrow { message, from, marker, .. } = *arrow;
        let ink = message.ink();
        let faint = message.weight <= Weight::Faint;
        let mut symbols = Drawing::default();
        if message.twin == Some(Twin::Second) {
            Marker::SecondTwin.draw(&mut symbols, start.towards(end, TWIN_MARKER_FRACTION));
            self.layout.markers.insert(Marker::SecondTwin);
        }
        if marker == Marker::Earlier && self.frame.shows(from.x) {
            markers::tail(&mut symbols, from, ink);
            if !faint {
                self.arrivals.push(Label::on_arrival(message));
            }
        }

        let tip = arrow.before_end(tip_gap);
        let mut head_area = None;
        match marker {
            _ if !self.frame.shows(tip.x) => {}
            Marker::Lost | Marker::Blocked if faint => marker.draw(&mut symbols, tip),
            Marker::Lost | Marker::Blocked => _ = self.try_draw_marker(marker, tip),
            _ => {
                markers::head(&mut symbols, from, tip, ink, marker == Marker::InFlight);
                if !faint {
                    let centre = arrow.before_end(tip_gap + HEAD / 2.0);
                    head_area = Some(Rect::around(centre, HEAD_BOX_SIZE, HEAD_BOX_SIZE));
                }
            }
        }
        symbols.shapes.iter_mut().for_each(|shape| shape.style.faint = faint);
        self.ends.append(symbols);
        head_area
    }

    /// Records the symbols that explain the arrow of a message: its end (`marker`), its line style and its colour.
    fn add_to_legend(&mut self, message: &Message, marker: Marker) {
        let legend = &mut self.layout.markers;
        if message.weight == Weight::Untold {
            legend.insert(Marker::Untold);
            return;
        }
        legend.extend([marker, line_style(message, marker)]);
        // Only the web page's diagram folds labels away, so only there must the legend explain the colours.
        if self.frame.folds {
            legend.extend(Marker::of_ink(message.ink()));
            if message.weight == Weight::Faint && message.repeats {
                legend.insert(Marker::Repeated);
            }
        }
    }
}
