//! Converts the shapes of a figure into the drawing operators of a PDF page.

use super::font::Font;
use consensus_figures::drawing::{Align, Form, Ink, Path, PathCommand, Shape, Style, Text};
use consensus_figures::figure::Document;
use consensus_figures::figure::palette::{self, FAINT, SHADE};
use consensus_views::geometry::{Point, Rect};
use consensus_views::text::printable;
use pdf_writer::{Content, Name, Str};

/// The names of the regular and the bold font among the resources of a page.
pub(super) const FONTS: [Name<'_>; 2] = [Name(b"Regular"), Name(b"Bold")];
/// The names and opacities of the graphics states for dimmed shapes and for shaded areas.
pub(super) const OPACITIES: [(Name<'_>, f32); 2] = [(Name(b"Faint"), FAINT as f32), (Name(b"Shade"), SHADE as f32)];

/// The distance from an end point to its control point in the Bézier curve that approximates a unit quarter circle.
const BEZIER_KAPPA: f32 = 0.552_284_8;

/// Returns the content stream of a page. `scale` is the size of a pixel in points.
pub(super) fn content(document: &Document, scale: f32, fonts: &mut [Font; 2]) -> Vec<u8> {
    let mut painter = Painter { content: Content::new(), fonts };
    // Flip the y axis, which points down in a figure and up in PDF. The miter limit is SVG's default.
    painter.content.transform([scale, 0.0, 0.0, -scale, 0.0, scale * document.height as f32]).set_miter_limit(4.0);
    document.drawing.shapes.iter().for_each(|shape| painter.shape(shape));
    painter.content.finish().into_vec()
}

struct Painter<'a> {
    content: Content,
    fonts: &'a mut [Font; 2],
}

impl Painter<'_> {
    fn shape(&mut self, Shape { form, style, whole_pixels }: &Shape) {
        self.content.save_state();
        self.set_style(style);
        match form {
            Form::Line(from, to) => self.path(&Path::through(*from, [*to])),
            Form::Polygon(corners) => self.polygon(corners),
            Form::Path(path) => self.path(path),
            Form::Circle(centre, radius) => {
                self.rounded_rect(Rect::around(*centre, 2.0 * radius, 2.0 * radius), *radius)
            }
            Form::Box(area, radius) => self.rounded_rect(*area, *radius),
            Form::Text(text) => self.text(text, *whole_pixels),
            Form::Group(origin, shapes) => {
                self.content.transform([1.0, 0.0, 0.0, 1.0, origin.x as f32, origin.y as f32]);
                shapes.iter().for_each(|shape| self.shape(shape));
            }
        }
        // Paint the path. Text and groups have already been painted.
        match (form, style.fill, style.stroke) {
            (Form::Text(_) | Form::Group(..), ..) => &mut self.content,
            (_, Some(_), Some(_)) => self.content.fill_nonzero_and_stroke(),
            (_, Some(_), None) => self.content.fill_nonzero(),
            (_, None, Some(_)) => self.content.stroke(),
            (_, None, None) => self.content.end_path(),
        };
        self.content.restore_state();
    }

    fn set_style(&mut self, style: &Style) {
        let [(faint, _), (shade, _)] = OPACITIES;
        if style.faint {
            self.content.set_parameters(faint);
        } else if style.fill == Some(Ink::Shade) && style.stroke.is_none() {
            self.content.set_parameters(shade);
        }
        if let Some([red, green, blue]) = palette::fill(style).map(rgb) {
            self.content.set_fill_rgb(red, green, blue);
        }
        if let Some(stroke) = style.stroke {
            let [red, green, blue] = rgb(palette::colour(stroke.ink));
            self.content.set_stroke_rgb(red, green, blue).set_line_width(stroke.width as f32);
            self.content.set_dash_pattern(stroke.dashes.iter().map(|length| *length as f32), 0.0);
        }
    }

    fn polygon(&mut self, corners: &[Point]) {
        if let [first, others @ ..] = corners {
            self.path(&Path::through(*first, others.iter().copied()));
            self.content.close_path();
        }
    }

    fn path(&mut self, path: &Path) {
        for command in path.commands() {
            match command {
                PathCommand::MoveTo(to) => self.content.move_to(to.x as f32, to.y as f32),
                PathCommand::LineTo(to) => self.content.line_to(to.x as f32, to.y as f32),
                PathCommand::Close => self.content.close_path(),
            };
        }
    }

    /// Outlines a rectangle with round corners.
    fn rounded_rect(&mut self, area: Rect, radius: f64) {
        let [left, top, right, bottom] = [area.x, area.y, area.right(), area.bottom()].map(|edge| edge as f32);
        let radius = radius.min(area.width / 2.0).min(area.height / 2.0) as f32;
        let inset = radius * (1.0 - BEZIER_KAPPA);
        self.content
            .move_to(left + radius, top)
            .line_to(right - radius, top)
            .cubic_to(right - inset, top, right, top + inset, right, top + radius)
            .line_to(right, bottom - radius)
            .cubic_to(right, bottom - inset, right - inset, bottom, right - radius, bottom)
            .line_to(left + radius, bottom)
            .cubic_to(left + inset, bottom, left, bottom - inset, left, bottom - radius)
            .line_to(left, top + radius)
            .cubic_to(left, top + inset, left + inset, top, left + radius, top)
            .close_path();
    }

    fn text(&mut self, text: &Text, whole_pixels: bool) {
        let weight = usize::from(text.bold);
        let size = text.size as f32;
        let (codes, width) = self.fonts[weight].encode(text.words.chars().map(printable));
        let align_offset = match text.align {
            Align::Left => 0.0,
            Align::Middle => size * width / 2.0,
            Align::Right => size * width,
        };
        let x = text.anchor().x as f32 - align_offset;
        let y = text.baseline(whole_pixels) as f32;
        self.content.begin_text().set_font(FONTS[weight], size).set_text_matrix([1.0, 0.0, 0.0, -1.0, x, y]);
        self.content.show(Str(&codes)).end_text();
    }
}

/// Parses `#rrggbb` into components from 0 to 1.
fn rgb(colour: &str) -> [f32; 3] {
    [1, 3, 5].map(|offset| f32::from(u8::from_str_radix(&colour[offset..offset + 2], 16).unwrap_or(0)) / 255.0)
}
