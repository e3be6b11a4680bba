//! Ends the step-by-step narration when a run stops making progress, so that the headline can explain the stall.

use super::Player;
use crate::state::names::name_commands;
use consensus_engine::diagnosis::{Diagnosis, diagnose};
use consensus_engine::internal::stall::Stall;
use consensus_engine::simulation::World;

/// The maximum number of events to search for a stall.
const MAX_SEARCHED_EVENTS: u32 = 2000;
/// The number of events between two attempts to diagnose a stall.
const DIAGNOSIS_INTERVAL: u32 = 16;

impl Player {
    /// Ends the narration, goes to the next moment at which a stall is diagnosed, and returns its cause. Returns `None`
    /// and changes nothing if there is no stall within the search limit.
    #[doc(hidden)]
    pub fn show_stall(&mut self) -> Option<Diagnosis> {
        // A single node's perspective must not reveal the cause, and a user-written protocol cannot be diagnosed.
        if self.perspective().is_some() || self.session.scenario().protocol.source().is_some() {
            return None;
        }
        let (event, diagnosis) = next_stall(self.session.world().clone())?;
        self.jump_to_event(event);
        Some(Diagnosis { why: name_commands(&diagnosis.why, self.session.world()), ..diagnosis })
    }

    /// Ends an automatic narration if the run is stalled, so that it does not replace the explanation of the stall.
    pub(super) fn end_narration_in_stall(&mut self) {
        let world = self.session.world();
        self.narrator
            .take_if(|narrator| narrator.is_automatic() && Stall::of(world, diagnose(world).as_ref()).is_some());
    }
}

/// Simulates until a stall is diagnosed, and returns the number of events at that point and the root cause.
fn next_stall(mut world: World) -> Option<(u32, Diagnosis)> {
    for _ in 0..MAX_SEARCHED_EVENTS / DIAGNOSIS_INTERVAL {
        if let Some(diagnosis) = diagnose(&world) {
            let root_cause = Stall::of(&world, Some(&diagnosis)).map(|stall| stall.diagnosis);
            return Some((world.events(), root_cause.unwrap_or(diagnosis)));
        }
        if world.network().adversarial() || !(0..DIAGNOSIS_INTERVAL).all(|_| world.step()) {
            break;
        }
    }
    None
}
