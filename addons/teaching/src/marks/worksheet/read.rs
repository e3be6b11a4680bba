//! Locates and validates the grade cells in a CSV file from the learning platform Moodle: either a grading worksheet,
//! or the export of a quiz.

use super::{GradeCell, Worksheet, WorksheetError, formulas};
use crate::class::spans::{self, Record};
use crate::class::{Role, Table};
use crate::marks::layout::{Layout, Maximum};
use crate::marks::lock::Lock;
use crate::marks::points::{Points, has_decimal_comma};
use crate::marks::resubmission::Resubmission;
use crate::marks::submissions::Submissions;

impl Worksheet {
    /// Locates the grades in the `file` from which `table` was parsed.
    pub fn read(file: &[u8], table: &Table) -> Result<Worksheet, WorksheetError> {
        let text = str::from_utf8(file).ok().filter(|text| !text.contains('\0'));
        let text = text.ok_or(WorksheetError::NotUtf8)?;
        let records = spans::records(text, table.separator());
        let (heading, layout) = find_heading_row(text, &records, table).ok_or(WorksheetError::NoGrades)?;
        let Layout { grade: grade_column, changeable, times, .. } = layout;
        let is_quiz = layout.is_quiz();
        // Never overwrite a column of names, IDs or answers that was mistaken for the grades.
        if !layout.is_complete && Role::ALL.iter().any(|role| table.taken(*role).contains(&grade_column)) {
            return Err(WorksheetError::NoGrades);
        }

        let mut grades = Vec::new();
        let mut unparsed_maximum = None;
        let submissions = Submissions::of(table);
        for (row, submission) in table.rows.iter().zip(&submissions.rows) {
            let record = record_at_line(&records, row.line).filter(|record| record.cells.len() == heading.cells.len());
            let record = record.ok_or(WorksheetError::RaggedRow(row.line))?;

            let existing_grade = record.cell(text, grade_column);
            let maximum = match &layout.maximum {
                Maximum::Column(column) => record.cell(text, *column),
                Maximum::Quiz(maximum) => maximum,
                Maximum::Scale => return Err(WorksheetError::Scale),
                Maximum::Missing => "",
            };
            // In a quiz, text is allowed: the cell can say "Not yet graded" in the site's language.
            if !is_quiz && is_non_numeric(existing_grade) {
                return Err(WorksheetError::BadGrade(row.line));
            }
            if is_non_numeric(maximum) {
                unparsed_maximum.get_or_insert_with(|| maximum.to_owned());
            }

            let times = times.map(|times| [times.submitted, times.graded].map(|column| record.cell(text, column)));
            let lock = match changeable.map(|column| record.cell(text, column)) {
                None | Some("") => Lock::Unlocked,
                Some(can_be_changed) => Lock::read(can_be_changed).ok_or(WorksheetError::UnknownLock(row.line))?,
            };
            grades.push(GradeCell {
                name: row.name.clone(),
                email: if is_quiz { find_email(text, record) } else { String::new() },
                span: record.cells[grade_column].clone(),
                existing_grade: Points::parse(existing_grade),
                maximum: Points::parse(maximum),
                uses_decimal_comma: has_decimal_comma(maximum),
                has_submission: submission.exists,
                resubmission: Resubmission::of(times, submissions.notation, &submission.status.text),
                is_locked: lock == Lock::Locked,
            });
        }
        let escaped_cells = formulas::escape(text, &records, heading, &layout, table.taken(Role::Answer));
        Ok(Worksheet { text: text.to_owned(), grades, unparsed_maximum, is_quiz, escaped_cells })
    }
}

/// Returns whether a cell has text other than a number. Moodle writes "-" for an empty cell.
fn is_non_numeric(cell: &str) -> bool {
    !matches!(cell, "" | "-") && Points::parse(cell).is_none()
}

/// Returns the first e-mail address of a record in lower case, or an empty string.
fn find_email(text: &str, record: &Record) -> String {
    let mut cells = (0..record.cells.len()).map(|column| record.cell(text, column));
    let email = cells.find(|cell| cell.contains('@') && !cell.contains([' ', '/']));
    email.unwrap_or_default().to_lowercase()
}

/// Returns the record that starts on `line`.
fn record_at_line(records: &[Record], line: usize) -> Option<&Record> {
    let index = records.binary_search_by_key(&line, |record| record.line).ok()?;
    Some(&records[index])
}

/// Finds the heading row and its layout. Searches upwards from the first student, because titles can precede the
/// headings.
fn find_heading_row<'a>(text: &str, records: &'a [Record], table: &Table) -> Option<(&'a Record, Layout)> {
    let cells = |record: &Record| (0..record.cells.len()).map(|index| record.cell(text, index)).collect::<Vec<_>>();
    let rows: Vec<Vec<&str>> =
        table.rows.iter().filter_map(|row| record_at_line(records, row.line)).map(cells).collect();
    let first_student = records.partition_point(|record| table.rows.first().is_none_or(|row| record.line < row.line));
    records[..first_student].iter().rev().find_map(|record| {
        let layout = Layout::find(&cells(record), &rows)?;
        Some((record, layout))
    })
}
