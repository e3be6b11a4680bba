//! Decides whether message delays or clocks matter in a run. The page shows the delay bound Δ, the global
//! stabilisation time and the nodes' clocks only if they do. A *lapse* is a period in which the timing bounds fail.

use crate::state::run;
use consensus_simulation::scenario::{Model, Verb, default_network};
use consensus_simulation::simulation::{LapseCause, World};

/// Returns whether delays matter in this run. They do not in a partially synchronous network whose messages are on
/// time, even while a node is crashed, paused or cut off.
pub fn is_about_delays(world: &World) -> bool {
    let scenario = world.scenario();
    let is_delay = |cause| !matches!(cause, LapseCause::Cut | LapseCause::Pause(_) | LapseCause::LostMessage);
    scenario.network.model != Model::PartiallySynchronous
        || scenario.script.iter().any(|step| matches!(step.verb, Verb::Destabilize(_)))
        || world.unstable_periods().next().is_some()
        || world.lapses(world.now()).iter().any(|lapse| is_delay(lapse.cause))
}

/// Returns whether clocks matter in this run: a clock was changed, or drifts by more than the default.
pub fn is_about_clocks(world: &World) -> bool {
    let default_drift = default_network(Model::PartiallySynchronous).drift_ppm;
    let drifts = |node| world.clock(node, world.now()).is_some_and(|(_, ppm)| ppm.unsigned_abs() > default_drift);
    run::nodes(world).any(drifts)
        || world.lapses(world.now()).iter().any(|lapse| matches!(lapse.cause, LapseCause::Clock(_)))
}
