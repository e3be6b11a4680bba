//! Resolves the roles `"leader"` and `"follower"`, which a script can use in place of node ids. They are encoded as the
//! reserved ids [`LEADER`] and [`FOLLOWER`].

use super::World;
use crate::scenario::condition::NodeState;
use crate::scenario::{FOLLOWER, LEADER, Verb};
use crate::simulation::fault_roles::{FaultRoles, named_nodes};
use crate::simulation::role_binder::{Deviation, RoleBinder};
use crate::simulation::step_failure::{RoleError, VerbError};
use consensus_protocols::protocol::{LeaderModel, NodeId, NodeSet};
use std::sync::Arc;

impl World {
    /// Returns the node in `state` that has the role `name`, or `name` itself if it is an ordinary id.
    ///
    /// A crashed node keeps the role that it had. If several nodes match, returns the leader with the highest epoch
    /// (term, ballot or view), or the follower with the lowest id.
    pub fn node_named(&self, name: NodeId, state: NodeState) -> Result<NodeId, RoleError> {
        let mut candidates = NodeId::all(self.nodes.len()).filter(|node| match state {
            // A paused node can be selected as the leader, but not as a follower.
            NodeState::Up => self.nodes[*node].up && (name == LEADER || !self.paused(*node)),
            NodeState::Crashed => !self.nodes[*node].up,
            NodeState::Paused => self.paused(*node),
        });
        let led_epoch = |node: &NodeId| self.nodes.led_epoch(*node);
        match name {
            LEADER => {
                let leaders = candidates.filter_map(|node| Some((led_epoch(&node)?, node)));
                leaders.max().map(|(_, node)| node).ok_or(RoleError::NoLeader(state))
            }
            FOLLOWER => candidates.find(|node| led_epoch(node).is_none()).ok_or(RoleError::NoFollower(state)),
            id => Ok(id),
        }
    }

    /// Returns the node that leads the highest epoch. Unlike the role `"leader"`, this counts a sequencer and the second
    /// twin of a Byzantine node too.
    pub fn acting_leader(&self) -> Option<NodeId> {
        let sequencer = self.needed_node().filter(|node| self.up().contains(*node));
        let named = self.node_named(LEADER, NodeState::Up).ok().or(sequencer);
        let twins = self.byzantine_nodes().intersection(self.up()).iter().filter_map(|node| {
            let (twin, _) = self.cluster.second_summary(node)?;
            twin.leads.then_some((Some(twin.epoch), node))
        });
        let (_, leader) = named.map(|node| (self.nodes.led_epoch(node), node)).into_iter().chain(twins).max()?;
        Some(leader)
    }

    /// Lets the faults of the script follow their `roles`. The run rewrites each step when it is due, so its scenario
    /// repeats it without them.
    pub fn follow_roles(&mut self, roles: &FaultRoles) {
        let has_roles = !roles.steps.is_empty() || roles.byzantine.is_some();
        if has_roles && self.scenario.protocol.model().leadership != LeaderModel::None {
            self.script.binder = Some(Box::new(RoleBinder::new(roles.clone(), self.scenario.nodes)));
        }
    }

    /// Returns whether a step that is still to come would be rewritten.
    pub(crate) fn has_unbound_steps(&self) -> bool {
        self.script.binder.is_some() && self.has_node_faults_ahead()
    }

    /// Returns whether a fault or a repair of some nodes is still to come.
    pub(crate) fn has_node_faults_ahead(&self) -> bool {
        let names_node = |verb: &Verb| !named_nodes(verb).is_empty() && !matches!(verb, Verb::FixDelay(_));
        self.byzantine_nodes() != self.byzantine_config().nodes
            || self.scenario.script[self.script.next..].iter().any(|step| names_node(&step.verb))
    }

    /// Returns how the faults that [follow their roles](World::follow_roles) have deviated so far, with their times.
    pub(crate) fn deviations(&self) -> &[(u64, Deviation)] {
        self.script.binder.as_ref().map_or(&[], |binder| &binder.deviations)
    }

    /// Returns a step and the present leader with the ids that the script has for their nodes.
    pub(crate) fn unbind(&self, verb: &Verb) -> (Verb, Option<NodeId>) {
        let leader = self.acting_leader();
        self.script.binder.as_ref().map_or((verb.clone(), leader), |binder| binder.unbind(verb, leader))
    }

    pub(super) fn bind_next_step(&mut self) {
        let Some(mut binder) = self.script.binder.take() else { return };
        let leader = self.acting_leader();
        let step = &mut Arc::make_mut(&mut self.scenario).script[self.script.next];
        step.verb = binder.bind(step.at_us, &step.verb, leader);
        self.script.binder = Some(binder);
    }

    /// Replaces the roles in a script instruction with node ids. Fails if no node has the role, or if the instruction
    /// then names a node twice.
    pub(super) fn resolve_roles(&self, verb: &Verb) -> Result<Verb, VerbError> {
        let state = match verb {
            Verb::Restart { .. } => NodeState::Crashed,
            Verb::Resume { .. } => NodeState::Paused,
            _ => NodeState::Up,
        };
        let verb = verb.map_nodes(|name| self.node_named(name, state))?;
        match repeated_node(&verb) {
            Some(node) => Err(VerbError::RepeatedNode { node }),
            None => Ok(verb),
        }
    }
}

/// Returns a node that is at both ends of a link, or in two groups of a partition.
fn repeated_node(verb: &Verb) -> Option<NodeId> {
    match verb {
        Verb::Cut { from, to } | Verb::Join { from, to } | Verb::SlowLink { from, to, .. } if from == to => Some(*to),
        Verb::Partition { groups } => {
            let mut seen = NodeSet::default();
            for node in groups.iter().flat_map(|group| group.iter()) {
                if seen.contains(node) {
                    return Some(node);
                }
                seen.insert(node);
            }
            None
        }
        _ => None,
    }
}
