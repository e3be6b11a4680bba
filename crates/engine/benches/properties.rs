//! Benchmarks the property monitor on synthetic observations of Raft and of total-order broadcast. The time includes
//! cloning the monitor for checkpoints, as a real run does. Run it with `cargo bench --bench properties`.
#![allow(clippy::disallowed_types, reason = "a benchmark reads the wall clock")]

use consensus_protocols::protocol::{ClientId, Command, Fact, NodeId, Value};
use consensus_protocols::protocols::registry;
use consensus_simulation::properties::{Action, Moment, Monitor, Observation, Operation, Reply};
use std::time::Instant;

/// The number of log entries or broadcasts in each workload.
const ENTRIES: u32 = 20_000;
const CLIENTS: u32 = 4;
const KEYS: u32 = 3;
/// The number of observations between two checkpoints.
const CHECKPOINT_INTERVAL: u32 = 1024;

/// Returns the observations of a fault-free Raft run in which one leader commits all entries.
fn raft_observations(node_count: usize) -> Vec<Observation> {
    let mut observations = Vec::new();
    let fact = |node, fact| Observation::Fact { node, fact };
    for node in NodeId::all(node_count) {
        observations.push(fact(node, Fact::Epoch { epoch: 1 }));
    }
    observations.push(fact(NodeId(0), Fact::Leads { epoch: 1 }));
    for entry in 1..=ENTRIES {
        let (client, serial) = (ClientId(entry % CLIENTS), entry / CLIENTS);
        let command = Command { client, serial, value: Value(entry) };
        let operation = Operation { key: Some(Value(entry % KEYS)), action: Action::Write(Value(entry)) };
        observations.push(Observation::Invoked { client, serial, operation });
        observations.push(Observation::Request { node: NodeId(0), command });
        let position = u64::from(entry);
        for node in NodeId::all(node_count) {
            observations.push(fact(node, Fact::Appends { position, epoch: 1, command }));
        }
        for node in NodeId::all(node_count) {
            observations.push(fact(node, Fact::Commits { position }));
            observations.push(Observation::Delivered { node, position, command, repeat: false });
        }
        observations.push(Observation::Returned { client, serial, reply: Reply::Done });
    }
    observations
}

/// Returns the observations of a run in which the nodes take turns to broadcast, and all deliver in the same order.
fn broadcast_observations(node_count: usize) -> Vec<Observation> {
    let mut observations = Vec::new();
    for entry in 1..=ENTRIES {
        let sender = NodeId((entry as usize % node_count) as u8);
        let command = Command { client: ClientId(entry), serial: 1, value: Value(entry) };
        observations.push(Observation::Request { node: sender, command });
        for node in NodeId::all(node_count) {
            observations.push(Observation::Delivered { node, position: u64::from(entry), command, repeat: false });
        }
    }
    observations
}

fn main() {
    for (id, nodes, observations) in [
        ("raft", 5, raft_observations(5)),
        ("raft", 25, raft_observations(25)),
        ("sequencer", 5, broadcast_observations(5)),
        ("sequencer", 25, broadcast_observations(25)),
    ] {
        let info = registry::find(id).expect("registered");
        let mut best_ns = u128::MAX;
        for _ in 0..5 {
            let mut monitor = Monitor::new(info, nodes);
            let mut checkpoints = Vec::new();
            let start = Instant::now();
            for (event, observation) in (0..).zip(&observations) {
                monitor.observe(&Moment { event, at: u64::from(event) }, observation);
                if event % CHECKPOINT_INTERVAL == 0 {
                    checkpoints.push(monitor.clone());
                }
            }
            best_ns = best_ns.min(start.elapsed().as_nanos());
            assert!(monitor.violated().is_none());
        }
        let ns_per_observation = best_ns / observations.len() as u128;
        println!(
            "{id:>12}, {nodes:>2} nodes: {ns_per_observation:>4} ns per observation ({} of them, best of 5)",
            observations.len()
        );
    }
}
