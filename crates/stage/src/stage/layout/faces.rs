//! What belongs to each face of a liar and the nodes that hear it: a frame, and a commit line.

use super::content::Content;
use super::row::Row;
use super::sizes::{Room, Sizes};
use crate::geometry::Rect;
use crate::protocols::logs::Look;

/// The room between a frame and what it holds, to the left and to the right, px.
const MARGIN: f64 = 4.0;

/// Returns a frame for each group of adjacent rows that belong to one face. The rows are in their order on the stage.
pub(super) fn frames(content: &Content<'_>, rows: &[Row], sizes: &Sizes, room: Room) -> Vec<Rect> {
    let Some(faces) = content.framed_faces() else { return Vec::new() };
    let face = |row: &Row| faces.heard_by(row.node).or(faces.second_of(row.node).map(|_| row.face));
    let bottom = |row: &Row| row.area.bottom() + sizes.below;
    let left = sizes.gutter - MARGIN;
    let right = match content.disagreement() {
        Some(_) => (sizes.list() + sizes.column + MARGIN).min(room.width),
        None => room.width - sizes.work - if sizes.work > 0.0 { MARGIN } else { 0.0 },
    };
    let groups = rows.chunk_by(|above, below| face(above) == face(below) && below.area.y - bottom(above) < 1.0);
    let frame = |rows: &[Row]| {
        let (first, last) = (rows.first()?, rows.last()?);
        face(first).map(|_| Rect::new(left, first.area.y, right - left, bottom(last) - first.area.y))
    };
    groups.filter_map(frame).collect()
}

/// Divides the rows of a side, whose commit line stands `after` some columns, into groups that share a line. With too many
/// liars, each face commits by itself.
pub(super) fn commit_lines<'r>(content: &Content<'_>, rows: &'r [Row], after: usize) -> Vec<(&'r [Row], usize)> {
    let Some(faces) = content.split_faces().filter(|faces| faces.are_too_many) else { return vec![(rows, after)] };
    let face = |row: &Row| faces.heard_by(row.node).unwrap_or(row.face);
    let list = |row: &Row| match faces.second_of(row.node) {
        Some(second) if row.face > 0 => &second.list,
        _ => &content.logs.lists[row.node.index()],
    };
    let committed = |row: &Row| {
        let last =
            list(row).cells.iter().rposition(|cell| cell.as_ref().is_some_and(|cell| cell.look >= Look::Unheard));
        last.map_or(0, |column| column + 1)
    };
    let of_face = |own: usize| rows.iter().filter(|row| face(row) == own).map(committed).max().unwrap_or(0).min(after);
    rows.chunk_by(|above, below| face(above) == face(below)).map(|own| (own, of_face(face(&own[0])))).collect()
}
