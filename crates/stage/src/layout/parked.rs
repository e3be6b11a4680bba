//! Lays out the messages that a node has received but holds back. They are *parked* in its row after its last delivery,
//! behind an empty slot for the message that is missing.

use super::content::Content;
use super::scale::{self, Span};
use super::sizes::{Room, Sizes};
use consensus_protocols::protocol::NodeId;
use consensus_views::geometry::Rect;
use consensus_views::protocols::broadcast::held_back::Name;

/// A tile in a node's row that is not part of its log.
#[derive(Clone, Debug, PartialEq)]
pub struct Parked {
    pub area: Rect,
    pub name: Name,
    /// Whether it is the empty slot for a missing message.
    pub is_missing: bool,
}

/// Returns as many tiles as fit into the row of `node` at `y`. The last one counts the messages that have no tile.
pub(super) fn tiles(
    content: &Content<'_>,
    (node, y): (NodeId, f64),
    spans: &[Span],
    sizes: &Sizes,
    room: Room,
) -> Vec<Parked> {
    let Some(held) = content.held_back_by(node) else { return Vec::new() };
    let left = scale::boundary_after(spans, held.after, sizes) + sizes.gap / 2.0;
    let pitch = sizes.wide_column + sizes.gap;
    let capacity = ((sizes.list() + sizes.log_width(room) - left) / pitch) as usize;

    let mut names: Vec<(Name, bool)> = Vec::new();
    if capacity > 1 {
        names.extend(held.missing.clone().map(|name| (name, true)));
    }
    let free = capacity - names.len();
    let named = if held.messages.len() <= free || free == 1 { free } else { free.saturating_sub(1) };
    names.extend(held.messages.iter().take(named).map(|name| (name.clone(), false)));
    if named < free && named < held.messages.len() {
        names.push((Name { text: format!("+{}", held.messages.len() - named).into(), colour: None }, false));
    }

    let top = y + (sizes.row + sizes.head - sizes.cell) / 2.0;
    let tile = |(index, (name, is_missing)): (usize, (Name, bool))| Parked {
        area: Rect::new(left + index as f64 * pitch, top, sizes.wide_column, sizes.cell),
        name,
        is_missing,
    };
    names.into_iter().enumerate().map(tile).collect()
}
