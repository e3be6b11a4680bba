//! Matches the student ID in a submitted link to the rows of a class's table.
//!
//! The table's ID column is searched first. If it has no match, the other identifying columns (e-mail address, login,
//! student number) are searched, and a match there counts if it is unique to one student.

use super::id_matching::{Closeness, closeness, keys, same_id};
use crate::class::{Mark, Row, Status, Table};
use crate::homework::Student;
use consensus_simulation::sorting::CompactSort;
use indexmap::IndexMap;

/// Substrings that mark a heading as that of an ID rather than a name or a group. The word "ID" is checked separately.
const ID_STEMS: &[&str] = &[
    "mail",
    "courriel",
    "correo",
    "login",
    "user",
    "identifi",
    "netid",
    "studentid",
    "matri",
    "matrí",
    "number",
    "nummer",
    "kennung",
    "benutzer",
    "anmelde",
];

/// The minimum length of a numeric ID. A shorter number could be a form's response counter.
const MIN_ID_DIGITS: usize = 4;

/// An index from student IDs to the rows of a table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Roster {
    /// The cells of the ID column, one per row.
    primary: IdIndex,
    /// The cells of all columns that identify the student.
    alternative: IdIndex,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct IdCell {
    row: usize,
    id: String,
    /// Whether any cell of the row has an e-mail address.
    row_has_email: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct IdIndex {
    cells: Vec<IdCell>,
    /// Indexes into `cells`, by normalized ID.
    by_key: IndexMap<String, Vec<usize>>,
}

impl IdIndex {
    fn add(&mut self, cell: IdCell) {
        for key in keys(&cell.id) {
            self.by_key.entry(key).or_default().push(self.cells.len());
        }
        self.cells.push(cell);
    }

    /// Returns the cells that match the student's ID and how closely, in row order.
    fn find_matches(&self, student: &Student) -> Vec<(Closeness, &IdCell)> {
        let student_keys = keys(student.id());
        let mut indexes: Vec<usize> =
            student_keys.iter().filter_map(|key| self.by_key.get(key)).flatten().copied().collect();
        indexes.compact_sort();
        indexes.dedup();
        let match_cell = |index: usize| {
            let cell = &self.cells[index];
            let quality = closeness(student.id(), &cell.id)?;
            // If the row has its own e-mail address, a matching login is not enough: the domains may differ.
            if cell.row_has_email && quality == Closeness::Login {
                return None;
            }
            Some((quality, cell))
        };
        indexes.into_iter().filter_map(match_cell).collect()
    }
}

impl Roster {
    pub(super) fn of(table: &Table) -> Roster {
        let mut primary = IdIndex::default();
        let mut alternative = IdIndex::default();
        for (index, (row, ids)) in rows_with_ids(table).enumerate() {
            let row_has_email = row.cells.iter().any(|cell| cell.contains('@'));
            let cell = |id: &str| IdCell { row: index, id: id.to_owned(), row_has_email };
            primary.add(cell(&row.id));
            for id in ids {
                alternative.add(cell(id));
            }
        }
        Roster { primary, alternative }
    }

    /// Returns the ID of a row. It can be empty.
    pub(super) fn id(&self, row: usize) -> &str {
        &self.primary.cells[row].id
    }

    /// Returns the indexes of the student's rows. Among similar IDs, such as `mali` and `m.ali`, the closest spelling
    /// wins. Returns no rows if different IDs are equally close.
    pub(crate) fn rows_of(&self, student: &Student) -> Vec<usize> {
        let mut matches = self.primary.find_matches(student);
        let Some(best) = matches.iter().map(|(quality, _)| *quality).max() else {
            return self.rows_by_other_id(student);
        };
        matches.retain(|(quality, _)| *quality == best);
        let (_, first) = matches[0];
        let is_unambiguous = best == Closeness::Equal || matches.iter().all(|(_, cell)| same_id(&first.id, &cell.id));
        if is_unambiguous { matches.into_iter().map(|(_, cell)| cell.row).collect() } else { Vec::new() }
    }

    /// Returns whether nothing in the ID column matches the student's ID.
    pub(super) fn lacks(&self, student: &Student) -> bool {
        self.primary.find_matches(student).is_empty()
    }

    /// Returns the rows that have the ID in another column, provided that they all belong to one student.
    fn rows_by_other_id(&self, student: &Student) -> Vec<usize> {
        let mut rows: Vec<usize> =
            self.alternative.find_matches(student).into_iter().map(|(_, cell)| cell.row).collect();
        rows.dedup();
        let is_one_student = rows.iter().skip(1).all(|row| same_id(self.id(rows[0]), self.id(*row)));
        if is_one_student { rows } else { Vec::new() }
    }
}

/// Returns the status of each student's best attempt.
///
/// Rows belong to one student if they have the same e-mail address, or else the same name and IDs. Rows without an ID
/// are never merged, because two students can share a name. An address under an unknown heading is ignored, because it
/// could be a tutor's.
pub(crate) fn best_status_per_student(table: &Table, marks: &[Mark]) -> Vec<Status> {
    let mut attempts: IndexMap<String, Vec<usize>> = IndexMap::new();
    for (index, (row, ids)) in rows_with_ids(table).enumerate().take(marks.len()) {
        let key = match ids.iter().find(|id| id.contains('@')) {
            Some(address) => (*address).to_owned(),
            None if ids.is_empty() => index.to_string(),
            None => format!("{}\n{}", row.name, ids.join("\n")),
        };
        attempts.entry(key.to_lowercase()).or_default().push(index);
    }

    // A right answer is best, followed by one that is right for an unmatched ID.
    let rank = |status: &Status| match status {
        Status::Met => 2,
        Status::OtherId => 1,
        _ => 0,
    };
    attempts.values().filter_map(|indexes| indexes.iter().map(|index| marks[*index].status).max_by_key(rank)).collect()
}

/// Pairs each row with all the IDs of its student.
fn rows_with_ids(table: &Table) -> impl Iterator<Item = (&Row, Vec<&str>)> {
    let columns: Vec<usize> = (0..table.columns.len()).filter(|column| is_student_id_column(table, *column)).collect();
    table.rows.iter().map(move |row| {
        let cells = columns.iter().filter_map(|column| row.cells.get(*column));
        (row, cells.map(String::as_str).filter(|text| is_plausible_id(text)).collect())
    })
}

/// Returns whether a column's heading refers to an ID of the student, rather than of a partner or a tutor.
fn is_student_id_column(table: &Table, column: usize) -> bool {
    let heading = table.columns[column].replace("ID", " id").to_lowercase();
    let is_for_ids = |word: &str| word == "id" || ID_STEMS.iter().any(|stem| word.contains(stem));
    table.identifies(column) && heading.split(|character: char| !character.is_alphanumeric()).any(is_for_ids)
}

/// Returns whether a student might enter `text` as their ID. This excludes Moodle's "Participant 4710".
fn is_plausible_id(text: &str) -> bool {
    !text.contains(' ') && (text.len() >= MIN_ID_DIGITS || text.contains(char::is_alphabetic))
}
