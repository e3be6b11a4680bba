//! Compares the orders in which nodes have delivered broadcast messages, to show whether they agree on a total order.

use crate::colour::Label;
use consensus_protocols::protocol::{Command, NodeId};
use indexmap::IndexSet;

/// Two messages that two nodes have delivered in opposite orders.
#[derive(Clone, Debug, PartialEq)]
pub struct Inversion {
    pub nodes: [NodeId; 2],
    /// The messages in the order of the first node.
    pub messages: [Label; 2],
}

/// The delivery order of every node. Repeated deliveries of a message are ignored.
pub(super) struct Deliveries {
    /// All delivered messages. A message's index in this set is its id.
    messages: IndexSet<Command>,
    /// For each node, the message ids in delivery order.
    orders: Vec<Vec<usize>>,
    /// `ranks[node][message]` is the index of the message in the node's order, if the node has delivered it.
    ranks: Vec<Vec<Option<usize>>>,
}

impl Deliveries {
    /// Reads the deliveries of each node.
    pub(super) fn new(nodes: impl Iterator<Item = impl Iterator<Item = Command>>) -> Deliveries {
        let mut messages = IndexSet::new();
        let mut orders: Vec<Vec<usize>> =
            nodes.map(|commands| commands.map(|command| messages.insert_full(command).0).collect()).collect();
        let ranks = orders.iter_mut().map(|order| deduplicate_and_rank(order, messages.len())).collect();
        Deliveries { messages, orders, ranks }
    }

    /// Returns the number of messages that some node has delivered.
    pub(crate) fn total(&self) -> usize {
        self.messages.len()
    }

    /// Returns the number of messages that `node` has delivered.
    pub(super) fn count(&self, node: NodeId) -> usize {
        self.orders[node.index()].len()
    }

    /// Returns the distinct delivery orders of `nodes`, restricted to the messages that all of them have delivered.
    pub(crate) fn common_orders(&self, nodes: &[NodeId]) -> Vec<Vec<usize>> {
        let is_common = |message: usize| nodes.iter().all(|node| self.ranks[node.index()][message].is_some());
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

    /// Counts the pairs of messages that all `nodes` have delivered. Returns (pairs whose order differs between nodes,
    /// all pairs).
    pub(crate) fn pairs(&self, nodes: &[NodeId]) -> (usize, usize) {
        let common = self.common_orders(nodes).into_iter().next().unwrap_or_default();
        let mut inverted = 0;
        let mut total = 0;
        for (index, &later) in common.iter().enumerate() {
            for &earlier in &common[..index] {
                total += 1;
                if nodes.iter().any(|node| self.delivers_before(*node, later, earlier)) {
                    inverted += 1;
                }
            }
        }
        (inverted, total)
    }

    /// Returns the latest inversion between the first two nodes that have one.
    pub(crate) fn inversion(&self, label: impl Fn(Command) -> Label) -> Option<Inversion> {
        let all = NodeId::all(self.orders.len());
        for node in all.clone() {
            for other in all.clone().skip(node.index() + 1) {
                if let Some(ids) = self.latest_inverted_pair(node, other) {
                    return Some(Inversion { nodes: [node, other], messages: ids.map(|id| label(self.messages[id])) });
                }
            }
        }
        None
    }

    /// Returns the last two consecutive messages of `node` that `other` delivered in the opposite order. Messages that
    /// `other` has not delivered are ignored.
    fn latest_inverted_pair(&self, node: NodeId, other: NodeId) -> Option<[usize; 2]> {
        let newest_first = self.orders[node.index()].iter().rev().copied();
        let mut shared = newest_first.filter(|message| self.ranks[other.index()][*message].is_some());
        let mut later = shared.next()?;
        for earlier in shared {
            if self.delivers_before(other, later, earlier) {
                return Some([earlier, later]);
            }
            later = earlier;
        }
        None
    }

    /// Returns whether `node`, which has delivered both messages, delivered `first` before `second`.
    fn delivers_before(&self, node: NodeId, first: usize, second: usize) -> bool {
        let ranks = &self.ranks[node.index()];
        ranks[first] < ranks[second]
    }
}

/// Removes repeated ids from `order`, and returns the index of each message in what remains.
fn deduplicate_and_rank(order: &mut Vec<usize>, message_count: usize) -> Vec<Option<usize>> {
    let mut ranks = vec![None; message_count];
    let mut next_rank = 0;
    order.retain(|message| {
        let is_first = ranks[*message].is_none();
        if is_first {
            ranks[*message] = Some(next_rank);
            next_rank += 1;
        }
        is_first
    });
    ranks
}
