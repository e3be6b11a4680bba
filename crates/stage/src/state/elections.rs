//! The elections that are about to begin.

use consensus_engine::protocol::{NodeId, NodeRole, Problem, TimerPurpose};
use consensus_engine::scenario::Model;
use consensus_engine::simulation::World;

/// Returns the nodes without a leader that will start an election, and the time until they do, µs.
pub fn elections(world: &World, shown: u64) -> Vec<(NodeId, u64)> {
    timeouts(world, shown, |role| role == NodeRole::Follower)
}

/// Does the same as [`elections`], for all nodes with a role that `counts`.
pub(crate) fn timeouts(world: &World, shown: u64, counts: fn(NodeRole) -> bool) -> Vec<(NodeId, u64)> {
    let scenario = world.scenario();
    if scenario.network.model == Model::Asynchronous || scenario.protocol.problem != Problem::Replication {
        return Vec::new();
    }
    let role = |node| world.cluster().role(node);
    let without_leader = |node: &NodeId| {
        let reaches = |leader: NodeId| {
            let leads = matches!(role(leader), Some(NodeRole::Leader | NodeRole::ProspectiveLeader));
            leads && !world.network().blocked(leader, *node)
        };
        role(*node).is_some_and(counts) && !world.up().iter().any(reaches)
    };
    let left = |node: NodeId| {
        let elects = |timer: u8| world.cluster().timer_purpose(node, timer) == TimerPurpose::Election;
        let (.., at) = world.timers(node).find(|(timer, ..)| elects(*timer))?;
        Some((node, at.saturating_sub(shown)))
    };
    world.up().iter().filter(without_leader).filter_map(left).collect()
}
