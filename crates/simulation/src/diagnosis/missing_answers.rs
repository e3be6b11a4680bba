//! Diagnoses split votes and missing replies, from what each node reports that it is waiting for (a [`Wait`]).

use super::{Cause, Diagnosis, waits};
use crate::account::Observation;
use crate::simulation::World;
use consensus_protocols::protocol::{LivenessCondition, NodeId, NodeSet, VOTES, Wait};

struct Candidate {
    node: NodeId,
    epoch: u64,
    votes: NodeSet,
}

/// Finds a split vote: the highest contested epoch has several candidates, and none can still reach a quorum.
pub(super) fn split_votes(world: &World) -> Option<Diagnosis> {
    let need = world.quorum();
    let candidate = |(node, wait)| match wait {
        Wait::Quorum { what: VOTES, epoch, have, .. } => Some(Candidate { node, epoch, votes: have }),
        _ => None,
    };
    let mut candidates: Vec<Candidate> = waits(world, participants(world)).filter_map(candidate).collect();
    let epoch = candidates.iter().map(|candidate| candidate.epoch).max()?;
    candidates.retain(|candidate| candidate.epoch == epoch);
    let undecided = candidates.iter().fold(world.members(), |rest, candidate| rest.difference(candidate.votes));
    let can_win = |candidate: &Candidate| candidate.votes.len() + undecided.len() >= need;
    if candidates.len() < 2 || candidates.iter().any(can_win) {
        return None;
    }
    let diagnosis = Diagnosis::pending(Cause::SplitVotes, candidates.iter().map(|candidate| candidate.node).collect());
    Some(candidates.iter().fold(diagnosis, |diagnosis, &Candidate { node, votes, .. }| {
        diagnosis.with(Observation::AwaitsQuorum { node, what: VOTES, epoch, have: votes.len(), need })
    }))
}

/// Finds the first node that is waiting for replies, and reports the nodes whose replies are missing.
pub(super) fn find(world: &World) -> Option<Diagnosis> {
    let needs_quorum = world.scenario().protocol.liveness_condition != LivenessCondition::SenderAndReceiver;
    waits(world, participants(world)).find_map(|(node, wait)| match wait {
        Wait::Quorum { what, epoch, have, need } if needs_quorum && have.len() < need => {
            let awaits = Observation::AwaitsQuorum { node, what, epoch, have: have.len(), need };
            Some(Diagnosis::pending(Cause::SilentQuorum, world.members().difference(have)).with(awaits))
        }
        Wait::Node { what, node: from } => {
            let awaits = Observation::AwaitsNode { node, what, from };
            Some(Diagnosis::pending(Cause::SilentNode, NodeSet::of(from)).with(awaits))
        }
        _ => None,
    })
}

/// Returns the running members and leaders. Any other node is outside the cluster, and may wait for ever without
/// blocking progress.
fn participants(world: &World) -> NodeSet {
    let participates = |node: &NodeId| world.members().contains(*node) || world.leadership(*node).is_some();
    world.running().iter().filter(participates).collect()
}
