//! The statements that the page can make about a broadcast protocol, and their text. The comment on each variant
//! defines when it is true.

use crate::english::{are, count, nodes, number, upper};
use consensus_protocols::protocol::{NodeId, NodeSet};

/// A claim about a broadcast.
#[derive(Clone, Debug, PartialEq)]
pub enum BroadcastClaim {
    /// There are this many nodes, and fewer than two messages are delivered.
    Opening(usize),
    /// This many distinct messages are delivered. `one_order` is set if no two nodes delivered any in opposite orders.
    Delivered { messages: usize, one_order: bool },
    /// The first node has delivered the messages in this order, and the second node in the opposite one.
    Inversion { nodes: [NodeId; 2], messages: [String; 2] },
    /// The protocol does not promise total order.
    NoOrderPromised,
    /// Explains that this node, the sequencer, orders all messages.
    SequencerRule(NodeId),
    /// The sequencer has crashed or is paused. No message that is broadcast from now on will be delivered.
    SequencerStopped { sequencer: NodeId, crashed: bool },
    /// The protocol has no election.
    NoFailover,
    /// These running nodes do not reach the sequencer. They deliver no message that they broadcast from now on.
    WithoutSequencer(NodeSet),
    /// If one of these nodes broadcasts a message now, all of them deliver it.
    CanGoOn(NodeSet),
    /// `node` has delivered `delivered` messages, fewer than the `most` that the node `ahead` has delivered.
    Behind { node: NodeId, delivered: usize, ahead: NodeId, max: usize },
    /// Every client belongs to one of these nodes, which are down. No client's message is broadcast any more.
    SendersDown(NodeSet),
    /// Every client waits for its last message, and no client's message is broadcast any more.
    ClientsWait,
    /// Each of these nodes has delivered less than another node or holds a message back, and nothing pending will
    /// change that.
    Stranded(NodeSet),
}

impl BroadcastClaim {
    pub(super) fn sentence(&self) -> String {
        match *self {
            BroadcastClaim::Opening(1) => "One node broadcasts messages to itself.".to_owned(),
            BroadcastClaim::Opening(n) => format!("{} nodes broadcast messages. In which order?", upper(&number(n))),
            BroadcastClaim::Delivered { messages, one_order } => {
                let orders = if one_order { "one order" } else { "different orders" };
                format!("{} delivered, in {orders}.", upper(&count(messages, "message", "messages")))
            }
            BroadcastClaim::Inversion { nodes: [one, other], messages: [ref first, ref second] } => {
                format!("{one} delivered {first} before {second}, and {other} delivered them the other way round.")
            }
            BroadcastClaim::NoOrderPromised => "This protocol does not promise a total order.".to_owned(),
            BroadcastClaim::SequencerRule(node) => {
                format!("{node} gives every message a number, and all nodes deliver by number: total order broadcast.")
            }
            BroadcastClaim::SequencerStopped { sequencer, crashed } => {
                let state = if crashed { "has crashed" } else { "is paused" };
                format!("The sequencer {sequencer} {state}: no new message can be delivered.")
            }
            BroadcastClaim::NoFailover => {
                "Only the sequencer numbers messages, and no other node takes over.".to_owned()
            }
            BroadcastClaim::WithoutSequencer(set) => {
                format!("{} {} cut off from the sequencer, and must wait.", nodes(set), are(set))
            }
            BroadcastClaim::CanGoOn(set) => format!("{} can go on: this broadcast needs no quorum.", nodes(set)),
            BroadcastClaim::Behind { node, delivered, ahead, max } => {
                format!("{node} is behind: it has delivered {delivered}, and {ahead} has delivered {max}.")
            }
            BroadcastClaim::SendersDown(set) => {
                format!("Nothing new is broadcast: all clients send through {}, which {} down.", nodes(set), are(set))
            }
            BroadcastClaim::ClientsWait => {
                "Nothing new is broadcast: every client is still waiting for its last message.".to_owned()
            }
            BroadcastClaim::Stranded(set) => {
                format!("{} {} missing a message, and no node is sending it again.", nodes(set), are(set))
            }
        }
    }
}
