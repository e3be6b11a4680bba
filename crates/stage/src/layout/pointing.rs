//! Finds the link under the pointer, and the partition that a drag across the ring draws.

use super::flow::Flow;
use super::gutter::Gutter;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_views::geometry::Point;

/// The length from which a drag draws a partition, px.
const MIN_DRAG: f64 = 40.0;

impl Flow {
    /// Returns the ends of the link that is nearest to `at`, the lower one first, if one is within `max_distance`.
    pub fn link_at(&self, at: Point, max_distance: f64) -> Option<(NodeId, NodeId)> {
        let lane = self.lanes.iter().min_by(|one, other| one.distance(at).total_cmp(&other.distance(at)))?;
        (lane.distance(at) <= max_distance).then_some((lane.from.min(lane.to), lane.from.max(lane.to)))
    }
}

impl Gutter {
    /// Returns the smaller of the two groups into which the line through `start` and `end` divides the nodes. Returns
    /// `None` if the drag is too short, or leaves all nodes on one side.
    pub fn split(&self, start: Point, end: Point) -> Option<NodeSet> {
        let is_on_left = |node: &NodeId| {
            let centre = self.discs[node.index()].middle();
            (end.x - start.x) * (centre.y - start.y) < (end.y - start.y) * (centre.x - start.x)
        };
        let left: NodeSet = NodeId::all(self.discs.len()).filter(is_on_left).collect();
        let right = NodeSet::all(self.discs.len()).difference(left);
        let smaller = if left.len() <= right.len() { left } else { right };
        (start.distance(end) >= MIN_DRAG && !smaller.is_empty()).then_some(smaller)
    }
}
