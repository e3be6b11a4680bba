//! Describes runs in the *workbench*, where users write their own protocols in JavaScript.
//!
//! The rules of such a protocol are unknown, so these modules report only what has happened, and make no claims about
//! quorums or the future. The code editor and the test runner are in the web app, in `src/browser/workbench/`.

pub mod steps;
pub mod words;

use consensus_narration::headline::program;
use consensus_simulation::simulation::World;
use consensus_views::state::violation::BrokenGuarantee;
use consensus_workbench::unmet_goal;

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
