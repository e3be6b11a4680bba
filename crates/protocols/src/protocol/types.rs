//! Nodes, values and commands: the basic types that protocols share with the engine.

use serde::{Deserialize, Serialize};
use std::fmt::Debug;

/// A node of the cluster, `0..n`. At most [`MAX_NODES`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct NodeId(pub u8);

/// The largest cluster that the playground runs.
pub const MAX_NODES: usize = 25;

impl NodeId {
    /// Returns the index of the node in a list with one item for each node.
    pub fn index(self) -> usize {
        usize::from(self.0)
    }

    /// Returns all nodes of a cluster of `n`, in order.
    pub fn all(n: usize) -> impl DoubleEndedIterator<Item = NodeId> + Clone {
        debug_assert!(n <= MAX_NODES);
        (0..n as u8).map(NodeId)
    }
}

impl Debug for NodeId {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        std::fmt::Display::fmt(self, f)
    }
}

impl std::fmt::Display for NodeId {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "n{}", self.0)
    }
}

/// A set of nodes as a bit mask: a vote count, a quorum, a group of a partition.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct NodeSet(pub u32);

impl NodeSet {
    /// Returns the set of all nodes of a cluster of `n`.
    pub fn all(n: usize) -> NodeSet {
        debug_assert!(n <= MAX_NODES);
        NodeSet((1 << n) - 1)
    }

    /// Returns the set that has only `node`.
    pub fn of(node: NodeId) -> NodeSet {
        NodeSet(1 << node.0)
    }

    /// Returns the nodes that are in either set.
    pub fn union(self, other: NodeSet) -> NodeSet {
        NodeSet(self.0 | other.0)
    }

    /// Returns the nodes that are in both sets.
    pub fn intersection(self, other: NodeSet) -> NodeSet {
        NodeSet(self.0 & other.0)
    }

    /// Returns the nodes of this set that are not in `other`.
    pub fn difference(self, other: NodeSet) -> NodeSet {
        NodeSet(self.0 & !other.0)
    }

    /// Returns this set without `node`.
    pub fn without(self, node: NodeId) -> NodeSet {
        self.difference(NodeSet::of(node))
    }

    /// Returns whether `other` has every node of this set.
    pub fn is_subset(self, other: NodeSet) -> bool {
        self.difference(other).is_empty()
    }

    /// Returns whether the sets have no node in common.
    pub fn is_disjoint(self, other: NodeSet) -> bool {
        self.intersection(other).is_empty()
    }

    /// Adds `node`. Returns whether it is new.
    pub fn insert(&mut self, node: NodeId) -> bool {
        let before = self.0;
        self.0 |= 1 << node.0;
        before != self.0
    }

    /// Removes `node`.
    pub fn remove(&mut self, node: NodeId) {
        self.0 &= !(1 << node.0);
    }

    /// Returns whether `node` is in the set.
    pub fn contains(self, node: NodeId) -> bool {
        self.0 & (1 << node.0) != 0
    }

    /// Returns the number of nodes in the set.
    pub fn len(self) -> usize {
        self.0.count_ones() as usize
    }

    /// Returns whether the set is empty.
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns the nodes in ascending order.
    pub fn iter(self) -> impl Iterator<Item = NodeId> + Clone {
        let mut rest = self.0;
        std::iter::from_fn(move || {
            if rest == 0 {
                return None;
            }
            let node = NodeId(rest.trailing_zeros() as u8);
            // Clear the lowest set bit.
            rest &= rest - 1;
            Some(node)
        })
    }
}

impl FromIterator<NodeId> for NodeSet {
    fn from_iter<I: IntoIterator<Item = NodeId>>(nodes: I) -> Self {
        let mut set = NodeSet::default();
        set.extend(nodes);
        set
    }
}

impl Extend<NodeId> for NodeSet {
    fn extend<I: IntoIterator<Item = NodeId>>(&mut self, nodes: I) {
        for node in nodes {
            self.insert(node);
        }
    }
}

impl Debug for NodeSet {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_set().entries(self.iter()).finish()
    }
}

/// Returns the size of a majority of `n` nodes. Any two majorities intersect.
pub fn majority(n: usize) -> usize {
    n / 2 + 1
}

/// Returns the highest number that a majority of `numbers` reaches. There is one number for each node.
pub fn reached_by_majority<T: Copy + Default + Ord>(numbers: impl Iterator<Item = T>) -> T {
    reached_by(numbers, majority)
}

/// Returns the highest number that `quorum(n)` of the `n` numbers reach, or the default if there are too few.
#[inline]
pub fn reached_by<T: Copy + Default + Ord>(numbers: impl Iterator<Item = T>, quorum: impl Fn(usize) -> usize) -> T {
    // An insertion sort in descending order, without unpredictable branches.
    let mut sorted = [T::default(); MAX_NODES];
    let mut count = 0;
    for mut number in numbers {
        for other in &mut sorted[..count] {
            (*other, number) = (number.max(*other), number.min(*other));
        }
        sorted[count] = number;
        count += 1;
    }
    sorted.get(quorum(count).wrapping_sub(1)).copied().unwrap_or_default()
}

/// A value that clients propose, interned as a number; the simulator stores its text. Values are numbered in the order
/// in which they first appear in the run. Protocols only copy and compare them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Value(pub u32);

/// A change of the cluster's members by one node. It is the value of a command like any other, but a protocol can recognise
/// it with [`Value::membership`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Membership {
    /// "add n3"
    Add(NodeId),
    /// "remove n3"
    Remove(NodeId),
}

impl Membership {
    /// Returns the members after the change. The last member stays, because an empty cluster could never change again.
    pub fn applied_to(self, members: NodeSet) -> NodeSet {
        let after = match self {
            Membership::Add(node) => members.union(NodeSet::of(node)),
            Membership::Remove(node) => members.without(node),
        };
        if after.is_empty() { members } else { after }
    }
}

/// The first value that encodes a membership change. Each node has two such values, add and remove, and all lie just
/// below the no-op's value.
const MEMBERSHIP_BASE: u32 = u32::MAX - 2 * MAX_NODES as u32;

impl From<Membership> for Value {
    fn from(change: Membership) -> Value {
        match change {
            Membership::Add(node) => Value(MEMBERSHIP_BASE + 2 * u32::from(node.0)),
            Membership::Remove(node) => Value(MEMBERSHIP_BASE + 2 * u32::from(node.0) + 1),
        }
    }
}

impl Value {
    /// Returns the membership change that the value encodes, if any.
    pub fn membership(self) -> Option<Membership> {
        let offset = self.0.checked_sub(MEMBERSHIP_BASE).filter(|offset| *offset < 2 * MAX_NODES as u32)?;
        let node = NodeId((offset / 2) as u8);
        Some(if offset % 2 == 0 { Membership::Add(node) } else { Membership::Remove(node) })
    }
}

/// Identifies a client, which belongs to the workload or was created by a `propose` step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ClientId(pub u32);

/// A command of a client. (`client`, `serial`) identifies the operation, so a repeated request contains an equal
/// command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Command {
    /// The client that submitted the command.
    pub client: ClientId,
    /// The client's sequence number for the operation, from 1.
    pub serial: u32,
    /// What the client proposes, or what the state machine should do.
    pub value: Value,
}

impl Command {
    /// The command that does nothing. It fills an index and is delivered, but the state machine ignores it.
    pub const NOOP: Command = Command { client: ClientId(u32::MAX), serial: 0, value: Value(u32::MAX) };

    /// Returns whether this is [`Command::NOOP`].
    pub fn is_noop(&self) -> bool {
        *self == Command::NOOP
    }
}

/// A reference to a snapshot of the state machine, which the simulator keeps. Protocols only pass it on, as in Raft's
/// InstallSnapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct SnapshotRef {
    /// The node that took it.
    pub taken_by: NodeId,
    /// The last index that it includes.
    pub position: u64,
}
