//! The disk of a node of the fixed-sequencer protocol.

use crate::persistent_map::PersistentMap;
use crate::persistent_vec::PersistentVec;
use crate::protocol::{Command, Stable};
use crate::protocols::dissemination::Envelope;

/// The node's requests to the sequencer, and the known part of the sequence.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The node's own messages, in the order in which it broadcast them. Empty at the sequencer, which appends its own
    /// messages directly to `orders`.
    pub requests: PersistentVec<Command>,
    /// The known prefix of the sequence, without gaps. The sequencer has the whole sequence.
    pub orders: PersistentVec<Envelope<()>>,
    /// Messages that arrived out of order, by sequence number.
    pub(crate) early: PersistentMap<u64, Envelope<()>>,
    /// The link number up to which all receivers had acknowledged every message (requests or, at the sequencer, orders)
    /// at the last write. It only avoids retransmissions after a restart.
    pub(crate) settled: u64,
}

/// An atomic write to the disk.
#[derive(Clone, Debug)]
pub enum Write {
    /// Appends one of the node's own messages.
    Request { command: Command, settled: u64 },
    /// Stores the message with the sequence number `seqnum`.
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
