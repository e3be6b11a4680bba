//! Diagnoses the stalls that only a replicated log can have.

use super::{Cause, Diagnosis, newest_leader, waits};
use crate::account::{Observation, Rule};
use crate::scenario::Verb;
use crate::simulation::{InFlight, World};
use consensus_protocols::protocol::{NodeId, NodeSet, Wait};

/// A disruptive node is reported once this many epochs have begun without a delivery.
const MIN_DISTURBED_EPOCHS: u64 = 6;
/// The time after which an unsynchronised follower is reported, µs. Every change of leader causes a short wait.
const MIN_UNSYNCHRONIZED_US: u64 = 1_000_000;

/// Finds an empty slot in the log of the leader with the highest epoch. No other node can fill it.
pub(super) fn gap(world: &World) -> Option<Diagnosis> {
    let (_, leader) = newest_leader(world)?;
    let index = world.cluster().waits(leader).iter().find_map(|wait| match wait {
        Wait::Slot { position } => Some(*position),
        _ => None,
    })?;
    Some(Diagnosis::stuck(Cause::Gap, NodeSet::of(leader), []).with(Rule::Gap { leader, index }))
}

/// Finds an entry of an older epoch, which the newest leader must not commit by counting replicas (Ongaro and
/// Ousterhout 2014, §5.4.2).
pub(super) fn older_entry(world: &World) -> Option<Diagnosis> {
    let (_, leader) = newest_leader(world)?;
    let index = world.cluster().summary(leader)?.committed + 1;
    world.cluster().holders(leader, index).filter(|quorum| !quorum.suffices)?;
    world.cluster().log_entry(leader, index)?;
    Some(Diagnosis::pending(Cause::OlderEntry, NodeSet::of(leader)).with(Rule::OlderEntry { leader, index }))
}

/// Finds nodes that can send but not receive, while one epoch after another begins and a client waits.
pub(super) fn disturbed_elections(world: &World) -> Option<Diagnosis> {
    if world.epochs_without_delivery() < MIN_DISTURBED_EPOCHS || world.clients().outstanding() == 0 {
        return None;
    }
    let running = world.running();
    let network = world.network();
    let outsiders = running.difference(world.largest_group(running));
    let only_sends_to = |node, other| network.blocked(other, node) && !network.blocked(node, other);
    let disruptors: NodeSet =
        outsiders.iter().filter(|node| running.iter().any(|other| only_sends_to(*node, other))).collect();
    (!disruptors.is_empty()).then(|| Diagnosis::pending(Cause::DisturbedElections, disruptors))
}

/// Finds a Zab leader whose synchronisation has no quorum, or a follower that waits for a commit. Zab relies on
/// reliable FIFO channels and sends each message only once, so a lost message can block a follower.
pub(super) fn unsynchronized(world: &World) -> Option<Diagnosis> {
    let is_too_early = !world.network().manual() && world.now() < world.progress_at() + MIN_UNSYNCHRONIZED_US;
    if !world.scenario().protocol.fifo_channels || is_too_early {
        return None;
    }
    let running = world.running();
    waits(world, running).find_map(|(node, wait)| match wait {
        // The run is not stuck: another election will follow, and its leader may succeed.
        Wait::Quorum { what: what @ "ACK-LD", epoch, have, need } if have.len() < need => {
            let awaits = Observation::AwaitsQuorum { node, what, epoch, have: have.len(), need };
            Some(Diagnosis::pending(Cause::Unsynchronized, running.difference(have)).with(awaits))
        }
        Wait::Node { what: "COMMIT", node: leader } if running.contains(leader) => missed_commit(world, node, leader),
        _ => None,
    })
}

/// Finds a commit that `node` lacks and that `leader` does not send again.
fn missed_commit(world: &World, node: NodeId, leader: NodeId) -> Option<Diagnosis> {
    let index = world.cluster().summary(node)?.committed + 1;
    let kinds = world.scenario().protocol.message_kinds();
    let may_carry_commit = |(_, flight): (u32, &InFlight)| {
        (flight.from, flight.to) == (leader, node) && !kinds[usize::from(flight.kind)].heartbeat
    };
    if world.cluster().summary(leader)?.committed < index || world.in_flight().any(may_carry_commit) {
        return None;
    }
    // After a restart the leader synchronises the node again.
    let change = [Verb::Crash { node }, Verb::Restart { node, disk_lost: false }];
    let diagnosis = Diagnosis::stuck(Cause::ForgottenCommit, NodeSet::from_iter([node, leader]), change);
    Some(diagnosis.with(Rule::MissedCommit { node, leader, index }))
}
