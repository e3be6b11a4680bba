//! Elections that disturb each other: epochs begin and end without a delivery.

use super::{Cause, Diagnosis, names};
use crate::scenario::Verb;
use crate::simulation::World;
use consensus_protocols::protocol::NodeSet;

/// The number of epochs without a delivery that is reported.
const EPOCHS: u64 = 6;

/// Finds nodes that disturb elections while a client waits. They can stop by chance, so the run is not stuck.
pub fn find(world: &World) -> Option<Diagnosis> {
    let begun = world.epochs_without_delivery();
    if begun < EPOCHS || world.clients().outstanding() == 0 {
        return None;
    }
    let word = world.scenario().protocol.epoch_word();
    let passed = format!("{begun} {word}s have begun since the last delivery");
    let deaf = deaf(world);
    if deaf.is_empty() {
        return None;
    }
    let why = format!(
        "{passed}: {} can send to nodes that it cannot hear, and each {word} that it starts ends the previous one.",
        names(deaf)
    );
    Some(Diagnosis { change: vec![Verb::Heal], ..Diagnosis::pending(Cause::DisturbedElections, why, deaf) })
}

/// The nodes outside the largest connected group that can send to a node but not hear it.
fn deaf(world: &World) -> NodeSet {
    let running = world.running();
    let (network, well) = (world.network(), world.largest_group(running));
    let one_way = |node, other| network.blocked(other, node) && !network.blocked(node, other);
    running.iter().filter(|node| !well.contains(*node) && running.iter().any(|other| one_way(*node, other))).collect()
}
