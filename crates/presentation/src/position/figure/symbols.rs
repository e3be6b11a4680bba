//! The nodes and cells of a table. Each look differs from the others in its line or its shape, so none depends on colour.

use super::table::{Cell, Row};
use super::words;
use consensus_figures::drawing::{Drawing, Ink, Stroke, Style};
use consensus_figures::figure::pixels::{self, At};
use consensus_figures::figure::symbol::Symbol;
use consensus_stage::text::{Font, SMALL};

/// The font of the nodes' names.
pub const NAME: Font = Font(SMALL.0, true);
/// The height that a command adds to a cell.
pub const COMMAND: i32 = 12;
/// The width and the height of a symbol in the key.
pub const SAMPLE: i32 = 16;

/// What an answer says about a cell.
#[derive(Clone, Copy, PartialEq)]
pub enum Look {
    Plain,
    AtFault,
    AtRisk,
}

impl Look {
    pub fn meaning(self) -> Option<&'static str> {
        match self {
            Look::Plain => None,
            Look::AtFault => Some(words::AT_FAULT),
            Look::AtRisk => Some(words::AT_RISK),
        }
    }
}

/// Draws a node to the right of a point. It is a disc if it is as wide as it is high.
pub fn node(drawing: &mut Drawing, row: &Row, (x, y): At, (width, height): At) {
    let (fill, ink) = if row.leads { (Ink::Text, Ink::Paper) } else { (Ink::Paper, Ink::Text) };
    let outline = if row.down { Stroke::solid(Ink::Alarm, 1.2) } else { Stroke::solid(Ink::Text, 1.6) };
    let (top, bottom, middle) = (y - height / 2, y + height / 2, x + width / 2);
    pixels::rect(drawing, (x, top), (width, height), height / 2, Style::filled(fill).with_stroke(outline));
    if row.down {
        pixels::line(drawing, (x, top), (x + width, bottom), Stroke::solid(Ink::Alarm, 2.0));
        pixels::line(drawing, (x, bottom), (x + width, top), Stroke::solid(Ink::Alarm, 2.0));
        let name = NAME.width(&row.name);
        pixels::rect(drawing, (middle - name / 2, y - 5), (name, 10), 2, Style::filled(fill));
    }
    pixels::centred(drawing, (middle, y), &row.name, NAME, ink);
}

/// Draws a cell, or a hole, to the right of a point.
pub fn cell(drawing: &mut Drawing, cell: Option<&Cell>, look: Look, (x, y): At, (width, height): At, font: Font) {
    let colour = cell.and_then(|cell| cell.colour).map(Ink::Command);
    let stroke = match look {
        Look::AtFault => Stroke::solid(Ink::Alarm, 3.0),
        Look::AtRisk => Stroke::dashed(Ink::Text, 2.0),
        Look::Plain if cell.is_none() => Stroke::dotted(Ink::Soft, 1.0),
        Look::Plain => Stroke::solid(colour.unwrap_or(Ink::Soft), 1.0),
    };
    let style = colour.map_or(Style::outlined(stroke), |ink| Style::tinted(ink, stroke));
    pixels::rect(drawing, (x, y - height / 2), (width, height), 3, style);
    if let Some(Cell { text, command, is_blank, .. }) = cell {
        let (middle, raised) = (x + width / 2, if command.is_empty() { 0 } else { COMMAND / 2 });
        let (font, ink) = if *is_blank { (SMALL, Ink::Soft) } else { (font, Ink::Text) };
        pixels::centred(drawing, (middle, y - raised), text, font, ink);
        pixels::centred(drawing, (middle, y + raised + 1), command, SMALL, Ink::Text);
    }
}

/// Returns the symbol for the key that `draw` makes to the right of the origin.
pub fn sample(draw: impl FnOnce(&mut Drawing)) -> Symbol {
    let mut drawing = Drawing::default();
    draw(&mut drawing);
    Symbol::Shapes(drawing, SAMPLE)
}
