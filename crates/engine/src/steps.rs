//! Decides which simulation events are shown to the user as numbered steps.
//!
//! A node's initial start is not a step. A completed disk write and a node's message to itself are part
//! of the preceding step.

use consensus_simulation::simulation::{Event, EventKind, World};

/// Returns whether an event is a step of its own.
pub fn is_step(event: &Event) -> bool {
    match event.kind {
        // `aux` is 1 for a restart.
        EventKind::Start => event.aux == 1,
        EventKind::Arrive => event.node != event.peer,
        EventKind::Write | EventKind::TakeOver | EventKind::Rule => false,
        _ => true,
    }
}

/// Returns the number of steps so far.
pub fn count_steps(world: &World) -> u32 {
    world.trace().events.iter().filter(|event| is_step(event)).count() as u32
}
