//! Finds the notable results of an event, which the event list puts before its description: the election of a leader,
//! or the first delivery of a log entry.

use crate::details;
use consensus_protocols::protocol::{Command, NodeId, Problem};
use consensus_simulation::simulation::{MilestoneKind, World};
use consensus_views::colour;
use consensus_views::state::deliveries::delivery;
use consensus_views::state::run;

/// A notable result of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// A node becomes the leader of a replicated log.
    Elected(NodeId),
    /// A node is the first to deliver the entry at index `position`. `command` is `None` if a restart has erased the
    /// record of that delivery.
    Delivered { node: NodeId, position: u64, command: Option<Command> },
}

impl Outcome {
    /// Returns what event `number` of `world` has achieved.
    pub fn of(world: &World, number: u32) -> Vec<Outcome> {
        let milestones = &world.trace().milestones;
        let from_event = milestones.from(milestones.partition_point(|milestone| milestone.event < number));
        let is_log = run::is_log(world);
        let outcomes =
            from_event.take_while(|milestone| milestone.event == number).filter_map(|milestone| match milestone.kind {
                MilestoneKind::Elected { .. } if is_log => Some(Outcome::Elected(milestone.node)),
                MilestoneKind::Delivered { position } => {
                    let command = delivered_command(world, milestone.node, position, number);
                    Some(Outcome::Delivered { node: milestone.node, position, command })
                }
                _ => None,
            });
        outcomes.collect()
    }

    /// Returns the prefix for the event's description, such as "n2 is elected: ". It is empty for a no-op.
    pub fn words(self, world: &World) -> String {
        let protocol = world.scenario().protocol;
        let (node, position, name) = match self {
            Outcome::Elected(node) => return details::words::elects(node),
            Outcome::Delivered { command: Some(command), .. } if command.is_noop() => return String::new(),
            Outcome::Delivered { node, position, command } => {
                (node, position, command.map(|command| colour::name(command, world.values())))
            }
        };
        match protocol.problem {
            Problem::Replication => {
                details::words::confirms(&name.unwrap_or_else(|| format!("{} {position}", protocol.position_word)))
            }
            Problem::Consensus => format!("{node} decides {}: ", name.as_deref().unwrap_or("a value")),
            Problem::Broadcast => format!("{node} delivers {}: ", name.as_deref().unwrap_or("a message")),
        }
    }
}

/// Returns the command that `node` delivered at `position` in `event`, if it can still be determined.
fn delivered_command(world: &World, node: NodeId, position: u64, event: u32) -> Option<Command> {
    if let Some(recorded) = delivery(world, node, position).filter(|recorded| recorded.event == event) {
        return Some(recorded.command);
    }
    // In a log without violations, all nodes deliver the same command at each index, so any node's record will do.
    if !run::is_log(world) || world.monitor().violated().is_some() {
        return None;
    }
    run::nodes(world).find_map(|other| delivery(world, other, position)).map(|recorded| recorded.command)
}
