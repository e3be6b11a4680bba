//! Paints the icons of messages in flight. An icon (a *sign*) shows what the message carries, such as a vote or a
//! command. A [`Mark`] is an icon with its position, and a [`Glyph`] is the kind of icon.
//!
//! `Ask` (a question mark) requests votes, `Yes` (a tick) grants one, and `No` (a cross) is a rejection. `Command`
//! carries a log entry, `Stored` acknowledges it, and `Commit` announces that it is committed. `Plain` is a bare
//! arrowhead for a message that carries nothing new, such as a heartbeat.

use super::{Palette, Surface};
use consensus_figures::drawing::Path;
use consensus_stage::layout::Mark;
use consensus_stage::signs::Glyph;
use consensus_views::geometry::{Point, Rect};
use std::f64::consts::TAU;

/// The opacity of a command's colour before the command is committed.
const UNCOMMITTED_OPACITY: f64 = 0.35;
/// The opacity of a de-emphasised message.
const FAINT_OPACITY: f64 = 0.5;
const HEARTBEAT_OPACITY: f64 = 0.85;

// Lengths in pixels.
const DOT_RADIUS: f64 = 2.8;
const SELECTION_PADDING: f64 = 5.0;
const SELECTION_RADIUS: f64 = 8.0;
const SELECTION_LINE_WIDTH: f64 = 3.0;
const LINE_WIDTH: f64 = 2.0;
const CORNER_RADIUS: f64 = 3.0;
const MIN_ARROW_LENGTH: f64 = 7.0;
const ARROW_OVERLAP: f64 = 1.0;
/// Keeps a border, which is centred on the outline, inside the icon's area.
const BORDER_INSET: f64 = LINE_WIDTH / 2.0;
const REJECTION_INSET: f64 = 2.0;
const TEXT_OFFSET: f64 = 1.0;
const STACK_OFFSET: f64 = 4.0;
const STACK_INSET: f64 = 3.0;
const UNCOMMITTED_DASHES: &[f64] = &[3.0, 4.0];

// Sizes relative to half the height of the icon.
const ARROW_SCALE: f64 = 0.6;
const SYMBOL_LINE_SCALE: f64 = 0.18;
const QUESTION_MARK_SCALE: f64 = 1.3;
const TICK_SCALE: f64 = 0.42;
const CROSS_SCALE: f64 = 0.36;

/// A command's corner radius, relative to its height.
const COMMAND_CORNER_RATIO: f64 = 0.17;
/// The size of the hexagon on an unnamed command, relative to the corner radius.
const HEXAGON_RATIO: f64 = 1.2;
/// An arrowhead's width, relative to its length.
const ARROW_WIDTH_RATIO: f64 = 0.9;
const FONT_WEIGHT: u32 = 650;

/// Returns the line colour of a message. `client_colour` is the colour index of the command that it carries, if any.
pub(super) fn colour(palette: &Palette, glyph: Glyph, client_colour: Option<u8>) -> &str {
    match glyph {
        Glyph::Ask | Glyph::Yes => &palette.vote,
        Glyph::No => &palette.no,
        Glyph::Stored => &palette.soft,
        _ => palette.client_line(client_colour),
    }
}

/// Paints all marks in three layers: selection outlines, messages drawn as bare arrowheads, and then icons.
pub(super) fn paint(surface: &Surface, palette: &Palette, marks: &[Mark]) {
    let ctx = &surface.ctx;
    for mark in marks.iter().filter(|mark| mark.selected) {
        rounded_rect(surface, mark.area.grown(SELECTION_PADDING), SELECTION_RADIUS);
        ctx.set_line_width(SELECTION_LINE_WIDTH);
        fill_and_stroke(surface, &palette.paper, &palette.ink);
    }
    paint_bare_arrowheads(surface, palette, marks);
    for mark in marks.iter().filter(|mark| mark.sign.glyph != Glyph::Plain) {
        ctx.set_global_alpha(if mark.faint { FAINT_OPACITY } else { 1.0 });
        paint_icon(surface, palette, mark);
    }
    ctx.set_global_alpha(1.0);
}

/// Paints the messages that have no icon: late ones as dots, and the others as arrowheads.
fn paint_bare_arrowheads(surface: &Surface, palette: &Palette, marks: &[Mark]) {
    let ctx = &surface.ctx;
    // Changing the colour and filling are slow, so all arrowheads of one colour are filled together.
    let mut plain: Vec<&Mark> = marks.iter().filter(|mark| mark.sign.glyph == Glyph::Plain).collect();
    let style = |mark: &Mark| (mark.faint, mark.sign.colour, mark.dot);
    plain.sort_by_key(|mark| style(mark));
    for batch in plain.chunk_by(|one, other| style(one) == style(other)) {
        let client_colour = batch[0].sign.colour;
        let opacity = if batch[0].faint {
            FAINT_OPACITY
        } else if client_colour.is_none() {
            HEARTBEAT_OPACITY
        } else {
            1.0
        };
        ctx.set_global_alpha(opacity);
        ctx.set_fill_style_str(colour(palette, batch[0].dot.unwrap_or(Glyph::Plain), client_colour));
        ctx.begin_path();
        for mark in batch {
            if mark.dot.is_some() {
                let Point { x, y } = mark.area.middle();
                ctx.move_to(x + DOT_RADIUS, y);
                let _ = ctx.arc(x, y, DOT_RADIUS, 0.0, TAU);
            } else {
                arrowhead(surface, point_ahead(mark, mark.area.width / 2.0), mark.direction, mark.area.width);
            }
        }
        ctx.fill();
    }
}

/// Returns the point `distance` ahead of a mark's centre, in its direction of travel.
fn point_ahead(mark: &Mark, distance: f64) -> Point {
    let middle = mark.area.middle();
    Point { x: middle.x + mark.direction.x * distance, y: middle.y + mark.direction.y * distance }
}

/// Paints an arrowhead in front of an icon to show its direction of travel.
fn paint_direction(surface: &Surface, mark: &Mark, colour: &str) {
    let half_height = mark.area.height / 2.0;
    let Point { x, y } = mark.direction;
    let is_round = matches!(mark.sign.glyph, Glyph::Ask | Glyph::Yes | Glyph::Stored) && mark.sign.vote.is_none();
    let edge_distance = if is_round {
        half_height
    } else {
        // A ray from the centre leaves a rectangle through whichever edge it reaches first.
        let to_side = mark.area.width / 2.0 / x.abs();
        let to_top_or_bottom = half_height / y.abs();
        to_side.min(to_top_or_bottom)
    };
    let length = (ARROW_SCALE * half_height).max(MIN_ARROW_LENGTH);
    surface.ctx.begin_path();
    arrowhead(surface, point_ahead(mark, edge_distance + length), mark.direction, length + ARROW_OVERLAP);
    surface.ctx.set_fill_style_str(colour);
    surface.ctx.fill();
}

/// Paints the shape of an icon, and then the text or symbol on it.
fn paint_icon(surface: &Surface, palette: &Palette, mark: &Mark) {
    let ctx = &surface.ctx;
    let area = mark.area;
    let glyph = mark.sign.glyph;
    let half_height = area.height / 2.0;
    let line_colour = colour(palette, glyph, mark.sign.colour);
    let shows_direction = mark.pointed;
    if shows_direction {
        paint_direction(surface, mark, line_colour);
    }
    ctx.set_line_width(LINE_WIDTH);
    match glyph {
        Glyph::Command => return paint_command(surface, palette, mark),
        Glyph::Commit => rounded_rect(surface, area, CORNER_RADIUS),
        Glyph::No => rounded_rect(surface, area.grown(-REJECTION_INSET), CORNER_RADIUS),
        _ => rounded_rect(surface, area.grown(-BORDER_INSET), half_height - BORDER_INSET),
    }
    match glyph {
        Glyph::Commit => fill_and_stroke(surface, palette.client_fill(mark.sign.colour), line_colour),
        Glyph::Stored => fill_and_stroke(surface, &palette.paper, &palette.ink),
        _ => fill_and_stroke(surface, line_colour, line_colour),
    }
    paint_symbol(surface, palette, mark);
}

/// Paints the value voted for on an icon, or else a question mark, a tick or a cross.
fn paint_symbol(surface: &Surface, palette: &Palette, mark: &Mark) {
    let ctx = &surface.ctx;
    let glyph = mark.sign.glyph;
    let centre = mark.area.middle();
    let half_height = mark.area.height / 2.0;
    if let Some(vote) = &mark.sign.vote {
        let ink = if glyph == Glyph::Stored { &palette.ink } else { &palette.on_mark };
        return paint_text(surface, palette, vote, centre, mark.font, ink);
    }
    ctx.set_line_width((SYMBOL_LINE_SCALE * half_height).max(LINE_WIDTH));
    match glyph {
        Glyph::Ask => paint_text(surface, palette, "?", centre, QUESTION_MARK_SCALE * half_height, &palette.on_mark),
        Glyph::Yes => stroke(surface, &tick(centre, TICK_SCALE * half_height), &palette.on_mark),
        Glyph::Stored => stroke(surface, &tick(centre, TICK_SCALE * half_height), &palette.ink),
        Glyph::No => cross(surface, centre, CROSS_SCALE * half_height, &palette.on_mark),
        _ => {}
    }
}

/// Paints a command like its log entry: pale with a dashed border until it is committed. Several commands are drawn as
/// a stack.
fn paint_command(surface: &Surface, palette: &Palette, Mark { area, sign, font, .. }: &Mark) {
    let ctx = &surface.ctx;
    let fill = palette.client_fill(sign.colour);
    let line_colour = palette.client_line(sign.colour);
    let radius = COMMAND_CORNER_RATIO * area.height;
    let mut area = area.grown(-BORDER_INSET);
    let has_several_commands = sign.more > 0;
    if has_several_commands {
        area.height -= STACK_OFFSET;
        rounded_rect(
            surface,
            Rect::new(area.x + STACK_INSET, area.y, area.width - 2.0 * STACK_INSET, area.height),
            radius,
        );
        fill_and_stroke(surface, &palette.paper, line_colour);
        area.y += STACK_OFFSET;
    }

    // Paint an opaque background first, so that nothing shows through a pale fill.
    rounded_rect(surface, area, radius);
    ctx.set_fill_style_str(&palette.paper);
    ctx.fill();
    let alpha = ctx.global_alpha();
    ctx.set_global_alpha(if sign.committed { alpha } else { alpha * UNCOMMITTED_OPACITY });
    ctx.set_fill_style_str(fill);
    ctx.fill();
    ctx.set_global_alpha(alpha);

    ctx.set_stroke_style_str(line_colour);
    surface.dash(if sign.committed { &[] } else { UNCOMMITTED_DASHES });
    ctx.stroke();
    surface.dash(&[]);

    let centre = area.middle();
    if let Some(name) = &sign.name {
        return paint_text(surface, palette, name, centre, *font, &palette.ink);
    }
    ctx.begin_path();
    surface.trace(&Path::hexagon(centre, HEXAGON_RATIO * radius));
    ctx.set_fill_style_str(&palette.ink);
    ctx.fill();
}

fn rounded_rect(surface: &Surface, area: Rect, radius: f64) {
    surface.rounded_rect(area.x, area.y, area.width, area.height, radius);
}

fn fill_and_stroke(surface: &Surface, fill: &str, stroke: &str) {
    surface.ctx.set_fill_style_str(fill);
    surface.ctx.fill();
    surface.ctx.set_stroke_style_str(stroke);
    surface.ctx.stroke();
}

fn paint_text(surface: &Surface, palette: &Palette, text: &str, centre: Point, size: f64, colour: &str) {
    surface.ctx.set_font(&format!("{FONT_WEIGHT} {size:.1}px {}", palette.font));
    surface.ctx.set_text_align("center");
    surface.ctx.set_fill_style_str(colour);
    let _ = surface.ctx.fill_text(text, centre.x, centre.y + TEXT_OFFSET);
}

/// Adds an arrowhead to the path.
pub(super) fn arrowhead(surface: &Surface, tip: Point, direction: Point, length: f64) {
    let back = Point { x: -direction.x, y: -direction.y };
    surface.trace(&Path::arrowhead(tip, back, length, ARROW_WIDTH_RATIO * length));
}

/// Paints a cross with the current line width.
pub(super) fn cross(surface: &Surface, centre: Point, arm: f64, colour: &str) {
    stroke(surface, &Path::cross(centre, arm), colour);
}

/// Returns a check mark that reaches `arm` from its middle to each side.
fn tick(middle: Point, arm: f64) -> Path {
    let corner = |x: f64, y: f64| Point { x: middle.x + x * arm, y: middle.y + y * arm };
    Path::through(corner(-1.0, 0.0), [corner(-0.3, 0.75), corner(1.0, -0.75)])
}

fn stroke(surface: &Surface, path: &Path, colour: &str) {
    surface.ctx.begin_path();
    surface.trace(path);
    surface.ctx.set_stroke_style_str(colour);
    surface.ctx.stroke();
}
