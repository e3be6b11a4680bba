//! Deliberately broken variants of FloodSet. Each differs from the correct code in one condition.

use crate::protocol::Variant;

/// A deliberate bug: the rule that a broken variant leaves out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Broken {
    /// FS1. Decides after f rounds.
    ///
    /// Counterexample with f = 1:
    /// 1. In round 1, n0 sends *a* to n1 and crashes before it sends to n2.
    /// 2. n1 decides *a*, and n2 decides *b*. n2 would have learned *a* in round 2, in which no further node can fail.
    OneRoundLess,
    /// FS2. Sends only its own value in every round, instead of W.
    ///
    /// Counterexample:
    /// 1. In round 1, n0 sends *a* to n1 and crashes before it sends to n2.
    /// 2. In round 2, n1 again sends only its own value *b*.
    /// 3. n1 decides *a*, and n2 decides *b*.
    OwnOnly,
    /// FS3. Decides as soon as a round adds no value to W.
    ///
    /// Counterexample:
    /// 1. n0 proposes *a*, and n2 proposes *b*. In round 1, n0 sends to n1 and crashes before it sends to n2.
    /// 2. n2 has received no new value, and decides *b*.
    /// 3. n1 decides *a*, and its message to n2 arrives too late.
    FirstQuietRound,
}

/// Every broken variant with its description.
pub const VARIANTS: [Variant<Broken>; 3] = [
    Variant {
        broken: Broken::OneRoundLess,
        id: "one-round-less",
        code: "FS1",
        title: "One round too few",
        rule: "A node decides after f + 1 rounds, so that at least one round is free of crashes.",
        source: "Lynch, Distributed Algorithms §6.2.1: f + 1 rounds, one of them without a failure; §6.7: f rounds are \
                 not enough",
        breaks: "Agreement",
    },
    Variant {
        broken: Broken::OwnOnly,
        id: "own-only",
        code: "FS2",
        title: "Nodes send only their own value",
        rule: "In every round, a node sends all values that it knows.",
        source: "Lynch, Distributed Algorithms §6.2.1: each process broadcasts W",
        breaks: "Agreement",
    },
    Variant {
        broken: Broken::FirstQuietRound,
        id: "first-quiet-round",
        code: "FS3",
        title: "A round without new values counts as the last one",
        rule: "A node decides only after f + 1 rounds, even if a round brings no new value.",
        source: "Lynch, Distributed Algorithms §6.2.1: the decision comes after f + 1 rounds",
        breaks: "Agreement",
    },
];
