//! Draws the nodes and cells in a figure of Raft logs or Paxos acceptors. The styles differ in outline or shape, so
//! they can be told apart without colour.

use super::table::{Cell, Row};
use super::words;
use consensus_figures::drawing::{Drawing, Ink, Stroke, Style};
use consensus_figures::figure::pixels::{self, At};
use consensus_figures::figure::symbol::Symbol;
use consensus_views::text::{Font, SMALL};

/// The font of the nodes' names.
pub(crate) const NAME_FONT: Font = Font(SMALL.0, true);
/// The height that a command adds to a cell.
pub(crate) const COMMAND_HEIGHT: i32 = 12;
/// The width and height of a symbol in the legend.
pub(crate) const LEGEND_SYMBOL_SIZE: i32 = 16;

/// How a cell is highlighted in the figure of an answer.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Highlight {
    Plain,
    /// The cell makes the state impossible.
    AtFault,
    /// The entry can still be lost.
    AtRisk,
}

impl Highlight {
    /// Returns the label for the legend, or `None` for a plain cell.
    pub(crate) fn meaning(self) -> Option<&'static str> {
        match self {
            Highlight::Plain => None,
            Highlight::AtFault => Some(words::AT_FAULT),
            Highlight::AtRisk => Some(words::AT_RISK),
        }
    }
}

/// Draws a node whose left edge is centred on `(x, y)`. A leader is filled, and a crashed node is crossed out.
pub(super) fn node(drawing: &mut Drawing, row: &Row, (x, y): At, (width, height): At) {
    let (fill, ink) = if row.leads { (Ink::Text, Ink::Paper) } else { (Ink::Paper, Ink::Text) };
    let outline = if row.down { Stroke::solid(Ink::Alarm, 1.2) } else { Stroke::solid(Ink::Text, 1.6) };
    let top = y - height / 2;
    let bottom = y + height / 2;
    let centre_x = x + width / 2;
    pixels::rect(drawing, (x, top), (width, height), height / 2, Style::filled(fill).with_stroke(outline));
    if row.down {
        pixels::line(drawing, (x, top), (x + width, bottom), Stroke::solid(Ink::Alarm, 2.0));
        pixels::line(drawing, (x, bottom), (x + width, top), Stroke::solid(Ink::Alarm, 2.0));
        // Cover the cross behind the name, to keep the name legible.
        let name_width = NAME_FONT.width(&row.name);
        pixels::rect(drawing, (centre_x - name_width / 2, y - 5), (name_width, 10), 2, Style::filled(fill));
    }
    pixels::centred(drawing, (centre_x, y), &row.name, NAME_FONT, ink);
}

/// Draws a cell whose left edge is centred on `(x, y)`. `None` draws a hole in a log.
pub(crate) fn cell(
    drawing: &mut Drawing,
    cell: Option<&Cell>,
    highlight: Highlight,
    (x, y): At,
    (width, height): At,
    font: Font,
) {
    let colour = cell.and_then(|cell| cell.colour).map(Ink::Command);
    let stroke = match highlight {
        Highlight::AtFault => Stroke::solid(Ink::Alarm, 3.0),
        Highlight::AtRisk => Stroke::dashed(Ink::Text, 2.0),
        Highlight::Plain if cell.is_none() => Stroke::dotted(Ink::Soft, 1.0),
        Highlight::Plain => Stroke::solid(colour.unwrap_or(Ink::Soft), 1.0),
    };
    let style = colour.map_or(Style::outlined(stroke), |ink| Style::tinted(ink, stroke));
    pixels::rect(drawing, (x, y - height / 2), (width, height), 3, style);
    if let Some(Cell { text, command, is_blank, .. }) = cell {
        let centre_x = x + width / 2;
        let text_offset = if command.is_empty() { 0 } else { COMMAND_HEIGHT / 2 };
        let (font, ink) = if *is_blank { (SMALL, Ink::Soft) } else { (font, Ink::Text) };
        pixels::centred(drawing, (centre_x, y - text_offset), text, font, ink);
        pixels::centred(drawing, (centre_x, y + text_offset + 1), command, SMALL, Ink::Text);
    }
}

/// Creates a legend symbol from the shapes that `draw` adds to the right of the origin.
pub(crate) fn legend_symbol(draw: impl FnOnce(&mut Drawing)) -> Symbol {
    let mut drawing = Drawing::default();
    draw(&mut drawing);
    Symbol::Shapes(drawing, LEGEND_SYMBOL_SIZE)
}
