//! What a report says of interventions, faults, and the state at the end of the run: armed timers and messages in flight.

use super::{LONGEST, describe, last};
use crate::protocol::NodeId;
use crate::scenario::{Names, interventions_to_json};
use crate::simulation::{EventKind, World};
use serde::Serialize;
use serde_json::Value;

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

/// Returns the last interventions, as in a recording.
pub fn interventions(world: &World) -> Value {
    let interventions = world.interventions();
    interventions_to_json(&interventions[last(interventions.len())..], &Names::of(world.scenario().protocol))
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

/// Returns the messages between nodes in flight, the oldest first.
pub fn in_flight(world: &World) -> Vec<MessageReport> {
    let kinds = world.scenario().protocol.message_kinds();
    let between = world.oldest_first(|message| message.from != message.to).take(LONGEST);
    between
        .map(|(_, message)| MessageReport {
            id: message.id,
            kind: kinds[usize::from(message.kind)].name,
            from: message.from.0,
            to: message.to.0,
            sent_ms: message.sent_at / 1000,
            arrives_ms: (!message.held).then_some(message.arrives_at / 1000),
        })
        .collect()
}
