//! The labels of the menus that the side panels do not have.

use consensus_protocols::protocol::NodeId;

pub(crate) const TIME_OUT: &str = "Time out now";
pub(crate) const DELIVER_TO_IT: &str = "Deliver all to it";
pub(crate) const DELIVER_ROUND: &str = "Deliver one round";
pub(crate) const DROP_ALL: &str = "Drop all";
pub(crate) const LOOK_INSIDE: &str = "Look inside";
pub(crate) const ITS_LINK: &str = "Its link";
pub(crate) const MORE: &str = "More actions";
pub(crate) const SLOW_BY_A_SECOND: &str = "Slow it down by 1 s";
pub(crate) const SET_CLOCK_BACK: &str = "Set its clock back by 200 ms";
pub(crate) const CUT_OUTGOING: &str = "Cut what it sends";
pub(crate) const CUT_INCOMING: &str = "Cut what it receives";
pub(crate) const CUT_BOTH_WAYS: &str = "Cut both ways";
pub(crate) const MEND: &str = "Mend it";
pub(crate) const DROP_PACKET: &str = "Drop its packet: TCP sends it again";
pub(crate) const TCP_NOTE: &str = "This link is a TCP connection, so a cut stops both directions.";
pub(crate) const PARTITION_NOTE: &str = "A partition separates these nodes.";

pub(super) fn link_to(node: NodeId) -> String {
    format!("Link to {node}")
}

pub(super) fn link_between(one: NodeId, other: NodeId) -> String {
    format!("Link between {one} and {other}")
}

/// Returns the label of an action on one direction of a link, as in "Cut n0 → n1".
pub(super) fn directed(verb: &str, from: NodeId, to: NodeId) -> String {
    format!("{verb} {from} → {to}")
}
