//! What an exhaustive search may merge or leave out; see [`Reductions`].

use super::message::MultiPaxosMessage;
use super::{Broken, Config, MultiPaxos, Phase};
use crate::protocol::{DeliveryEffect, NodeId, NodeSet, Reductions};

impl Reductions for MultiPaxos {
    /// - `leader` only redirects clients, and `preempted` only determines how long a node waits.
    /// - Of the nodes that a leader has `heard` from, only their number is read.
    fn canonicalize(&mut self, config: &Config) {
        self.leader = None;
        self.preempted = 0;
        if let Phase::Leading(leadership) = &mut self.phase
            && leadership.heard.len() + 1 >= config.quorum
        {
            leadership.heard = NodeSet::all(self.n.into()).without(self.me);
        }
    }

    /// - `Alive` of a follower that lacks nothing tells its leader that the follower is connected. A leader without it is
    ///   one that has not yet checked its quorum.
    /// - `Nack`: a refused leader abandons its ballot, and later tries one above the ballot that refused it. The Prepare of
    ///   that higher ballot was sent to it, too, and has the same effect. The promise that this costs is replaced by the
    ///   promise in its next ballot.
    fn delivery_effect(config: &Config, message: &MultiPaxosMessage) -> DeliveryEffect {
        use MultiPaxosMessage::{Accept, Alive, Heartbeat, Nack, Prepare};
        match message {
            Prepare { .. } | Accept { .. } | Heartbeat { .. } => DeliveryEffect::AnsweredByShortcut,
            Alive { lacks: false, .. } | Nack { .. } if config.keeps_promises() => DeliveryEffect::Shortcut,
            _ => DeliveryEffect::Essential,
        }
    }

    /// Promises never decrease, so an acceptor refuses every ballot below its promise. A node begins, leads and leaves each
    /// of its ballots once, under a promise that is on its disk. An acceptance that the leader has counted, or whose slot
    /// is chosen, only shows that the follower is connected.
    fn is_obsolete(&self, config: &Config, from: NodeId, message: &MultiPaxosMessage) -> bool {
        config.keeps_promises()
            && match *message {
                MultiPaxosMessage::Promise { ballot, .. } => {
                    !matches!(self.phase, Phase::Preparing { ballot: own, .. } if own == ballot)
                }
                MultiPaxosMessage::Accepted { ballot, slot } => match &self.phase {
                    Phase::Leading(leadership) if leadership.ballot == ballot => {
                        let index = slot.checked_sub(self.chosen + 1);
                        index.is_none_or(|index| {
                            leadership.acceptors.get(index as usize).is_some_and(|acceptors| acceptors.contains(from))
                        })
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
    /// Whether promises survive a crash: the reductions of messages rest on it.
    fn keeps_promises(&self) -> bool {
        self.broken != Some(Broken::VolatilePromise)
    }
}
