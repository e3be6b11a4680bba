//! Lays out and draws a table of Raft logs or Paxos acceptors. Each row has a node symbol, the node's current term and
//! its cells. Several tables can share one layout, so that the panels of a storyboard line up. Sizes are in pixels.

use super::symbols::{self, COMMAND_HEIGHT, Highlight, NAME_FONT};
use super::table::Table;
use super::words;
use consensus_figures::drawing::{Drawing, Ink};
use consensus_figures::figure::pixels::{self, At};
use consensus_views::text::{Font, SMALL};

const HEADER_HEIGHT: i32 = 17;
/// The gap after the node symbols, and after the column of current terms.
const NODE_GAP: i32 = 4;

/// The size of the cells.
#[derive(Clone, Copy)]
pub(super) struct Scale {
    font: Font,
    min_width: i32,
    height: i32,
    /// The horizontal space around a cell's text, on both sides together.
    padding: i32,
    /// The gap between two cells.
    gap: i32,
}

pub(crate) const LARGE: Scale = Scale { font: Font(14, true), min_width: 30, height: 26, padding: 10, gap: 4 };
pub(crate) const MEDIUM: Scale = Scale { font: Font(12, true), min_width: 22, height: 20, padding: 5, gap: 3 };
pub(crate) const TIGHT: Scale = Scale { font: Font(11, true), min_width: 15, height: 20, padding: 2, gap: 1 };

/// The dimensions of a table.
pub(super) struct Layout {
    font: Font,
    /// The width and height of a node symbol.
    node_size: At,
    /// The width of the column of current terms, or 0 if no term is known.
    term_width: i32,
    /// The left edge of the first cell.
    left: i32,
    /// The left edge and the width of each column.
    columns: Vec<(i32, i32)>,
    pub cell_height: i32,
    min_row_height: i32,
    pub width: i32,
}

impl Layout {
    /// Computes a layout that is large enough for each of `tables`.
    pub(super) fn of(tables: &[Table], Scale { font, min_width, height, padding, gap }: Scale) -> Layout {
        let rows = || tables.iter().flat_map(|table| &table.rows);
        let has_commands = tables.iter().any(Table::has_commands);
        let node_height = height + 2;
        let node_width = rows().map(|row| NAME_FONT.width(&row.name) + 5).fold(node_height, i32::max);
        let has_terms = rows().any(|row| !row.term.is_empty());
        let term_width = if has_terms { SMALL.width(words::TERM) + NODE_GAP } else { 0 };
        let left = node_width + NODE_GAP + gap + term_width;

        let all_headings = tables.iter().map(|table| &table.headings[..]);
        let headings = all_headings.max_by_key(|headings| headings.len()).unwrap_or_default();
        let mut columns = Vec::new();
        let mut right = left;
        for (column, heading) in headings.iter().enumerate() {
            let cells = rows().filter_map(|row| row.cells.get(column)?.as_ref());
            let cell_widths = cells.map(|cell| font.width(&cell.text).max(SMALL.width(&cell.command)) + padding);
            let heading_width = SMALL.width(heading) + 2 * gap - 2;
            let width = cell_widths.fold(min_width.max(heading_width), i32::max);
            columns.push((right, width));
            right += width + gap;
        }
        let width = rows().map(|row| left + SMALL.width(row.placeholder)).fold(right - gap, i32::max);
        let cell_height = height + if has_commands { COMMAND_HEIGHT } else { 0 };
        let node_size = (node_width, node_height);
        Layout { font, node_size, term_width, left, columns, cell_height, min_row_height: cell_height + 5, width }
    }

    /// Returns the left edge and the width of each column.
    pub(crate) fn columns(&self) -> &[(i32, i32)] {
        &self.columns
    }

    /// Returns the y coordinate of each row's centre, and the table's height. `heights` has a minimum for each row.
    pub(crate) fn row_centres(&self, heights: impl Iterator<Item = i32>) -> (Vec<i32>, i32) {
        let mut row_centres = Vec::new();
        let mut bottom = HEADER_HEIGHT;
        for height in heights.map(|height| height.max(self.min_row_height)) {
            row_centres.push(bottom + height / 2);
            bottom += height;
        }
        (row_centres, bottom)
    }

    /// Draws `table`. `highlight` maps a row and a column to the highlight of that cell.
    pub(crate) fn draw(
        &self,
        table: &Table,
        row_centres: &[i32],
        highlight: impl Fn(usize, usize) -> Highlight,
    ) -> Drawing {
        let mut drawing = Drawing::default();
        let term_x = self.node_size.0 + (NODE_GAP + self.term_width) / 2;
        let heading_y = HEADER_HEIGHT / 2 - 1;
        if self.term_width > 0 {
            pixels::centred(&mut drawing, (term_x, heading_y), words::TERM, SMALL, Ink::Soft);
        }
        for (column, (heading, (x, width))) in table.headings.iter().zip(&self.columns).enumerate() {
            // Two-digit indexes would run together above narrow cells, so only the even ones are drawn there.
            if !table.has_logs || column % 2 == 1 || SMALL.width(heading) + 2 < *width {
                pixels::centred(&mut drawing, (x + width / 2, heading_y), heading, SMALL, Ink::Soft);
            }
        }
        for (index, (row, &y)) in table.rows.iter().zip(row_centres).enumerate() {
            symbols::node(&mut drawing, row, (0, y), self.node_size);
            pixels::centred(&mut drawing, (term_x, y), &row.term, SMALL, Ink::Text);
            pixels::text(&mut drawing, (self.left, y), row.placeholder, SMALL, Ink::Soft);
            for (column, (cell, &(x, width))) in row.cells.iter().zip(&self.columns).enumerate() {
                let size = (width, self.cell_height);
                symbols::cell(&mut drawing, cell.as_ref(), highlight(index, column), (x, y), size, self.font);
            }
        }
        drawing
    }
}
