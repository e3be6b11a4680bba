//! Lays out the row of one node. From left to right, it has the gutter (the area for messages) with the node's timer
//! and inbox, the circle that represents the node, and the text that gives its role.

use super::cards::Inbox;
use super::content::Content;
use super::countdown::Countdown;
use super::gutter::BEAT_MARGIN;
use super::parked::Parked;
use super::ring;
use super::roles::{self, RoleLine};
use super::sizes::{MIN_GUTTER, Room, Sizes};
use crate::evidence::Fact;
use consensus_protocols::protocol::{NodeId, Problem};
use consensus_views::geometry::{Point, Rect};

/// The indent of the role when it is above the log, px. It keeps the text clear of a commit line before the first
/// column.
const ROLE_INDENT: f64 = 5.0;
/// The padding of the role when it has its own column: on the left, and on both sides together, px.
const ROLE_LEFT_PADDING: f64 = 10.0;
const ROLE_PADDING: f64 = 12.0;
/// The fraction of the gutter that an inbox of buttons gets during narration, and its minimum width then, px.
const BUTTONS_SHARE: f64 = 0.6;
const MIN_BUTTONS_WIDTH: f64 = 180.0;
/// The fraction of the gutter that an inbox gets during a lesson's question.
const QUESTION_SHARE: f64 = 0.68;

/// The row of a node. A Byzantine node runs two copies of the protocol (twins), and has a row for each.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub node: NodeId,
    /// 1 for the second twin of a Byzantine node, otherwise 0.
    pub twin: usize,
    pub area: Rect,
    /// The bounding box of the node's circle.
    pub disc: Rect,
    /// The text beside the node: its role and other facts.
    pub role: Vec<RoleLine>,
    pub role_area: Rect,
    pub inbox: Inbox,
    pub countdown: Option<Countdown>,
    /// The messages that the node holds back.
    pub parked: Vec<Parked>,
    /// The facts about the node that do not fit into the row.
    pub(crate) unplaced: Vec<Fact>,
}

impl Row {
    /// Lays out a row whose top edge is at `y`.
    pub(super) fn new(content: &Content<'_>, room: Room, sizes: &Sizes, node: NodeId, twin: usize, y: f64) -> Row {
        let area = Rect::new(0.0, y, room.width, sizes.row);
        let disc =
            Rect::around(Point { x: sizes.gutter + sizes.slot / 2.0, y: area.middle().y }, sizes.node, sizes.node);
        let role_area = if sizes.compact {
            let top = y + (sizes.row - sizes.head - sizes.cell) / 2.0;
            let left = sizes.list() + ROLE_INDENT + sizes.row_name;
            Rect::new(left, top, room.width - left, sizes.head)
        } else {
            let left = sizes.gutter + sizes.slot + ROLE_LEFT_PADDING + sizes.row_name;
            Rect::new(left, y, sizes.role - ROLE_PADDING - sizes.row_name, sizes.row)
        };
        // The messages of a ring wait on their lanes, which are laid out later.
        let is_in_column = content.ring.is_none_or(|ring| ring.senders.is_some());
        let inbox = if twin == 0 && is_in_column {
            let (x, width) = inbox_span(content, room, sizes);
            // Twins share one inbox, which is centred between their rows.
            let top = y + (content.row_count(node) - 1) as f64 * (sizes.row + sizes.below) / 2.0;
            let collapse = content.conflict().is_some() && content.problem == Problem::Replication;
            Inbox::of(content, node, Rect::new(x, top, width, sizes.row), sizes.card, collapse)
        } else {
            Inbox::default()
        };
        let mut unplaced = if twin == 0 { content.facts(node) } else { Vec::new() };
        let countdown = unplaced.iter().find_map(|fact| match fact {
            Fact::Timeout { left, .. } if !sizes.compact && content.ring.is_none() => {
                Countdown::new(disc, inbox.area(), room.font, *left)
            }
            _ => None,
        });
        if countdown.is_some() {
            unplaced.retain(|fact| !matches!(fact, Fact::Timeout { .. }));
        }
        let role = roles::lines(content, (node, twin), &mut unplaced, role_area, room.font, sizes);
        Row { node, twin, area, disc, role, role_area, inbox, countdown, parked: Vec::new(), unplaced }
    }
}

/// Returns the left edge and the width of the part of the gutter that an inbox may use.
fn inbox_span(content: &Content<'_>, room: Room, sizes: &Sizes) -> (f64, f64) {
    let gutter = sizes.gutter;
    let min_width = MIN_GUTTER * room.scale();
    let is_narrated = content.inboxes.is_narrated;
    if let Some(senders) = content.ring.and_then(|ring| ring.senders) {
        let left = senders + (1.0 - BUTTONS_SHARE) * (gutter - senders);
        (left, gutter - left - ring::MARGIN)
    } else if content.inboxes.are_detached() {
        // The inbox moves to the left edge. It is wider during a question, which may be about the waiting messages.
        let width =
            if is_narrated { (BEAT_MARGIN * gutter).max(min_width).min(gutter) } else { QUESTION_SHARE * gutter };
        (0.0, width)
    } else if is_narrated {
        // Buttons for manual delivery stay next to their node, and leave some space to the narrated messages.
        let width = (BUTTONS_SHARE * gutter).max(gutter.min(MIN_BUTTONS_WIDTH * room.scale()));
        (gutter - width, width)
    } else {
        (sizes.clients, gutter - sizes.clients)
    }
}
