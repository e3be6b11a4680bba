//! Diagnoses a gap in the leader's log: an empty slot that keeps all later entries from being executed.

use super::{Cause, Diagnosis, newest_leader};
use crate::english::capitalized;
use crate::simulation::World;
use consensus_protocols::protocol::{NodeSet, Wait};

/// Finds a gap in the log of the leader with the highest epoch (term, ballot or view). No other node can fill it.
pub(super) fn find(world: &World) -> Option<Diagnosis> {
    let (epoch, leader) = newest_leader(world)?;
    let position = world.cluster().waits(leader).iter().find_map(|wait| match wait {
        Wait::Slot { position } => Some(*position),
        _ => None,
    })?;
    let protocol = world.scenario().protocol;
    let why = format!(
        "{0} {position} is a gap: {leader} leads {1} {epoch} and proposes nothing there, so no node executes \
         later {0}s.",
        protocol.position_word,
        protocol.epoch_word()
    );

    Some(Diagnosis::stuck(Cause::Gap, capitalized(&why), NodeSet::of(leader), Vec::new()))
}
