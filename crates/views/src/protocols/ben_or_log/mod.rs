//! Configures how the page presents the randomised log, which runs Ben-Or in each epoch to decide which nodes' batches
//! of commands to append. Each node's votes on the current batches appear beside its log.
//!
//! A `ProtocolView` holds a protocol's user-facing text and display callbacks, and documents each field. Fields that
//! are not set here keep the defaults of `neutral::VIEW`.

mod batches;
mod narration;
mod words;

use super::{ProtocolView, neutral};

pub(super) const VIEW: ProtocolView = ProtocolView {
    id: "ben-or-log",
    in_practice: "Rabia, a research system, also randomises its log.",
    message: words::message,
    field: words::field,
    variable: words::variable,
    label: narration::label,
    vote: Some(narration::vote),
    narration: narration::NARRATION,
    topic: Some("flp"),
    // The node's variables, as (name, explanation for the user).
    meanings: &[
        ("batches", "Nodes whose batches of this epoch it knows"),
        ("pending", "Commands that wait for its next batch"),
        ("decided", "Nodes on whose batches it has reached a decision"),
    ],
    work: batches::of,
    all_to_all: &["Batch", "Echo", "Union", "Votes", "Proposals", "Decided"],
    batch_message: Some("Batch"),
    ..neutral::VIEW
};
