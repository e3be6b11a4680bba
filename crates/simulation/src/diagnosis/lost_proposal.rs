//! Diagnoses a consensus run that has ended without a decision, because no running node has a value to propose.

use super::{Cause, Diagnosis, crashed_nodes, has_decided, is_or_are, names};
use crate::simulation::World;
use consensus_protocols::protocol::NodeId;

/// Reports the crashed nodes if a client is still waiting for a decision and the other nodes are idle.
pub(super) fn find(world: &World) -> Option<Diagnosis> {
    let is_busy = |node| world.paused(node) || world.writing(node) || world.timers(node).next().is_some();
    let is_idle = world.ended().is_some() && world.in_flight().next().is_none() && !world.up().iter().any(is_busy);
    let mut nodes = NodeId::all(usize::from(world.scenario().nodes));
    let awaits_decision = world.clients().outstanding() > 0 && !nodes.any(|node| has_decided(world, node));
    let crashed = crashed_nodes(world);
    if !is_idle || !awaits_decision || crashed.is_empty() {
        return None;
    }
    let why = format!(
        "A client waits, but no running node is trying to get a value decided: {} {} down, nothing is in flight, and \
         no timer is armed.",
        names(crashed),
        is_or_are(crashed)
    );
    Some(Diagnosis::pending(Cause::NothingInFlight, why, crashed))
}
