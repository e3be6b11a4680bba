//! Causal order: "for any message m1 that potentially caused a message m2, no process delivers m2 unless it has already
//! delivered m1" (Cachin et al., CRB5).
//!
//! A message m1 may have caused m2 if the sender of m2 broadcast or delivered m1 before it broadcast m2, or
//! transitively through other messages. The causal past of a message therefore contains a prefix of each sender's
//! messages, and one count per sender describes it: the vector clock of Birman, Schiper and Stephenson (1991).

use crate::properties::history::{BroadcastHistory, BroadcastMessage};
use consensus_protocols::protocol::NodeId;

/// Returns the sender and sequence number of a message that `node` should have delivered before `message`, if any.
pub fn violation(history: &impl BroadcastHistory, node: NodeId, message: &BroadcastMessage) -> Option<(NodeId, u32)> {
    let counts = history.causal_past(message).zip(history.delivered_by_sender(node));
    (0..).map(NodeId).zip(counts).find_map(|(sender, (past, delivered))| {
        // The causal past includes `message` itself, which need not have been delivered yet.
        let required = past - u32::from(sender == message.sender);
        (required > delivered).then_some((sender, delivered + 1))
    })
}
