//! Configures how the page presents FloodSet, a synchronous consensus protocol in which nodes exchange their known
//! values for f + 1 rounds.
//!
//! A `ProtocolView` holds a protocol's user-facing text and display callbacks, and documents each field. Fields that
//! are not set here keep the defaults of `neutral::VIEW`.

pub(crate) mod concealment;
mod flooding;
pub mod known_values;
mod narration;
mod progress;
pub mod words;

use super::picture::Picture;
use super::{ProtocolView, neutral};
use known_values::Knowledge;
use std::rc::Rc;

pub(super) const VIEW: ProtocolView = ProtocolView {
    id: "floodset",
    in_practice: "A textbook protocol.",
    message: words::message,
    field: words::field,
    variable: words::variable,
    recorded: &known_values::VARIABLES,
    picture: |perspective, cluster, past, capacity| {
        Picture::Knowledge(Rc::new(Knowledge::of(perspective, cluster, past, capacity)))
    },
    label: narration::label,
    narration: narration::NARRATION,
    topic: Some("rounds"),
    // The node's variables, as (name, explanation for the user).
    meanings: &[
        ("begun", "Rounds that it has begun, including the wait before the first round"),
        ("instance", "Earlier attempts that ended without a value"),
        ("heard", "Nodes whose set of this round has arrived"),
        ("decided", "Its decision"),
    ],
    work: progress::of,
    all_to_all: &["Flood"],
    ..neutral::VIEW
};
