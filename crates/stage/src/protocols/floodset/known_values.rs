//! FloodSet: the set of each node after each round, and the path of a value that took more than one round.

use super::concealment::Concealment;
use super::flooding::{DECIDED, Flooding, Learned};
use crate::colour::Label;
use crate::perspective::Perspective;
use crate::protocols::past::Past;
use crate::state::cluster::{Cluster, Status};
use consensus_engine::protocol::{NodeId, NodeSet, Value};
use consensus_engine::protocols::floodset::variant::{Broken, VARIANTS};

pub use super::flooding::VARIABLES;

/// What every node knows at the end of a round.
#[derive(Clone, Debug, PartialEq)]
pub struct Round {
    /// 0 for the values at the start.
    pub number: u64,
    /// Whether all nodes that are up have ended it.
    pub over: bool,
    /// By node: whether its set has each of the values. `None` for a node that has crashed before the end of the round, or
    /// has not begun it.
    pub known: Vec<Option<Vec<bool>>>,
    /// The nodes that have yet to begin it.
    pub behind: NodeSet,
}

/// A step on the way of a value: in this round, the second node heard of it from the first one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    pub round: u64,
    pub from: NodeId,
    pub to: NodeId,
    /// By how many rows the way leads down; negative if it leads up.
    pub rows: i32,
}

/// What the nodes know.
#[derive(Clone, Debug, PartialEq)]
pub struct Knowledge {
    /// All values that are in some set, in the order in which they were first proposed.
    pub values: Vec<Label>,
    pub rounds: Vec<Round>,
    /// The value that has passed through most nodes, and its way. There is none if every value came from its proposer.
    pub hidden: Option<(usize, Vec<Step>)>,
    /// The value that a node lacked longest, and why.
    pub concealment: Option<Concealment>,
    /// By node.
    pub decisions: Vec<Option<Label>>,
    /// For each crashed node the round in which it crashed.
    pub crashed: Vec<(NodeId, u64)>,
    /// The nodes whose client's value came after round 1 had begun, and is not in their sets.
    pub too_late: NodeSet,
    /// The nodes that ended the rounds with an empty set and began again, while other nodes had a value.
    pub began_again: NodeSet,
}

impl Knowledge {
    /// Returns what the nodes have known so far, as far as it fits into a row with space for `capacity` commands.
    pub fn of(perspective: &Perspective<'_>, cluster: &Cluster, past: &Past, capacity: u64) -> Knowledge {
        let world = perspective.world();
        let label = |value: Value| Label::value(value, world.values());
        let relays =
            !VARIANTS.iter().any(|variant| variant.id == world.scenario().variant && variant.broken == Broken::OwnOnly);
        let mut nodes = vec![Flooding { relays, ..Flooding::default() }; cluster.nodes.len()];
        for state in past.known(perspective) {
            nodes[state.node.index()].read(state, &world.trace().events[state.event as usize]);
        }
        let instance = nodes.iter().map(|own| own.instance).max().unwrap_or(0);
        for (own, node) in nodes.iter_mut().zip(&cluster.nodes) {
            own.crashed |= node.status == Status::Crashed;
            // It was left behind in a run of the rounds that had no value.
            if own.crashed && own.instance < instance && own.learned.is_empty() {
                *own = Flooding { crashed: true, ..Flooding::default() };
            }
        }
        let mut decisions = vec![None; nodes.len()];
        for state in past.settled(perspective) {
            let decision = &mut decisions[state.node.index()];
            *decision = decision.take().or(state.datum(DECIDED).value().map(label));
        }
        let in_sets = nodes.iter().flat_map(|own| own.learned.iter().map(|learned| learned.value).chain(own.waiting()));
        let mut values: Vec<Value> = in_sets.collect();
        values.sort();
        values.dedup();
        let those = |wanted: &dyn Fn(&Flooding) -> bool| -> NodeSet {
            NodeId::all(nodes.len()).filter(|node| wanted(&nodes[node.index()])).collect()
        };
        let round = |number: u64| {
            let known = |own: &Flooding| {
                let reached = if own.crashed { own.ended() } else { own.began() };
                (number <= reached).then(|| values.iter().map(|value| own.knows(*value, number)).collect())
            };
            Round {
                number,
                over: nodes.iter().all(|own| own.crashed || own.decided || own.ended() >= number),
                known: nodes.iter().map(known).collect(),
                behind: those(&|own| !own.crashed && !own.decided && own.began() < number),
            }
        };
        let newest = nodes.iter().map(Flooding::began).max().unwrap_or(0);
        // A value is at least two thirds as wide as a command.
        let most = ((capacity * 3 / 2 + 1) / values.len().max(1) as u64).clamp(2, 5);
        let rows: Vec<NodeId> = cluster.rows().collect();
        let paths = (0..values.len()).flat_map(|value| rows.iter().map(move |node| (value, *node)));
        let hidden = paths
            .map(|(value, node)| (value, path(values[value], node, &nodes, &rows)))
            .filter(|(_, path)| path.len() > 1)
            .max_by_key(|(value, path)| (path.len(), std::cmp::Reverse(*value)));
        let with_value = nodes.iter().filter(|own| !own.learned.is_empty()).map(|own| own.instance).min();
        Knowledge {
            values: values.iter().copied().map(label).collect(),
            rounds: ((newest + 1).saturating_sub(most)..=newest).map(round).collect(),
            hidden,
            // One node cannot know what became of the messages that it did not receive.
            concealment: perspective.viewer().is_none().then(|| Concealment::longest(world, &nodes, &values)).flatten(),
            decisions,
            crashed: those(&|own| own.crashed).iter().map(|node| (node, nodes[node.index()].began())).collect(),
            too_late: those(&|own| {
                !own.learned.is_empty() && own.proposal.is_some_and(|value| !own.knows(value, own.began()))
            }),
            began_again: those(&|own| with_value.is_some_and(|first| own.instance > first)),
        }
    }

    /// Returns whether the way of the hidden value leads through a cell.
    pub fn on_path(&self, node: NodeId, round: u64, value: usize) -> bool {
        let touches =
            |step: &Step| (step.to, step.round) == (node, round) || (step.from, step.round) == (node, round + 1);
        self.hidden.as_ref().is_some_and(|(hidden, steps)| *hidden == value && steps.iter().any(touches))
    }
}

/// Returns the messages that brought a value to `to`. The way ends at a sender that was in a later round than its
/// receiver, because it would lead backwards in the picture.
fn path(value: Value, mut to: NodeId, nodes: &[Flooding], rows: &[NodeId]) -> Vec<Step> {
    let place = |node: NodeId| rows.iter().position(|other| *other == node).unwrap_or(0) as i32;
    let mut steps = Vec::new();
    while let Some(Learned { round, from: Some(from), .. }) = nodes[to.index()].learned(value)
        && nodes[from.index()].learned(value).is_some_and(|earlier| earlier.round < round)
    {
        steps.push(Step { round, from, to, rows: place(to) - place(from) });
        to = from;
    }
    steps.reverse();
    steps
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_engine::scenario::library;
    use consensus_engine::session::Session;

    #[test]
    fn two_crashes_hide_a_value_for_two_rounds() {
        let mut session = Session::new(library::shipped("floodset-rounds").unwrap().scenario().unwrap()).unwrap();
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
