//! The moments at which a panel could stand. Each is given as a number of events.

use crate::figure::words;
use consensus_engine::session::Session;
use consensus_engine::simulation::{Event, EventKind, MilestoneKind, World};
use consensus_stage::state::{requests, run};
use std::collections::BTreeSet;

/// The most moments that are compared. Of more, every second or third is taken; their faults are still told.
const MOST: usize = 48;

/// Returns whether a fault does something to the nodes or their messages by itself.
pub fn is_shown(fault: &Event) -> bool {
    !matches!(fault.kind, EventKind::Rule | EventKind::TakeOver)
}

/// Returns the events in which a person or a script drops, delays or duplicates a message. Its release is no second delay.
pub fn message_faults(world: &World) -> Vec<(u32, Event)> {
    let mut delayed = BTreeSet::new();
    let is_fault = |(_, event): &(u32, Event)| match event.kind {
        EventKind::Delay => delayed.insert(event.data),
        kind => matches!(kind, EventKind::Drop | EventKind::Duplicate),
    };
    (0..).zip(world.trace().events.iter().copied()).filter(is_fault).collect()
}

/// Returns the moments from `from` to the cursor in ascending order, with both ends and with `fork`.
pub fn between(session: &Session, from: u32, fork: Option<u32>) -> Vec<u32> {
    let world = session.world();
    let marks = || world.trace().milestones.iter();
    let mut turns = BTreeSet::from([u32::from(world.scenario().nodes)]);
    // Faults at one stroke are one turn.
    let faults: BTreeSet<u32> = run::faults(world).chain(message_faults(world)).map(|(event, _)| event).collect();
    let time = |event: u32| world.trace().events.get(event as usize).map(|event| event.at);
    let follows_fault = |event: u32| event > 0 && faults.contains(&(event - 1)) && time(event - 1) == time(event);
    turns.extend(faults.iter().filter(|event| !follows_fault(**event)));
    turns.extend(marks().filter(|mark| matches!(mark.kind, MilestoneKind::Elected { .. })).map(|mark| mark.event));
    let deliveries: Vec<_> = marks().filter(|mark| matches!(mark.kind, MilestoneKind::Delivered { .. })).collect();
    // A run without faults needs a moment in its middle, and a decision one just before it.
    let wants_middle = faults.is_empty() || deliveries.len() == 1;
    turns.extend(deliveries.get(deliveries.len() / 2).filter(|_| wants_middle).map(|mark| mark.event));
    turns.extend(new_epochs(session, from));
    turns.extend(first_lies(session, from));
    turns.extend(requests::sent(world).map(|(event, _)| event).filter(|_| !run::is_log(world)));
    let turns: Vec<u32> = turns.into_iter().filter(|turn| (from..world.events()).contains(turn)).collect();
    let some = turns.iter().copied().step_by(turns.len().div_ceil(MOST).max(1));
    let all: BTreeSet<u32> = some.chain([from, world.events()]).chain(violation(world)).chain(fork).collect();
    all.into_iter().filter(|turn| *turn >= from).collect()
}

/// Returns the moment after the first violation.
pub fn violation(world: &World) -> Option<u32> {
    let mut marks = world.trace().milestones.iter();
    marks.find(|mark| matches!(mark.kind, MilestoneKind::Violated { .. })).map(|mark| mark.event + 1)
}

/// Returns the events in which a node is the first to enter a term, ballot, view or round.
fn new_epochs(session: &Session, from: u32) -> Vec<u32> {
    let protocol = session.scenario().protocol;
    // A log without a leader needs an epoch for each command.
    if protocol.epoch_word.is_none() || protocol.is_leaderless_log() {
        return Vec::new();
    }
    let (mut world, mut newest, mut events) = (session.at(from), 0, Vec::new());
    while world.events() < session.world().events() && world.step() {
        let actor = world.trace().events.last().and_then(|event| world.cluster().summary(event.node));
        if let Some(summary) = actor.filter(|summary| summary.epoch > newest) {
            newest = summary.epoch;
            events.push(world.events() - 1);
        }
    }
    events
}

/// Returns the moment before the first node lies, and the one at which the most honest nodes hold one of a liar's first two
/// commands for one position.
fn first_lies(session: &Session, from: u32) -> Vec<u32> {
    let mut world = session.at(from);
    while world.lying().is_empty() {
        if session.world().lying().is_empty() || !world.step() {
            return Vec::new();
        }
    }
    let start = world.events().saturating_sub(1);
    // The position, the number of its holders, and the moment.
    let mut found: Option<(u64, usize, u32)> = None;
    while world.events() < session.world().events() && world.step() {
        let actor = world.trace().events.last().and_then(|event| world.cluster().summary(event.node));
        let last = actor.map_or(0, |summary| summary.last);
        let position = found.map_or(last, |(position, ..)| position);
        let honest = world.up().difference(world.lying());
        let entries: Vec<_> = honest.iter().filter_map(|node| world.cluster().log_entry(node, position)).collect();
        let differ = entries.iter().any(|own| own.epoch == entries[0].epoch && own.command != entries[0].command);
        match found {
            Some(_) if !differ => break,
            Some((_, holders, _)) if holders >= entries.len() => {}
            _ => found = differ.then_some((position, entries.len(), world.events())),
        }
    }
    [start].into_iter().chain(found.map(|(.., moment)| moment)).collect()
}

/// Returns the number of events that two runs have in common. An error is one sentence.
pub fn fork(one: &World, other: &World, from: u32) -> Result<u32, String> {
    let (own, theirs) = (one.scenario(), other.scenario());
    let pairs = one.trace().events.iter().zip(other.trace().events.iter());
    let same_events = pairs.take_while(|(own, theirs)| own == theirs).count() as u32;
    // Two events can look the same although their commands differ, but the hash of the trace covers those, too.
    let hashes = |world: &World| {
        let mut world = world.at_start().ok();
        std::iter::from_fn(move || world.as_mut().and_then(|world| world.step().then(|| world.trace().hash())))
    };
    let same = hashes(one).zip(hashes(other)).take(same_events as usize).take_while(|(own, theirs)| own == theirs);
    let same = same.count() as u32;
    if (own.protocol.id, own.nodes) != (theirs.protocol.id, theirs.nodes) || same <= from.max(own.nodes.into()) {
        Err(words::NO_COMMON_BEGINNING.to_owned())
    } else if same == one.events() || same == other.events() {
        Err(words::NO_OTHER_ENDING.to_owned())
    } else {
        Ok(same)
    }
}
