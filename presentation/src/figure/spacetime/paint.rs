//! Writes the shapes of a space–time diagram as SVG.

use crate::figure::svg::{ALARM, HAIR, INK, NONE, PAPER, SOFT, Svg, escaped, own};
use crate::geometry::Point;
use crate::spacetime::shapes::{Align, Drawing, Form, Ink, Shape};

const GUIDE: &str = "#a39e92";

fn colour(ink: Ink) -> &'static str {
    match ink {
        Ink::Paper => PAPER,
        Ink::Text | Ink::Vote => INK,
        Ink::Soft => SOFT,
        Ink::Guide => GUIDE,
        Ink::Shade => HAIR,
        Ink::Alarm => ALARM,
        Ink::Command(colour) => own(Some(colour)).1,
    }
}

/// Adds the shapes of `drawing` to `svg`, moved down by `down`.
pub fn paint(svg: &mut Svg, drawing: &Drawing, down: f64) {
    for shape in &drawing.shapes {
        svg.0 += &element(shape, down);
    }
}

fn element(Shape { form, style }: &Shape, down: f64) -> String {
    let mut look = format!("fill=\"{}\"", style.fill.map_or(NONE, colour));
    if style.fill == Some(Ink::Shade) {
        look += " fill-opacity=\"0.55\"";
    }
    if let Some(stroke) = style.stroke {
        look += &format!(" stroke=\"{}\" stroke-width=\"{:.1}\"", colour(stroke.ink), stroke.width);
        if !stroke.dashes.is_empty() {
            let dashes: Vec<String> = stroke.dashes.iter().map(f64::to_string).collect();
            look += &format!(" stroke-dasharray=\"{}\"", dashes.join(" "));
        }
    }
    let xy = |at: &Point| format!("{:.1} {:.1}", at.x, at.y + down);
    match form {
        Form::Line(from, to) => format!("<path d=\"M{}L{}\" {look}/>\n", xy(from), xy(to)),
        Form::Polygon(corners) => {
            format!("<path d=\"M{}z\" {look}/>\n", corners.iter().map(xy).collect::<Vec<_>>().join("L"))
        }
        Form::Circle(at, radius) => {
            format!("<circle cx=\"{:.1}\" cy=\"{:.1}\" r=\"{radius}\" {look}/>\n", at.x, at.y + down)
        }
        Form::Box(area, radius) => {
            let (x, y, width, height) = (area.left, area.top + down, area.right - area.left, area.bottom - area.top);
            format!(
                "<rect x=\"{x:.1}\" y=\"{y:.1}\" width=\"{width:.1}\" height=\"{height:.1}\" rx=\"{radius:.1}\" {look}/>\n"
            )
        }
        Form::Text(text) => {
            // Many converters ignore `dominant-baseline`.
            let (x, y) = (text.anchor().x, text.anchor().y + down + 0.33 * text.size);
            let weight = if text.bold { " font-weight=\"bold\"" } else { "" };
            let anchor = match text.align {
                Align::Left => "",
                Align::Middle => " text-anchor=\"middle\"",
                Align::Right => " text-anchor=\"end\"",
            };
            let (size, words) = (text.size, escaped(&text.words));
            format!("<text x=\"{x:.1}\" y=\"{y:.1}\" font-size=\"{size}\" {look}{weight}{anchor}>{words}</text>\n")
        }
    }
}
