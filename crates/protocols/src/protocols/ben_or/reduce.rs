//! State-space reductions for the model checker; see [`Reductions`].
//!
//! The checker explores every order of messages and timeouts. It can therefore omit a *shortcut*: a message that only
//! makes its receiver do sooner what the receiver can also do without it.

use super::BenOr;
use super::config::Config;
use super::message::BenOrMessage;
use super::stable::Disk;
use crate::protocol::{
    DeliveryEffect, Interchangeable, NodeId, NodePermutation, NodeSet, Permute, Reductions, Symmetry,
};

impl Reductions for BenOr {
    /// Clears `known`, the set of nodes that know the decision, which only avoids redundant messages. Also clears the
    /// reports once the node has proposed, because it ignores them for the rest of the round.
    fn canonicalize(&mut self, _: &Config) {
        if self.disk.proposal.is_some() {
            self.reports = Default::default();
        }
        self.known = NodeSet::default();
    }

    /// Classifies `Decided` as a shortcut.
    ///
    /// Suppose that n0 decides 1 and sends `Decided` to n1. Then n1 decides 1 too, which adds no conflicting decision,
    /// and takes part in no more rounds. To the other nodes, this looks like a run in which n1 is slow, and the checker
    /// explores that run anyway.
    fn delivery_effect(_: &Config, message: &BenOrMessage) -> DeliveryEffect {
        match message {
            BenOrMessage::Decided { .. } => DeliveryEffect::Shortcut,
            BenOrMessage::Report { .. } | BenOrMessage::Proposal { .. } => DeliveryEffect::Essential,
        }
    }

    /// Returns whether the node can no longer act on `message`. Rounds never decrease, a node proposes once in a round,
    /// and a node that has decided only repeats the decision.
    fn is_obsolete(&self, _: &Config, _: NodeId, message: &BenOrMessage) -> bool {
        if self.disk.decided.is_some() {
            return true;
        }
        let current = self.disk.round;
        match *message {
            BenOrMessage::Report { round, .. } => round < current || (round == current && self.disk.proposal.is_some()),
            BenOrMessage::Proposal { round, .. } => round < current,
            BenOrMessage::Decided { .. } => false,
        }
    }

    /// Declares nodes interchangeable: the protocol only counts senders, and no coin depends on a node ID.
    fn symmetry(_: &Config) -> Option<Symmetry<BenOr>> {
        Some(Symmetry::new(Interchangeable::SameValues))
    }
}

impl Permute for BenOr {
    fn permute(&mut self, permutation: &NodePermutation) {
        self.me = permutation.node(self.me);
        let sets = self.reports.iter_mut().chain(&mut self.proposals).chain([&mut self.known]);
        for set in sets {
            *set = permutation.set(*set);
        }
    }
}

impl Permute for Disk {
    /// Does nothing, because the disk contains no node ID.
    fn permute(&mut self, _: &NodePermutation) {}
}

impl Permute for BenOrMessage {
    fn permute(&mut self, permutation: &NodePermutation) {
        if let BenOrMessage::Decided { known, .. } = self {
            *known = permutation.set(*known);
        }
    }
}
