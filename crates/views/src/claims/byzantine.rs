//! The statements that the page can make about a run with Byzantine nodes (*liars*), and their text.
//!
//! A Byzantine node equivocates by running as two copies. Each copy is heard by a different set of honest nodes, its
//! *audience*.

use crate::english::{are, count, nodes, number};
use crate::state::origin::is_correct_built_in;
use crate::state::run;
use crate::state::safety::outside_model;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::simulation::World;

/// A statement about Byzantine nodes. The comment on each variant defines when it is true.
#[derive(Clone, Debug, PartialEq)]
pub enum ByzantineClaim {
    /// These nodes are Byzantine.
    Equivocate(NodeSet),
    /// These are the two audiences. No message from one copy reaches the other copy's audience.
    Audiences([NodeSet; 2]),
    /// Any two sets of `quorum` nodes share an honest one, and no two honest nodes will commit different commands at
    /// one position.
    CannotFork { quorum: usize },
    /// The Byzantine node `liar` was the leader, and the honest node `by` leads a later epoch.
    Replaced { byzantine_node: NodeId, by: NodeId },
    /// Both sets are quorums of live, connected nodes, and they overlap only in Byzantine nodes.
    TwoQuorums([NodeSet; 2]),
    /// There are more Byzantine nodes than the protocol tolerates. The string describes the exceeded limit.
    OutsideModel(&'static str),
    /// Safety is no longer guaranteed, because there are too many Byzantine nodes.
    Unpromised,
    /// Only `honest` nodes are honest and up, which is fewer than `quorum`. With the liars, neither audience is a
    /// quorum.
    NeedsByzantineNode { honest: usize, quorum: usize },
}

impl ByzantineClaim {
    /// Returns all claims that are true of a run, in display order.
    pub fn about(world: &World) -> Vec<ByzantineClaim> {
        let byzantine = world.byzantine_nodes();
        if byzantine.is_empty() {
            return Vec::new();
        }
        let audiences = world.byzantine_config().audiences;
        let quorum = world.quorum();
        let available = world.members().intersection(world.up());
        let sides = audiences.map(|audience| audience.union(byzantine).intersection(available));
        let is_connected = |side: NodeSet| side.iter().all(|node| world.network().neighbors(node, side) == side);
        let is_quorum = |side: &NodeSet| side.len() >= quorum && is_connected(*side);
        let is_safe = is_correct_built_in(world.scenario()) && outside_model(world).is_none();
        let honest = available.difference(byzantine).len();
        let mut claims = vec![ByzantineClaim::Equivocate(byzantine)];
        if honest < quorum && sides.iter().all(|side| side.len() < quorum) {
            claims.push(ByzantineClaim::NeedsByzantineNode { honest, quorum });
        }
        if is_safe {
            claims.push(ByzantineClaim::CannotFork { quorum });
        }
        if sides.iter().all(is_quorum) {
            claims.push(ByzantineClaim::TwoQuorums(sides));
        }
        claims.push(ByzantineClaim::replaced(world).unwrap_or(ByzantineClaim::Audiences(audiences)));
        if let Some(excess) = world.too_many_byzantine() {
            claims.extend([ByzantineClaim::OutsideModel(excess.breach), ByzantineClaim::Unpromised]);
        }
        claims
    }

    /// Returns [`ByzantineClaim::Replaced`] if the current leader is honest and a recent one was Byzantine.
    fn replaced(world: &World) -> Option<ByzantineClaim> {
        let is_byzantine = |node| world.byzantine_nodes().contains(node);
        let newest = world.leaderships().last().filter(|last| last.to.is_none() && !is_byzantine(last.node))?;
        let led_while_byzantine =
            |ended_at: Option<u64>| ended_at.is_none_or(|ended_at| ended_at >= world.byzantine_config().from_us);
        let old = run::recent_leaderships(world)
            .find(|old| is_byzantine(old.node) && old.epoch < newest.epoch && led_while_byzantine(old.to))?;
        Some(ByzantineClaim::Replaced { byzantine_node: old.node, by: newest.node })
    }

    pub fn sentence(&self) -> String {
        match *self {
            ByzantineClaim::Equivocate(byzantine) => format!("{} {} Byzantine.", nodes(byzantine), are(byzantine)),
            ByzantineClaim::Audiences([NodeSet(0), _] | [_, NodeSet(0)]) => {
                "A Byzantine node runs two copies, but all honest nodes hear the same one.".to_owned()
            }
            ByzantineClaim::Audiences([first, second]) => {
                let hear = if first.len() == 1 { "hears" } else { "hear" };
                format!(
                    "A Byzantine node runs two copies: {} {hear} one, and {} the other.",
                    nodes(first),
                    nodes(second)
                )
            }
            ByzantineClaim::CannotFork { quorum } => {
                format!("Any two quorums of {} share an honest node, so the logs cannot diverge.", number(quorum))
            }
            ByzantineClaim::NeedsByzantineNode { honest, quorum } => format!(
                "No progress is promised: a quorum is {}, but {}, and neither Byzantine copy reaches a quorum.",
                number(quorum),
                if honest == 0 {
                    "no honest node is up".to_owned()
                } else {
                    format!("only {} up", count(honest, "honest node is", "honest nodes are"))
                }
            ),
            ByzantineClaim::Replaced { byzantine_node, by } => {
                format!("{by} has taken the lead from {byzantine_node}.")
            }
            ByzantineClaim::TwoQuorums([first, second]) => {
                format!("{} are a quorum, and so are {}. They share no honest node.", nodes(first), nodes(second))
            }
            ByzantineClaim::OutsideModel(breach) => format!("This run is outside the protocol’s model: {breach}."),
            ByzantineClaim::Unpromised => "Safety is no longer promised.".to_owned(),
        }
    }
}
