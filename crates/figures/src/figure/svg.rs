//! Writes a figure as SVG. It uses only shapes, text and presentation attributes, which every converter understands.

use super::document::{Document, Size};
use super::palette::{self, FAINT, SHADE};
use crate::drawing::{Align, Drawing, Form, Ink, Path, Segment, Shape, Stroke, Style, Text};
use consensus_views::geometry::Point;
use consensus_views::text::printable;

const FONTS: &str = "Helvetica, Arial, Liberation Sans, DejaVu Sans, sans-serif";
const STACK_TITLE_HEIGHT: i32 = 32;

/// Returns the SVG document of a figure.
pub fn write(document: &Document) -> String {
    let Document { width, height, .. } = *document;
    let size = match document.size {
        Size::Paper(mm) => {
            format!(r#"width="{mm}mm" height="{:.2}mm""#, mm as f64 * f64::from(height) / f64::from(width))
        }
        Size::Pixels => format!(r#"width="{width}" height="{height}""#),
        // A PNG is rendered at three times this size, which gives a projector's 1920 × 1080.
        Size::Slide => r#"width="640" height="360""#.to_owned(),
    };
    let content = elements(&document.drawing.shapes, Medium::Paper);
    wrap(&size, [width, height], &document.title, &document.description, &content)
}

/// Returns one SVG document with `title`, and the figures below each other at one scale.
pub fn write_stacked(title: &str, documents: &[&Document]) -> String {
    let width = documents.iter().map(|document| document.width).max().unwrap_or(0);
    let mut height = 0;
    let mut groups = String::new();
    if !title.is_empty() {
        let fill = palette::colour(Ink::Text);
        groups += &format!(
            "<text y=\"18\" font-size=\"18\" font-weight=\"bold\" fill=\"{fill}\">{}</text>\n",
            escaped(title)
        );
        height += STACK_TITLE_HEIGHT;
    }
    for document in documents {
        let shapes = elements(&document.drawing.shapes, Medium::Paper);
        groups += &format!("<g transform=\"translate(0 {height})\">\n{shapes}</g>\n");
        height += document.height;
    }
    let descriptions = documents.iter().map(|document| format!("{} {}", document.title, document.description));
    let description = Vec::from_iter(descriptions).join(" ");
    wrap(&format!(r#"width="{width}" height="{height}""#), [width, height], title, &description, &groups)
}

fn wrap(size: &str, [width, height]: [i32; 2], title: &str, description: &str, content: &str) -> String {
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" {size} viewBox=\"0 0 {width} {height}\" role=\"img\" \
         font-family=\"{FONTS}\">\n<title>{}</title>\n<desc>{}</desc>\n{content}</svg>\n",
        escaped(title),
        escaped(description),
    )
}

/// Returns a drawing as SVG elements for the web page. Its colours are CSS variables, so they follow the page's theme.
pub fn inline_svg(drawing: &Drawing) -> String {
    elements(&drawing.shapes, Medium::Page)
}

/// Where a drawing is shown, which decides its colours.
#[derive(Clone, Copy)]
enum Medium {
    /// A standalone file, with fixed colours.
    Paper,
    /// The web page, with colours from its style sheet.
    Page,
}

impl Medium {
    fn colour(self, ink: Ink) -> String {
        let name = match (self, ink) {
            (Medium::Paper, _) => return palette::colour(ink).to_owned(),
            (_, Ink::Command(colour)) => return format!("var(--own-{colour}-line)"),
            (_, Ink::Paper) => "paper",
            (_, Ink::Text) => "ink",
            (_, Ink::Soft) => "soft",
            (_, Ink::Guide) => "way",
            (_, Ink::Shade) => "hair",
            (_, Ink::Alarm) => "no",
            (_, Ink::Vote) => "vote",
        };
        format!("var(--{name})")
    }

    fn fill(self, style: &Style) -> String {
        match (self, style.fill) {
            (Medium::Paper, _) | (_, None) => palette::fill(style).unwrap_or("none").to_owned(),
            (_, Some(Ink::Command(colour))) if style.pale => format!("var(--own-{colour})"),
            (_, Some(ink)) => self.colour(if style.pale { Ink::Shade } else { ink }),
        }
    }
}

fn elements(shapes: &[Shape], medium: Medium) -> String {
    shapes.iter().map(|shape| element(shape, medium) + "\n").collect()
}

fn element(Shape { form, style, whole_pixels }: &Shape, medium: Medium) -> String {
    let format_number = |value: f64| if *whole_pixels { value.to_string() } else { format!("{value:.1}") };
    let format_point = |at: &Point| format!("{} {}", format_number(at.x), format_number(at.y));
    let outline = match form {
        Form::Line(from, to) => format!(r#"path d="M{}L{}""#, format_point(from), format_point(to)),
        Form::Polygon(corners) => {
            format!(r#"path d="M{}z""#, Vec::from_iter(corners.iter().map(format_point)).join("L"))
        }
        Form::Path(path) => format!(r#"path d="{}""#, path_data(path, &format_number)),
        Form::Circle(at, radius) => {
            format!(r#"circle cx="{}" cy="{}" r="{radius}""#, format_number(at.x), format_number(at.y))
        }
        Form::Box(area, radius) => {
            let [x, y, width, height, radius] = [area.x, area.y, area.width, area.height, *radius].map(format_number);
            format!(r#"rect x="{x}" y="{y}" width="{width}" height="{height}" rx="{radius}""#)
        }
        Form::Text(text) => {
            // Many converters ignore `dominant-baseline`, so the position is on the baseline.
            let [x, y] = [text.anchor().x, text.baseline(*whole_pixels)].map(format_number);
            return format!(
                r#"<text x="{x}" y="{y}"{}>{}</text>"#,
                text_attributes(text, style, medium),
                escaped(&text.words)
            );
        }
        Form::Group(Point { x, y }, shapes) => {
            return format!("<g transform=\"translate({x} {y})\">\n{}</g>", elements(shapes, medium));
        }
    };
    format!("<{outline}{}/>", paint_attributes(style, medium))
}

/// Returns the attribute `d` of a path. `format_number` formats the lengths of its segments.
fn path_data(Path { start, segments }: &Path, format_number: &dyn Fn(f64) -> String) -> String {
    let command = |segment: &Segment| match *segment {
        Segment::LineTo(Point { x, y }) => format!("L{} {}", format_number(x), format_number(y)),
        Segment::LineBy(x, y) => format!("l{} {}", format_number(x), format_number(y)),
        Segment::MoveBy(x, y) => format!("m{} {}", format_number(x), format_number(y)),
        Segment::HorizontalTo(x) => format!("H{}", format_number(x)),
        Segment::VerticalTo(y) => format!("V{}", format_number(y)),
        Segment::VerticalBy(y) => format!("v{}", format_number(y)),
        Segment::Close => "z".to_owned(),
    };
    format!("M{} {}{}", start.x, start.y, segments.iter().map(command).collect::<String>())
}

fn paint_attributes(style: &Style, medium: Medium) -> String {
    let mut attributes = if style.faint { format!(r#" opacity="{FAINT}""#) } else { String::new() };
    attributes += &fill_attribute(style, medium);
    if let Some(Stroke { ink, width, dashes }) = style.stroke {
        attributes += &format!(r#" stroke="{}" stroke-width="{width:.1}""#, medium.colour(ink));
        if !dashes.is_empty() {
            let dashes = Vec::from_iter(dashes.iter().map(f64::to_string)).join(" ");
            attributes += &format!(r#" stroke-dasharray="{dashes}""#);
        }
    } else if style.fill == Some(Ink::Shade) {
        attributes += &format!(r#" fill-opacity="{SHADE}""#);
    }
    attributes
}

fn text_attributes(text: &Text, style: &Style, medium: Medium) -> String {
    let weight = if text.bold { r#" font-weight="bold""# } else { "" };
    let anchor = match text.align {
        Align::Left => "",
        Align::Middle => r#" text-anchor="middle""#,
        Align::Right => r#" text-anchor="end""#,
    };
    format!(r#" font-size="{}"{}{weight}{anchor}"#, text.size, fill_attribute(style, medium))
}

fn fill_attribute(style: &Style, medium: Medium) -> String {
    format!(r#" fill="{}""#, medium.fill(style))
}

/// Returns `text` as the content of an XML element.
fn escaped(text: &str) -> String {
    text.chars().map(printable).collect::<String>().replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}
