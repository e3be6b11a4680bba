//! State-space reductions for the model checker; see [`Reductions`].
//!
//! The checker explores every order of messages and timeouts. It can therefore omit a *shortcut*: a message that only
//! makes its receiver do sooner what the receiver can also do without it. `AnsweredByShortcut` marks a request whose
//! reply can be a shortcut. The request itself is always sent. A search that does send shortcuts keeps even an outdated
//! request, because it still triggers a `Nack`.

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

    /// Classifies `Nack`, and `Alive` from an up-to-date follower, as shortcuts.
    ///
    /// Suppose that n0 tries ballot 3, and an acceptor has already promised n1's ballot 4:
    ///
    /// - With the `Nack`, n0 learns of ballot 4, abandons ballot 3, and later tries a higher one, say 6.
    /// - Without it, n0 does the same when it receives n1's `Prepare` for ballot 4, which was sent to every node.
    ///
    /// In the second run n0 also promises ballot 4, but that difference disappears when n0 promises its own ballot 6.
    ///
    /// `Alive` answers a heartbeat. Unless the follower `lacks` chosen entries, it only keeps the leader from stepping
    /// down at its next quorum check. The checker gets the same result by postponing that check.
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
                    // `acceptors` starts at the first slot after the chosen ones.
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
