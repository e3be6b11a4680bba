//! Diagnoses stalls of single-value consensus that are caused by competing ballots.
//!
//! In a *duel*, "two proposers each keep issuing a sequence of proposals with increasing
//! numbers, none of which are ever chosen" (L. Lamport, *Paxos Made Simple*, §2.4).

use super::{Cause, Diagnosis, crashed_nodes, has_decided, names};
use crate::scenario::Verb;
use crate::simulation::World;
use consensus_protocols::protocol::{LivenessCondition, NodeId, NodeSet, Problem};

/// The number of ballots after which alternating proposers count as a duel.
const MIN_DUEL_BALLOTS: usize = 6;
/// Limits how far back the history of ballots is scanned.
const MAX_COUNTED_BALLOTS: usize = 10_000;

/// Finds proposers that keep preempting each other before any node has decided. A duel can end by chance, so the run is
/// not marked as stuck.
pub fn find(world: &World) -> Option<Diagnosis> {
    let mut nodes = NodeId::all(usize::from(world.scenario().nodes));
    if nodes.any(|node| has_decided(world, node)) {
        return None;
    }
    let mut proposers = NodeSet::default();
    let mut ballots = 0;
    let mut earliest_proposer = None;
    // Walk back through the ballots until one proposer has led two in a row.
    for leadership in world.leaderships().iter().rev().take(MAX_COUNTED_BALLOTS) {
        if earliest_proposer == Some(leadership.node) {
            break;
        }
        proposers.insert(leadership.node);
        earliest_proposer = Some(leadership.node);
        ballots += 1;
    }

    if ballots < MIN_DUEL_BALLOTS || !proposers.is_subset(world.running()) {
        return None;
    }
    let why = format!(
        "{} preempt each other: they led the last {ballots} ballots in turn, and each new ballot interrupted the one \
         before it.",
        names(proposers)
    );
    // Pausing one proposer lets its rival finish.
    let change = earliest_proposer.and_then(|node| super::pause_if_spare(world, node)).into_iter().collect();
    Some(Diagnosis { change, ..Diagnosis::pending(Cause::Duel, why, proposers) })
}

/// Diagnoses a run in which all running nodes have promised the same ballot, and none leads it or starts a higher one.
pub fn outranked(world: &World) -> Option<Diagnosis> {
    let protocol = world.scenario().protocol;
    if protocol.problem != Problem::Consensus || protocol.liveness_condition != LivenessCondition::Majority {
        return None;
    }
    let nodes = world.running();
    if nodes.iter().all(|node| has_decided(world, node)) {
        return None;
    }
    let mut summaries = nodes.iter().filter_map(|node| world.cluster().summary(node));
    let ballot = summaries.next().filter(|first| first.epoch > 0)?.epoch;
    if summaries.any(|other| other.epoch != ballot || other.leads) {
        return None;
    }
    let epoch_word = protocol.epoch_word();
    let why = format!(
        "{} have promised {epoch_word} {ballot} and refuse every lower one, and no running node chooses a higher \
         number.",
        names(nodes)
    );
    let change = crashed_nodes(world).iter().map(|node| Verb::Restart { node, disk_lost: false }).collect();
    Some(Diagnosis { change, ..Diagnosis::pending(Cause::Outranked, why, nodes) })
}
