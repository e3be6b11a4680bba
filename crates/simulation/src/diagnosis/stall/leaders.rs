//! Finds out why a replicated log has no working leader although a quorum of nodes is connected.
//!
//! A *participant* is a member that is running and not recovering. It is *available* if it reaches a quorum of
//! participants. An *epoch* is a term, ballot or view.

use crate::account::Rule;
use crate::diagnosis::{Cause, Diagnosis};
use crate::simulation::World;
use crate::sorting::CompactSort;
use consensus_protocols::protocol::known_settings::PRE_VOTE;
use consensus_protocols::protocol::{LeaderModel, NodeId, NodeSet, Problem};
use std::cmp::Reverse;

/// Returns the participants that reach a quorum of participants.
pub(super) fn available(world: &World) -> NodeSet {
    let participants = world.voters();
    let quorum = world.quorum();
    participants.iter().filter(|node| world.network().neighbors(*node, participants).len() >= quorum).collect()
}

/// Returns the available nodes if the protocol replicates a log, some nodes are available, and none of them leads.
fn available_without_leader(world: &World) -> Option<NodeSet> {
    if world.scenario().protocol.problem != Problem::Replication {
        return None;
    }
    let available = available(world);
    let has_leader = available.iter().any(|node| world.leadership(node).is_some());
    (!available.is_empty() && !has_leader).then_some(available)
}

/// Finds the views that must time out, because their primaries are not available.
///
/// Primaries take turns in the order of their ids. If n0 led view 0, and n0 and n1 are down, then view 1 must time out
/// before n2 takes over in view 2.
pub(crate) fn unavailable_primaries(world: &World) -> Option<Diagnosis> {
    if world.scenario().protocol.model().leadership != LeaderModel::Rotating {
        return None;
    }
    let available = available_without_leader(world)?;
    let node_count = world.scenario().nodes;
    let primary = |view: u64| NodeId((view % u64::from(node_count)) as u8);
    let is_skipped = |view: &u64| !available.contains(primary(*view));

    let recent_leaderships = world.leaderships().iter().rev().take(node_count.into());
    let last_led_view = recent_leaderships.map(|leadership| leadership.epoch).max()?;
    let next_view = view_of_quorum(world)?.max(last_led_view + 1);
    // Find the consecutive views around `next_view` whose primaries are all unavailable.
    let first_view = (last_led_view + 1..=next_view).rev().take_while(is_skipped).last()?;
    let successor_view = (next_view..).find(|view| !is_skipped(view))?;
    let skipped = (first_view..successor_view).map(primary).collect();
    let rule = Rule::NextPrimary { skipped, node: primary(successor_view), view: successor_view };
    Some(Diagnosis::pending(Cause::UnavailablePrimary, skipped).with(rule))
}

/// Returns the highest view that a quorum has reached. A single replica can be further ahead.
fn view_of_quorum(world: &World) -> Option<u64> {
    let summaries = world.voters().iter().filter_map(|node| world.cluster().summary(node));
    let mut views: Vec<u64> = summaries.map(|summary| summary.epoch).collect();
    views.compact_sort_by_key(|view| Reverse(*view));
    views.get(world.quorum() - 1).copied()
}

/// Finds a leader without a quorum whose heartbeats keep the other nodes from replacing it.
///
/// For example, the leader n0 can send but not receive. It commits nothing, but its followers never time out, and the
/// remaining nodes are too few to elect another leader.
pub(crate) fn old_leader(world: &World) -> Option<Diagnosis> {
    // In an all-to-all protocol, backups time out on pending commands, so heartbeats do not prevent a view change.
    if world.network().is_fully_connected() || world.scenario().protocol.model().all_to_all {
        return None;
    }
    // Stop unless a connected quorum lacks a leader.
    available_without_leader(world)?;

    let participants = world.voters();
    let (_, leader) = crate::diagnosis::newest_leader(world)?;
    let followers: NodeSet = participants.without(leader).iter().filter(|node| follows(world, *node, leader)).collect();
    let others = participants.without(leader).difference(followers);
    if followers.is_empty() || world.largest_neighborhood(others).len() >= world.quorum() {
        return None;
    }

    let network = world.network();
    let reaches_a_follower = |node: &NodeId| followers.iter().any(|follower| !network.blocked(*node, follower));
    let rejected: NodeSet = others.iter().filter(reaches_a_follower).collect();
    // Without pre-vote, a candidate's higher epoch makes the followers abandon the leader. A deliberately broken
    // variant of the protocol may skip the pre-vote.
    let has_pre_vote = world.flag(PRE_VOTE) == Some(true) && world.scenario().variant == "correct";
    let diagnosis = Diagnosis::pending(Cause::OldLeader, followers.union(NodeSet::of(leader)));
    (rejected.is_empty() || has_pre_vote).then(|| diagnosis.with(Rule::OldLeader { leader, followers }))
}

/// Returns whether `node` accepts `leader` and receives its heartbeats on time. Slowed ones can miss the timeout.
fn follows(world: &World, node: NodeId, leader: NodeId) -> bool {
    let network = world.network();
    let known_leader = world.cluster().summary(node).and_then(|summary| summary.leader);
    known_leader == Some(leader) && !network.blocked(leader, node) && network.slowness(leader, node) == 0
}

/// Detects that no available node can win an election, because each needs the vote of a node with a more up-to-date log
/// (Ongaro and Ousterhout 2014, §5.4.1).
pub(crate) fn outdated_candidates(world: &World) -> Option<Diagnosis> {
    if !world.scenario().protocol.model().restricts_elections {
        return None;
    }
    let candidates = available_without_leader(world)?;
    let participants = world.voters();
    let mut voters = NodeSet::default();
    for candidate in candidates.iter() {
        let candidate_last = last_entry_id(world, candidate)?;
        let reached = world.network().neighbors(candidate, participants);
        let newer: NodeSet = reached.iter().filter(|node| last_entry_id(world, *node) > Some(candidate_last)).collect();
        if reached.len() - newer.len() >= world.quorum() {
            return None;
        }
        voters = voters.union(newer);
    }
    let rule = Rule::OutdatedLog { candidates, voters: voters.difference(candidates) };
    Some(Diagnosis::pending(Cause::OutdatedLog, candidates).with(rule))
}

/// Returns the epoch and the index of a node's last entry, or `None` if that entry is compacted.
fn last_entry_id(world: &World, node: NodeId) -> Option<(u64, u64)> {
    let last_index = world.cluster().summary(node)?.last;
    let epoch = if last_index == 0 { 0 } else { world.cluster().log_entry(node, last_index)?.epoch };
    Some((epoch, last_index))
}
