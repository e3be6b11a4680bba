//! Places the *tray*: the list of the messages in the inbox that the user has opened.

use super::content::Content;
use super::row::Row;
use super::sizes::Room;
use consensus_protocols::protocol::NodeId;
use consensus_views::geometry::Rect;

/// The height of one message, in a wide and in a compact tray, px.
const ITEM_HEIGHT: f64 = 54.0;
const COMPACT_ITEM_HEIGHT: f64 = 92.0;
/// The number of messages that the tray shows without scrolling.
const VISIBLE_ITEMS: f64 = 3.5;
/// The height that the tray needs in addition to its messages, and the part of it that is a gap below the tray, px.
const SPACING: f64 = 18.0;
const GAP: f64 = 6.0;
const MAX_WIDTH: f64 = 900.0;
/// The width that a tray needs in order to leave the ring uncovered, px.
const MIN_WIDTH_BESIDE_RING: f64 = 600.0;

/// Returns the node whose inbox the user has opened, unless that inbox is empty.
pub(super) fn opened(content: &Content<'_>) -> Option<NodeId> {
    content.opened.filter(|node| content.inboxes.of(*node).next().is_some())
}

/// Returns the height of the tray with the gap below it, or 0 if none is open.
pub(super) fn height(content: &Content<'_>, room: Room) -> f64 {
    let Some(node) = opened(content) else { return 0.0 };
    let item_height = if room.is_compact() { COMPACT_ITEM_HEIGHT } else { ITEM_HEIGHT };
    ((content.inboxes.of(node).count() as f64).min(VISIBLE_ITEMS) * item_height * room.scale() + SPACING).round()
}

/// Returns the area of a tray that begins at `y` and pushes the later rows down.
pub(super) fn between_rows(content: &Content<'_>, room: Room, y: f64) -> Rect {
    Rect::new(0.0, y, room.width.min(MAX_WIDTH * room.scale()), height(content, room) - GAP)
}

/// Returns a tray that moves no row. It covers the rows above or below its own, whichever have more space.
pub(super) fn over_rows(content: &Content<'_>, rows: &[Row], room: Room, bottom: f64) -> Option<(NodeId, Rect)> {
    let ring = content.ring?;
    let node = opened(content)?;
    let row = rows.iter().find(|row| row.node == node)?.area;
    let x = if room.width - ring.right >= MIN_WIDTH_BESIDE_RING * room.scale() { ring.right } else { 0.0 };
    let width = (room.width - x).min(MAX_WIDTH * room.scale());

    let (above, below) = (row.y, bottom - row.bottom());
    let wanted = height(content, room) - GAP;
    let height = wanted.min(above.max(below).max(COMPACT_ITEM_HEIGHT * room.scale()));
    let y = if below >= height || below >= above { row.bottom().min(bottom - height) } else { row.y - height };
    Some((node, Rect::new(x, y.max(0.0), width, height)))
}
