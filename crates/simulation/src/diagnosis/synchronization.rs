//! Diagnoses Zab followers that are not synchronised with their leader. Zab relies on reliable FIFO channels and sends
//! each message only once, so a lost message can block a follower.

use super::{Cause, Diagnosis, names, waits};
use crate::scenario::Verb;
use crate::simulation::{InFlight, World};
use consensus_protocols::protocol::{NodeId, NodeSet, Wait};

/// The time after which waiting is reported, µs. Every change of leader causes a short wait.
const MIN_IDLE_US: u64 = 1_000_000;

/// Finds a leader whose synchronisation has no quorum, or a follower that waits for a commit that is not sent again.
pub(super) fn find(world: &World) -> Option<Diagnosis> {
    let is_too_early = !world.network().manual() && world.now() < world.progress_at() + MIN_IDLE_US;
    if !world.scenario().protocol.fifo_channels || is_too_early {
        return None;
    }
    let running = world.running();
    waits(world, running).find_map(|(node, wait)| match wait {
        Wait::Quorum { what: "ACK-LD", epoch, have, need } if have.len() < need => {
            Some(unacknowledged_sync(node, epoch, running.difference(have), need - have.len()))
        }
        Wait::Node { what: "COMMIT", node: leader } if running.contains(leader) => missed_commit(world, node, leader),
        _ => None,
    })
}

/// Describes a prospective leader that needs more acknowledgements (ACK-LD) from the `silent` followers.
fn unacknowledged_sync(leader: NodeId, epoch: u64, silent: NodeSet, missing_acks: usize) -> Diagnosis {
    let why = format!(
        "{leader} cannot lead epoch {epoch} yet: {missing_acks} more of {} must acknowledge its synchronisation.",
        names(silent)
    );
    // The run is not stuck: another election will follow, and its leader may succeed.
    Diagnosis::pending(Cause::Unsynchronized, why, silent)
}

/// Finds a commit that `node` lacks and that `leader` does not send again.
fn missed_commit(world: &World, node: NodeId, leader: NodeId) -> Option<Diagnosis> {
    let follower_state = world.cluster().summary(node)?;
    let leader_state = world.cluster().summary(leader)?;
    let kinds = world.scenario().protocol.message_kinds();
    let may_carry_commit = |(_, flight): (u32, &InFlight)| {
        (flight.from, flight.to) == (leader, node) && !kinds[usize::from(flight.kind)].heartbeat
    };
    if leader_state.committed <= follower_state.committed || world.in_flight().any(may_carry_commit) {
        return None;
    }
    let why = format!(
        "{node} waits for the COMMIT of {} {}, which {leader} has committed and does not send again.",
        world.scenario().protocol.position_word,
        follower_state.committed + 1
    );
    // After a restart the leader synchronises the node again.
    let change = vec![Verb::Crash { node }, Verb::Restart { node, disk_lost: false }];
    Some(Diagnosis::stuck(Cause::ForgottenCommit, why, NodeSet::from_iter([node, leader]), change))
}
