//! Local primary order: a node that delivers a transaction has delivered all that its primary broadcast before it, in
//! that order (Zab, §III).

use crate::properties::history::{Entry, PrimaryHistory};
use consensus_protocols::protocol::{Command, NodeId};

/// Returns what the primary had broadcast in the place of the transaction that `node` delivers next.
pub fn violation(history: &impl PrimaryHistory, node: NodeId, (epoch, command): Entry) -> Option<Command> {
    let number = history.delivered_of_epoch(node, epoch) + 1;
    history.broadcast(epoch, number).filter(|broadcast| *broadcast != command)
}
