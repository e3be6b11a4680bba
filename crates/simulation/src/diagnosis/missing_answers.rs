//! Answers that nodes wait for, as the protocol reports them: votes, a quorum, or one node.

use super::{Cause, Diagnosis, names, revive, waits};
use crate::scenario::Verb;
use crate::simulation::World;
use consensus_protocols::protocol::{LivenessCondition, NodeId, NodeSet, VOTES, Wait, joined};

/// An answer that a node waits for.
pub struct MissingAnswer {
    pub diagnosis: Diagnosis,
    /// Whether the diagnosis names a fault of the nodes that owe the answer.
    pub names_fault: bool,
}

struct Candidate {
    node: NodeId,
    epoch: u64,
    votes: NodeSet,
}

/// Finds candidates of one epoch with split votes: none of them can win any more.
pub fn split_votes(world: &World) -> Option<Diagnosis> {
    let (n, need) = (world.members().len(), world.quorum());
    let candidate = |(node, wait)| match wait {
        Wait::Quorum { what: VOTES, epoch, have, .. } => Some(Candidate { node, epoch, votes: have }),
        _ => None,
    };
    let mut candidates: Vec<Candidate> = waits(world, participants(world)).filter_map(candidate).collect();
    let epoch = candidates.iter().map(|candidate| candidate.epoch).max()?;
    candidates.retain(|candidate| candidate.epoch == epoch);
    let undecided = candidates.iter().fold(world.members(), |rest, candidate| rest.difference(candidate.votes));
    if candidates.len() < 2 || candidates.iter().any(|candidate| candidate.votes.len() + undecided.len() >= need) {
        return None;
    }
    let votes = joined(
        candidates.iter().map(|Candidate { node, votes, .. }| format!("{node} has the votes of {}", names(*votes))),
    );
    let word = world.scenario().protocol.epoch_word();
    let why = format!("Votes are split in {word} {epoch}: {votes}; {need} of {n} are needed, and no node votes twice.");
    // Without the candidate that has the fewest votes another one can win.
    let last = candidates.iter().min_by_key(|candidate| candidate.votes.len())?;
    let change = super::pause(world, last.node).into_iter().collect();
    let nodes = candidates.iter().map(|candidate| candidate.node).collect();
    Some(Diagnosis { change, ..Diagnosis::pending(Cause::SplitVotes, why, nodes) })
}

/// Finds an answer that a node has waited for, and the nodes that have not sent it.
pub fn find(world: &World) -> Option<MissingAnswer> {
    for (node, wait) in waits(world, participants(world)) {
        match wait {
            Wait::Quorum { what, epoch, have, need }
                if have.len() < need
                    && world.scenario().protocol.liveness_condition != LivenessCondition::SenderAndReceiver =>
            {
                let missing = world.members().difference(have);
                let (word, count, reasons) =
                    (world.scenario().protocol.epoch_word(), have.len(), reasons(world, node, missing));
                let why = format!("{node} waits for {what} of {word} {epoch}: it has {count} of {need}{reasons}.");
                let change = help(world, node, missing, need - count);
                let diagnosis = Diagnosis { change, ..Diagnosis::pending(Cause::SilentQuorum, why, missing) };
                return Some(MissingAnswer { diagnosis, names_fault: !reasons.is_empty() });
            }
            Wait::Node { what, node: other } => {
                let missing = NodeSet::of(other);
                let reasons = reasons(world, node, missing);
                let why = format!("{node} waits for {what} from {other}{reasons}.");
                let change = help(world, node, missing, 1);
                let diagnosis = Diagnosis { change, ..Diagnosis::pending(Cause::SilentNode, why, missing) };
                return Some(MissingAnswer { diagnosis, names_fault: !reasons.is_empty() });
            }
            _ => {}
        }
    }
    None
}

/// Returns the running nodes on which progress depends. A removed node that does not lead can wait for ever.
fn participants(world: &World) -> NodeSet {
    let takes_part = |node: &NodeId| world.members().contains(*node) || world.leadership(*node).is_some();
    world.running().iter().filter(takes_part).collect()
}

/// The reasons why `missing` do not answer `node`: "; n1 is down, n2 cannot be reached".
pub fn reasons(world: &World, node: NodeId, missing: NodeSet) -> String {
    let network = world.network();
    // A slow node delays even its messages to itself.
    let is_slow = |node: NodeId| network.slowness(node, node) > 0;
    let mut reasons = if is_slow(node) { format!("; {node} itself is slow") } else { String::new() };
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
        reasons += if reasons.is_empty() { "; " } else { ", " };
        reasons += &format!("{other} {reason}");
    }
    reasons
}

/// The fewest changes after which `more` of `missing` can answer `node`.
fn help(world: &World, node: NodeId, missing: NodeSet, more: usize) -> Vec<Verb> {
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
        if change.len() == more {
            break;
        }
    }
    change
}
