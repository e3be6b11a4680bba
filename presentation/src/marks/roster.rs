//! Finds the IDs by which the rows of a table know their students.

use crate::homework::{Student, id_key};
use consensus_engine::learning::class::{Row, Table};
use indexmap::IndexSet;

/// The length of the shortest ID that is taken for one student's. A shorter one may also number a group or a response.
const DISTINCT_CHARS: usize = 4;

/// The columns of a table that can hold an ID.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Roster {
    /// The columns whose heading says so.
    headed: Vec<usize>,
    /// The other columns that tell most rows apart. A course's number does not, but comments can.
    others: Vec<usize>,
    /// The keys in the `headed` columns. In another column, such a key names a classmate.
    taken: IndexSet<String>,
}

impl Roster {
    pub fn of(table: &Table) -> Roster {
        let differs = |column: &usize| {
            let cells = table.rows.iter().filter_map(|row| row.cells.get(*column).cloned());
            let values: IndexSet<String> = cells.filter(|cell| !cell.is_empty()).collect();
            // A student who has handed in several times has several rows.
            let names: IndexSet<String> = table.rows.iter().map(|row| row.name.clone()).collect();
            values.len() * 2 > names.len()
        };
        let (headed, mut others): (Vec<usize>, Vec<usize>) =
            (0..table.columns.len()).partition(|column| table.identifies(*column));
        others.retain(differs);
        let keys = table.rows.iter().flat_map(|row| keys_in(row, &headed));
        let taken = keys.filter(|key| key.chars().count() >= DISTINCT_CHARS).collect();
        Roster { headed, others, taken }
    }

    /// Returns the keys of the IDs of a row's student.
    pub fn keys(&self, row: &Row) -> Vec<String> {
        let mut keys = keys_in(row, &self.others);
        keys.retain(|key| !self.taken.contains(key));
        keys.append(&mut keys_in(row, &self.headed));
        keys.push(id_key(&row.name));
        keys
    }

    /// Returns whether a row has this student's ID.
    pub fn has(&self, row: &Row, student: &Student) -> bool {
        let keys = self.keys(row);
        // Addresses at two hosts are two students, but a login is the same student as the address.
        let by_login = |login: String| keys.contains(&login) && !row.cells.iter().any(|cell| cell.contains('@'));
        keys.iter().any(|key| key == student.key()) || login(student.id()).is_some_and(by_login)
    }
}

/// Returns the keys of a row's cells in these columns, and of the numbers and addresses within them.
fn keys_in(row: &Row, columns: &[usize]) -> Vec<String> {
    let mut keys = Vec::new();
    for cell in columns.iter().filter_map(|column| row.cells.get(*column)) {
        let words = cell.split(|letter: char| letter.is_whitespace() || ",;:()<>[]".contains(letter));
        // The groups of digits in "12 345 678" and in "1 May 2026, 10:23" are no IDs of their own.
        let has_time = cell.as_bytes().windows(3).any(|three| matches!(three, [b'0'..=b'9', b':', b'0'..=b'9']));
        let is_text = cell.contains(char::is_alphabetic) && !has_time;
        let ids = words.filter(|word| is_text && word.contains(|it: char| it.is_ascii_digit() || it == '@'));
        for id in ids.chain([cell.as_str()]) {
            keys.push(id_key(id));
            keys.extend(login(id));
        }
    }
    keys
}

/// Returns the key of the part of an e-mail address before its `@`.
fn login(address: &str) -> Option<String> {
    address.split_once('@').map(|(login, _)| id_key(login)).filter(|key| !key.is_empty())
}
