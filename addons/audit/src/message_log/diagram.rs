//! Lays out the space–time diagram of an imported message log: a vertical line (lane) for each node, a row for each
//! visible event, and an arrow for each message. Lengths are in pixels.

use crate::{Kind, Log};
use consensus_views::geometry::{Point, point};
use consensus_views::text;

/// The height of the header, which shows the nodes' names.
pub const HEAD: f64 = 32.0;
const ROW_HEIGHT: f64 = 44.0;
/// The row height in a narrow window, where an event's description wraps.
const NARROW_ROW_HEIGHT: f64 = 120.0;
/// The width below which a window counts as narrow.
const NARROW_WIDTH: f64 = 700.0;
/// The fraction of the width that the lanes take. The events' descriptions take the rest.
const LANES_FRACTION: f64 = 0.34;
/// The gap between a stub and the peer's lane. A stub is the arrow of a message of which only one end is visible.
const STUB_GAP: f64 = 10.0;
/// The vertical extent of a stub.
const STUB_HEIGHT: f64 = 0.4 * ROW_HEIGHT;
const MIN_LANE_WIDTH: f64 = 26.0;
const MAX_LANE_WIDTH: f64 = 72.0;
const NAME_FONT_SIZE: f64 = 13.5;
/// The minimum gap between the names of neighbouring lanes.
const NAME_GAP: f64 = 2.0;

/// The arrow of a message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Arrow {
    pub from: Point,
    pub to: Point,
    /// Whether both the send and the receipt are visible. Otherwise the arrow does not touch the peer's lane.
    pub is_whole: bool,
    /// Whether the log has no receipt of the message.
    pub is_lost: bool,
}

/// The coordinates of the lanes, events and arrows.
#[derive(Clone, Debug, PartialEq)]
pub struct Diagram {
    pub width: f64,
    /// The height of a row.
    pub row: f64,
    /// The x coordinate and the node name of each lane.
    pub lanes: Vec<(f64, String)>,
    /// The location of each event.
    pub points: Vec<Point>,
    pub arrows: Vec<Arrow>,
}

impl Diagram {
    /// Returns whether the diagram has the taller rows of a narrow window.
    pub fn is_narrow(&self) -> bool {
        self.row > ROW_HEIGHT
    }

    /// Lays out `events`. `width` is the space for the diagram and the events' descriptions together.
    pub fn of(log: &Log, events: &[usize], width: f64) -> Diagram {
        let row_height = if width < NARROW_WIDTH { NARROW_ROW_HEIGHT } else { ROW_HEIGHT };
        let lane_width =
            (LANES_FRACTION * width / log.nodes().len() as f64).clamp(MIN_LANE_WIDTH, MAX_LANE_WIDTH).floor();
        let lane_x = |node: usize| lane_width * (node as f64 + 0.5);
        let point_of = |row: usize| point(lane_x(log.event(events[row]).node), row_height * (row as f64 + 0.5));
        let row_of = |event: usize| events.iter().position(|visible| *visible == event);

        // A whole arrow is created at the receipt's row. A send gets a stub only if its receipt is not visible.
        let arrow = |row: usize| {
            let event = log.event(events[row]);
            let here = point_of(row);
            let peer_x = lane_x(event.peer?);
            let stub_end = |dy: f64| point(peer_x + STUB_GAP.copysign(here.x - peer_x), here.y + dy);
            // The partner of a receipt is its send, and that of a send is its first receipt.
            let is_partner_visible = events.iter().any(|other| log.event(*other).partner == Some(events[row]));
            let (from, to, is_whole) = match (event.kind, event.partner.and_then(row_of)) {
                (Kind::Receive, Some(send_row)) => (point_of(send_row), here, true),
                (Kind::Receive, None) => (stub_end(-STUB_HEIGHT), here, false),
                (Kind::Send, _) if !is_partner_visible => (here, stub_end(STUB_HEIGHT), false),
                _ => return None,
            };
            Some(Arrow { from, to, is_whole, is_lost: event.kind == Kind::Send && event.partner.is_none() })
        };
        Diagram {
            width: lane_width * log.nodes().len() as f64,
            row: row_height,
            lanes: (0..).map(lane_x).zip(short_names(log.nodes(), lane_width - NAME_GAP)).collect(),
            points: (0..events.len()).map(point_of).collect(),
            arrows: (0..events.len()).filter_map(arrow).collect(),
        }
    }
}

/// Shortens the names to fit `width`. If any is too long, all lose their common prefix, such as the start of an IP
/// address. They are then truncated at the end, or at the start if that would make two of them equal.
pub fn short_names(names: &[String], width: f64) -> Vec<String> {
    let all_fit = names.iter().all(|name| fits(name, width));
    let start = if all_fit { 0 } else { common_prefix_len(names) };

    let heads: Vec<String> = names.iter().map(|name| truncate_end(&name[start..], width)).collect();
    let are_distinct = (0..heads.len()).all(|index| !heads[..index].contains(&heads[index]));
    if are_distinct {
        return heads;
    }
    names.iter().map(|name| truncate_start(&name[start..], width)).collect()
}

fn fits(name: &str, width: f64) -> bool {
    let is_bold = true;
    text::width(name, NAME_FONT_SIZE, is_bold) <= width
}

/// Returns the length in bytes of the longest common prefix whose removal leaves no name empty.
fn common_prefix_len(names: &[String]) -> usize {
    let is_common = |end: &usize| names.iter().all(|name| name.len() > *end && name.starts_with(&names[0][..*end]));
    names[0].char_indices().map(|(offset, _)| offset).rfind(is_common).unwrap_or(0)
}

fn truncate_end(mut name: &str, width: f64) -> String {
    while !name.is_empty() && !fits(name, width) {
        name = &name[..name.floor_char_boundary(name.len() - 1)];
    }
    name.to_owned()
}

fn truncate_start(mut name: &str, width: f64) -> String {
    while !name.is_empty() && !fits(name, width) {
        name = &name[name.ceil_char_boundary(1)..];
    }
    name.to_owned()
}
