//! Finds the heading row in a table of homework submissions.
//!
//! The heading is usually above the first row with an answer (a link, or the claim "impossible"). It must be
//! distinguished from title lines and from students who submitted nothing, and it may itself contain a link to the
//! task.

use super::cell::{Answer, Cell, is_email_address, is_time};
use super::meaning::HeadingWords;

/// The number of rows that are searched for a heading below title lines.
const MAX_TITLE_ROWS: usize = 10;
/// Numbers up to this one may be a year in a heading. Larger ones are assumed to be student numbers.
const MAX_YEAR: u64 = 9999;

/// Returns the number of cells that are common headings. A single one after an e-mail address or a student number is
/// that student's answer, such as "my solution".
fn count_common_headings(cells: &[Cell]) -> usize {
    let is_common =
        |cell: &&Cell| !cell.has_link() && !cell.text.contains('@') && HeadingWords::of(&cell.text).is_common();
    let identifies_student =
        |cell: &Cell| is_email_address(&cell.text) || cell.text.parse::<u64>().is_ok_and(|number| number > MAX_YEAR);
    match cells.iter().filter(is_common).count() {
        1 => cells.iter().take_while(|cell| !identifies_student(cell)).filter(is_common).count(),
        count => count,
    }
}

fn count_non_empty(cells: &[Cell]) -> usize {
    cells.iter().filter(|cell| !cell.text.is_empty()).count()
}

/// Returns the index of the heading row, if there is one. Each row is given as its line number and its cells.
pub fn find(rows: &[(usize, Vec<Cell>)]) -> Option<usize> {
    let rows: Vec<&[Cell]> = rows.iter().map(|(_, cells)| cells.as_slice()).collect();
    let first_answer = rows.iter().enumerate().find_map(|(index, cells)| Some((index, answer_column(cells)?)));
    let Some((answer_row, column)) = first_answer else { return row_with_most_headings(&rows) };
    let rows_above = &rows[..answer_row];
    let best_above = row_with_most_headings(rows_above);
    let headings_above = best_above.map_or(0, |index| count_common_headings(rows[index]));
    if is_heading_with_task_link(&rows[answer_row..], column, headings_above) {
        return Some(answer_row);
    }
    best_above
        .or_else(|| find_below_titles(&rows))
        .or_else(|| rows_above.iter().position(|cells| labels_answer_column(cells, column)))
}

/// Returns the column of a row's first link, or else that of its claim, unless the row looks like a heading.
fn answer_column(cells: &[Cell]) -> Option<usize> {
    let link_column = cells.iter().position(Cell::has_link);
    if link_column.is_some() || count_common_headings(cells) > 0 {
        return link_column;
    }
    cells.iter().position(|cell| cell.answers == [Answer::Claim])
}

/// Returns the index of the first row with the most common headings, or `None` if no row has any.
fn row_with_most_headings(rows: &[&[Cell]]) -> Option<usize> {
    let counts = rows.iter().map(|cells| count_common_headings(cells)).enumerate();
    let (index, count) = counts.rev().max_by_key(|(_, count)| *count)?;
    (count > 0).then_some(index)
}

/// Recognises a heading in an unknown language: it has text in the answer `column`, whereas a student who submitted
/// nothing has an empty cell there.
fn labels_answer_column(cells: &[Cell], column: usize) -> bool {
    let is_student_data = |cell: &Cell| !cell.answers.is_empty() || cell.text.contains('@');
    cells.get(column).is_some_and(|cell| !cell.text.is_empty())
        && count_non_empty(cells) > 1
        && !cells.iter().any(is_student_data)
}

/// Returns whether `rows[0]` is a heading despite its link in `column`: platforms use the text of the question as a
/// heading. `headings_above` is the highest number of common headings in any earlier row.
fn is_heading_with_task_link(rows: &[&[Cell]], column: usize, headings_above: usize) -> bool {
    let (cells, below) = (rows[0], &rows[1..]);
    let headings = count_common_headings(cells);
    if headings >= headings_above.max(2) {
        return true;
    }
    if headings_above > 0 || !cells[column].has_words || cells.iter().any(Cell::looks_like_id) {
        return false;
    }
    // In an unknown language, look for a question, or for words above a column of IDs or timestamps.
    let is_heading = |(index, cell): (usize, &Cell)| {
        let is_question = index < column && cell.text.ends_with('?');
        let is_data = |cell: &Cell| cell.looks_like_id() || is_time(&cell.text);
        let has_data_below = !below.is_empty() && below.iter().all(|cells| cells.get(index).is_some_and(is_data));
        is_question || (has_data_below && cell.text.contains(char::is_alphabetic) && !is_data(cell))
    };
    headings > 0 || cells.iter().enumerate().any(is_heading)
}

/// Returns the index of a heading that has only titles above it, which may have the link to the task.
fn find_below_titles(rows: &[&[Cell]]) -> Option<usize> {
    let is_heading = |cells: &[Cell]| count_common_headings(cells) > 1 && !cells.iter().any(Cell::has_link);
    let index = rows.iter().take(MAX_TITLE_ROWS).position(|cells| is_heading(cells))?;
    let is_title = |cells: &&[Cell]| count_non_empty(cells) == 1 || !cells.iter().any(Cell::has_link);
    rows[..index].iter().all(is_title).then_some(index)
}
