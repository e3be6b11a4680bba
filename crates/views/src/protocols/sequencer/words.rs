//! User-facing text for total-order broadcast with a fixed sequencer, a node that numbers all messages.
//!
//! The page shows these descriptions when the user inspects a message.

use crate::protocols::broadcast;
use crate::protocols::facts::{FieldKind, Sent, Speech};
use consensus_protocols::protocol::NodeRole;
use consensus_protocols::protocols::sequencer::{Message, Sequencer};

/// Describes an in-flight message, as a sentence whose subject (the sender) is added later.
pub(super) fn message(sent: &Sent<'_>) -> Option<Speech> {
    let to = sent.to();
    let name = broadcast::words::quoted(sent);
    Some(match sent.message::<Sequencer>()? {
        Message::Request { .. } => Speech::new(format!("requests a sequence number for {name} from {to}")),
        Message::Order { seqnum, .. } => {
            Speech::by((NodeRole::Leader, "sequencer"), format!("tells {to} that {name} has sequence number {seqnum}"))
        }
        Message::Ack { .. } => Speech::new(format!("acknowledges a message from {to}")),
    })
}

/// Returns the label and the display format of the message field `name`.
pub(super) fn field(name: &str) -> Option<(&'static str, FieldKind)> {
    if name == "seqnum" { Some(("Sequence number", FieldKind::Plain)) } else { broadcast::words::field(name) }
}
