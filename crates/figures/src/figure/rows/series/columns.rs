//! Gives the tables on a series of slides the same columns, so that no column moves from one slide to the next.
//!
//! Columns of different tables are matched by their headings. Each shared column is as wide as its widest content on
//! any slide.
//!
//! For example, if one slide shows log indices 1–2 and the next shows 2–4, both get columns for 1–4. If that is too
//! wide, the columns *scroll*: the first one holds index 1 on the first slide, and index 2 on the next.

use crate::figure::rows::table::{Column, Link, Table};
use crate::figure::symbol::Symbol;
use consensus_protocols::protocol::NodeId;
use consensus_views::text::{BODY, BOLD, SMALL};

/// The space to the right of the last column, for the frame of a cell.
const RIGHT_MARGIN: i32 = 8;

/// Text that is wider than this is wrapped onto two lines.
const MAX_UNWRAPPED_WIDTH: i32 = 60;
/// The key of a group's last column if that has no heading and no cells.
const REMARKS: &str = "remarks";

/// Identifies a column across tables. Columns with equal keys are distinguished by their order.
#[derive(Clone, PartialEq)]
struct Key {
    group: String,
    column: String,
}

/// How numbered headings (log indices, ballots and rounds) are matched across tables.
#[derive(Clone, Copy)]
enum Numbering {
    /// Each number has its own column on all slides.
    Fixed,
    /// Numbers are ignored: each table starts in the first column, so the content scrolls.
    Scrolled,
}

/// How columns get their keys.
struct KeyScheme {
    numbering: Numbering,
    /// The fallback title for a group that has none yet, as when all logs are empty.
    first_title: String,
}

/// The union of the columns of all tables.
pub(crate) struct SharedColumns {
    scheme: KeyScheme,
    keys: Vec<Key>,
    /// For each key, the index of its column in `table`, unless that would always be empty.
    table_indices: Vec<Option<usize>>,
    /// The widest headings and all symbols of each column.
    table: Table,
    /// The right edge.
    pub width: i32,
}

impl SharedColumns {
    /// Lays out the columns from `left`. Also returns whether they scroll, which they do if fixed columns would extend
    /// beyond `right` and scrolling saves space.
    pub(crate) fn fitting(tables: &[&Table], left: i32, right: i32) -> (SharedColumns, bool) {
        let [fixed, scrolled] =
            [Numbering::Fixed, Numbering::Scrolled].map(|numbering| SharedColumns::of(tables, numbering, left));
        if fixed.width <= right.max(scrolled.width) { (fixed, false) } else { (scrolled, true) }
    }

    fn of(tables: &[&Table], numbering: Numbering, left: i32) -> SharedColumns {
        let mut titles = tables.iter().filter_map(|table| Some(&table.columns.first()?.group.as_ref()?[0]));
        let first_title = titles.find(|title| !title.is_empty()).cloned().unwrap_or_default();
        let scheme = KeyScheme { numbering, first_title };
        let mut keys = Vec::new();
        for table in tables {
            merge(&mut keys, &scheme.keys(table));
        }
        let columns = widest_columns(tables, &scheme, &keys);

        // Drop the columns that are empty on every slide.
        let mut table = Table::default();
        let mut table_indices = Vec::with_capacity(columns.len());
        for column in columns {
            let has_title = column.group.iter().flatten().any(|line| !line.is_empty());
            if has_title || !column.label.is_empty() || !column.symbols.is_empty() {
                table_indices.push(Some(table.columns.len()));
                table.columns.push(column);
            } else {
                table_indices.push(None);
            }
        }
        let width = table.arrange(left) + RIGHT_MARGIN;
        SharedColumns { scheme, keys, table_indices, width, table }
    }

    /// Moves all columns to the right.
    pub(crate) fn shift(&mut self, by: i32) {
        self.table.columns.iter_mut().for_each(|column| column.x += by);
        self.width += by;
    }

    pub(crate) fn heading_height(&self) -> i32 {
        self.table.heading_height()
    }

    /// Moves the content of `table` into the shared columns. Returns the new index of each original column, or `None`
    /// for one that is empty on all slides.
    pub(crate) fn align(&self, table: &mut Table) -> Vec<Option<usize>> {
        let indices = indices_in(&self.keys, &self.scheme.keys(table));
        let shared = self.table.columns.iter().map(|column| Column {
            x: column.x,
            width: column.width,
            ..blank_column(table.nodes)
        });
        let original = std::mem::replace(&mut table.columns, shared.collect());
        for (column, index) in original.into_iter().zip(&indices) {
            if let (Some(group), Some(first)) = (column.group, self.table_indices[first_of_group(&self.keys, *index)]) {
                table.columns[first].group = Some(group);
            }
            if let Some(target) = self.table_indices[*index] {
                table.columns[target].label = column.label;
                table.columns[target].symbols = column.symbols;
            }
        }
        let table_indices: Vec<Option<usize>> = indices.iter().map(|index| self.table_indices[*index]).collect();
        let moved = |(node, column): (NodeId, usize)| Some((node, table_indices[column]?));
        let link = |link: &Link| Some(Link { from: moved(link.from)?, to: moved(link.to)?, ..*link });
        table.links = table.links.iter().filter_map(link).collect();
        table.reserved_lines = self.table.heading_lines().collect();
        table_indices
    }
}

/// Returns a column for each key, with its widest headings and all its symbols from `tables`.
fn widest_columns(tables: &[&Table], scheme: &KeyScheme, keys: &[Key]) -> Vec<Column> {
    let mut columns: Vec<Column> = keys.iter().map(|_| blank_column(0)).collect();
    for table in tables {
        for (column, index) in table.columns.iter().zip(indices_in(keys, &scheme.keys(table))) {
            keep_wider(&mut columns[index].label, &column.label, |label| SMALL.width(label));
            columns[index].symbols.extend(column.symbols.iter().filter(|symbol| symbol.width() > 0).cloned());
            if let Some([title, subtitle]) = &column.group {
                let [widest_title, widest_subtitle] =
                    columns[first_of_group(keys, index)].group.get_or_insert_default();
                keep_wider(widest_title, title, |title| BOLD.width(title));
                keep_wider(widest_subtitle, subtitle, |subtitle| BODY.width(subtitle));
            }
        }
    }
    columns
}

fn blank_column(rows: usize) -> Column {
    Column { group: None, label: String::new(), symbols: vec![Symbol::Empty; rows], x: 0, width: 0 }
}

fn keep_wider(widest: &mut String, text: &str, width: fn(&str) -> i32) {
    if width(text) > width(widest) {
        text.clone_into(widest);
    }
}

/// Returns the digits in `text`, if it has any.
fn digits(text: &str) -> Option<String> {
    let digits: String = text.chars().filter(char::is_ascii_digit).collect();
    (!digits.is_empty()).then_some(digits)
}

impl KeyScheme {
    /// Returns the key of each column of `table`.
    fn keys(&self, table: &Table) -> Vec<Key> {
        // All groups up to the last numbered one can scroll.
        let is_numbered = |column: &Column| column.group.as_ref().is_some_and(|[title, _]| digits(title).is_some());
        let scrolled = 0..table.columns.iter().rposition(is_numbered).map_or(0, |last| last + 1);
        let mut group = String::new();
        let mut group_count = 0;
        let mut keys = Vec::new();
        for (index, column) in table.columns.iter().enumerate() {
            if let Some([title, _]) = &column.group {
                group_count += 1;
                group = match self.numbering {
                    Numbering::Scrolled if scrolled.contains(&index) => group_count.to_string(),
                    _ if title.is_empty() => self.first_title.clone(),
                    _ => digits(title).unwrap_or_else(|| title.clone()),
                };
            }

            keys.push(Key { group: group.clone(), column: self.column_name(table, index).to_owned() });
        }
        keys
    }

    /// Returns the name that identifies the column at `index` within its group.
    fn column_name<'t>(&self, table: &'t Table, index: usize) -> &'t str {
        let column = &table.columns[index];
        let ends_group = table.columns.get(index + 1).is_none_or(|next| next.group.is_some());
        let has_cells = column.symbols.iter().any(|symbol| matches!(symbol, Symbol::Cell(_)));
        match (digits(&column.label), self.numbering) {
            _ if matches!(column.symbols.first(), Some(Symbol::Stripes(_))) => "stripes",
            (Some(_), Numbering::Scrolled) => "numbered",
            _ if column.label.is_empty() && ends_group && !has_cells => REMARKS,
            _ => &column.label,
        }
    }
}

/// Wraps each long text in `table` onto two lines of about equal width.
pub(crate) fn wrap_long_text(table: &mut Table) {
    for symbol in table.columns.iter_mut().flat_map(|column| &mut column.symbols) {
        if let Symbol::Words(text) = symbol
            && BODY.width(text) > MAX_UNWRAPPED_WIDTH
        {
            let splits = text.match_indices(' ').map(|(at, _)| [&text[..at], &text[at + 1..]].map(str::to_owned));
            if let Some(lines) = splits.map(Symbol::Lines).min_by_key(Symbol::width) {
                *symbol = lines;
            }
        }
    }
}

/// Inserts the missing keys into `all`, so that `keys` becomes a subsequence of it.
fn merge(all: &mut Vec<Key>, keys: &[Key]) {
    let mut next = 0;
    for (index, key) in keys.iter().enumerate() {
        let find_remaining = |key: &Key| (next..all.len()).find(|at| all[*at] == *key);
        if let Some(found) = find_remaining(key) {
            next = found + 1;
            continue;
        }
        let following = keys[index + 1..].iter().find_map(find_remaining);
        let insert_at = insertion_index(all, key, next, following).max(next);
        all.insert(insert_at, key.clone());
        next = insert_at + 1;
    }
}

/// Returns the rightmost index for a new `key` that keeps every group contiguous, with its remarks column last.
///
/// `start` is the index after the key's left neighbour. `following` is the index of the first key that must follow it.
fn insertion_index(all: &[Key], key: &Key, start: usize, following: Option<usize>) -> usize {
    let Some(in_group) = (start.saturating_sub(1)..all.len()).find(|at| all[*at].group == key.group) else {
        // The key begins a new group.
        return following.map_or(all.len(), |at| first_of_group(all, at));
    };
    let group_end = (in_group..all.len()).find(|at| all[*at].group != key.group || all[*at].column == REMARKS);
    group_end.unwrap_or(all.len()).min(following.unwrap_or(all.len()))
}

/// Returns the index in `all` of each of `keys`, which must have been merged into it.
fn indices_in(all: &[Key], keys: &[Key]) -> Vec<usize> {
    let mut rest = all.iter().enumerate();
    keys.iter().filter_map(|key| rest.find(|(_, known)| *known == key)).map(|(index, _)| index).collect()
}

fn first_of_group(keys: &[Key], index: usize) -> usize {
    index - keys[..index].iter().rev().take_while(|key| key.group == keys[index].group).count()
}
