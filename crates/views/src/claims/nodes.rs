//! The statements that the page can make about nodes, links and quorums in any protocol, and their text. The comment on
//! each variant defines when it is true.
//!
//! A node is *running* while it is up and not paused. It *takes part* if it is also a member and is not recovering. Two
//! nodes *reach* each other if neither direction of their link is cut.

use crate::english::{are, have, nodes, number, short_seconds};
use crate::perspective::LastSeen;
use consensus_protocols::protocol::{NodeId, NodeSet, Problem, ProtocolInfo};

/// The size of a quorum: `need` out of `members` nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QuorumSize {
    pub need: usize,
    pub members: usize,
}

impl QuorumSize {
    /// Returns the size as in "three of the five nodes".
    pub fn words(self) -> String {
        match (self.need, self.members) {
            (1, 1) => "the only node".to_owned(),
            (2, 2) => "both nodes".to_owned(),
            (need, members) if need == members => format!("all {} nodes", number(members)),
            (need, members) => format!("{} of the {} nodes", number(need), number(members)),
        }
    }
}

/// A claim about nodes.
#[derive(Clone, Debug, PartialEq)]
pub enum NodeClaim {
    /// These nodes are down.
    Crashed(NodeSet),
    /// These nodes are paused.
    Paused(NodeSet),
    /// These nodes have restarted and do not take part yet.
    Recovering(NodeSet),
    /// All links between this node and the others are cut.
    CutOff(NodeId),
    /// The nodes form groups between which no link is open.
    Partitioned,
    /// Some links are cut.
    SomeCuts,
    /// No participating node reaches a quorum. In a replicated log, no command sent from now on is committed, although
    /// messages in flight can still commit an earlier one. In other protocols, no node has decided.
    NoQuorum,
    /// This many nodes take part, and none of them reaches a quorum of them.
    TooFew { taking_part: usize, quorum: QuorumSize },
    /// Neither restarts nor a healed network bring progress back.
    Irrecoverable,
    /// This many more nodes take part than a quorum needs.
    Spare(usize),
    /// The page shows only what this node can know.
    Knows(NodeId),
    /// For each other node, the time since one of its messages last reached the viewed node.
    LastNews(Vec<(NodeId, LastSeen)>),
    /// A message between two running nodes can be late or lost in this run.
    CannotTell,
}

impl NodeClaim {
    pub(super) fn sentence(&self, protocol: &ProtocolInfo) -> String {
        match *self {
            NodeClaim::Crashed(set) => format!("{} {} crashed.", nodes(set), have(set)),
            NodeClaim::Paused(set) => format!("{} {} paused.", nodes(set), are(set)),
            NodeClaim::Recovering(set) => {
                let they = if set.len() == 1 { "it" } else { "they" };
                let names = nodes(set);
                format!(
                    "{names} {} restarted and cannot take part yet: {they} must first recover the log from a quorum of the others.",
                    have(set)
                )
            }
            NodeClaim::CutOff(node) => format!("{node} is cut off."),
            NodeClaim::Partitioned => "The network is partitioned.".to_owned(),
            NodeClaim::SomeCuts => "Some links are cut.".to_owned(),
            NodeClaim::NoQuorum if protocol.problem == Problem::Replication => {
                "No quorum: a command sent now cannot be committed.".to_owned()
            }
            NodeClaim::NoQuorum => "No quorum is left, and nothing is decided.".to_owned(),
            NodeClaim::TooFew { taking_part, quorum } => {
                let lack = match taking_part {
                    0 => "none can take part".to_owned(),
                    few if few < quorum.need => format!("only {} can take part", number(few)),
                    _ => "no node can reach a quorum".to_owned(),
                };
                format!("A quorum is {}, and {lack}.", quorum.words())
            }
            NodeClaim::Irrecoverable => "Too few nodes still have the log, so no restart helps.".to_owned(),
            NodeClaim::Spare(0) => "One more crash would leave no quorum.".to_owned(),
            NodeClaim::Spare(1) => "A quorum would survive one more crash, but not two.".to_owned(),
            NodeClaim::Spare(more) => format!("A quorum would survive {} more crashes.", number(more)),
            NodeClaim::Knows(viewer) => format!("This is all that {viewer} can know."),
            NodeClaim::LastNews(ref others) => last_heard_sentence(others),
            NodeClaim::CannotTell => {
                "It cannot tell whether a silent node is slow, disconnected or crashed.".to_owned()
            }
        }
    }
}

fn last_heard_sentence(others: &[(NodeId, LastSeen)]) -> String {
    let describe = |(node, seen): &(NodeId, LastSeen)| match seen {
        LastSeen::Ago(ms) => format!("{node} {} ago", short_seconds(ms * 1000)),
        LastSeen::Never => format!("{node} never"),
        LastSeen::Now => node.to_string(),
    };
    let others = others.iter().map(describe).collect::<Vec<_>>().join(", ");
    format!(
        "Last heard from: {others}. Each row shows the newest known state and its age, including news via other nodes."
    )
}
