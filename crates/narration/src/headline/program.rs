//! Says what a protocol that the visitor has written in JavaScript has done wrong.

use consensus_simulation::simulation::World;

/// Returns a sentence about the per-node rule that the program has violated, if any.
pub fn breach(world: &World) -> Option<String> {
    let (_, description) = world.broken_rule()?;
    Some(description + ".")
}

/// Returns a sentence about the required progress that a finished run has failed to make, if any.
pub fn missing_progress(world: &World) -> Option<String> {
    if world.ended().is_none() || world.failure().is_some() {
        return None;
    }
    let (_, description) = consensus_engine::missing_progress::missing_progress(world)?;
    Some(description + ".")
}
