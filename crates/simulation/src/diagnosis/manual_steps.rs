//! Diagnoses a run that is waiting for the user or an adversary to deliver a held message or to fire a timer.
//!
//! Under a *manual scheduler*, no message arrives and no timer fires by itself. In other runs, the user can still hold
//! individual messages.

use super::{Cause, Diagnosis, has_leader, idle_us};
use crate::scenario::{Count, Pattern, Scheduler, Verb};
use crate::simulation::{InFlight, World};
use consensus_protocols::protocol::NodeSet;

/// The time without progress after which a held message is reported, µs.
const MIN_IDLE_US: u64 = 1_000_000;

/// Finds the next manual step, if only manual steps can continue the run.
pub(super) fn next(world: &World) -> Option<Diagnosis> {
    if !world.network().manual() || world.ended().is_some() || !world.only_manual_steps_left() {
        return None;
    }
    let actor = match world.scenario().network.scheduler {
        Scheduler::Adversary => "the adversary",
        _ => "you",
    };
    if let Some((message, count)) = oldest_held(world) {
        return Some(next_delivery(world, message, count, actor));
    }
    if is_settled(world) {
        return None;
    }
    next_timer(world, actor)
}

/// Suggests delivering `message`, one of `count` held messages, or first resuming its recipient.
fn next_delivery(world: &World, message: &InFlight, count: usize, actor: &str) -> Diagnosis {
    if world.paused(message.to) {
        let why = format!("{} waits for a paused node.", describe_message(world, message));
        return Diagnosis { change: vec![Verb::Resume { node: message.to }], ..held_message_diagnosis(why, message) };
    }
    let total = if count == 1 { "It is the only one".to_owned() } else { format!("{count} messages wait in all") };
    let why = format!("{} waits for {actor} to deliver it. {total}.", describe_message(world, message));
    let pattern = Pattern { from: Some(message.from), to: Some(message.to), kind: Some(message.kind), skip: 0 };
    let change = vec![Verb::Deliver { pattern, count: Count::Number(1) }];
    Diagnosis { change, ..held_message_diagnosis(why, message) }
}

/// Suggests firing the timer that is due first.
fn next_timer(world: &World, actor: &str) -> Option<Diagnosis> {
    let timers = world
        .running()
        .iter()
        .flat_map(|node| world.timers(node).map(move |(timer, _, fires_at)| (fires_at, node, timer)));
    let (_, node, timer) = timers.min()?;
    let timer_names = world.scenario().protocol.timers();
    let name = timer_names.get(usize::from(timer))?;
    let why = format!("No message is in flight: {node}'s {name} timer waits for {actor} to fire it.");
    let change = vec![Verb::Fire { node, timer }];
    Some(Diagnosis { change, ..Diagnosis::pending(Cause::HeldTimer, why, NodeSet::of(node)) })
}

/// Returns whether nothing is left to do: there is a leader, and no client is waiting.
fn is_settled(world: &World) -> bool {
    has_leader(world) && world.clients().outstanding() == 0
}

/// Finds a message that was held in a run without a manual scheduler and has stopped progress.
pub(crate) fn held(world: &World) -> Option<Diagnosis> {
    if world.network().manual() || idle_us(world) < MIN_IDLE_US {
        return None;
    }
    let (message, _) = oldest_held(world)?;
    let why = format!("{} is held, and nothing has been delivered since.", describe_message(world, message));
    Some(Diagnosis { release: vec![message.id], ..held_message_diagnosis(why, message) })
}

fn held_message_diagnosis(why: String, message: &InFlight) -> Diagnosis {
    Diagnosis::pending(Cause::HeldMessage, why, NodeSet::from_iter([message.from, message.to]))
}

/// Returns the oldest held message, preferring those to running nodes, and the number of held messages.
fn oldest_held(world: &World) -> Option<(&InFlight, usize)> {
    let held = || world.in_flight().map(|(_, message)| message).filter(|message| message.held);
    let running = world.running();
    let deliverable = held().filter(|message| running.contains(message.to));
    let oldest = match deliverable.min_by_key(|message| message.id) {
        Some(message) => message,
        None => held().min_by_key(|message| message.id)?,
    };
    Some((oldest, held().count()))
}

/// Returns a description such as "Prepare from n0 to n1".
fn describe_message(world: &World, message: &InFlight) -> String {
    let kind =
        world.scenario().protocol.message_kinds().get(usize::from(message.kind)).map_or("a message", |kind| kind.name);
    format!("{kind} from {} to {}", message.from, message.to)
}
