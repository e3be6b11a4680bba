//! The dial for the delay. Its lowest stop stands for the network's usual delays.

use super::{Dial, words};
use consensus_simulation::scenario::{Lateness, Model, Network, Verb, bounds};
use consensus_simulation::simulation::World;

const STOPS_MS: [u64; 13] = [50, 75, 100, 150, 200, 250, 300, 400, 600, 800, 1200, 1600, 2000];
/// A network that is slow to begin with gets these multiples of its delay as further stops.
const MULTIPLES: [u64; 2] = [2, 4];
/// The ratio of the longest delay to the shortest.
const SPREAD: u64 = 3;

pub(super) fn dial(world: &World) -> Dial {
    let usual_ms = usual_ms(world);
    let mut stops = vec![usual_ms];
    for ms in STOPS_MS.into_iter().chain(MULTIPLES.map(|factor| factor * usual_ms)) {
        if stops.last().is_some_and(|last| ms > *last) && ms <= bounds::DELAY_MS {
            stops.push(ms);
        }
    }
    let config = world.network().config();
    let lateness = world.network().lateness();
    let uniform = lateness.filter(|lateness| lateness.share_ppm == bounds::MILLION);
    let value = uniform.map_or(usual_ms, |lateness| lateness.max_us / 1000);
    let is_irregular = uniform.is_none() && (config.model == Model::Asynchronous || world.is_unstable());
    let text = match uniform {
        Some(lateness) => words::range(lateness.min_us, lateness.max_us),
        None if config.model == Model::Asynchronous && world.step_to_usual_delays().is_none() => {
            words::USUAL.to_owned()
        }
        None if is_irregular => words::IRREGULAR.to_owned(),
        None => words::range(config.min_us, config.delta_us),
    };
    Dial { stops, value, text, note: words::delay_note(config, is_irregular || value > usual_ms) }
}

fn usual_ms(world: &World) -> u64 {
    world.network().max_timely_delay_us() / 1000
}

/// Returns the step after which messages take up to `max_ms`.
pub(crate) fn step(world: &World, max_ms: u64) -> Verb {
    if max_ms > usual_ms(world) {
        return up_to(world.network().config(), max_ms);
    }
    let scenario = world.scenario();
    match scenario.network.model {
        Model::PartiallySynchronous if scenario.network.loss_ppm > 0 && world.is_unstable() => {
            timely_before_gst(&scenario.network)
        }
        _ => scenario.usual_delays(),
    }
}

/// Returns the step that delays every message by at most `max_ms`, and makes none faster than it can be in `network`.
pub(super) fn up_to(network: &Network, max_ms: u64) -> Verb {
    let min_us = (max_ms / SPREAD * 1000).max(network.min_us);
    Verb::Destabilize(Lateness { share_ppm: bounds::MILLION, min_us, max_us: max_ms * 1000 })
}

/// Returns the step that postpones GST but keeps the usual delays. Only before GST can messages be lost.
pub(super) fn timely_before_gst(network: &Network) -> Verb {
    Verb::Destabilize(Lateness {
        share_ppm: bounds::MILLION,
        min_us: network.min_us.max(1000),
        max_us: network.delta_us,
    })
}
