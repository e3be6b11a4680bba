//! Generates the script of a random test scenario: client requests and temporary faults, and then the steps that heal
//! the cluster.
//!
//! Times are in µs. Reports identify a scenario by its seed, so the order of the random draws must not change.

use super::MAX_DRIFT_PPM;
use crate::checker::cluster::manual_run::timed;
use crate::swarm::faults::{self, MS};
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{LivenessCondition, NodeId, NodeSet, Problem, TimingModel};
use consensus_simulation::scenario::{Count, Model, Network, Pattern, Step, Verb};
use consensus_simulation::simulation::Random;
use consensus_simulation::sorting::CompactSort;

/// The time that a restarted node is assumed to need for its recovery protocol.
const RECOVERY_US: u64 = 500 * MS;
const MAX_SKEW_US: u64 = 300 * MS;
const MAX_FAULTS: u64 = 16;
/// The maximum number of scripted requests to a replicated log or a broadcast.
const MAX_REQUESTS: u64 = 6;

/// Returns a script, sorted by time, whose temporary faults all end by `healed_at`.
pub(super) fn generate(
    protocol: &'static AnyProtocol,
    nodes: usize,
    network: Network,
    tolerated_faults: Option<usize>,
    healed_at: u64,
    random: &mut Random,
) -> Vec<Step> {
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

    let mut script = generator.script;
    script.compact_sort_by_key(|step| step.at_us);
    script
}

/// Generates the requests and the temporary faults of a scenario's script.
struct ScriptGenerator<'a> {
    protocol: &'static AnyProtocol,
    nodes: usize,
    network: Network,
    tolerated_faults: Option<usize>,
    random: &'a mut Random,
    crashed_for_good: NodeSet,
    /// For protocols that recover state from other nodes: the time at which each crashed node counts as recovered.
    recovery_deadlines: Vec<u64>,
    script: Vec<Step>,
}

impl ScriptGenerator<'_> {
    fn random_node(&mut self) -> NodeId {
        faults::node(self.random, self.nodes as u8)
    }

    /// Adds an action to the script at the time `at`, rounded down to a whole millisecond.
    fn schedule(&mut self, at: u64, verb: Verb) {
        self.script.push(timed(at / MS * MS, verb));
    }

    fn add_requests(&mut self, until: u64) {
        let max_requests =
            if self.protocol.problem == Problem::Consensus { self.nodes as u64 + 1 } else { MAX_REQUESTS };
        let until = self.request_deadline(until);
        for i in 0..self.random.within(1, max_requests) {
            let node = self.random_node();
            let at = self.random.below(until);
            let value = match self.protocol.values {
                // Sometimes let several clients request an equal value.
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
        times.compact_sort();
        for at in times {
            // A fault lasts for at most a third of the fault period.
            let duration = self.random.within(1, until / MS / 3) * MS;
            let ends_at = (at + duration).min(until);
            self.add_fault(at, ends_at);
        }
    }

    fn add_fault(&mut self, at: u64, ends_at: u64) {
        let node = self.random_node();
        let other = self.random_other_node(node);
        let fault = match self.random.below(10) {
            // Synchronous protocols get only crashes, because any other fault breaks their model.
            kind if kind < 3 || self.protocol.timing == TimingModel::Synchronous => {
                return self.add_crash(node, at, ends_at);
            }
            3 => Verb::Pause { node },
            4 | 5 => self.random_partition(node),
            6 if node != other => Verb::Cut { from: node, to: other },
            7 => Verb::Slow { node, by_us: self.random.within(10, 400) * MS },
            8 if self.network.model == Model::PartiallySynchronous => self.random_clock_skew(node),
            _ => self.random_message_fault(node),
        };
        self.schedule_fault(at, ends_at, fault);
    }

    /// Picks a node other than `node`, unless the cluster has only one.
    fn random_other_node(&mut self, node: NodeId) -> NodeId {
        let distance = 1 + self.random.below(self.nodes.max(2) as u64 - 1) as usize;
        NodeId(((node.index() + distance) % self.nodes) as u8)
    }

    /// Separates a random group from the other nodes. If the group is empty, isolates `node`.
    fn random_partition(&mut self, node: NodeId) -> Verb {
        let mut group = NodeSet::default();
        for member in NodeId::all(self.nodes) {
            if self.random.below(2) == 0 {
                group.insert(member);
            }
        }
        Verb::Partition { groups: vec![if group.is_empty() { NodeSet::of(node) } else { group }] }
    }

    /// Shifts the clock of `node` and changes its rate, each in either direction.
    fn random_clock_skew(&mut self, node: NodeId) -> Verb {
        let by_us = (self.random.below(2 * MAX_SKEW_US) / MS * MS) as i64 - MAX_SKEW_US as i64;
        let ppm = self.random.below(2 * MAX_DRIFT_PPM) as i32 - MAX_DRIFT_PPM as i32;
        Verb::Skew { node, by_us, ppm }
    }

    /// Drops, duplicates or delays a few messages from `node`.
    fn random_message_fault(&mut self, node: NodeId) -> Verb {
        let pattern = Pattern { from: Some(node), ..Pattern::default() };
        let count = Count::Number(self.random.within(1, 10) as u32);
        match self.random.below(3) {
            0 => Verb::Drop { pattern, count },
            1 => Verb::Duplicate { pattern, count },
            _ => Verb::Delay { pattern, count, by_us: self.random.within(50, 1_500) * MS },
        }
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
        let recovers_from_peers = self.protocol.liveness_condition == LivenessCondition::RecoveredMajority;
        if recovers_from_peers && !self.try_reserve_crash(at, ends_at) {
            self.schedule_fault(at, ends_at, Verb::Pause { node });
            return;
        }
        if self.protocol.restarts {
            self.schedule_fault(at, ends_at, Verb::Crash { node });
            return;
        }

        let is_needed = self.protocol.needed_node(&[]) == Some(node);
        let max_crashes = self.tolerated_faults.unwrap_or(self.nodes - 1);
        if !is_needed && self.crashed_for_good.len() < max_crashes {
            self.crashed_for_good.insert(node);
            self.schedule(at, Verb::Crash { node });
        }
    }

    /// Records a crash and returns `true` if enough nodes remain to recover from. One time in eight, ignores that
    /// limit.
    fn try_reserve_crash(&mut self, at: u64, ends_at: u64) -> bool {
        self.recovery_deadlines.retain(|until| *until > at);
        let largest_minority = (self.nodes - 1) / 2;
        let is_tolerable = self.recovery_deadlines.len() < largest_minority || self.random.below(8) == 0;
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
