//! The parts of a run's report that describe faults, armed timers and messages in flight.

use super::describe;
use crate::simulation::{EventKind, World};
use consensus_protocols::protocol::NodeId;
use serde::Serialize;

/// An injected fault or its repair, such as a crash or a restart.
#[derive(Clone, Debug, Serialize)]
pub struct FaultReport {
    /// The number of the event in the trace.
    pub event: u32,
    /// The time, in ms.
    pub at_ms: u64,
    /// What happened.
    pub what: String,
}

/// An armed timer.
#[derive(Clone, Debug, Serialize)]
pub struct TimerReport {
    /// The protocol's name for the timer.
    pub timer: &'static str,
    /// The time at which it fires, in ms; `null` if timers are fired manually.
    pub at_ms: Option<u64>,
}

/// A message in flight.
#[derive(Clone, Debug, Serialize)]
pub struct MessageReport {
    /// The number of the message.
    pub id: u32,
    /// The name of the message type.
    pub kind: &'static str,
    /// The sender.
    pub from: u8,
    /// The receiver.
    pub to: u8,
    /// The time at which it was sent, in ms.
    pub sent_ms: u64,
    /// The time at which it arrives, in ms; `null` if it waits for the user or the script.
    pub arrives_ms: Option<u64>,
}

/// Returns the numbers of the events in which the script or the user injected or repaired a fault.
pub(super) fn fault_events(world: &World) -> Vec<usize> {
    let events = &world.trace().events;
    let is_fault = |event: &usize| match events[*event].kind {
        EventKind::Start => events[*event].is_restart(),
        EventKind::Arrive | EventKind::Lose | EventKind::Fire | EventKind::Ask | EventKind::Write => false,
        _ => true,
    };
    (0..events.len()).filter(is_fault).collect()
}

/// Describes the fault in the event `number`.
pub(super) fn fault(world: &World, number: u32) -> FaultReport {
    let trace = world.trace();
    let event = &trace.events[number as usize];
    let mut what = describe(world, event);
    let index = trace.details.partition_point(|(detail_event, _)| *detail_event < number);
    if let Some((detail_event, detail)) = trace.details.get(index)
        && *detail_event == number
    {
        what = format!("{what} {detail}");
    }
    FaultReport { event: number, at_ms: event.at / 1000, what }
}

/// Returns the armed timers of `node`.
pub(super) fn timers(world: &World, node: NodeId) -> Vec<TimerReport> {
    let names = world.scenario().protocol.timers();
    let is_manual = world.network().manual();
    world
        .timers(node)
        .map(|(timer, _, fires_at)| TimerReport {
            timer: names[usize::from(timer)],
            at_ms: if is_manual { None } else { Some(fires_at / 1000) },
        })
        .collect()
}
