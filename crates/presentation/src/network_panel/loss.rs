//! The dial for the share of lost messages.

use super::{Dial, Unavailable, delay, words};
use consensus_simulation::english;
use consensus_simulation::scenario::{Links, Model, Scenario, Step};
use consensus_simulation::simulation::World;
use consensus_views::setup::restart::is_authored;
use consensus_views::setup::steps_with_times;

const STOPS_PERCENT: [u64; 13] = [0, 1, 2, 5, 10, 20, 30, 40, 50, 60, 70, 80, 90];
pub(super) const PPM_PER_PERCENT: u32 = 10_000;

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
    let is_losing = config.model == Model::Asynchronous || world.is_unstable();
    let broken_assumption = if is_losing { words::assumes_tcp(world.scenario()) } else { None };
    Ok(Dial {
        stops: STOPS_PERCENT.to_vec(),
        value: config.loss_ppm.div_ceil(PPM_PER_PERCENT).into(),
        text: english::percent(config.loss_ppm),
        note: broken_assumption.unwrap_or_else(|| note.to_owned()),
    })
}

/// Makes the network of `scenario` lose `percent` of all messages. Its delays and its GST stay as they are.
pub(crate) fn set(scenario: &mut Scenario, original: &Scenario, percent: u64) {
    let loss_ppm = percent as u32 * PPM_PER_PERCENT;
    let is_original = loss_ppm == original.network.loss_ppm;
    scenario.network.loss_ppm = loss_ppm;
    scenario.network.links = match percent {
        _ if is_original => original.network.links,
        0 if is_authored(original) => original.network.links,
        // The run was opened from a link to a replay with loss. The page's own links are in order.
        0 => Links::InOrder,
        // In-order links would retransmit, and so turn loss into delay.
        _ => Links::AnyOrder,
    };
    if scenario.network.model != Model::PartiallySynchronous || scenario.network.gst_us > 0 {
        return;
    }

    let first_step = Step { at_us: Some(0), verb: delay::timely_before_gst(&scenario.network), optional: true };
    let begins_before_gst = if is_original {
        steps_with_times(&original.script).any(|(at_us, step)| at_us == 0 && step.verb == first_step.verb)
    } else {
        percent > 0
    };
    scenario.script.retain(|step| *step != first_step);
    if begins_before_gst {
        scenario.script.insert(0, first_step);
    }
}
