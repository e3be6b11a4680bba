//! Finds the turning points of a run, such as faults and elections. They are the candidate moments for the panels of a
//! storyboard, a figure that shows the run as a series of snapshots.
//!
//! A moment is given as the number of events before it.

use crate::figure::FigureError;
use consensus_engine::session::Session;
use consensus_simulation::simulation::{Event, EventKind, World};
use consensus_views::state::{requests, run};
use std::collections::BTreeSet;

/// If there are more candidates than this, they are sampled evenly. The captions still report every fault.
const MAX_CANDIDATES: usize = 48;
/// A run of more than [`LONG_RUN_EVENTS`] gets fewer, because each holds a state of the run.
const MAX_CANDIDATES_OF_LONG_RUN: usize = 12;
const LONG_RUN_EVENTS: u32 = 100_000;

/// Returns whether a fault directly affects nodes or messages.
pub(crate) fn is_shown(fault: &Event) -> bool {
    !matches!(fault.kind, EventKind::Rule | EventKind::TakeOver)
}

/// Returns the events in which the user or a script drops, delays or duplicates a message. Releasing a delayed message
/// does not count as a second delay.
pub(crate) fn message_faults(world: &World) -> Vec<(u32, Event)> {
    let mut delayed_ids = BTreeSet::new();
    let is_fault = |(_, event): &(u32, Event)| event.kind != EventKind::Delay || delayed_ids.insert(event.data);
    world.account().message_faults().filter(is_fault).collect()
}

/// Returns the candidate moments from `from` to the cursor in ascending order, including both ends and `fork`.
pub(super) fn between(session: &Session, from: u32, fork: Option<u32>) -> Vec<u32> {
    let world = session.world();
    let mut moments = recorded_moments(world);
    // A leaderless log starts an epoch for each command, so its epochs are not turning points.
    if !session.scenario().protocol.is_leaderless_log() {
        moments.extend(world.account().campaigns().iter().map(|campaign| campaign.event));
    }
    moments.extend(byzantine_moments(session, from));
    if !run::is_log(world) {
        moments.extend(requests::sent(world).map(|(event, _)| event));
    }

    let moments: Vec<u32> = moments.into_iter().filter(|moment| (from..world.events()).contains(moment)).collect();
    let max_candidates = if world.events() > LONG_RUN_EVENTS { MAX_CANDIDATES_OF_LONG_RUN } else { MAX_CANDIDATES };
    let stride = moments.len().div_ceil(max_candidates).max(1);
    let sampled = moments.into_iter().step_by(stride);
    let all: BTreeSet<u32> = sampled.chain([from, world.events()]).chain(violation(world)).chain(fork).collect();
    all.into_iter().filter(|moment| *moment >= from).collect()
}

/// Returns the candidate moments that the account has: the start, faults, elections and a delivery.
fn recorded_moments(world: &World) -> BTreeSet<u32> {
    // The first candidate is the moment at which every node has started.
    let mut moments = BTreeSet::from([u32::from(world.scenario().nodes)]);

    // Consecutive faults at the same time count as one turning point.
    let faults: BTreeSet<u32> = world.account().faults().chain(message_faults(world)).map(|(event, _)| event).collect();
    let time = |event: u32| world.trace().events.get(event as usize).map(|event| event.at);
    let follows_fault = |event: u32| event > 0 && faults.contains(&(event - 1)) && time(event - 1) == time(event);
    moments.extend(faults.iter().filter(|event| !follows_fault(**event)));
    // A node that has won looks like a leader while it still writes its victory to its disk.
    let winning_call = |event: u32| match world.trace().events[event as usize] {
        Event { kind: EventKind::Write, cause, .. } => cause,
        _ => event,
    };
    moments.extend(world.account().victories().iter().map(|victory| winning_call(victory.event)));
    // Add a moment in the middle of a run without faults, or just before a single decision.
    let commits = world.account().commits();
    if faults.is_empty() || commits.len() == 1 {
        moments.extend(commits.get(commits.len() / 2).map(|commit| commit.first.event));
    }
    moments
}

/// Returns the moment after the first violation.
pub(super) fn violation(world: &World) -> Option<u32> {
    world.account().violation().map(|(event, _)| event + 1)
}

/// A moment at which honest nodes hold different commands at one log index.
#[derive(Clone, Copy)]
struct Equivocation {
    index: u64,
    /// The number of honest nodes that have an entry at `index`.
    holders: usize,
    moment: u32,
}

/// Returns the moment before the first node turns Byzantine, and the moment at which the first equivocation has reached
/// the most honest nodes.
fn byzantine_moments(session: &Session, from: u32) -> Vec<u32> {
    if session.world().byzantine_nodes().is_empty() {
        return Vec::new();
    }
    let mut world = session.at(from);
    while world.byzantine_nodes().is_empty() {
        if !world.step() {
            return Vec::new();
        }
    }
    let start = world.events().saturating_sub(1);
    [start].into_iter().chain(peak_of_first_equivocation(world, session.world().events())).collect()
}

/// Replays `world` up to the event `end`, and returns the moment at which the first equivocation has reached the most
/// honest nodes.
fn peak_of_first_equivocation(mut world: World, end: u32) -> Option<u32> {
    // Check the last entry of each node that acts, until honest nodes disagree about one. Then watch only that index,
    // until the disagreement ends.
    let mut found: Option<Equivocation> = None;
    while world.events() < end && world.step() {
        let actor = world.trace().events.last().and_then(|event| world.cluster().summary(event.node));
        let last_index = actor.map_or(0, |summary| summary.last);
        let index = found.map_or(last_index, |equivocation| equivocation.index);
        let honest = world.up().difference(world.byzantine_nodes());
        let entries: Vec<_> = honest.iter().filter_map(|node| world.cluster().log_entry(node, index)).collect();
        let differ = entries.iter().any(|entry| entry.epoch == entries[0].epoch && entry.command != entries[0].command);
        if found.is_some() && !differ {
            break;
        }
        let has_spread = found.is_none_or(|equivocation| entries.len() > equivocation.holders);
        if differ && has_spread {
            found = Some(Equivocation { index, holders: entries.len(), moment: world.events() });
        }
    }
    found.map(|equivocation| equivocation.moment)
}

/// Returns the number of events after which two runs diverge. Fails if they share nothing beyond `from` and the start
/// of the nodes, or if one is a prefix of the other.
pub(crate) fn fork(one: &World, other: &World, from: u32) -> Result<u32, FigureError> {
    let (ours, theirs) = (one.scenario(), other.scenario());
    let pairs = one.trace().events.iter().zip(other.trace().events.iter());
    let same_events = pairs.take_while(|(ours, theirs)| ours == theirs).count() as u32;
    // Two events can look the same although their commands differ, but the hash of the trace covers those, too.
    let common = hashes(one).zip(hashes(other)).take(same_events as usize).take_while(|(ours, theirs)| ours == theirs);
    let common = common.count() as u32;
    if (ours.protocol.id, ours.nodes) != (theirs.protocol.id, theirs.nodes) || common <= from.max(ours.nodes.into()) {
        Err(FigureError::NoCommonBeginning)
    } else if common == one.events() || common == other.events() {
        Err(FigureError::NoDivergence)
    } else {
        Ok(common)
    }
}

/// Replays a run from its start, and yields the hash of the trace after each event.
fn hashes(world: &World) -> impl Iterator<Item = u64> {
    let mut replay = world.at_start().ok();
    std::iter::from_fn(move || {
        let world = replay.as_mut()?;
        if world.step() { Some(world.trace().hash()) } else { None }
    })
}
