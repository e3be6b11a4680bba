//! A node's acceptances, from which the simulation determines when a log entry is chosen.
//!
//! An entry is *chosen* once enough nodes have accepted it in one epoch. No node can see that moment, so the simulation collects
//! the acceptances for the views. They never influence a run.

use super::NodeSet;

/// The extent of a node's acceptances, and how many nodes must accept an entry to choose it.
#[derive(Clone, Copy, Debug)]
pub struct Acceptances {
    pub scope: AcceptanceScope,
    /// The highest index that the node has accepted.
    pub last: u64,
    /// The nodes whose acceptances count.
    pub voters: NodeSet,
    pub need: usize,
}

/// What one acceptance covers.
#[derive(Clone, Copy, Debug)]
pub enum AcceptanceScope {
    /// The node has accepted a prefix of the log of this epoch's leader, including its entries of earlier epochs.
    Prefix { epoch: u64 },
    /// The node has accepted each entry individually, in the epoch of that entry.
    Slot,
}
