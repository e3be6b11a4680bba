//! Looks up what a node has stored or delivered at a log index (`position`). To *deliver* a command is to hand it to
//! the node's state machine.

use consensus_protocols::protocol::{Command, NodeId};
use consensus_simulation::simulation::{Delivery, MilestoneKind, World};
use consensus_simulation::trace::TraceEvent;

/// Returns whether `delivery`, which happened in `event`, is the first by any node at its log index.
pub fn is_first(event: &TraceEvent, delivery: &Delivery) -> bool {
    event.milestones.contains(&MilestoneKind::Delivered { position: delivery.position })
}

/// Returns the command that a node has at a position of its log, or has delivered there.
pub fn command_at(world: &World, node: NodeId, position: u64) -> Option<Command> {
    let stored = world.cluster().log_entry(node, position).map(|stored| stored.command);
    stored.or_else(|| delivery(world, node, position).map(|delivery| delivery.command))
}

/// Returns what a node has delivered at a position.
pub fn delivery(world: &World, node: NodeId, position: u64) -> Option<Delivery> {
    let deliveries = &world.application(node).delivered;
    // The positions have no gaps, but the list may begin after a snapshot.
    let offset = usize::try_from(position.checked_sub(deliveries.get(0)?.position)?).ok()?;
    deliveries.get(offset).filter(|delivery| delivery.position == position).copied()
}
