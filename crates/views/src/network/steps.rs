//! Builds the script steps with which a visitor disrupts the network's timing or restores it: destabilising and
//! stabilising a partially synchronous network, and starting and stopping an adversary.

use consensus_protocols::protocol::{Problem, SettingKind, SettingValue};
use consensus_simulation::scenario::{Lateness, Model, Scenario, Scheduler, Verb, bounds};
use consensus_simulation::simulation::World;

/// The minimum timeout that delays in an unstable network must exceed, ms. It is above every protocol's default, so
/// all protocols see the same delays, and no message of the default unstable period arrives before that period ends.
const UNSTABLE_TIMEOUT_MS: u64 = 800;
/// The minimum timeout that late messages of a replicated log must exceed in an asynchronous network, ms. It is the
/// longest default timeout of those protocols.
const LOG_TIMEOUT_MS: u64 = 600;
/// The minimum timeout that late messages of any other protocol must exceed in an asynchronous network, ms.
const OTHER_TIMEOUT_MS: u64 = 200;

/// Returns a setting that delays every message beyond both the delay bound Δ and the protocol's timeouts.
pub fn beyond_timeouts(scenario: &Scenario) -> Lateness {
    let timeouts = scenario.protocol.settings.iter().filter_map(|setting| {
        let configured = scenario.settings.iter().find(|(name, _)| *name == setting.name);
        match (setting.kind, configured) {
            (_, Some((_, SettingValue::Range(_, high)))) => Some(*high),
            (SettingKind::Timeout { default: (_, high), .. }, _) => Some(high),
            _ => None,
        }
    });
    let min_timeout_ms = match (scenario.network.model, scenario.protocol.problem) {
        (Model::Asynchronous, Problem::Replication) => LOG_TIMEOUT_MS,
        (Model::Asynchronous, _) => OTHER_TIMEOUT_MS,
        _ => UNSTABLE_TIMEOUT_MS,
    };
    let round_trip_ms = 2 * scenario.network.delta_us / 1000;
    let longest_ms = timeouts.fold(min_timeout_ms.max(round_trip_ms), u64::max);

    // Each message takes 1.25 to 2 times the longest timeout.
    let capped_us = |ms: u64| ms.min(bounds::DELAY_MS) * 1000;
    Lateness {
        share_ppm: bounds::MILLION,
        min_us: capped_us(longest_ms + longest_ms / 4),
        max_us: capped_us(2 * longest_ms),
    }
}

/// Returns whether the run uses `model` and has random delays between nodes, which a step can change.
fn can_change_delays(world: &World, model: Model) -> bool {
    let config = world.network().config();
    config.model == model && config.scheduler == Scheduler::Random && world.scenario().nodes > 1
}

/// Returns the step that makes a stable, partially synchronous network unstable.
pub fn destabilize(world: &World) -> Option<Verb> {
    let possible = can_change_delays(world, Model::PartiallySynchronous) && !world.is_unstable();
    possible.then(|| Verb::Destabilize(beyond_timeouts(world.scenario())))
}

/// Returns the step that lets an unstable network stabilise.
pub(crate) fn stabilize(world: &World) -> Option<Verb> {
    (world.is_unstable() && !world.network().manual()).then_some(Verb::Stabilize)
}

/// Returns the step that lets an adversary hold up progress in an asynchronous network.
pub fn start_adversary(world: &World) -> Option<Verb> {
    (can_change_delays(world, Model::Asynchronous) && !world.has_active_adversary()).then_some(Verb::StartAdversary)
}

/// Returns the step that adds an adversary in any model, or that frees one from Δ again after GST.
pub fn add_adversary(world: &World) -> Option<Verb> {
    let model = world.network().config().model;
    let is_after_gst = model == Model::PartiallySynchronous && !world.is_unstable();
    (can_change_delays(world, model) && (is_after_gst || !world.has_active_adversary())).then_some(Verb::StartAdversary)
}

/// Returns the step that stops the adversary.
pub fn stop_adversary(world: &World) -> Option<Verb> {
    (world.has_active_adversary() && !world.network().manual()).then_some(Verb::StopAdversary)
}

/// Returns the step that currently applies to disrupt or restore the network, if any.
pub fn network_step(world: &World) -> Option<Verb> {
    [destabilize, stabilize, start_adversary, stop_adversary].into_iter().find_map(|step| step(world))
}
