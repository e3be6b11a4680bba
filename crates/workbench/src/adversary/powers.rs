//! What an exercise allows its adversary to do: the field `random`, and what the other tests of the file take for granted.

use super::draw::Odds;
use crate::description::Description;
use crate::program::Loaded;
use crate::walks::cluster_sizes;
use consensus_engine::internal::english;
use consensus_engine::properties::Name;
use consensus_engine::protocol::{LivenessCondition, MAX_NODES, NodeId, Problem};
use consensus_engine::scenario::fields::{Object, list, pick};
use consensus_engine::scenario::json::{Path, unsigned};
use consensus_engine::scenario::{
    Clients, Condition, Links, Model, Scenario, Scheduler, StateMachine, Step, Stop, Verb, bounds,
};
use consensus_engine::simulation::Random;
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

/// The default end of the faults.
const UNTIL_MS: u64 = 2_000;
const MOST_REQUESTS: u64 = 100;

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

/// A kind of fault.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Fault {
    Crash,
    Pause,
    Partition,
    Cut,
    Drop,
    Duplicate,
    Delay,
}

/// In the order of the enum.
const FAULTS: &[(&str, Fault)] = &[
    ("crash", Fault::Crash),
    ("pause", Fault::Pause),
    ("partition", Fault::Partition),
    ("cut", Fault::Cut),
    ("drop", Fault::Drop),
    ("duplicate", Fault::Duplicate),
    ("delay", Fault::Delay),
];

/// What the fixed runs, the searches and the walks of an exercise take for granted.
pub struct OtherTests {
    /// The sizes of their clusters.
    pub sizes: Vec<u8>,
    /// Whether one of them fires timers at any moment.
    pub skip_time: bool,
    /// The bound on the events of a run.
    pub events: u64,
}

/// The limits of the random runs of an exercise.
#[derive(Clone)]
pub struct Powers {
    /// The amount of testing.
    pub seeds: u64,
    /// Timed runs have the script and the clients of this scenario, and at most its losses and its slowness of the disk.
    pub scenario: Scenario,
    pub description: &'static Description,
    /// The sizes of the cluster, ascending.
    pub sizes: Vec<u8>,
    faults: Vec<Fault>,
    pub most_faults: u64,
    /// The bound on the events of a usual run.
    pub events: u64,
    /// The time by which all faults end.
    pub until_ms: u64,
    /// The most commands in addition to those of the scenario.
    pub requests: u64,
    /// The most nodes that stay crashed.
    down: u64,
    /// Whether the exercise has a goal or an `expect` step, which holds only for its own times, nodes and commands.
    pub is_exact: bool,
    /// What must hold at the end of a timed run.
    pub goal: Option<Condition>,
    /// What must hold at every moment after the deadline.
    pub stays: Option<Condition>,
    /// Whether safety must hold although timers fire at any moment.
    pub ignores_time: bool,
    /// Whether clients read.
    pub has_reads: bool,
}

impl Powers {
    /// Reads the field `random` of an exercise, whose runs build on `scenario`.
    pub fn read(
        json: &Value,
        path: &Path<'_>,
        scenario: Scenario,
        program: Loaded,
        others: &OtherTests,
    ) -> Result<Powers, String> {
        let object = Object::open(json, path, "random", FIELDS)?;
        if scenario.network.scheduler != Scheduler::Random {
            return Err(object.says("scenario", "random runs need the scheduler random"));
        }
        let names: Vec<&str> = FAULTS.iter().map(|(name, _)| *name).collect();
        let faults = |json: &Value| json.as_array()?.iter().map(|fault| pick(fault, FAULTS)).collect();
        let seeds = object.required("seeds", "a number from 1 to 100000", |json| unsigned(json, 1, 100_000))?;
        let faults: Vec<Fault> =
            object.required("faults", format!("an array with some of {}", list(&names)), faults)?;
        let given = cluster_sizes(&object)?;
        let smallest = given.as_ref().map_or(scenario.nodes, |sizes| *sizes.start());
        let condition = |field| {
            let condition = object.get(field).map(|json| Condition::from_json(&json.to_string(), smallest));
            condition.transpose().map_err(|sentence| object.says(field, sentence))
        };
        let (goal, stays) = (condition("goal")?, condition("stays")?);
        let is_exact = goal.is_some() || scenario.script.iter().any(|step| matches!(step.verb, Verb::Expect { .. }));
        let with_size = |nodes| Scenario { nodes, ..scenario.clone() }.checked();
        let mut sizes: Vec<u8> = match given {
            Some(sizes) => {
                with_size(smallest).map_err(|sentence| object.says("nodes", sentence))?;
                sizes.collect()
            }
            None if is_exact || stays.is_some() => vec![scenario.nodes],
            None => {
                others.sizes.iter().copied().filter(|nodes| with_size(*nodes).is_ok()).chain([scenario.nodes]).collect()
            }
        };
        sizes.sort_unstable();
        sizes.dedup();
        let (network, info) = (scenario.network, scenario.protocol);
        // Rounds and connections have no meaning without time.
        let can_skip_time = network.model != Model::Synchronous && network.links == Links::AnyOrder;
        let skips_time = others.skip_time || network.model == Model::Asynchronous;
        let untimed = object.given("untimed", "true or false", Value::as_bool)?;
        if untimed == Some(true) && !can_skip_time {
            return Err(
                object.says("untimed", "untimed runs need links in any order, and a model that is not synchronous")
            );
        }
        let is_linearizable = info.promises.contains(&Name::Linearizability.text());
        Ok(Powers {
            seeds,
            events: others.events,
            description: program.description(),
            most_faults: object.integer("most_faults", "a number", 1, 100)?.unwrap_or(100),
            until_ms: object.integer("until_ms", "a number of milliseconds", 1, 600_000)?.unwrap_or(UNTIL_MS),
            requests: object.integer("requests", "a number", 0, MOST_REQUESTS)?.unwrap_or(0),
            down: object.integer("down", "a number of nodes", 0, u64::from(sizes[sizes.len() - 1]) - 1)?.unwrap_or(0),
            ignores_time: untimed.unwrap_or(skips_time && can_skip_time),
            has_reads: is_linearizable && !is_exact && program.answers_reads(scenario.nodes),
            is_exact,
            sizes,
            faults,
            goal,
            stays,
            scenario,
        })
    }

    /// Returns whether the exercise names this fault.
    pub fn allows(&self, fault: Fault) -> bool {
        self.faults.contains(&fault)
    }

    /// Returns the problem.
    pub fn problem(&self) -> Problem {
        self.scenario.protocol.problem
    }

    /// Returns whether a crashed node may start again.
    pub fn restarts(&self) -> bool {
        self.scenario.protocol.restarts
    }

    /// Returns the time within which progress is due.
    pub fn deadline_ms(&self) -> u64 {
        self.scenario.protocol.liveness_bound.0
    }

    /// Draws the cluster and the state machine of a run. Its script is empty, and it does not end by itself.
    pub fn draw_scenario(&self, random: &mut Random) -> Scenario {
        let mut scenario = Scenario {
            title: "Random faults".to_owned(),
            watch: String::new(),
            nodes: if Odds(4).hit(random) { self.sizes[0] } else { random.one_of(&self.sizes) },
            seed: random.below(1_000_000),
            script: Vec::new(),
            opens_at_us: None,
            stop: Stop { at_us: None, events: Some(bounds::EVENTS), quiescent: false },
            ..self.scenario.clone()
        };
        if self.has_reads && Odds(10).hit(random) {
            let clients = scenario.clients.get_or_insert(NO_CLIENTS);
            if clients.state_machine == StateMachine::Log {
                clients.state_machine = StateMachine::Register;
            }
        }
        scenario
    }

    /// Returns the most commands of an untimed run, which has neither the script nor the clients of the scenario.
    pub fn untimed_commands(&self) -> u64 {
        let steps = self.scenario.script.iter();
        let proposals =
            steps.filter(|step| matches!(step.verb, Verb::Propose { .. } | Verb::ProposeOnce { .. })).count();
        let clients = self.scenario.clients.map(|clients| u64::from(clients.count) * u64::from(clients.operations));
        (self.requests + proposals as u64 + clients.unwrap_or(0)).min(MOST_REQUESTS)
    }

    /// Returns whether a client may send a command to `node` in an untimed run. If only the script sends commands, it names the
    /// nodes.
    pub fn may_ask(&self, node: NodeId) -> bool {
        // `leader` and `follower` are numbers beyond the cluster.
        let names = |other: NodeId| other == node || other.index() >= MAX_NODES;
        let is_named = |step: &Step| matches!(step.verb, Verb::Propose { node, .. } | Verb::ProposeOnce { node, .. } if names(node));
        self.requests > 0
            || self.scenario.clients.is_some_and(|it| it.count > 0)
            || self.scenario.script.iter().any(is_named)
    }

    /// Returns how many of `nodes` nodes the adversary may leave crashed, in addition to those that the script does.
    pub fn most_down(&self, nodes: u8) -> u64 {
        let has_goals = self.is_exact || self.stays.is_some();
        let spare = match self.scenario.protocol.liveness_condition {
            LivenessCondition::Majority if self.restarts() || has_goals => (nodes - 1) / 2,
            LivenessCondition::AllNodes if has_goals => 0,
            _ => nodes - 1,
        };
        let scripted = self.scenario.script.iter().fold(0, |down: u64, step| match step.verb {
            Verb::Crash { .. } => down + 1,
            Verb::Restart { .. } => down.saturating_sub(1),
            _ => down,
        });
        self.down.min(u64::from(spare).saturating_sub(scripted))
    }

    /// Names the sizes of the cluster: "3 to 5 nodes".
    pub fn sizes_in_words(&self) -> String {
        let (least, most) = (self.sizes[0], self.sizes[self.sizes.len() - 1]);
        match self.sizes.len() {
            1 if least == 1 => "one node".to_owned(),
            1 => format!("{least} nodes"),
            count if count > 2 && count == usize::from(most - least) + 1 => format!("{least} to {most} nodes"),
            _ => format!("{} nodes", english::or(&self.sizes)),
        }
    }

    /// Returns a clause about the faults, if there are any.
    pub fn faults_in_words(&self) -> String {
        let can_happen = |fault: &&Fault| **fault != Fault::Crash || self.restarts() || self.down > 0;
        let names: Vec<&str> = self.faults.iter().filter(can_happen).map(|fault| FAULTS[*fault as usize].0).collect();
        if names.is_empty() {
            String::new()
        } else {
            format!(", and with faults in the first {} ms ({})", self.until_ms, list(&names))
        }
    }
}
