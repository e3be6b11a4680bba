//! State-space reductions for the model checker; see [`Reductions`].
//!
//! The checker explores every order of messages and timeouts. It can therefore omit a *shortcut*: a message that only
//! makes its receiver do sooner what the receiver can also do without it. `AnsweredByShortcut` marks a request whose
//! reply can be a shortcut. The request itself is always sent. A search that does send shortcuts keeps even an outdated
//! request, because it still triggers a `Nack`.

use super::config::Config;
use super::message::PaxosMessage;
use super::stable::Disk;
use super::variant::Broken;
use super::{Paxos, Phase};
use crate::protocol::{DeliveryEffect, Interchangeable, NodeId, NodePermutation, Permute, Reductions, Symmetry};

impl Reductions for Paxos {
    /// Returns `true` except in the variants whose bug is in the learner, where the checker must explore learning.
    fn learning_is_passive(config: &Config) -> bool {
        !matches!(config.broken, Some(Broken::CountPerValue | Broken::CountMessages | Broken::DecideOnOne))
    }

    /// Removes the messages that only learners read. The checker detects a chosen value from the acceptances instead.
    fn without_learning(message: PaxosMessage) -> Option<PaxosMessage> {
        let learning = matches!(message, PaxosMessage::Accepted { .. } | PaxosMessage::Decided { .. });
        (!learning).then_some(message)
    }

    /// Classifies `Nack` as a shortcut.
    ///
    /// Suppose that n0 tries ballot 3, and an acceptor has already promised n1's ballot 4:
    ///
    /// - With the `Nack`, n0 learns of ballot 4, abandons ballot 3, and later tries a higher one, say 6.
    /// - Without it, n0 does the same when it receives n1's `Prepare` for ballot 4, which was sent to every node.
    ///
    /// In the second run n0 also promises ballot 4, but that difference disappears when n0 promises its own ballot 6.
    fn delivery_effect(config: &Config, message: &PaxosMessage) -> DeliveryEffect {
        match message {
            PaxosMessage::Prepare { .. } | PaxosMessage::Accept { .. } => DeliveryEffect::AnsweredByShortcut,
            PaxosMessage::Nack { .. } if config.persists_ballots() => DeliveryEffect::Shortcut,
            _ => DeliveryEffect::Essential,
        }
    }

    /// Returns whether `message` can no longer have an effect.
    ///
    /// Promises never decrease, and a proposer never returns to a ballot that it has left. A request below the promise
    /// is either rejected or answered with the decision, which its sender can also learn from the acceptances.
    fn is_obsolete(&self, config: &Config, _: NodeId, message: &PaxosMessage) -> bool {
        if !config.persists_ballots() {
            return false;
        }
        match *message {
            PaxosMessage::Prepare { ballot } | PaxosMessage::Accept { ballot, .. } => ballot < self.disk.promised,
            PaxosMessage::Promise { ballot, .. } => {
                !matches!(self.phase, Phase::Preparing { ballot: own, .. } if own == ballot)
            }
            PaxosMessage::Accepted { .. } => self.disk.decided.is_some(),
            PaxosMessage::Nack { .. } | PaxosMessage::Decided { .. } => false,
        }
    }

    /// Treats only nodes that never propose as interchangeable, because a ballot encodes the id of its proposer.
    fn symmetry(_: &Config) -> Option<Symmetry<Paxos>> {
        Some(Symmetry::new(Interchangeable::Silent))
    }
}

impl Config {
    /// Returns whether promises and ballots survive a crash. The message reductions are sound only if they do.
    fn persists_ballots(&self) -> bool {
        self.broken != Some(Broken::VolatileRound) && self.broken != Some(Broken::PromiseWithoutPersist)
    }
}

impl Permute for Paxos {
    fn permute(&mut self, permutation: &NodePermutation) {
        self.me = permutation.node(self.me);
        self.known = permutation.set(self.known);
        for tally in &mut self.tallies {
            tally.acceptors = permutation.set(tally.acceptors);
        }
        if let Phase::Preparing { promises, .. } = &mut self.phase {
            *promises = permutation.set(*promises);
        }
    }
}

impl Permute for Disk {
    /// Does nothing, because commands and ballots never refer to an interchangeable node.
    fn permute(&mut self, _: &NodePermutation) {}
}

impl Permute for PaxosMessage {
    fn permute(&mut self, permutation: &NodePermutation) {
        if let PaxosMessage::Decided { known, .. } = self {
            *known = permutation.set(*known);
        }
    }
}
