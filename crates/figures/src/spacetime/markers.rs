//! Draws the symbols (*markers*) of a space–time diagram, and the legend that explains them. Markers differ in shape or
//! line style, so that the diagram is readable without colour. Lengths are in pixels.

use super::words;
use crate::drawing::{Align, Drawing, Form, Ink, Stroke, Style, Text, line_height};
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::Problem;
use consensus_views::geometry::{Point, Rect, point};
use consensus_views::protocols::payload;
use consensus_views::text::Font;
use std::collections::BTreeSet;

/// The line of a node while it is down.
pub const DOWN: Stroke = Stroke { ink: Ink::Alarm, width: 1.6, dashes: &[1.6, 3.4] };
/// The vertical line at a fault or repair.
pub(crate) const FAULT: Stroke = Stroke { ink: Ink::Alarm, width: 1.1, dashes: &[9.0, 3.0, 2.0, 3.0] };
/// The border between the sides of a partition.
pub(crate) const CUT: Stroke = Stroke { ink: Ink::Alarm, width: 2.0, dashes: &[12.0, 3.0] };
/// The outline of the placeholder for omitted messages.
pub(crate) const OMITTED: Stroke = Stroke::dotted(Ink::Text, 1.2);
/// The vertical line at a safety violation.
pub const VIOLATION: Stroke = Stroke::solid(Ink::Alarm, 2.2);
/// The line of a node while it leads.
pub(crate) const LEADS: Stroke = Stroke::solid(Ink::Soft, 5.0);
/// The length of an arrow's head.
pub const HEAD: f64 = 8.0;
/// Half the height of the band of a causal past or future.
pub(crate) const BAND: f64 = 6.0;
/// The length of a line in the legend.
const SAMPLE_WIDTH: f64 = 24.0;
/// Half the width of an arrow's head.
const HEAD_HALF_WIDTH: f64 = 2.9;
/// Prevents a division by zero when both ends of an arrow coincide.
const MIN_ARROW_LENGTH: f64 = 0.1;
/// The distance between a Byzantine node's line and the thin lines beside it.
const RAIL_OFFSET: f64 = 4.5;
/// The sizes of the dot and square symbols.
const DOT_RADIUS: f64 = 2.8;
const SQUARE_SIZE: f64 = 5.5;
/// The thickness of an arrow in the legend.
const ARROW_LINE_WIDTH: f64 = 1.1;
/// The gaps in the legend: between rows, between entries, and between a sample and its label.
const LEGEND_ROW_GAP: f64 = 4.0;
const LEGEND_ENTRY_GAP: f64 = 10.0;
const LEGEND_LABEL_GAP: f64 = 5.0;

/// A symbol or line style of the diagram. The legend lists them in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Marker {
    /// The dot of an event with logical clocks. The next three show its causal relation to the selected event.
    Event,
    Past,
    Future,
    Concurrent,
    Message,
    Reply,
    /// The bent arrow of a message that arrives after its round.
    Late,
    /// The square on the arrow of a message from the second twin of a Byzantine node.
    SecondTwin,
    /// The colour of election messages. The next two are arrow colours as well.
    Election,
    Command,
    Rejection,
    Repeated,
    /// A message that the narration skips.
    Untold,
    /// A message that arrives after its receiver has a quorum.
    NotNeeded,
    /// The box with a quorum count.
    Quorum,
    Leads,
    /// The line of a Byzantine node.
    Byzantine,
    Heartbeat,
    Delivery,
    Coin,
    Leaderless,
    Timeout,
    Crash,
    Down,
    Restart,
    Fault,
    Partition,
    Violation,
    /// The break in a line where repetitions are omitted.
    Folded,
    /// The placeholder box for omitted messages.
    Omitted,
    Lost,
    /// The end of a message at a partition or a cut.
    Blocked,
    /// The arrival of a message that was sent too long ago for a continuous arrow.
    Earlier,
    InFlight,
}

impl Marker {
    /// Returns the marker that explains the colour of an arrow.
    pub(crate) fn of_ink(ink: Ink) -> Option<Marker> {
        match ink {
            Ink::Vote => Some(Marker::Election),
            Ink::Command(_) => Some(Marker::Command),
            Ink::Alarm => Some(Marker::Rejection),
            _ => None,
        }
    }

    /// Returns the marker's bounding box when it is centred on `at`.
    pub(crate) fn area(self, at: Point) -> Rect {
        match self {
            Marker::Heartbeat => Rect::around(at, 4.0, 10.0),
            Marker::Lost | Marker::Blocked => Rect::around(at, 7.0, 7.0),
            Marker::Timeout => Rect::around(at, 9.0, 11.0),
            _ => Rect::around(at, 11.0, 11.0),
        }
    }

    /// Returns the dash pattern for an arrow of this kind.
    pub(crate) fn dashes(self) -> &'static [f64] {
        match self {
            Marker::Reply => &[4.5, 2.5],
            Marker::Lost | Marker::Blocked => &[1.4, 2.6],
            _ => &[],
        }
    }

    /// Draws a point symbol centred on `at`. Does nothing for markers that are lines or areas.
    pub fn draw(self, drawing: &mut Drawing, at: Point) {
        let offset = |(x, y): (f64, f64)| point(at.x + x, at.y + y);
        let polygon = |corners: [(f64, f64); 4]| Form::Polygon(corners.map(offset).to_vec());
        match self {
            Marker::Crash | Marker::Lost => {
                let (arm, width) = if self == Marker::Crash { (5.0, 2.6) } else { (2.8, 1.5) };
                for slope in [arm, -arm] {
                    drawing.line(offset((-arm, -slope)), offset((arm, slope)), Stroke::solid(Ink::Alarm, width));
                }
            }
            Marker::Blocked => {
                drawing.add(Form::Box(Rect::around(at, SQUARE_SIZE, SQUARE_SIZE), 0.0), Style::filled(Ink::Alarm))
            }
            Marker::Event => drawing.add(Form::Circle(at, DOT_RADIUS), Style::filled(Ink::Text)),
            Marker::SecondTwin => {
                drawing.add(Form::Box(Rect::around(at, SQUARE_SIZE, SQUARE_SIZE), 0.0), Style::hollow(Ink::Text, 1.1))
            }
            Marker::Restart => drawing.add(Form::Circle(at, 4.5), Style::hollow(Ink::Text, 2.0)),
            Marker::Delivery => {
                drawing.add(polygon([(0.0, -5.0), (5.0, 0.0), (0.0, 5.0), (-5.0, 0.0)]), Style::hollow(Ink::Text, 1.5));
            }
            Marker::Coin => {
                drawing.add(Form::Circle(at, 5.0), Style::hollow(Ink::Text, 1.0));
                drawing.add(Form::Circle(at, DOT_RADIUS), Style::filled(Ink::Text));
            }
            Marker::Timeout => {
                let hourglass = polygon([(-4.0, -5.0), (4.0, -5.0), (-4.0, 5.0), (4.0, 5.0)]);
                drawing.add(hourglass, Style::hollow(Ink::Text, 1.2));
            }
            Marker::Heartbeat => drawing.line(offset((0.0, -5.5)), offset((0.0, 5.5)), Stroke::solid(Ink::Soft, 1.5)),
            Marker::Folded => {
                drawing.add(polygon([(-1.0, -5.0), (5.0, -5.0), (1.0, 5.0), (-5.0, 5.0)]), Style::filled(Ink::Paper));
                for x in [-1.0, 5.0] {
                    drawing.line(offset((x, -5.0)), offset((x - 4.0, 5.0)), Stroke::solid(Ink::Text, 1.2));
                }
            }
            _ => {}
        }
    }

    /// Draws the band of a causal past, which is solid, or of a causal future, which is hatched.
    pub(crate) fn draw_band(self, drawing: &mut Drawing, area: Rect) {
        match self {
            Marker::Past => drawing.add(Form::Box(area, 0.0), Style { faint: true, ..Style::filled(Ink::Soft) }),
            Marker::Future => {
                let stroke = Stroke::solid(Ink::Soft, 0.7);
                drawing.add(Form::Box(area, 0.0), Style::stroked(stroke));
                for x in (0..(area.width / BAND) as u32).map(|line| area.x + BAND * f64::from(line)) {
                    drawing.line(point(x, area.bottom()), point(x + BAND, area.y), stroke);
                }
            }
            _ => {}
        }
    }

    /// Draws the marker's sample for the legend, to the right of `from`. Returns the sample's width.
    fn draw_sample(self, drawing: &mut Drawing, from: Point) -> f64 {
        let [quarter, middle, to] = [0.25, 0.5, 1.0].map(|part| point(from.x + part * SAMPLE_WIDTH, from.y));
        match self {
            Marker::Message | Marker::Reply | Marker::Lost | Marker::Blocked | Marker::Earlier | Marker::InFlight => {
                drawing.line(from, to, Stroke { ink: Ink::Text, width: ARROW_LINE_WIDTH, dashes: self.dashes() });
                match self {
                    Marker::Lost | Marker::Blocked => self.draw(drawing, to),
                    _ => head(drawing, from, to, Ink::Text, self == Marker::InFlight),
                }
                if self == Marker::Earlier {
                    tail(drawing, point(from.x + 2.0, from.y), Ink::Text);
                }
            }
            Marker::Late => {
                let path = [point(from.x, from.y - 5.0), quarter, point(to.x - 6.0, from.y), point(to.x, from.y + 5.0)];
                path.windows(2)
                    .for_each(|ends| drawing.line(ends[0], ends[1], Stroke::solid(Ink::Text, ARROW_LINE_WIDTH)));
                head(drawing, path[2], path[3], Ink::Text, false);
            }
            Marker::Election => drawing.line(from, to, Stroke::solid(Ink::Vote, 2.0)),
            Marker::Rejection => {
                drawing.line(from, to, Stroke { ink: Ink::Alarm, width: 2.0, dashes: Marker::Reply.dashes() })
            }
            Marker::Command => {
                let segment_width = SAMPLE_WIDTH / 3.0;
                for colour in 0..3 {
                    let left = point(from.x + segment_width * f64::from(colour), from.y);
                    drawing.line(left, point(left.x + segment_width, left.y), Stroke::solid(Ink::Command(colour), 2.0));
                }
            }
            Marker::Quorum => {
                let middle = point(middle.x + 6.0, from.y);
                drawing.add(
                    Form::Box(Rect::around(middle, SAMPLE_WIDTH + 12.0, 14.0), 5.0),
                    Style::hollow(Ink::Text, 0.9),
                );
                drawing.write(Text::new("k of n", middle, Align::Middle, Font(11, false)), Ink::Text);
                return SAMPLE_WIDTH + 14.0;
            }
            Marker::Repeated | Marker::Untold | Marker::NotNeeded => {
                let style = Style::stroked(Stroke::solid(Ink::Text, 1.0));
                drawing.add(Form::Line(from, to), Style { faint: true, ..style });
            }
            Marker::Past | Marker::Future | Marker::Concurrent => {
                self.draw_band(drawing, Rect::around(middle, SAMPLE_WIDTH, 2.0 * BAND));
                drawing.line(from, to, Stroke::solid(Ink::Soft, 1.0));
                Marker::Event.draw(drawing, middle);
            }
            Marker::SecondTwin => {
                drawing.line(from, to, Stroke::solid(Ink::Text, ARROW_LINE_WIDTH));
                self.draw(drawing, middle);
            }
            Marker::Leads => drawing.line(from, to, LEADS),
            Marker::Byzantine => {
                drawing.line(from, to, Stroke::solid(Ink::Soft, 1.0));
                rails(drawing, from, to);
            }
            Marker::Down => drawing.line(from, to, DOWN),
            Marker::Partition => drawing.line(from, to, CUT),
            Marker::Omitted => {
                drawing.add(Form::Box(Rect::around(middle, SAMPLE_WIDTH, 13.0), 5.0), Style::outlined(OMITTED))
            }
            Marker::Fault => drawing.line(from, to, FAULT),
            Marker::Violation => drawing.line(from, to, VIOLATION),
            Marker::Leaderless => {
                drawing.add(Form::Box(Rect::around(middle, SAMPLE_WIDTH, 12.0), 0.0), Style::filled(Ink::Shade))
            }
            _ => {
                self.draw(drawing, quarter);
                return SAMPLE_WIDTH / 2.0;
            }
        }
        SAMPLE_WIDTH + 2.0
    }

    fn legend_label(self, protocol: &AnyProtocol) -> &'static str {
        match self {
            Marker::Event => "event",
            Marker::Past => "causal past",
            Marker::Future => "causal future",
            Marker::Concurrent => "concurrent",
            Marker::Message => "message",
            Marker::Reply => "reply",
            Marker::Late => "arrives later",
            Marker::SecondTwin => "from copy 2",
            Marker::Byzantine => "Byzantine",
            Marker::Election => "election",
            Marker::Command if protocol.problem == Problem::Replication => "carries a command",
            Marker::Command => "carries a value",
            Marker::Rejection => "refusal",
            Marker::Repeated => "same kind again",
            Marker::Untold => "not narrated",
            Marker::NotNeeded => "not needed",
            Marker::Quorum => "quorum, counting the node itself",
            Marker::Leads => protocol.leader_word(),
            Marker::Heartbeat => "heartbeat",
            Marker::Delivery => payload::delivers(protocol.problem).1,
            Marker::Leaderless => words::NO_LEADER,
            Marker::Coin => "coin toss",
            Marker::Timeout => "timeout",
            Marker::Crash => "crash",
            Marker::Down => "down",
            Marker::Restart => "restart",
            Marker::Fault => "fault or repair",
            Marker::Violation => "violation",
            Marker::Folded => "repetitions left out",
            Marker::Partition => "partition",
            Marker::Omitted => "messages left out",
            Marker::Lost => words::LOST,
            Marker::Blocked => words::BLOCKED,
            Marker::Earlier => "sent earlier",
            Marker::InFlight => words::IN_FLIGHT,
        }
    }
}

/// Marks a node as Byzantine by drawing a thin line above and below its own.
pub(crate) fn rails(drawing: &mut Drawing, from: Point, to: Point) {
    for offset in [-RAIL_OFFSET, RAIL_OFFSET] {
        drawing.line(point(from.x, from.y + offset), point(to.x, to.y + offset), Stroke::solid(Ink::Alarm, 0.9));
    }
}

/// Draws the head of an arrow from `from` to `tip`.
pub fn head(drawing: &mut Drawing, from: Point, tip: Point, ink: Ink, hollow: bool) {
    let length = from.distance(tip).max(MIN_ARROW_LENGTH);
    let (x, y) = ((from.x - tip.x) / length, (from.y - tip.y) / length);
    let corner = |side: f64| point(tip.x + HEAD * x - side * y, tip.y + HEAD * y + side * x);
    let style = if hollow { Style::hollow(ink, 1.0) } else { Style::filled(ink) };
    drawing.add(Form::Polygon(vec![tip, corner(HEAD_HALF_WIDTH), corner(-HEAD_HALF_WIDTH)]), style);
}

/// Draws the beginning of an arrow whose message was sent earlier.
pub(crate) fn tail(drawing: &mut Drawing, at: Point, ink: Ink) {
    drawing.add(Form::Circle(at, 2.3), Style::hollow(ink, 1.0));
}

/// Draws the legend in rows of at most `width`, with its top left at `corner`. Returns the drawing and its height.
pub(crate) fn legend(
    markers: &BTreeSet<Marker>,
    protocol: &AnyProtocol,
    corner: Point,
    width: f64,
    font: Font,
) -> (Drawing, f64) {
    let mut drawing = Drawing::default();
    let row_height = line_height(font) + LEGEND_ROW_GAP;
    let (mut x, mut y) = (0.0, 0.0);
    for marker in markers {
        let legend_label = marker.legend_label(protocol);
        // Measure the sample by drawing it into a scratch drawing.
        let label_offset = marker.draw_sample(&mut Drawing::default(), corner) + LEGEND_LABEL_GAP;
        let entry_width = label_offset + f64::from(font.width(legend_label));
        if x > 0.0 && x + entry_width > width {
            (x, y) = (0.0, y + row_height);
        }
        let at = point(corner.x + x, corner.y + y + row_height / 2.0);
        marker.draw_sample(&mut drawing, at);
        drawing.write(Text::new(legend_label, point(at.x + label_offset, at.y), Align::Left, font), Ink::Soft);
        x += entry_width + LEGEND_ENTRY_GAP;
    }
    (drawing, if markers.is_empty() { 0.0 } else { y + row_height })
}
