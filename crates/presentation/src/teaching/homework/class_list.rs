//! The students of a class, from a list of their IDs or from a table.

use super::{Student, words};
use consensus_engine::InputError;
use consensus_engine::learning::class::{Role, Table, id_within};
use indexmap::IndexMap;

/// A class before it has handed in anything.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClassList {
    table: Table,
}

impl ClassList {
    /// Reads a file. `id_column` is the heading or the number of the column with the IDs; without it, the column is guessed.
    pub fn read(bytes: &[u8], id_column: Option<&str>) -> Result<ClassList, InputError> {
        let mut list = ClassList { table: Table::read_class_list(bytes).map_err(InputError::Unreadable)? };
        // A worksheet begins with "Participant 4710", which no student knows. A column of bare IDs is the better guess.
        if list.table.rows.iter().any(|row| row.id.contains(' ')) {
            let is_bare = |text: &str| {
                !text.contains(' ') && text.contains(|letter: char| letter.is_ascii_digit() || letter == '@')
            };
            list.table.find_ids(&|_, text| is_bare(text).then(|| text.to_owned()));
        }
        match id_column {
            Some(name) => list.choose(list.table.column(name)?),
            None if list.column().is_none() => list.choose(list.table.doubt(Role::Id).first().copied().unwrap_or(0)),
            None => {}
        }
        if let Some(sentence) = list.spoilt_id() {
            return Err(InputError::Unreadable(sentence));
        }
        if list.students().is_empty() {
            return Err(InputError::Unreadable(words::NO_STUDENTS.to_owned()));
        }
        Ok(list)
    }

    pub fn table(&self) -> &Table {
        &self.table
    }

    /// Returns the first column of the IDs, from 0.
    pub fn column(&self) -> Option<usize> {
        self.table.taken(Role::Id).first().copied()
    }

    /// Takes the IDs from another column.
    pub fn choose(&mut self, column: usize) {
        self.table.choose(Role::Id, &[column]);
    }

    /// Returns each student once, in the order of the file.
    pub fn students(&self) -> Vec<Student> {
        let rows = self.table.rows.iter().filter(|row| !is_spoilt(&row.id));
        let all = rows.filter_map(|row| Student::new(id_within(&row.id).unwrap_or(&row.id)).ok());
        all.map(|student| (student.key().to_owned(), student)).collect::<IndexMap<_, _>>().into_values().collect()
    }

    /// Says which IDs were read, so that the lecturer can ask the students for these.
    pub fn notice(&self) -> String {
        if let Some(sentence) = self.spoilt_id() {
            return format!("{}.", consensus_stage::english::upper(&sentence));
        }
        let (students, table) = (self.students(), &self.table);
        let column = (table.width() > 1).then(|| table.labels(table.taken(Role::Id), "and"));
        words::class_list(students.len(), table.rows.len(), column.as_deref(), students.first().map(Student::id))
    }

    /// Names the first ID that a spreadsheet has changed.
    fn spoilt_id(&self) -> Option<String> {
        self.table.rows.iter().find(|row| is_spoilt(&row.id)).map(|row| words::spoilt_id(row.line, &row.id))
    }
}

/// Returns whether a spreadsheet has written a number or an error in place of an ID: `1.001E+03`, `1001.00`, `#REF!`.
fn is_spoilt(id: &str) -> bool {
    let is_number =
        |text: &str| !text.is_empty() && text.chars().all(|letter| letter.is_ascii_digit() || ".,".contains(letter));
    let id = id.to_uppercase();
    id.split_once("E+").is_some_and(|(digits, exponent)| is_number(digits) && is_number(exponent))
        || [".00", ",00", ",0"].iter().any(|end| id.strip_suffix(end).is_some_and(is_number))
        || id.starts_with('#') && (id.ends_with(['!', '?', '#']) || id == "#N/A")
}
