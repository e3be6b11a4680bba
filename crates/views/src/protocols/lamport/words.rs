//! User-facing text for Lamport's total-order broadcast, which orders messages by logical timestamp.
//!
//! The page shows these descriptions when the user inspects a message or a node.

use crate::protocols::broadcast;
use crate::protocols::facts::{FieldKind, Sent, Speech, Subject};
use consensus_protocols::protocol::Datum;
use consensus_protocols::protocols::lamport::{Lamport, Message};

/// Describes an in-flight message, as a sentence whose subject (the sender) is added later.
pub(super) fn message(sent: &Sent<'_>) -> Option<Speech> {
    let to = sent.to();
    Some(Speech::new(match sent.message::<Lamport>()? {
        Message::Data { time, .. } => {
            format!("sends its message {} to {to}, with the timestamp {time}", broadcast::words::quoted(sent))
        }
        Message::Ack { time, origin, .. } => {
            format!("tells {to} that it has a message of {origin}, and that its clock has reached {time}")
        }
        Message::Status { taken: 0, .. } => format!("tells {to} that it has processed none of its messages"),
        Message::Status { taken, .. } => format!("tells {to} that it has processed its messages up to number {taken}"),
    }))
}

/// Returns the label and the display format of the message field `name`.
pub(super) fn field(name: &str) -> Option<(&'static str, FieldKind)> {
    let label = match name {
        "t" => "Timestamp",
        "number" => "Number among its sender’s messages",
        "of" => "Number of the acknowledged message",
        "taken" => "Has the receiver’s messages up to number",
        "asks" => "Wants an answer",
        _ => return broadcast::words::field(name),
    };
    Some((label, FieldKind::Plain))
}

/// Describes the node's variable `name`, whose value is `datum`. Returns `None` if it has no description.
pub(super) fn variable(name: &str, datum: &Datum, node: &Subject<'_>) -> Option<String> {
    match name {
        "clock" => Some(format!("Its logical clock is {}.", datum.number()?)),
        _ => broadcast::words::variable(name, datum, node),
    }
}
