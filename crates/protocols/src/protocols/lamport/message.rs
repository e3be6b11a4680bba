//! The messages of Lamport's total order.

use crate::fields;
use crate::protocol::{self, Command, Contents, Fields, MessageKind, NodeId, Purpose, message_kinds};

/// A message. A node numbers its `Data` and `Ack` messages from 1, and stamps them with the `time` on its logical clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// A broadcast message.
    Data { number: u64, time: u64, command: Command },
    /// Acknowledges the `Data` message of `origin` whose number is `of`.
    Ack { number: u64, time: u64, origin: NodeId, of: u64 },
    /// The sender has processed the receiver's messages up to the number `taken`. If `asks` is set, the receiver
    /// replies with its own `Status`.
    Status { taken: u64, asks: bool },
}

impl protocol::Message for Message {
    message_kinds! {
        Data => MessageKind::new("Data", "DATA"),
        Ack => MessageKind::new("Ack", "ACK").reply(),
        Status => MessageKind::new("Status", "st").heartbeat(),
    }

    fn data(&self) -> Fields {
        match self {
            Message::Data { number, time, command } => fields!["number": number, "t": time, "m": command],
            Message::Ack { number, time, origin, of } => {
                fields!["number": number, "t": time, "origin": origin, "of": of]
            }
            Message::Status { taken, asks } => fields!["taken": taken, "asks": asks],
        }
    }

    fn contents(&self) -> Contents {
        match self {
            Message::Data { command, .. } => Contents::new(Purpose::Store).commands([(0, *command)]),
            Message::Ack { .. } => Contents::new(Purpose::Stored),
            Message::Status { .. } => Contents::new(Purpose::Alive),
        }
    }
}
