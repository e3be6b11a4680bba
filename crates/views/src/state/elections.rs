//! Finds the nodes that have lost their leader, and the time left on their election timers.

use consensus_protocols::protocol::{NodeId, NodeRole, Problem, TimerPurpose};
use consensus_simulation::scenario::Model;
use consensus_simulation::simulation::World;

/// Returns the nodes that no leader can reach and whose role passes `includes_role`, each with the time from the
/// displayed time `now` until its election timeout. Times are in µs.
///
/// The result is empty in the asynchronous model, and for protocols that are not replicated logs.
pub fn timeouts(world: &World, now: u64, includes_role: fn(NodeRole) -> bool) -> Vec<(NodeId, u64)> {
    let scenario = world.scenario();
    if scenario.network.model == Model::Asynchronous || scenario.protocol.problem != Problem::Replication {
        return Vec::new();
    }

    let mut timeouts = Vec::new();
    for node in world.up().iter() {
        let is_included = world.cluster().role(node).is_some_and(includes_role);
        if is_included
            && !has_live_leader(world, node)
            && let Some((_, deadline)) = election_period(world, node)
        {
            timeouts.push((node, deadline.saturating_sub(now)));
        }
    }
    timeouts
}

/// The election timer of a follower or a candidate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ElectionTimer {
    pub node: NodeId,
    /// The duration for which it was set, µs.
    pub length_us: u64,
    pub left_us: u64,
    /// Whether no leader reaches the node, or half of the time has passed without a heartbeat.
    pub is_overdue: bool,
}

/// Returns the running election timers of a replicated log at the displayed time `now`, µs. Under manual delivery,
/// only the timers of nodes without a leader count.
pub fn election_timers(world: &World, now: u64) -> Vec<ElectionTimer> {
    if world.scenario().protocol.problem != Problem::Replication {
        return Vec::new();
    }
    let timer = |node: NodeId| {
        let role = world.cluster().role(node)?;
        if world.paused(node) || !(role == NodeRole::Follower || role.in_election()) {
            return None;
        }
        let (since, deadline) = election_period(world, node)?;
        let has_leader = has_live_leader(world, node);
        if has_leader && world.network().manual() {
            return None;
        }
        let length_us = deadline.saturating_sub(since);
        let left_us = deadline.saturating_sub(now).min(length_us);
        Some(ElectionTimer { node, length_us, left_us, is_overdue: !has_leader || 2 * left_us < length_us })
    };
    world.up().iter().filter_map(timer).collect()
}

/// Returns whether a leader is up and can reach `node`.
fn has_live_leader(world: &World, node: NodeId) -> bool {
    world.up().iter().any(|peer| {
        let leads = matches!(world.cluster().role(peer), Some(NodeRole::Leader | NodeRole::ProspectiveLeader));
        leads && !world.network().blocked(peer, node)
    })
}

/// Returns when the election timer of `node` was set, and when it fires.
fn election_period(world: &World, node: NodeId) -> Option<(u64, u64)> {
    let is_election_timer = |timer: u8| world.cluster().timer_purpose(node, timer) == TimerPurpose::Election;
    let (_, since, deadline) = world.timers(node).find(|(timer, ..)| is_election_timer(*timer))?;
    Some((since, deadline))
}
