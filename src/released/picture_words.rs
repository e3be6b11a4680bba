//! Captions for the protocol-specific diagrams, kept for backward compatibility.
//!
//! The application now takes them from each protocol's module in `consensus_views::protocols`.

pub use consensus_views::protocols::ben_or::words::*;
pub use consensus_views::protocols::broadcast::words::*;
pub use consensus_views::protocols::floodset::words::*;
pub use consensus_views::protocols::paxos::words::*;
pub use consensus_views::protocols::words::*;

/// Returns the title of the `n`th ballot, counting from 1, as in "First ballot". Values above 4 are treated as 4.
pub fn ballot(n: usize) -> String {
    const ORDINALS: [&str; 4] = ["First", "Second", "Third", "Fourth"];
    format!("{} ballot", ORDINALS[(n - 1).min(ORDINALS.len() - 1)])
}

/// Describes how many of `all` pairs of broadcast messages the nodes delivered in different orders.
pub fn pairs(different: usize, all: usize) -> String {
    match (different, all) {
        (0, _) => "All nodes have these messages in one order.".to_owned(),
        (_, 1) => "Two messages stand in different orders.".to_owned(),
        _ => format!("{different} of {all} pairs of messages stand in different orders."),
    }
}
