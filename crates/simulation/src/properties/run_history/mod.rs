//! Records the events of a simulated run, so that the property monitor can check new events against earlier ones.
//!
//! The cost of recording an event does not grow with the length of the run. The collections are persistent, so a clone
//! shares their memory.

pub mod ballots;
pub mod broadcasts;
pub mod causal_pasts;
pub mod decisions;
pub mod deliveries;
pub mod delivery_ranks;
pub mod log_tree;
pub mod logs;
pub mod operations;
pub mod primaries;
pub mod snapshot;
