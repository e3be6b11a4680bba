//! The contents of the side panels, which show details of a node, the messages in flight or the protocol's guarantees.

pub mod arrival;
pub mod message_words;
pub mod messages;
pub mod node;
pub(crate) mod node_words;
pub mod properties;
mod timer;
pub mod words;

use consensus_protocols::protocol::NodeId;

/// A side panel that the user can open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Details {
    /// The state of a node.
    Node(NodeId),
    /// The message in flight with this id.
    Message(u32),
    /// All messages in flight.
    Messages,
    /// The properties and the broken assumptions.
    Properties,
    /// The searchable list of the run's events.
    Events,
    /// The pseudocode, with the steps of one node or of all nodes.
    Algorithm(Option<NodeId>),
}
