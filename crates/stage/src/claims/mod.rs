//! What the page claims about a run. Every statement is a value of one of these types first, and a sentence second.
//!
//! The comment on each claim says exactly when it is true. `tests/claims` plays random visitors and checks each claim
//! against the trace, or by running on. A claim about the future assumes that the visitor and the script change nothing.

pub mod broadcast;
pub mod decision;
pub mod liars;
pub mod log;
pub mod network;
pub mod nodes;
pub mod order;
pub mod paxos;
pub mod rounds;
#[doc(hidden)]
pub mod stall;
#[doc(hidden)]
pub mod statement;
pub mod verdict;

pub use crate::released::claim::{Claim, sentences};
pub use broadcast::BroadcastClaim;
pub use decision::DecisionClaim;
pub use liars::LiarClaim;
pub use log::LogClaim;
pub use network::NetworkClaim;
pub use nodes::NodeClaim;
pub use order::OrderClaim;
pub use paxos::PaxosClaim;
pub use rounds::RoundClaim;
pub(crate) use stall::StallClaim;
pub(crate) use statement::Statement;
pub use verdict::Verdict;
