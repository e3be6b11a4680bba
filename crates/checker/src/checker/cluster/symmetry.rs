//! Symmetry reduction: finds the permutations of node ids that leave a model's behaviour unchanged. A search treats
//! states that differ only by such a permutation as one.
//!
//! For example, if n1 and n2 are only acceptors, "n1 has promised and n2 has not" and its mirror image are one state.

use super::bounds::ClusterBounds;
use super::checked_properties::CheckedProperties;
use consensus_protocols::protocol::*;

/// Limits the number of permutations, because every step computes a fingerprint for each.
pub(crate) const MAX_PERMUTATIONS: usize = 24;

/// A permutation of interchangeable nodes, with the matching permutation of the commands that they receive.
#[derive(Clone, Debug)]
pub(crate) struct ClusterPermutation {
    /// The new id of each node.
    pub nodes: NodePermutation,
    /// The new index of each command.
    commands: Vec<u8>,
    /// Whether `commands` differs from the identity.
    pub moves_commands: bool,
}

impl ClusterPermutation {
    /// Permutes a bit set of command indices.
    pub(super) fn commands(&self, requested: u32) -> u32 {
        let mut permuted = 0;
        for (old_index, new_index) in self.commands.iter().enumerate() {
            let bit = (requested >> old_index) & 1;
            permuted |= bit << new_index;
        }
        permuted
    }
}

/// Decides which nodes are interchangeable.
struct SymmetryClasses<'a> {
    symmetry: Option<Interchangeable>,
    checked: &'a CheckedProperties,
    bounds: &'a ClusterBounds,
}

impl SymmetryClasses<'_> {
    /// Returns the indices of the commands that clients send to `node`, in order.
    fn requests_at(&self, node: NodeId) -> impl Iterator<Item = usize> {
        (0..self.checked.commands.len()).filter(move |command| self.checked.at[*command] == Some(node))
    }

    /// Returns whether `node` meets the protocol's condition for being swapped with another node.
    /// `Silent` nodes get neither requests nor timeouts, and `Unasked` nodes get no requests. With `SameValues`, any
    /// node qualifies, and `are_interchangeable` compares the requests.
    fn is_permutable(&self, node: NodeId) -> bool {
        // A retry may go to any node.
        let gets_no_requests = || self.requests_at(node).next().is_none() && self.bounds.retries == 0;
        match self.symmetry {
            None => false,
            Some(Interchangeable::Silent) => {
                gets_no_requests() && self.checked.at.iter().all(Option::is_some) && !self.bounds.fires_at(node)
            }
            Some(Interchangeable::Unasked) => gets_no_requests(),
            Some(Interchangeable::SameValues) => true,
        }
    }

    /// Returns whether both nodes have the same bounds and receive requests for the same values.
    fn are_interchangeable(&self, one: NodeId, other: NodeId) -> bool {
        let values = |node| self.requests_at(node).map(|command| self.checked.commands[command].value);
        self.bounds.alike(one, other) && values(one).eq(values(other))
    }

    /// Builds the permutation that maps node `i` to `new_ids[i]`.
    fn permutation(&self, new_ids: Vec<NodeId>) -> ClusterPermutation {
        let mut commands: Vec<u8> = (0..self.checked.commands.len() as u8).collect();
        for (node, new_id) in NodeId::all(self.checked.nodes).zip(&new_ids) {
            for (from, to) in self.requests_at(node).zip(self.requests_at(*new_id)) {
                commands[from] = to as u8;
            }
        }
        ClusterPermutation { nodes: NodePermutation(new_ids), moves_commands: !commands.is_sorted(), commands }
    }
}

/// Returns up to [`MAX_PERMUTATIONS`] symmetries of the model, the identity first. Using only some is still sound.
///
/// Membership changes, and bounds or goals that name a node, break symmetry. `from_start` says that the search begins
/// at the start of a run, so that every node has done only what the bounds allow.
pub(crate) fn permutations(
    symmetry: Option<Interchangeable>,
    checked: &CheckedProperties,
    bounds: &ClusterBounds,
    from_start: bool,
) -> Vec<ClusterPermutation> {
    let changes_membership = |command: &Command| command.value.membership().is_some();
    let symmetry = match symmetry {
        _ if checked.commands.iter().chain(&checked.done).any(changes_membership) => None,
        Some(Interchangeable::Silent) if !from_start => None,
        symmetry => symmetry,
    };
    let classes = SymmetryClasses { symmetry, checked, bounds };

    let mut unclassified: Vec<NodeId> =
        NodeId::all(checked.nodes).filter(|node| classes.is_permutable(*node)).collect();
    let identity: Vec<NodeId> = NodeId::all(checked.nodes).collect();
    let mut mappings = vec![identity];
    while let Some(&first) = unclassified.first() {
        let (class, rest): (Vec<_>, Vec<_>) =
            unclassified.into_iter().partition(|node| classes.are_interchangeable(first, *node));
        unclassified = rest;
        add_permutations_of_class(&mut mappings, &class);
    }
    mappings.into_iter().map(|new_ids| classes.permutation(new_ids)).collect()
}

/// Combines `mappings` with the permutations of as many nodes of `class` as [`MAX_PERMUTATIONS`] allows.
fn add_permutations_of_class(mappings: &mut Vec<Vec<NodeId>>, class: &[NodeId]) {
    for (index, node) in class.iter().enumerate().skip(1) {
        if mappings.len() * (index + 1) > MAX_PERMUTATIONS {
            break;
        }
        // Keep each existing mapping, and add a copy for every swap of `node` with an earlier node of its class.
        for existing in 0..mappings.len() {
            for other in &class[..index] {
                let mut new_ids = mappings[existing].clone();
                new_ids.swap(node.index(), other.index());
                mappings.push(new_ids);
            }
        }
    }
}
