//! Tests `consensus audit`, the checker of Raft message logs, for false positives. It runs raft-rs under message loss,
//! duplication, partitions and restarts, and fails if the audit reports or suspects a violation.
//!
//! Given a seed as its argument, it prints the log of that run instead.

use consensus_audit::Reader;
use consensus_simulation::simulation::Random;
use raft::eraftpb::Message;
use raft::storage::MemStorage;
use raft::{Config, RawNode, StateRole};
use serde_json::{Value, json};
use std::process::ExitCode;

const RUNS: u64 = 1000;
const STEPS: u32 = 3000;

struct Cluster {
    nodes: Vec<RawNode<MemStorage>>,
    config: Config,
    in_flight: Vec<Message>,
    /// Each node's side of the network partition. Messages between different sides are dropped.
    sides: Vec<u64>,
    /// Whether the log has only the number of a message's entries, as etcd's trace does.
    logs_entry_count: bool,
    log: String,
}

fn main() -> ExitCode {
    if let Some(seed) = std::env::args().nth(1) {
        print!("{}", run(seed.parse().expect("a seed")));
        return ExitCode::SUCCESS;
    }
    let mut events = 0;
    let mut fully_checked_runs = 0;
    for seed in 0..RUNS {
        let mut reader = Reader::default();
        reader.read(&format!("seed {seed}"), run(seed).as_bytes()).expect("a log");
        let log = reader.finish().expect("a log with messages");
        let report = log.report();
        let audit = &report.audit;
        let suspected = report.suspicions.first().map(|suspicion| &suspicion.finding);
        if let Some(finding) = audit.finding.as_ref().or(suspected) {
            println!("{}: {}", log.location(finding.event), finding.sentence);
            return ExitCode::FAILURE;
        }
        events += log.len();
        fully_checked_runs += u32::from(audit.is_raft && audit.unchecked.is_empty());
    }
    println!("No finding in {RUNS} runs with {events} events. All rules were checked in {fully_checked_runs} runs.");
    ExitCode::SUCCESS
}

/// Returns the log of one random run.
fn run(seed: u64) -> String {
    let mut random = Random::stream(seed, 0);
    let size = random.within(3, 5);
    let config = Config {
        election_tick: 10,
        heartbeat_tick: 2,
        pre_vote: random.below(2) == 0,
        check_quorum: random.below(2) == 0,
        max_size_per_msg: [0, 1 << 20][random.below(2) as usize],
        ..Config::default()
    };
    let sides = vec![0; size as usize];
    let logs_entry_count = random.below(4) == 0;
    let mut cluster =
        Cluster { nodes: Vec::new(), config, in_flight: Vec::new(), sides, logs_entry_count, log: String::new() };
    for id in 1..=size {
        let node = cluster.start(id, MemStorage::new_with_conf_state((1..=size, [])), "start");
        cluster.nodes.push(node);
    }
    for _ in 0..STEPS {
        cluster.step(&mut random);
    }
    cluster.log
}

impl Cluster {
    fn start(&mut self, id: u64, storage: MemStorage, kind: &str) -> RawNode<MemStorage> {
        self.log_event(json!({"kind": kind, "node": id}));
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        RawNode::new(&Config { id, ..self.config.clone() }, storage, &logger).expect("a valid configuration")
    }

    /// Performs one random action. The width of each range below is its probability in thousandths.
    fn step(&mut self, random: &mut Random) {
        let mut node = random.below(self.nodes.len() as u64) as usize;
        match random.below(1000) {
            // Partition the network.
            0..4 => self.sides.iter_mut().for_each(|side| *side = random.below(2)),
            // Heal the partition.
            4..9 => self.sides.fill(0),
            9..14 => self.nodes[node] = self.start(node as u64 + 1, self.nodes[node].store().clone(), "restart"),
            14..80 if self.nodes[node].raft.state == StateRole::Leader => {
                self.nodes[node].propose(Vec::new(), vec![1]).expect("a leader takes proposals");
            }
            200.. if !self.in_flight.is_empty() => {
                let message = self.in_flight.swap_remove(random.below(self.in_flight.len() as u64) as usize);
                node = message.to as usize - 1;
                match random.below(20) {
                    _ if self.sides[node] != self.sides[message.from as usize - 1] => return,
                    // Lose the message.
                    0 | 1 => return,
                    // Duplicate the message.
                    2 => self.in_flight.push(message.clone()),
                    _ => {}
                }
                self.log_message("receive", &message);
                self.nodes[node].step(message).expect("a message of the cluster");
            }
            _ => {
                // Override the library's unseeded random timeout, so that runs are reproducible.
                let raft = &mut self.nodes[node].raft;
                raft.set_randomized_election_timeout(random.within(10, 19) as usize);
                raft.tick();
            }
        }
        // Sometimes leave the `Ready` pending, so that several inputs are batched into one write.
        while self.nodes[node].has_ready() && random.below(5) > 0 {
            self.handle_ready(node, random.below(200) == 0);
        }
    }

    /// Processes a node's `Ready`. A leader sends before it persists. If `crashes` is set, the node restarts in
    /// between.
    fn handle_ready(&mut self, node: usize, crashes: bool) {
        let mut ready = self.nodes[node].ready();
        let storage = self.nodes[node].store().clone();
        self.send(ready.take_messages());
        if crashes {
            self.nodes[node] = self.start(node as u64 + 1, storage, "restart");
            return;
        }
        storage.wl().append(ready.entries()).expect("entries that follow the log");
        if let Some(hard_state) = ready.hs() {
            storage.wl().set_hardstate(hard_state.clone());
        }
        self.send(ready.take_persisted_messages());
        let applied = ready.take_committed_entries();
        let mut light_ready = self.nodes[node].advance(ready);
        self.send(light_ready.take_messages());
        if let Some(last) = light_ready.take_committed_entries().last().or(applied.last()) {
            self.log_event(json!({"kind": "commit", "node": node + 1, "index": last.index}));
        }
        self.nodes[node].advance_apply();
    }

    fn send(&mut self, messages: Vec<Message>) {
        messages.iter().for_each(|message| self.log_message("send", message));
        self.in_flight.extend(messages);
    }

    fn log_message(&mut self, kind: &str, message: &Message) {
        let entries = message.entries.iter().map(|entry| json!({"term": entry.term}));
        let entries = if self.logs_entry_count { entries.len().into() } else { Value::from_iter(entries) };
        let Message { from, to, term, log_term, index, commit, reject, msg_type, .. } = message;
        let fields = json!({"term": term, "log_term": log_term, "index": index, "commit": commit, "reject": reject, "entries": entries});
        self.log_event(
            json!({"kind": kind, "from": from, "to": to, "type": format!("{msg_type:?}"), "fields": fields}),
        );
    }

    fn log_event(&mut self, line: Value) {
        self.log += &format!("{line}\n");
    }
}
