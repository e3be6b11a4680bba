//! Reads the status and the time of each submission from a table exported by a learning platform such as Moodle. Uses
//! them to flag drafts, late answers, and submissions that lack the link which encodes the student's work.
//!
//! A Moodle *status* is a *state* followed by optional notes, as in "Submitted for grading - 4 secs late - Graded".

use super::layout::Layout;
use super::time::{self, Readings, Time};
use super::{SAMPLE_LINKS, challenge_title, resubmission, words};
use crate::teaching::homework::Sheet;
use consensus_engine::InputError;
use consensus_engine::learning::class::{Flag, Mark, Role, Row, Status, Table, named_challenge};
use std::collections::BTreeSet;

// The keywords in these lists are separated by `|`.

/// The headings of the column with the status, in Moodle's usual languages.
const STATUS_HEADINGS: &str =
    "status|state|submission status|statut|état|estado|stato|stav|tila|статус|ステータス|状态|狀態|상태";
/// Substrings of the status of an assignment or a quiz that was not submitted.
const DRAFT_KEYWORDS: &str = "draft|in progress|never submitted|not submitted|overdue|reopened|entwurf|in bearbeitung|\
    brouillon|en cours|borrador|en curso|bozza|rascunho|kladwerk|черновик|草稿|下書き";
/// Substrings of the heading of the submission times.
const SUBMISSION_TIME_KEYWORDS: &str =
    "submi|complet|finish|timestamp|accessed|abgabe|beendet|zeitstempel|remis|termin|entrega|finaliz";
/// Substrings of the headings of other times, such as the due date.
const OTHER_TIME_KEYWORDS: &str =
    "grade|start|due|deadline|birth|bewert|begonnen|geburt|note|commenc|calific|comenz|iniz";

/// Moodle has four submission states: new, draft, submitted and reopened.
const MAX_STATES: usize = 4;

const LAST_MINUTE_OF_DAY: u32 = 24 * 60 - 1;

/// The status and the time of each submission in a table.
#[derive(Clone, PartialEq, Eq)]
pub struct Submissions {
    pub(super) rows: Vec<Submission>,
    /// The heading of the column with the times of submission.
    time_column: Option<String>,
    /// Whether the links answer more than one task.
    pub have_several_tasks: bool,
}

#[derive(Clone, PartialEq, Eq)]
pub(super) struct Submission {
    /// Whether the student has handed in anything: a link, a text or a file.
    pub exists: bool,
    /// Whether the status says that the student has submitted again after being graded.
    pub states_resubmission: bool,
    has_text: bool,
    /// The state, if the submission is a draft.
    draft: Option<String>,
    /// The part of the status that says how late the answer is.
    late: Option<String>,
    /// The submission time as written in the table.
    time: String,
    /// The possible interpretations of `time`.
    readings: Readings,
}

impl Submissions {
    /// Reads the statuses and the times of a table.
    pub fn of(table: &Table) -> Submissions {
        let layout = Layout::of_table(table);
        let worksheet = layout.as_ref().filter(|layout| layout.is_complete);
        let named_status = status_by_heading(table);
        let status_column = named_status.or_else(|| status_by_shape(table, worksheet?));
        let time_column = time_column(table, layout.as_ref());
        let is_draft =
            |state: &str| contains_keyword(state, DRAFT_KEYWORDS) || (worksheet.is_some() && has_draft_shape(state));
        // An uploaded file leaves no text in the table, but its row has the same state as the rows with a link.
        let submitted_states = states_of_rows_with_links(table, status_column);
        // In a plain list, the name and the link share a cell, so text alone does not indicate a submission.
        let answer_includes_name =
            table.taken(Role::Answer).iter().any(|column| table.taken(Role::Name).contains(column));

        let mut rows = Vec::new();
        for (row, readings) in table.rows.iter().zip(parse_times(table, time_column)) {
            let status = cell(row, status_column);
            let state = state_of(row, status_column);
            let has_text = row.has_submission() && (!answer_includes_name || row.links().next().is_some());
            let has_time = time::looks_like_time(cell(row, time_column));
            let draft = state.filter(|state| is_draft(state));
            // Without a recognised status heading, only a time indicates a submission.
            let is_submitted = if named_status.is_none() {
                has_time
            } else if let Some(state) = state {
                let is_saved_draft = draft.is_some() && has_time;
                submitted_states.contains(&Some(state)) || state.starts_with("Submitted") || is_saved_draft
            } else {
                false
            };

            rows.push(Submission {
                exists: has_text || is_submitted,
                states_resubmission: resubmission::is_stated_in(status),
                has_text,
                draft: draft.map(str::to_owned),
                late: lateness(status).map(str::to_owned),
                time: cell(row, time_column).to_owned(),
                readings,
            });
        }
        let time_column = time_column.map(|column| table.columns[column].clone());
        Submissions { rows, time_column, have_several_tasks: has_several_tasks(table) }
    }

    /// Returns whether a deadline can be checked.
    pub fn have_times(&self) -> bool {
        self.time_column.is_some()
    }

    /// Parses a deadline for these submissions. A date without a time means the end of that day.
    pub fn deadline(&self, text: &str) -> Result<Time, InputError> {
        if !self.have_times() {
            return Err(InputError::Refused(words::NO_TIMES.to_owned()));
        }
        let zone = time::zone(text);
        let has_other_zone = |row: &Submission| row.has_readable_time() && time::zone(&row.time) != zone;
        if !zone.is_empty() && self.rows.iter().any(has_other_zone) {
            return Err(InputError::Refused(words::other_zone(&zone)));
        }
        let unambiguous = match time::read(text, LAST_MINUTE_OF_DAY) {
            [Some(first), Some(second)] if first != second => None,
            [first, second] => first.or(second),
        };
        unambiguous.ok_or_else(|| InputError::Refused(words::bad_deadline(text)))
    }

    /// Flags drafts, late answers, and submissions without a link. A `deadline` overrides the platform's own.
    pub fn flag(&self, marks: &mut [Mark], deadline: Option<Time>) {
        for (submission, mark) in self.rows.iter().zip(marks) {
            if mark.status == Status::Missing {
                if !submission.exists {
                    // A platform's export also lists students who submitted nothing. Their rows have no time.
                    if self.have_times() && !submission.has_readable_time() {
                        mark.grade = Err(words::NO_SUBMISSION.to_owned());
                    }
                    continue;
                }
                mark.flags.push(Flag::NoLink);
                // If a link was found in another column, a note already says so.
                if mark.notes.is_empty() {
                    mark.notes.push(if submission.has_text { words::ONLY_TEXT } else { words::ONLY_A_FILE }.to_owned());
                }
            }
            if let Some(status) = &submission.draft {
                mark.flag(Flag::Draft, words::not_submitted(status));
            }
            if let Some(note) = submission.late_note(deadline) {
                mark.flag(Flag::Late, note);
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
        notices.extend(words::internal::ids_lacking(marks));
        if self.have_several_tasks {
            notices.push(words::internal::SEVERAL_TASKS.to_owned());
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

/// Parses the time in each row. If only one order of day and month fits all rows, as with 13/4/2026, drops the other.
fn parse_times(table: &Table, column: Option<usize>) -> Vec<Readings> {
    let mut times: Vec<Readings> = table.rows.iter().map(|row| time::read(cell(row, column), 0)).collect();
    let needs_day_first = times.iter().any(|readings| matches!(readings, [Some(_), None]));
    let needs_month_first = times.iter().any(|readings| matches!(readings, [None, Some(_)]));
    for [day_first, month_first] in &mut times {
        match (needs_day_first, needs_month_first) {
            (true, false) => *month_first = None,
            (false, true) => *day_first = None,
            _ => {}
        }
    }
    times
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
        sets.extend(Sheet::try_from_link(link).and_then(Result::ok).map(|sheet| sheet.set.id.clone()));
    }
    let has_both_kinds = !sets.is_empty() && ids.len() + titles.len() > 0;
    has_both_kinds || [ids, titles, sets].iter().any(|names| names.iter().any(|name| *name != names[0]))
}

impl Submission {
    fn has_readable_time(&self) -> bool {
        self.readings.iter().any(Option::is_some)
    }

    fn late_note(&self, deadline: Option<Time>) -> Option<String> {
        let Some(deadline) = deadline else { return self.late.as_deref().map(words::late_by_status) };
        match self.is_after(deadline) {
            Some(false) => None,
            Some(true) => Some(words::after_deadline(&self.time)),
            None => Some(words::unclear_time(&self.time)),
        }
    }

    /// Returns whether the submission is late, or `None` if its time is unreadable or could be on either side of the
    /// deadline. A date without a time can mean any minute of that day.
    fn is_after(&self, deadline: Time) -> Option<bool> {
        let ranges = self.readings.into_iter().zip(time::read(&self.time, LAST_MINUTE_OF_DAY));
        let bounds = ranges.filter_map(|(earliest, latest)| Some([earliest?, latest?])).flatten();
        let mut verdicts = bounds.map(|time| time > deadline);
        let first = verdicts.next()?;
        verdicts.all(|verdict| verdict == first).then_some(first)
    }
}

fn cell(row: &Row, column: Option<usize>) -> &str {
    column.and_then(|column| row.cells.get(column)).map_or("", String::as_str)
}

fn contains_keyword(text: &str, keywords: &str) -> bool {
    let text = text.to_lowercase();
    keywords.split('|').any(|part| text.contains(part))
}

/// Splits a status such as "Submitted for grading - 4 secs late - Graded".
fn status_parts(status: &str) -> impl Iterator<Item = &str> {
    status.split(" -").map(|part| part.trim_matches([' ', '-'])).filter(|part| !part.is_empty())
}

/// Returns the first part of a row's status, or `None` if the status is empty.
fn state_of(row: &Row, status_column: Option<usize>) -> Option<&str> {
    status_parts(cell(row, status_column)).next()
}

fn states_of_rows_with_links(table: &Table, status_column: Option<usize>) -> BTreeSet<Option<&str>> {
    let rows_with_links = table.rows.iter().filter(|row| row.links().next().is_some());
    rows_with_links.map(|row| state_of(row, status_column)).collect()
}

/// Returns whether a state ends in brackets. Among Moodle's states, only "Draft (not submitted)" and its translations
/// do.
fn has_draft_shape(state: &str) -> bool {
    state.ends_with([')', '）'])
}

/// Finds the status column when its heading is in an unknown language. The column precedes the grade and has only a few
/// states, which separate students with a link from those who submitted nothing. At least one row must be a draft or
/// have a note after a dash.
fn status_by_shape(table: &Table, layout: &Layout) -> Option<usize> {
    let submitted = layout.times.map(|times| times.submitted);
    let has_states = |column: &usize| {
        let states = states_of_rows_with_links(table, Some(*column));
        let mut unsubmitted_rows = table.rows.iter().filter(|row| cell(row, submitted) == "-");
        states.len() <= MAX_STATES
            && !states.contains(&None)
            && unsubmitted_rows.all(|row| !states.contains(&state_of(row, Some(*column))))
    };
    let candidates: Vec<usize> = (0..layout.grade).filter(has_states).collect();

    // Recent versions of Moodle leave a dash at the end of a status, which a name or a group does not have.
    if let Some(column) = first_column_with(table, &candidates, |status| status.trim_end().ends_with(" -")) {
        return Some(column);
    }
    first_column_with(table, &candidates, |status| status.contains(" -") || has_draft_shape(status))
}

/// Returns the first of `columns` in which some cell satisfies `predicate`.
fn first_column_with(table: &Table, columns: &[usize], predicate: impl Fn(&str) -> bool) -> Option<usize> {
    columns.iter().copied().find(|column| table.rows.iter().any(|row| predicate(cell(row, Some(*column)))))
}

/// Returns the part of a status that reports a late submission. In other languages than English, this is the note with
/// a duration. A note with a time of day reports an extension instead.
fn lateness(status: &str) -> Option<&str> {
    let is_duration = |part: &&str| has_number_with_unit(part) && !has_time_of_day(part);
    let says_late = |part: &&str| {
        part.split([' ', '(', ')']).any(|word| word.eq_ignore_ascii_case("late")) && !contains_keyword(part, "not late")
    };
    status_parts(status).find(says_late).or_else(|| status_parts(status).skip(1).find(is_duration))
}

/// Returns whether a word follows a number, as in "4 secs". The name of a group, such as "Lab - 1B", has no such word.
fn has_number_with_unit(text: &str) -> bool {
    let is_unit = |rest: &str| rest.trim_start().starts_with(char::is_alphabetic) && rest.trim_end().len() > 1;
    text.split(char::is_numeric).skip(1).any(is_unit)
}

fn has_time_of_day(text: &str) -> bool {
    text.as_bytes().windows(3).any(|window| matches!(window, [b'0'..=b'9', b':' | b'.', b'0'..=b'5']))
}

/// Returns the index in [`Table::columns`] of the submission times.
fn time_column(table: &Table, layout: Option<&Layout>) -> Option<usize> {
    if let Some(times) = layout.and_then(|layout| layout.times) {
        return Some(times.submitted);
    }
    let is_mostly_times = |column: &usize| {
        let cells = table.rows.iter().map(|row| cell(row, Some(*column))).filter(|text| text.len() > 1);
        cells.clone().filter(|text| time::looks_like_time(text)).count() * 2 > cells.count()
    };
    let columns = (0..table.columns.len())
        .filter(|column| !contains_keyword(&table.columns[*column], OTHER_TIME_KEYWORDS))
        .filter(is_mostly_times);
    let columns: Vec<usize> = columns.collect();

    if let Some(column) =
        columns.iter().find(|column| contains_keyword(&table.columns[**column], SUBMISSION_TIME_KEYWORDS))
    {
        return Some(*column);
    }
    // Without a known heading, use the first column of times. In a quiz, use the second: the first is the start time.
    if layout.is_some_and(Layout::is_quiz) && columns.len() > 1 {
        return Some(columns[1]);
    }
    columns.first().copied()
}

/// Returns the first column that has a known heading for the submission status.
fn status_by_heading(table: &Table) -> Option<usize> {
    table.columns.iter().position(|heading| STATUS_HEADINGS.split('|').any(|word| word == heading.to_lowercase()))
}

#[cfg(test)]
mod tests {
    use super::lateness;

    #[test]
    fn only_a_duration_after_the_dash_means_late() {
        assert_eq!(lateness("Gönderildi - 2 gün geç"), Some("2 gün geç"));
        assert_eq!(lateness("已提交 - 迟交2天"), Some("迟交2天"));
        assert_eq!(["Lab - 1", "Lab - 1B", "Lab - Group 2"].map(lateness), [None; 3]);
    }
}
