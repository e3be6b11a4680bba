//! Computes the path of a message between two nodes: a straight lane on the page, and a curve in an exported figure.

use super::arc::Arc;
use super::gutter::Gutter;
use super::lanes::{END_GAP, edge_towards};
use consensus_protocols::protocol::NodeId;
use consensus_views::geometry::Point;

/// The distance between a lane and the middle of its link, as a fraction of the font size.
const LANE_OFFSET: f64 = 0.2;
/// The width of a reply's arc relative to its request's. It is flatter, so that the two messages do not collide.
const REPLY_WIDTH: f64 = 0.78;
/// The vertical distance from an arc's ends to the centres of their nodes, as a fraction of a node's height.
const END_OFFSET: f64 = 0.13;
/// An arc takes the first fraction of the available width, plus up to the second in proportion to the rows it spans.
const BASE_WIDTH_SHARE: f64 = 0.16;
const SPAN_WIDTH_SHARE: f64 = 0.84;
/// The gap that an arc leaves to its target and to the left edge of the gutter, px.
const GAP: f64 = 2.0;

impl Gutter {
    /// Returns the path from one node to another. `is_reply` and `margin` shape a curved one.
    pub(super) fn path(&self, from: NodeId, to: NodeId, is_reply: bool, margin: f64) -> Arc {
        match &self.lanes {
            Some(lanes) => self.straight_path(from, to, lanes.senders),
            None => self.curve(from, to, is_reply, margin),
        }
    }

    /// Returns the path of a lane. If the nodes are in a column, it begins at the x coordinate `senders`.
    pub(super) fn straight_path(&self, from: NodeId, to: NodeId, senders: Option<f64>) -> Arc {
        let sender = self.endpoint(from, to);
        let receiver = self.endpoint(to, from);
        if let Some(x) = senders {
            let end = Point { x: self.path_ends[to.index()] - END_GAP, y: receiver.middle().y };
            return Arc::straight(Point { x, y: sender.middle().y }, end);
        }
        let start = edge_towards(sender, receiver.middle());
        let end = edge_towards(receiver, sender.middle());
        let shift = LANE_OFFSET * self.font / start.distance(end).max(1.0);
        let to_the_right =
            |point: Point| Point { x: point.x - shift * (end.y - start.y), y: point.y + shift * (end.x - start.x) };
        Arc::straight(to_the_right(start), to_the_right(end))
    }

    /// Returns the arc between two nodes. Even the widest arcs leave `margin` free at the left edge.
    fn curve(&self, from: NodeId, to: NodeId, is_reply: bool, margin: f64) -> Arc {
        let (start, end) = (self.endpoint(from, to), self.endpoint(to, from));
        let (start_y, end_y) = (start.middle().y, end.middle().y);
        let (top, bottom) = (start_y.min(end_y), start_y.max(end_y));

        // The more rows an arc spans, the further it bulges to the left.
        let spanned_rows = self.discs.iter().filter(|disc| (top..bottom).contains(&disc.middle().y)).count() as f64;
        let share = BASE_WIDTH_SHARE + SPAN_WIDTH_SHARE * spanned_rows / (self.discs.len() - 1).max(1) as f64;
        let available = (self.turn_limit - self.area.x - margin).max(0.0);
        let request_width = (available * share).min(bottom - top + start.height);
        let width = if is_reply { request_width * REPLY_WIDTH } else { request_width };
        let min_x = self.area.x + GAP;
        let end_x = (self.path_ends[to.index()] - GAP).max(min_x);
        let turn = (self.turn_limit - width.max(self.font)).clamp(min_x, end_x);

        // The ends are off-centre, so that arcs from above and from below do not share an arrowhead.
        let offset = (end_y - start_y).signum() * END_OFFSET * start.height;
        let from = Point { x: start.x, y: start_y + offset };
        let to = Point { x: end_x, y: end_y - offset };
        Arc::curved(from, to, turn)
    }
}
