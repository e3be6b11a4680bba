//! Finds the elections that fail between two snapshots. A long run has fewer snapshots than elections, so the events
//! between them are replayed.

use super::Change;
use crate::figure::storyboard::snapshot::Snapshot;
use consensus_protocols::protocol::{NodeId, NodeRole};
use consensus_simulation::simulation::World;
use consensus_views::claims::log::Election;
use consensus_views::state::run;

/// Returns a change for each epoch that had a candidate but no leader when the next one began, with that event.
///
/// If leadership rotates and the node whose turn it was is down, the epoch is reported as skipped.
pub(super) fn failed(before: &Snapshot, after: &Snapshot) -> Vec<(u32, Change)> {
    let is_round_robin = after.election() == Some(Election::Turns);
    let last_epoch = after.newest_epoch();
    let mut world = before.world.clone();
    let mut epoch = before.newest_epoch();
    let mut failures = Vec::new();
    while epoch < last_epoch && world.events() < after.world.events() {
        let had_candidate = has_candidate(&world, epoch);
        if !world.step() {
            break;
        }
        let actor = world.trace().events.last().and_then(|event| world.cluster().summary(event.node));
        let Some(next_epoch) = actor.map(|summary| summary.epoch).filter(|next| *next > epoch) else { continue };
        let had_leader = world.leaderships().iter().any(|leadership| leadership.epoch == epoch);
        if epoch > 0 && had_candidate && !had_leader {
            let primary = NodeId((epoch % u64::from(world.scenario().nodes)) as u8);
            let is_skipped = is_round_robin && !world.up().contains(primary);
            let change = if is_skipped { Change::Skipped { epoch, primary } } else { Change::NoWinner(vec![epoch]) };
            failures.push((world.events() - 1, change));
        }
        epoch = next_epoch;
    }
    failures
}

fn has_candidate(world: &World, epoch: u64) -> bool {
    let cluster = world.cluster();
    run::running(world).iter().any(|node| {
        cluster.role(node).is_some_and(NodeRole::in_election)
            && cluster.summary(node).is_some_and(|summary| summary.epoch == epoch)
    })
}
