//! The run of a protocol that a visitor has written. The page knows none of its rules: it tells what has happened, and claims
//! nothing about quorums or the future. The editor and its words are in `www/editor/`.

pub(crate) mod headline;
pub mod steps;
pub mod words;

use crate::stage::violation::BrokenGuarantee;
use consensus_engine::erased::program::JAVASCRIPT;
use consensus_engine::protocol::ProtocolInfo;
use consensus_engine::scenario::Scenario;
use consensus_engine::simulation::World;
use consensus_workbench::{broken_rule, unmet_goal};

/// Returns whether a protocol was written in JavaScript.
pub fn is_script(protocol: &ProtocolInfo) -> bool {
    protocol.id == JAVASCRIPT
}

/// Returns whether the protocol of a run is known to be correct: it is one of ours, with all its rules.
pub fn is_proven(scenario: &Scenario) -> bool {
    scenario.variant == "correct" && !is_script(scenario.protocol)
}

/// Returns whether the protocol may have no leaders at all: it was written in JavaScript, and none of its nodes has led.
pub fn may_be_leaderless(world: &World) -> bool {
    is_script(world.scenario().protocol) && world.leaderships().is_empty()
}

/// Says which promise or rule a run has broken, or which goal it has missed.
pub fn violation(world: &World) -> Option<String> {
    let broken = BrokenGuarantee::of(world).map(|broken| words::violation(broken.name, &broken.why));
    broken.or_else(|| breach(world)).or_else(|| missing_progress(world)).or_else(|| Some(unmet_goal(world)? + "."))
}

/// Says which local rule a run has broken.
fn breach(world: &World) -> Option<String> {
    Some(broken_rule(world)?.1 + ".")
}

/// Says which progress a run that has ended still owes.
fn missing_progress(world: &World) -> Option<String> {
    world.ended().filter(|_| world.failure().is_none())?;
    Some(consensus_workbench::missing_progress(world)?.1 + ".")
}
