//! The positions of the nodes, for the history's canvas, which reaches above and below the rows.

use consensus_engine::protocol::NodeId;
use consensus_presentation::geometry::Point;
use web_sys::Element;

/// The positions of the nodes on the stage, in CSS pixels.
#[derive(Debug, Default)]
pub struct Rows {
    /// The middle of each node, by its number.
    nodes: Vec<Point>,
    /// The diameter of a node.
    pub node: f64,
}

impl Rows {
    /// Reads the positions from the page.
    pub fn measure(&mut self, stage: &Element, nodes: usize) {
        let edge = stage.get_bounding_client_rect();
        self.nodes.clear();
        for node in NodeId::all(nodes) {
            let Ok(Some(element)) = stage.query_selector(&format!("#node-{}", node.0)) else {
                return self.nodes.clear();
            };
            let place = element.get_bounding_client_rect();
            self.node = place.height();
            let (x, y) = (place.x() + place.width() / 2.0, place.y() + place.height() / 2.0);
            self.nodes.push(Point { x: x - edge.x(), y: y - edge.y() });
        }
    }

    /// Returns whether the nodes have positions.
    pub fn known(&self) -> bool {
        !self.nodes.is_empty()
    }

    /// Returns the middle of a node.
    pub fn at(&self, node: NodeId) -> Point {
        self.nodes.get(node.index()).copied().unwrap_or(Point { x: 0.0, y: 0.0 })
    }
}
