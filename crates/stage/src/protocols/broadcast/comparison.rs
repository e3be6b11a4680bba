//! Compares the orders in which nodes have delivered messages.

use crate::colour::Label;
use consensus_engine::protocol::{Command, NodeId};
use indexmap::IndexSet;

/// Two messages that two nodes have delivered in opposite orders.
#[derive(Clone, Debug, PartialEq)]
pub struct Inversion {
    pub nodes: [NodeId; 2],
    /// The messages in the order of the first node.
    pub messages: [Label; 2],
}

/// The deliveries of all nodes, with a number for each message. A second delivery of a message is left out.
pub(super) struct Deliveries {
    messages: IndexSet<Command>,
    /// By node: the messages in its order.
    orders: Vec<Vec<usize>>,
    /// By node and message: its place in that order.
    places: Vec<Vec<Option<usize>>>,
}

impl Deliveries {
    /// Reads the deliveries of each node.
    pub fn new(nodes: impl Iterator<Item = impl Iterator<Item = Command>>) -> Deliveries {
        let mut messages = IndexSet::new();
        let mut orders: Vec<Vec<usize>> =
            nodes.map(|commands| commands.map(|command| messages.insert_full(command).0).collect()).collect();
        let places = orders.iter_mut().map(|order| {
            let (mut places, mut next) = (vec![None; messages.len()], 0..);
            order.retain(|message| {
                let first = places[*message].is_none();
                if first {
                    places[*message] = next.next();
                }
                first
            });
            places
        });
        Deliveries { places: places.collect(), messages, orders }
    }

    /// Returns the number of messages that some node has delivered.
    pub fn total(&self) -> usize {
        self.messages.len()
    }

    /// Returns the number of messages that `node` has delivered.
    pub fn count(&self, node: NodeId) -> usize {
        self.orders[node.index()].len()
    }

    /// Returns the different orders in which `nodes` have delivered the messages that all of them have delivered.
    pub fn common_orders(&self, nodes: &[NodeId]) -> Vec<Vec<usize>> {
        let is_common = |message: usize| nodes.iter().all(|node| self.places[node.index()][message].is_some());
        let common: Vec<bool> = (0..self.total()).map(is_common).collect();
        let mut orders: Vec<Vec<usize>> = Vec::new();
        for node in nodes {
            let order = self.orders[node.index()].iter().copied().filter(|message| common[*message]).collect();
            if !orders.contains(&order) {
                orders.push(order);
            }
        }
        orders
    }

    /// Returns how many pairs of those messages stand in different orders, and how many pairs there are.
    pub fn pairs(&self, nodes: &[NodeId]) -> (usize, usize) {
        let common = self.common_orders(nodes).into_iter().next().unwrap_or_default();
        let pairs = (0..common.len()).flat_map(|later| (0..later).map(move |earlier| (earlier, later)));
        let differs = |(earlier, later): &(usize, usize)| {
            let mut places = nodes.iter().map(|node| &self.places[node.index()]);
            places.any(|places| places[common[*earlier]] > places[common[*later]])
        };
        (pairs.clone().filter(differs).count(), pairs.count())
    }

    /// Returns the latest inversion between the first two nodes that have one.
    pub fn inversion(&self, label: impl Fn(Command) -> Label) -> Option<Inversion> {
        let all = NodeId::all(self.orders.len());
        let mut pairs = all.clone().flat_map(|one| all.clone().skip(one.index() + 1).map(move |other| (one, other)));
        pairs.find_map(|(one, other)| {
            let places = &self.places[other.index()];
            let shared = self.orders[one.index()].iter().rev().filter(|message| places[**message].is_some());
            let (first, second) = shared.clone().skip(1).zip(shared).find(|(a, b)| places[**a] > places[**b])?;
            Some(Inversion { nodes: [one, other], messages: [first, second].map(|own| label(self.messages[*own])) })
        })
    }
}
