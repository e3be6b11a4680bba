//! A board whose rows have given places. The stage sorts its rows by the sides of the network; a series of slides must not.

use super::bands::CommitLine;
use super::board::Board;
use super::content::Content;
use super::faces;
use super::gutter::Gutter;
use super::row::Row;
use super::sizes::{Room, Sizes};
use crate::geometry::Rect;
use consensus_engine::protocol::NodeId;

/// The greatest size of a node, and the width for its role, px.
const NODE: f64 = 38.0;
const ROLE: f64 = 118.0;
/// The signs of messages shrink with the nodes. Beside a node of this height, they still have legible names.
const LEGIBLE_NODE: f64 = 33.0;

/// The places of rows that are all equally high, without bands between them.
#[doc(hidden)]
pub struct Places<'a> {
    /// The node and the face of each row, from top to bottom. The place of a face stays empty while its node does not lie.
    pub order: &'a [(NodeId, usize)],
    /// The width of the room for messages, and the height of a row.
    pub gutter: f64,
    pub row: f64,
}

impl Board {
    /// Puts the rows in their `places`. Each row has its own part of a commit line. The board has no notes, and has walls
    /// only if the rows of each side are adjacent: a wall between two nodes of one side would be false.
    #[doc(hidden)]
    pub fn fixed(content: &Content<'_>, room: Room, places: &Places<'_>) -> Board {
        let Places { order, gutter, row } = *places;
        let (board, node, height) = (Board::of(content, room), NODE.min(row - 2.0), row * order.len() as f64);
        let sizes = Sizes { gutter, row, node, slot: node, role: ROLE, below: 0.0, card: room.font, ..board.sizes };
        let shown = order.iter().enumerate().filter(|(_, (node, face))| *face < content.faces_of(*node));
        let all: Vec<Row> =
            shown.map(|(at, (node, face))| Row::new(content, room, &sizes, *node, *face, row * at as f64)).collect();
        let (walls, commit_lines) = (walls(content, order, row), commit_lines(content, &all));
        let (rows, second_faces): (Vec<Row>, Vec<Row>) = all.into_iter().partition(|row| row.face == 0);
        let mut by_node: Vec<&Row> = rows.iter().collect();
        by_node.sort_by_key(|row| row.node);
        let disc = |row: &Row| Rect::around(row.disc.middle(), node, node.max(LEGIBLE_NODE));
        let (discs, inboxes): (_, Vec<_>) = by_node.iter().map(|row| (disc(row), &row.inbox)).unzip();
        let mut gutter = Gutter::new(Rect::new(0.0, 0.0, gutter, height), room.font, discs, &inboxes);
        if let Some(faces) = content.faces {
            gutter.split(second_faces.iter().map(|row| (row.node, row.disc)), faces.audiences);
        }
        gutter.walls = walls.iter().map(|wall| wall.y).collect();
        Board { sizes, height, rows, second_faces, walls, commit_lines, notes: Vec::new(), gutter, ..board }
    }
}

/// Returns the walls, which have no size.
fn walls(content: &Content<'_>, order: &[(NodeId, usize)], row: f64) -> Vec<Rect> {
    let sides = &content.cluster.sides;
    let side = |place: usize| sides.iter().position(|side| side.nodes.contains(order[place].0));
    let borders = (1..order.len()).filter(|place| side(place - 1) != side(*place));
    let walls: Vec<Rect> = borders.map(|place| Rect::new(0.0, row * place as f64, 0.0, 0.0)).collect();
    if walls.len() < sides.len() { walls } else { Vec::new() }
}

fn commit_lines(content: &Content<'_>, rows: &[Row]) -> Vec<CommitLine> {
    let mut parts = Vec::new();
    for (side, line) in content.cluster.sides.iter().zip(&content.logs.lines) {
        let own: Vec<Row> = rows.iter().filter(|row| side.nodes.contains(row.node)).cloned().collect();
        for (rows, after) in faces::commit_lines(content, &own, line.after) {
            let part =
                |row: &Row| CommitLine { area: row.area, stands_still: line.stands_still, after, labelled: None };
            parts.extend(rows.iter().map(part));
        }
    }
    parts
}
