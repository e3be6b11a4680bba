//! Reads and writes references to nodes in scenario files: a number (`2` or `"n2"`) or a role (`"leader"`).
//!
//! A role is stored as a placeholder id above all real node ids, and is resolved during the run.

use super::json::is_word;
use consensus_protocols::protocol::NodeId;
use serde_json::Value;

/// The placeholder for the current leader in a script step or a condition.
pub const LEADER: NodeId = NodeId(30);

/// The placeholder for a node that is not currently a leader.
pub const FOLLOWER: NodeId = NodeId(31);

const ROLES: &[(&str, NodeId)] = &[("leader", LEADER), ("follower", FOLLOWER)];

/// Parses a node reference. Returns `None` if it is malformed, or out of range for a cluster of size `nodes`.
pub(super) fn read(json: &Value, nodes: u8) -> Option<NodeId> {
    if let Some((_, role)) = ROLES.iter().find(|(name, _)| is_word(json, name)) {
        return Some(*role);
    }
    let max_id = u64::from(nodes).checked_sub(1)?;
    let id = match json.as_str() {
        // Accept "n2", which is how node 2 is displayed.
        Some(name) => name.strip_prefix(['n', 'N'])?.parse::<u64>().ok()?,
        None => json.as_u64()?,
    };
    (id <= max_id).then_some(NodeId(id as u8))
}

/// Converts a node reference to JSON: the name of its role, or else its number.
pub(super) fn write(node: &NodeId) -> Value {
    role(*node).map_or(node.0.into(), Value::from)
}

/// Returns the name of the role if `node` is a placeholder, or `None` if it is a real node id.
pub(super) fn role(node: NodeId) -> Option<&'static str> {
    ROLES.iter().find(|(_, role)| *role == node).map(|(name, _)| *name)
}
