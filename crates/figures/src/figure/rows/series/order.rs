//! Chooses one order of the nodes' rows for a whole series of slides. Where possible, the nodes on each side of every
//! network partition are adjacent.

use crate::figure::rows::Rows;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_views::state::cluster::Side;

/// Returns the node and the twin (0 or 1) of each row. A node that is Byzantine at any moment runs as two twins
/// (`twins`), and gets a row for each.
pub(super) fn of<'a>(moments: impl Iterator<Item = &'a Rows>) -> Vec<(NodeId, usize)> {
    let mut count = 0;
    let mut byzantine = NodeSet::default();
    let mut partitions: Vec<Vec<NodeSet>> = Vec::new();
    let mut audiences = None;
    for Rows { cluster, twins, .. } in moments {
        count = cluster.nodes.len();
        let sides = cluster.sides.iter().map(|side| side.nodes).collect();
        if cluster.divided() && !partitions.contains(&sides) {
            partitions.push(sides);
        }
        if let Some(twins) = twins {
            byzantine = byzantine.union(twins.byzantine);
            audiences.get_or_insert([twins.audiences[0], twins.byzantine, twins.audiences[1]]);
        }
    }
    // Sort by the side in each partition. Then put the Byzantine nodes between their audiences, the two groups to which
    // their twins talk.
    let groupings = || partitions.iter().map(Vec::as_slice).chain(audiences.as_ref().map(|groups| &groups[..]));
    let mut nodes: Vec<NodeId> = NodeId::all(count).collect();
    nodes.sort_by_cached_key(|node| Vec::from_iter(groupings().map(|groups| group_of(*node, groups))));
    // Improve the order by local search.
    let cost = |nodes: &[NodeId]| partitions.iter().map(|sides| count_boundaries(nodes, sides)).sum::<usize>();
    while let Some(better) = single_moves(&nodes).find(|candidate| cost(candidate) < cost(&nodes)) {
        nodes = better;
    }
    let rows_of = |node: NodeId| (0..=usize::from(byzantine.contains(node))).map(move |twin| (node, twin));
    nodes.into_iter().flat_map(rows_of).collect()
}

/// Returns whether the rows of each side are adjacent in `order`.
pub(crate) fn keeps_together(order: &[(NodeId, usize)], sides: &[Side]) -> bool {
    let nodes: Vec<NodeId> = order.iter().map(|(node, _)| *node).collect();
    count_boundaries(&nodes, &Vec::from_iter(sides.iter().map(|side| side.nodes))) < sides.len()
}

fn group_of(node: NodeId, groups: &[NodeSet]) -> Option<usize> {
    groups.iter().position(|group| group.contains(node))
}

/// Counts the pairs of adjacent nodes that are on different sides.
fn count_boundaries(nodes: &[NodeId], sides: &[NodeSet]) -> usize {
    nodes.windows(2).filter(|pair| group_of(pair[0], sides) != group_of(pair[1], sides)).count()
}

/// Returns every order that results from moving one node to any index.
fn single_moves(nodes: &[NodeId]) -> impl Iterator<Item = Vec<NodeId>> + use<> {
    let nodes = nodes.to_vec();
    let count = nodes.len();
    (0..count * count).map(move |pair| {
        let mut candidate = nodes.clone();
        let (from, to) = (pair / count, pair % count);
        let node = candidate.remove(from);
        candidate.insert(to, node);
        candidate
    })
}
