//! The statements that the page can make about a limit or a choice of the simulator that shapes a result, and their
//! text.

use crate::english::{have, nodes, short_seconds};
use consensus_protocols::protocol::{NodeId, NodeSet};

/// A statement about a limit. The comment on each variant defines when it is true.
#[derive(Clone, Debug, PartialEq)]
pub enum LimitClaim {
    /// An adversary is active, and only this running node has been asked to propose.
    LoneProposer(NodeId),
    /// The adversary has let a message arrive at this time, µs, although the model allowed it to wait longer. Something
    /// has been delivered since.
    AdversaryGaveUp(u64),
    /// The FLP scheduler picks the events, and a value has been decided nevertheless.
    BoundedSearch,
    /// The proposer owns this ballot and every one that is higher by a multiple of `nodes`, and no other node does.
    OwnBallots { proposer: NodeId, ballot: u64, nodes: u64 },
    /// These nodes have restarted in a protocol in which they never take part again.
    Stopped(NodeSet),
}

impl LimitClaim {
    pub fn sentence(&self) -> String {
        match *self {
            LimitClaim::LoneProposer(node) => {
                format!("No rival interrupts {node}, so this adversary can only delay the decision.")
            }
            LimitClaim::BoundedSearch => {
                "The simulator’s adversary needs rival proposers, and even then looks only a few steps ahead."
                    .to_owned()
            }
            LimitClaim::OwnBallots { proposer, ballot, nodes } => {
                format!("No two nodes share a ballot: {proposer} has {ballot}, {} and so on.", ballot + nodes)
            }
            LimitClaim::Stopped(set) => {
                let take = if set.len() == 1 { "takes" } else { "take" };
                format!("{} {} restarted, but {take} no part: here a crash is final.", nodes(set), have(set))
            }
            LimitClaim::AdversaryGaveUp(at_us) => format!(
                "The simulator’s adversary gave up waiting at {}, although the model lets it wait longer.",
                short_seconds(at_us)
            ),
        }
    }
}
