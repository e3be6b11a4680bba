//! Steps that a person has to take: deliver a held message or fire a timer.

use super::{Cause, Diagnosis, idle, leader};
use crate::scenario::{Count, Pattern, Scheduler, Verb};
use crate::simulation::{InFlight, World};
use consensus_protocols::protocol::NodeSet;

/// The time without progress after which a held message is reported, µs.
const LONG_US: u64 = 1_000_000;

/// Finds the next manual step, if only manual steps can continue the run.
pub fn next(world: &World) -> Option<Diagnosis> {
    if !world.network().manual() || world.ended().is_some() || !world.only_manual_steps_left() {
        return None;
    }
    let scheduler = match world.scenario().network.scheduler {
        Scheduler::Adversary => "the adversary",
        _ => "you",
    };
    if let Some((flight, count)) = oldest_held(world) {
        if world.paused(flight.to) {
            let why = format!("{} waits for a paused node.", called(world, flight));
            return Some(Diagnosis { change: vec![Verb::Resume { node: flight.to }], ..waiting(why, flight) });
        }
        let more = if count == 1 { "It is the only one".to_owned() } else { format!("{count} messages wait in all") };
        let why = format!("{} waits for {scheduler} to deliver it. {more}.", called(world, flight));
        let pattern = Pattern { from: Some(flight.from), to: Some(flight.to), kind: Some(flight.kind), skip: 0 };
        let change = vec![Verb::Deliver { pattern, count: Count::Number(1) }];
        return Some(Diagnosis { change, ..waiting(why, flight) });
    }
    if settled(world) {
        return None;
    }
    let timers =
        world.running().iter().flat_map(|node| world.timers(node).map(move |(timer, _, at)| (at, node, timer)));
    let (_, node, timer) = timers.min()?;
    let names = world.scenario().protocol.timers();
    let name = names.get(usize::from(timer))?;
    let why = format!("No message is in flight: {node}'s {name} timer waits for {scheduler} to fire it.");
    let change = vec![Verb::Fire { node, timer }];
    Some(Diagnosis { change, ..Diagnosis::pending(Cause::HeldTimer, why, NodeSet::of(node)) })
}

/// Whether nothing is left to do: there is a leader, and no client waits.
fn settled(world: &World) -> bool {
    leader(world) && world.clients().outstanding() == 0
}

/// Finds a message that was held in a run without a manual scheduler and has stopped progress.
pub fn held(world: &World) -> Option<Diagnosis> {
    if world.network().manual() || idle(world) < LONG_US {
        return None;
    }
    let (flight, _) = oldest_held(world)?;
    let why = format!("{} is held, and nothing has been delivered since.", called(world, flight));
    Some(Diagnosis { release: vec![flight.id], ..waiting(why, flight) })
}

fn waiting(why: String, flight: &InFlight) -> Diagnosis {
    Diagnosis::pending(Cause::HeldMessage, why, NodeSet::from_iter([flight.from, flight.to]))
}

/// The oldest held message, preferably one to a running node, and the number of held messages.
fn oldest_held(world: &World) -> Option<(&InFlight, usize)> {
    let held = || world.in_flight().map(|(_, flight)| flight).filter(|flight| flight.held);
    let running = world.running();
    Some((held().min_by_key(|flight| (!running.contains(flight.to), flight.id))?, held().count()))
}

fn called(world: &World, flight: &InFlight) -> String {
    let kind =
        world.scenario().protocol.message_kinds().get(usize::from(flight.kind)).map_or("a message", |kind| kind.name);
    format!("{kind} from {} to {}", flight.from, flight.to)
}
