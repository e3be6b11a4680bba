//! Lists the majorities that the adversarial scheduler runs in isolation, to find out what can still be decided.

use consensus_protocols::protocol::{NodeId, NodeSet, majority};

/// The largest cluster in which every majority is tried.
pub(super) const MAX_EXHAUSTIVE_NODES: usize = 7;

/// Which alternative a simulated run takes whenever it has a choice. Trying both extremes is a cheap way to reach
/// different decisions.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Preference {
    /// The oldest message, and the first result of a random choice.
    First,
    /// The newest message, and the last result of a random choice.
    Last,
}

impl Preference {
    pub(crate) fn choose<T>(self, mut alternatives: impl DoubleEndedIterator<Item = T>) -> Option<T> {
        match self {
            Preference::First => alternatives.next(),
            Preference::Last => alternatives.next_back(),
        }
    }
}

/// A majority that runs in isolation, and how its steps are scheduled.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Majority {
    /// The node whose timers fire first.
    pub leader: NodeId,
    pub group: NodeSet,
    pub preference: Preference,
}

/// Returns the simple majorities. The scheduler plans with these for every protocol, because links depend on its plans.
pub(super) fn majorities(node_count: usize) -> impl Iterator<Item = Majority> {
    quorums(node_count, majority(node_count))
}

/// Returns the groups of `size` nodes to try, with every leader and with both preferences.
pub(super) fn quorums(node_count: usize, size: usize) -> impl Iterator<Item = Majority> {
    [Preference::First, Preference::Last].into_iter().flat_map(move |preference| {
        NodeId::all(node_count).flat_map(move |leader| led_by(leader, node_count, size, preference))
    })
}

/// Returns the groups of `size` nodes that include `leader`. Above [`MAX_EXHAUSTIVE_NODES`] nodes, returns only one.
fn led_by(leader: NodeId, node_count: usize, size: usize, preference: Preference) -> Vec<Majority> {
    if node_count > MAX_EXHAUSTIVE_NODES {
        let lowest_others = NodeId::all(node_count).filter(|node| *node != leader).take(size - 1);
        return vec![Majority { leader, group: lowest_others.chain([leader]).collect(), preference }];
    }
    let all_subsets = (0..1u32 << node_count).map(NodeSet);
    let groups = all_subsets.filter(|group| group.len() == size && group.contains(leader));
    groups.map(|group| Majority { leader, group, preference }).collect()
}
