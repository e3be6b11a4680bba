//! Reads the student IDs of a class from a plain list or a CSV table, so that each student can get different homework.

use super::{Student, words};
use crate::class::{Role, Table, id_within};
use consensus_simulation::input::InputError;
use indexmap::IndexMap;

/// A table of students, with one column selected as their IDs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClassList {
    table: Table,
}

impl ClassList {
    /// Parses a class list. `id_column` is the heading or the number of the ID column. If it is `None`, the column is
    /// guessed.
    pub fn read(bytes: &[u8], id_column: Option<&str>) -> Result<ClassList, InputError> {
        let table = Table::read_class_list(bytes).map_err(|error| InputError::Unreadable(error.to_string()))?;
        let mut list = ClassList { table };
        // The first column of a Moodle worksheet has labels such as "Participant 4710", which students never see.
        // Prefer a column of numbers, logins or e-mail addresses.
        if list.table.rows.iter().any(|row| row.id.contains(' ')) {
            let looks_like_id = |text: &str| {
                !text.contains(' ') && text.contains(|character: char| character.is_ascii_digit() || character == '@')
            };
            list.table.find_ids(&|_, text| looks_like_id(text).then(|| text.to_owned()));
        }
        match id_column {
            Some(name) => list.choose(list.table.column(name)?),
            None if list.column().is_none() => {
                let candidates = list.table.ambiguous_columns(Role::Id);
                let column = candidates.first().copied().unwrap_or(0);
                list.choose(column);
            }
            None => {}
        }
        if let Some(error) = list.corrupted_id_error() {
            return Err(InputError::Unreadable(error));
        }
        if list.students().is_empty() {
            return Err(InputError::Unreadable(words::NO_STUDENTS.to_owned()));
        }
        Ok(list)
    }

    pub fn table(&self) -> &Table {
        &self.table
    }

    /// Returns the index of the ID column, or of the first one if the ID spans several.
    pub fn column(&self) -> Option<usize> {
        self.table.taken(Role::Id).first().copied()
    }

    /// Selects `column` as the ID column.
    pub fn choose(&mut self, column: usize) {
        self.table.choose(Role::Id, &[column]);
    }

    /// Returns each student once, in the order of the file.
    pub fn students(&self) -> Vec<Student> {
        let rows = self.table.rows.iter().filter(|row| !is_corrupted(&row.id));
        let students = rows.filter_map(|row| Student::new(id_within(&row.id).unwrap_or(&row.id)).ok());
        let by_key: IndexMap<_, _> = students.map(|student| (student.key().to_owned(), student)).collect();
        by_key.into_values().collect()
    }

    /// Describes the IDs that were read, so that the lecturer knows which kind of ID to ask the students for.
    pub fn notice(&self) -> String {
        if let Some(error) = self.corrupted_id_error() {
            return format!("{}.", consensus_views::english::upper(&error));
        }
        let students = self.students();
        let table = &self.table;
        let column = if table.width() > 1 { Some(table.labels(table.taken(Role::Id), "and")) } else { None };
        words::class_list(students.len(), table.rows.len(), column.as_deref(), students.first().map(Student::id))
    }

    /// Returns an error message about the first ID that a spreadsheet has corrupted, if any.
    fn corrupted_id_error(&self) -> Option<String> {
        self.table.rows.iter().find(|row| is_corrupted(&row.id)).map(|row| words::corrupted_id(row.line, &row.id))
    }
}

/// Returns whether a spreadsheet has written a number or an error in place of an ID: `1.001E+03`, `1001.00`, `#REF!`.
fn is_corrupted(id: &str) -> bool {
    let is_number = |text: &str| {
        !text.is_empty() && text.chars().all(|character| character.is_ascii_digit() || ".,".contains(character))
    };
    let id = id.to_uppercase();
    let is_scientific = id.split_once("E+").is_some_and(|(digits, exponent)| is_number(digits) && is_number(exponent));
    let has_decimals = [".00", ",00", ",0"].iter().any(|suffix| id.strip_suffix(suffix).is_some_and(is_number));
    let is_error_code = id.starts_with('#') && (id.ends_with(['!', '?', '#']) || id == "#N/A");
    is_scientific || has_decimals || is_error_code
}
