//! Draws one panel, and the key of all panels.

use super::columns::{CELL, Column, Columns, GAP, NODE};
use super::grid::{LINE, NARROWEST};
use super::snapshot::{Entry, Snapshot};
use super::{Storyboard, words};
use crate::drawing::{Drawing, Form, Ink, Stroke, Style};
use crate::figure::pixels::{self, At};
use crate::figure::rows::{draw_node, name_ink};
use consensus_engine::protocol::NodeId;
use consensus_stage::colour::COLOURS;
use consensus_stage::protocols::picture::Picture;
use consensus_stage::state::cluster::{Node, Status};
use consensus_stage::state::entry_status::EntryStatus;
use consensus_stage::text::SMALL;

/// The height of a row, and of a cell.
const ROW: i32 = 26;
const HEIGHT: i32 = 20;

/// How a place differs from the panel before.
#[derive(Clone, Copy, PartialEq)]
pub enum Mark {
    New,
    /// Its entry is gone. Another one may stand there.
    Lost,
}

fn mark(before: Option<&Snapshot>, now: &Snapshot, node: NodeId, place: u64) -> Option<Mark> {
    match (before?.entry(node, place), now.entry(node, place)) {
        (None, None) => None,
        (Some(old), Some(new)) if now.has(node, place, old) => {
            (old.epoch != new.epoch && now.numbers(new)).then_some(Mark::New)
        }
        // An estimate or an accepted value is meant to change.
        (Some(_), new) if new.is_none() || now.picture == Picture::Lists => Some(Mark::Lost),
        _ => Some(Mark::New),
    }
}

/// Draws the rows of a panel of this width. Returns them with their height.
pub fn draw(board: &Storyboard, index: usize, columns: &Columns, width: i32) -> (Drawing, i32) {
    let panel = &board.panels[index];
    let (snapshot, mut drawing) = (&panel.snapshot, Drawing::default());
    let top = LINE + 2;
    let middle = |node: NodeId| top + ROW * i32::from(node.0) + ROW / 2;
    draw_sides(&mut drawing, snapshot, (columns.width().max(NARROWEST / 2).min(width), top));
    let mut x = NODE + GAP;
    if columns.epoch_width > 0 {
        let at = x + (columns.epoch_width - GAP) / 2;
        pixels::centred(&mut drawing, (at, top - LINE / 2), words::epoch_heading(snapshot), SMALL, Ink::Soft);
        for node in &snapshot.cluster.nodes {
            let Some(epoch) = snapshot.epoch(node) else { continue };
            let ink = if node.up() { Ink::Text } else { Ink::Soft };
            pixels::centred(&mut drawing, (at, middle(node.id)), &words::epoch(snapshot, epoch), SMALL, ink);
        }
        x += columns.epoch_width;
    }
    for column in &columns.columns {
        pixels::centred(&mut drawing, (x + column.width / 2, top - LINE / 2), &column.heading, SMALL, Ink::Soft);
        for node in snapshot.cluster.nodes.iter().map(|node| node.id) {
            let (at, place) = ((x, middle(node)), *column.places.start());
            if column.is_gap {
                if snapshot.rows[node.index()].range(column.places.clone()).next().is_some() {
                    draw_gap(&mut drawing, at);
                }
                continue;
            }
            if let Some(entry) = snapshot.entry(node, place) {
                draw_entry(&mut drawing, snapshot, entry, columns, column, at);
            }
            if let Some(mark) = mark(board.before(panel), snapshot, node, place) {
                draw_mark(&mut drawing, mark, at, column.width, snapshot.entry(node, place).is_none());
            }
        }
        x += column.width + GAP;
    }
    for node in &snapshot.cluster.nodes {
        draw_named_node(&mut drawing, &as_drawn(snapshot, node), (NODE / 2, middle(node.id)));
        pixels::text(&mut drawing, (x, middle(node.id)), &words::remark(snapshot, node.id), SMALL, Ink::Alarm);
    }
    (drawing, top + ROW * snapshot.rows.len() as i32)
}

/// Returns a node as its disc shows it. In a protocol without leaders, only faults set a node apart.
fn as_drawn(snapshot: &Snapshot, node: &Node) -> Node {
    let has_role = matches!(node.status, Status::Leads | Status::Asks);
    let has_roles = matches!(snapshot.picture, Picture::Lists | Picture::Orders(_));
    // The remark behind its row says that a node recovers.
    let is_plain = has_role && !has_roles || node.status == Status::Recovers;
    Node { status: if is_plain { Status::Follows } else { node.status }, ..node.clone() }
}

/// Draws a node with a smaller name than the rows give it.
fn draw_named_node(drawing: &mut Drawing, node: &Node, (x, y): At) {
    draw_node(drawing, node, (x, y), NODE / 2 - 2, false);
    if node.status == Status::Crashed {
        pixels::rect(drawing, (x - 8, y - 5), (16, 10), 2, Style::filled(Ink::Paper));
    }
    pixels::centred(drawing, (x, y), &node.id.to_string(), CELL, name_ink(node.status));
}

/// Shades the rows that are cut off from the largest side. The nodes keep their places, so a side need not be in one piece.
fn draw_sides(drawing: &mut Drawing, snapshot: &Snapshot, (width, top): At) {
    let sides = snapshot.sides();
    let side = |node: u8| sides.iter().position(|side| side.contains(NodeId(node)));
    for node in (0..snapshot.rows.len() as u8).filter(|node| side(*node) != Some(0)) {
        pixels::rect(drawing, (0, top + ROW * i32::from(node)), (width, ROW), 0, Style::filled(Ink::Shade));
    }
    for node in (1..snapshot.rows.len() as u8).filter(|node| side(node - 1) != side(*node)) {
        let y = top + ROW * i32::from(node);
        pixels::line(drawing, (0, y), (width, y), Stroke::dashed(Ink::Alarm, 1.2));
    }
}

fn ink(entry: &Entry, columns: &Columns, column: &Column) -> Ink {
    match entry.colour {
        // The last colour is grey.
        _ if columns.shows_epochs => {
            Ink::Command((columns.epochs.partition_point(|epoch| *epoch < entry.epoch) % (COLOURS as usize - 1)) as u8)
        }
        own => Ink::of_command(own.filter(|_| column.places.start() == column.places.end())),
    }
}

fn draw_entry(
    drawing: &mut Drawing,
    snapshot: &Snapshot,
    entry: &Entry,
    columns: &Columns,
    column: &Column,
    (x, y): At,
) {
    draw_box(drawing, (x, y), column.width, ink(entry, columns, column), box_style(entry));
    let (text, corner) = columns.texts(snapshot, entry, &column.places);
    let corner_width = SMALL.width(&corner);
    pixels::centred(drawing, (x + (column.width - corner_width) / 2, y), &text, CELL, Ink::Text);
    pixels::text(drawing, (x + column.width - corner_width - 2, y + 2), &corner, SMALL, Ink::Soft);
}

/// The style of a cell.
#[derive(Clone, Copy, PartialEq)]
enum BoxStyle {
    Stored,
    Chosen,
    Committed,
    /// Committed, although another node has committed another command at its index.
    Disputed,
}

fn box_style(entry: &Entry) -> BoxStyle {
    match entry.status {
        _ if entry.differs => BoxStyle::Disputed,
        EntryStatus::Superseded | EntryStatus::Stored => BoxStyle::Stored,
        EntryStatus::Chosen => BoxStyle::Chosen,
        EntryStatus::Committed | EntryStatus::Known => BoxStyle::Committed,
    }
}

fn draw_box(drawing: &mut Drawing, (x, y): At, width: i32, ink: Ink, style: BoxStyle) {
    let style = match style {
        BoxStyle::Stored => Style::outlined(Stroke::dashed(ink, 1.4)),
        BoxStyle::Chosen => Style::hollow(ink, 1.6),
        BoxStyle::Committed => Style::tinted(ink, Stroke::solid(ink, 1.2)),
        BoxStyle::Disputed => Style::tinted(ink, Stroke::solid(Ink::Alarm, 3.0)),
    };
    pixels::rect(drawing, (x, y - HEIGHT / 2), (width, HEIGHT), 3, style);
}

fn draw_gap(drawing: &mut Drawing, (x, y): At) {
    for right in [1, 4, 7] {
        pixels::circle(drawing, (x + right, y), 1, Style::filled(Ink::Soft));
    }
}

/// Marks the cell that reaches `width` to the right of a point.
pub fn draw_mark(drawing: &mut Drawing, mark: Mark, (x, y): At, width: i32, is_empty: bool) {
    let (top, stroke) = (y - HEIGHT / 2, Stroke::solid(Ink::Alarm, 2.0));
    match mark {
        Mark::New => {
            let corners = [(x, top), (x + 8, top), (x, top + 8)].map(pixels::point);
            drawing.add(Form::Polygon(corners.to_vec()), Style::filled(Ink::Text));
        }
        Mark::Lost if is_empty => pixels::cross(drawing, (x + width / 2, y), 4, stroke),
        Mark::Lost => {
            pixels::circle(drawing, (x + 2, top + 2), 5, Style::filled(Ink::Paper));
            pixels::cross(drawing, (x + 2, top + 2), 3, stroke);
        }
    }
}

/// A sign in the key.
#[derive(Clone, Copy, PartialEq)]
enum Sign {
    Node(Status),
    Box(BoxStyle),
    Mark(Mark),
    Side,
    Merged,
    Gap,
    /// The meaning stands alone.
    None,
}

/// Returns the signs that the panels use, with their meanings.
fn signs(board: &Storyboard, columns: &Columns) -> Vec<(Sign, String)> {
    let first = &board.panels[0].snapshot;
    let mut used = Vec::new();
    for panel in &board.panels {
        let snapshot = &panel.snapshot;
        used.extend(snapshot.cluster.nodes.iter().map(|node| Sign::Node(as_drawn(snapshot, node).status)));
        used.extend(snapshot.cluster.divided().then_some(Sign::Side));
        for column in columns.columns.iter().filter(|column| !column.is_gap) {
            for node in snapshot.cluster.nodes.iter().map(|node| node.id) {
                let place = *column.places.start();
                used.extend(snapshot.entry(node, place).map(|own| Sign::Box(box_style(own))));
                used.extend(mark(board.before(panel), snapshot, node, place).map(Sign::Mark));
            }
        }
    }
    used.extend((!columns.is_whole()).then_some(Sign::Gap));
    let is_merged = |column: &Column| !column.is_gap && column.places.start() < column.places.end();
    used.extend((!columns.shows_epochs && columns.columns.iter().any(is_merged)).then_some(Sign::Merged));
    let [stored, chosen, committed] = words::statuses(first);
    let statuses = [Status::Leads, Status::Asks, Status::Crashed, Status::Paused];
    let mut all: Vec<(Sign, &str)> = statuses.map(|status| (Sign::Node(status), words::status(first, status))).to_vec();
    all.extend([
        (Sign::Side, words::cut_off(board.panels.iter().any(|panel| panel.snapshot.has_equal_sides()))),
        (Sign::Box(BoxStyle::Committed), committed),
        (Sign::Box(BoxStyle::Chosen), chosen),
        (Sign::Box(BoxStyle::Stored), stored),
        (Sign::Box(BoxStyle::Disputed), words::DIFFERS),
        (Sign::Mark(Mark::New), words::NEW),
        (Sign::Mark(Mark::Lost), words::LOST),
        (Sign::Merged, words::MERGED),
        (Sign::Gap, words::OMITTED),
    ]);
    let all = all.into_iter().filter(|(sign, _)| used.contains(sign)).map(|(sign, meaning)| (sign, meaning.to_owned()));
    all.chain(words::reading(first, columns.shows_epochs, columns.has_corners).map(|words| (Sign::None, words)))
        .collect()
}

/// Returns the ink of the last cell that is drawn in this style, so that the key has no colour of its own.
fn sample_ink(board: &Storyboard, columns: &Columns, style: BoxStyle) -> Ink {
    let rows = || board.panels.iter().flat_map(|panel| &panel.snapshot.rows);
    let inks = columns.columns.iter().filter(|column| !column.is_gap).filter_map(|column| {
        let entry = rows().filter_map(|row| row.get(column.places.start())).find(|entry| box_style(entry) == style)?;
        Some(ink(entry, columns, column))
    });
    inks.rev().find(|ink| *ink != Ink::Soft).unwrap_or(Ink::Soft)
}

/// Draws the key below the height `top`, and returns its height.
pub fn key(drawing: &mut Drawing, board: &Storyboard, columns: &Columns, (width, top): At) -> i32 {
    const SIGN: i32 = 18;
    let (mut x, mut y) = (0, top + HEIGHT / 2);
    for (sign, meaning) in signs(board, columns) {
        let indent = if sign == Sign::None { 0 } else { SIGN + 5 };
        if x > 0 && x + indent + SMALL.width(&meaning) > width {
            (x, y) = (0, y + HEIGHT + 2);
        }
        match sign {
            Sign::Node(status) => {
                let node = Node { status, ..board.panels[0].snapshot.cluster.nodes[0].clone() };
                draw_node(drawing, &node, (x + SIGN / 2, y), SIGN / 2 - 1, false);
            }
            Sign::Box(style) => draw_box(drawing, (x, y), SIGN, sample_ink(board, columns, style), style),
            Sign::Mark(mark) => draw_mark(drawing, mark, (x + 5, y + if mark == Mark::New { 6 } else { 0 }), 8, true),
            Sign::Side => {
                pixels::rect(drawing, (x, y - 7), (SIGN, 14), 0, Style::filled(Ink::Shade));
                pixels::line(drawing, (x, y - 7), (x + SIGN, y - 7), Stroke::dashed(Ink::Alarm, 1.2));
            }
            Sign::Merged => {
                draw_box(drawing, (x, y), SIGN, Ink::Soft, BoxStyle::Committed);
                pixels::centred(drawing, (x + SIGN / 2, y), words::SEVERAL, CELL, Ink::Text);
            }
            Sign::Gap => draw_gap(drawing, (x + 5, y)),
            Sign::None => {}
        }
        for (line, text) in SMALL.wrap(&meaning, width - x - indent).iter().enumerate() {
            y += if line > 0 { LINE } else { 0 };
            pixels::text(drawing, (x + indent, y), text, SMALL, Ink::Soft);
        }
        x += indent + SMALL.width(&meaning) + 12;
    }
    y + HEIGHT / 2 - top
}
