//! What stands beside the nodes, as columns of symbols. Each column is as wide as its content, so nothing overprints.

use crate::drawing::{Drawing, Ink};
use crate::figure::pixels;
use crate::figure::symbol::Symbol;
use consensus_engine::protocol::NodeId;
use consensus_stage::text::{BODY, BOLD, SMALL};

/// The distance of two columns, and the additional one of two groups.
pub const GAP: i32 = 10;
const GROUP_GAP: i32 = 16;
/// The distance of two columns in a tight table.
const TIGHT_GAP: i32 = 6;
/// The height of a line of headings.
const HEADING: i32 = 18;

/// A symbol for each node.
pub struct Column {
    /// The two lines above the group of columns that begins here.
    pub group: Option<[String; 2]>,
    pub label: String,
    /// By node.
    pub symbols: Vec<Symbol>,
    /// Its left edge and its width, after [`Table::arrange`].
    pub x: i32,
    pub width: i32,
}

impl Column {
    /// Returns a line of its headings; see [`Table::heading_lines`].
    fn heading(&self, line: usize) -> &str {
        match (line, &self.group) {
            (0, Some([title, _])) => title,
            (1 | 2, Some([_, subtitle])) => subtitle.lines().nth(line - 1).unwrap_or_default(),
            (3, _) => &self.label,
            _ => "",
        }
    }
}

/// A line between two cells, each given by its node and its column.
pub struct Link {
    pub from: (NodeId, usize),
    pub to: (NodeId, usize),
    /// The colour of a line between neighbouring rows; `None` for an arrow that goes around the cells.
    pub colour: Option<u8>,
}

/// The columns of a picture.
#[derive(Default)]
pub struct Table {
    pub nodes: usize,
    pub columns: Vec<Column>,
    pub links: Vec<Link>,
    /// Whether the commit lines of the stage stand between its columns.
    pub has_commit_lines: bool,
    /// The lines of the headings that keep their space while they are empty.
    pub reserved_lines: Vec<usize>,
    /// Whether its columns stand closer together than usual.
    pub is_tight: bool,
    next_group: Option<[String; 2]>,
}

impl Table {
    pub fn new(nodes: usize) -> Table {
        Table { nodes, ..Table::default() }
    }

    /// Begins a group with the next column. In a tight table, its subtitle breaks after the first comma.
    pub fn group(&mut self, title: &str, subtitle: &str) {
        self.next_group = Some([title.to_owned(), subtitle.replacen(", ", ",\n", self.is_tight.into())]);
    }

    /// Adds a column.
    pub fn column(&mut self, label: &str, symbol: &dyn Fn(NodeId) -> Symbol) {
        let symbols = (0..self.nodes as u8).map(NodeId).map(symbol).collect();
        self.columns.push(Column { group: self.next_group.take(), label: label.to_owned(), symbols, x: 0, width: 0 });
    }

    /// Returns the distance of two columns.
    pub fn gap(&self) -> i32 {
        if self.is_tight { TIGHT_GAP } else { GAP }
    }

    /// Places the columns to the right of `left`, and returns their right edge.
    pub fn arrange(&mut self, left: i32) -> i32 {
        // The right edge of the last group's heading.
        let (mut x, mut heading, gap) = (left, left, self.gap());
        for column in &mut self.columns {
            if let Some([title, subtitle]) = &column.group {
                x = x.max(heading) + if x > left { GROUP_GAP } else { 0 };
                heading = x + subtitle.lines().map(|line| BODY.width(line)).fold(BOLD.width(title), i32::max) + GAP;
            }
            let width = column.symbols.iter().map(Symbol::width).fold(SMALL.width(&column.label), i32::max);
            (column.x, column.width) = (x, width);
            x += width + gap;
        }
        x.max(heading) - gap
    }

    /// Returns which lines the headings have: the titles of the groups, two lines of subtitles, and the columns' labels.
    pub fn heading_lines(&self) -> impl Iterator<Item = usize> {
        (0..4).filter(|line| {
            self.reserved_lines.contains(line) || self.columns.iter().any(|column| !column.heading(*line).is_empty())
        })
    }

    pub fn heading_height(&self) -> i32 {
        HEADING * self.heading_lines().count() as i32
    }

    /// Returns the heights between which a group's title stands at `x`, if the headings end at `bottom`.
    pub fn title_across(&self, x: i32, bottom: i32) -> Option<(i32, i32)> {
        let reaches = |column: &Column| {
            column.group.as_ref().is_some_and(|[title, _]| (column.x..column.x + BOLD.width(title)).contains(&x))
        };
        let top = bottom - self.heading_height();
        self.columns.iter().any(reaches).then_some((top, top + HEADING))
    }

    /// Draws the headings above the height `bottom`.
    pub fn headings(&self, drawing: &mut Drawing, bottom: i32) {
        for (index, line) in (0..).zip(self.heading_lines()) {
            let y = bottom - self.heading_height() + HEADING * index + HEADING / 2;
            for column in &self.columns {
                let words = column.heading(line);
                match line {
                    0 => pixels::text(drawing, (column.x, y), words, BOLD, Ink::Text),
                    1 | 2 => pixels::text(drawing, (column.x, y), words, BODY, Ink::Text),
                    _ => pixels::centred(drawing, (column.x + column.width / 2, y), words, SMALL, Ink::Soft),
                }
            }
        }
    }

    /// Returns a row in words.
    pub fn describe(&self, row: usize, meaning: &dyn Fn(&Symbol) -> String) -> String {
        let mut parts = Vec::new();
        let mut title = "";
        for column in &self.columns {
            title = column.group.as_ref().map_or(title, |[title, _]| title);
            let said = meaning(&column.symbols[row]);
            if !said.is_empty() {
                let words = [std::mem::take(&mut title), &column.label, &said];
                parts.push(words.into_iter().filter(|word| !word.is_empty()).collect::<Vec<_>>().join(": "));
            }
        }
        parts.join("; ")
    }
}
