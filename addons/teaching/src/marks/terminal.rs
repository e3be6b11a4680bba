//! Formats a class's marks as a table for the terminal. Names and remarks can contain text from students, so control
//! characters are removed.

use super::roster::best_status_per_student;
use super::words;
use crate::class::{Mark, Status, Table, escape_formulas};
use crate::homework::Assignment;
use consensus_simulation::english::printable;

/// Returns the width that a column needs for its heading and all its cells.
pub(super) fn width<'a>(heading: &str, cells: impl Iterator<Item = &'a str>) -> usize {
    cells.map(|cell| escape_formulas(cell).chars().count()).fold(heading.len(), usize::max)
}

/// Returns a line of a table whose first two columns have these `widths`.
pub(super) fn line(widths: [usize; 2], name: &str, status: &str, rest: &str) -> String {
    let [name_width, status_width] = widths;
    // The table may be pasted into a spreadsheet, where each line begins a cell.
    let name = escape_formulas(name);
    printable(format!("{name:name_width$}  {status:status_width$}  {rest}").trim_end()) + "\n"
}

/// Formats the whole table: a heading, one line per submission, and the totals.
pub fn table(assignment: &Assignment, table: &Table, marks: &[Mark]) -> String {
    let is_practice_set = assignment.challenge().is_none();
    let name_width = width("name", table.rows.iter().map(|row| row.name.as_str()));
    let widths = [name_width, width("met", marks.iter().map(|mark| mark.status.word()))];
    let mut text =
        line(widths, "name", "met", if is_practice_set { "right answers  reason" } else { "interventions  reason" });
    for (row, mark) in table.rows.iter().zip(marks) {
        let number = match (mark.score, &mark.grade) {
            (Some(score), _) => words::score(score),
            (None, Ok(grade)) if !is_practice_set => grade.interventions.to_string(),
            (None, _) => "-".to_owned(),
        };
        let mut remarks = mark.reason().to_owned();
        for note in &mark.notes {
            remarks += &format!(" ({note})");
        }
        text += &line(widths, &row.name, mark.status.word(), &format!("{number:>13}  {}", remarks.trim_start()));
    }
    text + &totals_line(table, marks)
}

/// Summarizes how many students solved the assignment, and how many marks the lecturer must check.
fn totals_line(table: &Table, marks: &[Mark]) -> String {
    let count = |status| marks.iter().filter(|mark| mark.status == status).count();
    let students = best_status_per_student(table, marks);
    let solved = students.iter().filter(|status| **status == Status::Met).count();
    let mut text = format!("{solved} of {} met", students.len());
    if students.len() < marks.len() {
        text += &format!(" ({} rows)", marks.len());
    }
    let listed_separately = [Status::Unreadable, Status::Inconclusive, Status::OtherId];
    for status in listed_separately.into_iter().filter(|status| count(*status) > 0) {
        text += &format!(", {} {}", count(status), status.word());
    }
    if words::ids_lacking(marks).is_some() && count(Status::OtherId) > 0 {
        text += " (right, but the IDs could not be checked)";
    }
    let flagged =
        marks.iter().filter(|mark| !listed_separately.contains(&mark.status) && mark.is_undecided(&[])).count();
    if flagged > 0 {
        text += &format!("; check the notes of {flagged} before you give points");
    }
    text + "\n"
}
