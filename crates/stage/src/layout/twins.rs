//! Lays out the frames and commit lines that show how a Byzantine node splits the cluster.
//!
//! A Byzantine node runs two copies of the protocol, called twins or *faces* and numbered 0 and 1. Each honest node
//! hears only one of them. A twin and the nodes that hear it are framed together, and may have their own commit line.

use super::content::Content;
use super::row::Row;
use super::sizes::{Room, Sizes};
use consensus_views::geometry::Rect;
use consensus_views::protocols::logs::EntryStyle;
use consensus_views::protocols::twins::TwinStates;

/// The horizontal gap between a frame and its contents, px.
const MARGIN: f64 = 4.0;

/// Returns a frame for each group of adjacent rows that belong to the same twin. `rows` are ordered from top to bottom.
pub(super) fn frames(content: &Content<'_>, rows: &[Row], sizes: &Sizes, room: Room) -> Vec<Rect> {
    let Some(twins) = content.framed_twins() else { return Vec::new() };
    // An honest node's row belongs to the twin that the node hears, and a Byzantine node's row to the twin that it
    // shows.
    let twin_of = |row: &Row| twins.heard_by(row.node).or(twins.second_of(row.node).map(|_| row.twin));
    let bottom = |row: &Row| row.area.bottom() + sizes.below;
    let left = content.ring.map_or(sizes.gutter - MARGIN, |ring| ring.left);
    let right = if sizes.work > 0.0 { room.width - sizes.work - MARGIN } else { room.width };

    let groups = rows.chunk_by(|above, below| {
        let are_touching = below.area.y - bottom(above) < 1.0;
        are_touching && twin_of(above) == twin_of(below)
    });
    let frame = |rows: &[Row]| {
        let (first, last) = (rows.first()?, rows.last()?);
        let area = Rect::new(left, first.area.y, right - left, bottom(last) - first.area.y);
        twin_of(first).is_some().then_some(area)
    };
    groups.filter_map(frame).collect()
}

/// Splits the rows of one side of a partition into groups that share a commit line. Returns each group with its last
/// committed index, which is at most `side_committed`, that of the whole side.
///
/// There is only one group, unless there are more Byzantine nodes than the protocol tolerates: each twin then commits
/// independently.
pub(super) fn commit_lines<'r>(content: &Content<'_>, rows: &'r [Row], side_committed: u64) -> Vec<(&'r [Row], u64)> {
    let Some(twins) = content.twins_with_rows().filter(|twins| twins.are_too_many) else {
        return vec![(rows, side_committed)];
    };
    let twin_of = |row: &Row| twins.heard_by(row.node).unwrap_or(row.twin);
    let committed_by_twin = |twin: usize| {
        let twin_rows = rows.iter().filter(|row| twin_of(row) == twin);
        twin_rows.map(|row| last_committed(content, twins, row)).max().unwrap_or(0).min(side_committed)
    };
    let groups = rows.chunk_by(|above, below| twin_of(above) == twin_of(below));
    groups.map(|group| (group, committed_by_twin(twin_of(&group[0])))).collect()
}

/// Returns the index of the last chosen or committed entry in a row's log.
fn last_committed(content: &Content<'_>, twins: &TwinStates, row: &Row) -> u64 {
    let log = match twins.second_of(row.node) {
        Some(second_twin) if row.twin > 0 => &second_twin.list,
        _ => &content.logs.lists[row.node.index()],
    };
    let last_tile = log.cells.iter().flatten().rfind(|cell| cell.style >= EntryStyle::Unheard);
    let known = content.log_overview(row.node, row.twin).map_or(0, |log| log.known);
    last_tile.map_or(0, |cell| cell.position).max(known)
}
