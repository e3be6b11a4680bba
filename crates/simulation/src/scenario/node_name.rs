//! How a file names a node: by its number or by its role.

use super::json::{is_word, unsigned};
use consensus_protocols::protocol::NodeId;
use serde_json::Value;

/// Stands for the leader, wherever a step or a condition names a node.
pub const LEADER: NodeId = NodeId(30);

/// Stands for a node that does not lead.
pub const FOLLOWER: NodeId = NodeId(31);

const ROLES: &[(&str, NodeId)] = &[("leader", LEADER), ("follower", FOLLOWER)];

/// Reads the name of one of `nodes` nodes.
pub fn read(json: &Value, nodes: u8) -> Option<NodeId> {
    if let Some((_, role)) = ROLES.iter().find(|(name, _)| is_word(json, name)) {
        return Some(*role);
    }
    // The page calls node 2 "n2".
    let shown = json.as_str().and_then(|name| name.strip_prefix(['n', 'N'])?.parse::<u8>().ok()).map(Value::from);
    unsigned(shown.as_ref().unwrap_or(json), 0, u64::from(nodes).checked_sub(1)?).map(|node| NodeId(node as u8))
}

/// Writes the name of a node.
pub fn write(node: &NodeId) -> Value {
    role(*node).map_or(node.0.into(), Value::from)
}

/// Returns the role for which `node` stands, or `None` if it is a number.
pub fn role(node: NodeId) -> Option<&'static str> {
    ROLES.iter().find(|(_, role)| *role == node).map(|(name, _)| *name)
}
