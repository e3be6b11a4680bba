//! The state that the stage component shares with its painter: the layout, the last frame and the pointer.

use consensus_presentation::controls::menu::Target;
use consensus_protocols::protocol::NodeSet;
use consensus_stage::layout::{Flow, Gutter};
use consensus_views::geometry::Point;
use std::cell::RefCell;

/// The distance within which the pointer selects a message in preference to its link, in pixels.
const MESSAGE_RADIUS: f64 = 22.0;
/// The distance within which it selects a link.
const LINK_RADIUS: f64 = 12.0;
/// The distance within which it selects a message if no link is near, or one that it has pointed at before.
const WIDE_RADIUS: f64 = 32.0;

#[derive(Default)]
pub(crate) struct Shared {
    /// The area in which messages travel, from the stage's last layout.
    pub gutter: RefCell<Gutter>,
    pub pointer: RefCell<Pointer>,
    /// The geometry of the last frame, for hit testing.
    pub(super) flow: RefCell<Flow>,
}

/// What the user points at. It changes only when the pointer moves, not when a message passes under it.
#[derive(Clone, Copy, Default)]
pub(crate) struct Pointer {
    /// `None` if the pointer is outside the stage.
    pub(super) at: Option<Point>,
    /// The nearest message, even if it has arrived.
    pub(super) message: Option<u32>,
    /// What a click would open.
    pub(super) hovered: Option<Target>,
    /// The target of the open menu.
    pub selected: Option<Target>,
    pub press: Option<Press>,
}

/// A press of the pointer that has not been released.
#[derive(Clone, Copy)]
pub(crate) struct Press {
    pub at: Point,
    pub target: Option<Target>,
    /// Whether dragging from here draws a partition.
    pub can_drag: bool,
}

impl Shared {
    /// Returns the message in flight or the link at a point.
    pub(crate) fn target_at(&self, at: Point) -> Option<Target> {
        let flow = self.flow.borrow();
        let message_within = |radius| flow.hit(at, radius).map(Target::Message);
        // A moving message stays the target while it is near, so that it does not slip away before the click.
        let followed = message_within(WIDE_RADIUS).filter(|message| Some(*message) == self.pointer.borrow().hovered);
        let link = || flow.link_at(at, LINK_RADIUS).map(|(one, other)| Target::Link(one, other));
        followed.or_else(|| message_within(MESSAGE_RADIUS)).or_else(link).or_else(|| message_within(WIDE_RADIUS))
    }

    /// Returns whether a point is in the area of the nodes and their links.
    pub(crate) fn is_among_nodes(&self, at: Point) -> bool {
        at.x <= self.gutter.borrow().area.right() + WIDE_RADIUS
    }

    /// Records the position of the pointer, and what a click there would open.
    pub(crate) fn point_at(&self, at: Option<Point>, hovered: Option<Target>) {
        let message = match hovered {
            Some(Target::Message(id)) => Some(id),
            _ => at.and_then(|at| self.flow.borrow().pointed(at, MESSAGE_RADIUS)),
        };
        let mut pointer = self.pointer.borrow_mut();
        *pointer = Pointer { at, message, hovered, ..*pointer };
    }

    /// Returns both ends of the drag that is under way.
    pub(super) fn drag(&self) -> Option<[Point; 2]> {
        let Pointer { at, press, .. } = *self.pointer.borrow();
        Some([press.filter(|press| press.can_drag)?.at, at?])
    }

    /// Returns the nodes that the drag would partition from the others if it ended now.
    pub(crate) fn dragged_side(&self) -> Option<NodeSet> {
        let [start, end] = self.drag()?;
        self.gutter.borrow().split(start, end)
    }
}
