//! The statements that the page can make about a limit of the simulator that decides a result, and their text. This
//! module is internal to the playground.

use crate::english::short_seconds;
use consensus_engine::protocol::NodeId;

/// A statement about a limit. The comment on each variant defines when it is true.
#[derive(Clone, Debug, PartialEq)]
pub enum LimitClaim {
    /// An adversary is active, and only this running node has been asked to propose.
    LoneProposer(NodeId),
    /// The adversary has let a message arrive at this time, µs, although the model allowed it to wait longer. Something
    /// has been delivered since.
    AdversaryGaveUp(u64),
}

impl LimitClaim {
    pub fn sentence(&self) -> String {
        match *self {
            LimitClaim::LoneProposer(node) => {
                format!("No rival interrupts {node}, so this adversary can only delay the decision.")
            }
            LimitClaim::AdversaryGaveUp(at_us) => format!(
                "The simulator’s adversary gave up waiting at {}, although the model lets it wait longer.",
                short_seconds(at_us)
            ),
        }
    }
}
