//! Steps and conditions that name a node by its role: `"leader"` or `"follower"`.

use super::World;
use crate::scenario::condition::NodeState;
use crate::scenario::{FOLLOWER, LEADER, Verb};
use consensus_protocols::protocol::{NodeId, NodeSet};

impl World {
    /// Returns the node in `state` that has the role `name`, or `name` itself if it is a number. A crashed node keeps the
    /// role that it had. Of several leaders, the one with the highest epoch is meant, and of several followers the first.
    pub fn node_named(&self, name: NodeId, state: NodeState) -> Result<NodeId, &'static str> {
        let mut nodes = NodeId::all(self.nodes.len()).filter(|node| match state {
            NodeState::Up => self.nodes[*node].up && (name == LEADER || !self.paused(*node)),
            NodeState::Crashed => !self.nodes[*node].up,
            NodeState::Paused => self.paused(*node),
        });
        let epoch = |node: &NodeId| self.nodes.led_epoch(*node);
        let (no_leader, no_follower) = match state {
            NodeState::Up => ("no node leads", "no running node follows"),
            NodeState::Crashed => ("no leader has crashed", "no follower has crashed"),
            NodeState::Paused => ("no leader is paused", "no follower is paused"),
        };
        match name {
            LEADER => nodes.filter(|node| epoch(node).is_some()).max_by_key(epoch).ok_or(no_leader),
            FOLLOWER => nodes.find(|node| epoch(node).is_none()).ok_or(no_follower),
            number => Ok(number),
        }
    }

    /// Returns `verb` with numbers in place of the roles that it names.
    pub(super) fn with_numbers(&self, verb: &Verb) -> Result<Verb, String> {
        let state = match verb {
            Verb::Restart { .. } => NodeState::Crashed,
            Verb::Resume { .. } => NodeState::Paused,
            _ => NodeState::Up,
        };
        let verb = verb.map_nodes(|name| self.node_named(name, state))?;
        let mut named = NodeSet::default();
        let repeated = match &verb {
            Verb::Cut { from, to } | Verb::Join { from, to } | Verb::SlowLink { from, to, .. } if from == to => {
                Some(*to)
            }
            Verb::Partition { groups } => {
                groups.iter().flat_map(|group| group.iter()).find(|node| !named.insert(*node))
            }
            _ => None,
        };
        match repeated {
            Some(node) => Err(format!("the step names {node} twice, by its number and by its role")),
            None => Ok(verb),
        }
    }
}
