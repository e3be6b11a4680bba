//! A broadcast in which every delivery needs a message from every node.

use super::{Cause, Diagnosis, be, names, revive};
use crate::scenario::Verb;
use crate::simulation::World;
use consensus_protocols::protocol::NodeSet;

/// Finds the nodes that are down or paused, or else a node that does not hear another one.
pub fn find(world: &World) -> Option<Diagnosis> {
    let (all, running) = (world.members(), world.running());
    let deaf = all.iter().find_map(|to| Some((all.iter().find(|from| world.network().blocked(*from, to))?, to)));
    let absent = all.difference(running);
    let (down, paused) = (absent.difference(world.up()), absent.intersection(world.up()));
    let state = |nodes: NodeSet, state| (!nodes.is_empty()).then(|| format!("{} {} {state}", names(nodes), be(nodes)));
    let unheard = deaf.map(|(from, to)| format!("no message of {from} reaches {to}"));
    let reasons: Vec<String> = [state(down, "down"), state(paused, "paused"), unheard].into_iter().flatten().collect();
    if reasons.is_empty() {
        return None;
    }
    let why =
        format!("A node must hear from every other node before it delivers a message, but {}.", reasons.join(", and "));
    let change =
        deaf.map(|_| Verb::Heal).into_iter().chain(absent.iter().filter_map(|node| revive(world, node))).collect();
    let nodes = absent.iter().chain(deaf.map(|(from, _)| from)).collect();
    Some(Diagnosis::stuck(Cause::NodeMissing, why, nodes, change))
}
