//! Paints a display list, the shapes that the diagram's layout produces, on a canvas.

use super::{Palette, Surface};
use consensus_figures::drawing::{Align, Form, Ink, Shape, Style};
use std::f64::consts::TAU;

const FAINT_OPACITY: f64 = 0.3;
/// The opacity of the background that marks an interval without a leader.
const SHADE_OPACITY: f64 = 0.13;
/// How far text is drawn below its anchor, in pixels.
const TEXT_OFFSET: f64 = 0.5;
const NORMAL_WEIGHT: u32 = 400;
const BOLD_WEIGHT: u32 = 650;

/// Paints shapes from back to front.
pub(super) fn paint(surface: &Surface, palette: &Palette, shapes: &[Shape]) {
    surface.ctx.set_text_baseline("middle");
    for batch in shapes.chunk_by(|a, b| a.style == b.style) {
        paint_batch(surface, palette, batch, batch[0].style);
    }
}

/// Paints shapes that share a style as a single path, because each call of `stroke` is slow.
fn paint_batch(surface: &Surface, palette: &Palette, shapes: &[Shape], style: Style) {
    let ctx = &surface.ctx;
    ctx.set_global_alpha(match style {
        Style { fill: Some(Ink::Shade), .. } => SHADE_OPACITY,
        Style { faint: true, .. } => FAINT_OPACITY,
        _ => 1.0,
    });
    if let Some(ink) = style.fill {
        ctx.set_fill_style_str(if style.pale { pale_colour(palette, ink) } else { colour(palette, ink) });
    }
    ctx.begin_path();
    for shape in shapes {
        add_to_path(surface, palette, &shape.form);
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

/// Adds an outline to the current path. Text and groups cannot be part of a path, and are painted immediately.
fn add_to_path(surface: &Surface, palette: &Palette, form: &Form) {
    let ctx = &surface.ctx;
    match form {
        Form::Line(from, to) => {
            ctx.move_to(from.x, from.y);
            ctx.line_to(to.x, to.y);
        }
        Form::Polygon(corners) => {
            if let Some((first, others)) = corners.split_first() {
                ctx.move_to(first.x, first.y);
                for corner in others {
                    ctx.line_to(corner.x, corner.y);
                }
            }
            ctx.close_path();
        }
        Form::Path(path) => surface.trace(path),
        Form::Group(origin, shapes) => {
            ctx.save();
            let _ = ctx.translate(origin.x, origin.y);
            paint(surface, palette, shapes);
            ctx.restore();
        }
        Form::Circle(centre, radius) => {
            ctx.move_to(centre.x + radius, centre.y);
            let _ = ctx.arc(centre.x, centre.y, *radius, 0.0, TAU);
        }
        Form::Box(area, radius) => {
            if ctx.round_rect_with_f64(area.x, area.y, area.width, area.height, *radius).is_err() {
                ctx.rect(area.x, area.y, area.width, area.height);
            }
        }
        Form::Text(text) => {
            let weight = if text.bold { BOLD_WEIGHT } else { NORMAL_WEIGHT };
            ctx.set_font(&format!("{weight} {}px {}", text.size, palette.font));
            ctx.set_text_align(match text.align {
                Align::Left => "left",
                Align::Middle => "center",
                Align::Right => "right",
            });
            let anchor = text.anchor();
            let _ = ctx.fill_text_with_max_width(&text.words, anchor.x, anchor.y + TEXT_OFFSET, text.area.width);
        }
    }
}

/// Returns the CSS colour for an `Ink`, which names a colour by its role.
fn colour(palette: &Palette, ink: Ink) -> &str {
    match ink {
        Ink::Paper => &palette.paper,
        Ink::Text => &palette.ink,
        Ink::Soft => &palette.soft,
        Ink::Guide => &palette.way,
        Ink::Shade | Ink::Alarm => &palette.no,
        Ink::Vote => &palette.vote,
        Ink::Command(colour) => palette.client_line(Some(colour)),
    }
}

/// Returns the light fill colour of a command, or the background colour for any other ink.
fn pale_colour(palette: &Palette, ink: Ink) -> &str {
    let client_colour = if let Ink::Command(colour) = ink { Some(colour) } else { None };
    palette.client_fill(client_colour)
}
