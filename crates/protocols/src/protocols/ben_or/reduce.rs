//! What an exhaustive search may merge or leave out; see [`Reductions`].

use super::BenOr;
use super::config::Config;
use super::message::BenOrMessage;
use super::stable::Disk;
use crate::protocol::{
    DeliveryEffect, Interchangeable, NodeId, NodePermutation, NodeSet, Permute, Reductions, Symmetry,
};

impl Reductions for BenOr {
    /// A node that has proposed in the round ignores further reports, and `known` only saves messages.
    fn canonicalize(&mut self, _: &Config) {
        if self.disk.proposal.is_some() {
            self.reports = Default::default();
        }
        self.known = NodeSet::default();
    }

    /// A node that is told of a decision decides the same value and stops: a slow node would do nothing else.
    fn delivery_effect(_: &Config, message: &BenOrMessage) -> DeliveryEffect {
        match message {
            BenOrMessage::Decided { .. } => DeliveryEffect::Shortcut,
            BenOrMessage::Report { .. } | BenOrMessage::Proposal { .. } => DeliveryEffect::Essential,
        }
    }

    /// Rounds never decrease, a node proposes once in a round, and a node that has decided only repeats the decision.
    fn is_obsolete(&self, _: &Config, _: NodeId, message: &BenOrMessage) -> bool {
        let now = self.disk.round;
        self.disk.decided.is_some()
            || match *message {
                BenOrMessage::Report { round, .. } => round < now || round == now && self.disk.proposal.is_some(),
                BenOrMessage::Proposal { round, .. } => round < now,
                BenOrMessage::Decided { .. } => false,
            }
    }

    /// Nodes count each other, and a coin does not depend on the node.
    fn symmetry(_: &Config) -> Option<Symmetry<BenOr>> {
        Some(Symmetry::new(Interchangeable::SameValues))
    }
}

impl Permute for BenOr {
    fn permute(&mut self, names: &NodePermutation) {
        self.me = names.node(self.me);
        let sets = self.reports.iter_mut().chain(&mut self.proposals).chain([&mut self.known]);
        sets.for_each(|set| *set = names.set(*set));
    }
}

impl Permute for Disk {
    /// The disk contains no node id.
    fn permute(&mut self, _: &NodePermutation) {}
}

impl Permute for BenOrMessage {
    fn permute(&mut self, names: &NodePermutation) {
        if let BenOrMessage::Decided { known, .. } = self {
            *known = names.set(*known);
        }
    }
}
