//! One order of the rows for several moments. It keeps the nodes of each side of the network together, where it can.

use crate::figure::rows::Rows;
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_stage::state::cluster::Side;

/// Returns the node and the face of each row. A node that lies at any of the moments has two rows.
pub fn of<'a>(moments: impl Iterator<Item = &'a Rows>) -> Vec<(NodeId, usize)> {
    let (mut count, mut liars) = (0, NodeSet::default());
    let (mut partitions, mut audiences): (Vec<Vec<NodeSet>>, _) = (Vec::new(), None);
    for Rows { cluster, faces, .. } in moments {
        count = cluster.nodes.len();
        let sides = cluster.sides.iter().map(|side| side.nodes).collect();
        if cluster.divided() && !partitions.contains(&sides) {
            partitions.push(sides);
        }
        if let Some(faces) = faces {
            liars = liars.union(faces.liars);
            audiences.get_or_insert([faces.audiences[0], faces.liars, faces.audiences[1]]);
        }
    }
    // Liars stand between their audiences.
    let groupings = || partitions.iter().map(Vec::as_slice).chain(audiences.as_ref().map(|groups| &groups[..]));
    let mut nodes: Vec<NodeId> = NodeId::all(count).collect();
    nodes.sort_by_cached_key(|node| Vec::from_iter(groupings().map(|groups| group_of(*node, groups))));
    let cost = |nodes: &[NodeId]| partitions.iter().map(|sides| borders(nodes, sides)).sum::<usize>();
    while let Some(better) = with_one_moved(&nodes).find(|other| cost(other) < cost(&nodes)) {
        nodes = better;
    }
    let faces = |node: NodeId| (0..=usize::from(liars.contains(node))).map(move |face| (node, face));
    nodes.into_iter().flat_map(faces).collect()
}

/// Returns whether the rows of each side are adjacent in `order`.
pub fn keeps_together(order: &[(NodeId, usize)], sides: &[Side]) -> bool {
    let nodes: Vec<NodeId> = order.iter().map(|(node, _)| *node).collect();
    borders(&nodes, &Vec::from_iter(sides.iter().map(|side| side.nodes))) < sides.len()
}

fn group_of(node: NodeId, groups: &[NodeSet]) -> Option<usize> {
    groups.iter().position(|group| group.contains(node))
}

/// Returns how many neighbours are on different sides.
fn borders(nodes: &[NodeId], sides: &[NodeSet]) -> usize {
    nodes.windows(2).filter(|pair| group_of(pair[0], sides) != group_of(pair[1], sides)).count()
}

/// Returns each order in which one of `nodes` has another place.
fn with_one_moved(nodes: &[NodeId]) -> impl Iterator<Item = Vec<NodeId>> + use<> {
    let (nodes, count) = (nodes.to_vec(), nodes.len());
    (0..count * count).map(move |pair| {
        let mut other = nodes.clone();
        let node = other.remove(pair / count);
        other.insert(pair % count, node);
        other
    })
}
