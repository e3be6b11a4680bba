//! Generates scenarios: first a storm of faults, then a healed cluster that must make progress.

use super::faults::{self, MS};
use super::{cuts, membership};
use crate::checker::cluster::manual_run::timed;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::known_settings::{CHECK_QUORUM, LEASE_READS};
use consensus_protocols::protocol::liars::is_about_liars;
use consensus_protocols::protocol::{
    LivenessCondition, NodeId, NodeSet, Problem, ProtocolInfo, SettingKind, SettingValue, TimingModel,
};
use consensus_simulation::scenario::{
    Clients, Count, Disk, Links, Model, Network, Pattern, Scenario, Scheduler, StateMachine, Step, Stop, Verb,
};
use consensus_simulation::simulation::Random;

/// The time that a node needs to recover, µs.
const RECOVERY_US: u64 = 500 * MS;
/// The bounds of a run: on its time after the faults, µs, and on its events.
const CALM_US: u64 = 60_000 * MS;
const EVENTS: u64 = 150_000;

/// Generates the scenario of `seed`.
pub fn generate(protocol: &'static AnyProtocol, variant: &'static str, seed: u64) -> Scenario {
    let mut random = Random::stream(seed, 0x5377_6172_6d00);
    let nodes = nodes(protocol, &mut random);
    let network = network(protocol, &mut random);
    let faults = faults(protocol, nodes, &mut random);
    // A single decision takes little time, so its storm is short and dense.
    let storm_ends = match protocol.problem {
        // Few rounds, and their length depends on Δ.
        _ if protocol.timing == TimingModel::Synchronous => random.within(4, 20) * network.delta_us / MS,
        Problem::Consensus => random.within(100, 1_500),
        _ => random.within(1_000, 6_000),
    } * MS;
    let (down, failed, script) = Default::default();
    let mut storm = Storm { protocol, nodes, network, faults, random, down, failed, script };
    storm.requests(storm_ends);
    storm.faults(storm_ends);
    storm.heal(storm_ends);
    let Storm { mut script, mut random, .. } = storm;
    script.sort_by_key(|step| step.at_us);
    let clients = (protocol.problem != Problem::Consensus).then(|| clients(nodes, &mut random));
    let mut settings = settings(protocol, &mut random);
    if !protocol.tolerates_liars()
        && let Some(f @ 1..) = faults
    {
        settings.push(("f", SettingValue::Integer(f as u64)));
    }
    leases(protocol, &network, &script, &mut settings, &mut random);
    let disk = match random.below(3) {
        0 => Disk { min_us: 0, max_us: 0 },
        // A slower write would break the synchronous model.
        _ if protocol.timing == TimingModel::Synchronous => Disk { min_us: 100, max_us: network.delta_us },
        1 => Disk::default(),
        _ => Disk { min_us: 100, max_us: 20_000 },
    };
    let mut scenario = Scenario {
        title: format!("swarm {} seed {seed}", protocol.id),
        watch: String::new(),
        protocol,
        variant,
        nodes: nodes as u8,
        seed: random.word() >> 12,
        settings,
        network,
        disk,
        clients,
        script,
        opens_at_us: None,
        stop: Stop { at_us: Some(storm_ends.max(network.gst_us) + CALM_US), events: Some(EVENTS), quiescent: true },
    };
    drop_rejected_settings(&mut scenario);
    super::liars::add(&mut scenario, storm_ends, seed);
    cuts::add(&mut scenario, storm_ends, seed);
    membership::add(&mut scenario, storm_ends, seed);
    scenario
}

/// Removes drawn settings, the last one first, until the protocol accepts the rest. A broken variant can rule out a setting
/// that the correct protocol allows.
fn drop_rejected_settings(scenario: &mut Scenario) {
    while !scenario.settings.is_empty() && scenario.protocol.cluster(&scenario.setup()).is_err() {
        scenario.settings.pop();
    }
}

fn nodes(info: &ProtocolInfo, random: &mut Random) -> usize {
    match (info.liveness_condition, random.below(10)) {
        // Four nodes are the fewest that tolerate a liar.
        (_, 1..=4) if info.tolerates_liars() => 4,
        (_, 0) => 1,
        (_, 1) => 2,
        (_, 2..=5) => 3,
        (_, 6 | 7) => 5,
        (LivenessCondition::Majority | LivenessCondition::RecoveredMajority | LivenessCondition::AllButF, 8) => 4,
        (_, 8) => 6,
        _ => 7,
    }
}

/// The number of tolerated faults, if the protocol has such a setting. Half of the time it is the default.
fn faults(info: &ProtocolInfo, nodes: usize, random: &mut Random) -> Option<usize> {
    let usual = info.faults(nodes, &[])?;
    let most = if info.timing == TimingModel::Synchronous { nodes - 1 } else { usual };
    let drawn = random.below(2) == 0 && most > 0;
    Some(if drawn { random.within(1, most as u64) as usize } else { usual })
}

/// Draws the network. Protocols for the synchronous model get that model.
fn network(info: &ProtocolInfo, random: &mut Random) -> Network {
    let model = match random.below(5) {
        _ if info.timing == TimingModel::Synchronous => Model::Synchronous,
        0 => Model::Synchronous,
        1 => Model::Asynchronous,
        _ => Model::PartiallySynchronous,
    };
    let delta_us = random.one_of(&[5, 20, 50]) * MS;
    let lossy = model != Model::Synchronous && random.below(2) == 0;
    Network {
        model,
        min_us: if model == Model::Asynchronous { random.within(1, 10) * MS } else { random.within(1, 5) * MS },
        delta_us: if model == Model::Asynchronous { 0 } else { delta_us },
        gst_us: match model {
            Model::PartiallySynchronous => random.below(4) * random.below(1_000) * MS,
            _ => 0,
        },
        drift_ppm: if model == Model::PartiallySynchronous { random.below(500) as u32 } else { 0 },
        loss_ppm: if lossy { random.below(200_000) as u32 } else { 0 },
        duplication_ppm: if lossy { random.below(200_000) as u32 } else { 0 },
        scheduler: Scheduler::Random,
        links: Links::AnyOrder,
    }
}

fn clients(nodes: usize, random: &mut Random) -> Clients {
    Clients {
        count: random.within(1, nodes.min(4) as u64) as u16,
        operations: random.within(1, 12) as u32,
        state_machine: random.one_of(&[StateMachine::Log, StateMachine::Register, StateMachine::Kv]),
        think_us: random.within(1, 300) * MS,
        timeout_us: random.within(200, 1_500) * MS,
        partitioned: false,
        asks_all: false,
    }
}

/// Switches lease reads on in some runs, unless the clocks break what leases rely on.
fn leases(
    info: &ProtocolInfo,
    network: &Network,
    script: &[Step],
    given: &mut Vec<(&'static str, SettingValue)>,
    random: &mut Random,
) {
    let skewed = script.iter().any(|step| matches!(step.verb, Verb::Skew { .. }));
    let alone = given.iter().any(|(name, _)| *name == CHECK_QUORUM);
    let has = info.settings.iter().any(|setting| setting.name == LEASE_READS);
    if has && !skewed && !alone && network.model != Model::Asynchronous && random.below(4) == 0 {
        given.push((LEASE_READS, SettingValue::Flag(true)));
    }
}

/// Draws flags and counts of replicated protocols. Settings that progress depends on keep their defaults: timeouts,
/// and the no-op without which the leader of an idle cluster does not learn what is committed (Raft §8).
fn settings(info: &ProtocolInfo, random: &mut Random) -> Vec<(&'static str, SettingValue)> {
    let mut given = Vec::new();
    for setting in info.settings.iter().filter(|setting| !is_about_liars(setting.name)) {
        let drawn = random.below(4) == 0
            && info.problem == Problem::Replication
            && !matches!(setting.name, "no_op" | LEASE_READS);
        match setting.kind {
            SettingKind::Flag { default } if drawn => given.push((setting.name, SettingValue::Flag(!default))),
            SettingKind::Integer { default: 0, max, .. } if drawn && setting.name != "f" => {
                given.push((setting.name, SettingValue::Integer(random.within(3, 20).min(max))));
            }
            _ => {}
        }
    }
    given
}

struct Storm {
    protocol: &'static AnyProtocol,
    nodes: usize,
    network: Network,
    faults: Option<usize>,
    random: Random,
    down: NodeSet,
    /// For protocols with a recovery: the times until which crashed nodes count as failed, µs.
    failed: Vec<u64>,
    script: Vec<Step>,
}

impl Storm {
    fn node(&mut self) -> NodeId {
        faults::node(&mut self.random, self.nodes as u8)
    }

    fn at(&mut self, at: u64, verb: Verb) {
        self.script.push(timed(at / MS * MS, verb));
    }

    fn requests(&mut self, until: u64) {
        let few = if self.protocol.problem == Problem::Consensus { self.nodes as u64 + 1 } else { 6 };
        let until = self.last_request(until);
        for i in 0..self.random.within(1, few) {
            let (node, at) = (self.node(), self.random.below(until));
            let value = match self.protocol.values {
                [] if self.random.below(4) == 0 => "same".to_owned(),
                [] => format!("v{i}"),
                values => self.random.one_of(values).to_owned(),
            };
            self.at(at, Verb::Propose { node, value });
        }
    }

    /// The time of the last request. Half of the storms with few values send all requests at nearly the same time,
    /// since a node that hears of a value does not propose its own.
    fn last_request(&mut self, until: u64) -> u64 {
        let short = match self.protocol.timing {
            TimingModel::Synchronous => 2 * self.network.delta_us,
            _ if !self.protocol.values.is_empty() => 5 * MS,
            _ => return until,
        };
        if self.random.below(2) == 0 { short } else { until }
    }

    fn faults(&mut self, until: u64) {
        if self.random.below(8) == 0 {
            return;
        }
        let mut times: Vec<u64> = (0..self.random.within(1, 16)).map(|_| self.random.below(until)).collect();
        times.sort();
        for at in times {
            let back = (at + self.random.within(1, until / MS / 3) * MS).min(until);
            self.fault(at, back);
        }
    }

    fn fault(&mut self, at: u64, back: u64) {
        let node = self.node();
        let distance = 1 + self.random.below(self.nodes.max(2) as u64 - 1) as usize;
        let other = NodeId(((node.index() + distance) % self.nodes) as u8);
        let fault = match self.random.below(10) {
            // All other faults break the synchronous model.
            kind if kind < 3 || self.protocol.timing == TimingModel::Synchronous => return self.crash(node, at, back),
            3 => Verb::Pause { node },
            4 | 5 => {
                let group: NodeSet = NodeId::all(self.nodes).filter(|_| self.random.below(2) == 0).collect();
                Verb::Partition { groups: vec![if group.is_empty() { NodeSet::of(node) } else { group }] }
            }
            6 if node != other => Verb::Cut { from: node, to: other },
            7 => Verb::Slow { node, by_us: self.random.within(10, 400) * MS },
            8 if self.network.model == Model::PartiallySynchronous => {
                let by_us = self.random.below(600_000) as i64 / 1000 * 1000 - 300_000;
                Verb::Skew { node, by_us, ppm: self.random.below(1_000) as i32 - 500 }
            }
            _ => {
                let pattern = Pattern { from: Some(node), ..Pattern::default() };
                let count = Count::Number(self.random.within(1, 10) as u32);
                match self.random.below(3) {
                    0 => Verb::Drop { pattern, count },
                    1 => Verb::Duplicate { pattern, count },
                    _ => Verb::Delay { pattern, count, by_us: self.random.within(50, 1_500) * MS },
                }
            }
        };
        self.between(at, back, fault);
    }

    /// Adds a fault, and its end if it lasts.
    fn between(&mut self, at: u64, back: u64, fault: Verb) {
        let end = faults::end(&fault);
        self.at(at, fault);
        end.into_iter().for_each(|end| self.at(back, end));
    }

    /// Adds a crash that the protocol tolerates. The node restarts if the protocol allows it. A node that the protocol
    /// cannot do without does not crash.
    fn crash(&mut self, node: NodeId, at: u64, back: u64) {
        if self.protocol.liveness_condition == LivenessCondition::RecoveredMajority && !self.is_tolerable(at, back) {
            self.between(at, back, Verb::Pause { node });
        } else if self.protocol.restarts {
            self.between(at, back, Verb::Crash { node });
        } else if self.protocol.needed_node(&[]) != Some(node)
            && self.down.len() < self.faults.unwrap_or(self.nodes - 1)
        {
            self.down.insert(node);
            self.at(at, Verb::Crash { node });
        }
    }

    /// Whether enough nodes are left to recover from. Some storms ignore this limit.
    fn is_tolerable(&mut self, at: u64, back: u64) -> bool {
        self.failed.retain(|until| *until > at);
        let is_tolerable = self.failed.len() < (self.nodes - 1) / 2 || self.random.below(8) == 0;
        if is_tolerable {
            self.failed.push(back + RECOVERY_US);
        }
        is_tolerable
    }

    fn heal(&mut self, at: u64) {
        self.at(at, Verb::Heal);
        for node in NodeId::all(self.nodes) {
            self.at(at, Verb::Resume { node });
            self.at(at, Verb::Slow { node, by_us: 0 });
            if self.protocol.restarts {
                self.at(at, Verb::Restart { node, disk_lost: false });
            }
        }
    }
}
