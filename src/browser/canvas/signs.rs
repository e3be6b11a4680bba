//! Paints the signs of moving messages. A message is drawn as what it carries.

use super::{Palette, Surface};
use consensus_presentation::geometry::{Point, Rect};
use consensus_presentation::internal::drawing::Path;
use consensus_presentation::stage::layout::Mark;
use consensus_presentation::stage::signs::Glyph;

/// The opacity of a command's colour before the command is committed.
const TINT: f64 = 0.35;
/// The opacity of a faint message, and of a heartbeat.
const FAINT: f64 = 0.5;
const PLAIN: f64 = 0.85;

/// Returns the colour of the lines of a message with this glyph, and with a command of the colour `own`.
pub fn colour(palette: &Palette, glyph: Glyph, own: Option<u8>) -> &str {
    match glyph {
        Glyph::Ask | Glyph::Yes => &palette.vote,
        Glyph::No => &palette.no,
        Glyph::Stored => &palette.soft,
        _ => palette.own(own).1,
    }
}

/// Paints all marks, with the arrowheads that stand for messages below the signs.
pub fn paint(surface: &Surface, palette: &Palette, marks: &[Mark]) {
    let ctx = &surface.ctx;
    for mark in marks.iter().filter(|mark| mark.selected) {
        pill(surface, mark.area.grown(5.0), 8.0);
        ctx.set_line_width(3.0);
        fill_and_stroke(surface, &palette.paper, &palette.ink);
    }
    // Changing the colour and filling are slow, so all arrowheads of one colour are filled together.
    let mut plain: Vec<&Mark> = marks.iter().filter(|mark| mark.sign.glyph == Glyph::Plain).collect();
    plain.sort_by_key(|mark| (mark.faint, mark.sign.colour));
    for alike in plain.chunk_by(|one, other| (one.faint, one.sign.colour) == (other.faint, other.sign.colour)) {
        let (faint, own) = (alike[0].faint, alike[0].sign.colour);
        ctx.set_global_alpha(if faint { FAINT } else { own.map_or(PLAIN, |_| 1.0) });
        ctx.set_fill_style_str(colour(palette, Glyph::Plain, own));
        ctx.begin_path();
        for mark in alike {
            arrowhead(surface, ahead(mark, mark.area.width / 2.0), mark.direction, mark.area.width);
        }
        ctx.fill();
    }
    for mark in marks.iter().filter(|mark| mark.sign.glyph != Glyph::Plain) {
        ctx.set_global_alpha(if mark.faint { FAINT } else { 1.0 });
        sign(surface, palette, mark);
    }
    ctx.set_global_alpha(1.0);
}

/// Returns the point at a distance in front of the middle of a mark.
fn ahead(mark: &Mark, distance: f64) -> Point {
    let middle = mark.area.middle();
    Point { x: middle.x + mark.direction.x * distance, y: middle.y + mark.direction.y * distance }
}

fn sign(surface: &Surface, palette: &Palette, mark: &Mark) {
    let (ctx, area, glyph) = (&surface.ctx, mark.area, mark.sign.glyph);
    let (at, half, line) = (area.middle(), area.height / 2.0, colour(palette, glyph, mark.sign.colour));
    if mark.pointed {
        let Point { x, y } = mark.direction;
        let round = matches!(glyph, Glyph::Ask | Glyph::Yes | Glyph::Stored) && mark.sign.vote.is_none();
        let edge = if round { half } else { (area.width / 2.0 / x.abs()).min(half / y.abs()) };
        let length = (0.6 * half).max(7.0);
        ctx.begin_path();
        arrowhead(surface, ahead(mark, edge + length), mark.direction, length + 1.0);
        ctx.set_fill_style_str(line);
        ctx.fill();
    }
    ctx.set_line_width(2.0);
    match glyph {
        Glyph::Command => return command(surface, palette, mark),
        Glyph::Commit => pill(surface, area, 3.0),
        Glyph::No => pill(surface, area.grown(-2.0), 3.0),
        _ => pill(surface, area.grown(-1.0), half - 1.0),
    }
    match glyph {
        Glyph::Commit => fill_and_stroke(surface, palette.own(mark.sign.colour).0, line),
        Glyph::Stored => fill_and_stroke(surface, &palette.paper, &palette.ink),
        _ => fill_and_stroke(surface, line, line),
    }
    if let Some(vote) = &mark.sign.vote {
        let ink = if glyph == Glyph::Stored { &palette.ink } else { &palette.on_mark };
        return inscribe(surface, palette, vote, at, mark.font, ink);
    }
    ctx.set_line_width((0.18 * half).max(2.0));
    match glyph {
        Glyph::Ask => inscribe(surface, palette, "?", at, 1.3 * half, &palette.on_mark),
        Glyph::Yes => stroke(surface, &tick(at, 0.42 * half), &palette.on_mark),
        Glyph::Stored => stroke(surface, &tick(at, 0.42 * half), &palette.ink),
        Glyph::No => cross(surface, at, 0.36 * half, &palette.on_mark),
        _ => {}
    }
}

/// Paints a command like its cell in a log: pale with a dashed edge until it is committed. Further commands lie behind it.
fn command(surface: &Surface, palette: &Palette, Mark { area, sign, font, .. }: &Mark) {
    let (ctx, (fill, line), radius) = (&surface.ctx, palette.own(sign.colour), 0.17 * area.height);
    let mut area = area.grown(-1.0);
    if sign.more > 0 {
        area.height -= 4.0;
        pill(surface, Rect::new(area.x + 3.0, area.y, area.width - 6.0, area.height), radius);
        fill_and_stroke(surface, &palette.paper, line);
        area.y += 4.0;
    }
    pill(surface, area, radius);
    ctx.set_fill_style_str(&palette.paper);
    ctx.fill();
    let alpha = ctx.global_alpha();
    ctx.set_global_alpha(if sign.committed { alpha } else { alpha * TINT });
    ctx.set_fill_style_str(fill);
    ctx.fill();
    ctx.set_global_alpha(alpha);
    ctx.set_stroke_style_str(line);
    surface.dash(if sign.committed { &[] } else { &[3.0, 4.0] });
    ctx.stroke();
    surface.dash(&[]);
    let at = area.middle();
    if let Some(name) = &sign.name {
        return inscribe(surface, palette, name, at, *font, &palette.ink);
    }
    ctx.begin_path();
    surface.trace(&Path::hexagon(at, 1.2 * radius));
    ctx.set_fill_style_str(&palette.ink);
    ctx.fill();
}

fn pill(surface: &Surface, area: Rect, radius: f64) {
    surface.pill(area.x, area.y, area.width, area.height, radius);
}

fn fill_and_stroke(surface: &Surface, fill: &str, stroke: &str) {
    surface.ctx.set_fill_style_str(fill);
    surface.ctx.fill();
    surface.ctx.set_stroke_style_str(stroke);
    surface.ctx.stroke();
}

fn inscribe(surface: &Surface, palette: &Palette, text: &str, at: Point, size: f64, colour: &str) {
    surface.ctx.set_font(&format!("650 {size:.1}px {}", palette.font));
    surface.ctx.set_text_align("center");
    surface.ctx.set_fill_style_str(colour);
    let _ = surface.ctx.fill_text(text, at.x, at.y + 1.0);
}

/// Adds an arrowhead to the path.
pub fn arrowhead(surface: &Surface, tip: Point, direction: Point, length: f64) {
    let back = Point { x: -direction.x, y: -direction.y };
    surface.trace(&Path::arrowhead(tip, back, length, 0.9 * length));
}

pub fn cross(surface: &Surface, at: Point, arm: f64, colour: &str) {
    stroke(surface, &Path::cross(at, arm), colour);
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
