//! Records the events of a simulated run, so that the property monitor can check new events against earlier ones.
//!
//! The cost of recording an event does not grow with the length of the run. The collections are persistent, so a clone
//! shares their memory.

pub(super) mod ballots;
pub(super) mod broadcasts;
pub(crate) mod causal_pasts;
pub(super) mod decisions;
pub(super) mod deliveries;
pub(crate) mod delivery_ranks;
pub(crate) mod log_tree;
pub(super) mod logs;
pub(crate) mod operations;
pub(super) mod primaries;
pub(super) mod snapshot;
