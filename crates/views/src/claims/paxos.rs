//! The statements that the page can make about Paxos ballots, and their text. The comment on each variant defines when
//! it is true.

use super::nodes::QuorumSize;
use crate::english::quoted;
use consensus_protocols::protocol::NodeId;

/// A claim about a ballot.
#[derive(Clone, Debug, PartialEq)]
pub enum PaxosClaim {
    /// This node has begun the ballot, and has proposed nothing in it.
    Prepares { proposer: NodeId, ballot: u64 },
    /// Explains phase 1: the proposer needs promises from a quorum.
    PromiseRule(QuorumSize),
    /// This node has proposed the value in the ballot.
    Proposes { proposer: NodeId, ballot: u64, value: String },
    /// Explains phase 2: a value is chosen once a quorum accepts it.
    AcceptRule(QuorumSize),
    /// The proposer was asked to propose `wanted`, but proposed `value` instead.
    Yields { proposer: NodeId, ballot: u64, wanted: String, value: String },
    /// `acceptor` had accepted the value when it promised the ballot, and the proposer has proposed that value.
    Adopts { proposer: NodeId, ballot: u64, acceptor: NodeId, value: String },
    /// A quorum had accepted nothing when it promised the ballot, and the proposer has proposed its own value.
    Free { proposer: NodeId, ballot: u64, value: String },
    /// `acceptor` had accepted the value when it promised the ballot, and the proposer has proposed another one.
    Overlooks { proposer: NodeId, ballot: u64, acceptor: NodeId, value: String },
    /// A quorum has accepted the value in the ballot.
    Chosen { ballot: u64, value: String },
    /// No higher ballot proposes another value, now or later.
    Binding { ballot: u64, value: String },
}

impl PaxosClaim {
    pub(super) fn sentence(&self) -> String {
        match self {
            PaxosClaim::Prepares { proposer, ballot } => {
                format!("{proposer} has begun ballot {ballot}. May it propose?")
            }
            PaxosClaim::PromiseRule(quorum) => format!(
                "The proposer needs promises from {}. Each promise rules out lower ballots, and reports what that node has accepted.",
                quorum.words()
            ),
            PaxosClaim::Proposes { proposer, ballot, value } => {
                format!("{proposer} proposes {value} in ballot {ballot}.")
            }
            PaxosClaim::AcceptRule(quorum) => {
                format!("The value is chosen once it is accepted in this ballot by {}.", quorum.words())
            }
            PaxosClaim::Yields { proposer, wanted, value, .. } => {
                format!("{proposer} wanted {wanted}. It had to propose {value}.")
            }
            PaxosClaim::Adopts { proposer, acceptor, value, .. } => format!(
                "{acceptor}’s promise reported {value}, the value with the highest ballot in {proposer}’s quorum. That value might be chosen already, so {proposer} had to propose it."
            ),
            PaxosClaim::Free { proposer, value, .. } => {
                format!(
                    "The promises of a quorum reported no accepted value, so {proposer} could propose its own, {value}."
                )
            }
            PaxosClaim::Overlooks { proposer, acceptor, value, .. } => format!(
                "{acceptor} had accepted {value}, and {proposer} proposed another value. If {value} was chosen already, there could now be two decisions."
            ),
            PaxosClaim::Chosen { ballot, value } => {
                format!("{} is chosen: a quorum has accepted it in ballot {ballot}.", quoted(value.clone()))
            }
            PaxosClaim::Binding { value, .. } => {
                format!("A higher ballot can propose only {value}, because any two quorums overlap.")
            }
        }
    }
}
