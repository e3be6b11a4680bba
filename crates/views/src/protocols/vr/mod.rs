//! Configures how the page presents Viewstamped Replication.
//!
//! A `ProtocolView` holds a protocol's user-facing text and display callbacks, and documents each field. Fields that
//! are not set here keep the defaults of `neutral::VIEW`.

mod narration;
mod words;

use super::{ProtocolView, neutral};

pub(super) const VIEW: ProtocolView = ProtocolView {
    id: "vr",
    in_practice: "TigerBeetle uses a variant.",
    message: words::message,
    label: narration::label,
    field: words::field,
    variable: words::variable,
    election: "starts a view change",
    narration: narration::NARRATION,
    succession: "The next node in line leads.",
    // One-word display names for the variables whose names contain spaces.
    identifiers: &[
        ("view-number on disk", "saved-view"),
        ("STARTVIEWCHANGE from", "joined"),
        ("DOVIEWCHANGE from", "reports"),
        ("RECOVERYRESPONSE from", "answers"),
    ],
    // The node's variables, as (name, explanation for the user).
    meanings: &[
        ("status", "Its status"),
        ("op-number", "Entries in its log"),
        ("client-table", "Number of the latest request of each client"),
        ("v′", "The last view in which its status was normal"),
        ("nonce", "How often it has started"),
        ("prepared", "Last op-number that each backup has acknowledged"),
        ("state transfer", "It has requested missing entries"),
        ("STARTVIEWCHANGE from", "Nodes that have joined the view change"),
        ("DOVIEWCHANGE from", "Nodes that have sent it their logs"),
        ("RECOVERYRESPONSE from", "Nodes that have answered its recovery"),
    ],
    ..neutral::VIEW
};
