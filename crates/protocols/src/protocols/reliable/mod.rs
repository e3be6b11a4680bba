//! Reliable broadcast: every node that gets a message passes it on.
//!
//! Either every correct node delivers a message or none does, even if its sender crashes while it sends. Cachin,
//! Guerraoui, Rodrigues, 2nd ed., §3.3, Algorithm 3.3 ("Eager Reliable Broadcast"), which is also the diffusion
//! algorithm of Hadzilacos and Toueg 1994. For the asynchronous crash-stop model and any number of crashes, without a
//! failure detector. It costs n² messages for each broadcast.
//!
//! Promised: *Validity*, *No duplication*, *No creation*, *Agreement* among correct nodes. Agreement is not uniform:
//! a node may deliver a message and crash before any relay arrives. No other node then delivers the message. No order
//! is promised.
//!
//! | message | fields | sent when | effect |
//! |---|---|---|---|
//! | `Data` | origin, number, m, link | a client's command arrives; sent to all other nodes | as `Relay` |
//! | `Relay` | origin, number, m, link | another node's message arrives for the first time; sent to all other nodes | relayed and delivered, if it is new |
//! | `Ack` | link | a `Data` or `Relay` is on the disk | its sender stops retransmitting it |
//!
//! On the disk: every message that the node broadcast or delivered, in the order of delivery. A node delivers its
//! own message at once.
//!
//! Deviations from the book: the links retransmit a message until it is acknowledged, not for ever. A relayed DATA is
//! called `Relay`, so that the page can show the difference. Nodes have a disk, so a restarted node never reuses a
//! sequence number, repeats its earlier deliveries from index 1, and resends the relays that may not have arrived.

pub mod pseudocode;
mod variant;

use super::dissemination::{BROADCAST, Broadcast, DeliveryRule, Envelope, Outlet};
use crate::protocol::{NodeId, NodePermutation, Permute, ProtocolInfo, Pseudocode, Variant, descriptions};
use variant::{Broken, VARIANTS};

/// The state of one node.
pub type Reliable = Broadcast<AtOnce, true>;

/// Delivers each message when it arrives.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AtOnce;

impl DeliveryRule for AtOnce {
    type Stamp = ();
    type Broken = Broken;

    const INFO: &'static ProtocolInfo = &ProtocolInfo {
        id: "reliable",
        title: "Reliable broadcast",
        about: "Nodes forward every new message, so that all correct nodes deliver the same messages even if the \
                sender crashes.",
        promises: &["Validity", "No duplication", "No creation", "Agreement"],
        variants: &descriptions(&VARIANTS),
        ..BROADCAST
    };
    const VARIANTS: &'static [Variant<Broken>] = &VARIANTS;
    const PSEUDOCODE: Option<&'static Pseudocode> = Some(pseudocode::PSEUDOCODE);

    fn new(_: usize) -> Self {
        AtOnce
    }

    fn stamp(&self, _: NodeId) {}

    fn arrives_reporting(&mut self, _: Option<Broken>, _: NodeId, envelope: &Envelope<()>, out: &mut impl Outlet) {
        out.report(pseudocode::DELIVER, envelope.command);
        out.deliver(envelope.command);
    }

    fn relays(broken: Option<Broken>) -> bool {
        broken != Some(Broken::NoRelay)
    }
}

impl Permute for AtOnce {
    fn permute(&mut self, _: &NodePermutation) {}
}
