//! Determines which columns of a table of submissions hold the students' names, IDs and answers.
//!
//! [`Table`] makes a first guess for each of these *roles*. An answer is a link that encodes the student's work and,
//! for personal homework, their ID, so this module refines the guess by decoding the links. If several candidates
//! remain, the lecturer must choose.

use super::id_matching::closeness;
use super::layout::Layout;
use super::roster::Roster;
use super::{Class, words};
use crate::class::{Role, Table, bounds};
use crate::homework::{Assignment, Sheet, Student, student_of};
use consensus_simulation::input::InputError;
use consensus_simulation::scenario::link::{self, Found};
use indexmap::IndexSet;

/// The maximum number of rows, evenly spaced, whose links are decoded to find the ID column.
const SAMPLE_ROWS: usize = 500;

/// The minimum length of the prefix in a label such as "Participant 4710". A login such as `s1001` has a shorter one.
const MIN_PARTICIPANT_PREFIX_CHARS: usize = 8;

/// Parses a table. For each of [`Role::ALL`], `chosen` lists the headings or numbers of the columns that the user has
/// selected. An empty list keeps the guess.
pub fn read(bytes: &[u8], chosen: &[Vec<String>]) -> Result<Table, InputError> {
    let mut table = Table::read(bytes).map_err(|error| InputError::Unreadable(error.to_string()))?;
    shorten_names(&mut table);
    for (role, names) in Role::ALL.iter().zip(chosen).filter(|(_, names)| !names.is_empty()) {
        let columns = names.iter().map(|name| table.column(name)).collect::<Result<Vec<_>, _>>()?;
        table.choose(*role, &columns);
    }
    Ok(table)
}

/// Removes Moodle's first column ("Participant 4710", in any language) from the students' names, if the names are just
/// as distinct without it. In a worksheet with unknown headings, limits the names to the first two columns.
pub fn shorten_names(table: &mut Table) {
    // In Moodle's grading worksheet, names precede the grade, so a later name column is a wrong guess.
    if let Some(layout) = Layout::of_table(table)
        && layout.is_complete
        && table.taken(Role::Name).iter().any(|column| *column > layout.grade)
    {
        let name_columns: Vec<usize> = (0..layout.grade.min(2)).collect();
        table.choose(Role::Name, &name_columns);
        return;
    }
    let [0, rest @ ..] = table.taken(Role::Name) else { return };
    if !starts_with_participant_column(table) {
        return;
    }
    let mut short = table.clone();
    short.choose(Role::Name, rest);
    let distinct_names = |table: &Table| table.rows.iter().map(|row| &row.name).collect::<IndexSet<_>>().len();
    let keeps_names = table.rows.iter().zip(&short.rows).all(|(long, short)| long.name.ends_with(&short.name));
    if keeps_names && distinct_names(&short) == distinct_names(table) {
        *table = short;
    }
}

/// Returns whether the first cell of every row consists of the same long prefix and a number.
fn starts_with_participant_column(table: &Table) -> bool {
    let mut prefixes: IndexSet<&str> = IndexSet::new();
    for row in &table.rows {
        let cell = row.cells.first().map_or("", String::as_str);
        let prefix = cell.trim_end_matches(|character: char| character.is_ascii_digit());
        if prefix == cell {
            return false;
        }
        prefixes.insert(prefix);
    }
    prefixes.len() == 1 && prefixes[0].chars().count() >= MIN_PARTICIPANT_PREFIX_CHARS
}

/// Selects the answer column if only one candidate has links for `assignment`, and then finds the ID column.
pub fn settle(table: &mut Table, assignment: &Assignment) {
    if let Some(column) = online_text_column(table) {
        table.choose(Role::Answer, &[column]);
    }
    let answers_assignment = |column: &usize| {
        let mut trial = table.clone();
        trial.choose(Role::Answer, &[*column]);
        let class = Class::of(trial, std::slice::from_ref(assignment));
        class.likely.iter().any(|index| class.assignment(*index) == *assignment)
    };
    if (2..=bounds::LINKS).contains(&table.taken(Role::Answer).len()) {
        let candidates: Vec<usize> =
            table.ambiguous_columns(Role::Answer).iter().copied().filter(answers_assignment).collect();
        if candidates.len() == 1 {
            table.choose(Role::Answer, &candidates);
        }
    }
    // The IDs are read from the links, so the answer column must be unambiguous first.
    if table.ambiguous_columns(Role::Answer).is_empty() {
        find_ids(table, assignment);
    }
}

/// Returns the column between the two times of a grading worksheet, if the headings have left the answer column open.
fn online_text_column(table: &Table) -> Option<usize> {
    if !table.taken(Role::Answer).is_empty() {
        return None;
    }
    let times = Layout::of_table(table).filter(|layout| layout.is_complete)?.times?;
    let column = times.submitted + 1;
    (times.graded == column + 1 && table.ambiguous_columns(Role::Answer).contains(&column)).then_some(column)
}

/// Returns the first role whose column is still ambiguous, with a message for the lecturer.
pub fn question(table: &Table) -> Option<(Role, String)> {
    let role = [Role::Answer, Role::Id].into_iter().find(|role| !table.ambiguous_columns(*role).is_empty())?;
    Some((role, words::which_column(table, role)))
}

/// Finds the column that matches the student IDs in the links, if the assignment is personal.
pub(super) fn find_ids(table: &mut Table, assignment: &Assignment) {
    if !table.is_id_column_provisional() || assignment.challenge().is_some_and(|challenge| challenge.personal.is_none())
    {
        return;
    }
    let with_links: Vec<usize> =
        (0..table.rows.len()).filter(|row| table.rows[*row].links().next().is_some()).collect();
    let mut students = vec![Vec::new(); table.rows.len()];
    let stride = with_links.len().div_ceil(SAMPLE_ROWS).max(1);
    for row in with_links.iter().step_by(stride) {
        students[*row] = table.rows[*row].links().filter_map(student_in_link).collect();
    }
    table.find_ids(&|row, cell| {
        let matching = students[row].iter().find(|student| closeness(student.id(), cell).is_some());
        matching.map(|student| student.key().to_owned())
    });
    choose_among_equivalent_id_columns(table);
}

/// Selects the first candidate for the ID column if all candidates match the links to the same rows, as student numbers
/// and e-mail addresses may. The choice then cannot affect any mark.
fn choose_among_equivalent_id_columns(table: &mut Table) {
    let Some((&first, others)) = table.ambiguous_columns(Role::Id).split_first() else { return };
    let students: Vec<Student> = table.rows.iter().flat_map(|row| row.links()).filter_map(student_in_link).collect();
    let expected = rows_per_student(table, first, &students);
    if others.iter().all(|other| rows_per_student(table, *other, &students) == expected) {
        table.choose(Role::Id, &[first]);
    }
}

/// Returns the row indexes of each student, assuming that the IDs are in `column`.
fn rows_per_student(table: &Table, column: usize, students: &[Student]) -> Vec<Vec<usize>> {
    let mut table = table.clone();
    table.choose(Role::Id, &[column]);
    let roster = Roster::of(&table);
    students.iter().map(|student| roster.rows_of(student)).collect()
}

fn student_in_link(link: &Found) -> Option<Student> {
    match Sheet::from_link(link) {
        Some(sheet) => sheet.ok()?.student,
        None => {
            let (recording, _) = link::decode(&link.run).ok()?;
            student_of(&recording.scenario)
        }
    }
}
