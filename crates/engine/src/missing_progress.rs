//! Explains why the run of a user's program has violated a liveness property.

use consensus_protocols::protocol::{NodeId, NodeSummary};
use consensus_simulation::properties::{Name, Status};
use consensus_simulation::simulation::World;

/// Returns the name of the first violated liveness property, and an explanation without a full stop.
pub fn missing_progress(world: &World) -> Option<(&'static str, String)> {
    let (name, why) = world.required_properties().into_iter().find_map(|property| match property.status {
        Status::Violated { why, .. } if property.liveness => Some((property.name, why)),
        _ => None,
    })?;
    // Termination is required only if a running node has received a proposal since it started. Nodes need not persist
    // proposals, and a client that has its answer does not retry.
    if name == Name::Termination.text() && !world.cluster().has_request() {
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
    let protocol = world.scenario().protocol;
    let leaders = NodeId::all(world.scenario().nodes.into()).filter_map(|node| world.leadership(node));
    let leader = leaders.max_by_key(|leadership| leadership.epoch)?;
    let NodeSummary { committed, last, .. } = world.cluster().summary(leader.node)?;
    let mut uncommitted = (committed + 1..=last).filter_map(|index| world.cluster().log_entry(leader.node, index));
    let led_ms = (world.now() - leader.from) / 1000;
    let are_old = committed < last && uncommitted.all(|entry| entry.epoch < leader.epoch);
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
        committed + 1
    ))
}
