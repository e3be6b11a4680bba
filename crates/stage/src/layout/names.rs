//! Measures the names of the visible commands. Columns have two widths, so that a long name widens only its own column.
//! All widths here are multiples of the font size.

use super::content::{Content, NameWidths};
use crate::words::is_of_client;
use consensus_simulation::sorting::CompactSort;
use consensus_views::protocols::logs::Cell;
use consensus_views::text;

/// Longer names are truncated.
const MAX_NAME_WIDTH: f64 = 12.0;
/// The maximum width of a name in an ordinary column. Such a name stays on one line below its entry's term.
const MAX_SHORT_NAME_WIDTH: f64 = 3.7;

impl<'a> Content<'a> {
    /// Returns the distinct names of the visible commands, sorted.
    pub fn names(&self) -> Vec<&'a str> {
        let mut names: Vec<&str> = self.cells().map(|cell| &*cell.text).filter(|name| !name.is_empty()).collect();
        let held_back = self.cluster.nodes.iter().filter_map(|node| self.held_back_by(node.id));
        names.extend(held_back.flat_map(|held| held.missing.iter().chain(&held.messages)).map(|name| &*name.text));
        names.compact_sort();
        names.dedup();
        names
    }

    /// Returns what the visible names need, and at least what the earlier ones needed.
    pub fn name_widths(&self) -> NameWidths {
        let earlier = self.earlier_names;
        let is_unwrapped = self.has_unwrapped_names();
        let widths = Vec::from_iter(self.names().into_iter().map(|name| self.min_width(name, is_unwrapped)));
        let short = widths.iter().copied().filter(|width| *width <= MAX_SHORT_NAME_WIDTH);
        let wide_columns = self.wide_columns().into_iter().filter(|is_wide| *is_wide).count();
        NameWidths {
            short: short.fold(earlier.short, f64::max),
            widest: widths.into_iter().fold(earlier.widest, f64::max).min(MAX_NAME_WIDTH),
            wide_columns: earlier.wide_columns.max(wide_columns as u64),
            has_long_names: self.has_long_names(),
        }
    }

    /// Returns whether each column has a name that does not fit an ordinary one.
    pub(super) fn wide_columns(&self) -> Vec<bool> {
        let mut columns = vec![false; self.logs.columns.len()];
        let is_unwrapped = self.has_unwrapped_names();
        let is_wide = |cell: &Cell| self.min_width(&cell.text, is_unwrapped) > MAX_SHORT_NAME_WIDTH;
        for list in self.lists() {
            for (column, cell) in columns.iter_mut().zip(&list.cells) {
                *column |= cell.as_ref().is_some_and(is_wide);
            }
        }
        columns
    }

    /// Returns whether a command's name needs the whole height of its entry.
    pub(super) fn has_long_names(&self) -> bool {
        let is_long = |cell: &Cell| !is_of_client(&cell.text) && relative_width(&cell.text) > MAX_SHORT_NAME_WIDTH;
        self.earlier_names.has_long_names || self.cells().any(is_long)
    }

    /// Returns the width of a name, which may wrap onto two lines unless `is_unwrapped` is set.
    fn min_width(&self, name: &str, is_unwrapped: bool) -> f64 {
        let on_one_line = relative_width(name);
        // The rows of a ring cannot grow to make space for a second line.
        if is_unwrapped || (self.shows_network() && on_one_line <= MAX_SHORT_NAME_WIDTH) {
            return on_one_line;
        }
        let wrapped_at = |(at, _): (usize, &str)| relative_width(&name[..at]).max(relative_width(&name[at + 1..]));
        name.match_indices(' ').map(wrapped_at).fold(on_one_line, f64::min)
    }
}

fn relative_width(name: &str) -> f64 {
    // Measure in a large font, because widths are rounded up to whole pixels.
    text::bold(100.0).width(name) / 100.0
}
