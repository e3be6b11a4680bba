//! Causal order: "for any message m1 that potentially caused a message m2, no process delivers m2 unless it has already
//! delivered m1" (Cachin et al., CRB5).
//!
//! A message may have caused another if its sender broadcast it earlier, if the sender of the other had delivered it
//! before its broadcast, or through a third message. The causal past of a message is therefore a prefix of each
//! sender's messages, and one number per sender describes it: the vector clock of Birman, Schiper and Stephenson
//! (1991).

use crate::properties::history::{BroadcastHistory, BroadcastMessage};
use consensus_protocols::protocol::NodeId;

/// Returns a message that `node` must deliver before `message`: its sender and the sender's number for it.
pub fn violation(history: &impl BroadcastHistory, node: NodeId, message: &BroadcastMessage) -> Option<(NodeId, u32)> {
    let counts = history.causal_past(message).zip(history.delivered_by_sender(node));
    (0..).map(NodeId).zip(counts).find_map(|(sender, (past, delivered))| {
        let before = past - u32::from(sender == message.sender);
        (before > delivered).then_some((sender, delivered + 1))
    })
}
