//! Spreads the experiments on a stall over several frames, and ends the narration so that the headline can explain it.

use super::Player;
use super::narrator::Narrator;
use consensus_simulation::diagnosis::Diagnosis;
use consensus_simulation::diagnosis::diagnose;
use consensus_simulation::diagnosis::stall::{Progress, StallWatch};
use consensus_simulation::simulation::World;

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
        if self.perspective().is_some() || self.lanes.is_some() || self.session.scenario().protocol.source().is_some() {
            return None;
        }
        let (event, diagnosis) = next_stall(self.session.world().clone(), &mut self.session.stall_watch())?;
        self.jump_to_event(event);
        Some(diagnosis)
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
                .stall(world)
                .is_some_and(|stall| matches!(stall.progress, Progress::Stalled | Progress::Slow))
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
        if diagnose(&world).is_some()
            && let Some(stall) = watch.stall(&world)
        {
            return Some((world.events(), stall.diagnosis));
        }
        if world.network().adversarial() || !(0..DIAGNOSIS_INTERVAL).all(|_| world.step()) {
            break;
        }
    }
    None
}
