//! The disk of a node of the fixed-sequencer protocol.

use crate::persistent_map::PersistentMap;
use crate::persistent_vec::PersistentVec;
use crate::protocol::{Command, Stable};
use crate::protocols::dissemination::Envelope;

/// The node's requests to the sequencer, and the known part of the sequence.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The node's own messages, in the order of their numbers. Empty at the sequencer, whose messages are in the
    /// sequence at once.
    pub requests: PersistentVec<Command>,
    /// The sequence without gaps. The sequencer has all of it.
    pub orders: PersistentVec<Envelope<()>>,
    /// Messages that arrived before earlier messages of the sequence.
    pub early: PersistentMap<u64, Envelope<()>>,
    /// The number of sent messages (requests or, at the sequencer, orders), from the first one on, that all receivers
    /// had acknowledged at the last write. It only avoids repeats after a restart.
    pub settled: u64,
}

/// One write.
#[derive(Clone, Debug)]
pub enum Write {
    /// The node broadcasts one more message.
    Request { command: Command, settled: u64 },
    /// The message with this number is known.
    Order { seqnum: u64, envelope: Envelope<()>, settled: u64 },
}

impl Stable for Disk {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        match write {
            Write::Request { command, settled } => {
                self.requests.push(*command);
                self.settled = *settled;
            }
            Write::Order { seqnum, envelope, settled } => {
                self.early.insert(*seqnum, envelope.clone());
                while let Some(envelope) = self.early.remove(&(self.orders.len() as u64 + 1)) {
                    self.orders.push(envelope);
                }
                self.settled = *settled;
            }
        }
    }
}
