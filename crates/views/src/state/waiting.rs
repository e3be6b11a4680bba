//! Finds the client commands that are stored in a log but not yet committed.

use crate::state::node_log::NodeLog;
use crate::state::run;
use consensus_protocols::protocol::{Command, NodeSet};
use consensus_simulation::simulation::World;
use indexmap::IndexSet;

/// Returns whether the state machine of some node has applied a command, even if that node has restarted since.
pub fn is_committed(world: &World, command: Command) -> bool {
    if run::nodes(world).any(|node| world.application(node).knows(command)) {
        return true;
    }
    // A restart resets a state machine, so also check the entries that were applied once but are in none of them now.
    let applied_now = run::nodes(world).map(|node| world.application(node).position).max().unwrap_or(0);
    let ever_applied = world.max_delivered_index().min(world.last_chosen());
    (applied_now + 1..=ever_applied).filter_map(|index| world.chosen_entry(index)).any(|entry| entry.command == command)
}

/// Returns the commands of clients that these nodes have, in memory or on disk, and that no node has applied.
pub fn uncommitted(world: &World, nodes: NodeSet) -> IndexSet<Command> {
    let mut commands = IndexSet::new();
    for log in nodes.iter().filter_map(|node| NodeLog::of(world, node)) {
        let applied = world.application(log.id).position;
        commands.extend((applied + 1..=log.last).filter_map(|index| log.command(index)));
    }
    commands.retain(|command| !command.is_noop() && !is_committed(world, *command));
    commands
}
