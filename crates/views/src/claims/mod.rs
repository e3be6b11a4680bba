//! The statements (*claims*) that the page makes about a run. Each is an enum value that is rendered as a sentence, so
//! that tests can check its meaning without parsing text.
//!
//! The comment on each claim defines exactly when it is true. `tests/integration/narration/claims` simulates random
//! user actions, and checks each claim against the trace or by continuing the run. A claim about the future assumes
//! that neither the user nor the scenario's script intervenes.

pub mod broadcast;
pub mod byzantine;
pub mod change;
mod claim;
pub mod decision;
pub mod limit;
pub mod log;
pub mod network;
pub mod nodes;
pub mod order;
pub mod paxos;
pub mod rounds;
pub mod stall;
pub mod verdict;

pub use broadcast::BroadcastClaim;
pub use byzantine::ByzantineClaim;
pub use claim::Claim;
pub use decision::DecisionClaim;
pub use log::LogClaim;
pub use network::NetworkClaim;
pub use nodes::NodeClaim;
pub use order::OrderClaim;
pub use paxos::PaxosClaim;
pub use rounds::RoundClaim;
pub use stall::StallClaim;
pub use verdict::Verdict;
