//! Records the proposals and decisions of a run of single-value consensus, so that its safety properties can be
//! checked.

use crate::properties::history::DecisionHistory;
use consensus_protocols::persistent_map::PersistentMap;
use consensus_protocols::protocol::{Command, NodeId, NodeSet, Value};

/// Proposals and decisions.
#[derive(Clone, Debug)]
pub(crate) struct Decisions {
    proposed: PersistentMap<Value>,
    /// The first decision of each node, those before a restart included.
    decided: Vec<Option<Command>>,
    /// The nodes that have decided since they last started.
    since_start: NodeSet,
    /// The first decision of the run, and the node that made it.
    first: Option<(NodeId, Command)>,
}

impl Decisions {
    /// Creates the history of `nodes` nodes.
    pub(crate) fn new(nodes: usize) -> Self {
        Decisions {
            proposed: PersistentMap::default(),
            decided: vec![None; nodes],
            since_start: NodeSet::default(),
            first: None,
        }
    }

    /// Records that a client proposes `value`.
    pub(crate) fn propose(&mut self, value: Value) {
        self.proposed.insert(value, ());
    }

    /// Records that `node` decides `command`.
    pub(crate) fn decide(&mut self, node: NodeId, command: Command) {
        self.first.get_or_insert((node, command));
        self.decided[node.index()].get_or_insert(command);
        self.since_start.insert(node);
    }

    /// Records that `node` has restarted, after which it may repeat its decision.
    pub(crate) fn restart(&mut self, node: NodeId) {
        self.since_start.remove(node);
    }

    /// Returns the first node that decided.
    pub(crate) fn first_decider(&self) -> Option<NodeId> {
        self.first.map(|(node, _)| node)
    }
}

impl DecisionHistory for Decisions {
    fn is_proposed(&self, value: Value) -> bool {
        self.proposed.contains(&value)
    }

    fn first_decision(&self) -> Option<Command> {
        self.first.map(|(_, command)| command)
    }

    fn decision(&self, node: NodeId) -> Option<Command> {
        self.decided[node.index()]
    }

    fn has_decided_since_start(&self, node: NodeId) -> bool {
        self.since_start.contains(node)
    }
}
