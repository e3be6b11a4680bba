//! Decides whether enough nodes are healthy and connected for the protocol to be required to make progress.
//!
//! A node is *correct* while it is up, not paused, not recovering and not Byzantine. Two nodes *reach each other* while
//! the network blocks neither direction between them.
//!
//! - **Progress.** After the global stabilisation time, a quorum of correct nodes that all reach each other must answer
//!   any client that asks one of them, whatever the other nodes do or reach. Clients with the option `asks_all` try
//!   every node and so find the quorum; others may keep asking a stale leader and its followers.
//! - **Delivery.** A member of that quorum must deliver what other nodes have delivered if it reaches every possible
//!   leader, that is, every correct node that reaches a quorum. Otherwise it can miss what the leader commits without
//!   it.
//!
//! [`LivenessCondition`] defines each protocol's quorum. Some protocols tolerate partial connectivity only with certain
//! options, which [`Setting::partial_cuts`] marks. If one is off, progress is required only while the quorum is
//! completely isolated from the other nodes.

use super::World;
use crate::simulation::network::Network;
use consensus_protocols::protocol::*;
use std::cmp::Reverse;

impl World {
    /// Returns whether the protocol must make progress: whether the nodes that it needs are correct and reach each
    /// other.
    pub fn can_progress(&self) -> bool {
        if self.too_many_byzantine().is_some() {
            return false;
        }
        match self.scenario().protocol.liveness_condition {
            LivenessCondition::SenderAndReceiver => true,
            LivenessCondition::Setting(_) => self.needed_node().is_none_or(|node| self.correct().contains(node)),
            _ => self.has_connected_quorum(),
        }
    }

    /// Returns whether a quorum of correct nodes all reach each other, in the current membership and in every
    /// uncommitted one.
    fn has_connected_quorum(&self) -> bool {
        let group = self.largest_group(self.correct());
        if group.len() < self.quorum() {
            return false;
        }
        if !self.tolerates_partial_cuts() && !self.is_isolated(group) {
            return false;
        }
        self.uncommitted_configurations().into_iter().all(|members| self.has_connected_quorum_of(members))
    }

    pub(crate) fn has_connected_quorum_of(&self, members: NodeSet) -> bool {
        let correct = self.honest(self.running()).intersection(self.recovered()).intersection(members);
        self.largest_group(correct).len() >= self.quorum_of(members)
    }

    /// Returns whether every option is enabled that the protocol needs to make progress under partial connectivity.
    fn tolerates_partial_cuts(&self) -> bool {
        let mut needed = self.scenario().protocol.settings.iter().filter(|setting| setting.partial_cuts);
        needed
            .all(|setting| self.configured_setting(setting.name).is_none_or(|value| value == SettingValue::Flag(true)))
    }

    /// Returns whether no message passes between `group` and the other nodes.
    fn is_isolated(&self, group: NodeSet) -> bool {
        let network = self.network();
        let others = self.up().difference(group);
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
        let leaders = self.possible_leaders();
        group.iter().filter(|node| leaders.is_subset(self.network().neighbors(*node, up))).collect()
    }

    /// Returns the correct members that reach a quorum.
    pub(super) fn possible_leaders(&self) -> NodeSet {
        let up = self.running_members();
        self.correct().iter().filter(|node| self.network().neighbors(*node, up).len() >= self.quorum()).collect()
    }

    /// Returns the number of [members](World::members) that the protocol needs for a decision.
    pub fn quorum(&self) -> usize {
        self.quorum_of(self.members())
    }

    fn quorum_of(&self, members: NodeSet) -> usize {
        self.scenario().protocol.quorum(members.len(), &self.scenario().settings).unwrap_or(1)
    }

    /// Returns the protocol's single point of failure (a fixed sequencer), if it has one.
    pub fn needed_node(&self) -> Option<NodeId> {
        self.scenario().protocol.needed_node(&self.scenario().settings)
    }

    /// Returns the members that are up, not paused, not recovering and not Byzantine.
    fn correct(&self) -> NodeSet {
        self.running_members().intersection(self.recovered())
    }

    /// Returns the nodes that are up and not paused.
    pub fn running(&self) -> NodeSet {
        self.nodes.running()
    }

    /// Returns the running members that are not Byzantine.
    pub(super) fn running_members(&self) -> NodeSet {
        self.honest(self.running()).intersection(self.members())
    }

    /// Returns the largest group of nodes in `up` with a node that reaches all of them.
    ///
    /// If n1 reaches n0 and n2, but those two do not reach each other, this group has all three nodes, whereas
    /// [`World::largest_group`] has only two.
    pub fn largest_neighborhood(&self, up: NodeSet) -> NodeSet {
        // Unlike `max_by_key`, this breaks ties in favour of the first group.
        let groups = up.iter().map(|node| self.network().neighbors(node, up));
        groups.min_by_key(|group| Reverse(group.len())).unwrap_or_default()
    }

    /// Returns the largest group of recovered nodes in `up` that all reach each other, extended by the recovering nodes
    /// that reach the whole group.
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
    let unreachable_from = |node: NodeId| nodes.difference(network.neighbors(node, nodes));
    // Branch on whether the clique contains the least connected node. There are at most 25 nodes, and including that
    // one excludes several others, so the search is short.
    let Some(pivot) = nodes.iter().max_by_key(|node| unreachable_from(*node).len()) else { return nodes };
    let excluded = unreachable_from(pivot);
    if excluded.is_empty() {
        return nodes;
    }
    let with_pivot = largest_clique(network, nodes.difference(excluded));
    // If the pivot conflicts with only one node, choosing that node instead cannot give a larger clique.
    if excluded.len() == 1 {
        return with_pivot;
    }
    let without_pivot = largest_clique(network, nodes.without(pivot));
    if without_pivot.len() > with_pivot.len() { without_pivot } else { with_pivot }
}
