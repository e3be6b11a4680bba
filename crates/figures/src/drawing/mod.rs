//! A display list: the shapes, texts and groups of a picture as plain data, in painting order.
//!
//! ```text
//! the page's diagram ───┐           ┌─ the page's canvas
//! a space–time figure ──┼─ Drawing ─┤
//! a figure of the rows ─┘           └─ figure::svg
//! ```
//!
//! Lengths are in CSS pixels. A drawing is independent of the output format. It names colours only by their roles,
//! which each renderer maps to its own palette.

mod path;
mod style;
mod text;

pub use path::{Path, PathCommand, Segment};
pub use style::{Ink, Stroke, Style};
pub use text::{Align, Text, line_height};

use consensus_views::geometry::{Point, Rect};

/// The geometry of a shape.
#[derive(Clone, Debug, PartialEq)]
pub enum Form {
    Line(Point, Point),
    /// A closed outline.
    Polygon(Vec<Point>),
    Path(Path),
    /// The centre and the radius.
    Circle(Point, f64),
    /// A rectangle, and the radius of its corners.
    Box(Rect, f64),
    Text(Text),
    /// An origin, and shapes whose coordinates are relative to it. They have their own styles.
    Group(Point, Vec<Shape>),
}

impl Form {
    fn move_down(&mut self, distance: f64) {
        match self {
            Form::Line(from, to) => {
                from.y += distance;
                to.y += distance;
            }
            Form::Polygon(corners) => corners.iter_mut().for_each(|corner| corner.y += distance),
            Form::Path(path) => path.move_down(distance),
            Form::Circle(position, _) | Form::Group(position, _) => position.y += distance,
            Form::Box(area, _) | Form::Text(Text { area, .. }) => area.y += distance,
        }
    }
}

/// One item of the display list: a geometry and the style in which it is painted.
#[derive(Clone, Debug, PartialEq)]
pub struct Shape {
    pub form: Form,
    pub style: Style,
    /// Whether the coordinates are whole pixels, so that an exported file can omit their decimals.
    pub whole_pixels: bool,
}

/// A picture that has been laid out and is ready to paint.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Drawing {
    /// The shapes, from back to front.
    pub shapes: Vec<Shape>,
    /// The bounding boxes of the event markers in a space–time diagram, including the crosses of lost messages.
    pub marks: Vec<Rect>,
}

impl Drawing {
    /// Returns the texts outside groups.
    pub fn texts(&self) -> impl Iterator<Item = &Text> {
        self.shapes.iter().filter_map(|shape| if let Form::Text(text) = &shape.form { Some(text) } else { None })
    }

    pub fn add(&mut self, form: Form, style: Style) {
        self.shapes.push(Shape { form, style, whole_pixels: false });
    }

    pub fn line(&mut self, from: Point, to: Point, stroke: Stroke) {
        self.add(Form::Line(from, to), Style::stroked(stroke));
    }

    pub fn write(&mut self, text: Text, ink: Ink) {
        self.add(Form::Text(text), Style::filled(ink));
    }

    /// Adds the shapes and marks of `other` on top of this drawing.
    pub(crate) fn append(&mut self, other: Drawing) {
        self.shapes.extend(other.shapes);
        self.marks.extend(other.marks);
    }

    /// Adds the shapes of `other` on top of this drawing, moved down by `distance`.
    pub(crate) fn append_lower(&mut self, mut other: Drawing, distance: f64) {
        other.shapes.iter_mut().for_each(|shape| shape.form.move_down(distance));
        self.shapes.extend(other.shapes);
    }

    /// Adds the shapes of `other` on top of this drawing, as one group whose coordinates are relative to `origin`.
    pub fn append_group(&mut self, other: Drawing, origin: Point) {
        self.add(Form::Group(origin, other.shapes), Style::default());
    }
}
