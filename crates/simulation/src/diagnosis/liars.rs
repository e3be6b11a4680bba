//! Stalls of runs with liars.

use super::{Cause, Diagnosis, long_wait, names};
use crate::simulation::World;

/// Blames the liars for a long wait. Call it only if they take away the promise of progress.
pub fn find(world: &World) -> Option<Diagnosis> {
    let waits = world.clients().outstanding() > 0
        && !world.network().manual()
        && world.now() - world.advanced_at() >= long_wait::long(world);
    waits.then(|| Diagnosis::pending(Cause::Liars, reason(world), world.lying()))
}

/// Says why the Byzantine nodes take away the promise of progress.
pub fn reason(world: &World) -> String {
    let (liars, n) = (world.lying(), world.scenario().nodes);
    let are = if liars.len() == 1 { "is" } else { "are" };
    match world.too_many_liars() {
        Some(broken) => format!("{} {are} Byzantine, and progress is not promised with {}.", names(liars), broken.by),
        None => format!(
            "{} {are} Byzantine, and progress is promised only while {} of the {n} nodes are honest, up and connected.",
            names(liars),
            world.quorum()
        ),
    }
}
