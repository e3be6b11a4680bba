//! Proposers that preempt each other: "two proposers each keep issuing a sequence of proposals with increasing
//! numbers, none of which are ever chosen" (L. Lamport, *Paxos Made Simple*, §2.4).

use super::{Cause, Diagnosis, down, names};
use crate::scenario::Verb;
use crate::simulation::World;
use consensus_protocols::protocol::{LivenessCondition, NodeId, NodeSet, Problem};

/// The number of ballots after which alternating proposers count as a duel.
const BALLOTS: usize = 6;
/// The greatest number of ballots that are counted.
const COUNTED: usize = 10_000;

/// Finds proposers that alternate without a decision. They can stop by chance, so the run is not stuck.
pub fn find(world: &World) -> Option<Diagnosis> {
    let nodes = NodeId::all(usize::from(world.scenario().nodes));
    if nodes.into_iter().any(|node| world.application(node).position > 0) {
        return None;
    }
    let mut proposers = NodeSet::default();
    let (mut ballots, mut later) = (0, None);
    for leadership in world.leaderships().iter().rev().take(COUNTED) {
        if later == Some(leadership.node) {
            break;
        }
        proposers.insert(leadership.node);
        later = Some(leadership.node);
        ballots += 1;
    }

    if ballots < BALLOTS || !proposers.is_subset(world.running()) {
        return None;
    }
    let why = format!(
        "{} preempt each other: they led the last {ballots} ballots in turn, and each new ballot interrupted the one \
         before it.",
        names(proposers)
    );
    // Without one of them the other one succeeds.
    let change = later.and_then(|node| super::pause(world, node)).into_iter().collect();
    Some(Diagnosis { change, ..Diagnosis::pending(Cause::Duel, why, proposers) })
}

/// Finds a promise that no attempt exceeds: every later attempt that has reached the nodes had a lower number.
pub fn outranked(world: &World) -> Option<Diagnosis> {
    let info = world.scenario().protocol;
    if info.problem != Problem::Consensus || info.liveness_condition != LivenessCondition::Majority {
        return None;
    }
    let nodes = world.running();
    if nodes.iter().all(|node| world.application(node).position > 0) {
        return None;
    }
    let mut promised = nodes.iter().filter_map(|node| world.cluster().summary(node));
    let ballot = promised.next().filter(|first| first.epoch > 0)?.epoch;
    if promised.any(|other| other.epoch != ballot || other.leads) {
        return None;
    }
    let word = info.epoch_word();
    let why = format!(
        "{} have promised {word} {ballot} and refuse every lower one, and no running node chooses a higher number.",
        names(nodes)
    );
    let change = down(world).iter().map(|node| Verb::Restart { node, disk_lost: false }).collect();
    Some(Diagnosis { change, ..Diagnosis::pending(Cause::Outranked, why, nodes) })
}
