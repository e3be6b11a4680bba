//! Broadcasts: what each node has delivered, in its order, and where two neighbouring nodes differ.

use super::comparison::{Deliveries, Inversion};
use crate::colour::{Label, Names};
use crate::perspective::Perspective;
use crate::state::cluster::Cluster;
use consensus_engine::protocol::{Command, NodeId};
use consensus_engine::simulation::World;
use std::rc::Rc;

/// A line that joins a message with the same one in the next row, from column to column.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Join {
    pub from: usize,
    pub to: usize,
    pub colour: u8,
}

/// The messages that a node has delivered.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Sequence {
    /// One for each column.
    pub messages: Vec<Option<Label>>,
    /// The lines to the next row; none in the last row of each side of the network.
    pub joins: Vec<Join>,
    /// How many different messages it has delivered in the whole run.
    pub delivered: usize,
    /// How many more have been delivered by other nodes.
    pub missing: usize,
}

impl Sequence {
    /// Returns whether the node is so far behind that its row shows no message.
    pub fn is_out_of_sight(&self) -> bool {
        self.missing > 1 && self.messages.iter().all(Option::is_none)
    }
}

/// The orders in which the nodes have delivered the messages.
#[derive(Clone, Debug, PartialEq)]
pub struct Orders {
    /// By node.
    pub sequences: Vec<Rc<Sequence>>,
    /// Whether there are earlier messages than those in the first column.
    pub earlier: bool,
    /// How many messages some node has delivered in the whole run.
    pub total: usize,
    /// How many of them have been delivered by every node that is up.
    pub common: usize,
    /// The number of different orders in which these nodes have delivered those messages.
    pub orders: usize,
    /// Two nodes, up or crashed, that disagree about the order of two messages of the whole run.
    pub inversion: Option<Inversion>,
    /// Among the messages in the columns that every node that is up has delivered: how many pairs stand in different
    /// orders, and how many pairs there are.
    pub pairs: (usize, usize),
    /// The node that numbers all messages, if there is one.
    pub sequencer: Option<NodeId>,
}

/// By how many columns the messages move when there is no space left.
const STRIDE: usize = 4;

impl Orders {
    /// Returns the last messages, as far as they fit into `capacity` columns.
    pub fn of(perspective: &Perspective<'_>, cluster: &Cluster, capacity: u64) -> Orders {
        let world = perspective.world();
        let capacity = usize::try_from(capacity).unwrap_or(usize::MAX).max(STRIDE + 1);
        let worlds: Vec<Option<&World>> = cluster.nodes.iter().map(|node| perspective.at(node.id)).collect();
        let delivered = |place: usize| worlds[place].map(|world| &world.application(NodeId(place as u8)).delivered);
        let longest = (0..worlds.len()).filter_map(|place| Some(delivered(place)?.len())).max().unwrap_or(0);
        let first = (longest + 1).saturating_sub(capacity).next_multiple_of(STRIDE);
        let columns = longest.saturating_sub(first);
        let shown = |place| (first..longest).filter_map(move |at| Some(delivered(place)?.get(at)?.command));
        let lists: Vec<Vec<Command>> = (0..worlds.len()).map(|place| shown(place).collect()).collect();
        let names = Names::new(world.values());
        let label = |command: &Command| names.label(*command);
        let joins = |node: NodeId| {
            let side: Vec<NodeId> = cluster.side(node).nodes.iter().collect();
            let next = side.iter().position(|other| *other == node).and_then(|place| side.get(place + 1));
            let Some(next) = next.map(|next| &lists[next.index()]) else { return Vec::new() };
            let join = |(from, command): (usize, &Command)| {
                let to = next.iter().rposition(|other| other == command)?;
                Some(Join { from, to, colour: label(command).colour })
            };
            lists[node.index()].iter().enumerate().filter_map(join).collect()
        };
        let all = |place| delivered(place).into_iter().flat_map(|list| list.iter()).map(|delivery| delivery.command);
        let whole = Deliveries::new((0..worlds.len()).map(all));
        let sequence = |node: NodeId| {
            let mut messages: Vec<Option<Label>> =
                lists[node.index()].iter().map(|command| Some(label(command))).collect();
            messages.resize(columns, None);
            let delivered = whole.count(node);
            Rc::new(Sequence { messages, joins: joins(node), delivered, missing: whole.total() - delivered })
        };
        let up: Vec<NodeId> = cluster.nodes.iter().filter(|node| node.up()).map(|node| node.id).collect();
        let orders = whole.common_orders(&up);
        Orders {
            sequences: cluster.nodes.iter().map(|node| sequence(node.id)).collect(),
            earlier: first > 0,
            total: whole.total(),
            common: orders.first().map_or(0, Vec::len),
            orders: orders.len(),
            inversion: whole.inversion(|command| label(&command)),
            pairs: Deliveries::new(lists.iter().map(|list| list.iter().copied())).pairs(&up),
            sequencer: world.needed_node(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_engine::scenario::library;
    use consensus_engine::session::Session;

    fn orders(name: &str) -> Orders {
        let mut session = Session::new(library::shipped(name).unwrap().scenario().unwrap()).unwrap();
        session.run();
        let perspective = Perspective::everything(session.world());
        Orders::of(&perspective, &Cluster::of(&perspective, session.world().now()), 15)
    }

    #[test]
    fn crossed_lines_are_different_orders() {
        let orders = orders("fifo-two-orders");
        assert_eq!((orders.common, orders.orders, orders.pairs), (2, 2, (1, 1)));
        let crossed = |sequence: &Rc<Sequence>| matches!(sequence.joins[..], [one, other] if (one.from < other.from) != (one.to < other.to));
        assert!(orders.sequences.iter().any(crossed));
        assert_eq!(orders.sequencer, None);
    }

    #[test]
    fn a_sequencer_gives_one_order() {
        for name in ["sequencer-one-order", "sequencer-dies"] {
            let orders = orders(name);
            assert_eq!((orders.orders, orders.pairs.0), (1, 0), "{name}");
            assert!(orders.common > 1);
            let joins = orders.sequences.iter().flat_map(|sequence| &sequence.joins);
            assert!(joins.clone().count() > 0 && joins.clone().all(|join| join.from == join.to), "{name}");
            assert_eq!(orders.sequencer, Some(NodeId(0)));
        }
    }
}
