//! Describes faults by the nodes that they hit and by the roles of those nodes.

use crate::scenario::Verb;
use consensus_protocols::protocol::{NodeId, NodeSet};
use std::convert::Infallible;

/// A step of a script, with the node that led when the step was first executed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepRole {
    pub(crate) at_us: u64,
    pub(crate) verb: Verb,
    pub leader: Option<NodeId>,
}

/// The nodes that turned Byzantine in a run, with the node that led at that moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ByzantineRole {
    pub(crate) nodes: NodeSet,
    /// For each twin, the honest nodes that hear it.
    pub(crate) audiences: [NodeSet; 2],
    pub(crate) leader: Option<NodeId>,
}

/// The roles at the faults of a run, as far as they are known.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct FaultRoles {
    pub(crate) steps: Vec<StepRole>,
    pub(crate) byzantine: Option<ByzantineRole>,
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
    pub(crate) fn of(verb: &Verb) -> Option<FaultKey> {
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
pub fn named_nodes(verb: &Verb) -> NodeSet {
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
