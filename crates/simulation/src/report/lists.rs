//! Builds the lists in a run's report that grow with the run. Each function returns at most `max_len` elements.

use super::{EntryReport, FaultReport, LeaderReport, MessageReport, final_state};
use crate::scenario::{Names, interventions_to_json};
use crate::simulation::World;
use consensus_protocols::protocol::NodeId;
use serde_json::Value;

/// Returns the user's most recent actions, in the format of a recording.
pub(super) fn interventions(world: &World, max_len: usize) -> Value {
    let all = world.interventions();
    interventions_to_json(&all[all.len().saturating_sub(max_len)..], &Names::of(world.scenario().protocol))
}

/// Returns the most recent faults.
pub(super) fn faults(world: &World, max_len: usize) -> impl Iterator<Item = FaultReport> {
    let events = final_state::fault_events(world);
    let skipped = events.len().saturating_sub(max_len);
    events.into_iter().skip(skipped).map(|event| final_state::fault(world, event as u32))
}

/// Returns the most recent intervals in which a node was leader.
pub(super) fn leaders(world: &World, max_len: usize) -> impl Iterator<Item = LeaderReport> {
    let all = world.leaderships();
    (all.len().saturating_sub(max_len)..all.len()).map(|index| &all[index]).map(|leadership| LeaderReport {
        node: leadership.node.0,
        epoch: leadership.epoch,
        from_ms: leadership.from / 1000,
        to_ms: leadership.to.map(|to| to / 1000),
    })
}

/// Returns the oldest messages in flight between nodes.
pub(super) fn in_flight(world: &World, max_len: usize) -> impl Iterator<Item = MessageReport> {
    let kinds = world.scenario().protocol.message_kinds();
    world.oldest_first(|message| message.from != message.to).take(max_len).map(|(_, message)| MessageReport {
        id: message.id,
        kind: kinds[usize::from(message.kind)].name,
        from: message.from.0,
        to: message.to.0,
        sent_ms: message.sent_at / 1000,
        arrives_ms: (!message.held).then_some(message.arrives_at / 1000),
    })
}

/// Returns the last values that the state machine of `node` has applied.
pub(super) fn delivered(world: &World, node: NodeId, max_len: usize) -> impl Iterator<Item = String> {
    let application = world.application(node);
    let skipped = application.values().count().saturating_sub(max_len);
    application.values().skip(skipped).map(|value| world.values().show(value))
}

/// Returns the last entries in the log of `node`. A crashed node shows none.
pub(super) fn log(world: &World, node: NodeId, max_len: usize) -> impl Iterator<Item = EntryReport> {
    world.cluster().summary(node).into_iter().flat_map(move |summary| {
        let first = summary.first.max((summary.last + 1).saturating_sub(max_len as u64));
        (first..=summary.last).filter_map(move |position| {
            let entry = world.cluster().log_entry(node, position)?;
            Some(EntryReport {
                position,
                epoch: entry.epoch,
                value: world.values().show(entry.command.value),
                committed: position <= summary.committed,
            })
        })
    })
}
