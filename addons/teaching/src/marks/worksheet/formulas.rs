//! Finds the cells of a grading worksheet that a spreadsheet would run as formulas.
//!
//! Moodle imports only the identifier, the grade, the time of grading and the feedback, so escaping a student's name or
//! answer changes nothing there.

use super::Patch;
use crate::class::escape_formulas;
use crate::class::spans::Record;
use crate::marks::layout::Layout;
use crate::marks::status::contains_keyword;

/// Returns a patch for each such cell in `records`. The lecturer's feedback stays, because Moodle would store the
/// escaped text. `answers` are the indexes of the answer columns.
pub(super) fn escape(
    text: &str,
    records: &[Record],
    heading: &Record,
    layout: &Layout,
    answers: &[usize],
) -> Vec<Patch> {
    let is_feedback = |column: &usize| {
        let follows_grading_time = layout.is_complete && layout.times.is_some_and(|times| *column == times.graded + 1);
        !answers.contains(column)
            && (follows_grading_time || contains_keyword(heading.cell(text, *column), "feedback comments"))
    };
    let feedback_column = (0..heading.cells.len()).rfind(is_feedback);

    let mut patches = Vec::new();
    for record in records {
        let first_word = |column: usize| {
            record.cells.get(column)?;
            record.cell(text, column).split_whitespace().next()
        };
        // With inline comments, Moodle's feedback begins as a copy of the student's answer.
        let is_lecturers_text = |column: usize| {
            Some(column) == feedback_column
                && record.line > heading.line
                && answers.iter().all(|answer| first_word(*answer) != first_word(column))
        };
        for column in (0..record.cells.len()).filter(|column| !is_lecturers_text(*column)) {
            let content = record.content(text, column);
            let escaped = escape_formulas(&content);
            if escaped != content {
                let text = format!("\"{}\"", escaped.replace('"', "\"\""));
                patches.push(Patch { span: record.cells[column].clone(), text });
            }
        }
    }
    patches
}
