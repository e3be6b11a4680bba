//! Sets the panels of a storyboard side by side, each with its title above it and its sentence below it.

use crate::drawing::{Drawing, Ink};
use crate::figure::pixels::{self, At};
use crate::figure::sheet::Sheet;
use consensus_stage::text::{BOLD, Font};

/// The least width of a panel.
pub const NARROWEST: i32 = 200;
/// The height of a line of text.
pub const LINE: i32 = 15;
/// The distance of two panels, across and down.
const APART: (i32, i32) = (16, 12);
const SENTENCE: Font = Font(12, false);

/// A panel whose picture is drawn.
pub struct Tile {
    pub title: String,
    pub picture: Drawing,
    /// The height of the picture.
    pub height: i32,
    pub sentence: String,
}

/// Returns the width of each of `across` panels.
pub fn share(width: i32, across: usize) -> i32 {
    (width + APART.0) / across as i32 - APART.0
}

/// Adds the panels to the bottom of a sheet, in lines of `across`. The pictures of a line begin at the same height.
pub fn draw(sheet: &mut Sheet, tiles: impl Iterator<Item = Tile>, across: usize) {
    let width = share(sheet.width, across);
    for line in Vec::from_iter(tiles).chunks(across) {
        let title_height = LINE * line.iter().map(|tile| BOLD.wrap(&tile.title, width).len() as i32).max().unwrap_or(0);
        let top = sheet.height;
        for (left, tile) in (0..).step_by((width + APART.0) as usize).zip(line) {
            let mut drawing = Drawing::default();
            paragraph(&mut drawing, &tile.title, BOLD, (width, 0));
            drawing.append_lower(tile.picture.clone(), title_height.into());
            let height = paragraph(&mut drawing, &tile.sentence, SENTENCE, (width, title_height + tile.height + 4));
            sheet.drawing.append_group(drawing, pixels::point((left, top)));
            sheet.height = sheet.height.max(top + height + APART.1);
        }
    }
}

/// Writes a text below the height `top`, and returns the height below it.
fn paragraph(drawing: &mut Drawing, text: &str, font: Font, (width, mut top): At) -> i32 {
    for line in font.wrap(text, width) {
        pixels::text(drawing, (0, top + LINE / 2), &line, font, Ink::Text);
        top += LINE;
    }
    top
}
