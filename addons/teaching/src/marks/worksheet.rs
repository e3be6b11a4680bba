//! Writes points into a *grading worksheet*, the CSV file that the learning platform Moodle exports and imports for
//! offline grading. A *mark* is the result of checking the link that a student submitted, and a *grade* is the number
//! of points in the file.
//!
//! Moodle identifies columns by their headings, skips grades that are empty or above the maximum, and treats any
//! changed feedback cell as new feedback. This module therefore replaces only the grade cells and the cells that a
//! spreadsheet would run as formulas, and preserves every other byte. A quiz export is patched in the same way, for import into the gradebook.
//!
//! A locked grade never changes. An empty cell gets the earned points. An existing grade is replaced only by a better
//! resubmission, or when regrading. A doubtful answer, such as a late one, makes its row *open*: the lecturer decides.

mod formulas;
mod notices;
mod read;

pub use super::points::Points;

use super::resubmission::Resubmission;
use super::words;
use crate::class::{Flag, Mark, Status};
use consensus_simulation::input::InputError;
use indexmap::IndexMap;
use std::collections::BTreeMap;
use std::ops::Range;
use thiserror::Error;

/// The text of a worksheet or a quiz export, and the location of each grade in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Worksheet {
    text: String,
    /// For each row of the table, its grade.
    grades: Vec<GradeCell>,
    /// The first maximum grade that could not be parsed as a number.
    unparsed_maximum: Option<String>,
    is_quiz: bool,
    /// The escaped form of each cell that a spreadsheet would run as a formula.
    escaped_cells: Vec<Patch>,
}

/// The new text for one cell of the file.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Patch {
    /// The byte range of the cell.
    span: Range<usize>,
    text: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct GradeCell {
    /// The name of the student.
    name: String,
    /// The e-mail address by which the gradebook matches the rows of a quiz. It is empty in a worksheet.
    email: String,
    /// The byte range of the cell in the file.
    span: Range<usize>,
    existing_grade: Option<Points>,
    maximum: Option<Points>,
    /// Whether the row writes its numbers with a decimal comma.
    uses_decimal_comma: bool,
    /// Whether the student has handed in anything: a link, a text or a file.
    has_submission: bool,
    /// Whether the student has submitted again since the grade was given.
    resubmission: Resubmission,
    is_locked: bool,
}

impl GradeCell {
    /// Returns whether the lecturer may be asked for a new grade.
    fn can_change(&self, policy: &Policy) -> bool {
        if self.is_locked {
            return false;
        }
        self.existing_grade.is_none() || self.resubmission == Resubmission::Confirmed || policy.regrade
    }

    /// Returns whether `earned` is written into the cell without asking the lecturer.
    fn is_replaced_by(&self, earned: Points, policy: &Policy) -> bool {
        if self.is_locked {
            return false;
        }
        let Some(existing_grade) = self.existing_grade else { return true };
        let is_regraded = policy.regrade && self.has_submission;
        let is_better_resubmission = self.resubmission == Resubmission::Confirmed && earned > existing_grade;
        is_regraded || is_better_resubmission
    }

    /// Formats a grade as a CSV cell. A number with a decimal comma needs quotes.
    fn format_grade(&self, grade: Option<Points>) -> String {
        let number = grade.map(|points| points.to_string()).unwrap_or_default();
        if self.uses_decimal_comma { format!("\"{}\"", number.replace('.', ",")) } else { number }
    }
}

/// The lecturer's choices for converting marks into grades.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Policy {
    /// The flags, such as "late", that do not prevent an answer from earning points.
    pub accepted: Vec<Flag>,
    /// Whether marks replace existing grades that are not locked.
    pub regrade: bool,
    /// The lecturer's decisions on individual rows: the row's index, and whether to award the points.
    pub decisions: Vec<(usize, bool)>,
}

impl Policy {
    /// Returns the policy that accepts the flags with these names.
    pub fn read(accepted: &[String], regrade: bool) -> Result<Policy, InputError> {
        let mut policy = Policy { regrade, ..Policy::default() };
        for name in accepted {
            let flag = Flag::ACCEPTABLE.iter().find(|flag| flag.name() == name);
            policy.accepted.push(*flag.ok_or_else(|| InputError::Rejected(words::bad_flag(name)))?);
        }
        Ok(policy)
    }

    /// Returns whether the lecturer awards the points for `row`, or `None` if there is no decision.
    pub fn decision(&self, row: usize) -> Option<bool> {
        self.decisions.iter().find(|(index, _)| *index == row).map(|(_, awards_points)| *awards_points)
    }
}

/// The old and the new grade of a row.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Outcome {
    /// The grade that is already in the file.
    pub given: Option<Points>,
    /// The points that the answer earns, unless the lecturer has yet to decide.
    pub earned: Option<Points>,
    /// The new grade of this row, ignoring the student's other quiz attempts.
    pub own: Option<Points>,
    /// The grade that is saved: the row's own, or in a quiz that of the student's best attempt.
    pub saved: Option<Points>,
    /// Whether the row needs the lecturer's decision. It remains true after the decision is made.
    pub is_open: bool,
    /// Whether the grade stays under every policy, because it is locked.
    pub is_protected: bool,
}

/// A worksheet with the grades filled in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Filled {
    pub text: String,
    /// What the lecturer should read before uploading it.
    pub notices: Vec<String>,
}

/// Why a file cannot be used as a worksheet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum WorksheetError {
    /// The file is not text in UTF-8.
    #[error("{}", words::NOT_UTF_8)]
    NotUtf8,
    /// The table has no column for grades.
    #[error("{}", words::NO_GRADES)]
    NoGrades,
    /// The row in this line of the file does not have one cell for each heading.
    #[error("{}", words::wrong_cell_count(*.0))]
    RaggedRow(usize),
    /// The grade in this line of the file is not a number.
    #[error("{}", words::non_numeric_grade(*.0))]
    BadGrade(usize),
    /// The assignment is graded on a scale, not in points.
    #[error("{}", words::SCALE)]
    Scale,
    /// The cell under "Grade can be changed" in this line of the file is not a known word for "yes" or "no".
    #[error("{}", words::unknown_lock(*.0))]
    UnknownLock(usize),
}

impl From<WorksheetError> for InputError {
    fn from(error: WorksheetError) -> InputError {
        InputError::Rejected(error.to_string())
    }
}

impl Worksheet {
    /// Returns the instructions for importing the saved file into Moodle.
    pub fn next_step(&self) -> &'static str {
        if self.is_quiz { words::IMPORT_QUIZ } else { words::UPLOAD_WORKSHEET }
    }

    /// Returns the lowest maximum grade of all rows, or `None` if there is none or one is unreadable.
    pub fn maximum(&self) -> Option<Points> {
        if self.unparsed_maximum.is_some() { None } else { self.grades.iter().filter_map(|cell| cell.maximum).min() }
    }

    /// Returns the points for a right answer: those that the lecturer has `chosen`, or else the maximum.
    pub fn points(&self, chosen: Option<Points>) -> Result<Points, InputError> {
        let maximum = self.maximum();
        if let (Some(chosen), Some(maximum)) = (chosen, maximum)
            && chosen > maximum
        {
            return Err(InputError::Rejected(words::too_many_points(chosen, maximum)));
        }
        chosen.or(maximum).ok_or_else(|| InputError::Rejected(words::no_maximum(self.unparsed_maximum.as_deref())))
    }

    /// Computes the new grade of each row.
    ///
    /// All quiz attempts of a student get the grade of the best one, because the gradebook keeps only one of them. An
    /// undecided attempt ranks just above zero points, but never erases an existing grade.
    pub fn outcomes(&self, marks: &[Mark], points: Points, policy: &Policy) -> Vec<Outcome> {
        let rows = marks.iter().take(self.grades.len()).enumerate();
        let mut outcomes: Vec<Outcome> = rows.map(|(row, mark)| self.outcome(row, mark, points, policy)).collect();

        let mut best_by_email: IndexMap<&str, Option<Points>> = IndexMap::new();
        for (cell, outcome) in self.grades.iter().zip(&outcomes) {
            if !cell.email.is_empty() {
                let attempt_grade = outcome.own;
                let best = best_by_email.entry(&cell.email).or_insert(attempt_grade);
                *best = better_attempt(*best, attempt_grade);
            }
        }

        for (cell, outcome) in self.grades.iter().zip(&mut outcomes) {
            if let Some(&best) = best_by_email.get(cell.email.as_str()) {
                outcome.saved = best.or(cell.existing_grade);
            }
        }
        outcomes
    }

    /// Computes the new grade of one row, ignoring the student's other quiz attempts.
    fn outcome(&self, row: usize, mark: &Mark, full_points: Points, policy: &Policy) -> Outcome {
        let cell = &self.grades[row];
        let lacks_link = mark.status == Status::Missing && cell.has_submission;
        let is_undecided = mark.is_undecided(&policy.accepted) || lacks_link;
        let needs_decision = is_undecided && cell.can_change(policy);

        let earned = if needs_decision {
            policy.decision(row).map(|awards_points| decided_points(awards_points, mark, full_points))
        } else if is_undecided {
            None
        } else {
            Some(full_points.earned_by(mark))
        };

        // The lecturer's decision always replaces the existing grade.
        let new_grade = match earned {
            Some(points) if needs_decision || cell.is_replaced_by(points, policy) => Some(points),
            _ => cell.existing_grade,
        };
        Outcome {
            given: cell.existing_grade,
            earned,
            own: new_grade,
            saved: new_grade,
            is_open: needs_decision,
            is_protected: cell.is_locked,
        }
    }

    /// Returns the file with each student's points, as `policy` allows. Fails if no link belongs to the homework.
    pub fn fill(&self, marks: &[Mark], points: Points, policy: &Policy) -> Result<Filled, InputError> {
        check_links(marks)?;
        Ok(self.patch_grades(marks, points, policy))
    }

    fn patch_grades(&self, marks: &[Mark], points: Points, policy: &Policy) -> Filled {
        let outcomes = self.outcomes(marks, points, policy);
        let mut patches: BTreeMap<usize, Patch> =
            self.escaped_cells.iter().map(|patch| (patch.span.start, patch.clone())).collect();
        for (cell, &Outcome { saved, .. }) in self.grades.iter().zip(&outcomes) {
            // The gradebook rejects a file with text such as "Not yet graded" in place of a grade.
            let may_contain_text = self.is_quiz && cell.existing_grade.is_none();
            if saved != cell.existing_grade || may_contain_text {
                patches.insert(cell.span.start, Patch { span: cell.span.clone(), text: cell.format_grade(saved) });
            }
        }

        let mut text = String::new();
        let mut copied_up_to = 0;
        for patch in patches.values() {
            text += &self.text[copied_up_to..patch.span.start];
            text += &patch.text;
            copied_up_to = patch.span.end;
        }
        Filled { text: text + &self.text[copied_up_to..], notices: self.notices(marks, &outcomes, policy) }
    }
}

/// Returns the points for an answer on which the lecturer has decided.
fn decided_points(awards_points: bool, mark: &Mark, full_points: Points) -> Points {
    if !awards_points {
        return Points::ZERO;
    }
    // Keep a partial score. An answer that could not be scored, such as an uploaded file, gets full points.
    let scored = full_points.earned_by(mark);
    if scored == Points::ZERO { full_points } else { scored }
}

/// Returns the better grade of two quiz attempts. An undecided attempt (`None`) beats zero, as it may yet earn points.
fn better_attempt(left: Option<Points>, right: Option<Points>) -> Option<Points> {
    match (left, right) {
        (None, Some(Points::ZERO)) | (Some(Points::ZERO), None) => None,
        _ => left.max(right),
    }
}

/// Fails if all links were made for different homework, which means that the lecturer has opened the wrong file.
pub fn check_links(marks: &[Mark]) -> Result<(), InputError> {
    let any_link_belongs = marks.iter().any(|mark| mark.link.is_some() && !mark.is_foreign);
    if !any_link_belongs && marks.iter().any(|mark| mark.is_foreign) {
        return Err(InputError::Rejected(words::NO_LINK_BELONGS.to_owned()));
    }
    Ok(())
}
