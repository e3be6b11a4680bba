//! State-space reductions for the model checker; see [`Reductions`].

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

    fn without_learning(message: PaxosMessage) -> Option<PaxosMessage> {
        let learning = matches!(message, PaxosMessage::Accepted { .. } | PaxosMessage::Decided { .. });
        (!learning).then_some(message)
    }

    /// Classifies Nack as a shortcut, which the checker need not send.
    ///
    /// A Nack makes the proposer abandon its ballot and later try one above the competing ballot. The Prepare of the
    /// competing ballot was also sent to the proposer, and has the same effect. It additionally makes the node promise
    /// that ballot, but the promise for the node's own next ballot supersedes this one.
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
