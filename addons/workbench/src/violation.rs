//! Describes what has gone wrong in the run of a program.

use crate::words;
use consensus_engine::unmet_goal::unmet_goal;
use consensus_narration::headline::program;
use consensus_simulation::simulation::World;
use consensus_views::state::violation::BrokenGuarantee;

/// Describes the guarantee or rule that a run has violated, or the progress or goal that it has missed. Returns `None`
/// if nothing went wrong.
pub fn violation(world: &World) -> Option<String> {
    if let Some(broken) = BrokenGuarantee::of(world) {
        return Some(words::violation(broken.name, &broken.why));
    }
    program::breach(world)
        .or_else(|| program::missing_progress(world))
        .or_else(|| unmet_goal(world).map(|description| description + "."))
}
