//! Shows the explanation of a stall: when a run has no further beat, and in place of an automatic narration.

use super::Player;
use crate::state::names::name_commands;
use consensus_engine::diagnosis::{Diagnosis, diagnose};
use consensus_engine::internal::stall::Stall;
use consensus_engine::simulation::World;

/// The number of events within which a stall must show, and between two searches for its cause.
const STALL_EVENTS: u32 = 2000;
const DIAGNOSIS_INTERVAL: u32 = 16;

impl Player {
    /// Ends the story, and goes to the first moment from here on at which the headline explains a stall. Returns its cause, or
    /// `None`, and changes nothing, if no stall is near.
    #[doc(hidden)]
    pub fn show_stall(&mut self) -> Option<Diagnosis> {
        // A node cannot know the cause, and that of a program is unknown.
        if self.perspective().is_some() || self.session.scenario().protocol.source().is_some() {
            return None;
        }
        let (event, diagnosis) = next_stall(self.session.world().clone())?;
        self.jump_to_event(event);
        Some(Diagnosis { why: name_commands(&diagnosis.why, self.session.world()), ..diagnosis })
    }

    /// Ends a narration that goes on by itself if the run is stalled, so that no beat replaces the explanation.
    pub(super) fn end_narration_in_stall(&mut self) {
        let world = self.session.world();
        self.telling.take_if(|telling| telling.is_automatic() && Stall::of(world, diagnose(world).as_ref()).is_some());
    }
}

/// Returns the number of events after which the run has a known cause of a stall, and that cause.
fn next_stall(mut world: World) -> Option<(u32, Diagnosis)> {
    for _ in 0..STALL_EVENTS / DIAGNOSIS_INTERVAL {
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
