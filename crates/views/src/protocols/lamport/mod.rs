//! Configures how the page presents Lamport's total-order broadcast, which orders messages by logical timestamp. It
//! shares the visualisation of the other broadcasts, and adds each node's queue.
//!
//! A `ProtocolView` holds a protocol's user-facing text and display callbacks, and documents each field. Fields that
//! are not set here keep the defaults of `neutral::VIEW`.

mod narration;
mod queue;
mod words;

use super::{ProtocolView, neutral};

pub(super) const VIEW: ProtocolView = ProtocolView {
    id: "lamport",
    in_practice: "A textbook protocol.",
    message: words::message,
    field: words::field,
    variable: words::variable,
    label: narration::label,
    narration: narration::NARRATION,
    // The node's variables, as (name, explanation for the user).
    meanings: &[
        ("queue", "Messages that wait, each with its timestamp and its sender"),
        ("heard[]", "Highest timestamp processed, per node"),
        ("sent", "Messages that it has numbered and sent"),
        ("taken[]", "Messages processed without a gap, per node"),
        ("early", "Messages that have overtaken an earlier one, each with its number and its sender"),
        ("has[]", "Its own messages that each node is known to have"),
    ],
    work: queue::of,
    all_to_all: &["Ack"],
    ..neutral::VIEW
};
