//! Configures how the page presents Ben-Or's randomised binary consensus.
//!
//! A `ProtocolView` holds a protocol's user-facing text and display callbacks, and documents each field. Fields that
//! are not set here keep the defaults of `neutral::VIEW`.

mod narration;
mod progress;
pub mod votes;
pub mod words;

use super::picture::Picture;
use super::{ProtocolView, neutral};
use std::rc::Rc;
use votes::Votes;

pub(super) const VIEW: ProtocolView = ProtocolView {
    id: "ben-or",
    in_practice: "A textbook protocol.",
    message: words::message,
    field: words::field,
    variable: words::variable,
    recorded: &votes::VARIABLES,
    picture: |perspective, cluster, past, capacity| {
        Picture::Votes(Rc::new(Votes::of(perspective, cluster, past, capacity)))
    },
    narration: narration::NARRATION,
    topic: Some("flp"),
    // One-word display names for the variables whose names contain spaces.
    identifiers: &[
        ("reported 0", "reported[0]"),
        ("reported 1", "reported[1]"),
        ("proposed 0", "proposed[0]"),
        ("proposed 1", "proposed[1]"),
        ("proposed ?", "proposed[?]"),
    ],
    // The node's variables, as (name, explanation for the user).
    meanings: &[
        ("x", "Its estimate"),
        ("proposal", "Its proposal in this round"),
        ("reported 0", "Nodes that reported 0 in this round"),
        ("reported 1", "Nodes that reported 1 in this round"),
        ("proposed 0", "Nodes that proposed 0 in this round"),
        ("proposed 1", "Nodes that proposed 1 in this round"),
        ("proposed ?", "Nodes that proposed no value in this round"),
        ("known", "Nodes that it knows to have decided"),
    ],
    work: progress::of,
    all_to_all: &["Report", "Proposal"],
    ..neutral::VIEW
};
