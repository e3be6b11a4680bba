//! Why a message in flight will not arrive when it was due.

use super::messages::MessageLine;
use consensus_engine::protocol::NodeId;
use consensus_engine::scenario::Action;
use consensus_engine::simulation::World;

/// The notice after the visitor has dropped a message on a link that keeps order.
pub const RETRANSMISSION_NOTICE: &str = "Dropped. The link retransmits it, as TCP does, so it arrives later.";

/// Returns whether the visitor has dropped message `id`, and its link retransmits it.
pub fn is_retransmitted(world: &World, id: u32) -> bool {
    let drop = Action::DropMessage { id };
    world.network().in_order() && world.interventions().iter().any(|intervention| intervention.action == drop)
}

/// A fault that delays a message, or will lose it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Obstacle {
    /// This node is down. It is the receiver, or the sender on a connection, which breaks when either end crashes.
    Crashed(NodeId),
    PausedReceiver,
    CutLink,
    /// The visitor has dropped the message, and its link retransmits it.
    Retransmission,
}

impl Obstacle {
    /// Returns the obstacle that a message meets first. A held message has none, because it is not due at any time.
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

    /// Returns the state of the message for a list.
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
            Obstacle::Retransmission => format!(
                "You dropped it. The link retransmits it, as TCP does, and it arrives in {in_ms} ms. To lose messages for \
                 good, set Links to “messages in any order” under All settings."
            ),
        }
    }
}
