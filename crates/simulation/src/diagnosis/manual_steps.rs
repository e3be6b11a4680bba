//! Diagnoses a run that is waiting for the user or an adversary to deliver a held message or to fire a timer.
//!
//! Under a *manual scheduler*, no message arrives and no timer fires by itself. In other runs, the user can still hold
//! individual messages.

use super::{Cause, Diagnosis, has_leader, idle_us};
use crate::scenario::{Count, Pattern, Verb};
use crate::simulation::{InFlight, World};
use consensus_protocols::protocol::NodeSet;

/// The time without progress after which a held message is reported, µs.
const MIN_IDLE_US: u64 = 1_000_000;

/// Finds the next manual step, if only manual steps can continue the run.
pub(super) fn next(world: &World) -> Option<Diagnosis> {
    if !world.network().manual() || world.ended().is_some() || !world.only_manual_steps_left() {
        return None;
    }
    if let Some(message) = oldest_held(world) {
        let pattern = Pattern { from: Some(message.from), to: Some(message.to), kind: Some(message.kind), skip: 0 };
        let step = if world.paused(message.to) {
            Verb::Resume { node: message.to }
        } else {
            Verb::Deliver { pattern, count: Count::Number(1) }
        };
        return Some(Diagnosis { change: vec![step], ..awaits(message) });
    }
    // With a leader and no waiting client, nothing is left to do.
    if has_leader(world) && world.clients().outstanding() == 0 {
        return None;
    }
    let timers =
        world.running().iter().flat_map(|node| world.timers(node).map(move |(timer, _, at)| (at, node, timer)));
    let (_, node, timer) = timers.min()?;
    Some(Diagnosis {
        change: vec![Verb::Fire { node, timer }],
        ..Diagnosis::pending(Cause::HeldTimer, NodeSet::of(node))
    })
}

/// Finds a message that was held in a run without a manual scheduler and has stopped progress.
pub(super) fn held(world: &World) -> Option<Diagnosis> {
    if world.network().manual() || idle_us(world) < MIN_IDLE_US {
        return None;
    }
    oldest_held(world).map(awaits)
}

fn awaits(message: &InFlight) -> Diagnosis {
    Diagnosis::pending(Cause::HeldMessage, NodeSet::from_iter([message.from, message.to]))
}

/// Returns the oldest held message, preferring those to running nodes.
fn oldest_held(world: &World) -> Option<&InFlight> {
    let running = world.running();
    let held = world.in_flight().map(|(_, message)| message).filter(|message| message.held);
    held.min_by_key(|message| (!running.contains(message.to), message.id))
}
