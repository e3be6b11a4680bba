//! Records the history of selected variables of each node, with a snapshot after every event that changes them. The
//! visualisations of Paxos, FloodSet and Ben-Or are built from this history.

use crate::perspective::Perspective;
use crate::state::run;
use consensus_engine::session::Session;
use consensus_protocols::protocol::{Datum, Effect, NodeId};
use consensus_simulation::simulation::{EventKind, World};
use std::collections::VecDeque;

/// A snapshot of a node's variables after `event`. A variable is identified by its index in `ProtocolView::recorded`.
pub struct NodeState {
    pub(crate) event: u32,
    pub node: NodeId,
    data: Vec<Datum>,
    /// The number of its writes that have not reached the disk.
    pending_writes: usize,
    /// Whether the node has started in this event.
    just_started: bool,
}

impl NodeState {
    /// Returns the value of the variable with this index.
    pub fn datum(&self, variable: usize) -> &Datum {
        &self.data[variable]
    }

    /// Returns a variable as a number, or 0 if it is not one.
    pub fn number(&self, variable: usize) -> u64 {
        self.data[variable].number().unwrap_or(0)
    }
}

/// The snapshots of all nodes so far, oldest first. They are cached between frames.
#[derive(Default)]
pub struct Past {
    /// The branch of the run that was recorded. A run branches when the user rewinds it and intervenes.
    branch: usize,
    events_read: u32,
    states: Vec<NodeState>,
    /// For each node, the index of its latest snapshot in `states`.
    latest: Vec<Option<usize>>,
}

impl Past {
    /// Records the variables `names` for all new events up to the session's current event.
    pub(super) fn record(&mut self, session: &Session, names: &[&str]) {
        if names.is_empty() {
            return;
        }
        if self.branch != session.branch() {
            // A child branch shares the events before its fork. For any other branch, start over.
            let fork = match session.branches()[session.branch()].parent {
                Some((parent, event)) if parent == self.branch => event,
                _ => 0,
            };
            self.truncate(fork);
            self.branch = session.branch();
        }
        let event_count = session.world().events();
        if event_count == self.events_read + 1 {
            self.read_event(session.world(), names);
        } else if event_count > self.events_read {
            let mut world = session.at(self.events_read);
            while world.events() < event_count && world.step() {
                self.read_event(&world, names);
            }
        }
        self.events_read = self.events_read.max(event_count);
    }

    /// Returns the snapshots that `perspective` can know: for each node, those up to its last known event.
    pub fn known<'a>(&'a self, perspective: &Perspective<'_>) -> impl Iterator<Item = &'a NodeState> + use<'a> {
        let nodes = run::nodes(perspective.world());
        let until: Vec<u32> = nodes.map(|node| perspective.at(node).map_or(0, World::events)).collect();
        self.states.iter().filter(move |state| state.event < until[state.node.index()])
    }

    /// Returns the known snapshots that are durable, in the order in which their writes finished. This excludes a
    /// promise or a decision that was lost in a crash, which no other node has heard of.
    pub fn settled<'a>(&'a self, perspective: &Perspective<'_>) -> Vec<&'a NodeState> {
        // For each node, the snapshots that are not durable yet, each with its number of unfinished writes.
        let mut waiting: Vec<VecDeque<(usize, &NodeState)>> =
            vec![VecDeque::new(); usize::from(perspective.world().scenario().nodes)];
        let mut settled = Vec::new();
        for state in self.known(perspective) {
            let queue = &mut waiting[state.node.index()];
            if state.just_started {
                queue.clear();
            }
            // An event either finishes writes or begins new ones.
            let finished =
                queue.back().map_or(0, |(pending_writes, _)| pending_writes.saturating_sub(state.pending_writes));
            for (pending_writes, _) in queue.iter_mut() {
                *pending_writes = pending_writes.saturating_sub(finished);
            }
            queue.push_back((state.pending_writes, state));
            while let Some((_, state)) = queue.pop_front_if(|(pending_writes, _)| *pending_writes == 0) {
                settled.push(state);
            }
        }
        settled
    }

    /// Discards the snapshots from `event` onwards.
    fn truncate(&mut self, event: u32) {
        self.states.truncate(self.states.partition_point(|state| state.event < event));
        self.latest.clear();
        self.events_read = self.events_read.min(event);
    }

    /// Reads the last event of `world`. An event changes the state of one node only.
    fn read_event(&mut self, world: &World, names: &[&str]) {
        let Some(event) = world.trace().events.last() else { return };
        let node = event.node;
        let just_started = event.kind == EventKind::Start;
        // A crashed node has no variables.
        let Some(data) = select(names, world.cluster().data(node)) else { return };
        let pending_writes = world.outbox(node).filter(|effect| matches!(effect, Effect::Persist)).count();
        self.latest.resize(usize::from(world.scenario().nodes), None);
        let last = self.latest[node.index()].map(|last| &self.states[last]);
        if !just_started && last.is_some_and(|last| last.data == data && last.pending_writes == pending_writes) {
            return;
        }
        self.latest[node.index()] = Some(self.states.len());
        self.states.push(NodeState { event: world.events() - 1, node, data, pending_writes, just_started });
    }
}

/// Returns the values of `names`, or `None` if one is missing.
fn select<T: Clone>(names: &[&str], all: Vec<(&str, T)>) -> Option<Vec<T>> {
    names.iter().map(|name| all.iter().find(|(other, _)| other == name).map(|(_, value)| value.clone())).collect()
}
