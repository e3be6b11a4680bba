//! Network partitions and cut links in a space–time diagram: where they stop a message's arrow, and where the borders
//! between the sides of a partition are drawn. Each node is a horizontal line, and events are identified by number.

use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::simulation::{MessageRecord, World};
use consensus_simulation::sorting::CompactSort;
use consensus_views::state::run;

/// A partition or cut link that blocks one message.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Barrier {
    /// The event from which the message is blocked.
    pub since: u32,
    /// The event that removed the barrier, if any.
    pub until: Option<u32>,
    /// The nodes on the far side of the barrier, as seen from the sender.
    far_side: NodeSet,
}

impl Barrier {
    /// Returns the barrier that currently blocks a message in `world`, if any.
    pub(crate) fn of(world: &World, MessageRecord { from, to, .. }: MessageRecord) -> Option<Barrier> {
        let network = world.network();
        if !network.blocked(from, to) {
            return None;
        }
        Some(Barrier {
            since: world.events().saturating_sub(1),
            until: None,
            far_side: run::nodes(world).filter(|node| *node == to || network.is_parted(from, *node)).collect(),
        })
    }

    pub(crate) fn removed_in(self, event: u32) -> Barrier {
        Barrier { until: Some(event), ..self }
    }

    /// Returns the barrier as it was before the event `end`, or `None` if it did not exist yet.
    pub(crate) fn before(self, end: u32) -> Option<Barrier> {
        if self.since >= end {
            return None;
        }
        Some(Barrier { until: self.until.filter(|until| *until < end), ..self })
    }

    /// Returns the y coordinate at which an arrow from `from_y` to `to_y` is stopped: halfway between the first node on
    /// the far side and the node before it. `rows` holds each node's y coordinate.
    pub(crate) fn height(&self, rows: &[f64], from_y: f64, to_y: f64) -> f64 {
        let direction = (to_y - from_y).signum();
        let distance_to = |y: &f64| (y - from_y) * direction;
        let far_distances = self.far_side.iter().filter_map(|node| rows.get(node.index())).map(distance_to);
        let first_far = far_distances.filter(|distance| *distance > 0.0).fold(distance_to(&to_y), f64::min);
        let last_near = rows.iter().map(distance_to).filter(|distance| *distance < first_far).fold(0.0, f64::max);
        from_y + direction * (first_far + last_near) / 2.0
    }
}

/// How the network is partitioned from the event `since` on. An unpartitioned network has one side.
#[derive(Clone, Debug)]
pub(crate) struct Partition {
    pub since: u32,
    /// The groups of connected nodes, ordered by their lowest node id.
    pub sides: Vec<NodeSet>,
}

impl Partition {
    /// Returns the current partition of `world`.
    pub(crate) fn of(world: &World) -> Partition {
        let mut sides: Vec<NodeSet> = Vec::new();
        for node in run::nodes(world) {
            if !sides.iter().any(|side| side.contains(node)) {
                sides.push(run::nodes(world).filter(|other| !world.network().is_parted(node, *other)).collect());
            }
        }
        Partition { since: world.events().saturating_sub(1), sides }
    }

    /// Returns the y coordinates of the borders between the sides. Returns none if the nodes of a side are not adjacent
    /// in `rows`, since messages within that side would cross a border.
    pub(crate) fn borders(&self, rows: &[f64]) -> Vec<f64> {
        let side = |node: NodeId| self.sides.iter().position(|side| side.contains(node));
        let mut lines: Vec<_> = rows.iter().zip(NodeId::all(rows.len())).map(|(y, node)| (*y, side(node))).collect();
        lines.compact_sort_by(|a, b| a.0.total_cmp(&b.0));
        let separated_pairs = lines.windows(2).filter(|pair| pair[0].1 != pair[1].1);
        let borders: Vec<f64> = separated_pairs.map(|pair| (pair[0].0 + pair[1].0) / 2.0).collect();
        if borders.len() < self.sides.len() { borders } else { Vec::new() }
    }
}
