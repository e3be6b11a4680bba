//! The symbols in a figure's table and legend, such as log cells, check marks and message icons.
//!
//! Symbols differ in shape or line style, so that they can be distinguished without colour.

use super::pixels::{self, At};
use super::stripes::Stripes;
use crate::drawing::{Drawing, Ink, Segment, Stroke, Style};
use consensus_stage::signs::Glyph;
use consensus_views::colour::Label;
use consensus_views::protocols::logs::EntryStyle;
use consensus_views::text::{BODY, BOLD, SMALL, shortened};

/// Half the height of a cell, if its row has space for that.
pub(crate) const HALF_CELL: i32 = 14;
/// The check mark in a message icon.
const SMALL_TICK: &[Segment] = &[Segment::LineBy(3.0, 3.0), Segment::LineBy(5.0, -6.0)];
/// The check mark before a text.
const TICK: &[Segment] = &[Segment::LineBy(4.0, 5.0), Segment::LineBy(8.0, -10.0)];
/// The space for [`TICK`], including the gap after it.
const TICK_WIDTH: i32 = 18;
/// The distance between a cell and its second frame.
const FRAME_GAP: i32 = 4;
const FRAME_RADIUS: i32 = 8;
const CELL_RADIUS: i32 = 5;
const COIN_RADIUS: i32 = 11;
/// The total horizontal padding in a cell.
const CELL_PADDING: i32 = 12;

/// A command or a value in its box.
#[derive(Clone)]
pub struct Cell {
    pub(crate) text: String,
    pub(crate) colour: Option<u8>,
    /// The style, which shows the entry's status, such as stored or committed.
    pub(crate) style: EntryStyle,
    /// The small text in its upper right corner.
    pub(crate) corner: String,
    /// The colour of a second frame.
    pub(crate) frame: Option<Ink>,
    /// What a screen reader says after its text, such as the status of a log entry.
    pub(crate) description: String,
}

impl Cell {
    pub fn new(text: &str, colour: Option<u8>, style: EntryStyle) -> Cell {
        Cell { text: shortened(text), colour, style, corner: String::new(), frame: None, description: String::new() }
    }

    pub fn value(label: &Label, style: EntryStyle) -> Cell {
        Cell::new(&label.text, Some(label.colour), style)
    }

    /// Returns an empty cell for the legend.
    pub(crate) fn sample(style: EntryStyle) -> Cell {
        Cell::new("", None, style)
    }

    fn corner_width(&self) -> i32 {
        if self.corner.is_empty() { 0 } else { SMALL.width(&self.corner) }
    }

    fn draw(&self, drawing: &mut Drawing, (x, y): At, width: i32, half_height: i32) {
        let ink = Ink::of_command(self.colour);
        // Filled: known to be committed. Outlined: chosen, but this node does not know. Dashed: only stored.
        let style = match self.style {
            EntryStyle::Confirmed => Style::tinted(ink, Stroke::solid(ink, 2.2)),
            EntryStyle::Unheard => Style::hollow(ink, 1.2),
            EntryStyle::Waiting | EntryStyle::Replaced => Style::outlined(Stroke::dashed(ink, 1.4)),
        };
        let (top, height) = (y - half_height, 2 * half_height);
        if let Some(frame) = self.frame {
            let size = (width + 2 * FRAME_GAP, height + 2 * FRAME_GAP);
            pixels::rect(drawing, (x - FRAME_GAP, top - FRAME_GAP), size, FRAME_RADIUS, Style::hollow(frame, 2.0));
        }
        pixels::rect(drawing, (x, top), (width, height), CELL_RADIUS, style);

        let corner_width = self.corner_width();
        pixels::centred(drawing, (x + (width - corner_width) / 2, y), &self.text, BOLD, Ink::Text);
        pixels::text(drawing, (x + width - corner_width - 3, top + 8), &self.corner, SMALL, Ink::Text);
        if self.style == EntryStyle::Replaced {
            // Strike the cell through diagonally.
            pixels::line(
                drawing,
                (x + 2, y + half_height - 2),
                (x + width - 2, top + 2),
                Stroke::solid(Ink::Alarm, 1.4),
            );
        }
    }
}

/// Draws a message icon centred on `(x, y)`: first its background, then its symbol. A command is drawn as a cell
/// instead.
///
/// `Ask` requests votes, `Yes` is a vote or promise, `No` a rejection, and `Stored` an acknowledgement.
pub(crate) fn draw_glyph(drawing: &mut Drawing, glyph: Glyph, (x, y): At) {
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

/// The content of a table cell, or the sample in a legend entry.
#[derive(Clone)]
pub enum Symbol {
    Empty,
    Cell(Cell),
    /// The entries of a log that have no column of their own.
    Stripes(Stripes),
    Words(String),
    /// Text wrapped onto two small lines, to save width.
    Lines([String; 2]),
    /// A check mark followed by text.
    Yes(String),
    /// A cross.
    No,
    /// A tossed coin with its result.
    Coin(String),
    Arrow,
    /// A horizontal line.
    Line(Stroke),
    /// A vertical line.
    Bar(Stroke),
    /// The icon of a message.
    Sign(Glyph),
    /// Shapes of this width, to the right of their origin.
    Shapes(Drawing, i32),
}

impl Symbol {
    /// Returns the minimum width of the symbol.
    pub fn width(&self) -> i32 {
        match self {
            Symbol::Empty => 0,
            Symbol::Cell(cell) => (BOLD.width(&cell.text) + cell.corner_width() + CELL_PADDING).max(2 * HALF_CELL),
            Symbol::Stripes(stripes) => stripes.width(),
            Symbol::Words(text) => BODY.width(text),
            Symbol::Lines([first, second]) => SMALL.width(first).max(SMALL.width(second)),
            Symbol::Yes(text) => TICK_WIDTH + BODY.width(text),
            Symbol::Coin(_) | Symbol::Sign(_) => 2 * COIN_RADIUS,
            Symbol::Arrow | Symbol::Line(_) => 28,
            Symbol::Bar(_) => 4,
            Symbol::No => 14,
            Symbol::Shapes(_, width) => *width,
        }
    }

    /// Draws the symbol with the middle of its left edge at `(x, y)`. Cells, arrows and lines fill `width`.
    pub(crate) fn draw(&self, drawing: &mut Drawing, (x, y): At, width: i32, half_height: i32) {
        let centre_x = x + width / 2;
        let centre = (centre_x, y);
        match self {
            Symbol::Empty => {}
            Symbol::Cell(cell) => cell.draw(drawing, (x, y), width, half_height),
            Symbol::Stripes(stripes) => stripes.draw(drawing, (x + (width - stripes.width()) / 2, y), half_height),
            Symbol::Words(text) => pixels::text(drawing, (x, y), text, BODY, Ink::Soft),
            Symbol::Lines([first, second]) => {
                pixels::text(drawing, (x, y - 7), first, SMALL, Ink::Soft);
                pixels::text(drawing, (x, y + 6), second, SMALL, Ink::Soft);
            }
            Symbol::Yes(text) => {
                pixels::path(drawing, (x, y), TICK, Stroke::solid(Ink::Text, 2.0));
                pixels::text(drawing, (x + TICK_WIDTH, y), text, BODY, Ink::Soft);
            }
            Symbol::No => pixels::cross(drawing, centre, 6, Stroke::solid(Ink::Alarm, 2.8)),
            Symbol::Coin(result) => {
                pixels::circle(drawing, (x + COIN_RADIUS, y), COIN_RADIUS, Style::hollow(Ink::Text, 1.4));
                pixels::centred(drawing, (x + COIN_RADIUS, y), result, BODY, Ink::Text);
            }
            Symbol::Arrow => {
                pixels::line(drawing, (x, y), (x + width, y), Stroke::solid(Ink::Text, 1.2));
                pixels::head(drawing, (x, y), (x + width, y), Ink::Text);
            }
            Symbol::Line(stroke) => pixels::line(drawing, (x, y), (x + width, y), *stroke),
            Symbol::Bar(stroke) => {
                pixels::line(drawing, (centre_x, y - half_height), (centre_x, y + half_height), *stroke)
            }
            Symbol::Sign(glyph) => draw_glyph(drawing, *glyph, centre),
            Symbol::Shapes(shapes, _) => drawing.append_group(shapes.clone(), pixels::point((x, y))),
        }
    }
}
