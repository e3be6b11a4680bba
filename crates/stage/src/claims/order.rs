//! Claims about the total order broadcasts that have no leader.

use crate::english::{count, nodes, upper};
use crate::state::origin::is_correct_built_in;
use crate::state::run;
use consensus_engine::properties::Assumption;
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::simulation::World;

/// A claim about a total order broadcast without a leader.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum OrderClaim {
    /// The rule by which Lamport's protocol orders messages.
    Timestamps,
    /// These nodes are down or paused. Once the messages in flight have arrived, no new message is delivered anywhere.
    StopsWithout(NodeSet),
    /// No message of `from` reaches `to`. Once the messages in flight have arrived, `to` delivers no new message.
    Unheard { from: NodeId, to: NodeId },
    /// Lamport's protocol has no timeout after which it would give up on a node.
    WaitsForAll,
    /// The rule by which the FloodSet log grows: it has this many rounds in an epoch.
    Flooding(usize),
    /// The rule by which the randomised log grows.
    Voting,
    /// If a client asks one of these nodes, they all deliver its command. `held_up`: although an adversary chooses the delays.
    GoesOn { nodes: NodeSet, held_up: bool },
    /// Two logs of the FloodSet log differ, although no node has crashed.
    UnequalSets,
    /// This many different messages are delivered, and a node's sequence is no prefix of the longest one. No two nodes have
    /// delivered two messages in opposite orders.
    Skipped(usize),
}

/// Returns the nodes that have started, and are down or paused.
pub(crate) fn absent(world: &World) -> NodeSet {
    let is_absent = |node: &NodeId| world.started(*node) && (!world.up().contains(*node) || world.paused(*node));
    run::nodes(world).filter(is_absent).collect()
}

impl OrderClaim {
    /// Returns the claims about a log that grows by `rule`. `is_live`: the run is within the model of its progress.
    pub(crate) fn of_log(world: &World, rule: OrderClaim, is_live: bool) -> Vec<OrderClaim> {
        if !is_correct_built_in(world.scenario()) {
            return Vec::new();
        }
        [rule].into_iter().chain(if is_live { OrderClaim::going_on(world) } else { None }).collect()
    }

    /// Returns the claim that a quorum of a log goes on, if there is something that it overcomes.
    fn going_on(world: &World) -> Option<OrderClaim> {
        let nodes = world.largest_group(run::running(world));
        let held_up = world.is_held_up();
        let is_owed = !world.network().manual()
            && !world.ledger().is_broken(Assumption::StableStorage)
            && nodes.len() >= world.quorum();
        let has_begun = world.started(NodeId(world.scenario().nodes - 1));
        let is_news = held_up || nodes.len() < usize::from(world.scenario().nodes);
        (is_owed && has_begun && is_news).then_some(OrderClaim::GoesOn { nodes, held_up })
    }

    pub fn sentence(&self) -> String {
        match *self {
            OrderClaim::Timestamps => {
                "No node leads: each one delivers in the order of the messages’ logical timestamps.".to_owned()
            }
            OrderClaim::Flooding(rounds) => format!(
                "No node leads. All flood their commands for {}, and then append what they know.",
                count(rounds, "round", "rounds")
            ),
            OrderClaim::Voting => {
                "No node leads. All vote on each other’s batches of commands, and coins settle split votes.".to_owned()
            }
            OrderClaim::GoesOn { held_up: true, .. } => {
                "It cannot predict the coins, so it can only slow the log down.".to_owned()
            }
            OrderClaim::GoesOn { nodes: alone, .. } if alone.len() == 1 => {
                format!("{} goes on alone: this log needs no majority.", nodes(alone))
            }
            OrderClaim::GoesOn { nodes: group, .. } => format!("{} go on, without an election.", nodes(group)),
            OrderClaim::StopsWithout(absent) => format!("Without {}, delivery stalls.", nodes(absent)),
            OrderClaim::Unheard { from, to } => format!("{to} cannot hear {from}, so its deliveries stall."),
            OrderClaim::UnequalSets => {
                "Rounds end by the clock, so one node appended a command that had not reached another node in time.".to_owned()
            }
            OrderClaim::Skipped(messages) => {
                format!("{} delivered, but the nodes’ sequences differ.", upper(&count(messages, "message", "messages")))
            }
            OrderClaim::WaitsForAll => {
                "This protocol waits for every node. A silent node might only be slow, with an earlier message in flight."
                    .to_owned()
            }
        }
    }
}
