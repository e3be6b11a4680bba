//! Finds the heading row in a table of homework submissions.
//!
//! ```text
//! Homework 3               <- title
//! Name,Link                <- heading row
//! Ada,                     <- a student who submitted nothing
//! Alan,https://a.org/#v2.x <- the first answer: a link, or the word "impossible"
//! ```
//!
//! The main evidence is *common headings*: cells such as "Name" or "Link", which many tables have. A title or a heading
//! can also contain a link to the task, which looks like an answer.

use super::cell::{Answer, Cell, is_email_address, is_time};
use super::meaning::HeadingWords;

/// The number of rows that are searched for a heading below title lines.
const MAX_TITLE_ROWS: usize = 10;
/// Numbers up to this one may be a year in a heading. Larger ones are assumed to be student numbers.
const MAX_YEAR: u64 = 9999;

/// A student's row can have one common heading by chance, but hardly this many.
const MIN_CONVINCING_HEADINGS: usize = 2;

/// Returns the index of the heading row, if there is one. Each row is given as its line number and its cells.
pub(super) fn find(numbered_rows: &[(usize, Vec<Cell>)]) -> Option<usize> {
    let rows: Vec<&[Cell]> = numbered_rows.iter().map(|(_, cells)| cells.as_slice()).collect();
    for (answer_row, cells) in rows.iter().enumerate() {
        if let Some(answer_column) = find_answer(cells) {
            return find_near_first_answer(&rows, answer_row, answer_column);
        }
    }
    row_with_most_headings(&rows)
}

/// Returns the column of a row's first link, or else of the word "impossible".
fn find_answer(cells: &[Cell]) -> Option<usize> {
    if let Some(column) = cells.iter().position(Cell::has_link) {
        return Some(column);
    }
    // Next to common headings, "Impossible" is probably a heading too.
    if count_common_headings(cells) > 0 {
        return None;
    }
    cells.iter().position(|cell| cell.answers == [Answer::Claim])
}

/// Returns the index of the heading row, given the location of the first cell that looks like an answer.
fn find_near_first_answer(rows: &[&[Cell]], answer_row: usize, answer_column: usize) -> Option<usize> {
    let rows_above = &rows[..answer_row];
    let best_above = row_with_most_headings(rows_above);
    let headings_above = best_above.map_or(0, |index| count_common_headings(rows[index]));

    // The supposed answer may be a heading: platforms use the text of the question, including its link to the task.
    let headings_beside_answer = count_common_headings(rows[answer_row]);
    if headings_beside_answer >= MIN_CONVINCING_HEADINGS && headings_beside_answer >= headings_above {
        return Some(answer_row);
    }

    // In the usual case, the heading row is above the first answer.
    if best_above.is_some() {
        return best_above;
    }

    // No earlier row has a common heading, so weaker evidence has to do.
    if resembles_question_row(rows[answer_row], answer_column, &rows[answer_row + 1..]) {
        return Some(answer_row);
    }

    // The supposed answer may be a link in a title, with the heading row further down.
    if let Some(index) = find_below_titles(rows) {
        return Some(index);
    }

    rows_above.iter().position(|cells| is_heading_in_unknown_language(cells, answer_column))
}

/// Returns the index of the first row with the most common headings, or `None` if no row has any.
fn row_with_most_headings(rows: &[&[Cell]]) -> Option<usize> {
    let mut best_row = None;
    let mut max_count = 0;
    for (index, cells) in rows.iter().enumerate() {
        let count = count_common_headings(cells);
        if count > max_count {
            best_row = Some(index);
            max_count = count;
        }
    }
    best_row
}

/// Returns whether a row that has a link in `link_column` looks like the questions of a form.
fn resembles_question_row(cells: &[Cell], link_column: usize, rows_below: &[&[Cell]]) -> bool {
    // A bare link or an ID indicates a student's row.
    if !cells[link_column].has_words || cells.iter().any(Cell::looks_like_id) {
        return false;
    }
    let has_question_mark = cells[..link_column].iter().any(|cell| cell.text.ends_with('?'));
    if has_question_mark || count_common_headings(cells) > 0 {
        return true;
    }
    cells.iter().enumerate().any(|(column, cell)| is_text_above_ids_or_times(cell, column, rows_below))
}

fn is_text_above_ids_or_times(cell: &Cell, column: usize, rows_below: &[&[Cell]]) -> bool {
    let is_text = cell.text.contains(char::is_alphabetic) && !is_id_or_time(cell);
    if !is_text || rows_below.is_empty() {
        return false;
    }
    rows_below.iter().all(|cells| cells.get(column).is_some_and(is_id_or_time))
}

fn is_id_or_time(cell: &Cell) -> bool {
    cell.looks_like_id() || is_time(&cell.text)
}

/// Returns the index of a heading row that has only titles above it.
fn find_below_titles(rows: &[&[Cell]]) -> Option<usize> {
    for (index, cells) in rows.iter().enumerate().take(MAX_TITLE_ROWS) {
        let has_link = cells.iter().any(Cell::has_link);
        if !has_link && count_common_headings(cells) >= MIN_CONVINCING_HEADINGS {
            return Some(index);
        }
        // A title with a link is a single cell. Any other row with a link belongs to a student.
        if has_link && count_non_empty(cells) != 1 {
            return None;
        }
    }
    None
}

/// Recognises a heading row by its text in `answer_column`. A student who submitted nothing has an empty cell there.
fn is_heading_in_unknown_language(cells: &[Cell], answer_column: usize) -> bool {
    let has_text_above_answers = cells.get(answer_column).is_some_and(|cell| !cell.text.is_empty());
    let has_student_data = cells.iter().any(|cell| !cell.answers.is_empty() || cell.text.contains('@'));
    has_text_above_answers && count_non_empty(cells) > 1 && !has_student_data
}

fn count_common_headings(cells: &[Cell]) -> usize {
    let columns: Vec<usize> = (0..cells.len()).filter(|column| is_common_heading(&cells[*column])).collect();
    // In a row such as "ada@example.org, solution", the only match is a student's answer and not a heading.
    if let [column] = columns[..]
        && cells[..=column].iter().any(identifies_student)
    {
        return 0;
    }
    columns.len()
}

fn is_common_heading(cell: &Cell) -> bool {
    !cell.has_link() && !cell.text.contains('@') && HeadingWords::of(&cell.text).is_common()
}

fn identifies_student(cell: &Cell) -> bool {
    is_email_address(&cell.text) || cell.text.parse::<u64>().is_ok_and(|number| number > MAX_YEAR)
}

fn count_non_empty(cells: &[Cell]) -> usize {
    cells.iter().filter(|cell| !cell.text.is_empty()).count()
}
