//! Lamport's total order with a rule left out.

use crate::protocol::Variant;

/// A deliberate bug: the rule that a broken variant leaves out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Broken {
    Silent,
    NoFifo,
    NoTieBreak,
}

/// Every broken variant with its description.
pub(super) const VARIANTS: [Variant<Broken>; 3] = [
    Variant {
        broken: Broken::Silent,
        id: "no-acknowledgements",
        code: "L1",
        title: "No acknowledgements",
        rule: "A node acknowledges every broadcast message to all nodes, so that they learn its timestamp even if \
               it has nothing to broadcast.",
        source: "adapted from Lamport 1978, “Ordering the Events Totally”, rule 2",
        breaks: "Validity",
    },
    Variant {
        broken: Broken::NoFifo,
        id: "no-fifo",
        code: "L2",
        title: "Messages may overtake each other",
        rule: "A node processes the messages of each sender in the order in which they were sent.",
        source: "Lamport 1978, “Ordering the Events Totally”, the first assumption of the algorithm",
        breaks: "Total order",
    },
    Variant {
        broken: Broken::NoTieBreak,
        id: "no-tie-break",
        code: "L3",
        title: "Ties are not broken",
        rule: "Messages with equal timestamps are sorted by the numbers of their senders.",
        source: "Lamport 1978, “Ordering the Events Totally”, the definition of the order ⇒",
        breaks: "Total order",
    },
];
