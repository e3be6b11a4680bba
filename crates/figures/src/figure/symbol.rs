//! The symbols of the figures. Each differs from the others in its shape or its line, so none depends on colour.

use super::pixels::{self, At};
use crate::drawing::{Drawing, Ink, Segment, Stroke, Style};
use consensus_stage::colour::Label;
use consensus_stage::protocols::logs::Look;
use consensus_stage::stage::signs::Glyph;
use consensus_stage::text::{BODY, BOLD, SMALL, shortened};

/// Half the height of a cell, if its row has space for that.
pub const HALF_CELL: i32 = 14;
/// The check mark in the sign of a message, and the one before words.
const SMALL_TICK: &[Segment] = &[Segment::LineBy(3.0, 3.0), Segment::LineBy(5.0, -6.0)];
const TICK: &[Segment] = &[Segment::LineBy(4.0, 5.0), Segment::LineBy(8.0, -10.0)];

/// A command or a value in its box.
#[derive(Clone)]
pub struct Cell {
    pub text: String,
    pub colour: Option<u8>,
    pub look: Look,
    /// The small text in its upper right corner.
    pub corner: String,
    /// The colour of a second frame.
    pub frame: Option<Ink>,
    /// What a screen reader says after its text, such as the status of a log entry.
    pub description: String,
}

impl Cell {
    pub fn new(text: &str, colour: Option<u8>, look: Look) -> Cell {
        Cell { text: shortened(text), colour, look, corner: String::new(), frame: None, description: String::new() }
    }

    pub fn value(label: &Label, look: Look) -> Cell {
        Cell::new(&label.text, Some(label.colour), look)
    }

    /// Returns a cell for the key.
    pub fn sample(look: Look) -> Cell {
        Cell::new("", None, look)
    }

    fn corner_width(&self) -> i32 {
        if self.corner.is_empty() { 0 } else { SMALL.width(&self.corner) }
    }

    fn draw(&self, drawing: &mut Drawing, (x, y): At, width: i32, half: i32) {
        let ink = Ink::of_command(self.colour);
        let style = match self.look {
            Look::Confirmed => Style::tinted(ink, Stroke::solid(ink, 2.2)),
            Look::Unheard => Style::hollow(ink, 1.2),
            Look::Waiting | Look::Replaced => Style::outlined(Stroke::dashed(ink, 1.4)),
        };
        if let Some(frame) = self.frame {
            pixels::rect(drawing, (x - 4, y - half - 4), (width + 8, 2 * half + 8), 8, Style::hollow(frame, 2.0));
        }
        pixels::rect(drawing, (x, y - half), (width, 2 * half), 5, style);
        let corner = self.corner_width();
        pixels::centred(drawing, (x + (width - corner) / 2, y), &self.text, BOLD, Ink::Text);
        pixels::text(drawing, (x + width - corner - 3, y - half + 8), &self.corner, SMALL, Ink::Text);
        if self.look == Look::Replaced {
            pixels::line(drawing, (x + 2, y + half - 2), (x + width - 2, y - half + 2), Stroke::solid(Ink::Alarm, 1.4));
        }
    }
}

/// Draws the sign of a message around a point. A command has a cell instead.
pub fn draw_glyph(drawing: &mut Drawing, glyph: Glyph, (x, y): At) {
    let stroke = |ink| Stroke::solid(ink, 1.8);
    match glyph {
        Glyph::Ask | Glyph::Yes => pixels::circle(drawing, (x, y), 9, Style::filled(Ink::Text)),
        Glyph::Stored => pixels::circle(drawing, (x, y), 8, Style::hollow(Ink::Text, 1.4)),
        Glyph::No => pixels::rect(drawing, (x - 8, y - 8), (16, 16), 2, Style::filled(Ink::Alarm)),
        Glyph::Commit => {
            pixels::rect(drawing, (x - 5, y - 5), (10, 10), 2, Style::tinted(Ink::Soft, Stroke::solid(Ink::Text, 1.4)))
        }
        _ => pixels::head(drawing, (x - 8, y), (x + 4, y), Ink::Soft),
    }
    match glyph {
        Glyph::Ask => pixels::centred(drawing, (x, y), "?", BOLD, Ink::Paper),
        Glyph::Yes => pixels::path(drawing, (x - 4, y), SMALL_TICK, stroke(Ink::Paper)),
        Glyph::Stored => pixels::path(drawing, (x - 4, y), SMALL_TICK, stroke(Ink::Text)),
        Glyph::No => pixels::cross(drawing, (x, y), 4, stroke(Ink::Paper)),
        _ => {}
    }
}

/// What stands in a row or in the key.
#[derive(Clone)]
pub enum Symbol {
    Empty,
    Cell(Cell),
    Words(String),
    /// Words in two small lines, where width is scarce.
    Lines([String; 2]),
    /// A check mark before words.
    Yes(String),
    No,
    /// A tossed coin with its result.
    Coin(String),
    Arrow,
    /// A horizontal line, and a vertical one.
    Line(Stroke),
    Bar(Stroke),
    /// The sign of a message.
    Sign(Glyph),
    /// Shapes of this width, to the right of their origin.
    Shapes(Drawing, i32),
}

impl Symbol {
    /// Returns the least width that it needs.
    pub fn width(&self) -> i32 {
        match self {
            Symbol::Empty => 0,
            Symbol::Cell(cell) => (BOLD.width(&cell.text) + cell.corner_width() + 12).max(2 * HALF_CELL),
            Symbol::Words(words) => BODY.width(words),
            Symbol::Lines([first, second]) => SMALL.width(first).max(SMALL.width(second)),
            Symbol::Yes(words) => 18 + BODY.width(words),
            Symbol::Coin(_) | Symbol::Sign(_) => 22,
            Symbol::Arrow | Symbol::Line(_) => 28,
            Symbol::Bar(_) => 4,
            Symbol::No => 14,
            Symbol::Shapes(_, width) => *width,
        }
    }

    /// Draws it to the right of a point. A cell and an arrow take all of `width`, and a cell reaches `half` up and down.
    pub fn draw(&self, drawing: &mut Drawing, (x, y): At, width: i32, half: i32) {
        let middle = (x + width / 2, y);
        match self {
            Symbol::Empty => {}
            Symbol::Cell(cell) => cell.draw(drawing, (x, y), width, half),
            Symbol::Words(words) => pixels::text(drawing, (x, y), words, BODY, Ink::Soft),
            Symbol::Lines([first, second]) => {
                pixels::text(drawing, (x, y - 7), first, SMALL, Ink::Soft);
                pixels::text(drawing, (x, y + 6), second, SMALL, Ink::Soft);
            }
            Symbol::Yes(words) => {
                pixels::path(drawing, (x, y), TICK, Stroke::solid(Ink::Text, 2.0));
                pixels::text(drawing, (x + 18, y), words, BODY, Ink::Soft);
            }
            Symbol::No => pixels::cross(drawing, middle, 6, Stroke::solid(Ink::Alarm, 2.8)),
            Symbol::Coin(result) => {
                pixels::circle(drawing, (x + 11, y), 11, Style::hollow(Ink::Text, 1.4));
                pixels::centred(drawing, (x + 11, y), result, BODY, Ink::Text);
            }
            Symbol::Arrow => {
                pixels::line(drawing, (x, y), (x + width, y), Stroke::solid(Ink::Text, 1.2));
                pixels::head(drawing, (x, y), (x + width, y), Ink::Text);
            }
            Symbol::Line(stroke) => pixels::line(drawing, (x, y), (x + width, y), *stroke),
            Symbol::Bar(stroke) => pixels::line(drawing, (middle.0, y - half), (middle.0, y + half), *stroke),
            Symbol::Sign(glyph) => draw_glyph(drawing, *glyph, middle),
            Symbol::Shapes(shapes, _) => drawing.append_group(shapes.clone(), pixels::point((x, y))),
        }
    }
}
