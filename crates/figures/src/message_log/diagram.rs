//! Gives the nodes of a log their lines, and the messages of some events their arrows.

use consensus_engine::internal::audit::{Kind, Log};
use consensus_stage::geometry::{Point, point};
use consensus_stage::text;

/// The height of the names above the lines, px.
pub const HEAD: f64 = 32.0;
/// The height of an event's row, px. In a narrow window, its words take more lines.
const ROW: f64 = 44.0;
const NARROW_ROW: f64 = 120.0;
const NARROW: f64 = 700.0;
/// The share of the width that the lines take.
const SHARE: f64 = 0.34;
/// How far an arrow whose other end is not shown stays from that end's line, px.
const GAP: f64 = 10.0;
/// The least and the greatest distance of two lines, and the size of the font of their names, px.
const LANE: (f64, f64) = (26.0, 72.0);
const FONT: f64 = 13.5;

/// The way of a message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Arrow {
    pub from: Point,
    pub to: Point,
    /// Whether its other end is on the page. Otherwise it stops short of that end's line.
    pub is_whole: bool,
    /// Whether the log has no receipt of it.
    pub is_lost: bool,
}

/// The lines of all nodes, with a row for each of some events.
#[derive(Clone, Debug, PartialEq)]
pub struct Diagram {
    pub width: f64,
    /// The height of a row.
    pub row: f64,
    /// The position and the name of each line.
    pub lanes: Vec<(f64, String)>,
    /// The place of each event.
    pub points: Vec<Point>,
    pub arrows: Vec<Arrow>,
}

impl Diagram {
    /// Returns whether the words of an event take several lines.
    pub fn is_narrow(&self) -> bool {
        self.row > ROW
    }

    /// Lays out `events` beside their words, if possible within `width` for both.
    pub fn of(log: &Log, events: &[usize], width: f64) -> Diagram {
        let height = if width < NARROW { NARROW_ROW } else { ROW };
        let lane = (SHARE * width / log.nodes().len() as f64).clamp(LANE.0, LANE.1).floor();
        let x = |node: usize| lane * (node as f64 + 0.5);
        let at = |row: usize| point(x(log.event(events[row]).node), height * (row as f64 + 0.5));
        let row_of = |event: usize| events.iter().position(|own| *own == event);
        let arrow = |row: usize| {
            let (event, own) = (log.event(events[row]), at(row));
            let peer = x(event.peer?);
            let near_peer = |down: f64| point(peer + GAP.copysign(own.x - peer), own.y + down * ROW);
            let is_answered = events.iter().any(|other| log.event(*other).partner == Some(events[row]));
            let (from, to, is_whole) = match (event.kind, event.partner.and_then(row_of)) {
                (Kind::Receive, Some(sending)) => (at(sending), own, true),
                (Kind::Receive, None) => (near_peer(-0.4), own, false),
                (Kind::Send, _) if !is_answered => (own, near_peer(0.4), false),
                _ => return None,
            };
            Some(Arrow { from, to, is_whole, is_lost: event.kind == Kind::Send && event.partner.is_none() })
        };
        Diagram {
            width: lane * log.nodes().len() as f64,
            row: height,
            lanes: (0..).map(x).zip(short_names(log.nodes(), lane - 2.0)).collect(),
            points: (0..events.len()).map(at).collect(),
            arrows: (0..events.len()).filter_map(arrow).collect(),
        }
    }
}

/// Returns names that fit a width. If one is too long, each begins where the names first differ, as addresses do, or
/// else keeps its end.
pub(super) fn short_names(names: &[String], width: f64) -> Vec<String> {
    let fits = |name: &str| text::width(name, FONT, true) <= width;
    let is_shared = |end: &usize| names.iter().all(|name| name.len() > *end && name.starts_with(&names[0][..*end]));
    let shared = names[0].char_indices().map(|(at, _)| at).rfind(is_shared).unwrap_or(0);
    let start = if names.iter().all(|name| fits(name)) { 0 } else { shared };
    let cut = |remove: fn(&str) -> &str| {
        let short = |name: &String| {
            let mut short = &name[start..];
            while !short.is_empty() && !fits(short) {
                short = remove(short);
            }
            short.to_owned()
        };
        Vec::from_iter(names.iter().map(short))
    };
    let heads = cut(|name| &name[..name.floor_char_boundary(name.len() - 1)]);
    let differ = (0..heads.len()).all(|at| !heads[..at].contains(&heads[at]));
    if differ { heads } else { cut(|name| &name[name.ceil_char_boundary(1)..]) }
}
