//! One set of columns for the tables of several moments. A column is recognised by its headings, and is as wide as it ever
//! needs to be.

use crate::figure::rows::table::{Column, Link, Table};
use crate::figure::symbol::Symbol;
use consensus_engine::protocol::NodeId;
use consensus_stage::text::{BODY, BOLD, SMALL};

/// The space to the right of the last column, for the frame of a cell.
const END: i32 = 8;

/// The greatest width of words that stay in one line.
const ONE_LINE: i32 = 60;
/// The kind of the column with which a group ends, if it has no heading and no cells.
const REMARKS: &str = "remarks";

/// What identifies a column: its group, and its kind within the group. Columns with equal keys are told apart by their order.
#[derive(Clone, PartialEq)]
struct Key {
    group: String,
    column: String,
}

/// How numbered headings are recognised: those of the positions in a log, of ballots and of rounds.
#[derive(Clone, Copy)]
enum Numbers {
    /// Each number has its own place.
    Kept,
    /// The first number of each moment has the first place.
    Scrolled,
}

/// How columns get their keys.
struct Naming {
    numbers: Numbers,
    /// Stands for the title of a group that has none yet, such as that of empty logs.
    first_title: String,
}

/// The columns of all moments.
pub struct Common {
    naming: Naming,
    keys: Vec<Key>,
    /// For each key, the index of its column in `table`, unless that would always be empty.
    places: Vec<Option<usize>>,
    /// The widest headings and all symbols of each column.
    table: Table,
    /// The right edge.
    pub width: i32,
}

impl Common {
    /// Places the columns to the right of `left`. Also returns whether they scroll, because they would reach beyond `right`.
    pub fn fitting(tables: &[&Table], left: i32, right: i32) -> (Common, bool) {
        let [kept, scrolled] = [Numbers::Kept, Numbers::Scrolled].map(|numbers| Common::of(tables, numbers, left));
        if kept.width <= right.max(scrolled.width) { (kept, false) } else { (scrolled, true) }
    }

    fn of(tables: &[&Table], numbers: Numbers, left: i32) -> Common {
        let mut titles = tables.iter().filter_map(|table| Some(&table.columns.first()?.group.as_ref()?[0]));
        let first_title = titles.find(|title| !title.is_empty()).cloned().unwrap_or_default();
        let (naming, mut keys) = (Naming { numbers, first_title }, Vec::new());
        for table in tables {
            merge(&mut keys, &naming.keys(table));
        }
        let mut columns: Vec<Column> = keys.iter().map(|_| blank(0)).collect();
        for table in tables {
            for (own, index) in table.columns.iter().zip(find(&keys, &naming.keys(table))) {
                widen(&mut columns[index].label, &own.label, |label| SMALL.width(label));
                columns[index].symbols.extend(own.symbols.iter().filter(|symbol| symbol.width() > 0).cloned());
                if let Some([title, subtitle]) = &own.group {
                    let [widest_title, widest_subtitle] =
                        columns[first_of_group(&keys, index)].group.get_or_insert_default();
                    widen(widest_title, title, |title| BOLD.width(title));
                    widen(widest_subtitle, subtitle, |subtitle| BODY.width(subtitle));
                }
            }
        }
        let mut table = Table::default();
        let place = |column: Column| {
            let has_title = column.group.iter().flatten().any(|line| !line.is_empty());
            (has_title || !column.label.is_empty() || !column.symbols.is_empty()).then(|| {
                table.columns.push(column);
                table.columns.len() - 1
            })
        };
        let places = columns.into_iter().map(place).collect();
        Common { naming, keys, places, width: table.arrange(left) + END, table }
    }

    /// Moves all columns to the right.
    pub fn shift(&mut self, by: i32) {
        self.table.columns.iter_mut().for_each(|column| column.x += by);
        self.width += by;
    }

    pub fn heading_height(&self) -> i32 {
        self.table.heading_height()
    }

    /// Gives `table` the common columns. Returns the new index of each of its own, unless that is always empty.
    pub fn align(&self, table: &mut Table) -> Vec<Option<usize>> {
        let indices = find(&self.keys, &self.naming.keys(table));
        let common = self.table.columns.iter().map(|it| Column { x: it.x, width: it.width, ..blank(table.nodes) });
        let own = std::mem::replace(&mut table.columns, common.collect());
        for (column, index) in own.into_iter().zip(&indices) {
            if let (Some(group), Some(first)) = (column.group, self.places[first_of_group(&self.keys, *index)]) {
                table.columns[first].group = Some(group);
            }
            if let Some(place) = self.places[*index] {
                (table.columns[place].label, table.columns[place].symbols) = (column.label, column.symbols);
            }
        }
        let places: Vec<Option<usize>> = indices.iter().map(|index| self.places[*index]).collect();
        let moved = |(node, column): (NodeId, usize)| Some((node, places[column]?));
        let link = |link: &Link| Some(Link { from: moved(link.from)?, to: moved(link.to)?, ..*link });
        table.links = table.links.iter().filter_map(link).collect();
        table.reserved_lines = self.table.heading_lines().collect();
        places
    }
}

fn blank(rows: usize) -> Column {
    Column { group: None, label: String::new(), symbols: vec![Symbol::Empty; rows], x: 0, width: 0 }
}

fn widen(widest: &mut String, text: &str, width: fn(&str) -> i32) {
    if width(text) > width(widest) {
        text.clone_into(widest);
    }
}

impl Naming {
    fn keys(&self, table: &Table) -> Vec<Key> {
        let number = |text: &str| Some(text.replace(|it: char| !it.is_ascii_digit(), "")).filter(|it| !it.is_empty());
        // A group scrolls if it has a number, or stands before one that has.
        let is_numbered = |column: &Column| column.group.as_ref().is_some_and(|[title, _]| number(title).is_some());
        let scrolled = 0..table.columns.iter().rposition(is_numbered).map_or(0, |last| last + 1);
        let (mut group, mut groups) = (String::new(), 0);
        let key = |(index, column): (usize, &Column)| {
            if let Some([title, _]) = &column.group {
                groups += 1;
                group = match self.numbers {
                    Numbers::Scrolled if scrolled.contains(&index) => groups.to_string(),
                    _ if title.is_empty() => self.first_title.clone(),
                    _ => number(title).unwrap_or_else(|| title.clone()),
                };
            }
            let is_last = table.columns.get(index + 1).is_none_or(|next| next.group.is_some());
            let has_cells = column.symbols.iter().any(|symbol| matches!(symbol, Symbol::Cell(_)));
            let column = match (number(&column.label), self.numbers) {
                (Some(_), Numbers::Scrolled) => "numbered",
                _ if column.label.is_empty() && is_last && !has_cells => REMARKS,
                _ => &column.label,
            };
            Key { group: group.clone(), column: column.to_owned() }
        };
        table.columns.iter().enumerate().map(key).collect()
    }
}

/// Breaks the long words in `table` into two lines of about equal width.
pub fn narrow(table: &mut Table) {
    for symbol in table.columns.iter_mut().flat_map(|column| &mut column.symbols) {
        if let Symbol::Words(words) = symbol
            && BODY.width(words) > ONE_LINE
        {
            let ways = words.match_indices(' ').map(|(at, _)| [&words[..at], &words[at + 1..]].map(str::to_owned));
            if let Some(lines) = ways.map(Symbol::Lines).min_by_key(Symbol::width) {
                *symbol = lines;
            }
        }
    }
}

/// Inserts keys into `all`, so that it has those of `own` in their order.
fn merge(all: &mut Vec<Key>, own: &[Key]) {
    let mut next = 0;
    for (index, key) in own.iter().enumerate() {
        let place = |key: &Key| (next..all.len()).find(|at| all[*at] == *key);
        if let Some(place) = place(key) {
            next = place + 1;
            continue;
        }
        // A new column stands as far right as it can. It neither leaves its own group nor splits another, and remarks stay last.
        let following = own[index + 1..].iter().find_map(place);
        let place = match (next.saturating_sub(1)..all.len()).find(|at| all[*at].group == key.group) {
            Some(start) => {
                let end = (start..all.len()).find(|at| all[*at].group != key.group || all[*at].column == REMARKS);
                end.into_iter().chain(following).min()
            }
            None => following.map(|at| first_of_group(all, at)),
        };
        let place = place.unwrap_or(all.len()).max(next);
        all.insert(place, key.clone());
        next = place + 1;
    }
}

/// Returns the index in `all` of each key of `own`, which has been merged into it.
fn find(all: &[Key], own: &[Key]) -> Vec<usize> {
    let mut rest = all.iter().enumerate();
    own.iter().filter_map(|key| rest.find(|(_, known)| *known == key)).map(|(index, _)| index).collect()
}

fn first_of_group(keys: &[Key], index: usize) -> usize {
    index - keys[..index].iter().rev().take_while(|key| key.group == keys[index].group).count()
}
