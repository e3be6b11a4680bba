//! Diagnoses timeouts that are shorter than a round trip, so that every election or ballot times out. This violates
//! "broadcastTime ≪ electionTimeout" (Ongaro and Ousterhout 2014, §5.6).

use super::{Cause, Diagnosis, has_leader, idle_us};
use crate::simulation::{EventKind, World};
use consensus_protocols::protocol::{LivenessCondition, Problem, SettingKind};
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

    let timeout_us = longest_us(world) * world.max_timeout_growth();
    let round_trip_us = 2 * median_delay_us(world)?;
    let is_too_short = (1..round_trip_us).contains(&timeout_us) && idle_us(world) >= MIN_ATTEMPTS * timeout_us;
    is_too_short.then(|| Diagnosis::pending(Cause::ShortTimeouts, world.running()))
}

/// Returns the upper end of the protocol's longest timeout, µs, or 0 if it has none.
pub(super) fn longest_us(world: &World) -> u64 {
    let settings = world.scenario().protocol.settings.iter();
    let timeouts = settings.filter(|setting| matches!(setting.kind, SettingKind::Timeout { .. }));
    timeouts.filter_map(|setting| world.setting_range_ms(setting.name)).map(|(_, ms)| ms * 1000).max().unwrap_or(0)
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
