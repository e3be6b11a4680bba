//! Reads the status and the time of each submission from a table exported by a learning platform such as Moodle. Uses
//! them to flag drafts, late answers, extensions, and submissions that lack the link which encodes the student's work.

use super::layout::Layout;
use super::status::{self, RowStatus, State, cell, contains_keyword};
use super::time::{self, Notation, Readings, Time};
use super::{SAMPLE_LINKS, challenge_title, words};
use crate::class::{Flag, Mark, Role, Row, Status, Table, named_challenge};
use crate::homework::Sheet;
use consensus_simulation::input::InputError;

// The keywords in these lists are separated by `|`.

/// Substrings of the heading of the submission times.
const SUBMISSION_TIME_KEYWORDS: &str =
    "submi|complet|finish|timestamp|accessed|abgabe|beendet|zeitstempel|remis|termin|entrega|finaliz";
/// Substrings of the headings of the dates that a lecturer sets.
const DUE_DATE_KEYWORDS: &str = "due|deadline|cut-off|extension|allow submissions";
/// Substrings of the headings of other times.
const OTHER_TIME_KEYWORDS: &str = "grade|start|birth|bewert|begonnen|geburt|note|commenc|calific|comenz|iniz";

/// The status and the time of each submission in a table.
#[derive(Clone, PartialEq, Eq)]
pub struct Submissions {
    pub(super) rows: Vec<Submission>,
    /// The heading of the column with the times of submission.
    time_column: Option<String>,
    pub(super) notation: Notation,
    /// Whether the links answer more than one task.
    pub have_several_tasks: bool,
}

#[derive(Clone, PartialEq, Eq)]
pub(super) struct Submission {
    /// Whether the student has handed in anything: a link, a text or a file.
    pub exists: bool,
    pub status: RowStatus,
    has_text: bool,
    /// The text that shows that the student has more time than others.
    extension: Option<String>,
    /// The submission time as written in the table.
    time: String,
    /// The possible interpretations of `time`.
    readings: Readings,
}

impl Submissions {
    /// Reads the statuses and the times of a table.
    pub fn of(table: &Table) -> Submissions {
        let layout = Layout::of_table(table);
        let time_columns: Vec<usize> = (0..table.columns.len()).filter(|column| has_times(table, *column)).collect();
        let times = table.rows.iter().flat_map(|row| time_columns.iter().map(move |column| cell(row, Some(*column))));
        let notation = Notation::of(times);
        let time_column = submission_time_column(table, layout.as_ref(), &time_columns);
        let due_dates: Vec<DueDates> = time_columns
            .iter()
            .filter(|column| Some(**column) != time_column && has_due_dates(table, layout.as_ref(), **column))
            .map(|column| DueDates::of(table, *column, notation))
            .collect();
        // In a plain list, the name and the link share a cell, so text alone does not indicate a submission.
        let answer_includes_name =
            table.taken(Role::Answer).iter().any(|column| table.taken(Role::Name).contains(column));

        let mut rows = Vec::new();
        for (row, status) in table.rows.iter().zip(status::read(table, layout.as_ref())) {
            let time = cell(row, time_column);
            let has_text = row.has_submission() && (!answer_includes_name || row.links().next().is_some());
            // An uploaded file leaves no text in the table.
            let is_submitted = match status.state {
                Some(State::Submitted) => true,
                Some(State::NotStarted) => false,
                _ => time::looks_like_time(time),
            };
            let later_due_date = || due_dates.iter().find_map(|dates| dates.later_date(table, row));
            rows.push(Submission {
                exists: has_text || is_submitted,
                has_text,
                extension: status.extension().map(str::to_owned).or_else(later_due_date),
                status,
                time: time.to_owned(),
                readings: notation.read(time),
            });
        }
        let time_column = time_column.map(|column| table.columns[column].clone());
        Submissions { rows, time_column, notation, have_several_tasks: has_several_tasks(table) }
    }

    /// Returns whether a deadline can be checked.
    pub fn have_times(&self) -> bool {
        self.time_column.is_some()
    }

    /// Parses a deadline for these submissions. A date without a time means the end of that day.
    pub fn deadline(&self, text: &str) -> Result<Time, InputError> {
        if !self.have_times() {
            return Err(InputError::Rejected(words::NO_TIMES.to_owned()));
        }
        let zone = time::zone(text);
        let has_other_zone = |row: &Submission| row.has_readable_time() && time::zone(&row.time) != zone;
        if !zone.is_empty() && self.rows.iter().any(has_other_zone) {
            return Err(InputError::Rejected(words::other_zone(&zone)));
        }
        let unambiguous = match Notation::TYPED.read(text) {
            [Some(first), Some(second)] if first != second => None,
            [first, second] => first.or(second),
        };
        unambiguous.map(|span| span.latest).ok_or_else(|| InputError::Rejected(words::bad_deadline(text)))
    }

    /// Flags the marks whose points the lecturer must decide. A `deadline` overrides the platform's own.
    pub fn flag(&self, marks: &mut [Mark], deadline: Option<Time>) {
        for (submission, mark) in self.rows.iter().zip(marks) {
            if submission.exists || mark.status != Status::Missing {
                submission.flag_answer(mark, deadline);
            } else if self.have_times() && !submission.has_readable_time() {
                // A platform's export also lists students who submitted nothing. Their rows have no time.
                mark.grade = Err(words::NO_SUBMISSION.to_owned());
            }
            if submission.status.state == Some(State::Unclear) {
                mark.flag(Flag::UnknownStatus, words::unknown_status(submission.status.state_text()));
            }
            if let Some(evidence) = submission.further_chance()
                && !has_full_marks(mark)
            {
                mark.flag(Flag::Extension, words::may_still_submit(evidence));
            }
        }
    }

    /// Returns the notices to print on the command line about deadlines, unmatched IDs and mixed tasks.
    pub fn notices(&self, marks: &[Mark], deadline: Option<Time>) -> Vec<String> {
        let mut notices = Vec::new();
        if let Some(column) = &self.time_column {
            notices.push(words::time_column_notice(column, deadline.is_some()));
        }
        if let Some(deadline) = deadline {
            notices.extend(self.unclear_times(deadline));
        }
        notices.extend(words::ids_lacking(marks));
        if self.have_several_tasks {
            notices.push(words::SEVERAL_TASKS.to_owned());
        }
        notices
    }

    /// Returns a notice if the times of some submissions cannot be compared with the deadline.
    fn unclear_times(&self, deadline: Time) -> Option<String> {
        let unclear: Vec<&Submission> =
            self.rows.iter().filter(|row| row.exists && row.is_after(deadline).is_none()).collect();
        Some(words::unclear_times(unclear.len(), &unclear.first()?.time))
    }
}

fn has_full_marks(mark: &Mark) -> bool {
    match mark.score.or(mark.other_score) {
        Some(score) => score.right == score.of,
        None => matches!(mark.status, Status::Met | Status::OtherId),
    }
}

/// A column with each student's due date, or a similar date. Moodle adds such columns if an assignment has overrides.
struct DueDates<'a> {
    column: usize,
    /// The cell with the earliest date. A cell without a date counts as earlier than all others.
    earliest: &'a str,
}

impl<'a> DueDates<'a> {
    fn of(table: &'a Table, column: usize, notation: Notation) -> DueDates<'a> {
        let cells = table.rows.iter().map(|row| cell(row, Some(column)));
        let start = |text: &&str| notation.read(text).into_iter().flatten().map(|span| span.earliest).min();
        let dates: Option<Vec<(Time, &str)>> = cells.clone().map(|text| Some((start(&text)?, text))).collect();
        let first = cells.clone().next().unwrap_or_default();
        let earliest = match dates {
            Some(dates) => dates.into_iter().min().map_or("", |(_, text)| text),
            // Dates that cannot be read show no extension only if they are all equal.
            None if cells.clone().all(|text| text == first) => first,
            None => "",
        };
        DueDates { column, earliest }
    }

    /// Returns the heading and the row's date, if that is not the earliest one.
    fn later_date(&self, table: &Table, row: &Row) -> Option<String> {
        let date = cell(row, Some(self.column));
        let is_later = date != self.earliest && time::looks_like_time(date);
        is_later.then(|| format!("{}: {date}", table.columns[self.column]))
    }
}

/// Returns whether a column of times has dates that the lecturer has set. In a worksheet, these precede the grade.
fn has_due_dates(table: &Table, layout: Option<&Layout>, column: usize) -> bool {
    let heading = &table.columns[column];
    let precedes_grade = layout.is_some_and(|layout| layout.is_complete && column < layout.grade);
    contains_keyword(heading, DUE_DATE_KEYWORDS) || (precedes_grade && !contains_keyword(heading, OTHER_TIME_KEYWORDS))
}

/// Returns whether the links of a table name different tasks. A link to a challenge can have its id, its title, or
/// both.
fn has_several_tasks(table: &Table) -> bool {
    let mut ids = Vec::new();
    let mut titles = Vec::new();
    let mut sets = Vec::new();
    for link in table.rows.iter().flat_map(Row::links).filter(|link| link.intact).take(SAMPLE_LINKS) {
        ids.extend(named_challenge(link));
        titles.extend(challenge_title(link));
        sets.extend(Sheet::from_link(link).and_then(Result::ok).map(|sheet| sheet.set.id.clone()));
    }
    let has_both_kinds = !sets.is_empty() && ids.len() + titles.len() > 0;
    has_both_kinds || [ids, titles, sets].iter().any(|names| names.iter().any(|name| *name != names[0]))
}

impl Submission {
    fn has_readable_time(&self) -> bool {
        self.readings.iter().any(Option::is_some)
    }

    /// Flags an answer that has no link, is a draft, or is late.
    fn flag_answer(&self, mark: &mut Mark, deadline: Option<Time>) {
        if mark.status == Status::Missing {
            mark.flags.push(Flag::NoLink);
            // If a link was found in another column, a note already says so.
            if mark.notes.is_empty() {
                mark.notes.push(if self.has_text { words::ONLY_TEXT } else { words::ONLY_A_FILE }.to_owned());
            }
        }
        if matches!(self.status.state, Some(State::Draft | State::Reopened)) {
            mark.flag(Flag::Draft, words::not_submitted(self.status.state_text()));
        }
        if let Some(note) = self.late_note(deadline) {
            mark.flag(Flag::Late, note);
        }
    }

    /// Returns the text that shows that the student has been given more time or another attempt.
    fn further_chance(&self) -> Option<&str> {
        if self.status.state == Some(State::Reopened) {
            return Some(self.status.state_text());
        }
        self.extension.as_deref()
    }

    fn late_note(&self, deadline: Option<Time>) -> Option<String> {
        let Some(deadline) = deadline else { return self.status.lateness().map(words::late_by_status) };
        match self.is_after(deadline) {
            Some(false) => None,
            Some(true) => Some(words::after_deadline(&self.time)),
            None => Some(words::unclear_time(&self.time)),
        }
    }

    /// Returns whether the submission is late, or `None` if its time is unreadable or could be on either side of the
    /// deadline.
    fn is_after(&self, deadline: Time) -> Option<bool> {
        let bounds = self.readings.into_iter().flatten().flat_map(|span| [span.earliest, span.latest]);
        let mut verdicts = bounds.map(|time| time > deadline);
        let first = verdicts.next()?;
        verdicts.all(|verdict| verdict == first).then_some(first)
    }
}

/// Returns whether most of the filled cells in a column are times.
fn has_times(table: &Table, column: usize) -> bool {
    let cells = table.rows.iter().map(|row| cell(row, Some(column))).filter(|text| text.len() > 1);
    cells.clone().filter(|text| time::looks_like_time(text)).count() * 2 > cells.count()
}

/// Returns the index in [`Table::columns`] of the submission times.
fn submission_time_column(table: &Table, layout: Option<&Layout>, time_columns: &[usize]) -> Option<usize> {
    if let Some(times) = layout.and_then(|layout| layout.times) {
        return Some(times.submitted);
    }
    let has_keyword = |column: usize, keywords| contains_keyword(&table.columns[column], keywords);
    let mut columns = time_columns.to_vec();
    columns.retain(|column| !has_keyword(*column, OTHER_TIME_KEYWORDS) && !has_keyword(*column, DUE_DATE_KEYWORDS));

    if let Some(column) = columns.iter().find(|column| has_keyword(**column, SUBMISSION_TIME_KEYWORDS)) {
        return Some(*column);
    }
    // Without a known heading, use the first column of times. In a quiz, use the second: the first is the start time.
    if layout.is_some_and(Layout::is_quiz) && columns.len() > 1 {
        return Some(columns[1]);
    }
    columns.first().copied()
}
