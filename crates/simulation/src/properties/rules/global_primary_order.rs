//! Global primary order: what an earlier primary broadcast is delivered before what a later one did (Zab, §III).

use crate::properties::history::{Entry, PrimaryHistory};
use consensus_protocols::protocol::NodeId;

/// Returns the later epoch of which `node` has delivered a transaction before this one.
pub fn violation(history: &impl PrimaryHistory, node: NodeId, (epoch, _): Entry) -> Option<u64> {
    Some(history.last_delivered_epoch(node)).filter(|last| epoch < *last)
}
