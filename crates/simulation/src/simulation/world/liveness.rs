//! The condition under which a run must make progress.
//!
//! A node is *correct* while it is up, not paused, not recovering, and not lying. Two nodes *reach each other* while the network
//! cuts neither direction between them.
//!
//! - **Progress.** After GST, a quorum of correct nodes that all reach each other is enough: a client that asks one of
//!   them gets its answer. It does not matter what the other nodes do, nor which members of the quorum they reach.
//!   Clients with `asks_all` find the quorum; others can keep asking an old leader and its followers.
//! - **Delivery.** A member of this quorum delivers what other nodes have delivered if it reaches every node that can
//!   lead: every correct node that reaches a quorum. If it does not reach the present leader, it can miss what that leader
//!   commits with the others.
//!
//! [`LivenessCondition`] says what a quorum is for a protocol. If a flag is off that [`Setting::partial_cuts`] marks, no
//! message may pass between the quorum and the other nodes.

use super::World;
use crate::simulation::network::Network;
use consensus_protocols::protocol::*;
use std::cmp::Reverse;

impl World {
    /// Returns whether the protocol must make progress: whether the nodes that it needs are correct and reach each other.
    pub fn can_progress(&self) -> bool {
        match self.scenario().protocol.liveness_condition {
            _ if self.too_many_liars().is_some() => false,
            LivenessCondition::SenderAndReceiver => true,
            LivenessCondition::Setting(_) => self.needed_node().is_none_or(|node| self.correct().contains(node)),
            _ => {
                let group = self.largest_group(self.correct());
                let has_quorum = |members: NodeSet| {
                    let correct = self.honest(self.running()).intersection(self.recovered()).intersection(members);
                    self.largest_group(correct).len() >= majority(members.len())
                };
                group.len() >= self.quorum()
                    && (self.tolerates_partial_cuts() || self.is_separate(group))
                    && self.uncommitted_configurations().into_iter().all(has_quorum)
            }
        }
    }

    /// Returns whether all flags are on that a quorum needs if other nodes reach some of its members.
    fn tolerates_partial_cuts(&self) -> bool {
        let mut needed = self.scenario().protocol.settings.iter().filter(|setting| setting.partial_cuts);
        needed.all(|setting| self.given(setting.name).is_none_or(|value| value == SettingValue::Flag(true)))
    }

    /// Returns whether no message passes between `group` and the other nodes.
    fn is_separate(&self, group: NodeSet) -> bool {
        let (network, others) = (self.network(), self.up().difference(group));
        let cut = |node| others.iter().all(|other| network.blocked(node, other) && network.blocked(other, node));
        group.iter().all(cut)
    }

    /// Returns the nodes that must deliver what others have delivered.
    pub fn must_deliver(&self) -> NodeSet {
        let up = self.running_members();
        if let Some(node) = self.needed_node() {
            return self.network().neighbors(node, up);
        }
        let group = self.largest_group(up);
        if self.scenario().protocol.problem != Problem::Replication {
            return group;
        }
        let can_lead = self.can_lead();
        group.iter().filter(|node| can_lead.is_subset(self.network().neighbors(*node, up))).collect()
    }

    /// Returns the correct members that reach a quorum.
    pub(super) fn can_lead(&self) -> NodeSet {
        let up = self.running_members();
        self.correct().iter().filter(|node| self.network().neighbors(*node, up).len() >= self.quorum()).collect()
    }

    /// Returns the number of [members](World::members) that the protocol needs for a decision.
    pub fn quorum(&self) -> usize {
        self.scenario().protocol.quorum(self.members().len(), &self.scenario().settings).unwrap_or(1)
    }

    /// Returns the node that the protocol cannot do without (a fixed sequencer), if there is one.
    pub fn needed_node(&self) -> Option<NodeId> {
        self.scenario().protocol.needed_node(&self.scenario().settings)
    }

    /// Returns the members that are up, not paused, and not recovering.
    fn correct(&self) -> NodeSet {
        self.running_members().intersection(self.recovered())
    }

    /// Returns the nodes that are up and not paused.
    pub(crate) fn running(&self) -> NodeSet {
        self.nodes.running()
    }

    /// Returns the running members that do not lie.
    pub(super) fn running_members(&self) -> NodeSet {
        self.honest(self.running()).intersection(self.members())
    }

    /// Returns the largest group of nodes in `up` with a node that reaches all of them.
    pub fn largest_neighborhood(&self, up: NodeSet) -> NodeSet {
        // Of groups of the same size, the first one.
        let groups = up.iter().map(|node| self.network().neighbors(node, up));
        groups.min_by_key(|group| Reverse(group.len())).unwrap_or_default()
    }

    /// Returns the largest group of nodes in `up` that all reach each other. Recovering nodes only join a group of others.
    pub fn largest_group(&self, up: NodeSet) -> NodeSet {
        let recovered = up.intersection(self.recovered());
        let mut group = largest_clique(self.network(), recovered);
        for node in up.difference(recovered).iter() {
            if group.is_subset(self.network().neighbors(node, up)) {
                group.insert(node);
            }
        }
        group
    }
}

/// Returns the largest subset of `nodes` whose members all reach each other.
fn largest_clique(network: &Network, nodes: NodeSet) -> NodeSet {
    let apart = |node: &NodeId| nodes.difference(network.neighbors(*node, nodes));
    // The node that fails to reach the most others either stays or goes. There are at most 25 nodes, and each step that
    // keeps it removes several, so the search is short.
    let Some(node) = nodes.iter().max_by_key(|node| apart(node).len()).filter(|node| !apart(node).is_empty()) else {
        return nodes;
    };
    let with = largest_clique(network, nodes.difference(apart(&node)));
    if apart(&node).len() == 1 {
        return with;
    }
    let without = largest_clique(network, nodes.without(node));
    if without.len() > with.len() { without } else { with }
}
