//! The randomised log with a rule left out.

use crate::protocol::Variant;

/// A deliberate bug: the rule that a broken variant leaves out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Broken {
    WaitForAll,
    NoVote,
    OrderOfArrival,
}

/// Every broken variant with its description.
pub(super) const VARIANTS: [Variant<Broken>; 3] = [
    Variant {
        broken: Broken::WaitForAll,
        id: "wait-for-all",
        code: "BL1",
        title: "A node waits for all batches",
        rule: "A node waits for the batches of only n − f nodes, because the others may have crashed.",
        source: "Ben-Or, Kelmer and Rabin 1994, agreement on a core set",
        breaks: "Validity",
    },
    Variant {
        broken: Broken::NoVote,
        id: "no-vote",
        code: "BL2",
        title: "Batches are delivered without a vote",
        rule: "The nodes agree on each batch before they deliver it, because they may have gathered different ones.",
        source: "Ben-Or, Kelmer and Rabin 1994, agreement on a core set",
        breaks: "State Machine Safety",
    },
    Variant {
        broken: Broken::OrderOfArrival,
        id: "order-of-arrival",
        code: "BL3",
        title: "Batches are delivered as they arrived",
        rule: "The batches of an epoch are delivered in the order of their nodes’ numbers.",
        source: "Chandra and Toueg 1996, §7: the decided messages are delivered in a deterministic order",
        breaks: "State Machine Safety",
    },
];
