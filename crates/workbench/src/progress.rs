//! Liveness checks for a student's program: computes the deadline for progress, and explains a missed deadline.

use crate::cluster::Nodes;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::properties::{Name, Status};
use consensus_simulation::simulation::World;

/// The base deadline covers this many commands.
const BASE_COMMANDS: u64 = 3;
/// Each further command extends the deadline by this much, because a program may process commands one at a time.
const EXTRA_MS_PER_COMMAND: u64 = 500;

/// Returns the time after the last fault of a random run within which progress is required.
pub fn deadline_ms(world: &World) -> u64 {
    // Retried requests can add log entries, so a log can be longer than the clients' history.
    let members = Nodes::of(world).into_iter().flat_map(|nodes| &nodes.members);
    let longest_log = members.filter_map(|member| Some(member.last_state()?.view.log.len())).max().unwrap_or(0);
    let commands = world.clients().history().len().max(longest_log) as u64;
    let (base_deadline_ms, _) = world.scenario().protocol.liveness_bound;
    base_deadline_ms + EXTRA_MS_PER_COMMAND * commands.saturating_sub(BASE_COMMANDS)
}

/// Returns the name of the first violated liveness property, and an explanation without a full stop.
pub fn missing_progress(world: &World) -> Option<(&'static str, String)> {
    let (name, why) = world.required_properties().into_iter().find_map(|property| match property.status {
        Status::Violated { why, .. } if property.liveness => Some((property.name, why)),
        _ => None,
    })?;
    // Termination is required only if a running node has received a proposal since it started. Nodes need not persist
    // proposals, and a client that has its answer does not retry.
    let has_proposal = Nodes::of(world).is_none_or(|nodes| nodes.members.iter().any(|member| member.has_request));
    if name == Name::Termination.text() && !has_proposal {
        return None;
    }
    let why = why.trim_end_matches('.');
    let sentence = match describe_stuck_leader(world) {
        Some(cause) => {
            format!("Entries are never committed: {cause}. So the progress that {name} demands is missing: {why}")
        }
        None => format!("{name} is violated: {why}"),
    };
    Some((name, sentence))
}

/// Detects and describes a common cause of a stall: the leader has led for at least half of the deadline, and all its
/// uncommitted entries are from earlier epochs.
fn describe_stuck_leader(world: &World) -> Option<String> {
    let nodes = Nodes::of(world)?;
    let protocol = world.scenario().protocol;
    let leaders = NodeId::all(nodes.members.len()).filter_map(|node| world.leadership(node));
    let leader = leaders.max_by_key(|leadership| leadership.epoch)?;
    let view = &nodes.members[leader.node.index()].state.as_ref()?.view;
    let uncommitted = &view.log[view.committed..];
    let led_ms = (world.now() - leader.from) / 1000;
    let are_old = !uncommitted.is_empty() && uncommitted.iter().all(|entry| entry.epoch < leader.epoch);
    let (base_deadline_ms, _) = protocol.liveness_bound;
    if !are_old || led_ms < base_deadline_ms / 2 {
        return None;
    }
    let word = protocol.epoch_word();
    Some(format!(
        "{} has led {word} {} for {led_ms} ms, but has committed nothing from position {} on, where its log has \
         only entries of earlier {word}s",
        leader.node,
        leader.epoch,
        view.committed + 1
    ))
}
