//! The shapes of the history, as [`History::lay_out`] returns them. The core's display list also has paths and groups.

use crate::drawing;
use crate::geometry::Point;
use crate::spacetime::history::{History, Window};
use consensus_engine::session::Session;

pub use crate::drawing::{Align, Ink, Stroke, Style, Text};
pub use crate::geometry::Area;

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

impl History {
    /// Returns the diagram, and the event under the pointer.
    pub fn lay_out(&mut self, session: &Session, window: &Window) -> (Drawing, Option<u32>) {
        let (drawing::Drawing { shapes, marks }, hover) = self.draw(session, window);
        (Drawing { shapes: shapes.into_iter().filter_map(released).collect(), marks }, hover)
    }
}

/// Converts a shape. Returns `None` for a path or a group, which only figures have.
fn released(shape: drawing::Shape) -> Option<Shape> {
    let form = match shape.form {
        drawing::Form::Line(from, to) => Form::Line(from, to),
        drawing::Form::Polygon(corners) => Form::Polygon(corners),
        drawing::Form::Circle(middle, radius) => Form::Circle(middle, radius),
        drawing::Form::Box(area, radius) => Form::Box(area, radius),
        drawing::Form::Text(text) => Form::Text(text),
        drawing::Form::Path(_) | drawing::Form::Group(..) => return None,
    };
    Some(Shape { form, style: shape.style })
}
