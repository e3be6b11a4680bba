//! Configures how the page presents total-order broadcast with a fixed sequencer, a node that numbers all messages. It
//! shares the visualisation and the variables of the other broadcasts.
//!
//! A `ProtocolView` holds a protocol's user-facing text and display callbacks, and documents each field. Fields that
//! are not set here keep the defaults of `neutral::VIEW`.

mod narration;
mod words;

use super::{ProtocolView, broadcast, neutral};

pub(super) const VIEW: ProtocolView = ProtocolView {
    id: "sequencer",
    in_practice: "JGroups has a variant with failover.",
    message: words::message,
    label: narration::label,
    field: words::field,
    variable: broadcast::words::variable,
    narration: narration::NARRATION,
    // The node's variables, as (name, explanation for the user).
    meanings: &[
        ("unacked", "Messages that each node has yet to acknowledge"),
        ("pending", "Messages held back, each with its sequence number"),
        ("unnumbered", "Its own broadcasts that still wait for a sequence number"),
        ("seqnum", "The next sequence number"),
    ],
    ..neutral::VIEW
};
