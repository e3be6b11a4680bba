//! The fixed sequencer. Its picture and its variables are those of the other broadcasts.

mod narration;
mod words;

use super::{Presenter, ProtocolView, broadcast, neutral};

pub(super) const VIEW: ProtocolView = ProtocolView {
    id: "sequencer",
    message: words::message,
    label: narration::label,
    field: words::field,
    variable: broadcast::words::variable,
    narration: narration::NARRATION,
    meanings: &[
        ("unacked", "Messages that each node has yet to acknowledge"),
        ("pending", "Messages held back, each with its sequence number"),
        ("unnumbered", "Its own broadcasts that still wait for a sequence number"),
        ("seqnum", "The next sequence number"),
    ],
    ..neutral::VIEW
};

pub const PRESENTER: Presenter = VIEW.presenter();
