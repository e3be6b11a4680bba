//! State-space reductions for the model checker; see [`Reductions`].

use super::message::MultiPaxosMessage;
use super::{Broken, Config, MultiPaxos, Phase};
use crate::protocol::{DeliveryEffect, NodeId, NodeSet, Reductions};

impl Reductions for MultiPaxos {
    /// Normalises the fields that do not affect which states are reachable:
    ///
    /// - `leader` only redirects clients, and `preemptions` only determines how long a node waits.
    /// - The quorum check reads only the size of `heard`, so all sets that make a quorum are equivalent.
    fn canonicalize(&mut self, config: &Config) {
        self.leader = None;
        self.preemptions = 0;
        if let Phase::Leading(leadership) = &mut self.phase
            && leadership.heard.len() + 1 >= config.quorum
        {
            leadership.heard = NodeSet::all(self.cluster_size.into()).without(self.me);
        }
    }

    /// Classifies two messages as shortcuts, which the checker need not send:
    ///
    /// - `Alive` from an up-to-date follower only lets the leader pass its quorum check. The leader also keeps leading
    ///   if that check has not happened yet.
    /// - `Nack` makes the leader abandon its ballot and later try one above the competing ballot. The Prepare of the
    ///   competing ballot was also sent to the leader, and has the same effect. It additionally makes the node promise
    ///   that ballot, but the promise for the node's own next ballot supersedes this one.
    fn delivery_effect(config: &Config, message: &MultiPaxosMessage) -> DeliveryEffect {
        use MultiPaxosMessage::{Accept, Alive, Heartbeat, Nack, Prepare};
        match message {
            Prepare { .. } | Accept { .. } | Heartbeat { .. } => DeliveryEffect::AnsweredByShortcut,
            Alive { lacks: false, .. } | Nack { .. } if config.persists_promises() => DeliveryEffect::Shortcut,
            _ => DeliveryEffect::Essential,
        }
    }

    /// Returns whether `message` can no longer have an effect.
    ///
    /// Promises never decrease, so a ballot below the promise is always rejected. A node never returns to a ballot that
    /// it has left, because its promise for that ballot is durable. An acceptance that the leader has already counted,
    /// or whose slot is chosen, only shows that the follower is connected.
    fn is_obsolete(&self, config: &Config, from: NodeId, message: &MultiPaxosMessage) -> bool {
        if !config.persists_promises() {
            return false;
        }
        match *message {
            MultiPaxosMessage::Promise { ballot, .. } => {
                !matches!(self.phase, Phase::Preparing { ballot: own, .. } if own == ballot)
            }
            MultiPaxosMessage::Accepted { ballot, slot } => match &self.phase {
                Phase::Leading(leadership) if leadership.ballot == ballot => {
                    let Some(offset) = slot.checked_sub(self.chosen + 1) else { return true };
                    leadership.acceptors.get(offset as usize).is_some_and(|acceptors| acceptors.contains(from))
                }
                _ => true,
            },
            MultiPaxosMessage::Alive { ballot, .. } => {
                !matches!(&self.phase, Phase::Leading(leadership) if leadership.ballot == ballot)
            }
            MultiPaxosMessage::Prepare { ballot, .. }
            | MultiPaxosMessage::Accept { ballot, .. }
            | MultiPaxosMessage::Heartbeat { ballot, .. } => ballot < self.promised,
            MultiPaxosMessage::Nack { .. } | MultiPaxosMessage::Decision { .. } => false,
        }
    }
}

impl Config {
    /// Returns whether promises survive a crash. The message reductions are sound only if they do.
    fn persists_promises(&self) -> bool {
        self.broken != Some(Broken::VolatilePromise)
    }
}
