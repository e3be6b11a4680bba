//! Timeouts that are shorter than a round trip, so that each attempt is given up: "broadcastTime ≪ electionTimeout"
//! (Ongaro and Ousterhout 2014, §5.6) does not hold.

use super::{Cause, Diagnosis, idle, leader, names};
use crate::scenario::Verb;
use crate::simulation::{EventKind, World};
use consensus_protocols::protocol::{LivenessCondition, NodeSet, Problem, Setting, SettingKind, SettingValue};
use std::collections::BinaryHeap;

/// The number of last arrivals that are measured, and the number of last events that are searched for them.
const ARRIVALS: usize = 31;
const EVENTS: usize = 2000;
/// The number of timeouts without progress that is reported.
pub(super) const TRIES: u64 = 6;

/// Finds a timeout that is shorter than a round trip, if it prevents progress.
pub fn too_short(world: &World) -> Option<Diagnosis> {
    let info = world.scenario().protocol;
    // Under a manual scheduler no timer fires on its own, and delays say nothing about the network.
    let is_manual = world.network().manual();
    if is_manual
        || info.liveness_condition != LivenessCondition::Majority
        || info.problem == Problem::Broadcast
        || leader(world)
    {
        return None;
    }
    let Timeout { name, low_ms: low, high_ms: high } = longest(world)?;
    let round_trip = 2 * usual_delay(world)?;
    if high * 1000 >= round_trip || idle(world) < TRIES * high * 1000 {
        return None;
    }
    let ms = round_trip.div_ceil(1000);
    let why = format!(
        "Timeouts are too short: nodes retry after {low} to {high} ms, but a message and its answer take about {ms} ms.",
    );
    let slow: NodeSet = world.running().iter().filter(|node| world.network().slowness(*node, *node) > 0).collect();
    let links = world.network().slow_links();
    let mut change: Vec<Verb> = slow.iter().map(|node| Verb::Slow { node, by_us: 0 }).collect();
    change.extend(links.iter().map(|&(from, to, _)| Verb::SlowLink { from, to, by_us: 0 }));
    // If no node was slowed down, the network is that slow, and only a new run with longer timeouts helps.
    let longer = change.is_empty().then(|| {
        let low = (ms * 2).max(low);
        (name, SettingValue::Range(low, low * 2))
    });
    let why = if slow.is_empty() { why } else { format!("{why} {} {} slowed down.", names(slow), super::be(slow)) };
    let nodes = if slow.is_empty() { world.running() } else { slow };
    let pending = Diagnosis::pending(Cause::ShortTimeouts, why, nodes);
    Some(Diagnosis { change, restart_with: longer, ..pending })
}

/// A timeout setting and its range in this run.
pub(super) struct Timeout {
    name: &'static str,
    pub low_ms: u64,
    pub high_ms: u64,
}

/// Returns the protocol's longest timeout.
pub(super) fn longest(world: &World) -> Option<Timeout> {
    let settings = world.scenario().protocol.settings.iter();
    let timeouts = settings.filter(|setting| matches!(setting.kind, SettingKind::Timeout { .. }));
    let read =
        |&Setting { name, .. }| world.milliseconds(name).map(|(low_ms, high_ms)| Timeout { name, low_ms, high_ms });
    timeouts.filter_map(read).max_by_key(|timeout| timeout.high_ms)
}

/// The median delay of the last messages between nodes, µs.
fn usual_delay(world: &World) -> Option<u64> {
    let trace = world.trace();
    let mut delays = BinaryHeap::new();
    for event in trace.events.iter().rev().take(EVENTS) {
        if event.kind == EventKind::Arrive && event.node != event.peer {
            let sent = trace.messages.get(event.data as usize)?.sent;
            delays.push(event.at - trace.events.get(sent as usize)?.at);
        }
        if delays.len() == ARRIVALS {
            break;
        }
    }
    let middle = delays.len() / 2;
    delays.into_sorted_vec().get(middle).copied()
}
