//! Finds the nodes that have lost their leader, and the time left on their election timers.

use consensus_engine::protocol::{NodeId, NodeRole, Problem, TimerPurpose};
use consensus_engine::scenario::Model;
use consensus_engine::simulation::World;

/// Returns the followers that no leader can reach, each with the time from the displayed time `shown` until its
/// election timeout. Times are in µs.
pub fn elections(world: &World, shown: u64) -> Vec<(NodeId, u64)> {
    timeouts(world, shown, |role| role == NodeRole::Follower)
}

/// Works like [`elections`], but for all nodes whose role passes `includes_role`.
///
/// The result is empty in the asynchronous model, and for protocols that are not replicated logs.
pub(crate) fn timeouts(world: &World, shown: u64, includes_role: fn(NodeRole) -> bool) -> Vec<(NodeId, u64)> {
    let scenario = world.scenario();
    if scenario.network.model == Model::Asynchronous || scenario.protocol.problem != Problem::Replication {
        return Vec::new();
    }
    let role = |node| world.cluster().role(node);
    let has_no_leader = |node: &NodeId| {
        let is_live_leader = |leader: NodeId| {
            let leads = matches!(role(leader), Some(NodeRole::Leader | NodeRole::ProspectiveLeader));
            leads && !world.network().blocked(leader, *node)
        };
        role(*node).is_some_and(includes_role) && !world.up().iter().any(is_live_leader)
    };
    let time_left = |node: NodeId| {
        let is_election_timer = |timer: u8| world.cluster().timer_purpose(node, timer) == TimerPurpose::Election;
        let (.., deadline) = world.timers(node).find(|(timer, ..)| is_election_timer(*timer))?;
        Some((node, deadline.saturating_sub(shown)))
    };
    world.up().iter().filter(has_no_leader).filter_map(time_left).collect()
}
