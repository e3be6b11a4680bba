//! Whether a student has submitted again since being graded. Only that lets a mark replace a grade unasked, so it takes a
//! proof: the two times of a worksheet, or Moodle's own words. The shape of a status proves nothing, because Moodle also
//! appends locks, extensions and states of a marking workflow.

use super::time;
use std::cmp::Ordering;

/// The ends of a status by which Moodle says so in English.
const RESUBMITTED: &[&str] =
    &["graded - resubmitted", "graded - follow-up submission received", "graded - follow up submission received"];
/// What stands in the brackets of "Last modified (grade)", where that is not the heading of the grades.
const GRADE: &[&str] = &["grade", "bewertung", "note", "calificación", "valutazione", "nota", "cijfer", "評定"];

/// What a row shows about a resubmission.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Resubmission {
    Proven,
    /// The submission is older than the grade.
    Excluded,
    Unknown,
}

impl Resubmission {
    /// Reads the times at which the submission and the grade were last modified. `is_stated`: whether the status
    /// [says](is_stated_in) that the student has resubmitted. Moodle compares seconds, which the times do not show.
    pub fn of(times: Option<[&str; 2]>, is_stated: bool) -> Resubmission {
        match times.and_then(|[submitted, graded]| time::compare(submitted, graded)) {
            Some(Ordering::Greater) => Resubmission::Proven,
            Some(Ordering::Less) => Resubmission::Excluded,
            _ if is_stated => Resubmission::Proven,
            _ => Resubmission::Unknown,
        }
    }
}

/// Returns whether a status says in known words that the student has resubmitted.
pub(super) fn is_stated_in(status: &str) -> bool {
    let status = status.to_lowercase();
    RESUBMITTED.iter().any(|words| status.contains(words))
}

/// Returns the columns "Last modified (submission)" and "Last modified (grade)" among `headings` in lower case. In any
/// language they differ only in their brackets, one of which names the grade. Their order proves nothing.
pub(super) fn time_columns(headings: &[String], grade: usize) -> Option<[usize; 2]> {
    let split = |column: usize| {
        let (stem, bracket) = headings[column].split_once(['(', '（'])?;
        Some((stem.trim(), bracket.trim_end_matches([')', '）']).trim()))
    };
    let names_grade = |column| split(column).is_some_and(|(_, word)| word == headings[grade] || GRADE.contains(&word));
    let graded = (0..headings.len()).find(|column| names_grade(*column))?;
    let stem = |column| split(column).map(|(stem, _)| stem);
    let others: Vec<usize> = (0..headings.len()).filter(|own| *own != graded && stem(*own) == stem(graded)).collect();
    match others[..] {
        [submitted] if !names_grade(submitted) => Some([submitted, graded]),
        _ => None,
    }
}
