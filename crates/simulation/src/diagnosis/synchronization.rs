//! Zab: followers that are not synchronised with their leader. The protocol sends each message once and relies on its
//! channels.

use super::{Cause, Diagnosis, names, waits};
use crate::scenario::Verb;
use crate::simulation::World;
use consensus_protocols::protocol::{NodeId, NodeSet, Wait};

/// The time after which waiting is reported, µs. Every change of leader causes a short wait.
const PATIENCE_US: u64 = 1_000_000;

/// Finds a leader whose synchronisation has no quorum, or a follower that waits for a commit that is not sent again.
pub fn find(world: &World) -> Option<Diagnosis> {
    let manual = world.network().manual();
    if !world.scenario().protocol.fifo_channels || !manual && world.now() < world.progress_at() + PATIENCE_US {
        return None;
    }
    let running = world.running();
    waits(world, running).find_map(|(node, wait)| match wait {
        Wait::Quorum { what: "ACK-LD", epoch, have, need } if have.len() < need => {
            Some(unacknowledged(node, epoch, running.difference(have), need - have.len()))
        }
        Wait::Node { what: "COMMIT", node: leader } if running.contains(leader) => forgotten(world, node, leader),
        _ => None,
    })
}

fn unacknowledged(leader: NodeId, epoch: u64, silent: NodeSet, missing: usize) -> Diagnosis {
    let why = format!(
        "{leader} cannot lead epoch {epoch} yet: {missing} more of {} must acknowledge its synchronisation.",
        names(silent)
    );
    // Another election follows, and its leader can succeed.
    Diagnosis::pending(Cause::Unsynchronized, why, silent)
}

/// Finds a commit that `node` lacks and that `leader` does not send again.
fn forgotten(world: &World, node: NodeId, leader: NodeId) -> Option<Diagnosis> {
    let (ours, theirs) = (world.cluster().summary(node)?, world.cluster().summary(leader)?);
    let kinds = world.scenario().protocol.message_kinds();
    let under_way = |(_, flight): (u32, &crate::simulation::InFlight)| {
        (flight.from, flight.to) == (leader, node) && !kinds[usize::from(flight.kind)].heartbeat
    };
    if theirs.committed <= ours.committed || world.in_flight().any(under_way) {
        return None;
    }
    let why = format!(
        "{node} waits for the COMMIT of {} {}, which {leader} has committed and does not send again.",
        world.scenario().protocol.position_word,
        ours.committed + 1
    );
    // After a restart the leader synchronises the node again.
    let change = vec![Verb::Crash { node }, Verb::Restart { node, disk_lost: false }];
    Some(Diagnosis::stuck(Cause::ForgottenCommit, why, NodeSet::from_iter([node, leader]), change))
}
