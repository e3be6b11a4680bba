//! The statements that the page can make about single-value consensus, and their text. The comment on each variant
//! defines when it is true.

use crate::english::{are, have, nodes, number, thousands};
use consensus_protocols::protocol::{NodeId, NodeSet};

/// A claim about proposers that interrupt each other, in a run that has ended without a decision.
#[derive(Clone, Debug, PartialEq)]
pub enum DuelClaim {
    /// The engine's stall diagnosis found that these proposers keep preempting each other.
    Preempt(NodeSet),
    /// The run makes no progress, but violates no property.
    Livelock,
}

impl DuelClaim {
    pub fn sentence(&self) -> String {
        match *self {
            DuelClaim::Preempt(rivals) => format!(
                "{} preempt each other: they take turns, and each new ballot interrupts the one before it.",
                nodes(rivals)
            ),
            DuelClaim::Livelock => "This livelock costs progress, but not safety.".to_owned(),
        }
    }
}

/// A claim about a decision.
#[derive(Clone, Debug, PartialEq)]
pub enum DecisionClaim {
    /// No node has ever decided.
    Undecided,
    /// A value was decided, but every node that knew it has since restarted and lost it.
    Forgotten,
    /// Explains the goal of consensus.
    Goal,
    /// Exactly these nodes have decided this value.
    Decided { deciders: NodeSet, value: String },
    /// Every node has decided this value. `all` is the number of nodes, at least two.
    Unanimous { all: usize, value: String },
    /// No node will decide another value.
    Final,
    /// These nodes have not decided, and will.
    WillLearn(NodeSet),
    /// These nodes are running and have not decided. They reach no running node that has.
    Apart(NodeSet),
    /// These nodes, the only ones that were given a value to propose, are down. No node will decide.
    ProposersDown(NodeSet),
    /// No node has crashed, no message was lost, and no node has decided.
    Starved,
    /// Explains how the adversarial scheduler prevents a decision.
    Strategy,
    /// The run has ended without a decision, after this many ballots.
    Abandoned { ballots: usize },
}

impl DecisionClaim {
    pub(super) fn sentence(&self) -> String {
        match *self {
            DecisionClaim::Undecided => "Nothing is decided yet.".to_owned(),
            DecisionClaim::Forgotten => "A value was decided, but the nodes that knew it have restarted.".to_owned(),
            DecisionClaim::Goal => "The nodes must agree on one of the proposed values.".to_owned(),
            DecisionClaim::Decided { deciders, ref value } => {
                format!("{} {} decided {value}.", nodes(deciders), have(deciders))
            }
            DecisionClaim::Unanimous { all: 2, ref value } => format!("Both decided {value}."),
            DecisionClaim::Unanimous { all, ref value } => format!("All {} decided {value}.", number(all)),
            DecisionClaim::Final => "No node can decide another value: that is agreement.".to_owned(),
            DecisionClaim::WillLearn(set) => format!("{} will learn the decision.", nodes(set)),
            DecisionClaim::Apart(set) => {
                format!("{} {} cut off from every running node that has decided.", nodes(set), are(set))
            }
            DecisionClaim::ProposersDown(set) => format!("Nothing can be decided: {} crashed.", proposers(set)),
            DecisionClaim::Starved => "No message is lost. No node crashes. Still nothing is decided.".to_owned(),
            DecisionClaim::Strategy => {
                "An adversary chooses which message arrives next. Whenever a ballot is about to \
                succeed, it lets another proposer begin a new one."
                    .to_owned()
            }
            DecisionClaim::Abandoned { ballots } => {
                format!("The page stops after {} ballots. The nodes could go on like this forever.", thousands(ballots))
            }
        }
    }
}

/// Returns the subject and auxiliary verb of a sentence about the proposers, as in "all proposers have".
fn proposers(set: NodeSet) -> String {
    match set.iter().collect::<Vec<NodeId>>()[..] {
        [only] => format!("the only proposer, {only}, has"),
        [one, other] => format!("both proposers, {one} and {other}, have"),
        _ => "all proposers have".to_owned(),
    }
}
