//! The messages that wait, are held or are late, by receiver.

use super::signs::{Glyph, Sign};
use consensus_engine::protocol::{MessageKind, NodeId};
use std::collections::BTreeSet;

/// A message that stands in the row of its receiver.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Waiting {
    pub id: u32,
    pub from: NodeId,
    pub to: NodeId,
    pub kind: MessageKind,
    pub sign: Sign,
    /// Whether it has taken longer than the network's bound.
    pub late: bool,
    /// Whether it can have an effect; see [`matters`](super::flights::matters).
    pub matters: bool,
}

/// All that the rows and the legend need to know about the messages. It changes less often than their positions do.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Inboxes {
    /// The messages that wait, the oldest first.
    pub waiting: Vec<Waiting>,
    /// Whether the visitor delivers the messages, each with a click.
    pub by_hand: bool,
    /// Whether messages often wait in this run. The ways then keep clear of the inboxes, even of empty ones.
    pub expected: bool,
    /// Whether a beat is being told.
    pub told: bool,
    /// Whether a lesson asks what the moving messages will do.
    pub(crate) asked: bool,
    /// In a beat of answers: the node that has asked, how many nodes it has on its side, and how many it needs.
    pub(crate) tally: Option<(NodeId, usize, usize)>,
    /// The shapes of the moving messages.
    pub glyphs: BTreeSet<Glyph>,
    /// Whether a lost message is on the stage.
    pub loses: bool,
}

impl Inboxes {
    /// Returns whether the cards stand away from their nodes, so that the ways of the messages that matter now reach the nodes.
    pub(crate) fn stand_back(&self) -> bool {
        (self.told || self.asked) && !self.by_hand
    }

    /// Returns the messages that wait for a node, the oldest first.
    pub fn of(&self, node: NodeId) -> impl Iterator<Item = &Waiting> {
        self.waiting.iter().filter(move |message| message.to == node)
    }
}
