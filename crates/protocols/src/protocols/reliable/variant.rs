//! Reliable broadcast with its rule left out.

use crate::protocol::Variant;

/// A deliberate bug: the rule that a broken variant leaves out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Broken {
    NoRelay,
}

/// Every broken variant with its description.
pub(super) const VARIANTS: [Variant<Broken>; 1] = [Variant {
    broken: Broken::NoRelay,
    id: "no-relay",
    code: "E1",
    title: "A node delivers a message without forwarding it",
    rule: "A node forwards a message to all others before it delivers it, because the sender may have crashed.",
    source: "Hadzilacos and Toueg 1994, the diffusion algorithm for Reliable Broadcast; Cachin et al., Algorithm 3.3",
    breaks: "Agreement",
}];
