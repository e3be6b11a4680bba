//! What an event achieves: an election, or the first delivery at a position.

use crate::state::deliveries::delivery;
use crate::state::run;
use crate::{colour, details};
use consensus_engine::protocol::{Command, NodeId, Problem};
use consensus_engine::simulation::{MilestoneKind, World};

/// Something that an event achieves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// A node becomes the leader of a replicated log.
    Elected(NodeId),
    /// A node is the first to deliver at a position. The command is unknown if the node has forgotten it in a restart.
    Delivered { node: NodeId, position: u64, command: Option<Command> },
}

impl Outcome {
    /// Returns what event `number` of `world` has achieved.
    pub fn of(world: &World, number: u32) -> Vec<Outcome> {
        let milestones = &world.trace().milestones;
        let marks = milestones.from(milestones.partition_point(|mark| mark.event < number));
        let log = run::is_log(world);
        let outcomes = marks.take_while(|mark| mark.event == number).filter_map(|mark| match mark.kind {
            MilestoneKind::Elected { .. } if log => Some(Outcome::Elected(mark.node)),
            MilestoneKind::Delivered { position } => {
                let own = delivery(world, mark.node, position).filter(|delivery| delivery.event == number);
                // As long as no guarantee is violated, all deliveries at one position of a log are equal.
                let agreed = log && world.monitor().violated().is_none();
                let of_others = || run::nodes(world).find_map(|node| delivery(world, node, position));
                let command = if agreed { own.or_else(of_others) } else { own }.map(|delivery| delivery.command);
                Some(Outcome::Delivered { node: mark.node, position, command })
            }
            _ => None,
        });
        outcomes.collect()
    }

    /// Returns the words that stand before those for the event.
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
