//! The messages to and from the sequencer.

use crate::fields;
use crate::protocol::{self, Contents, Fields, MessageKind, Purpose, message_kinds};
use crate::protocols::dissemination::Envelope;

/// A message between nodes. An `Ack` identifies a `Request` by `envelope.number`, and an `Order` by `seqnum`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Asks the sequencer to assign a sequence number.
    Request { envelope: Envelope<()> },
    /// The sequencer sends the message with its number `seqnum`.
    Order { seqnum: u64, envelope: Envelope<()> },
    /// The receiver has the sender's message `link` on its disk.
    Ack { link: u64 },
}

impl protocol::Message for Message {
    message_kinds! {
        Request => MessageKind::new("Request", "REQ"),
        Order => MessageKind::new("Order", "ORD"),
        Ack => MessageKind::new("Ack", "ack").reply().heartbeat(),
    }

    fn data(&self) -> Fields {
        match self {
            Message::Request { envelope } => envelope.data(),
            Message::Order { seqnum, envelope } => [fields!["seqnum": seqnum], envelope.data()].concat(),
            Message::Ack { link } => fields!["link": link],
        }
    }

    fn contents(&self) -> Contents {
        match self {
            Message::Request { envelope } => Contents::new(Purpose::Store).commands([(0, envelope.command)]),
            // A sequence number is final as soon as it is assigned.
            Message::Order { seqnum, envelope } => {
                Contents::new(Purpose::Store).commands([(*seqnum, envelope.command)]).confirmed(*seqnum)
            }
            Message::Ack { .. } => Contents::new(Purpose::Stored),
        }
    }
}
