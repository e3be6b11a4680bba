//! Computes what the page shows about the network: recent message delays, the nodes' clocks, and the animation of late
//! messages. Δ is the network model's bound on delays, and a parameter `shown` is the displayed simulation time in µs.
//!
//! A message is *late* if it will take longer than the network's `max_timely_delay_us` threshold, which is Δ if the
//! model has one. It becomes *overdue* once it has been in flight for that long.

pub mod cuts;
pub(crate) mod models;
pub(crate) mod promise;
pub mod steps;
pub mod subjects;
mod timing;
pub mod words;

pub use timing::{Outlook, Timing};

use crate::state::flights::{News, sample};
use crate::state::run;
use consensus_protocols::protocol::TimingModel;
use consensus_simulation::scenario::{Model, Verb};
use consensus_simulation::simulation::{InFlight, MessageStatus, World};

/// The number of messages whose delays are shown.
const RECENT: usize = 48;
/// How many of the latest messages are searched for delays to show.
const MAX_SEARCHED_MESSAGES: usize = 400;

/// The network at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NetworkStatus {
    pub bound: Bound,
    /// The last messages between nodes, the oldest first.
    pub(crate) delays: Vec<Delay>,
    /// The clock of each node. Empty in the asynchronous model, where no node can rely on its clock.
    pub clocks: Vec<NodeClock>,
    /// The step with which a visitor can change the network.
    pub step: Option<Verb>,
}

/// What the model promises about delays at one moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bound {
    /// Messages must arrive within this Δ, µs.
    Holds(u64),
    /// The network is unstable, or a fault makes messages late, so this Δ does not hold, µs.
    Suspended(u64),
    /// The model has no bound.
    None,
    /// The model has no bound, and an adversary chooses the delays.
    Adversary,
}

/// How long a message took, or has taken so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Delay {
    pub(crate) us: u64,
    pub(crate) late: bool,
}

/// The clock of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NodeClock {
    /// The clock's reading, µs.
    pub shows_us: u64,
    /// By how much it is ahead of the true time, µs.
    pub(crate) ahead_us: i64,
    /// The microseconds that it gains in each second.
    pub(crate) ppm: i32,
}

impl NetworkStatus {
    /// Returns the status at the time `shown`, or `None` under manual delivery, where delays are meaningless.
    pub fn of(world: &World, shown: u64) -> Option<NetworkStatus> {
        let config = world.network().config();
        let shown = shown.max(world.now());
        let bound = match config.model {
            _ if world.network().manual() => return None,
            Model::Asynchronous if world.has_active_adversary() => Bound::Adversary,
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
    fn clocks_drift(&self) -> bool {
        self.clocks.iter().any(|clock| clock.ppm != 0)
    }

    /// Returns whether all clocks show the true time.
    pub fn clocks_are_perfect(&self) -> bool {
        self.clocks.iter().all(|clock| (clock.ahead_us, clock.ppm) == (0, 0))
    }
}

/// Returns the delays of the last messages that have arrived or are overdue.
fn recent_delays(world: &World, shown: u64) -> Vec<Delay> {
    let trace = world.trace();
    let late_after = world.network().max_timely_delay_us();
    let time = |event: u32| trace.events[event as usize].at;
    let between_nodes =
        trace.messages.iter().rev().take(MAX_SEARCHED_MESSAGES).filter(|message| message.from != message.to);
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
    (world.is_late(flight) && age > world.network().max_timely_delay_us()).then_some(age)
}

/// The fraction of its path that a late message approaches until just before it arrives.
const MAX_CRAWL_FRACTION: f64 = 0.85;

/// Returns how far along its path a message is drawn at the time `shown`, from 0 to 1. A late message slows to a crawl,
/// so that its position does not reveal its arrival time, which can still change.
pub fn progress(world: &World, flight: &InFlight, shown: u64) -> f64 {
    let age = shown.saturating_sub(flight.sent_at) as f64;
    if flight.held || !world.is_late(flight) {
        return (age / flight.arrives_at.saturating_sub(flight.sent_at).max(1) as f64).min(1.0);
    }
    let late_after = world.network().max_timely_delay_us() as f64;
    // This curve flattens towards the maximum, and is halfway there at the age `2 * late_after`.
    let crawled = MAX_CRAWL_FRACTION * age / (age + 2.0 * late_after);
    // The adversary usually extends the delay when the message is due.
    if world.is_withheld(flight.id) && world.scenario().protocol.timing == TimingModel::PartiallySynchronous {
        return crawled;
    }
    // The message covers the rest of its path in the last `late_after / 2` µs.
    let remaining_us = flight.arrives_at.saturating_sub(shown) as f64;
    let final_approach = (1.0 - 2.0 * remaining_us / late_after).max(0.0);
    crawled + (1.0 - crawled) * final_approach
}

/// The playback speedup while all relevant messages are late.
const ALL_LATE_SPEEDUP: f64 = 10.0;
/// The speedup for a leaderless log under an adversary, which delays each of the many rounds that a command takes.
const LEADERLESS_SPEEDUP: f64 = 16.0;
/// The speedup while a run recovers from late messages, or an adversary delays only some of them.
const RECOVERY_SPEEDUP: f64 = 4.0;
/// The speedup while some messages are randomly late.
const SOME_LATE_SPEEDUP: f64 = 2.0;
/// The longest time for which a run counts as recovering, µs.
const RECOVERY_US: u64 = 1_000_000;
/// How many of the latest client operations are searched for an answer that ends the recovery.
const RECENT_OPERATIONS: usize = 8;

/// Returns the minimum factor by which to speed up playback, or 0 for no minimum. The chosen speed suits timely
/// messages, and a late one would take a minute at that speed.
pub fn min_pace(world: &World) -> f64 {
    if world.network().manual() {
        return 0.0;
    }
    let lateness = world.network().lateness();
    if let Some(lateness) = lateness
        && world.is_unstable()
    {
        return (lateness.max_us as f64 / world.network().max_timely_delay_us() as f64).min(ALL_LATE_SPEEDUP);
    }
    if world.has_unbounded_adversary() {
        if world.scenario().protocol.is_leaderless_log() {
            return LEADERLESS_SPEEDUP;
        }
        return if all_relevant_messages_are_late(world) { ALL_LATE_SPEEDUP } else { RECOVERY_SPEEDUP };
    }
    if is_recovering(world) {
        return RECOVERY_SPEEDUP;
    }
    if lateness.is_none() {
        return 0.0;
    }
    if all_relevant_messages_are_late(world) { ALL_LATE_SPEEDUP } else { SOME_LATE_SPEEDUP }
}

/// Returns whether the network has recently become timely and no client has been answered since. The first commands
/// after that are worth watching at the normal speed.
fn is_recovering(world: &World) -> bool {
    let adversary_stopped = world.adversary_periods().last().and_then(|period| period.to);
    let Some(timely_since) = world.stabilized_at().max(adversary_stopped) else { return false };
    let recent_operations = world.clients().history().iter().rev().take(RECENT_OPERATIONS);
    let mut answers = recent_operations.filter_map(|operation| operation.answered);
    world.now() < timely_since + RECOVERY_US && answers.all(|(answered_at, ..)| answered_at < timely_since)
}

/// Returns whether messages with new information are in flight, and all of them are late.
fn all_relevant_messages_are_late(world: &World) -> bool {
    let mut relevant = sample(world).filter(|message| message.news != News::No).peekable();
    relevant.peek().is_some() && relevant.all(|message| world.is_late(message.flight))
}
