//! The past of each node: its variables after each event that has changed them. The pictures of protocols that decide one
//! value are drawn from it.

use crate::perspective::Perspective;
use crate::state::run;
use consensus_engine::protocol::{Datum, Effect, NodeId};
use consensus_engine::session::Session;
use consensus_engine::simulation::{EventKind, World};
use std::collections::VecDeque;

/// The variables of a node from one event on, in the order of `ProtocolView::recorded`.
pub struct NodeState {
    pub event: u32,
    pub node: NodeId,
    data: Vec<Datum>,
    texts: Vec<String>,
    /// The number of its writes that have not reached the disk.
    writes: usize,
    /// Whether the node has started in this event.
    starts: bool,
}

impl NodeState {
    /// Returns a variable.
    pub fn datum(&self, variable: usize) -> &Datum {
        &self.data[variable]
    }

    /// Returns a variable as text.
    pub fn text(&self, variable: usize) -> &str {
        &self.texts[variable]
    }

    /// Returns a variable as a number; 0 if it has none.
    pub fn number(&self, variable: usize) -> u64 {
        self.data[variable].number().unwrap_or(0)
    }
}

/// The states of all nodes so far, the oldest first. They are kept from view to view.
#[derive(Default)]
pub struct Past {
    branch: usize,
    /// The number of events that have been read.
    read: u32,
    states: Vec<NodeState>,
    /// For each node the index of its last state.
    last: Vec<Option<usize>>,
}

impl Past {
    /// Reads these variables in the events up to the cursor.
    pub(super) fn record(&mut self, session: &Session, names: &[&str]) {
        if names.is_empty() {
            return;
        }
        if self.branch != session.branch() {
            let fork = match session.branches()[session.branch()].parent {
                Some((parent, event)) if parent == self.branch => event,
                _ => 0,
            };
            self.forget(fork);
            self.branch = session.branch();
        }
        let now = session.world().events();
        if now == self.read + 1 {
            self.read_event(session.world(), names);
        } else if now > self.read {
            let mut world = session.at(self.read);
            while world.events() < now && world.step() {
                self.read_event(&world, names);
            }
        }
        self.read = self.read.max(now);
    }

    /// Returns the states that are known in a perspective.
    pub fn known<'a>(&'a self, perspective: &Perspective<'_>) -> impl Iterator<Item = &'a NodeState> + use<'a> {
        let nodes = run::nodes(perspective.world());
        let until: Vec<u32> = nodes.map(|node| perspective.at(node).map_or(0, World::events)).collect();
        self.states.iter().filter(move |state| state.event < until[state.node.index()])
    }

    /// Returns the known states whose writes have reached the disk, in the order in which they did. A promise or a decision
    /// that a crash cut short is not among them: no other node has heard of it.
    pub fn settled<'a>(&'a self, perspective: &Perspective<'_>) -> Vec<&'a NodeState> {
        // By node: the states that wait for the disk, each with the number of writes that it still waits for.
        let mut waiting: Vec<VecDeque<(usize, &NodeState)>> =
            vec![VecDeque::new(); usize::from(perspective.world().scenario().nodes)];
        let mut settled = Vec::new();
        for state in self.known(perspective) {
            let queue = &mut waiting[state.node.index()];
            if state.starts {
                queue.clear();
            }
            // An event either finishes writes or begins new ones.
            let finished = queue.back().map_or(0, |(writes, _)| writes.saturating_sub(state.writes));
            queue.iter_mut().for_each(|(writes, _)| *writes = writes.saturating_sub(finished));
            queue.push_back((state.writes, state));
            while let Some((_, state)) = queue.pop_front_if(|(writes, _)| *writes == 0) {
                settled.push(state);
            }
        }
        settled
    }

    /// Forgets everything from an event on.
    fn forget(&mut self, event: u32) {
        self.states.truncate(self.states.partition_point(|state| state.event < event));
        self.last.clear();
        self.read = self.read.min(event);
    }

    /// Reads the last event of `world`. An event changes the state of one node only.
    fn read_event(&mut self, world: &World, names: &[&str]) {
        let Some(event) = world.trace().events.last() else { return };
        let (node, starts) = (event.node, event.kind == EventKind::Start);
        // A crashed node has no variables.
        let Some(data) = select(names, world.cluster().data(node)) else { return };
        let writes = world.outbox(node).filter(|effect| matches!(effect, Effect::Persist)).count();
        self.last.resize(usize::from(world.scenario().nodes), None);
        let last = self.last[node.index()].map(|last| &self.states[last]);
        if !starts && last.is_some_and(|last| last.data == data && last.writes == writes) {
            return;
        }
        let variables = world.cluster().variables(node, &|value| world.values().show(value));
        let texts = select(names, variables.into_iter().map(|variable| (variable.name, variable.value)).collect())
            .unwrap_or_default();
        self.last[node.index()] = Some(self.states.len());
        self.states.push(NodeState { event: world.events() - 1, node, data, texts, writes, starts });
    }
}

/// Returns the values of `names`, or `None` if one is missing.
fn select<T: Clone>(names: &[&str], all: Vec<(&str, T)>) -> Option<Vec<T>> {
    names.iter().map(|name| all.iter().find(|(other, _)| other == name).map(|(_, value)| value.clone())).collect()
}
