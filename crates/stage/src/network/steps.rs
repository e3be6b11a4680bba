//! The steps with which a visitor makes messages late, and lets them be on time again.

use consensus_engine::protocol::{Problem, SettingKind, SettingValue};
use consensus_engine::scenario::{Lateness, Model, Scenario, Scheduler, Verb, bounds};
use consensus_engine::simulation::World;

/// In an unstable network, messages outlast at least this timeout, ms. It exceeds every default, so that all protocols meet the
/// same delays, and no message of the usual unstable period arrives before GST.
const UNSTABLE_TIMEOUT_MS: u64 = 800;
/// In the asynchronous network, late messages outlast at least this timeout, ms. For the replicated logs it is the longest
/// default of all four.
const LOG_TIMEOUT_MS: u64 = 600;
const OTHER_TIMEOUT_MS: u64 = 200;

/// Returns delays for all messages that exceed Δ and the timeouts of the protocol.
pub fn beyond_timeouts(scenario: &Scenario) -> Lateness {
    let timeouts = scenario.protocol.settings.iter().filter_map(|setting| {
        let given = scenario.settings.iter().find(|(name, _)| *name == setting.name);
        match (setting.kind, given) {
            (_, Some((_, SettingValue::Range(_, high)))) => Some(*high),
            (SettingKind::Timeout { default: (_, high), .. }, _) => Some(high),
            _ => None,
        }
    });
    let least = match (scenario.network.model, scenario.protocol.problem) {
        (Model::Asynchronous, Problem::Replication) => LOG_TIMEOUT_MS,
        (Model::Asynchronous, _) => OTHER_TIMEOUT_MS,
        _ => UNSTABLE_TIMEOUT_MS,
    };
    let longest = timeouts.fold(least.max(2 * scenario.network.delta_us / 1000), u64::max);
    let us = |ms: u64| ms.min(bounds::DELAY_MS) * 1000;
    Lateness { share_ppm: bounds::MILLION, min_us: us(longest + longest / 4), max_us: us(2 * longest) }
}

/// Returns whether steps can change the delays of a run at this moment.
fn takes_steps(world: &World, model: Model) -> bool {
    let config = world.network().config();
    config.model == model && config.scheduler == Scheduler::Random && world.scenario().nodes > 1
}

/// Returns the step that makes a stable, partially synchronous network unstable.
pub fn destabilize(world: &World) -> Option<Verb> {
    let possible = takes_steps(world, Model::PartiallySynchronous) && !world.is_unstable();
    possible.then(|| Verb::Destabilize(beyond_timeouts(world.scenario())))
}

/// Returns the step that lets an unstable network stabilise.
pub fn stabilize(world: &World) -> Option<Verb> {
    (world.is_unstable() && !world.network().manual()).then_some(Verb::Stabilize)
}

/// Returns the step that lets an adversary hold up progress in an asynchronous network.
pub fn start_adversary(world: &World) -> Option<Verb> {
    (takes_steps(world, Model::Asynchronous) && !world.is_held_up()).then_some(Verb::StartAdversary)
}

/// Returns the step that stops the adversary.
pub fn stop_adversary(world: &World) -> Option<Verb> {
    (world.is_held_up() && !world.network().manual()).then_some(Verb::StopAdversary)
}

/// Returns the one of these four steps that is possible at this moment.
pub fn network_step(world: &World) -> Option<Verb> {
    [destabilize, stabilize, start_adversary, stop_adversary].into_iter().find_map(|step| step(world))
}
