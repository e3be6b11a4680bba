//! Diagnoses a stall caused by a disruptive node: one that can send but not receive, and therefore keeps starting new
//! epochs (terms, ballots or views) before any command is delivered.

use super::{Cause, Diagnosis, names};
use crate::scenario::Verb;
use crate::simulation::World;
use consensus_protocols::protocol::NodeSet;

/// The stall is reported once this many epochs have begun without a delivery.
const MIN_FAILED_EPOCHS: u64 = 6;

/// Finds nodes that disrupt elections while a client waits. The disruption can end by chance, so the run is not marked
/// as stuck.
pub(super) fn find(world: &World) -> Option<Diagnosis> {
    let failed_epochs = world.epochs_without_delivery();
    if failed_epochs < MIN_FAILED_EPOCHS || world.clients().outstanding() == 0 {
        return None;
    }
    let epoch_word = world.scenario().protocol.epoch_word();
    let symptom = format!("{failed_epochs} {epoch_word}s have begun since the last delivery");
    let disruptors = send_only_nodes(world);
    if disruptors.is_empty() {
        return None;
    }
    let why = format!(
        "{symptom}: {} can send to nodes that it cannot hear, and each {epoch_word} that it starts ends the \
         previous one.",
        names(disruptors)
    );
    Some(Diagnosis { change: vec![Verb::Heal], ..Diagnosis::pending(Cause::DisturbedElections, why, disruptors) })
}

/// Returns the nodes outside the largest connected group that can send to some node but not receive from it.
fn send_only_nodes(world: &World) -> NodeSet {
    let running = world.running();
    let network = world.network();
    let outsiders = running.difference(world.largest_group(running));
    let only_sends_to = |node, other| network.blocked(other, node) && !network.blocked(node, other);
    outsiders.iter().filter(|node| running.iter().any(|other| only_sends_to(*node, other))).collect()
}
