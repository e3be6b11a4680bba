//! Spreads the experiments on a stall over several frames, and ends the narration so that the headline can explain it.

use super::Player;
use super::narrator::Narrator;
use consensus_simulation::diagnosis::stall::{self, Progress, StallWatch};
use consensus_simulation::diagnosis::{Diagnosis, diagnose};
use consensus_simulation::simulation::World;
use consensus_views::setup::setting_words::with_labels;
use consensus_views::state::names::name_commands;

/// The real time that the experiments may add to a frame, ms.
const EXPERIMENT_MS: f64 = 10.0;
/// Their time in a frame in which nothing moves, ms.
const PAUSED_EXPERIMENT_MS: f64 = 25.0;
/// The maximum number of events to search for a stall.
const MAX_SEARCHED_EVENTS: u32 = 2000;
/// The number of events between two attempts to diagnose a stall.
const DIAGNOSIS_INTERVAL: u32 = 16;

impl Player {
    /// Ends the narration, goes to the next moment at which a stall is diagnosed, and returns its cause. Returns `None`
    /// and changes nothing if there is no stall within the search limit.
    pub fn show_stall(&mut self) -> Option<Diagnosis> {
        // A single node's perspective must not reveal the cause, and a user-written protocol cannot be diagnosed.
        if self.perspective().is_some() || self.session.scenario().protocol.source().is_some() {
            return None;
        }
        let (event, diagnosis) = next_stall(self.session.world().clone(), &mut self.session.stall_watch())?;
        self.jump_to_event(event);
        let why = with_labels(&diagnosis.why, self.session.scenario().protocol);
        Some(Diagnosis { why: name_commands(&why, self.session.world()), ..diagnosis })
    }

    fn experiment_for(&self, ms: f64) {
        let deadline = (self.clock)() + ms;
        self.session.stall_watch().advance(self.session.world(), &|| (self.clock)() < deadline);
    }

    /// Continues the experiments for the next view. Ends an automatic narration that would hide their result.
    pub(super) fn examine_stall(&mut self) {
        if self.perspective().is_some() {
            return;
        }
        self.experiment_for(EXPERIMENT_MS);
        let world = self.session.world();
        if self.narrator.as_ref().is_some_and(Narrator::is_automatic)
            && self
                .session
                .stall_watch()
                .stall(world, diagnose(world).as_ref())
                .is_some_and(|stall| stall.progress != Progress::Recovering)
        {
            self.narrator = None;
        }
    }
}

/// Returns whether the experiments on a stall are unfinished.
pub fn is_examining_stall(player: &Player) -> bool {
    player.perspective().is_none() && player.session.stall_watch().is_busy()
}

/// Continues those experiments for one frame, which is faster than asking for another view.
pub fn continue_examining_stall(player: &Player) {
    if is_examining_stall(player) {
        player.experiment_for(if player.playing { EXPERIMENT_MS } else { PAUSED_EXPERIMENT_MS });
    }
}

/// Simulates until a stall is diagnosed, and returns the number of events at that point and the root cause.
fn next_stall(mut world: World, watch: &mut StallWatch) -> Option<(u32, Diagnosis)> {
    for _ in 0..MAX_SEARCHED_EVENTS / DIAGNOSIS_INTERVAL {
        if let Some(diagnosis) = diagnose(&world) {
            if let Some(stall) = watch.stall(&world, Some(&diagnosis)) {
                return Some((world.events(), stall.diagnosis));
            }
            if stall::is_beyond_experiments(&world, &diagnosis) {
                return Some((world.events(), diagnosis));
            }
        }
        if world.network().adversarial() || !(0..DIAGNOSIS_INTERVAL).all(|_| world.step()) {
            break;
        }
    }
    None
}
