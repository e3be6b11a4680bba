//! Builds the table that visualises FloodSet, in which every node sends all values that it knows to all others in each
//! round. The table shows each node's set after each round, and the path of a value that had to be relayed.
//!
//! A node that ends the last round with an empty set starts over. Each such pass through the rounds is an *instance*.
//! `Flooding` is the history of one node: which values it learned, when and from whom.

use super::concealment::Concealment;
use super::flooding::{DECIDED, Flooding, Learned};
use crate::colour::Label;
use crate::perspective::Perspective;
use crate::protocols::past::Past;
use crate::state::cluster::{Cluster, Status};
use consensus_protocols::protocol::{NodeId, NodeSet, Value};
use consensus_protocols::protocols::floodset::variant::{Broken, VARIANTS};
use consensus_simulation::sorting::CompactSort;

pub(crate) use super::flooding::VARIABLES;

// Bounds on the number of rounds for which the table makes room.
const MIN_ROUNDS: u64 = 2;
const MAX_ROUNDS: u64 = 5;

/// What every node knows at the end of a round.
#[derive(Clone, Debug, PartialEq)]
pub struct Round {
    /// 0 for the values at the start.
    pub number: u64,
    /// Whether all nodes that are up have ended it.
    pub over: bool,
    /// `known[node][value]` says whether the node's set has the value. It is `None` for a node that crashed before the
    /// end of the round, or has not begun it.
    pub known: Vec<Option<Vec<bool>>>,
    /// The nodes that have yet to begin it.
    pub behind: NodeSet,
}

/// One hop on the path of a value: in `round`, the node `to` learned it from the node `from`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    pub round: u64,
    pub from: NodeId,
    pub to: NodeId,
    /// The row of `to` minus the row of `from`.
    pub rows: i32,
}

/// The table of the values that each node knows in the most recent rounds.
#[derive(Clone, Debug, PartialEq)]
pub struct Knowledge {
    /// All values that are in some set, in the order in which they were first proposed.
    pub values: Vec<Label>,
    pub rounds: Vec<Round>,
    /// The index of the value with the longest path, and that path. `None` if no value had to be relayed.
    pub hidden: Option<(usize, Vec<Step>)>,
    /// The value that a node lacked longest, and why.
    pub concealment: Option<Concealment>,
    /// The decided value of each node.
    pub decisions: Vec<Option<Label>>,
    /// For each crashed node the round in which it crashed.
    pub(crate) crashed: Vec<(NodeId, u64)>,
    /// The nodes whose client's value came after round 1 had begun, and is not in their sets.
    pub too_late: NodeSet,
    /// The nodes that ended the rounds with an empty set and began again, while other nodes had a value.
    pub began_again: NodeSet,
}

impl Knowledge {
    /// Builds the table from the nodes' recorded states. `capacity` is the available width, in log cells.
    pub fn of(perspective: &Perspective<'_>, cluster: &Cluster, past: &Past, capacity: u64) -> Knowledge {
        let world = perspective.world();
        let label = |value: Value| Label::value(value, world.values());
        let nodes = node_histories(perspective, cluster, past);
        let mut decisions: Vec<Option<Label>> = vec![None; nodes.len()];
        for state in past.settled(perspective) {
            let decision = &mut decisions[state.node.index()];
            if decision.is_none() {
                *decision = state.datum(DECIDED).value().map(label);
            }
        }
        let values = all_values(&nodes);

        let newest_round = nodes.iter().map(Flooding::rounds_begun).max().unwrap_or(0);
        // A value is at least two thirds as wide as a log cell.
        let values_per_row = capacity * 3 / 2 + 1;
        let max_columns = (values_per_row / values.len().max(1) as u64).clamp(MIN_ROUNDS, MAX_ROUNDS);
        let shown_rounds = (newest_round + 1).saturating_sub(max_columns)..=newest_round;

        let crashed = nodes_where(&nodes, |node| node.crashed);
        let first_instance_with_value =
            nodes.iter().filter(|node| !node.learned.is_empty()).map(|node| node.instance).min();
        Knowledge {
            values: values.iter().copied().map(label).collect(),
            rounds: shown_rounds.map(|number| round_column(number, &nodes, &values)).collect(),
            hidden: longest_path(cluster, &nodes, &values),
            // One node cannot know what became of the messages that it did not receive.
            concealment: if perspective.viewer().is_none() {
                Concealment::longest(world, &nodes, &values)
            } else {
                None
            },
            decisions,
            crashed: crashed.iter().map(|node| (node, nodes[node.index()].rounds_begun())).collect(),
            too_late: nodes_where(&nodes, |node| {
                !node.learned.is_empty() && node.proposal.is_some_and(|value| !node.knows(value, node.rounds_begun()))
            }),
            began_again: nodes_where(&nodes, |node| {
                first_instance_with_value.is_some_and(|first| node.instance > first)
            }),
        }
    }

    /// Returns whether the path in `hidden` passes through the given cell.
    pub fn on_path(&self, node: NodeId, round: u64, value: usize) -> bool {
        let touches =
            |step: &Step| (step.to, step.round) == (node, round) || (step.from, step.round) == (node, round + 1);
        self.hidden.as_ref().is_some_and(|(hidden, steps)| *hidden == value && steps.iter().any(touches))
    }
}

/// Replays the recorded states into one history per node.
fn node_histories(perspective: &Perspective<'_>, cluster: &Cluster, past: &Past) -> Vec<Flooding> {
    let world = perspective.world();
    let relays = !VARIANTS
        .iter()
        .any(|variant| variant.id == world.scenario().variant_id() && variant.broken == Broken::OwnOnly);
    let mut histories = vec![Flooding { relays, ..Flooding::default() }; cluster.nodes.len()];
    for state in past.known(perspective) {
        histories[state.node.index()].record(state, &world.trace().events[state.event as usize]);
    }
    let newest_instance = histories.iter().map(|history| history.instance).max().unwrap_or(0);
    for (history, node) in histories.iter_mut().zip(&cluster.nodes) {
        history.crashed |= node.status == Status::Crashed;
        // Discard the rounds of a node that crashed in an earlier instance of the protocol, before it had any value.
        if history.crashed && history.instance < newest_instance && history.learned.is_empty() {
            *history = Flooding { crashed: true, ..Flooding::default() };
        }
    }
    histories
}

/// Returns the distinct values in the sets of all nodes, in ascending order.
fn all_values(nodes: &[Flooding]) -> Vec<Value> {
    let in_sets =
        nodes.iter().flat_map(|node| node.learned.iter().map(|learned| learned.value).chain(node.pending_proposal()));
    let mut values: Vec<Value> = in_sets.collect();
    values.compact_sort();
    values.dedup();
    values
}

fn nodes_where(nodes: &[Flooding], predicate: impl Fn(&Flooding) -> bool) -> NodeSet {
    NodeId::all(nodes.len()).filter(|node| predicate(&nodes[node.index()])).collect()
}

fn round_column(number: u64, nodes: &[Flooding], values: &[Value]) -> Round {
    let known_values = |node: &Flooding| {
        let last_round = if node.crashed { node.rounds_ended() } else { node.rounds_begun() };
        (number <= last_round).then(|| values.iter().map(|value| node.knows(*value, number)).collect())
    };
    Round {
        number,
        over: nodes.iter().all(|node| node.crashed || node.decided || node.rounds_ended() >= number),
        known: nodes.iter().map(known_values).collect(),
        behind: nodes_where(nodes, |node| !node.crashed && !node.decided && node.rounds_begun() < number),
    }
}

/// Returns the index of the value with the longest path, and that path, if it has more than one hop.
fn longest_path(cluster: &Cluster, nodes: &[Flooding], values: &[Value]) -> Option<(usize, Vec<Step>)> {
    let rows: Vec<NodeId> = cluster.rows().collect();
    let pairs = (0..values.len()).flat_map(|index| rows.iter().map(move |node| (index, *node)));
    // If paths are equally long, prefer the first value.
    pairs
        .map(|(index, node)| (index, path(values[index], node, nodes, &rows)))
        .filter(|(_, path)| path.len() > 1)
        .max_by_key(|(index, path)| (path.len(), std::cmp::Reverse(*index)))
}

/// Returns the hops that brought `value` to `to`. Tracing stops at a sender that did not learn the value in an earlier
/// round than its receiver, because that hop would point backwards in the table.
fn path(value: Value, mut to: NodeId, nodes: &[Flooding], rows: &[NodeId]) -> Vec<Step> {
    let row_of = |node: NodeId| rows.iter().position(|other| *other == node).unwrap_or(0) as i32;
    let mut steps = Vec::new();
    while let Some(Learned { round, from: Some(from), .. }) = nodes[to.index()].learned(value)
        && nodes[from.index()].learned(value).is_some_and(|earlier| earlier.round < round)
    {
        steps.push(Step { round, from, to, rows: row_of(to) - row_of(from) });
        to = from;
    }
    steps.reverse();
    steps
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_engine::session::Session;
    use consensus_simulation::scenario::library;

    #[test]
    fn two_crashes_hide_a_value_for_two_rounds() {
        let mut session =
            Session::try_new(library::shipped("floodset-rounds").unwrap().try_scenario().unwrap()).unwrap();
        session.run();
        let mut past = Past::default();
        past.follow(&session);
        let perspective = Perspective::everything(session.world());
        let knowledge = Knowledge::of(&perspective, &Cluster::of(&perspective, session.world().now()), &past, 15);
        let names: Vec<&str> = knowledge.values.iter().map(|value| &*value.text).collect();
        assert_eq!(names, ["red", "green", "blue", "white"]);
        assert_eq!(knowledge.rounds.len(), 4);
        let (value, steps) = knowledge.hidden.clone().expect("red was hidden");
        let steps: Vec<_> = steps.iter().map(|step| (step.round, step.from.0, step.to.0, step.rows)).collect();
        assert_eq!((value, &steps[..]), (0, &[(1, 0, 1, 1), (2, 1, 2, 1), (3, 2, 3, 1)][..]));
        assert_eq!(knowledge.crashed, [(NodeId(0), 1), (NodeId(1), 2)]);
        assert_eq!(knowledge.rounds[2].known[1], None, "n1 has crashed in round 2");
        assert_eq!(knowledge.rounds[2].known[3], Some(vec![false, true, true, true]));
        assert_eq!(knowledge.decisions[3], Label::of("red"));
        assert!(knowledge.on_path(NodeId(0), 0, 0) && knowledge.on_path(NodeId(3), 3, 0));
        assert!(!knowledge.on_path(NodeId(2), 3, 0));
    }
}
