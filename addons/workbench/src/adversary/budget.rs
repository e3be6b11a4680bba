//! The faults, requests and cluster sizes that an exercise allows in its random runs.
//!
//! They come from the field `random` of the exercise file, with defaults derived from the file's other tests. The
//! adversary, which generates the runs, stays within them. *Timed* runs use simulated time; in *untimed* runs, the
//! adversary fires timers and delivers messages in any order.

use super::draw::Chance;
use crate::description::Description;
use crate::error::PlanError;
use crate::program::Loaded;
use crate::walks::cluster_sizes;
use consensus_protocols::protocol::{LivenessCondition, MAX_NODES, NodeId, Problem};
use consensus_simulation::english;
use consensus_simulation::properties::Name;
use consensus_simulation::scenario::fields::{Object, list, pick};
use consensus_simulation::scenario::json::{Path, unsigned};
use consensus_simulation::scenario::{
    Clients, Condition, Links, Model, Scenario, Scheduler, StateMachine, Step, Stop, Verb, bounds,
};
use consensus_simulation::simulation::Random;
use serde_json::Value;

const FIELDS: &[&str] = &[
    "seeds",
    "scenario",
    "nodes",
    "faults",
    "most_faults",
    "until_ms",
    "requests",
    "down",
    "goal",
    "stays",
    "untimed",
];

/// The default time at which fault injection ends.
const DEFAULT_UNTIL_MS: u64 = 2_000;
const MAX_REQUESTS: u64 = 100;
const MAX_FAULTS: u64 = 100;

/// What `"clients": {}` means in a scenario.
const NO_CLIENTS: Clients = Clients {
    count: 0,
    operations: 0,
    state_machine: StateMachine::Log,
    think_us: 100_000,
    timeout_us: 1_000_000,
    partitioned: false,
    asks_all: false,
};

/// A kind of fault that an exercise can allow.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fault {
    Crash,
    Pause,
    Partition,
    Cut,
    Drop,
    Duplicate,
    Delay,
}

/// The name of each fault in the exercise file. Indexed by `Fault as usize`, so it must keep the order of the enum.
const FAULTS: &[(&str, Fault)] = &[
    ("crash", Fault::Crash),
    ("pause", Fault::Pause),
    ("partition", Fault::Partition),
    ("cut", Fault::Cut),
    ("drop", Fault::Drop),
    ("duplicate", Fault::Duplicate),
    ("delay", Fault::Delay),
];

/// The settings of an exercise's fixed runs, searches and random walks, which serve as defaults for its random runs.
pub(crate) struct OtherTests {
    /// The cluster sizes that these tests use.
    pub sizes: Vec<u8>,
    /// Whether any of these tests fires timers regardless of their deadlines.
    pub ignores_time: bool,
    /// The event limit of a run.
    pub max_events: u64,
}

/// The limits of the random runs of an exercise.
#[derive(Clone)]
pub(crate) struct FaultBudget {
    /// Scales the amount of testing: each seed adds a fixed allowance of computation and of runs.
    pub seeds: u64,
    /// The base scenario. Timed runs use its script and clients, and never exceed its loss rate or disk latency.
    pub scenario: Scenario,
    pub description: &'static Description,
    /// The sizes of the cluster, ascending.
    pub sizes: Vec<u8>,
    faults: Vec<Fault>,
    pub max_faults: u64,
    /// The event limit of a typical run. It is scaled up for longer or busier runs.
    pub max_events: u64,
    /// The time by which all faults end.
    pub until_ms: u64,
    /// The maximum number of commands in addition to those of the scenario.
    pub requests: u64,
    /// The maximum number of nodes that stay crashed.
    down: u64,
    /// Whether the exercise has a goal or an `expect` step. These apply only to its own times, nodes and commands.
    pub has_specific_goal: bool,
    /// What must hold at the end of a timed run.
    pub goal: Option<Condition>,
    /// What must hold at every moment after the deadline.
    pub stays: Option<Condition>,
    /// Whether to include untimed runs, because safety must not depend on timing.
    pub ignores_time: bool,
    /// Whether the adversary sends reads as well as writes.
    pub has_reads: bool,
}

impl FaultBudget {
    /// Reads the field `random` of an exercise, whose runs build on `scenario`.
    pub(crate) fn read(
        json: &Value,
        path: &Path<'_>,
        scenario: Scenario,
        program: Loaded,
        others: &OtherTests,
    ) -> Result<FaultBudget, PlanError> {
        let object = Object::open(json, path, "random", FIELDS)?;
        if scenario.network.scheduler != Scheduler::Random {
            return Err(PlanError::WrongScheduler { path: object.path_of("scenario").to_string() });
        }
        let seeds = object.required("seeds", "a number from 1 to 100000", |json| unsigned(json, 1, 100_000))?;
        let faults = read_faults(&object)?;

        let size_range = cluster_sizes(&object)?;
        let smallest = size_range.as_ref().map_or(scenario.nodes, |sizes| *sizes.start());
        let goal = read_condition(&object, "goal", smallest)?;
        let stays = read_condition(&object, "stays", smallest)?;
        let has_specific_goal =
            goal.is_some() || scenario.script.iter().any(|step| matches!(step.verb, Verb::Expect { .. }));

        let with_size = |nodes| Scenario { nodes, ..scenario.clone() }.checked();
        let mut sizes: Vec<u8> = match size_range {
            Some(sizes) => {
                with_size(smallest)
                    .map_err(|cause| PlanError::ClusterSize(object.field_error("nodes", Box::new(cause))))?;
                sizes.collect()
            }
            // The exercise's conditions may hold only for its own cluster size.
            None if has_specific_goal || stays.is_some() => vec![scenario.nodes],
            None => {
                let valid_sizes = others.sizes.iter().copied().filter(|nodes| with_size(*nodes).is_ok());
                valid_sizes.chain([scenario.nodes]).collect()
            }
        };
        sizes.sort_unstable();
        sizes.dedup();
        let largest = sizes[sizes.len() - 1];

        let ignores_time = read_untimed(&object, &scenario, others)?;
        let is_linearizable = scenario.protocol.promises.contains(&Name::Linearizability.text());
        Ok(FaultBudget {
            seeds,
            max_events: others.max_events,
            description: program.description(),
            max_faults: object.integer("most_faults", "a number", 1, MAX_FAULTS)?.unwrap_or(MAX_FAULTS),
            until_ms: object.integer("until_ms", "a number of milliseconds", 1, 600_000)?.unwrap_or(DEFAULT_UNTIL_MS),
            requests: object.integer("requests", "a number", 0, MAX_REQUESTS)?.unwrap_or(0),
            down: object.integer("down", "a number of nodes", 0, u64::from(largest) - 1)?.unwrap_or(0),
            ignores_time,
            has_reads: is_linearizable && !has_specific_goal && program.answers_reads(scenario.nodes),
            has_specific_goal,
            sizes,
            faults,
            goal,
            stays,
            scenario,
        })
    }

    /// Returns whether the exercise lists `fault` in `random.faults`.
    pub(crate) fn allows(&self, fault: Fault) -> bool {
        self.faults.contains(&fault)
    }

    /// Returns the problem that the program must solve: consensus, broadcast or replication.
    pub(crate) fn problem(&self) -> Problem {
        self.scenario.protocol.problem
    }

    /// Returns whether a crashed node may start again.
    pub(crate) fn restarts(&self) -> bool {
        self.scenario.protocol.restarts
    }

    /// Returns the time after the last fault within which the program must make progress.
    pub(crate) fn deadline_ms(&self) -> u64 {
        let (deadline_ms, _) = self.scenario.protocol.liveness_bound;
        deadline_ms
    }

    /// Returns a scenario with a random cluster size, seed and state machine. It has no script and no time limit.
    pub(crate) fn draw_scenario(&self, random: &mut Random) -> Scenario {
        let mut scenario = Scenario {
            title: "Random faults".to_owned(),
            watch: String::new(),
            nodes: if Chance::in_16(4).occurs(random) { self.sizes[0] } else { random.one_of(&self.sizes) },
            seed: random.below(1_000_000),
            script: Vec::new(),
            opens_at_us: None,
            stop: Stop { at_us: None, events: Some(bounds::EVENTS), quiescent: false },
            ..self.scenario.clone()
        };
        if self.has_reads && Chance::in_16(10).occurs(random) {
            let clients = scenario.clients.get_or_insert(NO_CLIENTS);
            if clients.state_machine == StateMachine::Log {
                clients.state_machine = StateMachine::Register;
            }
        }
        scenario
    }

    /// Returns the maximum number of commands in an untimed run. Such a run uses neither the scenario's script nor its
    /// clients, so their commands are added to the adversary's.
    pub(crate) fn max_untimed_commands(&self) -> u64 {
        let steps = self.scenario.script.iter();
        let proposals = steps.filter(|step| step.verb.is_proposal()).count();
        let clients = self.scenario.clients.map(|clients| u64::from(clients.count) * u64::from(clients.operations));
        (self.requests + proposals as u64 + clients.unwrap_or(0)).min(MAX_REQUESTS)
    }

    /// Returns whether a client may send a command to `node` in an untimed run. If all commands of the exercise come
    /// from its script, only the script's target nodes qualify.
    pub(crate) fn may_send_request(&self, node: NodeId) -> bool {
        let proposes_to_node = |step: &Step| match step.verb {
            Verb::Propose { node: target, .. } | Verb::ProposeOnce { node: target, .. } => {
                // The targets `leader` and `follower` are encoded as out-of-range ids, and can mean any node.
                target == node || target.index() >= MAX_NODES
            }
            _ => false,
        };
        self.requests > 0
            || self.scenario.clients.is_some_and(|clients| clients.count > 0)
            || self.scenario.script.iter().any(proposes_to_node)
    }

    /// Returns how many nodes the adversary may leave crashed in a cluster of size `nodes`, in addition to those that
    /// the script leaves crashed.
    pub(crate) fn max_down(&self, nodes: u8) -> u64 {
        // If the run must make progress or meet a goal, keep as many nodes up as the protocol needs. Otherwise all but
        // one may stay down. The exercise's own limit, `down`, applies in either case.
        let has_goals = self.has_specific_goal || self.stays.is_some();
        let tolerated = match self.scenario.protocol.liveness_condition {
            LivenessCondition::Majority if self.restarts() || has_goals => (nodes - 1) / 2,
            LivenessCondition::AllNodes if has_goals => 0,
            _ => nodes - 1,
        };
        let down_by_script = self.scenario.script.iter().fold(0, |down: u64, step| match step.verb {
            Verb::Crash { .. } => down + 1,
            Verb::Restart { .. } => down.saturating_sub(1),
            _ => down,
        });
        self.down.min(u64::from(tolerated).saturating_sub(down_by_script))
    }

    /// Describes the cluster sizes, for example "3 to 5 nodes".
    pub(crate) fn describe_sizes(&self) -> String {
        let min = self.sizes[0];
        let max = self.sizes[self.sizes.len() - 1];
        match self.sizes.len() {
            1 if min == 1 => "one node".to_owned(),
            1 => format!("{min} nodes"),
            count if count > 2 && count == usize::from(max - min) + 1 => format!("{min} to {max} nodes"),
            _ => format!("{} nodes", english::or(&self.sizes)),
        }
    }

    /// Returns a clause for the verdict that lists the possible faults, or an empty string if there are none.
    pub(crate) fn describe_faults(&self) -> String {
        let can_happen = |fault: &&Fault| **fault != Fault::Crash || self.restarts() || self.down > 0;
        let names: Vec<&str> = self.faults.iter().filter(can_happen).map(|fault| FAULTS[*fault as usize].0).collect();
        if names.is_empty() {
            String::new()
        } else {
            format!(", and with faults in the first {} ms ({})", self.until_ms, list(&names))
        }
    }
}

fn read_faults(object: &Object<'_>) -> Result<Vec<Fault>, PlanError> {
    let names: Vec<&str> = FAULTS.iter().map(|(name, _)| *name).collect();
    let parse = |json: &Value| json.as_array()?.iter().map(|fault| pick(fault, FAULTS)).collect();
    let faults: Vec<Fault> = object.required("faults", format!("an array with some of {}", list(&names)), parse)?;
    Ok(faults)
}

/// Reads the optional condition in `field`, which must be valid in a cluster of size `nodes`.
fn read_condition(object: &Object<'_>, field: &str, nodes: u8) -> Result<Option<Condition>, PlanError> {
    let Some(json) = object.get(field) else { return Ok(None) };
    match Condition::from_json(&json.to_string(), nodes) {
        Ok(condition) => Ok(Some(condition)),
        Err(cause) => Err(PlanError::Condition(object.field_error(field, Box::new(cause)))),
    }
}

/// Reads the field `untimed`, which says whether to include untimed runs.
fn read_untimed(object: &Object<'_>, scenario: &Scenario, others: &OtherTests) -> Result<bool, PlanError> {
    let network = scenario.network;
    // Synchronous rounds and connection-based links cannot be simulated without time.
    let supports_untimed = network.model != Model::Synchronous && network.links == Links::AnyOrder;
    let untimed_by_default = others.ignores_time || network.model == Model::Asynchronous;
    let untimed = object.optional("untimed", "true or false", Value::as_bool)?;
    if untimed == Some(true) && !supports_untimed {
        return Err(PlanError::UntimedUnsupported { path: object.path_of("untimed").to_string() });
    }
    Ok(untimed.unwrap_or(untimed_by_default && supports_untimed))
}
