//! Dropped messages on links that keep order. Such a link retransmits a lost packet, so the message stays in flight.

use consensus_engine::scenario::Action;
use consensus_engine::simulation::World;

/// The notice after the visitor has dropped such a message.
pub const NOTICE: &str = "Dropped. The link retransmits it, as TCP does, so it arrives later.";

/// Returns whether the visitor has dropped message `id`, and its link retransmits it.
pub fn is_retransmitted(world: &World, id: u32) -> bool {
    let drop = Action::DropMessage { id };
    world.network().in_order() && world.interventions().iter().any(|intervention| intervention.action == drop)
}

/// Returns the state of such a message for a list.
pub fn state(in_ms: u64) -> String {
    format!("dropped; retransmission due in {in_ms} ms")
}

/// Explains why such a message is still in flight, and how to lose one.
pub fn explanation(in_ms: u64) -> String {
    format!(
        "You dropped it. The link retransmits it, as TCP does, and it arrives in {in_ms} ms. To lose messages for good, \
         set Links to “messages in any order” under All settings."
    )
}
