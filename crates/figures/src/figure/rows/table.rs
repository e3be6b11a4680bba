//! The table to the right of the nodes in a figure: one row per node, and columns of symbols such as log entries.
//!
//! Adjacent columns can form a group with a title. Each column is as wide as its content, so nothing overlaps.

use crate::drawing::{Drawing, Ink};
use crate::figure::pixels;
use crate::figure::symbol::Symbol;
use consensus_protocols::protocol::NodeId;
use consensus_views::text::{BODY, BOLD, SMALL};

/// The space between two columns.
pub(crate) const GAP: i32 = 10;
/// The additional space between two groups.
const GROUP_GAP: i32 = 16;
/// The space between two columns of a tight table.
const TIGHT_GAP: i32 = 6;
const HEADING_LINE_HEIGHT: i32 = 18;

// The lines of the headings, from top to bottom. A subtitle can take two.
const TITLE_LINE: usize = 0;
const SUBTITLE_LINE_1: usize = 1;
const SUBTITLE_LINE_2: usize = 2;
const LABEL_LINE: usize = 3;

/// A symbol for each node.
pub(super) struct Column {
    /// The title and the subtitle of the group that begins with this column, if one does.
    pub group: Option<[String; 2]>,
    pub label: String,
    /// Indexed by node.
    pub symbols: Vec<Symbol>,
    /// Its left edge and its width, after [`Table::arrange`].
    pub x: i32,
    pub width: i32,
}

impl Column {
    /// Returns a line of its headings; see [`Table::heading_lines`].
    fn heading(&self, line: usize) -> &str {
        match (line, &self.group) {
            (TITLE_LINE, Some([title, _])) => title,
            (SUBTITLE_LINE_1 | SUBTITLE_LINE_2, Some([_, subtitle])) => {
                subtitle.lines().nth(line - SUBTITLE_LINE_1).unwrap_or_default()
            }
            (LABEL_LINE, _) => &self.label,
            _ => "",
        }
    }
}

/// A line between two cells, each given by its node and its column.
pub(super) struct Link {
    pub from: (NodeId, usize),
    pub to: (NodeId, usize),
    /// The colour of a line between neighbouring rows; `None` for an arrow that goes around the cells.
    pub colour: Option<u8>,
}

/// Columns of symbols, and the lines between their cells.
#[derive(Default)]
pub(super) struct Table {
    pub nodes: usize,
    pub columns: Vec<Column>,
    pub links: Vec<Link>,
    /// Whether a vertical line marks the end of the committed entries.
    pub has_commit_lines: bool,
    /// The heading lines that take up space even if they are empty.
    pub reserved_lines: Vec<usize>,
    /// Whether the columns are closer together than usual, to save width.
    pub is_tight: bool,
    next_group: Option<[String; 2]>,
}

impl Table {
    pub(super) fn new(nodes: usize) -> Table {
        Table { nodes, ..Table::default() }
    }

    /// Begins a group with the next column. In a tight table, its subtitle breaks after the first comma.
    pub(crate) fn group(&mut self, title: &str, subtitle: &str) {
        let subtitle = if self.is_tight { subtitle.replacen(", ", ",\n", 1) } else { subtitle.to_owned() };
        self.next_group = Some([title.to_owned(), subtitle]);
    }

    /// Appends a column, calling `symbol` for each node.
    pub(crate) fn column(&mut self, label: &str, symbol: impl Fn(NodeId) -> Symbol) {
        let symbols = (0..self.nodes as u8).map(NodeId).map(symbol).collect();
        self.columns.push(Column { group: self.next_group.take(), label: label.to_owned(), symbols, x: 0, width: 0 });
    }

    /// Returns the space between two columns.
    pub(crate) fn gap(&self) -> i32 {
        if self.is_tight { TIGHT_GAP } else { GAP }
    }

    /// Places the columns to the right of `left`, and returns their right edge.
    pub(crate) fn arrange(&mut self, left: i32) -> i32 {
        let gap = self.gap();
        let mut x = left;
        // The right edge of the last group's heading.
        let mut heading_right = left;
        for column in &mut self.columns {
            if let Some([title, subtitle]) = &column.group {
                let group_gap = if x > left { GROUP_GAP } else { 0 };
                x = x.max(heading_right) + group_gap;
                let heading_width = subtitle.lines().map(|line| BODY.width(line)).fold(BOLD.width(title), i32::max);
                heading_right = x + heading_width + GAP;
            }
            let width = column.symbols.iter().map(Symbol::width).fold(SMALL.width(&column.label), i32::max);
            column.x = x;
            column.width = width;
            x += width + gap;
        }
        x.max(heading_right) - gap
    }

    /// Returns the heading lines that are in use or reserved.
    pub(crate) fn heading_lines(&self) -> impl Iterator<Item = usize> {
        (TITLE_LINE..=LABEL_LINE).filter(|line| {
            self.reserved_lines.contains(line) || self.columns.iter().any(|column| !column.heading(*line).is_empty())
        })
    }

    pub(crate) fn heading_height(&self) -> i32 {
        HEADING_LINE_HEIGHT * self.heading_lines().count() as i32
    }

    /// Returns the top and the bottom of the group title that covers `x`, if any. The headings end at y = `bottom`.
    pub(crate) fn title_span_at(&self, x: i32, bottom: i32) -> Option<(i32, i32)> {
        let covers_x = |column: &Column| {
            column.group.as_ref().is_some_and(|[title, _]| (column.x..column.x + BOLD.width(title)).contains(&x))
        };
        let top = bottom - self.heading_height();
        self.columns.iter().any(covers_x).then_some((top, top + HEADING_LINE_HEIGHT))
    }

    /// Draws the headings so that they end at y = `bottom`.
    pub(crate) fn draw_headings(&self, drawing: &mut Drawing, bottom: i32) {
        for (index, line) in (0..).zip(self.heading_lines()) {
            let y = bottom - self.heading_height() + HEADING_LINE_HEIGHT * index + HEADING_LINE_HEIGHT / 2;
            for column in &self.columns {
                let text = column.heading(line);
                match line {
                    TITLE_LINE => pixels::text(drawing, (column.x, y), text, BOLD, Ink::Text),
                    SUBTITLE_LINE_1 | SUBTITLE_LINE_2 => pixels::text(drawing, (column.x, y), text, BODY, Ink::Text),
                    _ => pixels::centred(drawing, (column.x + column.width / 2, y), text, SMALL, Ink::Soft),
                }
            }
        }
    }

    /// Describes a row for screen readers. Each group's title is mentioned only once.
    pub(crate) fn describe(&self, row: usize, describe_symbol: impl Fn(&Symbol) -> String) -> String {
        let mut parts = Vec::new();
        let mut title = "";
        for column in &self.columns {
            title = column.group.as_ref().map_or(title, |[title, _]| title);
            let description = describe_symbol(&column.symbols[row]);
            if !description.is_empty() {
                let pieces = [std::mem::take(&mut title), &column.label, &description];
                parts.push(pieces.into_iter().filter(|piece| !piece.is_empty()).collect::<Vec<_>>().join(": "));
            }
        }
        parts.join("; ")
    }
}
