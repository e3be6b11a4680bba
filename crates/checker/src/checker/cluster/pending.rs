//! Collects the messages in flight and the armed timers of a simulated run, so that a search can continue from there.
//! Effects that still wait for a disk write are treated as if they had already happened.

use consensus_protocols::protocol::{Effect, NodeId};
use consensus_simulation::simulation::{InFlight, World};

/// A message in flight.
pub(crate) struct PendingMessage {
    pub from: NodeId,
    pub to: NodeId,
    /// The slot in which the simulator stores the message's content.
    pub slot: u32,
    /// The message's id in the run; `None` while it waits for its sender's disk write.
    pub id: Option<u32>,
}

/// Returns the messages in flight, in the order in which they were sent, and the armed timers by node.
pub(crate) fn pending(world: &World) -> (Vec<PendingMessage>, Vec<Vec<u8>>) {
    let to_pending = |(slot, flight): (u32, &InFlight)| PendingMessage {
        from: flight.from,
        to: flight.to,
        slot,
        id: Some(flight.id),
    };
    let mut messages: Vec<PendingMessage> = world.oldest_first(|_| true).map(to_pending).collect();
    let mut timers = Vec::new();
    for node in NodeId::all(world.scenario().nodes.into()) {
        let mut armed: Vec<u8> = world.timers(node).map(|(timer, ..)| timer).collect();
        for effect in world.outbox(node) {
            match *effect {
                Effect::Send { to, slot, .. } => messages.push(PendingMessage { from: node, to, slot, id: None }),
                Effect::SetTimer { timer, .. } if !armed.contains(&timer) => armed.push(timer),
                Effect::CancelTimer(timer) => armed.retain(|other| *other != timer),
                _ => {}
            }
        }
        timers.push(armed);
    }
    (messages, timers)
}
