//! A broadcast that has stopped before all nodes have delivered everything.

use super::{Cause, Diagnosis, have, names, waits};
use crate::simulation::World;
use consensus_protocols::protocol::{NodeSet, Wait};

/// Finds a node that waits for a message, or has delivered less than another one although the protocol promises
/// Agreement, while no message is in flight, no timer armed and no disk writing.
pub fn find(world: &World) -> Option<Diagnosis> {
    let running = world.running();
    let busy = |node| world.writing(node) || world.timers(node).next().is_some();
    if world.in_flight().next().is_some() || world.up().iter().any(busy) {
        return None;
    }
    const NOTHING_MOVES: &str = "nothing is in flight, and no timer is armed";
    let mut waiting = NodeSet::default();
    let mut gaps = Vec::new();
    for (node, wait) in waits(world, running) {
        if let Wait::Gap { from, number } = wait {
            waiting.insert(node);
            gaps.push(format!("{node} waits for message {number} of {from}"));
        }
    }
    if !gaps.is_empty() {
        let why = format!("{}; {NOTHING_MOVES}.", gaps.join(", "));
        return Some(Diagnosis::stuck(Cause::MissingMessage, why, waiting, Vec::new()));
    }
    let delivered = |node| world.application(node).position;
    let most = running.iter().max_by_key(|node| delivered(*node))?;
    let behind: NodeSet = running.iter().filter(|node| delivered(*node) < delivered(most)).collect();
    if behind.is_empty() || !world.scenario().protocol.promises.contains(&"Agreement") {
        return None;
    }
    let why = format!("{} {} not delivered all that {most} has; {NOTHING_MOVES}.", names(behind), have(behind));
    Some(Diagnosis::stuck(Cause::NothingInFlight, why, behind, Vec::new()))
}
