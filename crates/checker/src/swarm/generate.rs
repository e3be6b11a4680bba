//! Generates a random test scenario from a seed: a period of faults, after which the cluster is healed and must make
//! progress.
//!
//! Times are in µs unless a name says otherwise. Reports identify a scenario by its seed, so the order of the random
//! draws must not change.

use super::faults::{self, MS};
use super::{byzantine, membership, permanent_faults};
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

/// Identifies this generator's random stream.
const RANDOM_STREAM: u64 = 0x5377_6172_6d00;
/// The time that a restarted node is assumed to need for its recovery protocol.
const RECOVERY_US: u64 = 500 * MS;
/// The maximum duration of a run after the faults have ended and the network has stabilised.
const FAULT_FREE_US: u64 = 60_000 * MS;
const MAX_EVENTS: u64 = 150_000;
/// The exclusive upper limit on the rates of message loss and duplication.
const MAX_LOSS_PPM: u64 = 200_000;
const MAX_DRIFT_PPM: u64 = 500;
const MAX_SKEW_US: u64 = 300 * MS;
const MAX_FAULTS: u64 = 16;

/// Generates the scenario for `seed`. The same arguments always give the same scenario.
pub fn generate(protocol: &'static AnyProtocol, variant: &'static str, seed: u64) -> Scenario {
    let mut random = Random::stream(seed, RANDOM_STREAM);
    let nodes = random_cluster_size(protocol, &mut random);
    let network = random_network(protocol, &mut random);
    let tolerated_faults = random_fault_tolerance(protocol, nodes, &mut random);
    let healed_at = random_fault_period_ms(protocol, &network, &mut random) * MS;
    let mut generator = ScriptGenerator {
        protocol,
        nodes,
        network,
        tolerated_faults,
        random,
        crashed_for_good: NodeSet::default(),
        recovery_deadlines: Vec::new(),
        script: Vec::new(),
    };
    generator.add_requests(healed_at);
    generator.add_faults(healed_at);
    generator.heal(healed_at);
    let ScriptGenerator { mut script, mut random, .. } = generator;
    script.sort_by_key(|step| step.at_us);
    let clients = (protocol.problem != Problem::Consensus).then(|| random_clients(nodes, &mut random));
    let mut settings = random_settings(protocol, &mut random);
    if !protocol.tolerates_liars()
        && let Some(f @ 1..) = tolerated_faults
    {
        settings.push(("f", SettingValue::Integer(f as u64)));
    }
    maybe_enable_leases(protocol, &network, &script, &mut settings, &mut random);
    let disk = random_disk(protocol, &network, &mut random);
    let mut scenario = Scenario {
        title: format!("swarm {} seed {seed}", protocol.id),
        watch: String::new(),
        protocol,
        variant,
        nodes: nodes as u8,
        // A 52-bit seed is exact as a JavaScript number.
        seed: random.word() >> 12,
        settings,
        network,
        disk,
        clients,
        script,
        opens_at_us: None,
        stop: Stop {
            at_us: Some(healed_at.max(network.gst_us) + FAULT_FREE_US),
            events: Some(MAX_EVENTS),
            quiescent: true,
        },
    };
    drop_rejected_settings(&mut scenario);
    byzantine::add(&mut scenario, healed_at, seed);
    permanent_faults::add(&mut scenario, healed_at, seed);
    membership::add(&mut scenario, healed_at, seed);
    scenario
}

fn random_fault_period_ms(protocol: &ProtocolInfo, network: &Network, random: &mut Random) -> u64 {
    if protocol.timing == TimingModel::Synchronous {
        // These protocols run for a few rounds, whose length depends on the delay bound Δ.
        random.within(4, 20) * network.delta_us / MS
    } else if protocol.problem == Problem::Consensus {
        // A single decision takes little time, so the faults must come early.
        random.within(100, 1_500)
    } else {
        random.within(1_000, 6_000)
    }
}

fn random_disk(protocol: &ProtocolInfo, network: &Network, random: &mut Random) -> Disk {
    match random.below(3) {
        0 => Disk { min_us: 0, max_us: 0 },
        // A write that takes longer than Δ would break the synchronous model.
        _ if protocol.timing == TimingModel::Synchronous => Disk { min_us: 100, max_us: network.delta_us },
        1 => Disk::default(),
        _ => Disk { min_us: 100, max_us: 20_000 },
    }
}

/// Removes settings from the end until the protocol accepts the rest. A deliberately broken variant can reject a
/// setting that the correct protocol allows.
fn drop_rejected_settings(scenario: &mut Scenario) {
    while !scenario.settings.is_empty() && scenario.protocol.try_cluster(&scenario.setup()).is_err() {
        scenario.settings.pop();
    }
}

fn random_cluster_size(protocol: &ProtocolInfo, random: &mut Random) -> usize {
    match (protocol.liveness_condition, random.below(10)) {
        // Tolerating a Byzantine node takes at least four nodes.
        (_, 1..=4) if protocol.tolerates_liars() => 4,
        (_, 0) => 1,
        (_, 1) => 2,
        (_, 2..=5) => 3,
        (_, 6 | 7) => 5,
        (LivenessCondition::Majority | LivenessCondition::RecoveredMajority | LivenessCondition::AllButF, 8) => 4,
        (_, 8) => 6,
        _ => 7,
    }
}

/// Draws `f`, the number of tolerated faults, if the protocol has one. Half of the time, it keeps the default.
fn random_fault_tolerance(protocol: &ProtocolInfo, nodes: usize, random: &mut Random) -> Option<usize> {
    let default = protocol.faults(nodes, &[])?;
    let max = if protocol.timing == TimingModel::Synchronous { nodes - 1 } else { default };
    let overrides_default = random.below(2) == 0 && max > 0;
    Some(if overrides_default { random.within(1, max as u64) as usize } else { default })
}

/// Draws the network parameters. A synchronous protocol always gets a synchronous network.
fn random_network(protocol: &ProtocolInfo, random: &mut Random) -> Network {
    let model = match random.below(5) {
        _ if protocol.timing == TimingModel::Synchronous => Model::Synchronous,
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
        drift_ppm: if model == Model::PartiallySynchronous { random.below(MAX_DRIFT_PPM) as u32 } else { 0 },
        loss_ppm: if lossy { random.below(MAX_LOSS_PPM) as u32 } else { 0 },
        duplication_ppm: if lossy { random.below(MAX_LOSS_PPM) as u32 } else { 0 },
        scheduler: Scheduler::Random,
        links: Links::AnyOrder,
    }
}

fn random_clients(nodes: usize, random: &mut Random) -> Clients {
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

/// Enables lease reads in a quarter of the runs whose clocks, network and settings meet the assumptions of leases.
fn maybe_enable_leases(
    protocol: &ProtocolInfo,
    network: &Network,
    script: &[Step],
    settings: &mut Vec<(&'static str, SettingValue)>,
    random: &mut Random,
) {
    let has_clock_skew = script.iter().any(|step| matches!(step.verb, Verb::Skew { .. }));
    let overrides_check_quorum = settings.iter().any(|(name, _)| *name == CHECK_QUORUM);
    let supports_leases = protocol.settings.iter().any(|setting| setting.name == LEASE_READS);
    let leases_are_safe = !has_clock_skew && !overrides_check_quorum && network.model != Model::Asynchronous;
    if supports_leases && leases_are_safe && random.below(4) == 0 {
        settings.push((LEASE_READS, SettingValue::Flag(true)));
    }
}

/// Overrides random flags and counts of a replication protocol. Settings that progress depends on keep their defaults:
/// the timeouts, and the no-op that the leader of an idle cluster needs to learn what is committed (Raft §8).
fn random_settings(protocol: &ProtocolInfo, random: &mut Random) -> Vec<(&'static str, SettingValue)> {
    let mut settings = Vec::new();
    for setting in protocol.settings.iter().filter(|setting| !is_about_liars(setting.name)) {
        let overrides = random.below(4) == 0
            && protocol.problem == Problem::Replication
            && !matches!(setting.name, "no_op" | LEASE_READS);
        match setting.kind {
            SettingKind::Flag { default } if overrides => settings.push((setting.name, SettingValue::Flag(!default))),
            SettingKind::Integer { default: 0, max, .. } if overrides && setting.name != "f" => {
                settings.push((setting.name, SettingValue::Integer(random.within(3, 20).min(max))));
            }
            _ => {}
        }
    }
    settings
}

/// Generates the requests and the temporary faults of a scenario's script.
struct ScriptGenerator {
    protocol: &'static AnyProtocol,
    nodes: usize,
    network: Network,
    tolerated_faults: Option<usize>,
    random: Random,
    crashed_for_good: NodeSet,
    /// For protocols that recover state from other nodes: the time at which each crashed node counts as recovered.
    recovery_deadlines: Vec<u64>,
    script: Vec<Step>,
}

impl ScriptGenerator {
    fn random_node(&mut self) -> NodeId {
        faults::node(&mut self.random, self.nodes as u8)
    }

    /// Adds an action to the script at the time `at`, rounded down to a whole millisecond.
    fn schedule(&mut self, at: u64, verb: Verb) {
        self.script.push(timed(at / MS * MS, verb));
    }

    fn add_requests(&mut self, until: u64) {
        let max_requests = if self.protocol.problem == Problem::Consensus { self.nodes as u64 + 1 } else { 6 };
        let until = self.request_deadline(until);
        for i in 0..self.random.within(1, max_requests) {
            let node = self.random_node();
            let at = self.random.below(until);
            let value = match self.protocol.values {
                [] if self.random.below(4) == 0 => "same".to_owned(),
                [] => format!("v{i}"),
                values => self.random.one_of(values).to_owned(),
            };
            self.schedule(at, Verb::Propose { node, value });
        }
    }

    /// Returns the time before which all requests are sent. For synchronous protocols and those with a fixed set of
    /// values, half of the scenarios send them almost at once, since a node that has heard of a value does not propose
    /// its own.
    fn request_deadline(&mut self, until: u64) -> u64 {
        let early_deadline = match self.protocol.timing {
            TimingModel::Synchronous => 2 * self.network.delta_us,
            _ if !self.protocol.values.is_empty() => 5 * MS,
            _ => return until,
        };
        if self.random.below(2) == 0 { early_deadline } else { until }
    }

    /// Adds faults that start before `until`. One scenario in eight gets none.
    fn add_faults(&mut self, until: u64) {
        if self.random.below(8) == 0 {
            return;
        }
        let mut times: Vec<u64> = (0..self.random.within(1, MAX_FAULTS)).map(|_| self.random.below(until)).collect();
        times.sort();
        for at in times {
            let ends_at = (at + self.random.within(1, until / MS / 3) * MS).min(until);
            self.add_fault(at, ends_at);
        }
    }

    fn add_fault(&mut self, at: u64, ends_at: u64) {
        let node = self.random_node();
        let distance = 1 + self.random.below(self.nodes.max(2) as u64 - 1) as usize;
        let other = NodeId(((node.index() + distance) % self.nodes) as u8);
        let fault = match self.random.below(10) {
            // Synchronous protocols get only crashes, because any other fault breaks their model.
            kind if kind < 3 || self.protocol.timing == TimingModel::Synchronous => {
                return self.add_crash(node, at, ends_at);
            }
            3 => Verb::Pause { node },
            4 | 5 => {
                let mut group = NodeSet::default();
                for member in NodeId::all(self.nodes) {
                    if self.random.below(2) == 0 {
                        group.insert(member);
                    }
                }
                Verb::Partition { groups: vec![if group.is_empty() { NodeSet::of(node) } else { group }] }
            }
            6 if node != other => Verb::Cut { from: node, to: other },
            7 => Verb::Slow { node, by_us: self.random.within(10, 400) * MS },
            8 if self.network.model == Model::PartiallySynchronous => {
                let by_us = (self.random.below(2 * MAX_SKEW_US) / MS * MS) as i64 - MAX_SKEW_US as i64;
                let ppm = self.random.below(2 * MAX_DRIFT_PPM) as i32 - MAX_DRIFT_PPM as i32;
                Verb::Skew { node, by_us, ppm }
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
        self.schedule_fault(at, ends_at, fault);
    }

    /// Schedules a fault, and the action that undoes it, if there is one.
    fn schedule_fault(&mut self, at: u64, ends_at: u64, fault: Verb) {
        let end = faults::end(&fault);
        self.schedule(at, fault);
        if let Some(end) = end {
            self.schedule(ends_at, end);
        }
    }

    /// Adds a crash if the protocol tolerates it, and a restart if the protocol supports restarts. If too many nodes
    /// are still recovering, pauses the node instead. A node that the protocol depends on never crashes permanently.
    fn add_crash(&mut self, node: NodeId, at: u64, ends_at: u64) {
        if self.protocol.liveness_condition == LivenessCondition::RecoveredMajority
            && !self.try_reserve_crash(at, ends_at)
        {
            self.schedule_fault(at, ends_at, Verb::Pause { node });
        } else if self.protocol.restarts {
            self.schedule_fault(at, ends_at, Verb::Crash { node });
        } else if self.protocol.needed_node(&[]) != Some(node)
            && self.crashed_for_good.len() < self.tolerated_faults.unwrap_or(self.nodes - 1)
        {
            self.crashed_for_good.insert(node);
            self.schedule(at, Verb::Crash { node });
        }
    }

    /// Records a crash and returns `true` if enough nodes remain to recover from. One time in eight, ignores that
    /// limit.
    fn try_reserve_crash(&mut self, at: u64, ends_at: u64) -> bool {
        self.recovery_deadlines.retain(|until| *until > at);
        let is_tolerable = self.recovery_deadlines.len() < (self.nodes - 1) / 2 || self.random.below(8) == 0;
        if is_tolerable {
            self.recovery_deadlines.push(ends_at + RECOVERY_US);
        }
        is_tolerable
    }

    /// Ends all partitions, pauses and slowdowns, and restarts the crashed nodes if the protocol allows it.
    fn heal(&mut self, at: u64) {
        self.schedule(at, Verb::Heal);
        for node in NodeId::all(self.nodes) {
            self.schedule(at, Verb::Resume { node });
            self.schedule(at, Verb::Slow { node, by_us: 0 });
            if self.protocol.restarts {
                self.schedule(at, Verb::Restart { node, disk_lost: false });
            }
        }
    }
}
