//! Lamport clocks and vector clocks for a run of any protocol, computed from its trace as an observer would.
//!
//! An event happened before another one if a chain leads there: along one node, across its crashes too, and along messages that
//! arrived (Lamport, *Time, Clocks, and the Ordering of Events in a Distributed System*, 1978). A message carries the clocks of
//! the event in which it left its node. If it waited for the disk, that is the end of the write. A client carries no clock.

use consensus_engine::protocol::{NodeId, Problem};
use consensus_engine::scenario::Scenario;
use consensus_engine::simulation::{Event, EventKind, Trace};

/// The most nodes for which the vector clocks of all events are kept. Longer vectors have no space in a diagram.
pub const MOST_NODES: usize = 7;

/// A kind of logical clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ClockKind {
    Lamport,
    Vector,
}

/// Returns whether an event advances the clocks of its node.
pub fn counts(event: &Event) -> bool {
    event.runs_handler() || matches!(event.kind, EventKind::Write | EventKind::Crash)
}

/// Returns the first of `events` that has clocks.
pub fn first_counted(trace: &Trace, mut events: impl Iterator<Item = u32>) -> Option<u32> {
    events.find(|event| trace.events.get(*event as usize).is_some_and(counts))
}

/// Returns the event in which a message left its node. The trace says that a copy was `sent` when the network made it.
pub(crate) fn departure(trace: &Trace, mut sent: u32) -> u32 {
    while let Some(copy) = trace.events.get(sent as usize).filter(|event| event.kind == EventKind::Duplicate) {
        sent = copy.cause;
    }
    sent
}

/// Returns the event that sent the message which arrives in `event`; `None` if it is no arrival.
fn sending(trace: &Trace, event: &Event) -> Option<u32> {
    (event.kind == EventKind::Arrive).then(|| departure(trace, event.cause))
}

/// The clocks of the first events of one trace. Each event is read once.
pub struct Clocks {
    /// By event; 0 for an event without clocks.
    lamport: Vec<u32>,
    /// `width` entries for each event.
    vectors: Vec<u32>,
    width: usize,
    /// By node: its newest event.
    newest: Vec<Option<usize>>,
}

impl Clocks {
    /// Creates the clocks of a run before its first event.
    pub fn new(nodes: usize) -> Clocks {
        let width = if nodes <= MOST_NODES { nodes } else { 0 };
        Clocks { lamport: Vec::new(), vectors: Vec::new(), width, newest: vec![None; nodes] }
    }

    /// Reads the new events before the event `end`.
    pub fn read(&mut self, trace: &Trace, end: u32) {
        for number in self.lamport.len()..trace.events.len().min(end as usize) {
            let event = &trace.events[number];
            if !counts(event) {
                self.lamport.push(0);
                self.vectors.resize(self.vectors.len() + self.width, 0);
                continue;
            }
            let node = event.node.index();
            let before = [self.newest[node].replace(number), sending(trace, event).map(|sent| sent as usize)];
            let before = before.iter().flatten();
            self.lamport.push(before.clone().map(|other| self.lamport[*other]).max().unwrap_or(0) + 1);
            for entry in 0..self.width {
                let known = before.clone().map(|other| self.vectors[other * self.width + entry]).max().unwrap_or(0);
                self.vectors.push(known + u32::from(entry == node));
            }
        }
    }

    /// Returns the Lamport clock of an event; `None` if it has none, or has not been read.
    pub fn lamport(&self, event: u32) -> Option<u32> {
        self.lamport.get(event as usize).copied().filter(|clock| *clock > 0)
    }

    /// Returns the vector clock of an event; `None` also if the run has more than [`MOST_NODES`] nodes.
    pub fn vector(&self, event: u32) -> Option<&[u32]> {
        let is_kept = self.width > 0 && self.lamport(event).is_some();
        is_kept.then(|| &self.vectors[event as usize * self.width..][..self.width])
    }
}

/// How an event is related to the chosen one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Relation {
    Past,
    Same,
    Future,
    Concurrent,
}

/// The vector clock of one chosen event, and its causal past and future, for any number of nodes. On each node, the past is a
/// prefix of its events and the future a suffix.
#[derive(Clone, Debug)]
pub struct Causality {
    pub(crate) event: u32,
    vector: Vec<u32>,
    /// By node: the last event of the past, and the first one of the future. Both include the chosen event.
    pub(crate) past_ends: Vec<Option<u32>>,
    pub(crate) future_begins: Vec<Option<u32>>,
    /// The number of events that have been read.
    read: usize,
}

impl Causality {
    /// Returns the causality of an event; `None` if there is no such event, or if it has no clocks.
    pub fn of(trace: &Trace, nodes: usize, event: u32) -> Option<Causality> {
        let node = trace.events.get(event as usize).filter(|event| counts(event))?.node;
        let (mut vector, mut past_ends) = (vec![0; nodes], vec![None; nodes]);
        past_ends[node.index()] = Some(event);
        let future_begins = past_ends.clone();
        for number in (0..=event).rev() {
            let earlier = &trace.events[number as usize];
            if counts(earlier) && Some(number) <= past_ends[earlier.node.index()] {
                vector[earlier.node.index()] += 1;
                let sender = &mut past_ends[earlier.peer.index()];
                *sender = sending(trace, earlier).max(*sender);
            }
        }
        let mut causality = Causality { event, vector, past_ends, future_begins, read: event as usize + 1 };
        causality.read(trace);
        Some(causality)
    }

    /// Extends the future to the newest events.
    pub fn read(&mut self, trace: &Trace) {
        for number in self.read..trace.events.len() {
            let event = &trace.events[number];
            let Some(sent) = sending(trace, event) else { continue };
            if self.future_begins[event.peer.index()].is_some_and(|first| first <= sent) {
                self.future_begins[event.node.index()].get_or_insert(number as u32);
            }
        }
        self.read = self.read.max(trace.events.len());
    }

    /// Returns the vector clock of the chosen event.
    pub fn vector(&self) -> &[u32] {
        &self.vector
    }

    /// Returns the relation of an event of `node` to the chosen event.
    pub fn relation(&self, event: u32, node: NodeId) -> Relation {
        if event == self.event {
            Relation::Same
        } else if Some(event) <= self.past_ends[node.index()] {
            Relation::Past
        } else if self.future_begins[node.index()].is_some_and(|first| first <= event) {
            Relation::Future
        } else {
            Relation::Concurrent
        }
    }
}

/// Turns vector clocks of events into those of a lecture on broadcast, which count the broadcasts only.
pub(crate) struct Broadcasts {
    /// By node: its number of events so far, and that number at each of its broadcasts.
    nodes: Vec<(u32, Vec<u32>)>,
    read: usize,
}

impl Broadcasts {
    /// Returns `None` unless the protocol of a run is a broadcast.
    pub fn of(scenario: &Scenario) -> Option<Broadcasts> {
        let nodes = vec![Default::default(); scenario.nodes.into()];
        (scenario.protocol.problem == Problem::Broadcast).then_some(Broadcasts { nodes, read: 0 })
    }

    /// Reads the new events.
    pub fn read(&mut self, trace: &Trace) {
        for event in trace.events.from(self.read.min(trace.events.len())).filter(|event| counts(event)) {
            let (events, broadcasts) = &mut self.nodes[event.node.index()];
            *events += 1;
            broadcasts.extend((event.kind == EventKind::Ask).then_some(*events));
        }
        self.read = trace.events.len();
    }

    /// Returns the number of each node's broadcasts among the events that `vector` counts.
    pub fn within(&self, vector: &[u32]) -> Vec<u32> {
        let count = |((_, own), known): (&(u32, Vec<u32>), &u32)| own.partition_point(|at| at <= known) as u32;
        self.nodes.iter().zip(vector).map(count).collect()
    }
}
