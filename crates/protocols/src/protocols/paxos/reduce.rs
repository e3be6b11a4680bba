//! What an exhaustive search may merge or leave out; see [`Reductions`].

use super::config::Config;
use super::message::PaxosMessage;
use super::stable::Disk;
use super::variant::Broken;
use super::{Paxos, Phase};
use crate::protocol::{DeliveryEffect, Interchangeable, NodeId, NodePermutation, Permute, Reductions, Symmetry};

impl Reductions for Paxos {
    /// P5 is a mistake of learners.
    fn learning_is_passive(config: &Config) -> bool {
        !matches!(config.broken, Some(Broken::CountPerValue | Broken::CountMessages | Broken::DecideOnOne))
    }

    fn without_learning(message: PaxosMessage) -> Option<PaxosMessage> {
        let learning = matches!(message, PaxosMessage::Accepted { .. } | PaxosMessage::Decided { .. });
        (!learning).then_some(message)
    }

    /// A refused proposer abandons its ballot, and later tries one above the ballot that refused it. The Prepare of that
    /// higher ballot was sent to it, too, and has the same effect. The promise that this costs is replaced by the promise
    /// in its next ballot.
    fn delivery_effect(config: &Config, message: &PaxosMessage) -> DeliveryEffect {
        match message {
            PaxosMessage::Prepare { .. } | PaxosMessage::Accept { .. } => DeliveryEffect::AnsweredByShortcut,
            PaxosMessage::Nack { .. } if config.remembers() => DeliveryEffect::Shortcut,
            _ => DeliveryEffect::Essential,
        }
    }

    /// Promises never decrease, and a proposer begins and leaves each of its ballots once. A message below the promise is
    /// refused, or answered with the decision, which its sender also learns from the acceptances.
    fn is_obsolete(&self, config: &Config, _: NodeId, message: &PaxosMessage) -> bool {
        config.remembers()
            && match *message {
                PaxosMessage::Prepare { ballot } | PaxosMessage::Accept { ballot, .. } => ballot < self.disk.promised,
                PaxosMessage::Promise { ballot, .. } => {
                    !matches!(self.phase, Phase::Preparing { ballot: own, .. } if own == ballot)
                }
                PaxosMessage::Accepted { .. } => self.disk.decided.is_some(),
                PaxosMessage::Nack { .. } | PaxosMessage::Decided { .. } => false,
            }
    }

    /// Ballots contain the ids of their proposers: only nodes that never propose are interchangeable.
    fn symmetry(_: &Config) -> Option<Symmetry<Paxos>> {
        Some(Symmetry::new(Interchangeable::Silent))
    }
}

impl Config {
    /// Whether promises and ballots survive a crash: the reductions of messages rest on it.
    fn remembers(&self) -> bool {
        self.broken != Some(Broken::VolatileRound) && self.broken != Some(Broken::PromiseWithoutPersist)
    }
}

impl Permute for Paxos {
    fn permute(&mut self, names: &NodePermutation) {
        self.me = names.node(self.me);
        self.known = names.set(self.known);
        self.tallies.iter_mut().for_each(|tally| tally.acceptors = names.set(tally.acceptors));
        if let Phase::Preparing { promises, .. } = &mut self.phase {
            *promises = names.set(*promises);
        }
    }
}

impl Permute for Disk {
    /// Commands and ballots name no node that is interchangeable.
    fn permute(&mut self, _: &NodePermutation) {}
}

impl Permute for PaxosMessage {
    fn permute(&mut self, names: &NodePermutation) {
        if let PaxosMessage::Decided { known, .. } = self {
            *known = names.set(*known);
        }
    }
}
