//! Broken variants of causal broadcast.

use crate::protocol::Variant;

/// A deliberate bug: the rule that a broken variant leaves out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Broken {
    SenderEntryOnly,
    TickOnDelivery,
}

/// Every broken variant with its description.
pub(super) const VARIANTS: [Variant<Broken>; 2] = [
    Variant {
        broken: Broken::SenderEntryOnly,
        id: "sender-entry-only",
        code: "C1",
        title: "Only the sender's clock entry is checked",
        rule: "A node delivers a message only after everything that the sender had delivered before it sent the \
               message.",
        source: "Birman, Schiper and Stephenson 1991, the CBCAST protocol, rule 2",
        breaks: "Causal order",
    },
    Variant {
        broken: Broken::TickOnDelivery,
        id: "tick-on-delivery",
        code: "C2",
        title: "The clock also counts deliveries",
        rule: "A node's own clock entry counts only the messages that the node has sent. Otherwise other nodes wait \
               for a number that no message has.",
        source: "Birman, Schiper and Stephenson 1991, the CBCAST protocol, rules 1 and 3",
        breaks: "Validity",
    },
];
