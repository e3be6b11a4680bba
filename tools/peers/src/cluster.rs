//! A small discrete-event simulator that benchmarks other consensus libraries under the same workload as ours.

use consensus_simulation::simulation::Random;
use std::collections::BTreeMap;

const NODES: usize = 5;
/// The length of a run in virtual microseconds.
pub const END_US: u64 = 120_000_000;
/// The time between two proposals.
pub const PROPOSAL_US: u64 = 1_000;
const TICK_US: u64 = 10_000;
const MIN_LATENCY_US: u64 = 10_000;
const MAX_LATENCY_US: u64 = 15_000;
/// A follower starts an election after this many ticks without a message from its leader.
pub const ELECTION_TICKS: usize = 10;

/// An adapter for one node of a consensus library. Node IDs start at 1.
pub trait Node {
    type Message;
    fn new(id: u64, members: Vec<u64>) -> Self;
    fn is_leader(&self) -> bool;
    fn propose(&mut self, value: u64);
    fn tick(&mut self);
    fn receive(&mut self, message: Self::Message);
    /// Applies newly committed entries, and appends the outgoing messages to `outbox`, each with its receiver's ID.
    fn process_output(&mut self, outbox: &mut Vec<(u64, Self::Message)>);
    /// Returns the committed values in their order.
    fn committed(&self) -> &[u64];
}

enum Event<M> {
    Deliver(usize, M),
    Tick(usize),
    Propose,
}

/// Events by time. Events at the same time keep the order in which they were added.
struct Queue<M> {
    events: BTreeMap<(u64, u64), Event<M>>,
    scheduled_count: u64,
}

impl<M> Queue<M> {
    fn schedule(&mut self, at: u64, event: Event<M>) {
        self.scheduled_count += 1;
        self.events.insert((at, self.scheduled_count), event);
    }
}

/// Runs a cluster, and returns the numbers of delivered messages and committed commands. Links are FIFO, which
/// OmniPaxos requires.
pub fn run<N: Node>() -> [u64; 2] {
    let ids: Vec<u64> = (1..=NODES as u64).collect();
    let mut nodes: Vec<N> = ids.iter().map(|id| N::new(*id, ids.clone())).collect();
    let mut random = Random::stream(7, 0);
    let mut last_arrival = [[0; NODES]; NODES];
    let mut queue = Queue { events: BTreeMap::new(), scheduled_count: 0 };
    // Stagger the nodes' ticks.
    for node in 0..NODES {
        queue.schedule(node as u64 * TICK_US / NODES as u64, Event::Tick(node));
    }
    queue.schedule(0, Event::Propose);
    let mut outbox = Vec::new();
    let mut delivered = 0;
    while let Some(((now, _), event)) = queue.events.pop_first()
        && now < END_US
    {
        let node = match event {
            Event::Deliver(node, message) => {
                delivered += 1;
                nodes[node].receive(message);
                node
            }
            Event::Tick(node) => {
                nodes[node].tick();
                queue.schedule(now + TICK_US, Event::Tick(node));
                node
            }
            Event::Propose => {
                queue.schedule(now + PROPOSAL_US, Event::Propose);
                let Some(leader) = nodes.iter().position(N::is_leader) else { continue };
                nodes[leader].propose(now);
                leader
            }
        };
        nodes[node].process_output(&mut outbox);
        for (id, message) in outbox.drain(..) {
            let to = id as usize - 1;
            let arrival = &mut last_arrival[node][to];
            *arrival = random.within(now + MIN_LATENCY_US, now + MAX_LATENCY_US).max(*arrival);
            queue.schedule(*arrival, Event::Deliver(to, message));
        }
    }
    let longest = nodes.iter().map(N::committed).max_by_key(|log| log.len()).unwrap_or_default();
    assert!(nodes.iter().all(|node| longest.starts_with(node.committed())), "the nodes committed different logs");
    // Allow one second's worth of proposals to be missing, for the election and for those still in flight.
    assert!(longest.len() as u64 > (END_US - 1_000_000) / PROPOSAL_US, "{} commits are too few", longest.len());
    [delivered, longest.len() as u64]
}
