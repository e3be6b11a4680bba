//! The room in which messages move.

use super::cards::Inbox;
use crate::geometry::Rect;

/// The part of the gutter that the ways of a beat leave to labels and inboxes.
pub(super) const BEAT_MARGIN: f64 = 0.42;

/// The room to the left of the nodes, as far as moving messages need to know it.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Gutter {
    /// All that a sign or a label may use.
    pub area: Rect,
    pub font: f64,
    /// The place of each node, by its number.
    pub(crate) discs: Vec<Rect>,
    /// By node: where a way to it ends: at the node, or at the inbox in front of it.
    pub(crate) tails: Vec<f64>,
    /// The edge to the left of which the ways turn.
    pub(crate) clear: f64,
    /// The right edge of the inboxes that stand away from their nodes.
    pub(crate) stepped_back: f64,
    /// The cards and notes that signs and labels keep off.
    pub(crate) taken: Vec<Rect>,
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
        Gutter { area, font, discs, tails, clear, stepped_back, taken, walls: Vec::new() }
    }
}
