//! Messages in flight and armed timers of a run. Effects that wait for a disk write count as done.

use consensus_protocols::protocol::{Effect, NodeId};
use consensus_simulation::simulation::World;

/// A message in flight.
pub struct PendingMessage {
    pub from: NodeId,
    pub to: NodeId,
    /// Its slot in the world's cluster.
    pub slot: u32,
    /// Its number in the run; `None` while it waits for its sender's disk.
    pub id: Option<u32>,
}

/// Returns the messages in flight, in the order in which they were sent, and the armed timers by node.
pub fn pending(world: &World) -> (Vec<PendingMessage>, Vec<Vec<u8>>) {
    let sent = |(slot, flight): (u32, &consensus_simulation::simulation::InFlight)| PendingMessage {
        from: flight.from,
        to: flight.to,
        slot,
        id: Some(flight.id),
    };
    let mut envelopes: Vec<PendingMessage> = world.oldest_first(|_| true).map(sent).collect();
    let mut timers = Vec::new();
    for node in NodeId::all(world.scenario().nodes.into()) {
        let mut armed: Vec<u8> = world.timers(node).map(|(timer, ..)| timer).collect();
        for effect in world.outbox(node) {
            match *effect {
                Effect::Send { to, slot, .. } => envelopes.push(PendingMessage { from: node, to, slot, id: None }),
                Effect::SetTimer { timer, .. } if !armed.contains(&timer) => armed.push(timer),
                Effect::CancelTimer(timer) => armed.retain(|other| *other != timer),
                _ => {}
            }
        }
        timers.push(armed);
    }
    (envelopes, timers)
}
