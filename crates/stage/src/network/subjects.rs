//! Whether a run is about delays or clocks. The page shows Δ, GST and clock faces only then.

use crate::state::run;
use consensus_engine::scenario::{Model, Verb, default_network};
use consensus_engine::simulation::{LapseCause, World};

/// Returns whether delays are a subject of a run. A partially synchronous network whose messages are on time is a mere backdrop,
/// also while a node is crashed, paused or cut off.
pub fn is_about_delays(world: &World) -> bool {
    let scenario = world.scenario();
    let is_delay = |cause| !matches!(cause, LapseCause::Cut | LapseCause::Pause(_) | LapseCause::LostMessage);
    scenario.network.model != Model::PartiallySynchronous
        || scenario.script.iter().any(|step| matches!(step.verb, Verb::Destabilize(_)))
        || world.unstable_periods().next().is_some()
        || world.lapses(world.now()).iter().any(|lapse| is_delay(lapse.cause))
}

/// Returns whether clocks are a subject of a run: one was changed, or they drift by more than usual.
pub fn is_about_clocks(world: &World) -> bool {
    let usual = default_network(Model::PartiallySynchronous).drift_ppm;
    let drifts = |node| world.clock(node, world.now()).is_some_and(|(_, ppm)| ppm.unsigned_abs() > usual);
    run::nodes(world).any(drifts)
        || world.lapses(world.now()).iter().any(|lapse| matches!(lapse.cause, LapseCause::Clock(_)))
}
