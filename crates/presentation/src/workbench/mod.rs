//! The run of a protocol that a visitor has written. The page knows none of its rules: it tells what has happened, and claims
//! nothing about quorums or the future. The code and its tests are in `src/browser/workbench/` of the page.

pub mod steps;
pub mod words;

use consensus_engine::simulation::World;
use consensus_stage::headline::program;
use consensus_stage::state::violation::BrokenGuarantee;
use consensus_workbench::unmet_goal;

pub use consensus_stage::state::origin::{is_correct_built_in as is_proven, is_script, may_be_leaderless};

/// Says which promise or rule a run has broken, or which goal it has missed.
pub fn violation(world: &World) -> Option<String> {
    let broken = BrokenGuarantee::of(world).map(|broken| words::violation(broken.name, &broken.why));
    broken
        .or_else(|| program::breach(world))
        .or_else(|| program::missing_progress(world))
        .or_else(|| Some(unmet_goal(world)? + "."))
}
