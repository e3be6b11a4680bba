//! The disk of a broadcasting node.

use super::message::{Envelope, Stamp};
use crate::persistent_vec::PersistentVec;
use crate::protocol::{NodePermutation, Permute, Stable};

/// The messages that the node has broadcast or received, in that order. A restarted node rebuilds the rest of its state
/// from them, including the order of its deliveries, because every delivery rule is deterministic.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Disk<S: Clone> {
    /// The messages, in a vector that shares its memory with checkpoints.
    pub envelopes: PersistentVec<Envelope<S>>,
    /// The link number up to which all other nodes had acknowledged every message at the last write. It only avoids
    /// retransmissions after a restart, so it needs no write of its own.
    pub(crate) settled: u64,
}

// A derived implementation would require `S: Default`.
impl<S: Clone> Default for Disk<S> {
    fn default() -> Self {
        Disk { envelopes: PersistentVec::default(), settled: 0 }
    }
}

/// A disk write that appends one message.
#[derive(Clone, Debug)]
pub struct Append<S> {
    /// The message that was broadcast or received.
    pub envelope: Envelope<S>,
    /// The new value of [`Disk::settled`].
    pub(crate) settled: u64,
}

impl<S: Stamp> Stable for Disk<S> {
    type Write = Append<S>;

    fn apply(&mut self, write: &Append<S>) {
        self.envelopes.push(write.envelope.clone());
        self.settled = write.settled;
    }
}

impl Permute for Disk<()> {
    fn permute(&mut self, permutation: &NodePermutation) {
        let renamed =
            |envelope: &Envelope<()>| Envelope { origin: permutation.node(envelope.origin), ..envelope.clone() };
        self.envelopes = self.envelopes.iter().map(renamed).collect();
    }
}
