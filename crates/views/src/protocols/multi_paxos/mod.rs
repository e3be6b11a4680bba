//! Configures how the page presents Multi-Paxos.
//!
//! A `ProtocolView` holds a protocol's user-facing text and display callbacks, and documents each field. Fields that
//! are not set here keep the defaults of `neutral::VIEW`.

mod narration;
mod words;

use super::{ProtocolView, neutral};

pub(super) const VIEW: ProtocolView = ProtocolView {
    id: "multi-paxos",
    in_practice: "Spanner and MySQL Group Replication use Paxos variants.",
    message: words::message,
    field: words::field,
    variable: words::variable,
    election: "begins a new ballot",
    decides_by_position: true,
    label: narration::label,
    narration: narration::NARRATION,
    succession: "Any node may take over, and learns what a quorum has accepted.",
    // The node's variables, as (name, explanation for the user).
    meanings: &[
        ("ballot", "Its own present ballot"),
        ("promises", "Nodes that have promised that ballot"),
        ("seen", "The highest ballot that it has heard of"),
        ("reports", "Accepted commands that their promises reported"),
        ("slot_in", "The next free slot"),
        ("acceptors", "Nodes that have accepted, per open slot"),
        ("queue", "Commands that wait for a slot"),
        ("snapshot", "Slots in its snapshot"),
        ("disk", "Its earlier disk"),
        ("heard since check", "Nodes that have answered since it last checked for a quorum"),
    ],
    ..neutral::VIEW
};
