//! The two rules of a round of Ben-Or's binary consensus, which that protocol and its log share.
//!
//! Both take the counts for the values 0 and 1, and return a value as its index among these.

/// Returns the value that a node proposes: the one that more than half of `nodes` nodes have reported.
pub(super) fn proposal(reports: [usize; 2], nodes: usize) -> Option<usize> {
    reports.into_iter().position(|count| 2 * count > nodes)
}

/// What a node does at the end of a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    Decide(usize),
    /// Another node may have decided this value, so the node takes it into the next round.
    Adopt(usize),
    /// No node can have decided, so the node tosses a coin.
    Toss,
}

/// Returns the outcome of a round. `to_decide` is f + 1 and `to_adopt` is 1, unless a variant breaks these rules.
pub(super) fn outcome(proposals: [usize; 2], to_decide: usize, to_adopt: usize) -> Outcome {
    // At most one of the two values can have proposals.
    let value = usize::from(proposals[1] > proposals[0]);
    match proposals[value] {
        count if count >= to_decide => Outcome::Decide(value),
        count if count >= to_adopt => Outcome::Adopt(value),
        _ => Outcome::Toss,
    }
}
