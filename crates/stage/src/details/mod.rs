//! What opens beside the stage: a node, the messages in flight, the guarantees.

#[doc(hidden)]
pub mod arrival;
pub mod message_words;
pub mod messages;
pub mod node;
pub mod node_words;
pub mod properties;
mod timer;
pub mod words;

use consensus_engine::protocol::NodeId;

/// What a visitor can open beside the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Details {
    /// The state of a node.
    Node(NodeId),
    /// A message on its way.
    Message(u32),
    /// All messages on their way.
    Messages,
    /// The properties and the broken assumptions.
    Properties,
    /// The events.
    Events,
    /// The pseudocode, with the steps of one node or of all nodes.
    Algorithm(Option<NodeId>),
}
