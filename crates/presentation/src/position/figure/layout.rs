//! Places the rows and columns of a table. The panels of a storyboard share one layout.

use super::symbols::{self, COMMAND, Look, NAME};
use super::table::Table;
use super::words;
use consensus_figures::drawing::{Drawing, Ink};
use consensus_figures::figure::pixels::{self, At};
use consensus_stage::text::{Font, SMALL};

/// The height of the headings, and the space beside the nodes and their terms.
const HEADINGS: i32 = 17;
const APART: i32 = 4;

/// The size of the cells.
#[derive(Clone, Copy)]
pub struct Scale {
    font: Font,
    /// The least width and the height of a cell.
    cell: At,
    /// The width that a cell has beyond its text, and the distance of two cells.
    padding: i32,
    gap: i32,
}

pub const LARGE: Scale = Scale { font: Font(14, true), cell: (30, 26), padding: 10, gap: 4 };
pub const MEDIUM: Scale = Scale { font: Font(12, true), cell: (22, 20), padding: 5, gap: 3 };
pub const TIGHT: Scale = Scale { font: Font(11, true), cell: (15, 20), padding: 2, gap: 1 };

/// The measures of a table.
pub struct Layout {
    font: Font,
    /// The size of a node.
    node: At,
    /// The width of the column of current terms; 0 if none is known.
    term: i32,
    /// The left edge of the cells, and the left edge and the width of each column.
    left: i32,
    columns: Vec<(i32, i32)>,
    pub cell_height: i32,
    /// The least height of a row.
    pub row: i32,
    pub width: i32,
}

impl Layout {
    /// Returns a layout that holds each of `tables`.
    pub fn of(tables: &[Table], Scale { font, cell, padding, gap }: Scale) -> Layout {
        let rows = || tables.iter().flat_map(|table| &table.rows);
        let has_commands = tables.iter().any(Table::has_commands);
        let node = (rows().map(|row| NAME.width(&row.name) + 5).fold(cell.1 + 2, i32::max), cell.1 + 2);
        let term = if rows().any(|row| !row.term.is_empty()) { SMALL.width(words::TERM) + APART } else { 0 };
        let left = node.0 + APART + gap + term;
        let headings = tables.iter().map(|table| &table.headings[..]).max_by_key(|own| own.len()).unwrap_or_default();
        let needed = |(column, heading): (usize, &String)| {
            let cells = rows().filter_map(|row| row.cells.get(column)?.as_ref());
            let widths = cells.map(|own| font.width(&own.text).max(SMALL.width(&own.command)) + padding);
            widths.fold(cell.0.max(SMALL.width(heading) + 2 * gap - 2), i32::max)
        };
        let (mut columns, mut right) = (Vec::new(), left);
        for width in headings.iter().enumerate().map(needed) {
            columns.push((right, width));
            right += width + gap;
        }
        let width = rows().map(|row| left + SMALL.width(row.blank)).fold(right - gap, i32::max);
        let cell_height = cell.1 + if has_commands { COMMAND } else { 0 };
        Layout { font, node, term, left, columns, cell_height, row: cell_height + 5, width }
    }

    /// Returns the left edge and the width of each column.
    pub fn columns(&self) -> &[(i32, i32)] {
        &self.columns
    }

    /// Returns the middle of each row, and the height of the table. A row is at least as high as `heights` asks.
    pub fn middles(&self, heights: impl Iterator<Item = i32>) -> (Vec<i32>, i32) {
        let (mut middles, mut bottom) = (Vec::new(), HEADINGS);
        for height in heights.map(|height| height.max(self.row)) {
            middles.push(bottom + height / 2);
            bottom += height;
        }
        (middles, bottom)
    }

    /// Draws a table whose rows have these `middles`. `look` takes a row and a column.
    pub fn draw(&self, table: &Table, middles: &[i32], look: impl Fn(usize, usize) -> Look) -> Drawing {
        let mut drawing = Drawing::default();
        let (term_x, heading_y) = (self.node.0 + (APART + self.term) / 2, HEADINGS / 2 - 1);
        if self.term > 0 {
            pixels::centred(&mut drawing, (term_x, heading_y), words::TERM, SMALL, Ink::Soft);
        }
        for (column, (heading, (x, width))) in table.headings.iter().zip(&self.columns).enumerate() {
            // Over tight cells, indexes of two digits would run together, so only the even ones are written.
            if !table.has_logs || column % 2 == 1 || SMALL.width(heading) + 2 < *width {
                pixels::centred(&mut drawing, (x + width / 2, heading_y), heading, SMALL, Ink::Soft);
            }
        }
        for (index, (row, &y)) in table.rows.iter().zip(middles).enumerate() {
            symbols::node(&mut drawing, row, (0, y), self.node);
            pixels::centred(&mut drawing, (term_x, y), &row.term, SMALL, Ink::Text);
            pixels::text(&mut drawing, (self.left, y), row.blank, SMALL, Ink::Soft);
            for (column, (cell, &(x, width))) in row.cells.iter().zip(&self.columns).enumerate() {
                let size = (width, self.cell_height);
                symbols::cell(&mut drawing, cell.as_ref(), look(index, column), (x, y), size, self.font);
            }
        }
        drawing
    }
}
