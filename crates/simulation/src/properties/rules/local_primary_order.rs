//! Local primary order: if a primary (leader) broadcasts transaction a before b, then a node that delivers b has
//! already delivered a (Zab, §III).

use crate::properties::history::{Entry, PrimaryHistory};
use consensus_protocols::protocol::{Command, NodeId};

/// Checks the delivery of `command` at `node`. Returns the command that comes next in the broadcast order of the
/// epoch's primary, if that is a different one.
pub fn violation(history: &impl PrimaryHistory, node: NodeId, (epoch, command): Entry) -> Option<Command> {
    let number = history.delivered_of_epoch(node, epoch) + 1;
    history.broadcast(epoch, number).filter(|broadcast| *broadcast != command)
}
