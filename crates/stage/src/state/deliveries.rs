//! What a node has at one position of its log.

use consensus_engine::internal::trace::TraceEvent;
use consensus_engine::protocol::{Command, NodeId};
use consensus_engine::simulation::{Delivery, MilestoneKind, World};

/// Returns whether a delivery of an event is the first one at its position.
pub fn is_first(event: &TraceEvent, delivery: &Delivery) -> bool {
    event.milestones.contains(&MilestoneKind::Delivered { position: delivery.position })
}

/// Returns the command that a node has at a position of its log, or has delivered there.
pub(crate) fn command_at(world: &World, node: NodeId, position: u64) -> Option<Command> {
    let row = world.cluster().log_entry(node, position).map(|row| row.command);
    row.or_else(|| delivery(world, node, position).map(|delivery| delivery.command))
}

/// Returns what a node has delivered at a position.
pub fn delivery(world: &World, node: NodeId, position: u64) -> Option<Delivery> {
    let list = &world.application(node).delivered;
    // The positions have no gaps, but the list may begin after a snapshot.
    let index = usize::try_from(position.checked_sub(list.get(0)?.position)?).ok()?;
    list.get(index).filter(|delivery| delivery.position == position).copied()
}
