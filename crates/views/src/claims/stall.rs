//! The statements that the page can make about a run that has stopped making progress, and their text.

use crate::english::{nodes, short_seconds};
use consensus_protocols::protocol::NodeSet;
use consensus_simulation::diagnosis::stall::RootCause;

/// A statement about a stalled run. The comment on each variant defines when it is true.
#[derive(Clone, Debug, PartialEq)]
pub enum StallClaim {
    /// The engine has diagnosed `cause` as the root cause of the stall, and describes it as `title`.
    Stalled { cause: RootCause, title: String },
    /// These are all the participating nodes, and none of them can get replies from a quorum.
    AwaitQuorum(NodeSet),
    /// An adversary is active, in the synchronous model or after GST. Holds Δ, in µs.
    BoundedAdversary(u64),
}

impl StallClaim {
    pub(crate) fn sentence(&self) -> String {
        match *self {
            StallClaim::Stalled { ref title, .. } => title.clone(),
            StallClaim::BoundedAdversary(delta) => {
                format!("The adversary can delay a message by at most Δ = {}.", short_seconds(delta))
            }
            StallClaim::AwaitQuorum(waiting) => format!("{} cannot get answers from a quorum.", nodes(waiting)),
        }
    }
}
