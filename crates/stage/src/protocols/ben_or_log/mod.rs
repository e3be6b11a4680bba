//! The randomised log. Beside each log stands how the node votes on each batch of the open epoch.

mod batches;
mod narration;
mod words;

use super::{Presenter, ProtocolView, neutral};
use crate::claims::OrderClaim;

pub(super) const VIEW: ProtocolView = ProtocolView {
    id: "ben-or-log",
    message: words::message,
    field: words::field,
    variable: words::variable,
    label: narration::label,
    vote: Some(narration::vote),
    narration: narration::NARRATION,
    topic: Some("flp"),
    meanings: &[
        ("batches", "Nodes whose batches of this epoch it knows"),
        ("pending", "Commands that wait for its next batch"),
        ("decided", "Nodes on whose batches it has reached a decision"),
    ],
    work: batches::of,
    all_to_all: &["Batch", "Echo", "Union", "Votes", "Proposals", "Decided"],
    claims: |world| OrderClaim::of_log(world, OrderClaim::Voting, true),
    ..neutral::VIEW
};

pub const PRESENTER: Presenter = VIEW.presenter();
