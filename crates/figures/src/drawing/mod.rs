//! The display list: shapes, texts and groups as plain data, in the order of painting.
//!
//! ```text
//! the page's diagram ───┐           ┌─ the page's canvas
//! a space–time figure ──┼─ Drawing ─┤
//! a figure of the rows ─┘           └─ figure::svg
//! ```
//!
//! Lengths are CSS pixels. A drawing knows no output format and no colour values: each painter has its own palette.

mod path;
mod style;
mod text;

pub use path::{Path, PathCommand, Segment};
pub use style::{Ink, Stroke, Style};
pub use text::line_height;
pub use text::{Align, Text};

use consensus_stage::geometry::{Point, Rect};

/// The outline of a shape.
#[derive(Clone, Debug, PartialEq)]
pub enum Form {
    Line(Point, Point),
    /// A closed outline.
    Polygon(Vec<Point>),
    Path(Path),
    /// The middle and the radius.
    Circle(Point, f64),
    /// A rectangle, and the radius of its corners.
    Box(Rect, f64),
    Text(Text),
    /// An origin, and shapes whose coordinates are relative to it. They have their own styles.
    Group(Point, Vec<Shape>),
}

impl Form {
    fn move_down(&mut self, by: f64) {
        match self {
            Form::Line(from, to) => (from.y, to.y) = (from.y + by, to.y + by),
            Form::Polygon(corners) => corners.iter_mut().for_each(|corner| corner.y += by),
            Form::Path(path) => path.move_down(by),
            Form::Circle(at, _) | Form::Group(at, _) => at.y += by,
            Form::Box(area, _) | Form::Text(Text { area, .. }) => area.y += by,
        }
    }
}

/// Something to paint.
#[derive(Clone, Debug, PartialEq)]
pub struct Shape {
    pub form: Form,
    pub style: Style,
    /// Whether its coordinates are whole pixels. A file then needs no decimals for them.
    pub whole_pixels: bool,
}

/// A picture that is laid out.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Drawing {
    /// From back to front.
    pub shapes: Vec<Shape>,
    /// The space of the markers on the nodes' lines and of the crosses of lost messages.
    pub(crate) marks: Vec<Rect>,
}

impl Drawing {
    #[doc(hidden)]
    pub fn add(&mut self, form: Form, style: Style) {
        self.shapes.push(Shape { form, style, whole_pixels: false });
    }

    #[doc(hidden)]
    pub fn line(&mut self, from: Point, to: Point, stroke: Stroke) {
        self.add(Form::Line(from, to), Style::stroked(stroke));
    }

    #[doc(hidden)]
    pub fn write(&mut self, text: Text, ink: Ink) {
        self.add(Form::Text(text), Style::filled(ink));
    }

    /// Puts `other` in front.
    pub(crate) fn append(&mut self, other: Drawing) {
        self.shapes.extend(other.shapes);
        self.marks.extend(other.marks);
    }

    /// Puts the shapes of `other` in front, moved down by `down`.
    pub(crate) fn append_lower(&mut self, mut other: Drawing, down: f64) {
        other.shapes.iter_mut().for_each(|shape| shape.form.move_down(down));
        self.shapes.extend(other.shapes);
    }

    /// Puts the shapes of `other` in front, as one group.
    #[doc(hidden)]
    pub fn append_group(&mut self, other: Drawing, origin: Point) {
        self.add(Form::Group(origin, other.shapes), Style::default());
    }
}
