//! What a report says of faults, and of the state at the end of the run: armed timers and messages in flight.

use super::describe;
use crate::simulation::{EventKind, World};
use consensus_protocols::protocol::NodeId;
use serde::Serialize;

/// A fault.
#[derive(Clone, Debug, Serialize)]
pub struct FaultReport {
    /// The event.
    pub event: u32,
    /// The time, ms.
    pub at_ms: u64,
    /// What happened.
    pub what: String,
}

/// An armed timer.
#[derive(Clone, Debug, Serialize)]
pub struct TimerReport {
    /// The name.
    pub timer: &'static str,
    /// The time at which it fires, ms; `null` under a manual scheduler.
    pub at_ms: Option<u64>,
}

/// A message in flight.
#[derive(Clone, Debug, Serialize)]
pub struct MessageReport {
    /// The number of the message.
    pub id: u32,
    /// The kind.
    pub kind: &'static str,
    /// The sender.
    pub from: u8,
    /// The receiver.
    pub to: u8,
    /// The time at which it was sent, ms.
    pub sent_ms: u64,
    /// The time at which it arrives, ms; `null` if it waits for a person or the script.
    pub arrives_ms: Option<u64>,
}

/// Returns the events in which the script or a person did something to nodes, links, clocks or messages.
pub fn fault_events(world: &World) -> Vec<usize> {
    let events = &world.trace().events;
    let is_fault = |event: &usize| match events[*event].kind {
        EventKind::Start => events[*event].aux == 1,
        EventKind::Arrive | EventKind::Lose | EventKind::Fire | EventKind::Ask | EventKind::Write => false,
        _ => true,
    };
    (0..events.len()).filter(is_fault).collect()
}

/// Describes the fault in the event `number`.
pub fn fault(world: &World, number: u32) -> FaultReport {
    let (event, details) = (&world.trace().events[number as usize], &world.trace().details);
    let mut what = describe(world, event);
    if let Some((of, words)) = details.get(details.partition_point(|(of, _)| *of < number))
        && *of == number
    {
        what = format!("{what} {words}");
    }
    FaultReport { event: number, at_ms: event.at / 1000, what }
}

/// Returns the armed timers of `node`.
pub fn timers(world: &World, node: NodeId) -> Vec<TimerReport> {
    let names = world.scenario().protocol.timers();
    let fires = |at: u64| (!world.network().manual()).then_some(at / 1000);
    let timers =
        world.timers(node).map(|(timer, _, at)| TimerReport { timer: names[usize::from(timer)], at_ms: fires(at) });
    timers.collect()
}
