//! The disk of a Zab node: f.p, f.a and h_f (§IV).

use super::Index;
use super::history::{Epoch, History, Txns};
use crate::protocol::{NodeId, Stable};

/// The disk of one node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ZabStable {
    /// The number of times that the node has started. It makes the names of its channels unique.
    pub starts: u32,
    /// f.p: the last NEWEPOCH that it acknowledged.
    pub accepted_epoch: Epoch,
    /// The leader to which it was promised.
    pub promised_to: Option<NodeId>,
    /// f.a: the last NEWLEADER that it acknowledged.
    pub current_epoch: Epoch,
    /// h_f.
    pub history: History,
}

/// One write. It becomes durable as a whole or not at all.
#[derive(Clone, Debug, Default)]
pub struct Write {
    /// The node starts.
    pub start: bool,
    /// f.p, and the leader to which it was promised.
    pub promise: Option<(Epoch, NodeId)>,
    /// f.a.
    pub current_epoch: Option<Epoch>,
    /// These transactions replace all transactions after this index.
    pub txns: Option<(Index, Txns)>,
}

impl Stable for ZabStable {
    type Write = Write;

    /// Keeps the number of starts, because a new TCP connection is never mistaken for an old one, whatever is on the disk.
    fn replacement_disk(&self) -> Self {
        // A node that has started only once counts from 0 again, as in released recordings. It repeats the names of its first
        // life, and rejoins once its attempts have passed them.
        let starts = if self.starts > 1 { self.starts } else { 0 };
        ZabStable { starts, ..ZabStable::default() }
    }

    fn apply(&mut self, write: &Write) {
        self.starts += u32::from(write.start);
        if let Some((epoch, leader)) = write.promise {
            (self.accepted_epoch, self.promised_to) = (epoch, Some(leader));
        }
        if let Some(epoch) = write.current_epoch {
            self.current_epoch = epoch;
        }
        if let Some((index, txns)) = &write.txns {
            self.history.replace_behind(*index, txns);
        }
    }
}
