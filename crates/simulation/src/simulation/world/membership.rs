//! Determines how membership changes affect the conditions under which progress is required.
//!
//! - A configuration applies as soon as it is in a log (Raft thesis §4.1), so progress needs a quorum of each one that
//!   is not committed yet.
//! - A node is added only after it has caught up, so it must be running and connected to every possible leader.
//! - Without pre-vote, a node outside the cluster raises its term at each timeout, and its first answer deposes the
//!   leader that wants to add it (thesis §4.2.3).
//! - The leader makes one change at a time, so repeated requests to add such a node can block all other changes.

use super::World;
use crate::properties::Newcomers;
use consensus_protocols::protocol::{Membership, NodeId, NodeSet};

/// The cluster's members according to the last committed membership change.
#[derive(Clone, Copy)]
pub(super) struct Configuration {
    pub members: NodeSet,
    /// The log index of that change, or 0 before the first one.
    pub position: u64,
}

impl World {
    /// Returns the non-members that the protocol is not required to add, because they are unreachable or disrupt the
    /// leader.
    pub fn newcomers(&self) -> Newcomers {
        let running = self.honest(self.running());
        let outside = NodeSet::all(self.nodes.len()).difference(self.members());
        let reaches_leaders = |node: NodeId| {
            running.contains(node) && self.possible_leaders().is_subset(self.network().neighbors(node, running))
        };
        let outsiders_disrupt = self.scenario.protocol.has_disruptive_outsiders(&self.scenario.settings);
        let unreachable: NodeSet = outside.iter().filter(|node| !reaches_leaders(*node)).collect();
        let disruptive = if outsiders_disrupt { outside } else { NodeSet::default() };
        let requested = self.clients.retried_proposals().filter_map(|command| match command.value.membership() {
            Some(Membership::Add(node)) if unreachable.contains(node) || disruptive.contains(node) => Some(node),
            _ => None,
        });
        Newcomers { unreachable, disruptive, requested: requested.collect() }
    }

    /// Returns the configurations that are in the log of a running node and not committed.
    pub(crate) fn uncommitted_configurations(&self) -> Vec<NodeSet> {
        let mut configurations = Vec::new();
        // Only `propose` steps change the membership, and their clients wait until the change is committed.
        if self.clients.one_shot_waiting == 0 {
            return configurations;
        }
        for node in self.up().iter() {
            let Some(summary) = self.cluster.summary(node) else { continue };
            let uncommitted = summary.committed.max(self.configuration.position) + 1..=summary.last;
            let changes =
                uncommitted.filter_map(|index| self.cluster.log_entry(node, index)?.command.value.membership());
            configurations.extend(changes.map(|change| change.applied_to(self.members())));
        }
        configurations
    }
}
