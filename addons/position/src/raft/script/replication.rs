//! Scripts the log replication of one term in a simulated Raft run. Followers can need different numbers of entries, so
//! each is partitioned from the leader as soon as it has enough.

use super::simulation::Simulation;
use crate::error::ScriptError;
use crate::player::{MessageFilter, node_id};
use crate::raft::history::{Leadership, Log};
use consensus_protocols::protocol::NodeSet;
use consensus_simulation::scenario::Count;
use std::collections::BTreeSet;

/// The maximum number of heartbeats that a leader needs to resend lost entries.
const MAX_HEARTBEATS: usize = 3;

/// Returns whether some follower must receive only part of the log with which its leader was elected. The run must then
/// send one entry per AppendEntries, because a batch would carry them all.
pub(crate) fn needs_single_entry_batches(mut logs: Vec<Log>, terms: &[Leadership]) -> bool {
    terms.iter().any(|term| {
        let is_partial = term.copies.iter().any(|&(_, length)| length < logs[term.leader].len());
        term.apply(&mut logs);
        is_partial
    })
}

/// Returns the leader of a term, and the followers that get at least `length` of its entries.
pub(super) fn holders(term: &Leadership, length: usize) -> NodeSet {
    let followers = term.copies.iter().filter(|&&(_, copied)| copied >= length).map(|&(follower, _)| follower);
    followers.chain([term.leader]).map(node_id).collect()
}

/// Appends and replicates the entries of `term`. Afterwards no message is in flight.
pub(super) fn play(simulation: &mut Simulation, term: &Leadership) -> Result<(), ScriptError> {
    let leader = term.leader;
    let initial_len = simulation.log(term.leader).len();
    for &(follower, length) in term.copies.iter().filter(|&&(_, length)| length < initial_len) {
        replicate_prefix(simulation, leader, follower, length)?;
    }
    let lengths: BTreeSet<usize> = term.copies.iter().map(|&(_, length)| length).collect();
    for &length in lengths.range(initial_len..) {
        replicate(simulation, leader, holders(term, length), length)?;
    }
    let length = initial_len + term.appended;
    // The remaining entries must reach no follower. Isolate the leader, unless a step that drops messages is needed
    // anyway.
    if simulation.log(leader).len() < length && simulation.player.in_flight(MessageFilter::default()) == 0 {
        simulation.player.connect(leader, NodeSet::of(node_id(leader)))?;
    }
    simulation.append_until(leader, length)?;
    simulation.player.drop(MessageFilter::default(), Count::All)
}

/// Lets the leader append entries up to `length`, and copies its log to a group.
fn replicate(simulation: &mut Simulation, leader: usize, group: NodeSet, length: usize) -> Result<(), ScriptError> {
    let is_done =
        |simulation: &Simulation| group.iter().all(|node| match_index(simulation, leader, node.index()) >= length);
    if is_done(simulation) {
        return Ok(());
    }
    simulation.player.connect(leader, group)?;
    simulation.append_until(leader, length)?;
    simulation.player.settle()?;
    for _ in 0..MAX_HEARTBEATS {
        if is_done(simulation) {
            break;
        }
        simulation.player.fire(leader, "Heartbeat")?;
        simulation.player.settle()?;
    }
    Ok(())
}

/// Delivers the messages between the leader and a follower until the follower has `length` entries of the leader.
fn replicate_prefix(
    simulation: &mut Simulation,
    leader: usize,
    follower: usize,
    length: usize,
) -> Result<(), ScriptError> {
    let requests = MessageFilter::between(leader, follower);
    let replies = MessageFilter::between(follower, leader);
    let mut heartbeats = 0..MAX_HEARTBEATS;
    loop {
        let missing = length.saturating_sub(match_index(simulation, leader, follower));
        let player = &mut simulation.player;
        if missing == 0 {
            return Ok(());
        } else if player.in_flight(requests) > 0 {
            // Each request brings at most one entry.
            player.deliver(requests, Count::Number(missing.min(player.in_flight(requests)) as u32))?;
        } else if player.in_flight(replies) > 0 {
            player.deliver(replies, Count::All)?;
        } else if heartbeats.next().is_some() {
            player.heal()?;
            player.fire(leader, "Heartbeat")?;
        } else {
            return Err(ScriptError::ReplicationFailed { leader: node_id(leader), follower: node_id(follower) });
        }
    }
}

/// Returns the number of the leader's entries that a node has.
fn match_index(simulation: &Simulation, leader: usize, node: usize) -> usize {
    crate::raft::history::common_prefix_len(&simulation.log(leader), &simulation.log(node))
}
