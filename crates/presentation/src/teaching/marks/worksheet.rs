//! Writes points into a *grading worksheet*, the CSV file that the learning platform Moodle exports and imports for
//! offline grading. A *mark* is the result of checking the link that a student submitted, and a *grade* is the number
//! of points in the file.
//!
//! Moodle identifies columns by their headings, skips grades that are empty or above the maximum, and treats any
//! changed feedback cell as new feedback. This module therefore replaces only the grade cells and preserves every other
//! byte. A quiz export is patched in the same way, for import into the gradebook.

pub use super::points::Points;

use super::csv_spans::{self, Record};
use super::layout::{Layout, Maximum};
use super::lock::Lock;
use super::points::has_decimal_comma;
use super::resubmission::Resubmission;
use super::submissions::Submissions;
use super::words;
use consensus_engine::InputError;
use consensus_engine::learning::class::{Flag, Mark, Role, Status, Table, claims};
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
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct GradeCell {
    /// The name of the student.
    name: String,
    /// The e-mail address by which the gradebook matches the rows of a quiz. It is empty in a worksheet.
    email: String,
    /// The byte range of the cell in the file.
    span: Range<usize>,
    /// The grade that is already in the file.
    given: Option<Points>,
    maximum: Option<Points>,
    /// Whether the row writes its numbers with a decimal comma.
    uses_decimal_comma: bool,
    /// Whether the student has handed in anything: a link, a text or a file.
    has_submission: bool,
    /// Whether the student has submitted again since the grade was given.
    resubmission: Resubmission,
    is_locked: bool,
}

/// The lecturer's choices for converting marks into grades.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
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
            policy.accepted.push(*flag.ok_or_else(|| InputError::Refused(words::bad_flag(name)))?);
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
#[non_exhaustive]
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

/// Maps indexes from [`Worksheet::open_rows`] to whether the lecturer awards the points.
pub type Decisions = BTreeMap<usize, bool>;

/// A worksheet with the grades filled in.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Filled {
    pub text: String,
    /// What the lecturer should read before uploading it.
    pub notices: Vec<String>,
}

/// Why a file cannot be used as a worksheet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
#[non_exhaustive]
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
        InputError::Refused(error.to_string())
    }
}

impl Worksheet {
    /// Locates the grades in the `file` from which `table` was parsed.
    pub fn read(file: &[u8], table: &Table) -> Result<Worksheet, InputError> {
        Ok(Worksheet::parse(file, table)?)
    }

    /// Works like [`Worksheet::read`], for callers that need to tell the errors apart.
    pub fn parse(file: &[u8], table: &Table) -> Result<Worksheet, WorksheetError> {
        let text = str::from_utf8(file).ok().filter(|text| !text.contains('\0'));
        let text = text.ok_or(WorksheetError::NotUtf8)?;
        let records: Vec<Record> = csv_spans::records(text, table.separator()).collect();
        let (heading, layout) = find_heading_row(text, &records, table).ok_or(WorksheetError::NoGrades)?;
        let Layout { grade, changeable, times, .. } = layout;
        let is_quiz = layout.is_quiz();
        // Never overwrite a column of names, IDs or answers that was mistaken for the grades.
        if !layout.is_complete && Role::ALL.iter().any(|role| table.taken(*role).contains(&grade)) {
            return Err(WorksheetError::NoGrades);
        }
        let mut grades = Vec::new();
        let mut unparsed_maximum = None;
        for (row, submission) in table.rows.iter().zip(Submissions::of(table).rows) {
            let record = record_at_line(&records, row.line).filter(|record| record.cells.len() == heading.cells.len());
            let record = record.ok_or(WorksheetError::RaggedRow(row.line))?;
            let given = record.cell(text, grade);
            let maximum = match &layout.maximum {
                Maximum::Column(column) => record.cell(text, *column),
                Maximum::Quiz(maximum) => maximum,
                Maximum::Scale => return Err(WorksheetError::Scale),
                Maximum::Missing => "",
            };
            // In a quiz, text is allowed: the cell can say "Not yet graded" in the site's language.
            if !is_quiz && !matches!(given, "" | "-") && Points::parse(given).is_none() {
                return Err(WorksheetError::BadGrade(row.line));
            }
            if !matches!(maximum, "" | "-") && Points::parse(maximum).is_none() {
                unparsed_maximum.get_or_insert_with(|| maximum.to_owned());
            }
            let is_email = |cell: &&str| cell.contains('@') && !cell.contains([' ', '/']);
            let email = (0..record.cells.len()).map(|column| record.cell(text, column)).find(is_email);
            let times = times.map(|times| [times.submitted, times.graded].map(|column| record.cell(text, column)));
            let lock = match changeable.map(|column| record.cell(text, column)) {
                None | Some("") => Lock::Unlocked,
                Some(can_be_changed) => Lock::read(can_be_changed).ok_or(WorksheetError::UnknownLock(row.line))?,
            };
            grades.push(GradeCell {
                name: row.name.clone(),
                email: if is_quiz { email.unwrap_or_default().to_lowercase() } else { String::new() },
                span: record.cells[grade].clone(),
                given: Points::parse(given),
                maximum: Points::parse(maximum),
                uses_decimal_comma: has_decimal_comma(maximum),
                has_submission: submission.exists,
                resubmission: Resubmission::of(times, submission.states_resubmission),
                is_locked: lock == Lock::Locked,
            });
        }
        Ok(Worksheet { text: text.to_owned(), grades, unparsed_maximum, is_quiz })
    }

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
            return Err(InputError::Refused(words::too_many_points(chosen, maximum)));
        }
        chosen.or(maximum).ok_or_else(|| InputError::Refused(words::no_maximum(self.unparsed_maximum.as_deref())))
    }

    /// Returns the indexes of the rows that need the lecturer's decision under the default policy.
    pub fn open_rows(&self, marks: &[Mark]) -> Vec<usize> {
        let rows = 0..self.grades.len().min(marks.len());
        rows.filter(|row| self.outcome(*row, &marks[*row], Points::ZERO, &Policy::default()).is_open).collect()
    }

    /// Computes the new grade of each row.
    ///
    /// All quiz attempts of a student get the grade of the best one, because the gradebook keeps only one of them. An
    /// undecided attempt ranks just above zero points, but never erases an existing grade.
    pub fn outcomes(&self, marks: &[Mark], points: Points, policy: &Policy) -> Vec<Outcome> {
        let rows = marks.iter().take(self.grades.len()).enumerate();
        let mut outcomes: Vec<Outcome> = rows.map(|(row, mark)| self.outcome(row, mark, points, policy)).collect();
        let mut best: IndexMap<&str, Option<Points>> = IndexMap::new();
        for (cell, outcome) in self.grades.iter().zip(&outcomes).filter(|(cell, _)| !cell.email.is_empty()) {
            let best = best.entry(&cell.email).or_insert(outcome.own);
            *best = std::cmp::max_by_key(*best, outcome.own, |grade| (grade.unwrap_or(Points::ZERO), grade.is_none()));
        }
        for (cell, outcome) in self.grades.iter().zip(&mut outcomes) {
            outcome.saved = best.get(cell.email.as_str()).copied().unwrap_or(outcome.own).or(outcome.given);
        }
        outcomes
    }

    /// Computes the new grade of one row. An existing grade is kept, unless a resubmission earns more or the lecturer
    /// wants it replaced. A locked grade is always kept, even if it is empty.
    fn outcome(&self, row: usize, mark: &Mark, points: Points, policy: &Policy) -> Outcome {
        let GradeCell { given, has_submission, resubmission, is_locked: is_protected, .. } = self.grades[row];
        let is_resubmitted = resubmission == Resubmission::Confirmed;
        let lacks_link = mark.status == Status::Missing && has_submission;
        let is_undecided = mark.is_undecided(&policy.accepted) || lacks_link;
        let is_open = is_undecided && !is_protected && (given.is_none() || is_resubmitted || policy.regrade);
        let marked_points = points.earned_by(mark);
        let decision = if is_open { policy.decision(row) } else { None };
        let earned = match decision {
            Some(true) if marked_points == Points::ZERO => Some(points),
            Some(false) => Some(Points::ZERO),
            None if is_undecided => None,
            Some(true) | None => Some(marked_points),
        };
        let replaces = is_open || (policy.regrade && has_submission) || (is_resubmitted && earned > given);
        let own = if is_protected {
            given
        } else if replaces {
            earned.or(given)
        } else {
            given.or(earned)
        };
        Outcome { given, earned, own, saved: own, is_open, is_protected }
    }

    /// Fills in the share of `points` that each mark earns. Fails if [`check_links`] rejects the marks.
    pub fn fill(&self, marks: &[Mark], points: Points) -> Result<Filled, InputError> {
        self.fill_by(marks, points, &Policy::default())
    }

    /// Works like [`Worksheet::fill`], but applies `policy`.
    pub fn fill_by(&self, marks: &[Mark], points: Points, policy: &Policy) -> Result<Filled, InputError> {
        check_links(marks)?;
        Ok(self.patch_grades(marks, points, policy))
    }

    /// Fills in the grades, applying the lecturer's `decisions`. The caller must run [`check_links`] first.
    pub fn fill_decided(&self, marks: &[Mark], points: Points, decisions: &Decisions) -> Filled {
        let decisions = decisions.iter().map(|(row, awards_points)| (*row, *awards_points)).collect();
        self.patch_grades(marks, points, &Policy { decisions, ..Policy::default() })
    }

    fn patch_grades(&self, marks: &[Mark], points: Points, policy: &Policy) -> Filled {
        let outcomes = self.outcomes(marks, points, policy);
        let mut text = String::new();
        let mut copied_up_to = 0;
        for (cell, &Outcome { saved, .. }) in self.grades.iter().zip(&outcomes) {
            // The gradebook rejects a file with text such as "Not yet graded" in place of a grade.
            let may_contain_text = self.is_quiz && cell.given.is_none();
            if saved != cell.given || may_contain_text {
                text += &self.text[copied_up_to..cell.span.start];
                let number = saved.map(|saved| saved.to_string()).unwrap_or_default();
                text += &if cell.uses_decimal_comma { format!("\"{}\"", number.replace('.', ",")) } else { number };
                copied_up_to = cell.span.end;
            }
        }
        Filled { text: text + &self.text[copied_up_to..], notices: self.notices(marks, &outcomes, policy) }
    }

    fn notices(&self, marks: &[Mark], outcomes: &[Outcome], policy: &Policy) -> Vec<String> {
        let mut notices = Vec::new();
        // Adds a message that lists the students whose rows satisfy `predicate`, if there are any.
        let mut add_notice = |predicate: &dyn Fn(&Mark, &Outcome) -> bool, message: &dyn Fn(&str) -> String| {
            let rows = (0..outcomes.len()).filter(|row| predicate(&marks[*row], &outcomes[*row]));
            let mut students = rows.map(|row| self.grades[row].name.as_str());
            if let Some(names) = words::names(&mut students) {
                notices.push(message(&names));
            }
        };
        let awaits_decision = |outcome: &Outcome| outcome.is_open && outcome.earned.is_none();
        let is_newly_graded = |outcome: &Outcome| !outcome.is_open && !outcome.is_protected && outcome.given.is_none();
        add_notice(&|_, outcome| awaits_decision(outcome), &words::undecided_grades);
        for flag in Flag::ALL.iter().filter(|flag| !policy.accepted.contains(flag)) {
            add_notice(&|mark, outcome| awaits_decision(outcome) && mark.flags.contains(flag), &|names| {
                words::flagged(*flag, names)
            });
        }
        add_notice(
            &|mark, outcome| is_newly_graded(outcome) && mark.status == Status::Missing,
            &words::nothing_handed_in,
        );
        add_notice(&|mark, outcome| is_newly_graded(outcome) && mark.is_foreign, &words::foreign_links);
        add_notice(&|_, outcome| outcome.is_protected, &words::grades_locked);
        add_notice(
            &|_, outcome| !outcome.is_protected && outcome.earned.is_some() && outcome.earned != outcome.own,
            &words::grades_kept,
        );
        add_notice(&|_, outcome| outcome.given.is_some() && outcome.given != outcome.saved, &words::grades_replaced);
        let mut possibly_resubmitted = self.grades.iter().zip(outcomes).filter_map(|(cell, outcome)| {
            let is_unknown = cell.resubmission == Resubmission::Unknown && !self.is_quiz && !outcome.is_protected;
            (is_unknown && outcome.earned > outcome.own).then_some(cell.name.as_str())
        });
        notices.extend(words::names(&mut possibly_resubmitted).map(|names| words::resubmission_unknown(&names)));
        notices
            .extend(words::names(&mut self.students_sharing_a_link(marks)).map(|names| words::identical_links(&names)));
        if self.is_quiz {
            notices.push(words::IMPORT_QUIZ.to_owned());
        }
        notices
    }

    /// Returns the students who passed with identical links that carry no ID, so the author is unknown. Ignores claims
    /// that the challenge is impossible, because all correct claims are identical.
    fn students_sharing_a_link(&self, marks: &[Mark]) -> impl Iterator<Item = &str> {
        let mut by_link: IndexMap<&str, Vec<&str>> = IndexMap::new();
        for (cell, mark) in self.grades.iter().zip(marks) {
            if let (Status::Met, None, Some(link)) = (mark.status, &mark.student, &mark.link)
                && !claims(link)
            {
                by_link.entry(link).or_default().push(&cell.name);
            }
        }
        let names: Vec<&str> = by_link.into_values().filter(|names| names.len() > 1).flatten().collect();
        names.into_iter()
    }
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

/// Fails if all links were made for different homework, which means that the lecturer has opened the wrong file.
pub fn check_links(marks: &[Mark]) -> Result<(), InputError> {
    let any_link_belongs = marks.iter().any(|mark| mark.link.is_some() && !mark.is_foreign);
    if !any_link_belongs && marks.iter().any(|mark| mark.is_foreign) {
        return Err(InputError::Refused(words::NO_LINK_BELONGS.to_owned()));
    }
    Ok(())
}
