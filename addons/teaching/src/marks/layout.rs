//! Finds the grade-related columns of a *grading worksheet*, the CSV file that the learning platform Moodle exports for
//! offline grading. The columns have the same order in every language (optional ones are in brackets):
//!
//! ```text
//! identifier, [name, user fields], status, [three dates of overrides], [group], [marker],
//! grade, maximum or scale, [workflow state], grade can be changed,
//! time of submission, [submitted texts], time of grading, [feedback]
//! ```
//!
//! The sequence is located by the contents of the cells. Headings are needed only for a quiz export, or for a table
//! whose columns were removed or moved.

use super::lock::Lock;
use super::points::Points;
use super::time;
use crate::class::Table;
use std::collections::BTreeSet;

/// Substrings that identify the heading of the maximum grade, in several languages.
const MAXIMUM_KEYWORDS: &[&str] = &["max", "máx", "bestwert", "最高"];

/// A row with fewer non-empty cells is a remark or a total, and is ignored.
const MIN_FILLED_CELLS: usize = 3;

/// The indexes of the columns that concern the grade.
pub(super) struct Layout {
    pub grade: usize,
    pub maximum: Maximum,
    /// The column "Grade can be changed".
    pub changeable: Option<usize>,
    pub times: Option<TimeColumns>,
    /// Whether the table has Moodle's whole sequence of columns.
    pub is_complete: bool,
}

/// Where a table states the maximum grade.
pub(super) enum Maximum {
    Column(usize),
    /// The number in the heading of a quiz's grades, as in "Grade/10.00".
    Quiz(String),
    /// The grades are the items of a scale, not points.
    Scale,
    Missing,
}

/// The columns "Last modified (submission)" and "Last modified (grade)".
#[derive(Clone, Copy)]
pub(super) struct TimeColumns {
    pub submitted: usize,
    pub graded: usize,
}

impl Layout {
    /// Returns the layout of a table, or `None` if it has no column for grades.
    pub(super) fn find(headings: &[&str], rows: &[Vec<&str>]) -> Option<Layout> {
        let is_student_row = |row: &&Vec<&str>| {
            row.len() == headings.len() && row.iter().filter(|cell| !cell.is_empty()).count() >= MIN_FILLED_CELLS
        };
        let students: Vec<&Vec<&str>> = rows.iter().filter(is_student_row).collect();
        let column = |index: usize| Column {
            heading: headings[index].to_lowercase(),
            values: students.iter().map(|row| row[index]).filter(|cell| !cell.is_empty()).collect(),
        };
        let columns: Vec<Column> = (0..headings.len()).map(column).collect();

        if let Some(quiz) = Layout::of_quiz(&columns) {
            return Some(quiz);
        }
        // The order of the columns is the same in every language, so try it before relying on headings.
        let unedited = (0..columns.len()).rev().find_map(|grade| Layout::by_structure(&columns, grade));
        unedited.or_else(|| Layout::by_headings(&columns))
    }

    /// Returns the layout with indexes into [`Table::columns`], which can lack some columns of the file.
    pub(crate) fn of_table(table: &Table) -> Option<Layout> {
        let headings: Vec<&str> = table.columns.iter().map(String::as_str).collect();
        let rows: Vec<Vec<&str>> =
            table.rows.iter().map(|row| row.cells.iter().map(String::as_str).collect()).collect();
        Layout::find(&headings, &rows)
    }

    pub(crate) fn is_quiz(&self) -> bool {
        matches!(self.maximum, Maximum::Quiz(_))
    }

    /// Returns the layout of a quiz export, which has a heading such as "Grade/10.00" and none that is just "Grade".
    fn of_quiz(columns: &[Column]) -> Option<Layout> {
        if find_heading(columns, &["grade"]).is_some() {
            return None;
        }
        columns.iter().enumerate().find_map(|(grade, column)| {
            let maximum = Maximum::Quiz(column.quiz_maximum()?.to_owned());
            Some(Layout { grade, maximum, changeable: None, times: None, is_complete: false })
        })
    }

    /// Returns the layout if Moodle's sequence of columns starts at `grade`.
    fn by_structure(columns: &[Column], grade: usize) -> Option<Layout> {
        let maximum = match columns.get(grade + 1)? {
            column if column.has_scale() => Maximum::Scale,
            column if column.has_constant_number() && columns[grade].has_points() => Maximum::Column(grade + 1),
            _ => return None,
        };

        // The maximum is followed by the optional workflow state and "Grade can be changed", and then by a time.
        let after_maximum = grade + 2;
        let label_columns = columns[after_maximum..].iter().take_while(|column| column.has_labels()).count();
        let first_time = after_maximum + label_columns;
        if !(1..=2).contains(&label_columns) || !columns.get(first_time)?.has_times() {
            return None;
        }
        let second_time = (first_time + 1..columns.len()).find(|index| columns[*index].has_times())?;

        // Headings that contradict the order show that someone has moved the columns.
        let is_swapped = columns[grade].has_maximum_heading() && !columns[grade + 1].has_maximum_heading();
        let grade_is_elsewhere = find_heading(columns, &["grade"]).is_some() && columns[grade].heading != "grade";
        if is_swapped || grade_is_elsewhere {
            return None;
        }

        // If its words for "yes" and "no" are unknown, assume that "Grade can be changed" directly precedes the time.
        let changeable = (after_maximum..first_time).rfind(|index| columns[*index].has_yes_or_no());
        let changeable = changeable.or_else(|| find_heading(columns, &["grade can be changed"]));
        let times =
            times_by_heading(columns, grade).unwrap_or(TimeColumns { submitted: first_time, graded: second_time });
        let changeable = Some(changeable.unwrap_or(first_time - 1));
        Some(Layout { grade, maximum, changeable, times: Some(times), is_complete: true })
    }

    /// Infers the layout of an edited worksheet from its headings.
    fn by_headings(columns: &[Column]) -> Option<Layout> {
        // If the heading is not English, recognise the grade by its maximum: preferably by a related heading, as in
        // "Note" and "Note maximale", and otherwise by a maximum in the next column.
        let grade = find_heading(columns, &["grade"])
            .or_else(|| (0..columns.len()).find(|index| maximum_named_after(columns, *index).is_some()))
            .or_else(|| (0..columns.len()).find(|index| adjacent_maximum(columns, *index).is_some()))?;

        // Look for the maximum in the same two ways, and as a last resort for a generic heading anywhere.
        let maximum = maximum_named_after(columns, grade)
            .or_else(|| adjacent_maximum(columns, grade))
            .or_else(|| find_heading(columns, &["max", "maximum", "max points"]));
        let changeable = find_changeable(columns, grade, maximum);
        let maximum = match maximum {
            Some(index) => Maximum::Column(index),
            None if find_heading(columns, &["scale"]).is_some() => Maximum::Scale,
            None => Maximum::Missing,
        };
        Some(Layout { grade, maximum, changeable, times: times_by_heading(columns, grade), is_complete: false })
    }
}

/// Finds a column of maximum grades whose heading contains the heading of the column `grade`.
fn maximum_named_after(columns: &[Column], grade: usize) -> Option<usize> {
    (0..columns.len()).find(|&index| {
        let column = &columns[index];
        if !column.extends_heading_of(&columns[grade]) {
            return false;
        }
        let has_expected_cells = index == grade + 1 && column.has_constant_number() && columns[grade].has_points();
        column.has_maximum_heading() || has_expected_cells
    })
}

/// Returns the column after `grade` if its heading mentions a maximum.
fn adjacent_maximum(columns: &[Column], grade: usize) -> Option<usize> {
    let next = grade + 1;
    columns.get(next)?.has_maximum_heading().then_some(next)
}

/// Finds the column "Grade can be changed" in an edited worksheet.
fn find_changeable(columns: &[Column], grade: usize, maximum: Option<usize>) -> Option<usize> {
    if let Some(index) = find_heading(columns, &["grade can be changed"]) {
        return Some(index);
    }

    // The column follows the maximum, possibly after the workflow state, or its heading mentions the grade.
    let mut candidates = Vec::new();
    for (index, column) in columns.iter().enumerate() {
        let follows_maximum = maximum.is_some_and(|maximum| (maximum + 1..=maximum + 2).contains(&index));
        if follows_maximum || column.extends_heading_of(&columns[grade]) {
            candidates.push(index);
        }
    }
    if let Some(index) = candidates.iter().find(|index| columns[**index].has_yes_or_no()) {
        return Some(*index);
    }

    // In a language other than English, any pair of words could be "yes" and "no".
    let is_english = columns[grade].heading == "grade";
    if is_english {
        return None;
    }
    // The column may have been moved, and its heading need not mention the grade.
    let moved = columns.iter().position(Column::has_yes_or_no);
    moved.or_else(|| {
        candidates.into_iter().find(|index| columns[*index].has_labels() && columns[*index].values.len() <= 2)
    })
}

fn find_heading(columns: &[Column], headings: &[&str]) -> Option<usize> {
    columns.iter().position(|column| headings.contains(&column.heading.as_str()))
}

/// Finds a pair of headings like "Last modified (submission)" and "Last modified (grade)", in any language.
fn times_by_heading(columns: &[Column], grade: usize) -> Option<TimeColumns> {
    let names_grade =
        |index: usize| columns[index].split_heading().is_some_and(|(_, word)| word == columns[grade].heading);
    let stem = |index: usize| columns[index].split_heading().map(|(stem, _)| stem);
    let graded = (0..columns.len()).find(|index| names_grade(*index))?;
    let others: Vec<usize> =
        (0..columns.len()).filter(|index| *index != graded && stem(*index) == stem(graded)).collect();
    match others[..] {
        [submitted] if !names_grade(submitted) => Some(TimeColumns { submitted, graded }),
        _ => None,
    }
}

struct Column<'a> {
    /// The heading in lower case.
    heading: String,
    /// The distinct cells that are not empty.
    values: BTreeSet<&'a str>,
}

impl Column<'_> {
    fn has_points(&self) -> bool {
        self.values.iter().all(|value| *value == "-" || Points::parse(value).is_some())
    }

    fn has_constant_number(&self) -> bool {
        self.values.len() == 1 && self.values.iter().all(|value| Points::read(value).is_ok())
    }

    /// Returns whether every row lists the same items, one on each line.
    fn has_scale(&self) -> bool {
        self.values.len() == 1 && self.values.iter().all(|value| value.contains('\n'))
    }

    fn has_labels(&self) -> bool {
        let is_label = |value: &&str| value.contains(char::is_alphabetic) && !value.contains(char::is_numeric);
        !self.values.is_empty() && self.values.iter().all(is_label)
    }

    /// Returns whether at least half of the distinct values are known words for "yes" or "no".
    fn has_yes_or_no(&self) -> bool {
        let known = self.values.iter().filter(|value| Lock::read(value).is_some()).count();
        known > 0 && known * 2 >= self.values.len()
    }

    fn has_times(&self) -> bool {
        if self.values.is_empty() {
            return self.split_heading().is_some();
        }
        self.values.iter().all(|value| *value == "-" || time::looks_like_time(value))
    }

    fn has_maximum_heading(&self) -> bool {
        MAXIMUM_KEYWORDS.iter().any(|word| self.heading.contains(word))
    }

    /// Returns whether the heading contains that of `other` and more, as "Note maximale" contains "Note".
    fn extends_heading_of(&self, other: &Column) -> bool {
        // In German, the maximum of "Bewertung" is "Bestwertung".
        let stem = if other.heading == "bewertung" { "wertung" } else { &other.heading };
        self.heading != other.heading && stem.len() > 2 && self.heading.contains(stem)
    }

    /// Splits a heading such as "Last modified (grade)" at its bracket.
    fn split_heading(&self) -> Option<(&str, &str)> {
        let (stem, bracket) = self.heading.split_once(['(', '（'])?;
        Some((stem.trim(), bracket.trim_end_matches([')', '）']).trim()))
    }

    /// Returns the "10.00" of a heading such as "Grade/10.00".
    fn quiz_maximum(&self) -> Option<&str> {
        let (word, maximum) = self.heading.split_once('/')?;
        let is_decimal = maximum.contains(['.', ',']) && Points::parse(maximum).is_some();
        (is_decimal && !word.contains(char::is_numeric)).then_some(maximum)
    }
}
