//! Diagnoses a run that has lost its quorum, and finds the fewest script actions ([`Verb`]s) that restore one.
//!
//! A node is *up* unless it has crashed, and *running* if it is also not paused. A *recovering* node has lost its log
//! in a crash, and cannot vote until it has fetched the log from other nodes.

use super::{Cause, Diagnosis, revive};
use crate::account::Rule;
use crate::scenario::Verb;
use crate::simulation::{InFlight, World};
use crate::sorting::CompactSort;
use consensus_protocols::protocol::{NodeId, NodeRole, NodeSet, Problem, Wait};

/// Diagnoses a run in which too few members are running and connected to form a quorum.
pub(super) fn find(world: &World) -> Option<Diagnosis> {
    let members = world.members();
    let quorum = world.quorum();
    let recovering: NodeSet =
        world.up().iter().filter(|node| world.cluster().recovering(*node) && !may_recover(world, *node)).collect();
    let running = world.running().intersection(members).difference(recovering);
    let connected = group_below_quorum(world, running, quorum)?.len();
    let change = restore_quorum(world, running, quorum);

    // The absent nodes are part of the cause only if they make a difference.
    let are_cuts_enough = running.len() >= quorum && group_below_quorum(world, members, quorum).is_some();
    let absent = if are_cuts_enough { NodeSet::default() } else { members.difference(world.running()) };
    let is_final = change.is_empty() && !recovering.is_empty();
    let diagnosis = Diagnosis::stuck(Cause::NoQuorum, absent.union(recovering), change);
    let diagnosis = diagnosis.with(Rule::NoQuorum { connected, quorum });
    Some(if is_final { diagnosis.with(Rule::NoRecovery) } else { diagnosis })
}

/// Diagnoses a lost quorum after nodes have restarted with empty disks and become learners, which never vote again.
pub(super) fn lost_disks(world: &World) -> Option<Diagnosis> {
    let learners = learners(world);
    if learners.is_empty() {
        return None;
    }
    let voters = world.running().intersection(world.members()).difference(learners);
    let connected = world.largest_neighborhood(voters).len();
    let quorum = world.quorum();
    (connected < quorum).then(|| {
        let diagnosis = Diagnosis::stuck(Cause::LostDisk, learners, restore_quorum(world, voters, quorum));
        diagnosis.with(Rule::NoQuorum { connected, quorum })
    })
}

/// Returns the largest group of `running` nodes that can work together, or `None` if progress is possible.
fn group_below_quorum(world: &World, running: NodeSet, quorum: usize) -> Option<NodeSet> {
    let protocol = world.scenario().protocol;
    let is_all_to_all = protocol.problem == Problem::Replication && protocol.model().all_to_all;
    if is_all_to_all && can_finish_all_to_all_rounds(world, running, quorum) {
        return None;
    }

    let group = if is_all_to_all {
        world.largest_group(running)
    } else {
        // One node that reaches a majority in both directions is enough, since it can lead.
        world.largest_neighborhood(running)
    };
    (group.len() < quorum).then_some(group)
}

/// Returns whether some node can commit in a protocol in which every node sends its votes to every other node.
fn can_finish_all_to_all_rounds(world: &World, running: NodeSet, quorum: usize) -> bool {
    if world.scenario().protocol.is_leaderless_log() {
        return !self_sufficient_subset(world, running, quorum).is_empty();
    }

    // With a leader there are only two all-to-all rounds, and voters in the first need not hear a quorum. Any node can
    // pass on the start of a view, which includes the leader's first votes, so the leader need not be heard directly.
    let possible_leaders = receivers_of_quorum(world, running, running, quorum);
    possible_leaders.iter().any(|leader| {
        let second_round_voters = receivers_of_quorum(world, running, running.without(leader), quorum - 1);
        !receivers_of_quorum(world, running, second_round_voters, quorum).is_empty()
    })
}

/// Returns the `nodes` that can receive messages from at least `quorum` of `senders`.
fn receivers_of_quorum(world: &World, nodes: NodeSet, senders: NodeSet, quorum: usize) -> NodeSet {
    let hears = |to: &NodeId| senders.iter().filter(|from| !world.network().blocked(*from, *to)).count() >= quorum;
    nodes.iter().filter(hears).collect()
}

/// Returns the largest subset of `nodes` in which each node can receive from `quorum` nodes of the subset. In an
/// all-to-all protocol, only these nodes keep making progress.
fn self_sufficient_subset(world: &World, nodes: NodeSet, quorum: usize) -> NodeSet {
    let remaining = receivers_of_quorum(world, nodes, nodes, quorum);
    if remaining == nodes { nodes } else { self_sufficient_subset(world, remaining, quorum) }
}

/// Returns whether a recovering node can still finish: with the help of replies that were sent before their senders
/// became unavailable, or because it reaches the primary that it is waiting for.
///
/// For example, n0 needs two replies and reaches only n1, but n2 replied just before it crashed. A node that reaches
/// enough healthy nodes without such replies is not counted here.
fn may_recover(world: &World, node: NodeId) -> bool {
    let healthy = world.running().intersection(world.recovered());
    let arrives = |flight: &&InFlight| flight.to == node && !world.network().blocked(flight.from, node);
    let senders: NodeSet =
        world.in_flight().map(|(_, flight)| flight).filter(arrives).map(|flight| flight.from).collect();
    let stopped_senders = senders.difference(world.running());
    let reached = world.network().neighbors(node, healthy);
    world.cluster().waits(node).iter().any(|wait| match wait {
        Wait::Quorum { have, need, .. } => {
            reached.len() < *need && have.union(stopped_senders).union(reached).len() >= *need
        }
        Wait::Node { node: primary, .. } => reached.contains(*primary) && world.leadership(*primary).is_some(),
        Wait::Gap { .. } | Wait::Slot { .. } => false,
    })
}

/// Returns the fewest actions that restore a quorum: resuming or restarting nodes, and healing the network if that
/// takes no more actions. The result is empty if too many nodes have lost their state.
fn restore_quorum(world: &World, running: NodeSet, quorum: usize) -> Vec<Verb> {
    let voters = potential_voters(world, quorum);
    let revive_quorum = |nodes: NodeSet| -> Vec<Verb> {
        cheapest_first(world, running, nodes).take(quorum).filter_map(|node| revive(world, node)).collect()
    };

    let mut plans: Vec<Vec<Verb>> = Vec::new();
    // Healing is listed first so that it wins a tie, because it reconnects every node.
    if voters.len() >= quorum {
        plans.push(std::iter::once(Verb::Heal).chain(revive_quorum(voters)).collect());
    }
    for center in voters.iter() {
        let neighbors = world.network().neighbors(center, voters).without(center);
        let group: NodeSet = cheapest_first(world, running, neighbors).take(quorum - 1).chain([center]).collect();
        // Progress is guaranteed only if all nodes of the quorum reach each other.
        let is_connected = group.iter().all(|node| world.network().neighbors(node, group) == group);
        if is_connected && group.len() >= quorum {
            plans.push(revive_quorum(group));
        }
    }

    // Among the shortest plans, choose the one with the fewest restarts.
    let restarts = |plan: &Vec<Verb>| plan.iter().filter(|verb| matches!(verb, Verb::Restart { .. })).count();
    plans.into_iter().min_by_key(|plan| (plan.len(), restarts(plan))).unwrap_or_default()
}

/// Sorts `nodes` by the effort of making them vote: `running` nodes first, then paused ones, then crashed ones.
fn cheapest_first(world: &World, running: NodeSet, nodes: NodeSet) -> impl Iterator<Item = NodeId> {
    let mut nodes: Vec<NodeId> = nodes.iter().collect();
    nodes.compact_sort_by_key(|node| (!running.contains(*node), !world.paused(*node)));
    nodes.into_iter()
}

/// Returns the members that can vote now, or as soon as they are resumed or restarted.
fn potential_voters(world: &World, quorum: usize) -> NodeSet {
    // A node that has to recover first does not help, and neither does one that never votes again.
    let healthy = world.recovered().difference(learners(world));
    let votes_after_restart = |node: NodeId| !world.up().contains(node) && !world.cluster().would_recover(node);
    let voters: NodeSet =
        world.members().iter().filter(|node| healthy.contains(*node) || votes_after_restart(*node)).collect();
    // A Byzantine node may never answer, so it counts only if there is no quorum without it.
    let honest = voters.difference(world.byzantine_config().nodes);
    if honest.len() >= quorum { honest } else { voters }
}

/// Returns the nodes that are non-voting learners because they have lost their disks.
fn learners(world: &World) -> NodeSet {
    world.wiped().iter().filter(|node| world.cluster().role(*node) == Some(NodeRole::Learner)).collect()
}
