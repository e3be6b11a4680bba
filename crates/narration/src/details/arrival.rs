//! Finds and describes the fault that delays or blocks a message in flight, for the panel that lists the messages.

use super::messages::MessageLine;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::Action;
use consensus_simulation::simulation::World;

/// The notice shown after the user drops a message on an ordered, TCP-like link.
pub const RETRANSMISSION_NOTICE: &str = "Dropped. The link retransmits it, as TCP does, so it arrives later.";

/// Returns whether the user has dropped message `id`, and its link retransmits it.
pub fn is_retransmitted(world: &World, id: u32) -> bool {
    let drop = Action::DropMessage { id };
    world.network().in_order() && world.interventions().iter().any(|intervention| intervention.action == drop)
}

/// A fault that delays a message, or will lose it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// This node is down. It is the receiver or, on an ordered link, the sender: a crash at either end breaks the
    /// connection.
    Crashed(NodeId),
    PausedReceiver,
    CutLink,
    /// The user has dropped the message, and its link retransmits it.
    Retransmission,
}

impl Obstacle {
    /// Returns the first obstacle that applies to a message. A held message has none, because it has no arrival time.
    pub fn of(world: &World, message: &MessageLine) -> Option<Obstacle> {
        if message.held {
            None
        } else if !world.up().contains(message.to) {
            Some(Obstacle::Crashed(message.to))
        } else if world.network().in_order() && !world.up().contains(message.from) {
            Some(Obstacle::Crashed(message.from))
        } else if world.paused(message.to) {
            Some(Obstacle::PausedReceiver)
        } else if world.network().blocked(message.from, message.to) {
            Some(Obstacle::CutLink)
        } else {
            is_retransmitted(world, message.id).then_some(Obstacle::Retransmission)
        }
    }

    /// Returns a short status for the message list.
    pub fn label(self, MessageLine { to, in_ms, .. }: &MessageLine) -> String {
        match self {
            Obstacle::Crashed(node) => format!("undeliverable: {node} is down"),
            Obstacle::PausedReceiver => format!("waits while {to} is paused"),
            Obstacle::CutLink => "blocked by a cut link".to_owned(),
            Obstacle::Retransmission => format!("dropped; retransmission due in {in_ms} ms"),
        }
    }

    /// Explains what will happen to the message.
    pub fn explanation(self, MessageLine { from, to, in_ms, .. }: &MessageLine) -> String {
        match self {
            Obstacle::Crashed(node) => format!("The message cannot be delivered, because {node} is down."),
            Obstacle::PausedReceiver => format!("{to} is paused, and handles no message until it resumes."),
            Obstacle::CutLink => {
                format!("The message cannot arrive while the link from {from} to {to} is cut.")
            }
            Obstacle::Retransmission => {
                format!("You dropped it. The link retransmits it, as TCP does, and it arrives in {in_ms} ms.")
            }
        }
    }
}
