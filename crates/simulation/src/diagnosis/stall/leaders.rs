//! Stalls of a log in which a quorum is connected, but gets no leader.

use super::root_cause::{RootCause, UnavailablePrimaries};
use crate::simulation::World;
use consensus_protocols::protocol::known_settings::PRE_VOTE;
use consensus_protocols::protocol::{LeaderModel, NodeId, NodeSet, Problem};
use std::cmp::Reverse;

/// Returns the members that run and have recovered.
pub(super) fn participants(world: &World) -> NodeSet {
    world.running().intersection(world.members()).intersection(world.recovered())
}

/// Returns the participants that reach a quorum of participants.
pub(super) fn available(world: &World) -> NodeSet {
    let (participants, quorum) = (participants(world), world.quorum());
    participants.iter().filter(|node| world.network().neighbors(*node, participants).len() >= quorum).collect()
}

/// Returns the available nodes of a log, if there are some and none of them leads.
fn available_without_leader(world: &World) -> Option<NodeSet> {
    if world.scenario().protocol.problem != Problem::Replication {
        return None;
    }
    let available = available(world);
    let has_leader = available.iter().any(|node| world.leadership(node).is_some());
    (!available.is_empty() && !has_leader).then_some(available)
}

/// Finds the views that must time out, because their primaries are not available.
pub fn unavailable_primaries(world: &World) -> Option<RootCause> {
    if world.scenario().protocol.model().leadership != LeaderModel::Rotating {
        return None;
    }
    let available = available_without_leader(world)?;
    let nodes = world.scenario().nodes;
    let primary = |view: u64| NodeId((view % u64::from(nodes)) as u8);
    let is_skipped = |view: &u64| !available.contains(primary(*view));
    let last_led = world.leaderships().iter().rev().take(nodes.into()).map(|leadership| leadership.epoch).max()?;
    let next_view = view_of_quorum(world)?.max(last_led + 1);
    let first_view = (last_led + 1..=next_view).rev().take_while(is_skipped).last()?;
    let successor_view = (next_view..).find(|view| !is_skipped(view))?;
    let primaries = (first_view..successor_view).map(primary).collect();
    let skipped = UnavailablePrimaries { first_view, primaries, successor: primary(successor_view) };
    Some(RootCause::UnavailablePrimaries(skipped))
}

/// Returns the highest view that a quorum has reached. A single replica can be further ahead.
fn view_of_quorum(world: &World) -> Option<u64> {
    let summaries = participants(world).iter().filter_map(|node| world.cluster().summary(node));
    let mut views: Vec<u64> = summaries.map(|summary| summary.epoch).collect();
    views.sort_by_key(|view| Reverse(*view));
    views.get(world.quorum() - 1).copied()
}

/// Finds a leader without a quorum whose heartbeats keep the other nodes from replacing it.
pub fn old_leader(world: &World) -> Option<RootCause> {
    // Where all send to all, the backups watch the commands, so heartbeats do not keep a primary in office.
    if world.network().whole() || world.scenario().protocol.model().all_to_all {
        return None;
    }
    available_without_leader(world)?;
    let (network, participants) = (world.network(), participants(world));
    let (_, leader) = crate::diagnosis::newest_leader(world)?;
    let follows = |node: &NodeId| {
        let known_leader = world.cluster().summary(*node).and_then(|summary| summary.leader);
        // Heartbeats that are slowed down can miss the timeout.
        known_leader == Some(leader) && !network.blocked(leader, *node) && network.slowness(leader, *node) == 0
    };
    let followers: NodeSet = participants.without(leader).iter().filter(follows).collect();
    let others = participants.without(leader).difference(followers);
    if followers.is_empty() || world.largest_neighborhood(others).len() >= world.quorum() {
        return None;
    }
    let reaches_a_follower = |node: &NodeId| followers.iter().any(|follower| !network.blocked(*node, follower));
    let rejected: NodeSet = others.iter().filter(reaches_a_follower).collect();
    // Without a pre-vote, a candidate takes the followers into its epoch. A broken variant may skip the pre-vote.
    let has_pre_vote = world.flag(PRE_VOTE) == Some(true) && world.scenario().variant == "correct";
    (rejected.is_empty() || has_pre_vote).then_some(RootCause::OldLeader { leader, followers, rejected })
}

/// Finds that every available node lacks the votes of nodes with newer logs (Ongaro and Ousterhout 2014, §5.4.1).
pub fn outdated_candidates(world: &World) -> Option<RootCause> {
    if !world.scenario().protocol.model().commits_own_epoch {
        return None;
    }
    let candidates = available_without_leader(world)?;
    let participants = participants(world);
    let mut voters = NodeSet::default();
    for candidate in candidates.iter() {
        let own_end = log_end(world, candidate)?;
        let reached = world.network().neighbors(candidate, participants);
        let newer: NodeSet = reached.iter().filter(|node| log_end(world, *node) > Some(own_end)).collect();
        if reached.len() - newer.len() >= world.quorum() {
            return None;
        }
        voters = voters.union(newer);
    }
    Some(RootCause::OutdatedCandidates { candidates, voters: voters.difference(candidates) })
}

/// Returns the epoch and the index of a node's last entry, or `None` if that entry is compacted.
fn log_end(world: &World, node: NodeId) -> Option<(u64, u64)> {
    let last = world.cluster().summary(node)?.last;
    let epoch = if last == 0 { 0 } else { world.cluster().log_entry(node, last)?.epoch };
    Some((epoch, last))
}
