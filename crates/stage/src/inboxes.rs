//! The undelivered messages that are drawn as cards instead of moving across the screen: those that are held back until
//! someone delivers them, and those that wait for a paused node. The cards for one receiver are its *inbox*.

use super::signs::{Glyph, Sign};
use consensus_protocols::protocol::{MessageKind, NodeId};
use std::collections::BTreeSet;

/// A message in its receiver's inbox.
#[derive(Clone, Debug, PartialEq)]
pub struct Waiting {
    pub id: u32,
    pub from: NodeId,
    pub to: NodeId,
    pub(crate) kind: MessageKind,
    pub sign: Sign,
    /// Whether it has taken longer than the network's bound.
    pub(crate) late: bool,
    /// Whether it can have an effect; see [`matters`](super::flights::matters).
    pub(crate) matters: bool,
    /// Whether it waits for someone to deliver it. Otherwise it has reached a paused node.
    pub(crate) is_held: bool,
}

/// What the static layout (the rows and the legend) needs to know about the messages. Unlike the coordinates of moving
/// messages, this does not change in every frame.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Inboxes {
    /// The messages that wait, the oldest first.
    pub waiting: Vec<Waiting>,
    /// Whether the user delivers each message manually, by clicking it.
    pub by_hand: bool,
    /// Whether waiting messages are expected in this run. Message paths then leave space even for empty inboxes.
    pub(crate) expected: bool,
    /// Whether a beat (one narrated step of the run) is being shown.
    pub is_narrated: bool,
    /// Whether a lesson asks what the moving messages will do.
    pub(crate) asked: bool,
    /// In a beat that shows replies: the requesting node, its number of supporters, and the quorum size.
    pub(crate) tally: Option<(NodeId, usize, usize)>,
    /// The shapes of the moving messages.
    pub glyphs: BTreeSet<Glyph>,
    /// Whether a lost message is being drawn.
    pub(crate) loses: bool,
    /// Whether an adversary withholds a message that is drawn on its lane.
    pub(crate) withholds: bool,
    /// The number of late messages that are still on their way.
    pub(crate) late: usize,
}

impl Inboxes {
    /// Returns whether a beat (one narrated step of the run) is being shown.
    pub(crate) fn is_narrating(&self) -> bool {
        self.is_narrated
    }

    /// Returns whether a lesson asks what the moving messages will do.
    pub(crate) fn has_lesson_question(&self) -> bool {
        self.asked
    }

    /// Returns whether the inboxes are moved away from their nodes, so that the paths of the messages under discussion
    /// can reach the nodes.
    pub(crate) fn are_detached(&self) -> bool {
        (self.is_narrated || self.asked) && !self.by_hand
    }

    /// Returns the messages that wait for a node, the oldest first.
    pub fn of(&self, node: NodeId) -> impl Iterator<Item = &Waiting> {
        self.waiting.iter().filter(move |message| message.to == node)
    }
}
