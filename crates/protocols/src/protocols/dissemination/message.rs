//! The messages of the broadcasts without total order.

use crate::fields;
use crate::protocol::{self, Command, Contents, Fields, MessageKind, NodeId, NodePermutation, Permute, Purpose};
use std::fmt::Debug;
use std::hash::Hash;

/// The ordering metadata that a protocol attaches to a message, such as a vector timestamp.
pub trait Stamp: Clone + Ord + Hash + Debug + Send + Sync + 'static {
    /// Returns the stamp's name in the paper and its value as text, for the inspector, or `None` if the protocol
    /// attaches nothing.
    fn field(&self) -> Option<(&'static str, String)>;
    /// Returns the stamp as structured fields.
    fn data(&self) -> Fields {
        Vec::from_iter(self.field().map(|(name, text)| (name, text.as_str().into())))
    }
}

impl Stamp for () {
    fn field(&self) -> Option<(&'static str, String)> {
        None
    }
}

/// A broadcast message: *m* in the papers. The pair of `origin` and `number` identifies it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Envelope<S> {
    /// The node that broadcast it: sender(*m*) of Hadzilacos and Toueg.
    pub origin: NodeId,
    /// The sequence number at the origin, counted from 1 without gaps.
    pub number: u64,
    /// Additional ordering metadata.
    pub stamp: S,
    /// The command to deliver.
    pub command: Command,
}

impl<S: Stamp> Envelope<S> {
    pub(crate) fn data(&self) -> Fields {
        [fields!["origin": self.origin, "number": self.number, "m": self.command], self.stamp.data()].concat()
    }
}

/// A message between nodes. `RELAYS` says whether nodes relay the messages of other nodes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message<S, const RELAYS: bool> {
    /// The origin sends its own message; `link` is its number on the sender's links.
    Data { link: u64, envelope: Envelope<S> },
    /// The receiver has the sender's message `link` on its disk.
    Ack { link: u64 },
    /// A node relays another node's message. Cachin et al. call this DATA, too. It has a separate name so that the page
    /// can distinguish relays.
    Relay { link: u64, envelope: Envelope<S> },
}

impl<S, const RELAYS: bool> Message<S, RELAYS> {
    /// Wraps `envelope` in `Data` if `sender` is its origin, and in `Relay` otherwise.
    pub(crate) fn carrying(sender: NodeId, link: u64, envelope: Envelope<S>) -> Self {
        if envelope.origin == sender { Message::Data { link, envelope } } else { Message::Relay { link, envelope } }
    }
}

const DATA: MessageKind = MessageKind::new("Data", "DATA");
const ACK: MessageKind = MessageKind::new("Ack", "ack").reply().heartbeat();
const RELAY: MessageKind = MessageKind::new("Relay", "RLY");

impl<S: Stamp, const RELAYS: bool> protocol::Message for Message<S, RELAYS> {
    const KINDS: &'static [MessageKind] = if RELAYS { &[DATA, ACK, RELAY] } else { &[DATA, ACK] };

    fn kind(&self) -> u8 {
        match self {
            Message::Data { .. } => 0,
            Message::Ack { .. } => 1,
            Message::Relay { .. } => 2,
        }
    }

    fn data(&self) -> Fields {
        match self {
            Message::Data { link, envelope } | Message::Relay { link, envelope } => {
                [envelope.data(), fields!["link": link]].concat()
            }
            Message::Ack { link } => fields!["link": link],
        }
    }

    fn contents(&self) -> Contents {
        match self {
            Message::Data { envelope, .. } | Message::Relay { envelope, .. } => {
                Contents::new(Purpose::Store).commands([(0, envelope.command)])
            }
            Message::Ack { .. } => Contents::new(Purpose::Stored),
        }
    }
}

/// Implemented only for messages without a stamp, because a stamp may contain node IDs.
impl<const RELAYS: bool> Permute for Message<(), RELAYS> {
    fn permute(&mut self, permutation: &NodePermutation) {
        if let Message::Data { envelope, .. } | Message::Relay { envelope, .. } = self {
            envelope.origin = permutation.node(envelope.origin);
        }
    }
}
