//! The dial for the share of lost messages.

use super::{Dial, Unavailable, delay, words};
use consensus_engine::scenario::{Links, Model, Scenario, Step, Verb};
use consensus_engine::simulation::World;

const STOPS_PERCENT: [u64; 13] = [0, 1, 2, 5, 10, 20, 30, 40, 50, 60, 70, 80, 90];
const PPM_PER_PERCENT: u32 = 10_000;

pub(super) fn dial(world: &World) -> Result<Dial, Unavailable> {
    let config = world.network().config();
    let note = match config.model {
        Model::Synchronous => return Err(Unavailable::LosslessModel),
        _ if config.loss_ppm == 0 => "",
        Model::PartiallySynchronous if !world.is_unstable() => words::NO_LOSS_AFTER_GST,
        _ if config.links == Links::InOrder => words::LINKS_RETRANSMIT,
        Model::PartiallySynchronous => words::LOSS_BEFORE_GST,
        Model::Asynchronous => words::LOSS,
    };
    Ok(Dial {
        stops: STOPS_PERCENT.to_vec(),
        value: config.loss_ppm.div_ceil(PPM_PER_PERCENT).into(),
        text: words::percent(config.loss_ppm),
        note: note.to_owned(),
    })
}

/// Makes the network of `scenario` lose `percent` of all messages, and keeps its delays.
pub(super) fn set(scenario: &mut Scenario, original: &Scenario, percent: u64) {
    scenario.network.loss_ppm = percent as u32 * PPM_PER_PERCENT;
    // In-order links would retransmit, and so turn loss into delay.
    scenario.network.links = if percent > 0 { Links::AnyOrder } else { original.network.links };
    if scenario.network.model != Model::PartiallySynchronous || scenario.network.gst_us > 0 {
        return;
    }

    let timely = delay::timely_before_gst(&scenario.network);
    let first_step = Step { at_us: Some(0), verb: timely.clone(), optional: true };
    scenario.script.retain(|step| *step != first_step);
    for step in &mut scenario.script {
        if step.verb == Verb::Stabilize || step.verb == timely {
            step.verb = if percent > 0 { timely.clone() } else { Verb::Stabilize };
        }
    }
    if percent > 0 {
        scenario.script.insert(0, first_step);
    }
}
