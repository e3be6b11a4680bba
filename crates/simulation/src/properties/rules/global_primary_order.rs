//! Global primary order: the transactions of an earlier primary (leader) are delivered before those of a later one
//! (Zab, §III).

use crate::properties::history::{Entry, PrimaryHistory};
use consensus_protocols::protocol::NodeId;

/// Checks the delivery of a transaction of `epoch`. Returns the epoch of the node's previous delivery if that is later.
pub fn violation(history: &impl PrimaryHistory, node: NodeId, (epoch, _): Entry) -> Option<u64> {
    let last_epoch = history.last_delivered_epoch(node);
    (last_epoch > epoch).then_some(last_epoch)
}
