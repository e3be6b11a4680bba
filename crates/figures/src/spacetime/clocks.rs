//! Lamport clocks and vector clocks for a run of any protocol, computed from its trace as an observer would.
//!
//! One event *happens before* another if a chain of steps on one node (even across crashes) and of delivered messages
//! leads from the first to the second (Lamport, *Time, Clocks, and the Ordering of Events in a Distributed System*,
//! 1978). A message carries the clocks of the event in which it left its node. If it waited for a disk write, that
//! event is the completion of the write. Clients carry no clocks.

use consensus_protocols::protocol::{NodeId, Problem};
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::{Event, EventKind, Trace};

/// The maximum cluster size for which every event's vector clock is stored. Longer vectors do not fit in a diagram.
pub const MAX_NODES: usize = 7;

/// A kind of logical clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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

/// Returns the event in which a message left its node. For a duplicate, `sent` is the event in which the network copied
/// it, so this follows the copies back to the original.
pub(crate) fn departure(trace: &Trace, mut sent: u32) -> u32 {
    while let Some(copy) = trace.events.get(sent as usize).filter(|event| event.kind == EventKind::Duplicate) {
        sent = copy.cause;
    }
    sent
}

/// Returns the event that sent the message which arrives in `event`, or `None` if `event` is not an arrival.
fn send_event(trace: &Trace, event: &Event) -> Option<u32> {
    (event.kind == EventKind::Arrive).then(|| departure(trace, event.cause))
}

/// The clocks of a prefix of a trace, computed incrementally.
pub struct Clocks {
    /// The Lamport clock of each event, or 0 for an event without clocks.
    lamport: Vec<u32>,
    /// The vector clocks of all events, concatenated.
    vectors: Vec<u32>,
    /// The number of nodes, or 0 if there are too many to store vector clocks.
    vector_len: usize,
    /// The latest event of each node.
    latest_events: Vec<Option<usize>>,
}

impl Clocks {
    /// Creates the clocks of a run before its first event.
    pub fn new(nodes: usize) -> Clocks {
        let vector_len = if nodes <= MAX_NODES { nodes } else { 0 };
        Clocks { lamport: Vec::new(), vectors: Vec::new(), vector_len, latest_events: vec![None; nodes] }
    }

    /// Computes the clocks of the events before `end` that have not been read yet.
    pub fn read(&mut self, trace: &Trace, end: u32) {
        for number in self.lamport.len()..trace.events.len().min(end as usize) {
            let event = &trace.events[number];
            if !counts(event) {
                self.lamport.push(0);
                self.vectors.resize(self.vectors.len() + self.vector_len, 0);
                continue;
            }
            let node = event.node.index();
            let previous_on_node = self.latest_events[node].replace(number);
            let predecessors = [previous_on_node, send_event(trace, event).map(|sent| sent as usize)];
            let predecessors = predecessors.iter().flatten();
            self.lamport.push(predecessors.clone().map(|other| self.lamport[*other]).max().unwrap_or(0) + 1);
            for entry in 0..self.vector_len {
                let known =
                    predecessors.clone().map(|other| self.vectors[other * self.vector_len + entry]).max().unwrap_or(0);
                self.vectors.push(known + u32::from(entry == node));
            }
        }
    }

    /// Returns the Lamport clock of an event; `None` if it has none, or has not been read.
    pub fn lamport(&self, event: u32) -> Option<u32> {
        self.lamport.get(event as usize).copied().filter(|clock| *clock > 0)
    }

    /// Returns the vector clock of an event; `None` also if the run has more than [`MAX_NODES`] nodes.
    pub fn vector(&self, event: u32) -> Option<&[u32]> {
        if self.vector_len == 0 || self.lamport(event).is_none() {
            return None;
        }
        Some(&self.vectors[event as usize * self.vector_len..][..self.vector_len])
    }
}

/// How an event is causally related to the event that the user has chosen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    Past,
    Same,
    Future,
    Concurrent,
}

/// The vector clock and the causal past and future of one chosen event, for any number of nodes. On each node, the past
/// is a prefix of the node's events and the future is a suffix.
#[derive(Clone, Debug)]
pub struct Causality {
    pub(crate) event: u32,
    vector: Vec<u32>,
    /// Each node's last event in the causal past, which includes the chosen event.
    pub(crate) past_ends: Vec<Option<u32>>,
    /// Each node's first event in the causal future, which also includes the chosen event.
    pub(crate) future_begins: Vec<Option<u32>>,
    /// The number of events that have been read.
    read: usize,
}

impl Causality {
    /// Returns the causality of an event; `None` if there is no such event, or if it has no clocks.
    pub fn of(trace: &Trace, nodes: usize, event: u32) -> Option<Causality> {
        let node = trace.events.get(event as usize).filter(|event| counts(event))?.node;
        let mut vector = vec![0; nodes];
        let mut past_ends = vec![None; nodes];
        past_ends[node.index()] = Some(event);
        let future_begins = past_ends.clone();
        // Walk backwards. Each arrival in the causal past extends that past on its sender (`peer`) up to the send.
        for number in (0..=event).rev() {
            let earlier = &trace.events[number as usize];
            if counts(earlier) && Some(number) <= past_ends[earlier.node.index()] {
                vector[earlier.node.index()] += 1;
                let senders_past_end = &mut past_ends[earlier.peer.index()];
                *senders_past_end = send_event(trace, earlier).max(*senders_past_end);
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
            let Some(sent) = send_event(trace, event) else { continue };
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

/// Converts vector clocks that count all events into the textbook clocks of causal broadcast, which count only
/// broadcasts.
pub(crate) struct Broadcasts {
    nodes: Vec<NodeBroadcasts>,
    events_read: usize,
}

#[derive(Clone, Default)]
struct NodeBroadcasts {
    /// The number of the node's events so far.
    event_count: u32,
    /// The value of `event_count` at each of the node's broadcasts.
    broadcast_at: Vec<u32>,
}

impl Broadcasts {
    /// Returns `None` unless the protocol of a run is a broadcast.
    pub(crate) fn of(scenario: &Scenario) -> Option<Broadcasts> {
        let nodes = vec![NodeBroadcasts::default(); scenario.nodes.into()];
        (scenario.protocol.problem == Problem::Broadcast).then_some(Broadcasts { nodes, events_read: 0 })
    }

    /// Reads the new events.
    pub(crate) fn read(&mut self, trace: &Trace) {
        for event in trace.events.from(self.events_read.min(trace.events.len())).filter(|event| counts(event)) {
            let node = &mut self.nodes[event.node.index()];
            node.event_count += 1;
            // Each client request starts a broadcast.
            if event.kind == EventKind::Ask {
                node.broadcast_at.push(node.event_count);
            }
        }
        self.events_read = trace.events.len();
    }

    /// Returns the number of each node's broadcasts among the events that `vector` counts.
    pub(crate) fn within(&self, vector: &[u32]) -> Vec<u32> {
        let count = |(node, clock): (&NodeBroadcasts, &u32)| node.broadcast_at.partition_point(|at| at <= clock) as u32;
        self.nodes.iter().zip(vector).map(count).collect()
    }
}
