//! The messages to and from the sequencer in words.

use crate::protocols::broadcast;
use crate::protocols::facts::{FieldKind, Sent, Speech};
use consensus_engine::protocol::NodeRole;
use consensus_engine::protocols::sequencer::{Message, Sequencer};

pub fn message(sent: &Sent<'_>) -> Option<Speech> {
    let (to, name) = (sent.to(), broadcast::words::quoted(sent));
    Some(match sent.message::<Sequencer>()? {
        Message::Request { .. } => Speech::new(format!("requests a sequence number for {name} from {to}")),
        Message::Order { seqnum, .. } => {
            Speech::by((NodeRole::Leader, "sequencer"), format!("tells {to} that {name} has sequence number {seqnum}"))
        }
        Message::Ack { .. } => Speech::new(format!("acknowledges a message from {to}")),
    })
}

pub fn field(name: &str) -> Option<(&'static str, FieldKind)> {
    if name == "seqnum" { Some(("Sequence number", FieldKind::Plain)) } else { broadcast::words::field(name) }
}
