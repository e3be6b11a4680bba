//! The history of a run as the monitor records it. It grows with every observation, at a cost per observation that does
//! not grow with the run, and a clone shares it.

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
