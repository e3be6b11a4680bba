//! Diagnoses timeouts that are shorter than a round trip, so that every election or ballot times out. This violates
//! "broadcastTime ≪ electionTimeout" (Ongaro and Ousterhout 2014, §5.6).

use super::{Cause, Diagnosis, has_leader, idle_us, names};
use crate::scenario::Verb;
use crate::simulation::{EventKind, World};
use consensus_protocols::protocol::{LivenessCondition, NodeSet, Problem, Setting, SettingKind, SettingValue};
use std::collections::BinaryHeap;

/// The number of recent messages from which the median delay is computed.
const DELAY_SAMPLES: usize = 31;
/// Limits how far back the trace is searched for those messages.
const MAX_SCANNED_EVENTS: usize = 2000;
/// The stall is reported once the run has made no progress for this many timeouts.
pub(super) const MIN_ATTEMPTS: u64 = 6;

/// Finds a timeout that is shorter than a round trip, if it prevents progress.
pub(crate) fn too_short(world: &World) -> Option<Diagnosis> {
    let protocol = world.scenario().protocol;
    // Under a manual scheduler no timer fires on its own, and delays say nothing about the network.
    let is_manual = world.network().manual();
    if is_manual
        || protocol.liveness_condition != LivenessCondition::Majority
        || protocol.problem == Problem::Broadcast
        || has_leader(world)
    {
        return None;
    }

    let timeout = longest(world)?;
    let timeout_us = timeout.high_ms * 1000 * world.max_timeout_growth();
    let round_trip_us = 2 * median_delay_us(world)?;
    if timeout_us >= round_trip_us || idle_us(world) < MIN_ATTEMPTS * timeout_us {
        return None;
    }
    Some(describe(world, timeout, round_trip_us.div_ceil(1000)))
}

/// Builds the diagnosis of a timeout that is too short, with a remedy.
fn describe(world: &World, timeout: Timeout, round_trip_ms: u64) -> Diagnosis {
    let Timeout { name, low_ms, high_ms } = timeout;
    let mut why = format!(
        "Timeouts are too short: nodes retry after {low_ms} to {high_ms} ms, but a message and its answer take about \
         {round_trip_ms} ms.",
    );
    let slow: NodeSet = world.running().iter().filter(|node| world.network().slowness(*node, *node) > 0).collect();
    if !slow.is_empty() {
        why += &format!(" {} {} slowed down.", names(slow), super::is_or_are(slow));
    }

    // A slowdown of 0 restores the normal speed.
    let links = world.network().slow_links();
    let mut change: Vec<Verb> = slow.iter().map(|node| Verb::Slow { node, by_us: 0 }).collect();
    change.extend(links.iter().map(|&(from, to, _)| Verb::SlowLink { from, to, by_us: 0 }));
    // If nothing was slowed down, the network itself is too slow, and only a new run with longer timeouts helps.
    let restart_with = if change.is_empty() {
        // Suggest two to four round trips, which leaves a margin and room for randomisation.
        let suggested_ms = (round_trip_ms * 2).max(low_ms);
        Some((name, SettingValue::Range(suggested_ms, suggested_ms * 2)))
    } else {
        None
    };

    let nodes = if slow.is_empty() { world.running() } else { slow };
    let pending = Diagnosis::pending(Cause::ShortTimeouts, why, nodes);
    Diagnosis { change, restart_with, ..pending }
}

/// A timeout setting and its range in this run.
struct Timeout {
    name: &'static str,
    low_ms: u64,
    high_ms: u64,
}

/// Returns the protocol's longest timeout.
fn longest(world: &World) -> Option<Timeout> {
    let settings = world.scenario().protocol.settings.iter();
    let timeouts = settings.filter(|setting| matches!(setting.kind, SettingKind::Timeout { .. }));
    let read =
        |&Setting { name, .. }| world.setting_range_ms(name).map(|(low_ms, high_ms)| Timeout { name, low_ms, high_ms });
    timeouts.filter_map(read).max_by_key(|timeout| timeout.high_ms)
}

/// Returns the upper end of the protocol's longest timeout, µs, or 0 if it has none.
pub(super) fn longest_us(world: &World) -> u64 {
    longest(world).map_or(0, |timeout| timeout.high_ms * 1000)
}

/// Returns the median delay of the most recent messages between different nodes.
fn median_delay_us(world: &World) -> Option<u64> {
    let trace = world.trace();
    let mut delays = BinaryHeap::new();
    for event in trace.events.iter().rev().take(MAX_SCANNED_EVENTS) {
        if event.kind == EventKind::Arrive && event.node != event.peer {
            let send_event = trace.messages.get(event.data as usize)?.sent;
            delays.push(event.at - trace.events.get(send_event as usize)?.at);
        }
        if delays.len() == DELAY_SAMPLES {
            break;
        }
    }
    let middle = delays.len() / 2;
    delays.into_sorted_vec().get(middle).copied()
}
