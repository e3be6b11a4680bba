//! The disk of a broadcasting node.

use super::message::{Envelope, Stamp};
use crate::persistent_vec::PersistentVec;
use crate::protocol::{NodePermutation, Permute, Stable};

/// The messages that the node has broadcast or received, in that order. The rest of its state follows from them, also
/// the order of its deliveries, because the rule of each protocol is deterministic.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Disk<S: Clone> {
    /// The messages. Shared with the copies that checkpoints keep.
    pub envelopes: PersistentVec<Envelope<S>>,
    /// The number of sent messages, from the first one on, that all other nodes had acknowledged at the last write. It
    /// only avoids repeats after a restart, so it needs no write of its own.
    pub settled: u64,
}

// Derived, it would ask for a default stamp.
impl<S: Clone> Default for Disk<S> {
    fn default() -> Self {
        Disk { envelopes: PersistentVec::default(), settled: 0 }
    }
}

/// One write: another message.
#[derive(Clone, Debug)]
pub struct Append<S> {
    /// The message.
    pub envelope: Envelope<S>,
    /// The new value of [`Disk::settled`].
    pub settled: u64,
}

impl<S: Stamp> Stable for Disk<S> {
    type Write = Append<S>;

    fn apply(&mut self, write: &Append<S>) {
        self.envelopes.push(write.envelope.clone());
        self.settled = write.settled;
    }
}

impl Permute for Disk<()> {
    fn permute(&mut self, names: &NodePermutation) {
        let renamed = |envelope: &Envelope<()>| Envelope { origin: names.node(envelope.origin), ..envelope.clone() };
        self.envelopes = self.envelopes.iter().map(renamed).collect();
    }
}
