//! The room in which messages move.

use super::cards::Inbox;
use super::countdown::Countdown;
use crate::geometry::{Point, Rect};
use consensus_engine::protocol::{NodeId, NodeSet};

/// The part of the gutter that the ways of a beat leave to labels and inboxes.
pub(super) const BEAT_MARGIN: f64 = 0.42;

/// The room to the left of the nodes, as far as moving messages need to know it.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Gutter {
    /// All that a sign or a label may use.
    pub area: Rect,
    pub font: f64,
    /// The place of each node, by its number. That of a liar is between its faces.
    pub(crate) discs: Vec<Rect>,
    /// The places of each liar's faces, and the nodes that hear them.
    faces: Vec<(NodeId, [Rect; 2])>,
    audiences: [NodeSet; 2],
    /// By node: where a way to it ends: at the node, or at the inbox in front of it.
    pub(crate) tails: Vec<f64>,
    /// The edge to the left of which the ways turn.
    pub(crate) clear: f64,
    /// The right edge of the inboxes that stand away from their nodes.
    pub(crate) stepped_back: f64,
    /// The cards and notes that signs and labels keep off.
    pub(crate) taken: Vec<Rect>,
    /// The timers of the nodes that are about to time out.
    pub(crate) countdowns: Vec<Countdown>,
    /// The heights of the walls between the sides of the network.
    pub(crate) walls: Vec<f64>,
}

impl Gutter {
    /// Returns the gutter beside nodes with these inboxes, both by node.
    pub(crate) fn new(area: Rect, font: f64, discs: Vec<Rect>, inboxes: &[&Inbox]) -> Gutter {
        let tail = |(disc, inbox): (&Rect, &&Inbox)| {
            inbox.area().filter(|own| own.right() + 1.0 >= area.right()).map_or(disc.x, |own| own.x)
        };
        let tails: Vec<f64> = discs.iter().zip(inboxes).map(tail).collect();
        let clear = tails.iter().copied().fold(area.right(), f64::min);
        let taken: Vec<Rect> = inboxes.iter().filter_map(|inbox| inbox.area()).collect();
        let stepped_back = taken.iter().map(|own| own.right()).filter(|x| x + 1.0 < area.right()).fold(0.0, f64::max);
        Gutter { area, font, discs, tails, clear, stepped_back, taken, ..Gutter::default() }
    }

    /// Returns the node in whose row a point lies. A point among the messages belongs to no row.
    pub fn node_at(&self, at: Point) -> Option<NodeId> {
        let places =
            NodeId::all(self.discs.len()).flat_map(|node| self.places(node).iter().map(move |own| (node, own)));
        let away = |disc: &Rect| (disc.middle().y - at.y).abs();
        let (node, disc) = places.min_by(|(_, one), (_, other)| away(one).total_cmp(&away(other)))?;
        (at.x >= self.area.right() && away(disc) <= disc.height).then_some(node)
    }

    /// Returns the width of the inbox in front of a node, or 0 if no message waits there.
    pub(super) fn inbox_width(&self, node: NodeId) -> f64 {
        self.discs[node.index()].x - self.tails[node.index()]
    }

    /// Gives liars their second faces, at these places.
    pub(super) fn split(&mut self, second: impl Iterator<Item = (NodeId, Rect)>, audiences: [NodeSet; 2]) {
        self.audiences = audiences;
        for (liar, second) in second {
            let first = self.discs[liar.index()];
            self.faces.push((liar, [first, second]));
            self.discs[liar.index()].y = (first.y + second.y) / 2.0;
        }
    }

    /// Returns the places of a node: two for a liar.
    pub(super) fn places(&self, node: NodeId) -> &[Rect] {
        let faces = self.faces.iter().find(|(liar, _)| *liar == node);
        faces.map_or(&self.discs[node.index()..=node.index()], |(_, places)| places)
    }

    /// Returns the place at which `node` exchanges messages with `other`: for a liar, the face that `other` hears.
    pub(super) fn end(&self, node: NodeId, other: NodeId) -> Rect {
        let face = self.audiences.iter().position(|audience| audience.contains(other));
        *face.and_then(|face| self.places(node).get(face)).unwrap_or(&self.discs[node.index()])
    }
}
