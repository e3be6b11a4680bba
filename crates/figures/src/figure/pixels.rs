//! Helpers that add shapes to a drawing at integer coordinates, for the parts of a figure that are laid out in whole
//! pixels.

use crate::drawing::{Align, Drawing, Form, Ink, Path, Segment, Shape, Stroke, Style, Text};
use consensus_views::geometry::{Point, Rect};
use consensus_views::text::Font;

/// A point: x, and y downwards.
pub type At = (i32, i32);

const ARROWHEAD_LENGTH: f64 = 8.0;
const ARROWHEAD_WIDTH: f64 = 6.0;

pub fn point((x, y): At) -> Point {
    Point { x: x.into(), y: y.into() }
}

/// Returns the pixel that is nearest to a point.
pub(crate) fn nearest(point: Point) -> At {
    (point.x.round() as i32, point.y.round() as i32)
}

fn add(drawing: &mut Drawing, form: Form, style: Style) {
    drawing.shapes.push(Shape { form, style, whole_pixels: true });
}

/// Draws a rectangle with its upper left corner at a point.
pub fn rect(drawing: &mut Drawing, (x, y): At, (width, height): At, radius: i32, style: Style) {
    let area = Rect::new(x.into(), y.into(), width.into(), height.into());
    add(drawing, Form::Box(area, radius.into()), style);
}

pub(crate) fn circle(drawing: &mut Drawing, centre: At, radius: i32, style: Style) {
    add(drawing, Form::Circle(point(centre), radius.into()), style);
}

/// Draws a hexagon with a corner at the top. Its corners lie between pixels.
pub(crate) fn hexagon(drawing: &mut Drawing, centre: At, radius: i32, style: Style) {
    drawing.add(Form::Path(Path::hexagon(point(centre), radius.into())), style);
}

pub fn line(drawing: &mut Drawing, from: At, to: At, stroke: Stroke) {
    add(drawing, Form::Line(point(from), point(to)), Style::stroked(stroke));
}

pub(crate) fn path(drawing: &mut Drawing, start: At, segments: &[Segment], stroke: Stroke) {
    add(drawing, Form::Path(Path { start: point(start), segments: segments.to_vec() }), Style::stroked(stroke));
}

/// Draws an × that extends `arm` pixels from its centre along each axis.
pub(crate) fn cross(drawing: &mut Drawing, centre: At, arm: i32, stroke: Stroke) {
    add(drawing, Form::Path(Path::cross(point(centre), arm.into())), Style::stroked(stroke));
}

/// Draws the head of an arrow that comes from `from` and ends at `tip`. Its other corners lie between pixels.
pub fn head(drawing: &mut Drawing, from: At, tip: At, ink: Ink) {
    let Point { x, y } = point((from.0 - tip.0, from.1 - tip.1));
    let length = (x * x + y * y).sqrt().max(1.0);
    let head = Path::arrowhead(point(tip), Point { x: x / length, y: y / length }, ARROWHEAD_LENGTH, ARROWHEAD_WIDTH);
    drawing.add(Form::Path(head.closed()), Style::filled(ink));
}

/// Draws left-aligned text that is vertically centred on `at`.
pub fn text(drawing: &mut Drawing, at: At, text: &str, font: Font, ink: Ink) {
    write(drawing, Text::new(text, point(at), Align::Left, font), ink);
}

/// Draws text that is centred on `at`.
pub fn centred(drawing: &mut Drawing, at: At, text: &str, font: Font, ink: Ink) {
    write(drawing, Text::new(text, point(at), Align::Middle, font), ink);
}

fn write(drawing: &mut Drawing, text: Text, ink: Ink) {
    if !text.words.is_empty() {
        add(drawing, Form::Text(text), Style::filled(ink));
    }
}
