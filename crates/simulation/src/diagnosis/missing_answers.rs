//! Diagnoses split votes and missing replies, from what each node reports that it is waiting for (a [`Wait`]).
//!
//! An *epoch* is a term, ballot or view, depending on the protocol.

use super::{Cause, Diagnosis, names, revive, waits};
use crate::scenario::Verb;
use crate::simulation::World;
use consensus_protocols::protocol::{LivenessCondition, NodeId, NodeSet, VOTES, Wait, joined};

/// The diagnosis of a node that is waiting for a reply.
pub(super) struct MissingAnswer {
    pub diagnosis: Diagnosis,
    /// Whether the diagnosis already names a fault that explains why the reply is missing.
    pub names_fault: bool,
}

struct Candidate {
    node: NodeId,
    epoch: u64,
    votes: NodeSet,
}

/// Finds a split vote: the highest contested epoch has several candidates, and none can still reach a quorum.
pub(crate) fn split_votes(world: &World) -> Option<Diagnosis> {
    let member_count = world.members().len();
    let quorum = world.quorum();
    let candidate = |(node, wait)| match wait {
        Wait::Quorum { what: VOTES, epoch, have, .. } => Some(Candidate { node, epoch, votes: have }),
        _ => None,
    };
    let mut candidates: Vec<Candidate> = waits(world, participants(world)).filter_map(candidate).collect();
    let epoch = candidates.iter().map(|candidate| candidate.epoch).max()?;
    candidates.retain(|candidate| candidate.epoch == epoch);
    let undecided = candidates.iter().fold(world.members(), |rest, candidate| rest.difference(candidate.votes));
    let can_win = |candidate: &Candidate| candidate.votes.len() + undecided.len() >= quorum;
    if candidates.len() < 2 || candidates.iter().any(can_win) {
        return None;
    }
    let votes = joined(
        candidates.iter().map(|Candidate { node, votes, .. }| format!("{node} has the votes of {}", names(*votes))),
    );
    let epoch_word = world.scenario().protocol.epoch_word();
    let why = format!(
        "Votes are split in {epoch_word} {epoch}: {votes}; {quorum} of {member_count} are needed, and no node votes \
         twice."
    );
    // Pausing the candidate with the fewest votes lets another one win.
    let weakest = candidates.iter().min_by_key(|candidate| candidate.votes.len())?;
    let change = super::pause_if_spare(world, weakest.node).into_iter().collect();
    let nodes = candidates.iter().map(|candidate| candidate.node).collect();
    Some(Diagnosis { change, ..Diagnosis::pending(Cause::SplitVotes, why, nodes) })
}

/// Finds the first node that is waiting for replies, and reports the nodes whose replies are missing.
pub(super) fn find(world: &World) -> Option<MissingAnswer> {
    let protocol = world.scenario().protocol;
    let needs_quorum = protocol.liveness_condition != LivenessCondition::SenderAndReceiver;
    for (node, wait) in waits(world, participants(world)) {
        match wait {
            Wait::Quorum { what, epoch, have, need } if needs_quorum && have.len() < need => {
                let missing = world.members().difference(have);
                let epoch_word = protocol.epoch_word();
                let count = have.len();
                let faults = describe_faults(world, node, missing);
                let why = format!("{node} waits for {what} of {epoch_word} {epoch}: it has {count} of {need}{faults}.");
                let change = remedy(world, node, missing, need - count);
                let diagnosis = Diagnosis { change, ..Diagnosis::pending(Cause::SilentQuorum, why, missing) };
                return Some(MissingAnswer { diagnosis, names_fault: !faults.is_empty() });
            }
            Wait::Node { what, node: other } => {
                let missing = NodeSet::of(other);
                let faults = describe_faults(world, node, missing);
                let why = format!("{node} waits for {what} from {other}{faults}.");
                let change = remedy(world, node, missing, 1);
                let diagnosis = Diagnosis { change, ..Diagnosis::pending(Cause::SilentNode, why, missing) };
                return Some(MissingAnswer { diagnosis, names_fault: !faults.is_empty() });
            }
            _ => {}
        }
    }
    None
}

/// Returns the running members and leaders. Any other node is outside the cluster, and may wait for ever without
/// blocking progress.
fn participants(world: &World) -> NodeSet {
    let participates = |node: &NodeId| world.members().contains(*node) || world.leadership(*node).is_some();
    world.running().iter().filter(participates).collect()
}

/// Describes the faults that keep the `missing` nodes from replying to `node`. The result is empty, or a suffix for a
/// sentence, such as "; n1 is down, n2 cannot be reached".
pub(crate) fn describe_faults(world: &World, node: NodeId, missing: NodeSet) -> String {
    let network = world.network();
    // A slow node delays even its messages to itself.
    let is_slow = |node: NodeId| network.slowness(node, node) > 0;
    let mut faults = if is_slow(node) { format!("; {node} itself is slow") } else { String::new() };
    for other in missing.without(node).iter() {
        let reason = if !world.up().contains(other) {
            "is down"
        } else if world.paused(other) {
            "is paused"
        } else if world.wiped().contains(other) {
            "has lost its disk"
        } else if network.blocked(node, other) {
            "cannot be reached"
        } else if network.blocked(other, node) {
            "cannot be heard"
        } else if is_slow(other) {
            "is slow"
        } else if !is_slow(node) && network.slowness(node, other) + network.slowness(other, node) > 0 {
            "is behind a slow link"
        } else {
            continue;
        };
        faults += if faults.is_empty() { "; " } else { ", " };
        faults += &format!("{other} {reason}");
    }
    faults
}

/// Returns the fewest script actions that let `replies_needed` of the `missing` nodes reply to `node`.
fn remedy(world: &World, node: NodeId, missing: NodeSet, replies_needed: usize) -> Vec<Verb> {
    let network = world.network();
    let mut change = Vec::new();
    for other in missing.iter() {
        let verb = if let Some(verb) = revive(world, other) {
            verb
        } else if network.blocked(node, other) || network.blocked(other, node) {
            return vec![Verb::Heal];
        } else if network.slowness(other, other) > 0 {
            Verb::Slow { node: other, by_us: 0 }
        } else {
            continue;
        };
        change.push(verb);
        if change.len() == replies_needed {
            break;
        }
    }
    change
}
