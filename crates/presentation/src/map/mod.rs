//! Computes the *map*: a table of every protocol in every network model, which compares the guarantees of theory with
//! simulated runs. Each run is drawn as a curve of its progress over time.
//!
//! A click on a cell shows the relevant theorem and, for each protocol of the row, the runs with seeds 1 to 20 and one
//! example to watch. In these runs, three clients send seven commands each. A run counts as stalled if a running node
//! still lacks a command, a decision or a message after 8 s. Single decisions and broadcasts get 30 s against the
//! adversary, which chooses the delays. A log gets 60 s if a copy of it shows that it is only slow.
//!
//! The faults are injected as follows:
//!
//! - **A crash** happens at 2.18 s, or at 110 ms for a single decision. It hits the leader, the sequencer, or else n0.
//!   It hits n1 for FloodSet and its log, and for a single decision against the adversary.
//! - **The adversary** starts at 2.2 s, or at once for a single decision.
//! - **A Byzantine leader** (a *liar* in the API) equivocates from 2.16 s on. Its column has no crash, and its curves
//!   and verdicts count only honest nodes.
//!
//! A [`Cell`] names a protocol and a network model. A [`Trial`] adds the adversary or the Byzantine leader, and a
//! [`Run`] is the result of a trial for one seed.

mod example;
mod table;
pub mod table_words;
pub mod words;

pub use example::Point;
pub use table::{Column, Outcome, Row, Section, Square, Verdict};

use consensus_engine::session::Session;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{NodeId, Problem, TimingModel};
use consensus_simulation::diagnosis::stall;
use consensus_simulation::properties::{Property, Status};
use consensus_simulation::scenario::condition::NodeState;
use consensus_simulation::scenario::{LEADER, Model, Scenario, Verb};
use consensus_simulation::simulation::{Options, Period, World};
use consensus_views::setup::{self, Family, LateMessages, MODELS, Promise};
use consensus_views::state::run;
use std::rc::Rc;

/// The number of nodes in each run.
pub const NODES: u8 = 5;
/// The number of runs in each cell, one per seed.
pub const SEEDS: u64 = 20;
/// The time within which a run must finish, µs.
pub const LIMIT_US: u64 = 8_000_000;
/// The number of commands that each client sends. Without faults, they take half of [`LIMIT_US`].
const OPERATIONS: u32 = 7;
/// The time that the curve of a single decision shows, µs.
const DECISION_US: u64 = 2_000_000;
/// The number of samples on a curve, not counting the one at time 0.
pub const SAMPLES: u64 = 40;
/// The time of the crash in a single decision, µs: after the first proposer has sent its value.
const CRASH_OF_PROPOSER_US: u64 = 110_000;
/// The time of the crash in a run with clients, µs: just after playback starts.
const CRASH_US: u64 = setup::OPENING_US + 30_000;

/// The time allowed after GST (global stabilisation time) to elect the leader that becomes Byzantine, µs.
const SETTLING_US: u64 = 1_000_000;
/// The time at which the leader becomes Byzantine in a network without GST, µs.
const BYZANTINE_FROM_US: u64 = setup::OPENING_US + 10_000;

/// The time limit for a single decision or a broadcast against the adversary, µs. The adversary delays each message of
/// Ben-Or and of the broadcasts by a second, and a slow run must not count as stalled.
const ADVERSARY_LIMIT_US: u64 = 30_000_000;
/// The extended time limit for a log that may be slow rather than stalled, µs.
const SLOW_LIMIT_US: u64 = 60_000_000;
/// The time at which the adversary starts in a run with clients, µs.
const ADVERSARY_US: u64 = setup::OPENING_US + 50_000;

/// One combination of a protocol and a network model.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cell {
    pub protocol: &'static AnyProtocol,
    pub model: Model,
    /// Whether one node crashes: the leader or the sequencer, if there is one.
    pub crash: bool,
}

/// The configuration of a cell's runs, including whether they have an adversary or a Byzantine leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Trial {
    cell: Cell,
    adversary: bool,
    /// Whether the leader becomes Byzantine.
    byzantine: bool,
}

/// The results of a cell's runs, one per seed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Results {
    pub runs: Vec<Run>,
    /// The period during which the network is unstable.
    pub unstable: Option<Period>,
}

/// The result of one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Run {
    /// The progress at regular intervals: how many commands every running node has delivered, or how many nodes have
    /// decided.
    pub curve: Vec<u64>,
    /// The first of the protocol's safety properties that was violated.
    pub(crate) violated: Option<&'static str>,
    /// Whether every running node had made all required progress by the time limit.
    pub finished: bool,
}

impl Cell {
    /// Returns all cells, row by row.
    pub fn all(crash: bool) -> impl Iterator<Item = Cell> {
        let rows = Family::all().flat_map(Family::protocols);
        rows.flat_map(move |protocol| MODELS.map(|model| Cell { protocol, model, crash }))
    }

    /// Returns what theory promises.
    pub fn promise(self) -> Promise {
        Promise::of(self.protocol, self.model)
    }

    /// Returns the time that its curves show, µs.
    fn span(self) -> u64 {
        span(self.protocol.problem)
    }

    /// Returns the maximum progress, which a curve reaches if all goes well.
    pub fn max(self) -> u64 {
        let clients = setup::scenario_in_model(self.protocol, self.model, NODES, 1).clients;
        clients.map_or(NODES.into(), |clients| u64::from(clients.count) * u64::from(OPERATIONS))
    }

    /// Returns the time of the crash, µs, if there is one.
    pub fn crash_at(self) -> Option<u64> {
        self.crash.then_some(if self.protocol.problem == Problem::Consensus { CRASH_OF_PROPOSER_US } else { CRASH_US })
    }

    /// Returns the trial for this cell. `adversary` is ignored unless the model is asynchronous.
    pub fn trial(self, adversary: bool) -> Trial {
        Trial { cell: self, adversary: adversary && self.model == Model::Asynchronous, byzantine: false }
    }
}

impl Trial {
    /// Returns the protocol and the network.
    pub fn cell(self) -> Cell {
        self.cell
    }

    /// Returns this trial with or without a Byzantine leader. `liar` is ignored if the protocol does not support one.
    pub fn with_byzantine(self, byzantine: bool) -> Trial {
        Trial { byzantine: byzantine && self.cell.protocol.allows_byzantine_nodes(), ..self }
    }

    /// Returns the time from which the adversary chooses the delays, µs, if there is one.
    pub fn adversary_from(self) -> Option<u64> {
        self.adversary.then_some(if self.cell.protocol.problem == Problem::Consensus { 0 } else { ADVERSARY_US })
    }

    /// Returns the time that its curves show, µs.
    pub fn span(self) -> u64 {
        if self.adversary { adversary_span(self.cell.protocol.problem) } else { self.cell.span() }
    }

    /// Returns the period in which its network is unstable or the adversary is at work, µs.
    pub fn delayed(self) -> Option<(u64, u64)> {
        let late = LateMessages::of(&setup::scenario_in_model(self.cell.protocol, self.cell.model, NODES, 1));
        let unstable = late.and_then(|late| Some((late.from_us, late.from_us + late.for_us?)));
        unstable.or(self.adversary_from().map(|from| (from, self.span())))
    }

    /// Returns the scenario for `seed`, with this trial's faults and with clients that never stop.
    fn scenario(self, seed: u64) -> Scenario {
        let mut scenario = setup::scenario_in_model(self.cell.protocol, self.cell.model, NODES, seed);
        let byzantine_from = byzantine_from(&scenario);
        let byzantine = self.byzantine.then(|| fault_target(&scenario, byzantine_from));
        if let Some(at) = self.cell.crash_at() {
            let node = if let Some(byzantine) = byzantine {
                // Crash the node that precedes the Byzantine one, so that the two faults hit different nodes.
                NodeId((byzantine.0 + NODES - 1) % NODES)
            } else if self.adversary && self.cell.protocol.problem == Problem::Consensus {
                // Spare the proposers: the adversary needs two of them, so that their ballots preempt each other.
                NodeId(1)
            } else {
                fault_target(&scenario, at)
            };
            setup::insert_step(&mut scenario, at, Verb::Crash { node });
        }
        if let Some(byzantine) = byzantine {
            setup::byzantine::add(&mut scenario, byzantine, byzantine_from / 1000);
        }
        if let Some(at) = self.adversary_from() {
            setup::insert_step(&mut scenario, at, Verb::StartAdversary);
        }
        scenario
    }

    /// Runs one seed up to the time limit.
    fn run(self, seed: u64) -> Option<(Run, World)> {
        let mut scenario = self.scenario(seed);
        if let Some(clients) = &mut scenario.clients {
            clients.operations = OPERATIONS;
        }
        let mut world = start(scenario)?;

        let mut curve = Vec::new();
        for sample in 0..=SAMPLES {
            advance(&mut world, self.span() * sample / SAMPLES);
            curve.push(measure_progress(&world));
        }

        // The time limit can be later than the end of the curve.
        let is_slowed = self.adversary && self.cell.protocol.problem != Problem::Replication;
        advance(&mut world, if is_slowed { ADVERSARY_LIMIT_US } else { LIMIT_US });
        let is_unfinished = |world: &World| run::is_log(world) && measure_progress(world) < self.cell.max();
        if is_unfinished(&world) && !stall::is_stalled(&world) {
            while is_unfinished(&world) && world.now() < SLOW_LIMIT_US && world.step() {}
        }

        let properties = world.properties(None);
        let violated =
            properties.iter().find(|property| !property.liveness && matches!(property.status, Status::Violated { .. }));
        let finished = self.has_finished(&world, &properties);
        Some((Run { curve, violated: violated.map(|property| property.name), finished }, world))
    }

    /// Returns whether a run has made all required progress.
    fn has_finished(self, world: &World, properties: &[Property]) -> bool {
        let is_unmet = |property: &Property| {
            property.liveness && !matches!(property.status, Status::Holds | Status::NotPromised { .. })
        };
        match self.cell.protocol.problem {
            Problem::Replication => measure_progress(world) == self.cell.max(),
            // Counting would be wrong here: the others need not deliver every message of a crashed node.
            Problem::Consensus | Problem::Broadcast => !properties.iter().any(is_unmet),
        }
    }
}

impl Results {
    /// Returns the number of runs that violated a safety property.
    pub fn violated(&self) -> usize {
        self.runs.iter().filter(|run| run.violated.is_some()).count()
    }

    /// Returns the number of runs that had not finished at the time limit.
    pub fn stalled(&self) -> usize {
        self.runs.iter().filter(|run| !run.finished).count()
    }
}

/// Returns the length of the time axis for the protocols that solve `problem`, µs.
fn span(problem: Problem) -> u64 {
    if problem == Problem::Consensus { DECISION_US } else { LIMIT_US }
}

/// Returns the length of the time axis for runs against the adversary, µs.
fn adversary_span(problem: Problem) -> u64 {
    if problem == Problem::Consensus { ADVERSARY_LIMIT_US } else { LIMIT_US }
}

/// Returns the time at which the leader becomes Byzantine, µs. That is after GST, since an unstable network would
/// depose the leader before its conflicting messages arrive.
fn byzantine_from(scenario: &Scenario) -> u64 {
    let gst = scenario.script.iter().find(|step| step.verb == Verb::Stabilize).and_then(|step| step.at_us);
    gst.map_or(BYZANTINE_FROM_US, |gst| gst + SETTLING_US)
}

/// Returns the node that a fault at the time `at` (µs) should hit: the sequencer, the leader, or else a fixed node.
fn fault_target(scenario: &Scenario, at: u64) -> NodeId {
    // Only n0 has the smallest value. A synchronous protocol needs it to show that late messages cause disagreement.
    let fallback = if scenario.protocol.timing == TimingModel::Synchronous { NodeId(1) } else { NodeId(0) };
    scenario.protocol.needed_node(&scenario.settings).or_else(|| leader_before(scenario, at)).unwrap_or(fallback)
}

/// Simulates a replicated log, and returns its leader just before the time `at` (µs).
fn leader_before(scenario: &Scenario, at: u64) -> Option<NodeId> {
    if scenario.protocol.problem != Problem::Replication {
        return None;
    }
    let mut world = start_with(scenario.clone(), Options { trace: false, properties: false })?;
    advance(&mut world, at - 1);
    world.node_named(LEADER, NodeState::Up).ok()
}

/// Returns the initial state of a run that checks its properties but records no trace.
fn start(scenario: Scenario) -> Option<World> {
    start_with(scenario, Options { trace: false, properties: true })
}

fn start_with(scenario: Scenario, options: Options) -> Option<World> {
    let session = Session::with(scenario, Vec::new(), options).ok()?;
    Some(session.world().clone())
}

/// Executes all events up to the time `at`, µs.
fn advance(world: &mut World, at: u64) {
    while world.next_at().is_some_and(|next| next <= at) && world.step() {}
}

/// Returns the number of nodes that have decided, or of commands that every honest running node has applied.
fn measure_progress(world: &World) -> u64 {
    let applied = |node| world.application(node).applied;
    match run::problem(world) {
        Problem::Consensus => {
            NodeId::all(NODES.into()).filter(|node| world.application(*node).position > 0).count() as u64
        }
        Problem::Broadcast | Problem::Replication => {
            world.up().iter().filter(|node| !world.byzantine_nodes().contains(*node)).map(applied).min().unwrap_or(0)
        }
    }
}

/// Computes the map one run at a time, so that the page stays responsive.
pub struct Map {
    /// All cells, each with its results once they are complete.
    pub cells: Vec<(Cell, Option<Rc<Results>>)>,
    /// The index of the cell that is being computed.
    cell_index: usize,
    next_seed: u64,
    /// The finished runs of that cell.
    runs: Vec<Run>,
    adversary: bool,
    byzantine: bool,
}

impl Map {
    /// Returns a map without results.
    pub fn new(crash: bool) -> Map {
        let cells = Cell::all(crash).map(|cell| (cell, None)).collect();
        Map { cells, cell_index: 0, next_seed: 1, runs: Vec::new(), adversary: false, byzantine: false }
    }

    /// Returns a map without results, in whose asynchronous column an adversary chooses the delays.
    pub fn with_adversary(crash: bool) -> Map {
        Map { adversary: true, ..Map::new(crash) }
    }

    /// Returns this map with a Byzantine leader, keeping only the protocols that support one.
    pub fn with_byzantine(mut self) -> Map {
        self.cells.retain(|(cell, _)| cell.protocol.allows_byzantine_nodes());
        Map { byzantine: true, ..self }
    }

    /// Computes one run. Returns whether there is more to do.
    pub fn advance(&mut self) -> bool {
        let Some((cell, results)) = self.cells.get_mut(self.cell_index) else { return false };
        let trial = cell.trial(self.adversary).with_byzantine(self.byzantine);
        let (run, world) = trial.run(self.next_seed).unzip();
        self.runs.extend(run);
        if self.next_seed < SEEDS {
            self.next_seed += 1;
        } else {
            let unstable = world.and_then(|world| world.unstable_periods().next());
            *results = Some(Rc::new(Results { runs: std::mem::take(&mut self.runs), unstable }));
            self.cell_index += 1;
            self.next_seed = 1;
        }
        true
    }
}
