//! Lays out the nodes' rows in a fixed order, for slides. The live page regroups its rows by their *side* of a network
//! partition, and draws a *wall* between the sides. In a series of slides, each node must stay in the same row.

use super::bands::CommitLine;
use super::board::Board;
use super::content::Content;
use super::gutter::Gutter;
use super::row::Row;
use super::sizes::{Room, Sizes};
use super::twins;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::sorting::CompactSort;
use consensus_views::geometry::Rect;

/// The maximum diameter of a node, and the width of the column that shows its role, px.
const MAX_NODE_SIZE: f64 = 38.0;
const ROLE_WIDTH: f64 = 118.0;
/// Message icons scale with the nodes. This is the smallest node height at which their text is still legible, px.
const MIN_LEGIBLE_NODE_SIZE: f64 = 33.0;

/// A fixed arrangement of rows of equal height, without gaps between them.
pub struct Arrangement<'a> {
    /// The node and the twin of each row, from top to bottom. Twin 1 is the second copy of a Byzantine node, and its
    /// row stays empty while the node is honest.
    pub order: &'a [(NodeId, usize)],
    /// The width of the area for messages, to the left of the nodes.
    pub gutter: f64,
    /// The height of a row.
    pub row: f64,
}

impl Board {
    /// Lays out the rows as `places` prescribes, without text notes.
    pub fn fixed(content: &Content<'_>, room: Room, arrangement: &Arrangement<'_>) -> Board {
        let Arrangement { order, gutter: gutter_width, row: row_height } = *arrangement;
        let board = Board::of(content, room);
        let node_size = MAX_NODE_SIZE.min(row_height - 2.0);
        let height = row_height * order.len() as f64;
        let sizes = Sizes {
            gutter: gutter_width,
            row: row_height,
            node: node_size,
            slot: node_size,
            role: ROLE_WIDTH,
            below: 0.0,
            card: room.font,
            ..board.sizes
        };

        let mut all_rows = Vec::new();
        for (index, &(node, twin)) in order.iter().enumerate() {
            if twin < content.row_count(node) {
                all_rows.push(Row::new(content, room, &sizes, node, twin, row_height * index as f64));
            }
        }
        let walls = walls(content, order, row_height);
        let commit_lines = commit_lines(content, &all_rows);
        let (rows, second_twins): (Vec<Row>, Vec<Row>) = all_rows.into_iter().partition(|row| row.twin == 0);

        let mut by_node: Vec<&Row> = rows.iter().collect();
        by_node.compact_sort_by_key(|row| row.node);
        let disc = |row: &Row| Rect::around(row.disc.middle(), node_size, node_size.max(MIN_LEGIBLE_NODE_SIZE));
        let (discs, inboxes): (_, Vec<_>) = by_node.iter().map(|row| (disc(row), &row.inbox)).unzip();
        let mut gutter = Gutter::new(Rect::new(0.0, 0.0, gutter_width, height), room.font, discs, &inboxes);
        if let Some(twins) = content.twins {
            gutter.add_twins(second_twins.iter().map(|row| (row.node, row.disc)), twins.audiences);
        }
        gutter.walls = walls.iter().map(|wall| wall.y).collect();
        Board { sizes, height, rows, second_twins, walls, commit_lines, notes: Vec::new(), gutter, ..board }
    }
}

/// Returns the walls between the sides, as empty rectangles that only give a y coordinate. Returns none unless the rows
/// of each side are adjacent, because a wall would otherwise separate two connected nodes.
fn walls(content: &Content<'_>, order: &[(NodeId, usize)], row_height: f64) -> Vec<Rect> {
    let sides = &content.cluster.sides;
    let side = |index: usize| sides.iter().position(|side| side.nodes.contains(order[index].0));
    let borders = (1..order.len()).filter(|index| side(index - 1) != side(*index));
    let walls: Vec<Rect> = borders.map(|index| Rect::new(0.0, row_height * index as f64, 0.0, 0.0)).collect();
    if walls.len() < sides.len() { walls } else { Vec::new() }
}

/// Returns a separate segment of the commit line for each row.
fn commit_lines(content: &Content<'_>, rows: &[Row]) -> Vec<CommitLine> {
    let mut segments = Vec::new();
    for (index, side) in content.cluster.sides.iter().enumerate() {
        let side_rows: Vec<Row> = rows.iter().filter(|row| side.nodes.contains(row.node)).cloned().collect();
        for (rows, committed) in twins::commit_lines(content, &side_rows, content.committed_on(index)) {
            segments.extend(rows.iter().map(|row| CommitLine::new(content, index, committed, row.area)));
        }
    }
    segments
}
