//! Answers that nodes wait for, as the protocol reports them: votes, a quorum, or one node.

use super::{Cause, Diagnosis, names};
use crate::protocol::{LivenessCondition, NodeId, NodeSet, Wait, majority};
use crate::scenario::Verb;
use crate::simulation::World;

/// Finds candidates of one epoch with split votes: none of them can win any more.
pub fn split_votes(world: &World) -> Option<Diagnosis> {
    let n = world.members().len();
    let mut ballots: Vec<(NodeId, u64, NodeSet)> = Vec::new();
    for node in participants(world).iter() {
        for wait in world.cluster().waits(node) {
            if let Wait::Quorum { what: "votes", epoch, have, .. } = wait {
                ballots.push((node, epoch, have));
            }
        }
    }
    let epoch = ballots.iter().map(|ballot| ballot.1).max()?;
    ballots.retain(|ballot| ballot.1 == epoch);
    let all = ballots.iter().fold(0, |all, ballot| all | ballot.2.0);
    let left = n - NodeSet(all & world.members().0).len();
    if ballots.len() < 2 || ballots.iter().any(|ballot| ballot.2.len() + left >= majority(n)) {
        return None;
    }
    let votes: Vec<String> =
        ballots.iter().map(|(node, _, have)| format!("{node} has the votes of {}", names(*have))).collect();
    let word = world.scenario().protocol.epoch_word();
    let why = format!(
        "Votes are split in {word} {epoch}: {}; {} of {n} are needed, and no node votes twice.",
        votes.join(", "),
        majority(n)
    );
    // Without the candidate that has the fewest votes another one can win.
    let change = ballots.iter().min_by_key(|ballot| ballot.2.len()).and_then(|ballot| super::pause(world, ballot.0));
    let nodes = ballots.iter().map(|ballot| ballot.0).collect();
    Some(Diagnosis { change: change.into_iter().collect(), ..Diagnosis::pending(Cause::SplitVotes, why, nodes) })
}

/// Finds an answer that a node has waited for, and the nodes that have not sent it.
pub fn find(world: &World) -> Option<Diagnosis> {
    let waits = participants(world).iter().flat_map(|node| {
        let waits = world.cluster().waits(node);
        waits.into_iter().map(move |wait| (node, wait))
    });
    for (node, wait) in waits {
        match wait {
            Wait::Quorum { what, epoch, have, need }
                if have.len() < need
                    && world.scenario().protocol.liveness_condition != LivenessCondition::SenderAndReceiver =>
            {
                return Some(quorum(world, node, what, (epoch, have, need)));
            }
            Wait::Node { what, node: other } => {
                let missing = NodeSet::from_iter([other]);
                let why = format!("{node} waits for {what} from {other}{}.", reasons(world, node, missing));
                let change = help(world, node, missing, 1);
                return Some(Diagnosis { change, ..Diagnosis::pending(Cause::SilentNode, why, missing) });
            }
            _ => {}
        }
    }
    None
}

/// Returns the running nodes on which progress depends. A removed node that does not lead can wait for ever.
fn participants(world: &World) -> NodeSet {
    let takes_part = |node: &NodeId| world.members().contains(*node) || world.leadership(*node).is_some();
    super::standing(world).iter().filter(takes_part).collect()
}

fn quorum(world: &World, node: NodeId, what: &str, (epoch, have, need): (u64, NodeSet, usize)) -> Diagnosis {
    let missing: NodeSet = world.members().iter().filter(|other| !have.contains(*other)).collect();
    let word = world.scenario().protocol.epoch_word();
    let why = format!(
        "{node} waits for {what} of {word} {epoch}: it has {} of {need}{}.",
        have.len(),
        reasons(world, node, missing)
    );
    let change = help(world, node, missing, need - have.len());
    Diagnosis { change, ..Diagnosis::pending(Cause::SilentQuorum, why, missing) }
}

/// The reasons why `missing` do not answer `node`: "; n1 is down, n2 cannot be reached".
fn reasons(world: &World, node: NodeId, missing: NodeSet) -> String {
    let network = world.network();
    // A slow node delays even its messages to itself.
    let is_slow = |node: NodeId| network.slowness(node, node) > 0;
    let mut reasons = if is_slow(node) { format!("; {node} itself is slow") } else { String::new() };
    for other in missing.iter().filter(|other| *other != node) {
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
        let verb = if world.paused(other) {
            Verb::Resume { node: other }
        } else if !world.up().contains(other) {
            Verb::Restart { node: other, disk_lost: false }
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
