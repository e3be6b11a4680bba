//! A run that has come to rest without a decision, because no running node has a value to propose.

use super::{Cause, Diagnosis, be, down, names};
use crate::simulation::World;
use consensus_protocols::protocol::NodeId;

/// Finds a client that waits for a decision while nothing is under way and a node is down.
pub fn find(world: &World) -> Option<Diagnosis> {
    let nodes = || NodeId::all(usize::from(world.scenario().nodes));
    let busy = |node| world.paused(node) || world.writing(node) || world.timers(node).next().is_some();
    let down = down(world);
    let rests = world.ended().is_some() && world.in_flight().next().is_none() && !world.up().iter().any(busy);
    let is_open = world.clients().outstanding() > 0 && nodes().all(|node| world.application(node).position == 0);
    (rests && is_open && !down.is_empty()).then(|| {
        let why = format!(
            "A client waits, but no running node is trying to get a value decided: {} {} down, nothing is in flight, and no \
             timer is armed.",
            names(down),
            be(down)
        );
        Diagnosis::pending(Cause::NothingInFlight, why, down)
    })
}
