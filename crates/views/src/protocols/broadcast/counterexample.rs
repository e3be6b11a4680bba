//! Finds the pair of deliveries that shows which order a broadcast does not keep.

use crate::colour;
use crate::state::run;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{Command, NodeId, Problem};
use consensus_simulation::properties::{Assumption, Name};
use consensus_simulation::simulation::World;
use indexmap::IndexMap;

/// The number of each node's first deliveries that are searched.
const MAX_SEARCHED: usize = 200;
/// The greatest distance in a node's deliveries between the two messages of a pair.
const MAX_DISTANCE: usize = 8;

/// A guarantee on the order of deliveries, from the cheapest to the most expensive one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Order {
    Fifo,
    Causal,
    Total,
}

impl Order {
    pub fn name(self) -> &'static str {
        match self {
            Order::Fifo => "FIFO",
            Order::Causal => "causal",
            Order::Total => "total",
        }
    }

    /// Returns the last of these orders that a protocol promises.
    pub fn promised_by(protocol: &AnyProtocol) -> Option<Order> {
        let orders =
            [(Order::Total, Name::TotalOrder), (Order::Causal, Name::CausalOrder), (Order::Fifo, Name::FifoOrder)];
        orders.into_iter().find(|(_, name)| protocol.promises.contains(&name.text())).map(|(order, _)| order)
    }
}

/// Two messages that two nodes have delivered in opposite orders.
#[derive(Clone, Debug, PartialEq)]
pub struct Counterexample {
    /// The first order that would have ruled this out.
    pub order: Order,
    /// The names of the messages, in the order of `reference`.
    pub messages: [String; 2],
    /// The sender of the second message or, if the messages are concurrent, any node.
    pub reference: NodeId,
    /// The node that has delivered the second message first.
    pub node: NodeId,
    /// The indexes of both messages at both nodes.
    pub deliveries: [(NodeId, u64); 4],
}

impl Counterexample {
    /// Returns the earliest counterexample to the first order that has one. There is none if the protocol promises
    /// total order, because such a pair is then reported as a violation.
    pub fn of(world: &World) -> Option<Counterexample> {
        let weakest_unpromised = match Order::promised_by(world.scenario().protocol) {
            _ if run::problem(world) != Problem::Broadcast => return None,
            None => Order::Fifo,
            Some(Order::Fifo) => Order::Causal,
            Some(Order::Causal) => Order::Total,
            Some(Order::Total) => return None,
        };
        let history = History::of(world);
        let longest = history.rows.iter().map(IndexMap::len).max().unwrap_or(0);
        let pairs = (1..longest)
            .flat_map(|later| (later.saturating_sub(MAX_DISTANCE)..later).map(move |earlier| [earlier, later]));
        let mut best: Option<Counterexample> = None;
        for (ranks, node) in pairs.flat_map(|ranks| run::nodes(world).map(move |node| (ranks, node))) {
            let Some((order, reference, commands)) = history.reversal(node, ranks) else { continue };
            if best.as_ref().is_some_and(|best| best.order <= order) {
                continue;
            }
            let [first, second] = commands;
            let delivery = |(node, command): (NodeId, Command)| (node, history.rows[node.index()][&command]);
            best = Some(Counterexample {
                order,
                messages: commands.map(|command| colour::name(command, world.values())),
                reference,
                node,
                deliveries: [(node, second), (node, first), (reference, first), (reference, second)].map(delivery),
            });
            if order <= weakest_unpromised {
                break;
            }
        }
        best
    }
}

/// The first deliveries of each node, and the senders of their messages.
struct History {
    /// For each node, the messages in the order of their first delivery, each with its index.
    rows: Vec<IndexMap<Command, u64>>,
    senders: IndexMap<Command, NodeId>,
}

impl History {
    fn of(world: &World) -> History {
        let row = |node| {
            let mut row = IndexMap::new();
            for delivery in world.application(node).delivered.iter().take(MAX_SEARCHED) {
                row.entry(delivery.command).or_insert(delivery.position);
            }
            row
        };
        // A sender's row shows what it knew when it broadcast, unless it has lost its disk since.
        let searched = if world.ledger().is_broken(Assumption::StableStorage) { 0 } else { MAX_SEARCHED };
        let operations = world.clients().history().iter().take(searched);
        let senders = operations.filter_map(|operation| {
            let (_, event) = operation.invoked;
            Some((operation.command, world.trace().events.get(event as usize)?.node))
        });
        History { rows: run::nodes(world).map(row).collect(), senders: senders.collect() }
    }

    /// Looks for a node that has delivered two messages of `node`, given by their `ranks` in its row, in the opposite
    /// order. Returns the order that this breaks, that node, and the messages as it has delivered them.
    fn reversal(&self, node: NodeId, ranks: [usize; 2]) -> Option<(Order, NodeId, [Command; 2])> {
        let [second, first] = ranks.map(|rank| self.rows[node.index()].get_index(rank).map(|(command, _)| *command));
        let (first, second) = (first?, second?);
        let disagrees = |other: &NodeId| {
            let row = &self.rows[other.index()];
            row.get(&first).zip(row.get(&second)).is_some_and(|(first, second)| first < second)
        };
        // Without total order, a node delivers its own message as it sends it, after all that could have caused it.
        if let Some(sender) = self.senders.get(&second).copied().filter(disagrees) {
            let order = if self.senders.get(&first) == Some(&sender) { Order::Fifo } else { Order::Causal };
            return Some((order, sender, [first, second]));
        }
        let row_above = node.0.checked_sub(1).map(NodeId).filter(disagrees)?;
        let reference = self.senders.get(&first).copied().filter(disagrees).unwrap_or(row_above);
        Some((Order::Total, reference, [first, second]))
    }
}
