//! Best-effort broadcast: send to all.
//!
//! The simplest broadcast. If the sender is correct, every node gets the message. If the sender crashes while it sends,
//! some nodes get the message and others never do. Cachin, Guerraoui, Rodrigues, 2nd ed., §3.2, Algorithm 3.1 ("Basic
//! Broadcast"), for the asynchronous crash-stop model and any number of crashes.
//!
//! Promised: *Validity* (every correct node delivers the messages of correct nodes), *No duplication*,
//! *No creation*. Not promised: that the nodes agree on what they deliver, or any order.
//!
//! | message | fields | sent when | effect |
//! |---|---|---|---|
//! | `Data` | origin, number, m, link | a client's command arrives; sent to all other nodes | delivered, if it is new |
//! | `Ack` | link | a `Data` is on the disk | the sender stops retransmitting it |
//!
//! On the disk: every message that the node broadcast or delivered, in the order of delivery. A node delivers its
//! own message at once.
//!
//! Deviations from the book: the links (see [`super::links`]) retransmit a message until it is acknowledged, not for
//! ever. Nodes also have a disk, which the crash-stop model lacks. A restarted node therefore never reuses a sequence
//! number, and repeats its earlier deliveries from index 1.

pub mod pseudocode;

use super::dissemination::{BROADCAST, Broadcast, DeliveryRule, Envelope, Outlet};
use crate::protocol::{NodeId, NodePermutation, Permute, ProtocolInfo, Pseudocode, Variant};

/// The state of one node.
pub type BestEffort = Broadcast<AtOnce, false>;

/// Delivers each message when it arrives.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct AtOnce;

impl DeliveryRule for AtOnce {
    type Stamp = ();
    type Broken = ();

    const INFO: &'static ProtocolInfo = &ProtocolInfo {
        id: "best-effort",
        title: "Best-effort broadcast",
        about: "Every correct node delivers what a correct node broadcasts. If the sender crashes, some nodes may \
                miss the message.",
        promises: &["Validity", "No duplication", "No creation"],
        ..BROADCAST
    };
    const VARIANTS: &'static [Variant<()>] = &[];
    const PSEUDOCODE: Option<&'static Pseudocode> = Some(pseudocode::PSEUDOCODE);

    fn new(_: usize) -> Self {
        AtOnce
    }

    fn stamp(&self, _: NodeId) {}

    fn arrives_reporting(&mut self, _: Option<()>, _: NodeId, envelope: &Envelope<()>, out: &mut impl Outlet) {
        out.report(pseudocode::DELIVER, envelope.command);
        out.deliver(envelope.command);
    }
}

impl Permute for AtOnce {
    fn permute(&mut self, _: &NodePermutation) {}
}
