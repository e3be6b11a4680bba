//! Moves the faults of a script to the nodes that have the same roles as in an earlier run, whose leaders may have been
//! other nodes.
//!
//! The script names nodes by their ids in the earlier run, its *labels*. Each fault is bound to nodes when it begins,
//! and its repair gets the same nodes.
//!
//! The two runs can elect their leaders at different times, so a node with the right role may have the wrong earlier
//! faults. Crashes, pauses, partitions and Byzantine nodes decide whether a quorum remains, so matching them takes
//! precedence over the role. The role takes precedence over slowdowns, cut links and the twin that a node hears.
//! Each mismatch is recorded as a [`Deviation`].

use super::fault_roles::{FaultKey, FaultRoles, StepRole, hit_nodes, is_repair, named_nodes, sides, with_nodes};
use crate::scenario::{LEADER, Verb};
use consensus_protocols::protocol::liars::ByzantineConfig;
use consensus_protocols::protocol::{NodeId, NodeSet};

/// Returns the sets of nodes that a fault treats alike: the sides of a partition, or else each node that it names.
fn node_groups(verb: &Verb, nodes: u8) -> Vec<NodeSet> {
    let groups = match verb {
        Verb::Partition { groups } => sides(groups, nodes),
        _ => hit_nodes(verb, nodes).iter().map(NodeSet::of).collect(),
    };
    groups.into_iter().map(|group| group.intersection(NodeSet::all(nodes.into()))).collect()
}

/// How a repeated fault differs from the original one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deviation {
    HitsFollower,
    HitsLeader,
    /// It shares a node with an ongoing fault in only one of the two runs.
    Overlap,
    /// One of its nodes hears the other twin of the Byzantine nodes.
    OtherTwin,
}

#[derive(Clone, Debug)]
enum FaultKind {
    /// A step of the script, with its labels.
    Step(Verb),
    ByzantineNodes,
    /// The division of the honest nodes by the twin that they hear.
    Audiences,
}

/// A fault with the nodes that it was bound to.
#[derive(Clone, Debug)]
struct BoundFault {
    kind: FaultKind,
    /// The sets of labels that the fault treats alike.
    groups: Vec<NodeSet>,
    /// The node that each label stood for when the fault began.
    nodes: Vec<NodeId>,
    /// Whether the run was given a role in place of a node. It may then have skipped the fault.
    is_uncertain: bool,
}

impl BoundFault {
    fn key(&self) -> Option<FaultKey> {
        let FaultKind::Step(verb) = &self.kind else { return None };
        FaultKey::of(verb)
    }

    /// Returns each group in the earlier run and in the new one.
    fn groups(&self) -> impl Iterator<Item = (NodeSet, NodeSet)> {
        self.groups.iter().map(|labels| (*labels, labels.iter().map(|label| self.nodes[label.index()]).collect()))
    }

    /// Returns whether the fault affects `node` in the new run as it affects `label` in the earlier one.
    fn treats_alike(&self, label: NodeId, node: NodeId) -> bool {
        self.groups().all(|(labels, nodes)| labels.contains(label) == nodes.contains(node))
    }

    /// Returns whether two faults have as many nodes in common in the new run as in the earlier one.
    fn has_same_overlap(&self, other: &BoundFault) -> bool {
        self.groups().all(|(labels, nodes)| {
            other.groups().all(|(other_labels, other_nodes)| {
                labels.intersection(other_labels).len() == nodes.intersection(other_nodes).len()
            })
        })
    }

    fn affects_quorum(&self) -> bool {
        use FaultKind::*;
        use Verb::*;
        !self.is_uncertain && matches!(self.kind, ByzantineNodes | Step(Crash { .. } | Pause { .. } | Partition { .. }))
    }
}

/// Binds the steps of a script, in the order of their execution.
#[derive(Clone, Debug)]
pub(crate) struct RoleBinder {
    roles: FaultRoles,
    /// The node that each label stands for.
    nodes: Vec<NodeId>,
    /// The faults that have not been repaired.
    ongoing: Vec<BoundFault>,
    /// The deviations so far, each with the time of its fault, µs.
    pub deviations: Vec<(u64, Deviation)>,
}

impl RoleBinder {
    pub(crate) fn new(roles: FaultRoles, nodes: u8) -> RoleBinder {
        RoleBinder { roles, nodes: NodeId::all(nodes.into()).collect(), ongoing: Vec::new(), deviations: Vec::new() }
    }

    /// Returns the step with the nodes of the new run, in which `leader` leads. If it is a fault of the leader and no
    /// node leads, it names that role, so that the run skips it.
    pub(crate) fn bind(&mut self, at_us: Option<u64>, verb: &Verb, leader: Option<NodeId>) -> Verb {
        let key = FaultKey::of(verb);
        if let Some(index) = self.ongoing.iter().rposition(|fault| key.is_some() && fault.key() == key) {
            let bound = relabel(verb, &self.ongoing[index].nodes);
            if is_repair(verb) {
                self.ongoing.remove(index);
            }
            return bound;
        }
        self.ongoing.retain(|fault| match fault.kind {
            FaultKind::Step(Verb::Partition { .. }) => !matches!(verb, Verb::Partition { .. } | Verb::Heal),
            FaultKind::Step(Verb::Cut { .. }) => *verb != Verb::Heal,
            _ => true,
        });

        let role = self.roles.steps.iter().find(|role| Some(role.at_us) == at_us && role.verb == *verb).cloned();
        match role {
            // The scenario itself has chosen the node.
            None if verb.is_proposal() => verb.clone(),
            _ if is_repair(verb) || verb.is_proposal() => relabel(verb, &self.nodes),
            _ => self.begin_fault(verb, role.as_ref(), leader),
        }
    }

    /// Returns the step that [`RoleBinder::bind`] turns into `verb`, and the label of `leader`.
    pub(crate) fn unbind(&self, verb: &Verb, leader: Option<NodeId>) -> (Verb, Option<NodeId>) {
        let label_in = |nodes: &[NodeId], node: NodeId| {
            nodes.iter().position(|other| *other == node).map_or(node, |label| NodeId(label as u8))
        };
        let labelled = |nodes: &[NodeId]| with_nodes(verb, |node| label_in(nodes, node));
        // A repair needs the labels that its nodes had when the fault began.
        let is_same_fault =
            |fault: &&BoundFault| fault.key().is_some() && fault.key() == FaultKey::of(&labelled(&fault.nodes));
        let nodes = self.ongoing.iter().rfind(is_same_fault).map_or(&self.nodes, |fault| &fault.nodes);
        (labelled(nodes), leader.map(|leader| label_in(nodes, leader)))
    }

    /// Binds the Byzantine nodes of the earlier run, and the audiences of their twins, to those of the new run.
    pub(crate) fn begin_byzantine_fault(&mut self, config: &ByzantineConfig, leader: Option<NodeId>) {
        let Some(role) = self.roles.byzantine else { return };
        for (labels, nodes) in role.audiences.into_iter().zip(config.audiences).chain([(role.nodes, config.nodes)]) {
            let mut taken = NodeSet::all(self.nodes.len()).difference(nodes);
            for label in labels.iter() {
                let node = self.best_node(label, taken, |node| (Some(label) == role.leader) == (Some(node) == leader));
                self.assign(label, node);
                taken.insert(node);
            }
        }
        let bound = |kind, groups| BoundFault { kind, groups, nodes: self.nodes.clone(), is_uncertain: false };
        let byzantine = bound(FaultKind::ByzantineNodes, vec![role.nodes]);
        let audiences = bound(FaultKind::Audiences, role.audiences.into());
        // If no node led in the earlier run, the fault had no role.
        let deviation = self.deviation(&byzantine, &byzantine.groups, role.leader, role.leader.and(leader));
        let deviation = deviation.or_else(|| self.different_overlap(&audiences));
        self.deviations.extend(deviation.map(|deviation| (config.from_us, deviation)));
        self.ongoing.extend([byzantine, audiences]);
    }

    fn begin_fault(&mut self, verb: &Verb, role: Option<&StepRole>, leader: Option<NodeId>) -> Verb {
        let size = self.nodes.len() as u8;
        let groups = node_groups(verb, size);
        let mut targets = groups.clone();
        // The largest side of a partition gets the remaining nodes.
        if matches!(verb, Verb::Partition { .. }) {
            targets.pop();
        }
        let leader_label = role.and_then(|role| role.leader);
        let mut taken = NodeSet::default();
        for label in leader_label.into_iter().chain(targets.iter().flat_map(|group| group.iter())) {
            if !taken.contains(self.nodes[label.index()]) {
                let has_role = |node| role.is_none() || (Some(label) == leader_label) == (Some(node) == leader);
                let node = self.best_node(label, taken, has_role);
                self.assign(label, node);
                taken.insert(node);
            }
        }

        let missing_leader = leader_label.filter(|label| leader.is_none() && hit_nodes(verb, size).contains(*label));
        let bound =
            relabel(&with_nodes(verb, |label| if Some(label) == missing_leader { LEADER } else { label }), &self.nodes);
        let is_uncertain = named_nodes(&bound).iter().any(|node| node.0 >= size);
        let fault = BoundFault { kind: FaultKind::Step(verb.clone()), groups, nodes: self.nodes.clone(), is_uncertain };
        if let Some(role) = role
            && !is_uncertain
            && let Some(deviation) = self.deviation(&fault, &targets, role.leader, leader)
        {
            self.deviations.push((role.at_us, deviation));
        }

        // A crash ends the pause of its node.
        if let Verb::Crash { node } = *verb {
            self.ongoing.retain(|fault| fault.key() != Some(FaultKey::Pause(node)));
        }
        if FaultKey::of(verb).is_some() || matches!(verb, Verb::Partition { .. }) {
            self.ongoing.push(fault);
        }
        bound
    }

    /// Returns the node that matches `label` best, among those that are not `taken`.
    fn best_node(&self, label: NodeId, taken: NodeSet, has_role: impl Fn(NodeId) -> bool) -> NodeId {
        let present = self.nodes[label.index()];
        let mismatches = |node: &NodeId| {
            let different_faults = || self.ongoing.iter().filter(|fault| !fault.treats_alike(label, *node));
            let changes_quorum = different_faults().any(BoundFault::affects_quorum);
            (changes_quorum, !has_role(*node), different_faults().count(), *node != present)
        };
        self.nodes.iter().copied().filter(|node| !taken.contains(*node)).min_by_key(mismatches).unwrap_or(present)
    }

    /// Lets `label` stand for `node`, whose previous label takes over the other node.
    fn assign(&mut self, label: NodeId, node: NodeId) {
        if let Some(previous) = self.nodes.iter().position(|other| *other == node) {
            self.nodes.swap(previous, label.index());
        }
    }

    fn deviation(
        &self,
        fault: &BoundFault,
        targets: &[NodeSet],
        leader_label: Option<NodeId>,
        leader: Option<NodeId>,
    ) -> Option<Deviation> {
        let expected = targets.iter().position(|group| leader_label.is_some_and(|label| group.contains(label)));
        let is_leader = |label: NodeId| Some(self.nodes[label.index()]) == leader;
        if leader.is_some() && expected != targets.iter().position(|group| group.iter().any(is_leader)) {
            return Some(if expected.is_some() { Deviation::HitsFollower } else { Deviation::HitsLeader });
        }
        self.different_overlap(fault)
    }

    fn different_overlap(&self, fault: &BoundFault) -> Option<Deviation> {
        let earlier = self.ongoing.iter().find(|earlier| !earlier.is_uncertain && !earlier.has_same_overlap(fault))?;
        Some(if matches!(earlier.kind, FaultKind::Audiences) { Deviation::OtherTwin } else { Deviation::Overlap })
    }
}

/// Replaces the labels in a step by their `nodes`. Roles stay.
fn relabel(verb: &Verb, nodes: &[NodeId]) -> Verb {
    with_nodes(verb, |label| nodes.get(label.index()).copied().unwrap_or(label))
}
