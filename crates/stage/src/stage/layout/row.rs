//! The row of a node: its inbox, its disc and its role.

use super::cards::Inbox;
use super::content::Content;
use super::countdown::Countdown;
use super::gutter::BEAT_MARGIN;
use super::roles::{self, RoleLine};
use super::sizes::{LEAST_GUTTER, Room, Sizes};
use crate::geometry::{Point, Rect};
use crate::stage::evidence::Fact;
use consensus_engine::protocol::NodeId;

/// The indent of a role above its list, px. It keeps the role clear of a commit line before the first column.
const ROLE_INDENT: f64 = 5.0;

/// The row of a node, or of one face of a liar.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Row {
    pub node: NodeId,
    /// 1 for the second face of a liar, otherwise 0.
    pub face: usize,
    pub area: Rect,
    /// The place of the node itself.
    pub disc: Rect,
    /// What the node does, and the room for these words.
    pub role: Vec<RoleLine>,
    pub role_area: Rect,
    pub inbox: Inbox,
    #[doc(hidden)]
    pub countdown: Option<Countdown>,
    /// The facts about the node that have no room in the row.
    pub(crate) unplaced: Vec<Fact>,
}

impl Row {
    pub(super) fn new(content: &Content<'_>, room: Room, sizes: &Sizes, node: NodeId, face: usize, y: f64) -> Row {
        let area = Rect::new(0.0, y, room.width, sizes.row);
        let disc =
            Rect::around(Point { x: sizes.gutter + sizes.slot / 2.0, y: area.middle().y }, sizes.node, sizes.node);
        let role_area = if sizes.compact {
            let top = y + (sizes.row - sizes.head - sizes.cell) / 2.0;
            let left = sizes.list() + ROLE_INDENT;
            Rect::new(left, top, room.width - left, sizes.head)
        } else {
            Rect::new(sizes.gutter + sizes.slot + 10.0, y, sizes.role - 12.0, sizes.row)
        };
        let (gutter, unit) = (sizes.gutter, room.unit());
        let (x, width) = match (content.inboxes.told, content.inboxes.stand_back()) {
            // The cards leave half of a narrow gutter to the moving messages.
            (false, false) if sizes.compact && content.has_late_messages() => {
                let width = (0.5 * gutter).max(LEAST_GUTTER * unit).min(gutter);
                (gutter - width, width)
            }
            (false, false) => (0.0, gutter),
            // The buttons stay at their node, and leave a part of the gutter to the beat.
            (true, false) => {
                let width = (0.6 * gutter).max(gutter.min(180.0 * unit));
                (gutter - width, width)
            }
            (true, true) => (0.0, (BEAT_MARGIN * gutter).max(LEAST_GUTTER * unit).min(gutter)),
            // A question may be about the messages that wait.
            (false, true) => (0.0, 0.68 * gutter),
        };
        // The faces of a liar share one inbox, which stands between their rows.
        let top = y + (content.faces_of(node) - 1) as f64 * (sizes.row + sizes.below) / 2.0;
        let inbox = match face {
            0 => Inbox::of(
                content.inboxes,
                node,
                Rect::new(x, top, width, sizes.row),
                sizes.card,
                content.disagreement().is_some(),
            ),
            _ => Inbox::default(),
        };
        let mut unplaced = if face == 0 { content.facts(node) } else { Vec::new() };
        let countdown = unplaced.iter().find_map(|fact| match fact {
            Fact::Timeout { left, .. } if !sizes.compact => Countdown::new(disc, inbox.area(), room.font, *left),
            _ => None,
        });
        unplaced.retain(|fact| countdown.is_none() || !matches!(fact, Fact::Timeout { .. }));
        let role = roles::lines(content, (node, face), &mut unplaced, role_area, room.font, sizes);
        Row { node, face, area, disc, role, role_area, inbox, countdown, unplaced }
    }
}
