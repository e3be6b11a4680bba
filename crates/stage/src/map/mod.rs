//! The map: every protocol in every network, with what theory promises and what real runs did.
//!
//! A click opens the theorem, and for each protocol of the row the runs with the seeds 1 to 20 and one run to watch. In
//! these runs, three clients send seven commands each. A run counts as stalled if a running node still lacks something
//! after 8 s. Single decisions and broadcasts get 30 s against the adversary. A log gets 60 s, unless the adversary holds
//! up its leaders.
//!
//! | fault | when and where |
//! |---|---|
//! | One node crashes | at 2.18 s, or at 110 ms for a single decision: the leader, the sequencer, or else n0. It is n1 for FloodSet and its log, and for a single decision against the adversary. The column of the Byzantine leader has no crash. |
//! | adversary | from 2.2 s on, or from the start for a single decision |
//! | Byzantine leader | from 2.16 s on; curves and verdicts count honest nodes |

mod example;
mod released_words;
mod table;
mod table_words;
pub mod words;

pub use example::Point;

/// The table that the page shows. It is not offered to programs.
#[doc(hidden)]
pub mod internal {
    pub use super::table::{Column, Outcome, Row, Section, Square, Verdict};

    pub mod words {
        pub use crate::map::table_words::*;
    }
}

use crate::setup::{self, Family, LateMessages, MODELS, Promise};
use crate::state::run;
use consensus_engine::erased::AnyProtocol;
use consensus_engine::properties::{Property, Status};
use consensus_engine::protocol::{NodeId, Problem, TimingModel};
use consensus_engine::protocols::registry;
use consensus_engine::scenario::condition::NodeState;
use consensus_engine::scenario::{LEADER, Model, Scenario, Verb};
use consensus_engine::session::Session;
use consensus_engine::simulation::{Options, Period, World};
use std::rc::Rc;

/// The number of nodes in each run, and the number of runs in each cell.
pub const NODES: u8 = 5;
pub const SEEDS: u64 = 20;
/// The time within which a run must finish, µs.
pub const LIMIT_US: u64 = 8_000_000;
/// The number of commands of each client. Without trouble they take half of that time.
const OPERATIONS: u32 = 7;
/// The time that the curve of a single decision shows, µs.
const DECISION_US: u64 = 2_000_000;
/// The number of moments on a curve, without the start.
pub const SAMPLES: u64 = 40;
/// The time of the crash, µs: after the first proposer has sent its value, or just after a run with clients opens.
const CRASH_OF_PROPOSER_US: u64 = 110_000;
const CRASH_US: u64 = setup::OPENING_US + 30_000;

/// The time that a cluster gets after GST to find the leader that will lie, µs.
const SETTLING_US: u64 = 1_000_000;
/// The time from which the leader lies in a network without GST, µs.
const LIE_US: u64 = setup::OPENING_US + 10_000;

/// The time that a single decision and a broadcast get against the adversary, µs. It delays each message of Ben-Or and of the
/// broadcasts by a second, and a slow run must not count as stalled.
const ADVERSARY_LIMIT_US: u64 = 30_000_000;
/// The time that a slow log gets, µs.
const SLOW_LIMIT_US: u64 = 60_000_000;
/// The time at which the adversary comes to a run with clients, µs. A single decision has it from the start.
const ADVERSARY_US: u64 = setup::OPENING_US + 50_000;

/// The problems that the protocols solve.
pub const PROBLEMS: [Problem; 3] = [Problem::Replication, Problem::Consensus, Problem::Broadcast];

/// A protocol in a network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cell {
    pub protocol: &'static AnyProtocol,
    pub model: Model,
    /// Whether one node crashes: the leader or the sequencer, if there is one.
    pub crash: bool,
}

/// The runs of a cell: with random delays, or against the adversary.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Trial {
    cell: Cell,
    adversary: bool,
    /// Whether the leader begins to lie.
    liar: bool,
}

/// What the runs of a cell did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Results {
    pub runs: Vec<Run>,
    /// The time at which the network is unstable.
    pub unstable: Option<Period>,
}

/// What one run did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Run {
    /// At even steps of time: the commands that every running node has delivered, or the nodes that have decided.
    pub curve: Vec<u64>,
    /// The first of the protocol's safety properties that was violated.
    pub violated: Option<&'static str>,
    /// Whether, at the time limit, every running node had all that the protocol owes it.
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
    pub fn span(self) -> u64 {
        span(self.protocol.problem)
    }

    /// Returns the number that its curves reach if all goes well.
    pub fn most(self) -> u64 {
        let clients = setup::in_network(self.protocol, self.model, NODES, 1).clients;
        clients.map_or(NODES.into(), |clients| u64::from(clients.count) * u64::from(OPERATIONS))
    }

    /// Returns the time of the crash, µs, if there is one.
    pub fn crash_at(self) -> Option<u64> {
        self.crash.then_some(if self.protocol.problem == Problem::Consensus { CRASH_OF_PROPOSER_US } else { CRASH_US })
    }

    /// Returns its runs. Only the asynchronous model allows the `adversary`.
    pub fn trial(self, adversary: bool) -> Trial {
        Trial { cell: self, adversary: adversary && self.model == Model::Asynchronous, liar: false }
    }
}

impl Trial {
    /// Returns the protocol and the network.
    pub fn cell(self) -> Cell {
        self.cell
    }

    /// Returns the same runs with a two-faced leader, if `liar` says so and the protocol allows it.
    pub fn with_liar(self, liar: bool) -> Trial {
        Trial { liar: liar && self.cell.protocol.allows_liars(), ..self }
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
        let late = LateMessages::of(&setup::in_network(self.cell.protocol, self.cell.model, NODES, 1));
        let unstable = late.and_then(|late| Some((late.from_us, late.from_us + late.for_us?)));
        unstable.or(self.adversary_from().map(|from| (from, self.span())))
    }

    /// Returns the run of one seed, with clients that never stop.
    fn scenario(self, seed: u64) -> Scenario {
        let mut scenario = setup::in_network(self.cell.protocol, self.cell.model, NODES, seed);
        let lie_at = lie_at(&scenario);
        let liar = self.liar.then(|| victim(&scenario, lie_at));
        if let Some(at) = self.cell.crash_at() {
            // A lone proposer has no rival whose ballots the adversary could play off against its own.
            let duels = self.adversary && self.cell.protocol.problem == Problem::Consensus;
            let node = if duels { NodeId(1) } else { victim(&scenario, at) };
            let node = liar.map_or(node, |liar| NodeId((liar.0 + NODES - 1) % NODES));
            setup::insert(&mut scenario, at, Verb::Crash { node });
        }
        if let Some(liar) = liar {
            setup::liars::add(&mut scenario, liar, lie_at / 1000);
        }
        if let Some(at) = self.adversary_from() {
            setup::insert(&mut scenario, at, Verb::StartAdversary);
        }
        scenario
    }

    /// Runs one seed up to the time limit.
    fn run(self, seed: u64) -> Option<(Run, World)> {
        let mut scenario = self.scenario(seed);
        if let Some(clients) = &mut scenario.clients {
            clients.operations = OPERATIONS;
        }
        let mut world = start(scenario, true)?;
        let sample = |step| {
            advance(&mut world, self.span() * step / SAMPLES);
            height(&world)
        };
        let curve = (0..=SAMPLES).map(sample).collect();
        let is_slowed = self.adversary && self.cell.protocol.problem != Problem::Replication;
        advance(&mut world, if is_slowed { ADVERSARY_LIMIT_US } else { LIMIT_US });
        // A deadline is no stall, so a log that may only be slow gets more time.
        while (self.cell.protocol.is_leaderless_log() || run::is_log(&world) && !self.adversary && world.can_progress())
            && height(&world) < self.cell.most()
            && world.now() < SLOW_LIMIT_US
            && world.step()
        {}
        let properties = world.properties(None);
        let violated =
            properties.iter().find(|property| !property.liveness && matches!(property.status, Status::Violated { .. }));
        let is_owed =
            |own: &Property| own.liveness && !matches!(own.status, Status::Holds | Status::NotPromised { .. });
        let finished = match self.cell.protocol.problem {
            Problem::Replication => height(&world) == self.cell.most(),
            // Some messages of a crashed node are not owed to the others.
            Problem::Consensus | Problem::Broadcast => !properties.iter().any(is_owed),
        };
        Some((Run { curve, violated: violated.map(|property| property.name), finished }, world))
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

/// Returns the protocols that solve a problem.
pub fn protocols(problem: Problem) -> impl Iterator<Item = &'static AnyProtocol> {
    registry::ALL.iter().copied().filter(move |info| info.problem == problem)
}

/// Returns the time that the curves of a group show, µs.
pub fn span(problem: Problem) -> u64 {
    if problem == Problem::Consensus { DECISION_US } else { LIMIT_US }
}

/// Returns the time that the curves of a group show against the adversary, µs.
fn adversary_span(problem: Problem) -> u64 {
    if problem == Problem::Consensus { ADVERSARY_LIMIT_US } else { LIMIT_US }
}

/// Returns the time from which the leader lies, µs. An unstable network would depose it before its lies arrive.
fn lie_at(scenario: &Scenario) -> u64 {
    let gst = scenario.script.iter().find(|step| step.verb == Verb::Stabilize).and_then(|step| step.at_us);
    gst.map_or(LIE_US, |gst| gst + SETTLING_US)
}

/// Returns the node that crashes at the time `at`, µs.
fn victim(scenario: &Scenario, at: u64) -> NodeId {
    let leader = || {
        let mut world = if scenario.protocol.problem == Problem::Replication {
            start(scenario.clone(), false)?
        } else {
            return None;
        };
        advance(&mut world, at - 1);
        world.node_named(LEADER, NodeState::Up).ok()
    };
    // Without n0, which alone has the least value, a protocol that rests on Δ could not show what it loses with it.
    let other = NodeId((scenario.protocol.timing == TimingModel::Synchronous).into());
    scenario.protocol.needed_node(&scenario.settings).or_else(leader).unwrap_or(other)
}

/// Returns the start of a run without a trace.
fn start(scenario: Scenario, properties: bool) -> Option<World> {
    Some(Session::with(scenario, Vec::new(), Options { trace: false, properties }).ok()?.world().clone())
}

/// Executes all events up to the time `at`, µs.
fn advance(world: &mut World, at: u64) {
    while world.next_at().is_some_and(|next| next <= at) && world.step() {}
}

/// Returns the height of the curve at this moment.
fn height(world: &World) -> u64 {
    let applied = |node| world.application(node).applied;
    match run::problem(world) {
        Problem::Consensus => {
            NodeId::all(NODES.into()).filter(|node| world.application(*node).position > 0).count() as u64
        }
        Problem::Broadcast | Problem::Replication => {
            world.up().iter().filter(|node| !world.lying().contains(*node)).map(applied).min().unwrap_or(0)
        }
    }
}

/// Computes the map one run at a time, so that the page stays responsive.
pub struct Map {
    /// All cells, each with its results once they are complete.
    pub cells: Vec<(Cell, Option<Rc<Results>>)>,
    /// The cell that is being computed, its next seed, and its runs so far.
    next: (usize, u64),
    runs: Vec<Run>,
    adversary: bool,
    liar: bool,
}

impl Map {
    /// Returns a map without results.
    pub fn new(crash: bool) -> Map {
        let cells = Cell::all(crash).map(|cell| (cell, None)).collect();
        Map { cells, next: (0, 1), runs: Vec::new(), adversary: false, liar: false }
    }

    /// Returns a map without results, in whose asynchronous column an adversary chooses the delays.
    pub fn with_adversary(crash: bool) -> Map {
        Map { adversary: true, ..Map::new(crash) }
    }

    /// Returns the same map with a two-faced leader. It has only the protocols that allow liars.
    pub fn with_liar(mut self) -> Map {
        self.cells.retain(|(cell, _)| cell.protocol.allows_liars());
        Map { liar: true, ..self }
    }

    /// Computes one run. Returns whether there is more to do.
    pub fn advance(&mut self) -> bool {
        let (place, seed) = self.next;
        let Some((cell, results)) = self.cells.get_mut(place) else { return false };
        let (run, world) = cell.trial(self.adversary).with_liar(self.liar).run(seed).unzip();
        self.runs.extend(run);
        self.next = if seed < SEEDS { (place, seed + 1) } else { (place + 1, 1) };
        if seed == SEEDS {
            let unstable = world.and_then(|world| world.unstable_periods().next());
            *results = Some(Rc::new(Results { runs: std::mem::take(&mut self.runs), unstable }));
        }
        true
    }
}
