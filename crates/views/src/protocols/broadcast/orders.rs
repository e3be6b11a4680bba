//! Builds the visualisation of a broadcast: one row per node, with its messages in delivery order.
//!
//! Lines connect the same message in adjacent rows, so lines cross where two nodes disagree about the order.

use super::comparison::{Deliveries, Inversion};
use crate::colour::{Label, Names};
use crate::perspective::Perspective;
use crate::state::cluster::Cluster;
use consensus_protocols::protocol::{Command, NodeId};
use consensus_simulation::simulation::Application;
use std::rc::Rc;

/// A line from the message in column `from` to the same message in column `to` of the next row.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Join {
    pub from: usize,
    pub to: usize,
    pub colour: u8,
}

/// The messages that a node has delivered.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Sequence {
    /// The message in each visible column.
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
    /// The row of each node, indexed by id.
    pub sequences: Vec<Rc<Sequence>>,
    /// Whether there are earlier messages than those in the first column.
    pub earlier: bool,
    /// How many messages some node has delivered in the whole run.
    pub total: usize,
    /// How many of them have been delivered by every node that is up.
    pub common: usize,
    /// The number of distinct orders in which the nodes that are up have delivered the `common` messages.
    pub orders: usize,
    /// Two nodes, up or crashed, that disagree about the order of two messages of the whole run.
    pub inversion: Option<Inversion>,
    /// (Pairs whose order differs between nodes, all pairs), among the visible messages that every node that is up has
    /// delivered.
    pub(crate) pairs: (usize, usize),
    /// The node that numbers all messages, if there is one.
    pub(crate) sequencer: Option<NodeId>,
}

/// The number of columns by which the rows scroll when they are full.
const SCROLL_STEP: usize = 4;

impl Orders {
    /// Builds the rows from the most recent messages that fit into `capacity` columns.
    pub fn of(perspective: &Perspective<'_>, cluster: &Cluster, capacity: u64) -> Orders {
        let world = perspective.world();
        let capacity = usize::try_from(capacity).unwrap_or(usize::MAX).max(SCROLL_STEP + 1);
        let applications: Vec<Option<&Application>> =
            cluster.nodes.iter().map(|node| perspective.at(node.id).map(|known| known.application(node.id))).collect();
        let whole_run = Deliveries::new(applications.iter().map(|application| delivered_from(*application, 0)));

        // Scroll far enough to keep one column free for the next delivery.
        let longest = applications.iter().flatten().map(|application| application.delivered.len()).max().unwrap_or(0);
        let first_visible = (longest + 1).saturating_sub(capacity).next_multiple_of(SCROLL_STEP);
        let columns = longest.saturating_sub(first_visible);
        let rows: Vec<Vec<Command>> =
            applications.iter().map(|application| delivered_from(*application, first_visible).collect()).collect();

        let names = Names::new(world.values());
        let mut sequences = Vec::new();
        for (node, row) in cluster.nodes.iter().zip(&rows) {
            let mut messages: Vec<Option<Label>> = row.iter().map(|command| Some(names.label(*command))).collect();
            messages.resize(columns, None);
            let delivered = whole_run.count(node.id);
            let joins = joins_to_next_row(node.id, cluster, &rows, &names);
            sequences.push(Rc::new(Sequence { messages, joins, delivered, missing: whole_run.total() - delivered }));
        }

        let up: Vec<NodeId> = cluster.nodes.iter().filter(|node| node.up()).map(|node| node.id).collect();
        let orders = whole_run.common_orders(&up);
        Orders {
            sequences,
            earlier: first_visible > 0,
            total: whole_run.total(),
            common: orders.first().map_or(0, Vec::len),
            orders: orders.len(),
            inversion: whole_run.inversion(|command| names.label(command)),
            pairs: Deliveries::new(rows.iter().map(|deliveries| deliveries.iter().copied())).pairs(&up),
            sequencer: world.needed_node(),
        }
    }
}

/// Returns a node's deliveries from index `start` on. `application` is `None` if the viewer knows nothing of the node.
fn delivered_from(application: Option<&Application>, start: usize) -> impl Iterator<Item = Command> {
    (start..).map_while(move |index| Some(application?.delivered.get(index)?.command))
}

/// Returns the lines from the row of `node` to the next row on the same side of the network.
pub(crate) fn joins_to_next_row(
    node: NodeId,
    cluster: &Cluster,
    rows: &[Vec<Command>],
    names: &Names<'_>,
) -> Vec<Join> {
    let next_node = cluster.side(node).nodes.iter().skip_while(|other| *other != node).nth(1);
    let Some(next_node) = next_node else { return Vec::new() };
    let join = |(from, command): (usize, &Command)| {
        let to = rows[next_node.index()].iter().rposition(|other| other == command)?;
        Some(Join { from, to, colour: names.label(*command).colour })
    };
    rows[node.index()].iter().enumerate().filter_map(join).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_engine::session::Session;
    use consensus_simulation::scenario::library;

    fn orders(name: &str) -> Orders {
        let mut session = Session::try_new(library::shipped(name).unwrap().try_scenario().unwrap()).unwrap();
        session.run();
        let perspective = Perspective::everything(session.world());
        Orders::of(&perspective, &Cluster::of(&perspective, session.world().now()), 15)
    }

    #[test]
    fn crossed_lines_are_different_orders() {
        let orders = orders("fifo-two-orders");
        assert_eq!((orders.common, orders.orders, orders.pairs), (2, 2, (1, 1)));
        let crossed = |sequence: &Rc<Sequence>| {
            let [one, other] = sequence.joins[..] else { return false };
            (one.from < other.from) != (one.to < other.to)
        };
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
