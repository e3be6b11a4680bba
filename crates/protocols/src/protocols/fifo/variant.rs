//! FIFO broadcast with its rule left out.

use crate::protocol::Variant;

/// A deliberate bug: the rule that a broken variant leaves out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Broken {
    NoGapCheck,
}

/// Every broken variant with its description.
pub(super) const VARIANTS: [Variant<Broken>; 1] = [Variant {
    broken: Broken::NoGapCheck,
    id: "no-gap-check",
    code: "F1",
    title: "Messages are delivered despite a gap",
    rule: "A node delivers a message only after all earlier messages of the same sender.",
    source: "Cachin et al., Algorithm 3.12; Hadzilacos and Toueg 1994, FIFO Broadcast from Reliable Broadcast",
    breaks: "FIFO order",
}];
