//! What the network of a run is doing: the delays of its last messages, its clocks, and how late messages move.

pub mod cuts;
pub(crate) mod models;
pub(crate) mod promise;
pub(crate) mod steps;
#[doc(hidden)]
pub mod subjects;
mod timing;
pub mod words;

pub use timing::{Outlook, Timing};

use crate::state::flights::{News, flights};
use crate::state::run;
use consensus_engine::scenario::{Model, Verb};
use consensus_engine::simulation::{InFlight, MessageStatus, World};

/// The number of messages whose delays are shown.
pub const RECENT: usize = 48;
/// The number of last messages among which they are looked for.
const SEARCHED: usize = 400;

/// The network at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NetworkStatus {
    pub bound: Bound,
    /// The last messages between nodes, the oldest first.
    pub delays: Vec<Delay>,
    /// The clock of each node. Empty in the asynchronous model, where no node can rely on its clock.
    pub clocks: Vec<NodeClock>,
    /// The step with which a visitor can change the network.
    pub step: Option<Verb>,
}

/// What the model promises about delays at one moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bound {
    /// Messages are to arrive within Δ, µs.
    Holds(u64),
    /// The network is unstable, or a fault makes messages late, so this Δ does not hold, µs.
    Suspended(u64),
    /// The model has none.
    None,
    /// The model has none, and an adversary chooses the delays.
    Adversary,
}

/// How long a message took, or has taken so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Delay {
    pub us: u64,
    pub late: bool,
}

/// The clock of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NodeClock {
    /// What it shows, µs.
    pub shows_us: u64,
    /// By how much it is ahead of the true time, µs.
    pub ahead_us: i64,
    /// The microseconds that it gains in each second.
    pub ppm: i32,
}

impl NetworkStatus {
    /// Returns the status at the moment `shown`, µs. `None` if messages wait for a manual delivery: then delays mean nothing.
    pub fn of(world: &World, shown: u64) -> Option<NetworkStatus> {
        let config = world.network().config();
        let shown = shown.max(world.now());
        let bound = match config.model {
            _ if world.network().manual() => return None,
            Model::Asynchronous if world.is_held_up() => Bound::Adversary,
            Model::Asynchronous => Bound::None,
            _ if world.is_unstable() || world.lapse_cause(shown).is_some() => Bound::Suspended(config.delta_us),
            _ => Bound::Holds(config.delta_us),
        };
        let clock = |node| {
            let (shows_us, ppm) = world.clock(node, shown)?;
            Some(NodeClock { shows_us, ahead_us: shows_us as i64 - shown as i64, ppm })
        };
        let clocks = run::nodes(world).filter_map(clock).collect();
        Some(NetworkStatus { bound, delays: recent_delays(world, shown), clocks, step: steps::network_step(world) })
    }

    /// Returns whether the clocks run at different rates.
    pub fn clocks_drift(&self) -> bool {
        self.clocks.iter().any(|clock| clock.ppm != 0)
    }

    /// Returns whether all clocks show the true time.
    pub fn clocks_are_perfect(&self) -> bool {
        self.clocks.iter().all(|clock| (clock.ahead_us, clock.ppm) == (0, 0))
    }
}

/// Returns the delays of the last messages that have arrived or are overdue.
fn recent_delays(world: &World, shown: u64) -> Vec<Delay> {
    let (trace, late_after) = (world.trace(), world.network().late_after());
    let time = |event: u32| trace.events[event as usize].at;
    let between_nodes = trace.messages.iter().rev().take(SEARCHED).filter(|message| message.from != message.to);
    let delays = between_nodes.filter_map(|message| match message.status {
        MessageStatus::Arrived => Some(time(message.ended) - time(message.sent)),
        MessageStatus::InFlight if world.network().blocked(message.from, message.to) => None,
        MessageStatus::InFlight => Some(shown - time(message.sent)).filter(|us| *us > late_after),
        MessageStatus::Lost | MessageStatus::LostAtOnce => None,
    });
    let mut delays: Vec<Delay> = delays.take(RECENT).map(|us| Delay { us, late: us > late_after }).collect();
    delays.reverse();
    delays
}

/// Returns for how long a message has been in flight at the moment `shown`, µs, if that makes it late.
pub fn overdue(world: &World, flight: &InFlight, shown: u64) -> Option<u64> {
    let age = shown.saturating_sub(flight.sent_at);
    (world.is_late(flight) && age > world.network().late_after()).then_some(age)
}

/// The part of its way that a late message never exceeds before its last moments.
const CREEPS_TO: f64 = 0.85;

/// Returns how far a message has come at the moment `shown`, from 0 to 1. A late message slows down and creeps, so that its
/// place does not tell when it will arrive. That can still change.
pub fn progress(world: &World, flight: &InFlight, shown: u64) -> f64 {
    let age = shown.saturating_sub(flight.sent_at) as f64;
    if flight.held || !world.is_late(flight) {
        return (age / flight.arrives_at.saturating_sub(flight.sent_at).max(1) as f64).min(1.0);
    }
    let late_after = world.network().late_after() as f64;
    let crept = CREEPS_TO * age / (age + 2.0 * late_after);
    let left = flight.arrives_at.saturating_sub(shown) as f64;
    crept + (1.0 - crept) * (1.0 - 2.0 * left / late_after).max(0.0)
}

/// The factors by which time passes faster at least: while all that matters is late, while a run recovers from that, and while
/// some messages are late.
const ALL_LATE: f64 = 10.0;
/// A log without a leader takes many rounds for a command, and an adversary delays each of them.
const MANY_ROUNDS: f64 = 16.0;
const RECOVERING: f64 = 4.0;
const SOME_LATE: f64 = 2.0;
/// A run recovers for at most this time, µs, and until one of its last operations has an answer.
const RECOVERY_US: u64 = 1_000_000;
const RECENT_OPERATIONS: usize = 8;

/// Returns the factor by which time must pass faster than the chosen speed. That speed suits messages that are on time: a late
/// one would take a minute.
pub fn least_pace(world: &World) -> f64 {
    let network = world.network();
    let adversary_stopped = world.adversary_periods().last().and_then(|period| period.to);
    let recovers = world.stabilized_at().max(adversary_stopped).is_some_and(|at| {
        // The first commands after it are worth watching at the usual speed.
        let mut answers =
            world.clients().history().iter().rev().take(RECENT_OPERATIONS).filter_map(|operation| operation.answered);
        world.now() < at + RECOVERY_US && answers.all(|(when, ..)| when < at)
    });
    let only_late = || {
        let mut news = flights(world).filter(|message| message.news != News::No).peekable();
        news.peek().is_some() && news.all(|message| world.is_late(message.flight))
    };
    match network.lateness() {
        _ if network.manual() => 0.0,
        Some(_) if world.is_unstable() => ALL_LATE,
        _ if world.is_held_up() && world.scenario().protocol.is_leaderless_log() => MANY_ROUNDS,
        _ if world.is_held_up() && only_late() => ALL_LATE,
        _ if world.is_held_up() || recovers => RECOVERING,
        Some(_) if only_late() => ALL_LATE,
        Some(_) => SOME_LATE,
        None => 0.0,
    }
}
