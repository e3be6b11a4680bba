//! Diagnoses a broadcast protocol that has gone idle before every node has delivered every message.

use super::{Cause, Diagnosis, has_or_have, names, waits};
use crate::simulation::World;
use consensus_protocols::protocol::{NodeSet, Wait};

const IDLE_CLAUSE: &str = "nothing is in flight, and no timer is armed";

/// Finds nodes that are waiting for a missing message or, if the protocol guarantees Agreement, have delivered fewer
/// messages than another node. Returns `None` while any message, timer or disk write is pending.
pub(super) fn find(world: &World) -> Option<Diagnosis> {
    let running = world.running();
    let is_busy = |node| world.writing(node) || world.timers(node).next().is_some();
    if world.in_flight().next().is_some() || world.up().iter().any(is_busy) {
        return None;
    }
    let mut waiting = NodeSet::default();
    let mut gaps = Vec::new();
    for (node, wait) in waits(world, running) {
        if let Wait::Gap { from, number } = wait {
            waiting.insert(node);
            gaps.push(format!("{node} waits for message {number} of {from}"));
        }
    }
    if !gaps.is_empty() {
        let why = format!("{}; {IDLE_CLAUSE}.", gaps.join(", "));
        return Some(Diagnosis::stuck(Cause::MissingMessage, why, waiting, Vec::new()));
    }
    let delivered_count = |node| world.application(node).position;
    let most_advanced = running.iter().max_by_key(|node| delivered_count(*node))?;
    let lagging: NodeSet =
        running.iter().filter(|node| delivered_count(*node) < delivered_count(most_advanced)).collect();
    if lagging.is_empty() || !world.scenario().protocol.promises.contains(&"Agreement") {
        return None;
    }
    let why = format!(
        "{} {} not delivered all that {most_advanced} has; {IDLE_CLAUSE}.",
        names(lagging),
        has_or_have(lagging)
    );
    Some(Diagnosis::stuck(Cause::NothingInFlight, why, lagging, Vec::new()))
}
