//! Configures how the page presents Zab, ZooKeeper's atomic broadcast.
//!
//! A `ProtocolView` holds a protocol's user-facing text and display callbacks, and documents each field. Fields that
//! are not set here keep the defaults of `neutral::VIEW`.

mod narration;
mod words;

use super::{ProtocolView, neutral};

pub(super) const VIEW: ProtocolView = ProtocolView {
    id: "zab",
    in_practice: "Used by ZooKeeper.",
    message: words::message,
    label: narration::label,
    vote: Some(narration::vote),
    has_fewer_losses: narration::has_fewer_losses,
    has_zxids: true,
    field: words::field,
    variable: words::variable,
    narration: narration::NARRATION,
    succession: "The node with the newest history in a quorum leads, and its followers copy that history.",
    // One-word display names for the variables whose names contain spaces.
    identifiers: &[
        ("CEPOCH of", "joined"),
        ("ACK-E of", "promisers"),
        ("NEWLEADER sent to", "recipients"),
        ("ACK-LD of", "synced"),
    ],
    // The node's variables, as (name, explanation for the user).
    meanings: &[
        ("state", "Whether it is looking for a leader, following or leading"),
        ("round", "Its election round"),
        ("phase", "Its phase"),
        ("CEPOCH of", "Nodes that have reported their last promised epoch"),
        ("ACK-E of", "Nodes that have promised the new epoch"),
        ("NEWLEADER sent to", "Nodes to which it has sent the new history"),
        ("ACK-LD of", "Nodes that have adopted the new history"),
    ],
    ..neutral::VIEW
};
