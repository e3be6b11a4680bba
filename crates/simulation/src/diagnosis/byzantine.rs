//! Diagnoses stalls caused by Byzantine nodes, which the simulation also calls *liars*.

use super::{Cause, Diagnosis, is_or_are, long_wait, names};
use crate::simulation::World;

/// Attributes a client's long wait to the Byzantine nodes. The caller must have checked that the protocol does not
/// guarantee progress with these nodes.
pub(super) fn find(world: &World) -> Option<Diagnosis> {
    if world.clients().outstanding() == 0 || world.network().manual() {
        return None;
    }
    let stalled_us = world.now() - world.last_new_delivery_at();
    if stalled_us < long_wait::threshold_us(world) {
        return None;
    }
    Some(Diagnosis::pending(Cause::Byzantine, reason(world), world.byzantine_nodes()))
}

/// Explains in one sentence why progress is not guaranteed with the current Byzantine nodes.
pub(crate) fn reason(world: &World) -> String {
    let byzantine = world.byzantine_nodes();
    let node_count = world.scenario().nodes;
    let verb = is_or_are(byzantine);
    match world.too_many_byzantine() {
        Some(excess) => {
            format!("{} {verb} Byzantine, and progress is not promised with {}.", names(byzantine), excess.by)
        }
        None => format!(
            "{} {verb} Byzantine, and progress is promised only while {} of the {node_count} nodes are honest, \
             up and connected.",
            names(byzantine),
            world.quorum()
        ),
    }
}
