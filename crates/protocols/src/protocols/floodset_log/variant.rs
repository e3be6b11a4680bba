//! The FloodSet log with a rule left out.

use crate::protocol::Variant;

/// A deliberate bug: the rule that a broken variant leaves out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Broken {
    OneRoundLess,
    OrderOfArrival,
}

/// Every broken variant with its description.
pub(super) const VARIANTS: [Variant<Broken>; 2] = [
    Variant {
        broken: Broken::OneRoundLess,
        id: "one-round-less",
        code: "FL1",
        title: "An epoch has one round too few",
        rule: "An epoch has f + 1 rounds, so that at least one of them is free of crashes. If f = n − 1, f rounds \
               happen to be enough.",
        source: "Lynch, Distributed Algorithms §6.2.1 and §6.7",
        breaks: "State Machine Safety",
    },
    Variant {
        broken: Broken::OrderOfArrival,
        id: "order-of-arrival",
        code: "FL2",
        title: "Commands are delivered as they arrived",
        rule: "A node sorts the commands of an epoch in an order that all nodes share.",
        source: "Chandra and Toueg 1996, §7: the decided messages are delivered in a deterministic order",
        breaks: "State Machine Safety",
    },
];
