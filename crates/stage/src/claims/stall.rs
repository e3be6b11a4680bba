//! Claims about a stall. The engine finds its root cause.

use crate::english::nodes;
use consensus_engine::internal::stall::RootCause;
use consensus_engine::protocol::NodeSet;

/// A claim about a stall.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum StallClaim {
    /// The run has this root cause of a stall. `title` is the engine's sentence for it.
    Stalled { cause: RootCause, title: String },
    /// These are the nodes that take part, and no quorum can answer any of them.
    AwaitQuorum(NodeSet),
}

impl StallClaim {
    pub(crate) fn sentence(&self) -> String {
        match *self {
            StallClaim::Stalled { ref title, .. } => title.clone(),
            StallClaim::AwaitQuorum(waiting) => {
                let wait = if waiting.len() == 1 { "waits" } else { "wait" };
                format!("{} {wait} for answers from a quorum.", nodes(waiting))
            }
        }
    }
}
