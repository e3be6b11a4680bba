//! Paints a display list.

use super::{Palette, Surface};
use consensus_presentation::internal::drawing::{Align, Form, Ink, Shape, Style};
use std::f64::consts::TAU;

/// The opacity of a faint shape, and of the background of a time without a leader.
const FAINT: f64 = 0.3;
const SHADE: f64 = 0.13;

/// Paints shapes from back to front.
pub fn paint(surface: &Surface, palette: &Palette, shapes: &[Shape]) {
    surface.ctx.set_text_baseline("middle");
    for alike in shapes.chunk_by(|a, b| a.style == b.style) {
        paint_alike(surface, palette, alike, alike[0].style);
    }
}

/// Paints shapes of one style in one stroke, because strokes are slow.
fn paint_alike(surface: &Surface, palette: &Palette, shapes: &[Shape], style: Style) {
    let ctx = &surface.ctx;
    ctx.set_global_alpha(match style {
        Style { fill: Some(Ink::Shade), .. } => SHADE,
        Style { faint: true, .. } => FAINT,
        _ => 1.0,
    });
    if let Some(ink) = style.fill {
        ctx.set_fill_style_str(if style.pale { pale(palette, ink) } else { colour(palette, ink) });
    }
    ctx.begin_path();
    for shape in shapes {
        trace(surface, palette, &shape.form);
    }
    if style.fill.is_some() {
        ctx.fill();
    }
    if let Some(stroke) = style.stroke {
        ctx.set_stroke_style_str(colour(palette, stroke.ink));
        ctx.set_line_width(stroke.width);
        surface.dash(stroke.dashes);
        ctx.stroke();
    }
}

/// Adds an outline to the current path. A text or a group is painted at once.
fn trace(surface: &Surface, palette: &Palette, form: &Form) {
    let ctx = &surface.ctx;
    match form {
        Form::Line(from, to) => {
            ctx.move_to(from.x, from.y);
            ctx.line_to(to.x, to.y);
        }
        Form::Polygon(corners) => {
            corners.iter().take(1).for_each(|first| ctx.move_to(first.x, first.y));
            corners.iter().skip(1).for_each(|corner| ctx.line_to(corner.x, corner.y));
            ctx.close_path();
        }
        Form::Path(path) => surface.trace(path),
        Form::Group(origin, shapes) => {
            ctx.save();
            let _ = ctx.translate(origin.x, origin.y);
            paint(surface, palette, shapes);
            ctx.restore();
        }
        Form::Circle(at, radius) => {
            ctx.move_to(at.x + radius, at.y);
            let _ = ctx.arc(at.x, at.y, *radius, 0.0, TAU);
        }
        Form::Box(area, radius) => {
            if ctx.round_rect_with_f64(area.x, area.y, area.width, area.height, *radius).is_err() {
                ctx.rect(area.x, area.y, area.width, area.height);
            }
        }
        Form::Text(text) => {
            ctx.set_font(&format!("{} {}px {}", if text.bold { 650 } else { 400 }, text.size, palette.font));
            ctx.set_text_align(match text.align {
                Align::Left => "left",
                Align::Middle => "center",
                Align::Right => "right",
            });
            let (at, width) = (text.anchor(), text.area.width);
            let _ = ctx.fill_text_with_max_width(&text.words, at.x, at.y + 0.5, width);
        }
    }
}

fn colour(palette: &Palette, ink: Ink) -> &str {
    match ink {
        Ink::Paper => &palette.paper,
        Ink::Text => &palette.ink,
        Ink::Soft => &palette.soft,
        Ink::Guide => &palette.way,
        Ink::Shade | Ink::Alarm => &palette.no,
        Ink::Vote => &palette.vote,
        Ink::Command(colour) => palette.own(Some(colour)).1,
    }
}

fn pale(palette: &Palette, ink: Ink) -> &str {
    palette.own(if let Ink::Command(colour) = ink { Some(colour) } else { None }).0
}
