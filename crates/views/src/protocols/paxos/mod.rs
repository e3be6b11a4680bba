//! Configures how the page presents single-decree Paxos.
//!
//! A `ProtocolView` holds a protocol's user-facing text and display callbacks, and documents each field. Fields that
//! are not set here keep the defaults of `neutral::VIEW`.

pub mod attempts;
mod narration;
pub mod words;

use super::picture::Picture;
use super::{ProtocolView, neutral};
use attempts::Attempts;
use std::rc::Rc;

pub(super) const VIEW: ProtocolView = ProtocolView {
    id: "paxos",
    in_practice: "Cassandra’s lightweight transactions use a variant.",
    message: words::message,
    field: words::field,
    variable: words::variable,
    election: "begins a new ballot",
    decides_by_position: true,
    recorded: &attempts::RECORDED,
    picture: |perspective, cluster, past, capacity| {
        Picture::Attempts(Rc::new(Attempts::of(perspective, cluster, past, capacity)))
    },
    label: narration::label,
    narration: narration::NARRATION,
    topic: Some("paxos"),
    // The node's variables, as (name, explanation for the user).
    meanings: &[
        ("known", "Nodes that it knows to have decided"),
        ("maxVBal", "The ballot in which it last accepted a value"),
        ("phase", "Its phase as a proposer"),
        ("acceptances", "Acceptances that it has heard of"),
        ("ballot", "Its own present ballot"),
        ("promises", "Nodes that have promised that ballot"),
        ("seen", "The highest ballot that it has heard of"),
    ],
    ..neutral::VIEW
};
