//! The shapes of the diagram, as [`lay_out`](SpacetimeDiagram::lay_out) returns them. The core's display list also has paths and groups, and
//! uses another rectangle.

use crate::drawing;
use crate::spacetime::diagram::{SpacetimeDiagram, Window};
use consensus_engine::session::Session;
use consensus_stage::geometry::{Point, Rect};

pub use crate::drawing::{Align, Ink, Stroke, Style};
pub use consensus_stage::geometry::Area;

/// The outline of a shape.
#[derive(Clone, Debug, PartialEq)]
pub enum Form {
    Line(Point, Point),
    /// A closed outline.
    Polygon(Vec<Point>),
    /// The middle and the radius.
    Circle(Point, f64),
    /// A rectangle, and the radius of its corners.
    Box(Area, f64),
    Text(Text),
}

/// One line of text.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Text {
    pub words: String,
    /// The space that it needs in the widest common font.
    pub area: Area,
    pub size: f64,
    pub bold: bool,
    /// The side of its area at which it is aligned. This shows in a narrower font.
    pub align: Align,
}

impl Text {
    /// Returns the point on its side `align`, at half its height.
    pub fn anchor(&self) -> Point {
        let Area { left, top, right, bottom } = self.area;
        let x = match self.align {
            Align::Left => left,
            Align::Middle => (left + right) / 2.0,
            Align::Right => right,
        };
        Point { x, y: (top + bottom) / 2.0 }
    }
}

/// Something to paint.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Shape {
    pub form: Form,
    pub style: Style,
}

/// A diagram that is laid out.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Drawing {
    /// From back to front.
    pub shapes: Vec<Shape>,
    /// The space of the markers on the nodes' lines and of the crosses of lost messages.
    pub marks: Vec<Area>,
}

impl Drawing {
    /// Returns all texts.
    pub fn texts(&self) -> impl Iterator<Item = &Text> {
        self.shapes.iter().filter_map(|shape| match &shape.form {
            Form::Text(text) => Some(text),
            _ => None,
        })
    }
}

impl SpacetimeDiagram {
    /// Returns the diagram, and the event under the pointer.
    pub fn lay_out(&mut self, session: &Session, window: &Window) -> (Drawing, Option<u32>) {
        let (drawing::Drawing { shapes, marks }, hover) = self.draw(session, window);
        let shapes = shapes.into_iter().filter_map(released).collect();
        (Drawing { shapes, marks: marks.into_iter().map(edges).collect() }, hover)
    }
}

/// Converts a shape. Returns `None` for a path or a group, which only figures have.
fn released(shape: drawing::Shape) -> Option<Shape> {
    let form = match shape.form {
        drawing::Form::Line(from, to) => Form::Line(from, to),
        drawing::Form::Polygon(corners) => Form::Polygon(corners),
        drawing::Form::Circle(middle, radius) => Form::Circle(middle, radius),
        drawing::Form::Box(area, radius) => Form::Box(edges(area), radius),
        drawing::Form::Text(drawing::Text { words, area, size, bold, align }) => {
            Form::Text(Text { words, area: edges(area), size, bold, align })
        }
        drawing::Form::Path(_) | drawing::Form::Group(..) => return None,
    };
    Some(Shape { form, style: shape.style })
}

fn edges(rect: Rect) -> Area {
    Area { left: rect.x, top: rect.y, right: rect.right(), bottom: rect.bottom() }
}
