//! The statements that the page can make about the order of a broadcast, and their text. They also cover the protocols
//! that order without a leader: Lamport's, a log built on FloodSet, and a randomised log. The comment on each variant
//! defines when it is true.

use crate::colour;
use crate::english::{count, nodes, upper};
use crate::protocols::broadcast::counterexample::{Counterexample, Order};
use crate::setup::prelude::{QUESTION, REPLY};
use crate::state::origin::is_correct_built_in;
use crate::state::run;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::properties::Assumption;
use consensus_simulation::simulation::World;

/// A claim about the order of deliveries, or about how a protocol without a leader finds it.
#[derive(Clone, Debug, PartialEq)]
pub enum OrderClaim {
    /// Explains how Lamport's protocol orders messages.
    Timestamps,
    /// These nodes are down or paused. Once the messages in flight have arrived, no new message is delivered anywhere.
    StopsWithout(NodeSet),
    /// No message of `from` reaches `to`. Once the messages in flight have arrived, `to` delivers no new message.
    Unheard { from: NodeId, to: NodeId },
    /// Lamport's protocol has no timeout after which it would give up on a node.
    WaitsForAll,
    /// Explains how the FloodSet log grows, with this many rounds per epoch.
    Flooding(usize),
    /// Explains how the randomised log grows.
    Voting,
    /// A command sent to one of these nodes is delivered by all of them. `held_up` is set if an adversary chooses the
    /// delays.
    GoesOn { nodes: NodeSet, held_up: bool },
    /// Two nodes running FloodSet have different logs, although no node has crashed.
    UnequalSets,
    /// This many different messages are delivered, and a node's sequence is no prefix of the longest one. No two nodes
    /// have delivered two messages in opposite orders.
    Skipped(usize),
    /// The broadcast promises this order, and all deliveries so far have kept it. `None` if it promises no order.
    Holds(Option<Order>),
    /// This many messages have been delivered by these crashed nodes, and by no node that is up.
    OnlyAtCrashed { nodes: NodeSet, messages: usize },
    /// Explains the order that the broadcast promises.
    Definition(Option<Order>),
    /// These deliveries do not keep an order that the broadcast does not promise.
    Lacks(Counterexample),
    /// The sender of the prelude's reply had not delivered the question, because a fault held that up.
    NoReply,
}

/// Returns the nodes that have started, and are down or paused.
pub(crate) fn stopped_nodes(world: &World) -> NodeSet {
    let is_absent = |node: &NodeId| world.started(*node) && (!world.up().contains(*node) || world.paused(*node));
    run::nodes(world).filter(is_absent).collect()
}

impl OrderClaim {
    /// Returns `rule`, which explains how the log grows, and a claim about progress if one applies. `is_live` is set if
    /// the run meets the protocol's liveness assumptions. Broken variants and custom protocols get no claims.
    pub(crate) fn of_log(world: &World, rule: OrderClaim, is_live: bool) -> Vec<OrderClaim> {
        if !is_correct_built_in(world.scenario()) {
            return Vec::new();
        }
        let mut claims = vec![rule];
        if is_live {
            claims.extend(OrderClaim::progress_claim(world));
        }
        claims
    }

    /// Returns [`OrderClaim::NoReply`] if a node has delivered the reply first, despite causal or total order.
    pub fn no_reply(world: &World) -> Option<OrderClaim> {
        const MAX_SEARCHED: usize = 64;
        if Order::promised_by(world.scenario().protocol) < Some(Order::Causal) {
            return None;
        }
        let is_reversed = |node: NodeId| {
            let deliveries = world.application(node).delivered.iter().take(MAX_SEARCHED);
            let names = deliveries.map(|delivery| colour::name(delivery.command, world.values()));
            let mut pair = names.filter(|name| name == QUESTION || name == REPLY);
            pair.next().is_some_and(|first| first == REPLY) && pair.any(|name| name == QUESTION)
        };
        run::nodes(world).any(is_reversed).then_some(OrderClaim::NoReply)
    }

    /// Returns [`OrderClaim::GoesOn`] if a quorum makes progress despite unreachable nodes or an adversary.
    fn progress_claim(world: &World) -> Option<OrderClaim> {
        let nodes = world.largest_group(run::running(world));
        let held_up = world.has_unbounded_adversary();
        let is_progress_required = !world.network().manual()
            && !world.ledger().is_broken(Assumption::StableStorage)
            && nodes.len() >= world.quorum();
        let have_all_started = world.started(NodeId(world.scenario().nodes - 1));
        let has_obstacle = held_up || nodes.len() < usize::from(world.scenario().nodes);
        (is_progress_required && have_all_started && has_obstacle).then_some(OrderClaim::GoesOn { nodes, held_up })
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
                "No node leads. In each epoch, all share their commands and vote on each batch. Coins settle split votes.".to_owned()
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
                "FloodSet assumes timely messages: one node appended a command that had not reached another in time.".to_owned()
            }
            OrderClaim::Skipped(messages) => {
                format!("{} delivered, but the nodes’ sequences differ.", upper(&count(messages, "message", "messages")))
            }
            OrderClaim::OnlyAtCrashed { nodes: crashed, messages } => {
                format!("Only the crashed {} delivered {}.", nodes(crashed), count(messages, "message", "of the messages"))
            }
            OrderClaim::Holds(None) => "No order is promised.".to_owned(),
            OrderClaim::Holds(Some(order)) => format!("{} order holds.", upper(order.name())),
            OrderClaim::Definition(order) => match order {
                None => "A node delivers each message as it arrives.",
                Some(Order::Fifo) => "Each sender’s messages are delivered in the order of sending.",
                Some(Order::Causal) => "A message is delivered after all that its sender knew.",
                Some(Order::Total) => "All nodes deliver in one order.",
            }
            .to_owned(),
            OrderClaim::Lacks(ref counterexample) => counterexample.sentence(),
            OrderClaim::NoReply => format!("“{REPLY}” is no reply: its sender had not delivered “{QUESTION}” yet."),
            OrderClaim::WaitsForAll => {
                "This protocol waits for every node. A silent node might only be slow, with an earlier message in flight."
                    .to_owned()
            }
        }
    }
}
