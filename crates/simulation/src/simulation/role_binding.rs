//! Moves the faults of a script to the nodes that have the same roles as in an earlier run, whose leaders may have been
//! other nodes. This module is internal, and can change in any release.
//!
//! The script names nodes by their ids in the earlier run, its *labels*. Each fault is bound to nodes when it begins,
//! and its repair gets the same nodes.
//!
//! The two runs can elect their leaders at different times, so a node with the right role may have the wrong earlier
//! faults. Crashes, pauses and partitions decide whether a quorum remains, so matching them takes precedence over the
//! role. The role takes precedence over slowdowns and cut links. Each mismatch is recorded as a [`Deviation`].

use crate::scenario::{LEADER, Verb};
use consensus_protocols::protocol::{NodeId, NodeSet};
use std::convert::Infallible;

/// A step of a script, with the node that led when the step was first executed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepRole {
    pub at_us: u64,
    pub verb: Verb,
    pub leader: Option<NodeId>,
}

/// What a lasting fault and its repair have in common.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FaultKey {
    Crash(NodeId),
    Pause(NodeId),
    Slow(NodeId),
    Cut(NodeId, NodeId),
    SlowLink(NodeId, NodeId),
}

impl FaultKey {
    /// Returns the fault that a step begins or ends, if it is a lasting one of a node or a link.
    pub fn of(verb: &Verb) -> Option<FaultKey> {
        Some(match *verb {
            Verb::Crash { node } | Verb::Restart { node, .. } => FaultKey::Crash(node),
            Verb::Pause { node } | Verb::Resume { node } => FaultKey::Pause(node),
            Verb::Slow { node, .. } => FaultKey::Slow(node),
            Verb::Cut { from, to } | Verb::Join { from, to } => FaultKey::Cut(from, to),
            Verb::SlowLink { from, to, .. } => FaultKey::SlowLink(from, to),
            _ => return None,
        })
    }
}

/// Returns whether a step ends a fault of nodes or links.
pub fn is_repair(verb: &Verb) -> bool {
    use Verb::*;
    matches!(
        verb,
        Restart { .. } | Resume { .. } | Join { .. } | Heal | Slow { by_us: 0, .. } | SlowLink { by_us: 0, .. }
    )
}

/// Returns a step with each node replaced by `map`.
pub fn with_nodes(verb: &Verb, map: impl Fn(NodeId) -> NodeId) -> Verb {
    let Ok(mapped) = verb.map_nodes(|node| Ok::<_, Infallible>(map(node)));
    mapped
}

/// Returns the nodes and roles that a step names.
pub(crate) fn named_nodes(verb: &Verb) -> NodeSet {
    let named = std::cell::Cell::new(NodeSet::default());
    with_nodes(verb, |node| {
        named.set(named.get().union(NodeSet::of(node)));
        node
    });
    named.get()
}

/// Returns the sides of a partition of this many `nodes`, the largest one last.
pub fn sides(groups: &[NodeSet], nodes: u8) -> Vec<NodeSet> {
    let listed = groups.iter().copied().fold(NodeSet::default(), NodeSet::union);
    // A role stands for one of the nodes that are not listed.
    let unlisted = NodeSet::all(nodes.into()).difference(listed);
    let rest: NodeSet = unlisted.iter().take(usize::from(nodes).saturating_sub(listed.len())).collect();
    let mut sides: Vec<NodeSet> = groups.iter().copied().chain([rest]).filter(|side| !side.is_empty()).collect();
    if let Some(largest) = (0..sides.len()).max_by_key(|index| sides[*index].len()) {
        sides[largest..].rotate_left(1);
    }
    sides
}

/// Returns the nodes that a fault hits. A partition hits the sides that are smaller than its largest one.
pub fn hit_nodes(verb: &Verb, nodes: u8) -> NodeSet {
    match verb {
        Verb::Partition { groups } => {
            let sides = sides(groups, nodes);
            let largest = sides.last().map_or(0, |side| side.len());
            sides.into_iter().filter(|side| side.len() < largest).fold(NodeSet::default(), NodeSet::union)
        }
        Verb::Propose { .. } | Verb::ProposeOnce { .. } => NodeSet::default(),
        _ => named_nodes(verb),
    }
}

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
}

/// A fault with the nodes that it was bound to.
#[derive(Clone, Debug)]
struct BoundFault {
    /// The step, with labels.
    verb: Verb,
    /// The node that each label stood for when the fault began.
    nodes: Vec<NodeId>,
    /// Whether the run was given a role in place of a node. It may then have skipped the fault.
    is_uncertain: bool,
}

impl BoundFault {
    /// Returns each of the [`node_groups`] in the earlier run and in the new one.
    fn groups(&self) -> impl Iterator<Item = (NodeSet, NodeSet)> {
        let groups = node_groups(&self.verb, self.nodes.len() as u8).into_iter();
        groups.map(|labels| (labels, labels.iter().map(|label| self.nodes[label.index()]).collect()))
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
        !self.is_uncertain && matches!(self.verb, Verb::Crash { .. } | Verb::Pause { .. } | Verb::Partition { .. })
    }
}

/// Binds the steps of a script, in the order of their execution.
#[derive(Clone, Debug)]
pub(crate) struct RoleBinder {
    roles: Vec<StepRole>,
    /// The node that each label stands for.
    nodes: Vec<NodeId>,
    /// The faults that have not been repaired.
    ongoing: Vec<BoundFault>,
    /// The deviations so far, each with the time of its fault, µs.
    pub deviations: Vec<(u64, Deviation)>,
}

impl RoleBinder {
    pub fn new(roles: Vec<StepRole>, nodes: u8) -> RoleBinder {
        RoleBinder { roles, nodes: NodeId::all(nodes.into()).collect(), ongoing: Vec::new(), deviations: Vec::new() }
    }

    /// Returns the step with the nodes of the new run, in which `leader` leads. If it is a fault of the leader and no
    /// node leads, it names that role, so that the run skips it.
    pub fn bind(&mut self, at_us: Option<u64>, verb: &Verb, leader: Option<NodeId>) -> Verb {
        let key = FaultKey::of(verb);
        if let Some(index) = self.ongoing.iter().rposition(|fault| key.is_some() && FaultKey::of(&fault.verb) == key) {
            let bound = relabel(verb, &self.ongoing[index].nodes);
            if is_repair(verb) {
                self.ongoing.remove(index);
            }
            return bound;
        }
        self.ongoing.retain(|fault| {
            !matches!(
                (&fault.verb, verb),
                (Verb::Partition { .. }, Verb::Partition { .. } | Verb::Heal) | (Verb::Cut { .. }, Verb::Heal)
            )
        });

        let role = self.roles.iter().find(|role| Some(role.at_us) == at_us && role.verb == *verb).cloned();
        match role {
            // The scenario itself has chosen the node.
            None if verb.is_proposal() => verb.clone(),
            _ if is_repair(verb) || verb.is_proposal() => relabel(verb, &self.nodes),
            _ => self.begin_fault(verb, role.as_ref(), leader),
        }
    }

    fn begin_fault(&mut self, verb: &Verb, role: Option<&StepRole>, leader: Option<NodeId>) -> Verb {
        let size = self.nodes.len() as u8;
        let mut targets = node_groups(verb, size);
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
        let fault = BoundFault { verb: verb.clone(), nodes: self.nodes.clone(), is_uncertain };
        if let Some(role) = role
            && !is_uncertain
            && let Some(deviation) = self.deviation(&fault, &targets, role.leader, leader)
        {
            self.deviations.push((role.at_us, deviation));
        }

        // A crash ends the pause of its node.
        if let Verb::Crash { node } = *verb {
            self.ongoing.retain(|fault| fault.verb != Verb::Pause { node });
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
        let differs = |earlier: &BoundFault| !earlier.is_uncertain && !earlier.has_same_overlap(fault);
        self.ongoing.iter().any(differs).then_some(Deviation::Overlap)
    }
}

/// Replaces the labels in a step by their `nodes`. Roles stay.
fn relabel(verb: &Verb, nodes: &[NodeId]) -> Verb {
    with_nodes(verb, |label| nodes.get(label.index()).copied().unwrap_or(label))
}
