//! Finds the rows to which the ID in a link belongs. Each row has one ID, from one column.

use super::spelling::{Closeness, closeness, keys, same_id};
use crate::teaching::homework::Student;
use consensus_engine::learning::class::Table;
use indexmap::IndexMap;

/// The IDs of a table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Roster {
    /// For each row, its ID, and whether any of its cells has an e-mail address.
    rows: Vec<(String, bool)>,
    /// The places of the rows that an ID with this key may name.
    by_key: IndexMap<String, Vec<usize>>,
}

impl Roster {
    pub fn of(table: &Table) -> Roster {
        let mut by_key: IndexMap<String, Vec<usize>> = IndexMap::new();
        for (place, row) in table.rows.iter().enumerate() {
            keys(&row.id).into_iter().for_each(|key| by_key.entry(key).or_default().push(place));
        }
        let rows = table.rows.iter().map(|row| (row.id.clone(), row.cells.iter().any(|cell| cell.contains('@'))));
        Roster { rows: rows.collect(), by_key }
    }

    /// Returns the ID of a row. It can be empty.
    pub fn id(&self, row: usize) -> &str {
        &self.rows[row].0
    }

    /// Returns the places of the rows of a student. Of rows with similar IDs, such as `mali` and `m.ali`, those with the
    /// closest spelling count. If different IDs are equally close, the student has no row.
    pub fn rows_of(&self, student: &Student) -> Vec<usize> {
        let own = keys(student.id());
        let mut places: Vec<usize> = own.iter().filter_map(|key| self.by_key.get(key)).flatten().copied().collect();
        places.sort_unstable();
        places.dedup();
        let close = |place: usize| {
            let (id, has_address) = &self.rows[place];
            // Addresses at two hosts are two students, even if the row's ID is a login.
            let found = closeness(student.id(), id).filter(|it| !(*has_address && *it == Closeness::Login))?;
            Some((found, place))
        };
        let mut close: Vec<(Closeness, usize)> = places.into_iter().filter_map(close).collect();
        let Some(&(best, first)) = close.iter().max() else { return Vec::new() };
        close.retain(|(found, _)| *found == best);
        let is_one_id =
            best == Closeness::Equal || close.iter().all(|(_, place)| same_id(self.id(first), self.id(*place)));
        if is_one_id { close.into_iter().map(|(_, place)| place).collect() } else { Vec::new() }
    }
}
