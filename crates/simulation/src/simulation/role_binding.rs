//! Moves the faults of a script to the nodes that have the same roles as in an earlier run, whose leaders may have been
//! other nodes. This module is internal, and can change in any release.
//!
//! The script names nodes by their ids in the earlier run, its *labels*. Each fault is bound to nodes when it begins,
//! and its repair gets the same nodes.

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

    /// Returns the two ends of the link, or the node twice.
    fn labels(self) -> [NodeId; 2] {
        match self {
            FaultKey::Crash(node) | FaultKey::Pause(node) | FaultKey::Slow(node) => [node; 2],
            FaultKey::Cut(from, to) | FaultKey::SlowLink(from, to) => [from, to],
        }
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

/// The roles of the nodes at one moment of the new run.
#[derive(Clone, Copy)]
pub(crate) struct PresentRoles {
    pub leader: Option<NodeId>,
    pub running: NodeSet,
}

/// Binds the steps of a script, in the order of their execution.
#[derive(Clone, Debug)]
pub(crate) struct RoleBinder {
    roles: Vec<StepRole>,
    /// The node that each label stands for.
    nodes: Vec<NodeId>,
    /// The faults that have not been repaired, each with the value of `nodes` at its beginning.
    ongoing: Vec<(FaultKey, Vec<NodeId>)>,
}

impl RoleBinder {
    pub fn new(roles: Vec<StepRole>, nodes: u8) -> RoleBinder {
        RoleBinder { roles, nodes: NodeId::all(nodes.into()).collect(), ongoing: Vec::new() }
    }

    /// Returns the step with the nodes of the new run. If it is a fault of the leader and no node leads, it names that
    /// role, so that the run skips it.
    pub fn bind(&mut self, at_us: Option<u64>, verb: &Verb, present: PresentRoles) -> Verb {
        let key = FaultKey::of(verb);
        if let Some(index) = self.ongoing.iter().rposition(|(ongoing, _)| Some(*ongoing) == key) {
            let bound = relabel(verb, &self.ongoing[index].1);
            if is_repair(verb) {
                self.ongoing.remove(index);
            }
            return bound;
        }
        if *verb == Verb::Heal {
            self.ongoing.retain(|(key, _)| !matches!(key, FaultKey::Cut(..)));
        }

        let role = self.roles.iter().find(|role| Some(role.at_us) == at_us && role.verb == *verb);
        let hit = hit_nodes(verb, self.nodes.len() as u8);
        let mut missing_leader = None;
        match (role.map(|role| role.leader), present.leader) {
            // The scenario itself has chosen the node.
            (None, _) if verb.is_proposal() => return verb.clone(),
            _ if is_repair(verb) || verb.is_proposal() => {}
            (Some(Some(label)), Some(leader)) => self.assign(label, leader),
            (Some(Some(label)), None) if hit.contains(label) => missing_leader = Some(label),
            (Some(None), Some(leader)) => self.spare(leader, hit, present.running),
            _ => {}
        }
        if !is_repair(verb) {
            self.match_ongoing_faults(hit, present.leader);
            self.ongoing.extend(key.map(|key| (key, self.nodes.clone())));
        }
        relabel(&with_nodes(verb, |label| if Some(label) == missing_leader { LEADER } else { label }), &self.nodes)
    }

    /// Lets `label` stand for `node`, whose previous label takes over the other node.
    fn assign(&mut self, label: NodeId, node: NodeId) {
        if let Some(previous) = self.nodes.iter().position(|other| *other == node) {
            self.nodes.swap(previous, label.index());
        }
    }

    /// Lets each `hit` label of a follower stand for a follower with the same ongoing faults, if there is one. Binding
    /// the leader may have given that label another node.
    fn match_ongoing_faults(&mut self, hit: NodeSet, leader: Option<NodeId>) {
        let labels = NodeSet::all(self.nodes.len());
        for label in hit.intersection(labels).iter() {
            let node = self.nodes[label.index()];
            if Some(node) == leader || self.has_same_faults(label, node) {
                continue;
            }
            let mut others = labels.difference(hit).iter().map(|other| self.nodes[other.index()]);
            if let Some(other) = others.find(|other| Some(*other) != leader && self.has_same_faults(label, *other)) {
                self.assign(label, other);
            }
        }
    }

    /// Returns whether the ongoing faults affect `node` in the new run as they affect `label` in the earlier one.
    fn has_same_faults(&self, label: NodeId, node: NodeId) -> bool {
        self.ongoing.iter().all(|(key, nodes)| {
            key.labels().iter().all(|faulty| (*faulty == label) == (nodes.get(faulty.index()) == Some(&node)))
        })
    }

    /// Gives the leader a label that is not `hit`, if a running node has one.
    fn spare(&mut self, leader: NodeId, hit: NodeSet, running: NodeSet) {
        if !hit.iter().any(|label| self.nodes.get(label.index()) == Some(&leader)) {
            return;
        }
        let is_spare = |label: &NodeId| !hit.contains(*label) && running.contains(self.nodes[label.index()]);
        if let Some(label) = NodeId::all(self.nodes.len()).find(is_spare) {
            self.assign(label, leader);
        }
    }
}

/// Replaces the labels in a step by their `nodes`. Roles stay.
fn relabel(verb: &Verb, nodes: &[NodeId]) -> Verb {
    with_nodes(verb, |label| nodes.get(label.index()).copied().unwrap_or(label))
}
