//! Claims about a run with liars.

use crate::english::{are, count, nodes, number};
use crate::state::origin::is_correct_built_in;
use crate::state::run;
use crate::state::safety::outside_model;
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::simulation::World;

/// A claim about liars.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum LiarClaim {
    /// These nodes lie.
    Lie(NodeSet),
    /// No message of one face reaches the honest nodes that hear the other one.
    Audiences([NodeSet; 2]),
    /// Any two sets of `quorum` nodes share an honest one, and no two honest nodes will commit different commands at one position.
    CannotFork { quorum: usize },
    /// A liar has led, and this honest node leads a later epoch.
    Replaced { liar: NodeId, by: NodeId },
    /// Both sets are quorums of nodes that are up and connected, and all nodes that they share lie.
    TwoQuorums([NodeSet; 2]),
    /// There are more liars than the protocol tolerates. The clause says so.
    OutsideModel(&'static str),
    /// The protocol no longer promises safety, for that reason.
    Unpromised,
    /// Only `honest` nodes are honest and up, which is fewer than `quorum`. With the liars, neither audience is a quorum.
    NeedsLiar { honest: usize, quorum: usize },
}

impl LiarClaim {
    /// Returns all claims that hold of a run, in the order in which they are told.
    pub fn about(world: &World) -> Vec<LiarClaim> {
        let (liars, audiences) = (world.lying(), world.liars().audiences);
        if liars.is_empty() {
            return Vec::new();
        }
        let (quorum, available) = (world.quorum(), world.members().intersection(world.up()));
        let sides = audiences.map(|audience| audience.union(liars).intersection(available));
        let is_connected = |side: NodeSet| side.iter().all(|node| world.network().neighbors(node, side) == side);
        let is_quorum = |side: &NodeSet| side.len() >= quorum && is_connected(*side);
        let is_safe = is_correct_built_in(world.scenario()) && outside_model(world).is_none();
        let honest = available.difference(liars).len();
        let needs_liar = honest < quorum && sides.iter().all(|side| side.len() < quorum);
        let claims = [
            Some(LiarClaim::Lie(liars)),
            needs_liar.then_some(LiarClaim::NeedsLiar { honest, quorum }),
            is_safe.then_some(LiarClaim::CannotFork { quorum }),
            sides.iter().all(is_quorum).then_some(LiarClaim::TwoQuorums(sides)),
            LiarClaim::replaced(world).or(Some(LiarClaim::Audiences(audiences))),
            world.too_many_liars().map(|broken| LiarClaim::OutsideModel(broken.breach)),
            world.too_many_liars().map(|_| LiarClaim::Unpromised),
        ];
        claims.into_iter().flatten().collect()
    }

    fn replaced(world: &World) -> Option<LiarClaim> {
        let lies = |node| world.lying().contains(node);
        let newest = world.leaderships().last().filter(|last| last.to.is_none() && !lies(last.node))?;
        let has_lied = |to: Option<u64>| to.is_none_or(|to| to >= world.liars().from_us);
        let old = run::recent_leaderships(world)
            .find(|old| lies(old.node) && old.epoch < newest.epoch && has_lied(old.to))?;
        Some(LiarClaim::Replaced { liar: old.node, by: newest.node })
    }

    pub fn sentence(&self) -> String {
        match *self {
            LiarClaim::Lie(liars) => format!("{} {} Byzantine.", nodes(liars), are(liars)),
            LiarClaim::Audiences([NodeSet(0), _] | [_, NodeSet(0)]) => {
                "A Byzantine node runs two copies, but all honest nodes hear the same one.".to_owned()
            }
            LiarClaim::Audiences([first, second]) => {
                let hear = if first.len() == 1 { "hears" } else { "hear" };
                format!(
                    "A Byzantine node runs two copies: {} {hear} one, and {} the other.",
                    nodes(first),
                    nodes(second)
                )
            }
            LiarClaim::CannotFork { quorum } => {
                format!("Any two quorums of {} share an honest node, so the logs cannot diverge.", number(quorum))
            }
            LiarClaim::NeedsLiar { honest, quorum } => format!(
                "No progress is promised: a quorum is {}, but {}, and neither Byzantine copy reaches a quorum.",
                number(quorum),
                if honest == 0 {
                    "no honest node is up".to_owned()
                } else {
                    format!("only {} up", count(honest, "honest node is", "honest nodes are"))
                }
            ),
            LiarClaim::Replaced { liar, by } => format!("{by} has taken the lead from {liar}."),
            LiarClaim::TwoQuorums([first, second]) => {
                format!("{} are a quorum, and so are {}. They share no honest node.", nodes(first), nodes(second))
            }
            LiarClaim::OutsideModel(breach) => format!("This run is outside the protocol’s model: {breach}."),
            LiarClaim::Unpromised => "Safety is no longer promised.".to_owned(),
        }
    }
}
