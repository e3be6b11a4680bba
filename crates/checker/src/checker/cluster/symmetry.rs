//! Interchangeable nodes: the permutations under which a model stays the same.

use super::bounds::ClusterBounds;
use super::checked_properties::CheckedProperties;
use consensus_protocols::protocol::*;

/// The highest number of permutations: a state has a fingerprint for each.
pub const MOST: usize = 24;

/// A permutation of the nodes that changes nothing, with the permutation of the commands that follows from it.
#[derive(Clone, Debug)]
pub struct ClusterPermutation {
    /// By node: its new id.
    pub nodes: NodePermutation,
    /// By command: the one that takes its place.
    commands: Vec<u8>,
    /// Whether some command changes its place.
    pub moves_commands: bool,
}

impl ClusterPermutation {
    /// Returns the commands that take the place of `asked`, one bit each.
    pub fn commands(&self, asked: u32) -> u32 {
        let bits = self.commands.iter().enumerate().map(|(command, to)| (asked >> command & 1) << to);
        bits.fold(0, |all, bit| all | bit)
    }
}

/// Decides which nodes are interchangeable.
struct SymmetryClasses<'a> {
    symmetry: Option<Interchangeable>,
    checked: &'a CheckedProperties,
    bounds: &'a ClusterBounds,
}

impl SymmetryClasses<'_> {
    /// Returns the commands that clients ask of `node`, in their order.
    fn asked_at(&self, node: NodeId) -> impl Iterator<Item = usize> {
        (0..self.checked.commands.len()).filter(move |command| self.checked.at[*command] == Some(node))
    }

    /// Returns whether `node` can be interchangeable with any other node.
    fn nameless(&self, node: NodeId) -> bool {
        // A retry may go to any node.
        let unasked = || self.asked_at(node).next().is_none() && self.bounds.retries == 0;
        match self.symmetry {
            None => false,
            Some(Interchangeable::Silent) => {
                unasked() && self.checked.at.iter().all(Option::is_some) && !self.bounds.fires_at(node)
            }
            Some(Interchangeable::Unasked) => unasked(),
            Some(Interchangeable::SameValues) => true,
        }
    }

    fn alike(&self, one: NodeId, other: NodeId) -> bool {
        let values = |node| self.asked_at(node).map(|command| self.checked.commands[command].value);
        self.bounds.alike(one, other) && values(one).eq(values(other))
    }

    /// Returns the permutation to these ids, by node.
    fn permutation(&self, names: Vec<NodeId>) -> ClusterPermutation {
        let mut commands: Vec<u8> = (0..self.checked.commands.len() as u8).collect();
        for (node, name) in NodeId::all(self.checked.nodes).zip(&names) {
            for (from, to) in self.asked_at(node).zip(self.asked_at(*name)) {
                commands[from] = to as u8;
            }
        }
        ClusterPermutation { nodes: NodePermutation(names), moves_commands: !commands.is_sorted(), commands }
    }
}

/// Returns the permutations that change nothing, the identity first. In a large cluster these are some of them, which
/// is sound as well. Bounds and goals that name a node, and changes of the membership, distinguish nodes. `fresh`: the
/// search begins at the start of a run, so that every node has done only what the bounds allow.
pub fn permutations(
    symmetry: Option<Interchangeable>,
    checked: &CheckedProperties,
    bounds: &ClusterBounds,
    fresh: bool,
) -> Vec<ClusterPermutation> {
    let members = |command: &Command| command.value.membership().is_some();
    let symmetry = match symmetry {
        _ if checked.commands.iter().chain(&checked.done).any(members) => None,
        Some(Interchangeable::Silent) if !fresh => None,
        symmetry => symmetry,
    };
    let classes = SymmetryClasses { symmetry, checked, bounds };
    let mut left: Vec<NodeId> = NodeId::all(checked.nodes).filter(|node| classes.nameless(*node)).collect();
    let mut all = vec![NodeId::all(checked.nodes).collect::<Vec<_>>()];
    while let Some(&first) = left.first() {
        let (class, rest): (Vec<_>, Vec<_>) = left.into_iter().partition(|node| classes.alike(first, *node));
        left = rest;
        for (at, node) in class.iter().enumerate().skip(1) {
            if all.len() * (at + 1) > MOST {
                break;
            }
            // It keeps its place, or changes it with one of those before it.
            for before in 0..all.len() {
                for other in &class[..at] {
                    let mut names = all[before].clone();
                    names.swap(node.index(), other.index());
                    all.push(names);
                }
            }
        }
    }
    all.into_iter().map(|names| classes.permutation(names)).collect()
}
