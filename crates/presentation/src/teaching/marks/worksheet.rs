//! A grading worksheet, as Moodle writes and reads it: the marks go into its column of grades, and no other byte changes.
//!
//! Moodle finds its columns by their headings, skips a grade that is empty or above the maximum, and takes every changed
//! feedback cell for new feedback. So the file is not written again, but patched. The responses of a quiz are patched in the
//! same way, for an import into the gradebook.

pub use super::points::Points;

use super::layout::{Layout, Maximum};
use super::lock::Lock;
use super::points::has_decimal_comma;
use super::resubmission::Resubmission;
use super::spans::{self, Record};
use super::submissions::Submissions;
use super::words;
use consensus_engine::InputError;
use consensus_engine::learning::class::{Flag, Mark, Role, Status, Table, claims};
use indexmap::IndexMap;
use std::collections::BTreeMap;
use std::ops::Range;

/// The file of a table with a column of grades.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Worksheet {
    text: String,
    /// For each row of the table, its grade.
    grades: Vec<GradeCell>,
    /// The first maximum that is no number.
    unread_maximum: Option<String>,
    is_quiz: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct GradeCell {
    /// The name of the student.
    name: String,
    /// The e-mail address by which the gradebook matches the rows of a quiz. It is empty in a worksheet.
    address: String,
    /// The place in the text.
    span: Range<usize>,
    given: Option<Points>,
    maximum: Option<Points>,
    /// Whether the row writes its numbers with a decimal comma.
    has_comma: bool,
    /// Whether the student has handed in anything: a link, a text or a file.
    has_submission: bool,
    /// Whether the student has submitted again since the grade was given.
    resubmission: Resubmission,
    is_locked: bool,
}

/// What the lecturer has decided.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Policy {
    /// The flags in spite of which an answer counts.
    pub accepted: Vec<Flag>,
    /// Whether marks replace existing grades that are not locked.
    pub regrade: bool,
    /// The places of undecided rows, each with whether it gets the points.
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

    /// Returns whether the lecturer has given or denied the points of a row.
    pub fn decision(&self, row: usize) -> Option<bool> {
        self.decisions.iter().find(|(own, _)| *own == row).map(|(_, gives)| *gives)
    }
}

/// What becomes of the grade of a row.
#[derive(Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Outcome {
    /// The grade that the file has.
    pub given: Option<Points>,
    /// The points that the answer earns, unless the lecturer has yet to decide.
    pub earned: Option<Points>,
    /// The grade of this row by itself.
    pub own: Option<Points>,
    /// The grade that is saved: the row's own, or in a quiz that of the student's best attempt.
    pub saved: Option<Points>,
    /// Whether the row is for the lecturer to decide, even if that has been done.
    pub is_open: bool,
    /// Whether the grade stays under every policy, because it is locked.
    pub is_protected: bool,
}

/// For some of the [`Worksheet::open_rows`], whether the lecturer gives the points.
pub type Decisions = BTreeMap<usize, bool>;

/// A worksheet with points.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Filled {
    pub text: String,
    /// What the lecturer should read before uploading it.
    pub notices: Vec<String>,
}

/// Why a file cannot be used as a worksheet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum WorksheetError {
    /// The file is not text in UTF-8.
    NotUtf8,
    /// The table has no column for grades.
    NoGrades,
    /// The row in this line of the file does not have one cell for each heading.
    RaggedRow(usize),
    /// The grade in this line of the file is not a number.
    BadGrade(usize),
    /// The assignment is graded on a scale, not in points.
    Scale,
    /// The cell under "Grade can be changed" in this line of the file is no known word for "yes" or "no".
    UnknownLock(usize),
}

impl From<WorksheetError> for InputError {
    fn from(error: WorksheetError) -> InputError {
        InputError::Refused(match error {
            WorksheetError::NotUtf8 => words::NOT_UTF_8.to_owned(),
            WorksheetError::NoGrades => words::NO_GRADES.to_owned(),
            WorksheetError::RaggedRow(line) => words::ragged(line),
            WorksheetError::BadGrade(line) => words::no_number(line),
            WorksheetError::Scale => words::SCALE.to_owned(),
            WorksheetError::UnknownLock(line) => words::unknown_lock(line),
        })
    }
}

impl Worksheet {
    /// Finds the grades in the `file` from which `table` was read. An error is one sentence.
    pub fn read(file: &[u8], table: &Table) -> Result<Worksheet, InputError> {
        Ok(Worksheet::parse(file, table)?)
    }

    /// Works like [`Worksheet::read`], for callers that need to tell the errors apart.
    pub fn parse(file: &[u8], table: &Table) -> Result<Worksheet, WorksheetError> {
        let text = str::from_utf8(file).ok().filter(|text| !text.contains('\0'));
        let text = text.ok_or(WorksheetError::NotUtf8)?;
        let records: Vec<Record> = spans::records(text, table.separator()).collect();
        // Titles can stand above the heading.
        let above = records.partition_point(|record| table.rows.first().is_none_or(|row| record.line < row.line));
        let record_at =
            |line: usize| records.binary_search_by_key(&line, |record| record.line).ok().map(|index| &records[index]);
        let cells = |record: &Record| (0..record.cells.len()).map(|index| record.cell(text, index)).collect::<Vec<_>>();
        let rows: Vec<Vec<&str>> = table.rows.iter().filter_map(|row| record_at(row.line)).map(cells).collect();
        let found =
            records[..above].iter().rev().find_map(|record| Some((record, Layout::find(&cells(record), &rows)?)));
        let (heading, layout) = found.ok_or(WorksheetError::NoGrades)?;
        let Layout { grade, changeable, times, .. } = layout;
        let is_quiz = layout.is_quiz();
        if !layout.is_complete && Role::ALL.iter().any(|role| table.taken(*role).contains(&grade)) {
            return Err(WorksheetError::NoGrades);
        }
        let mut grades = Vec::new();
        let mut unread_maximum = None;
        for (row, submission) in table.rows.iter().zip(Submissions::of(table).rows) {
            let record = record_at(row.line).filter(|record| record.cells.len() == heading.cells.len());
            let record = record.ok_or(WorksheetError::RaggedRow(row.line))?;
            let given = record.cell(text, grade);
            let maximum = match &layout.maximum {
                Maximum::Column(column) => record.cell(text, *column),
                Maximum::Quiz(maximum) => maximum,
                Maximum::Scale => return Err(WorksheetError::Scale),
                Maximum::Missing => "",
            };
            // A quiz says "Not yet graded" in the language of its site.
            if !is_quiz && !matches!(given, "" | "-") && Points::parse(given).is_none() {
                return Err(WorksheetError::BadGrade(row.line));
            }
            if !matches!(maximum, "" | "-") && Points::parse(maximum).is_none() {
                unread_maximum.get_or_insert_with(|| maximum.to_owned());
            }
            let is_address = |cell: &&str| cell.contains('@') && !cell.contains([' ', '/']);
            let address = (0..record.cells.len()).map(|at| record.cell(text, at)).find(is_address);
            let times = times.map(|times| [times.submitted, times.graded].map(|column| record.cell(text, column)));
            let lock = match changeable.map(|column| record.cell(text, column)) {
                None | Some("") => Lock::Unlocked,
                Some(can_be_changed) => Lock::read(can_be_changed).ok_or(WorksheetError::UnknownLock(row.line))?,
            };
            grades.push(GradeCell {
                name: row.name.clone(),
                address: if is_quiz { address.unwrap_or_default().to_lowercase() } else { String::new() },
                span: record.cells[grade].clone(),
                given: Points::parse(given),
                maximum: Points::parse(maximum),
                has_comma: has_decimal_comma(maximum),
                has_submission: submission.exists,
                resubmission: Resubmission::of(times, submission.states_resubmission),
                is_locked: lock == Lock::Locked,
            });
        }
        Ok(Worksheet { text: text.to_owned(), grades, unread_maximum, is_quiz })
    }

    /// Says how the saved file gets into Moodle.
    pub fn next_step(&self) -> &'static str {
        if self.is_quiz { words::IMPORT_QUIZ } else { words::UPLOAD_WORKSHEET }
    }

    /// Returns the highest grade that each row accepts, if the file names one.
    pub fn maximum(&self) -> Option<Points> {
        if self.unread_maximum.is_some() { None } else { self.grades.iter().filter_map(|cell| cell.maximum).min() }
    }

    /// Returns the points for a right answer: those that the lecturer has `chosen`, or else the maximum.
    pub fn points(&self, chosen: Option<Points>) -> Result<Points, InputError> {
        match (chosen, self.maximum()) {
            (Some(chosen), Some(maximum)) if chosen > maximum => Err(words::too_many_points(chosen, maximum)),
            (chosen, maximum) => chosen.or(maximum).ok_or_else(|| words::no_maximum(self.unread_maximum.as_deref())),
        }
        .map_err(InputError::Refused)
    }

    /// Returns the places of the rows whose mark leaves the decision to the lecturer, and which have no grade for it.
    pub fn open_rows(&self, marks: &[Mark]) -> Vec<usize> {
        let rows = 0..self.grades.len().min(marks.len());
        rows.filter(|row| self.outcome(*row, &marks[*row], Points::ZERO, &Policy::default()).is_open).collect()
    }

    /// Returns what becomes of the grade of each row. All attempts of a student at a quiz get that of the best one, because the
    /// gradebook keeps only one of them. An undecided attempt counts for more than one without points, but erases no grade.
    pub fn outcomes(&self, marks: &[Mark], points: Points, policy: &Policy) -> Vec<Outcome> {
        let rows = marks.iter().take(self.grades.len()).enumerate();
        let mut outcomes: Vec<Outcome> = rows.map(|(row, mark)| self.outcome(row, mark, points, policy)).collect();
        let mut best: IndexMap<&str, Option<Points>> = IndexMap::new();
        for (cell, outcome) in self.grades.iter().zip(&outcomes).filter(|(cell, _)| !cell.address.is_empty()) {
            let best = best.entry(&cell.address).or_insert(outcome.own);
            *best = std::cmp::max_by_key(*best, outcome.own, |grade| (grade.unwrap_or(Points::ZERO), grade.is_none()));
        }
        for (cell, outcome) in self.grades.iter().zip(&mut outcomes) {
            outcome.saved = best.get(cell.address.as_str()).copied().unwrap_or(outcome.own).or(outcome.given);
        }
        outcomes
    }

    /// Returns what becomes of a row by itself. A grade that is there stays, unless a resubmission earns more or the lecturer
    /// wants it replaced. A locked grade always stays, even if it is empty.
    fn outcome(&self, row: usize, mark: &Mark, points: Points, policy: &Policy) -> Outcome {
        let GradeCell { given, has_submission, resubmission, is_locked: is_protected, .. } = self.grades[row];
        let is_resubmitted = resubmission == Resubmission::Proven;
        let is_undecided = mark.is_undecided(&policy.accepted) || mark.status == Status::Missing && has_submission;
        let is_open = is_undecided && !is_protected && (given.is_none() || is_resubmitted || policy.regrade);
        let worth = points.earned_by(mark);
        let earned = match policy.decision(row).filter(|_| is_open) {
            Some(true) if worth == Points::ZERO => Some(points),
            Some(gives) => Some(if gives { worth } else { Points::ZERO }),
            None => (!is_undecided).then_some(worth),
        };
        let replaces = is_open || policy.regrade && has_submission || is_resubmitted && earned > given;
        let own = if is_protected {
            given
        } else if replaces {
            earned.or(given)
        } else {
            given.or(earned)
        };
        Outcome { given, earned, own, saved: own, is_open, is_protected }
    }

    /// Returns the file with the share of `points` that each of the `marks` earns. Refuses the marks that [`check_links`]
    /// refuses.
    pub fn fill(&self, marks: &[Mark], points: Points) -> Result<Filled, InputError> {
        self.fill_by(marks, points, &Policy::default())
    }

    /// Does the same as [`Worksheet::fill`] under a policy.
    pub fn fill_by(&self, marks: &[Mark], points: Points, policy: &Policy) -> Result<Filled, InputError> {
        check_links(marks).map(|()| self.filled(marks, points, policy))
    }

    /// Fills in marks that [`check_links`] has accepted, and the lecturer's `decisions`.
    pub fn fill_decided(&self, marks: &[Mark], points: Points, decisions: &Decisions) -> Filled {
        let decisions = decisions.iter().map(|(row, gives)| (*row, *gives)).collect();
        self.filled(marks, points, &Policy { decisions, ..Policy::default() })
    }

    fn filled(&self, marks: &[Mark], points: Points, policy: &Policy) -> Filled {
        let outcomes = self.outcomes(marks, points, policy);
        let (mut text, mut copied) = (String::new(), 0);
        for (cell, &Outcome { saved, .. }) in self.grades.iter().zip(&outcomes) {
            // The gradebook refuses a file with words in place of a grade.
            if saved != cell.given || self.is_quiz && cell.given.is_none() {
                text += &self.text[copied..cell.span.start];
                let number = saved.map(|saved| saved.to_string()).unwrap_or_default();
                text += &if cell.has_comma { format!("\"{}\"", number.replace('.', ",")) } else { number };
                copied = cell.span.end;
            }
        }
        Filled { text: text + &self.text[copied..], notices: self.notices(marks, &outcomes, policy) }
    }

    fn notices(&self, marks: &[Mark], outcomes: &[Outcome], policy: &Policy) -> Vec<String> {
        let mut notices = Vec::new();
        let mut about = |test: &dyn Fn(&Mark, &Outcome) -> bool, notice: &dyn Fn(&str) -> String| {
            let rows = (0..outcomes.len()).filter(|row| test(&marks[*row], &outcomes[*row]));
            notices
                .extend(words::names(&mut rows.map(|row| self.grades[row].name.as_str())).map(|names| notice(&names)));
        };
        let waits = |outcome: &Outcome| outcome.is_open && outcome.earned.is_none();
        let is_new = |outcome: &Outcome| !outcome.is_open && !outcome.is_protected && outcome.given.is_none();
        about(&|_, outcome| waits(outcome), &words::left_open);
        for flag in Flag::ALL.iter().filter(|flag| !policy.accepted.contains(flag)) {
            about(&|mark, outcome| waits(outcome) && mark.flags.contains(flag), &|names| words::flagged(*flag, names));
        }
        about(&|mark, outcome| is_new(outcome) && mark.status == Status::Missing, &words::nothing_handed_in);
        about(&|mark, outcome| is_new(outcome) && mark.is_foreign, &words::foreign_links);
        about(&|_, outcome| outcome.is_protected, &words::grades_protected);
        about(
            &|_, outcome| !outcome.is_protected && outcome.earned.is_some() && outcome.earned != outcome.own,
            &words::grades_kept,
        );
        about(&|_, outcome| outcome.given.is_some() && outcome.given != outcome.saved, &words::grades_replaced);
        let mut unsure = self.grades.iter().zip(outcomes).filter_map(|(cell, outcome)| {
            let is_unknown = cell.resubmission == Resubmission::Unknown && !self.is_quiz && !outcome.is_protected;
            (is_unknown && outcome.earned > outcome.own).then_some(cell.name.as_str())
        });
        notices.extend(words::names(&mut unsure).map(|names| words::order_unknown(&names)));
        notices.extend(words::names(&mut self.with_equal_links(marks)).map(|names| words::equal_links(&names)));
        notices.extend(self.is_quiz.then(|| words::IMPORT_QUIZ.to_owned()));
        notices
    }

    /// Returns the students who earn points with the same link. It has no ID, so it does not show who made it. All right claims are equal.
    fn with_equal_links(&self, marks: &[Mark]) -> impl Iterator<Item = &str> {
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

/// Refuses marks whose links were all made for other homework: the lecturer has taken the wrong file.
pub fn check_links(marks: &[Mark]) -> Result<(), InputError> {
    let one_belongs = marks.iter().any(|mark| mark.link.is_some() && !mark.is_foreign);
    if !one_belongs && marks.iter().any(|mark| mark.is_foreign) {
        return Err(InputError::Refused(words::NO_LINK_BELONGS.to_owned()));
    }
    Ok(())
}
