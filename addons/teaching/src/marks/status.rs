//! Reads the column with the status of each submission, in a table that a learning platform such as Moodle exports.
//!
//! A Moodle *status* is a *state* followed by optional notes, as in "Submitted for grading - 4 secs late - Graded".

use super::layout::Layout;
use super::time::looks_like_time;
use crate::class::{Role, Row, Table};
use std::collections::{BTreeMap, BTreeSet};

// The keywords in these lists are in lower case, and separated by `|`.

/// The headings of the column with the status, in Moodle's usual languages.
const HEADINGS: &str = "status|state|submission status|statut|état|estado|estatus|estat|stato|stav|stanje|stare|tila|\
    staatus|statuss|būsena|állapot|durum|egoera|κατάσταση|статус|الحالة|trạng thái|ステータス|状态|狀態|상태";
/// Substrings of the state of an assignment or a quiz that was not submitted.
const DRAFT: &str = "draft|in progress|never submitted|not submitted|overdue|entwurf|in bearbeitung|brouillon|en cours|\
    borrador|en curso|bozza|rascunho|kladwerk|черновик|草稿|下書き";
/// Substrings of the state of an assignment for which the student has been given another attempt.
const REOPENED: &str = "reopened|erneut geöffnet|reabiert|re-abiert|reabert|riaperto|rouvert|réouvert|heropend|\
    återöppnad|tekrar açıldı|dibuka kembali|vėl atidarytas|đã mở lại";
/// The beginnings of the state of a submitted assignment or a finished quiz.
const SUBMITTED: &str = "submitted|resubmitted|finished|complete|turned in|handed in|graded|ungraded|needs grading|\
    on time|late|zur bewertung abgegeben|abgegeben|beendet|remis|terminé|enviado para|entregado para|finalizad|\
    submetido para|consegnato per|opdracht ingestuurd|inlämnad för|not verilmesi için gönderildi|terkirim|\
    pateikta vertinimui|oddano v ocenjevanje|đã nộp|ответы для оценки";
/// The beginnings of the state of a student who has not begun.
const NOT_STARTED: &str = "no submission|no attempt|not started|missing|keine abgabe|sin entrega|sin envío|\
    no entregado|nenhum envio|nenhuma submissão|geen inzending|gönderim yok|nėra pateikimo|ni oddaje";

/// Moodle has four submission states: new, draft, submitted and reopened.
const MAX_STATES: usize = 4;

/// What the first part of a status means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum State {
    NotStarted,
    Draft,
    Reopened,
    Submitted,
    /// The text is unknown, and the other rows do not show what it means.
    Unclear,
}

/// The status of one row.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct RowStatus {
    pub text: String,
    /// `None` if the status is empty.
    pub state: Option<State>,
}

impl RowStatus {
    /// Returns the state as the table writes it.
    pub(crate) fn state_text(&self) -> &str {
        parts(&self.text).next().unwrap_or_default()
    }

    /// Returns the part that reports a late submission.
    pub(crate) fn lateness(&self) -> Option<&str> {
        lateness(&self.text)
    }

    /// Returns the part that reports an extension. In other languages than English, this is the note with a date.
    pub(crate) fn extension(&self) -> Option<&str> {
        let by_keyword = parts(&self.text).find(|part| contains_keyword(part, "extension"));
        by_keyword.or_else(|| parts(&self.text).skip(1).find(|note| has_date(note) && !says_late(note)))
    }
}

/// Returns the status of each row. `layout` is that of the table, if it has grades.
///
/// An unknown state means "submitted" if it is the most common one among the rows with a link, and "not started" if it
/// is the most common one among the rows without an answer or a time of submission.
pub(super) fn read(table: &Table, layout: Option<&Layout>) -> Vec<RowStatus> {
    let worksheet = layout.filter(|layout| layout.is_complete);
    let column = column_by_heading(table).or_else(|| column_by_shape(table, worksheet?));
    let known = |state: &str| known_state(state, worksheet.is_some());
    let states_with_link: Vec<&str> =
        table.rows.iter().filter(|row| has_link(row)).filter_map(|row| state_of(row, column)).collect();

    // A worksheet has only one state for "submitted", so a known text rules out all others.
    let has_known_submitted = states_with_link.iter().any(|state| known(state) == Some(State::Submitted));
    let submitted = if worksheet.is_some() && has_known_submitted {
        None
    } else {
        most_common(
            states_with_link.iter().copied().filter(|state| matches!(known(state), None | Some(State::Submitted))),
        )
    };
    let may_mean_not_started =
        |state: &&str| Some(*state) != submitted && matches!(known(state), None | Some(State::NotStarted));
    let time_column = layout.and_then(|layout| layout.times).map(|times| times.submitted);
    let empty_rows = table.rows.iter().filter(|row| !row.has_submission() && !looks_like_time(cell(row, time_column)));
    let not_started = most_common(empty_rows.filter_map(|row| state_of(row, column)).filter(may_mean_not_started));

    let meaning = |state: &str| match known(state) {
        Some(known) => known,
        None if Some(state) == submitted => State::Submitted,
        None if Some(state) == not_started && !states_with_link.contains(&state) => State::NotStarted,
        None => State::Unclear,
    };
    let states: BTreeSet<&str> = table.rows.iter().filter_map(|row| state_of(row, column)).collect();
    let meanings: BTreeMap<&str, State> = states.into_iter().map(|state| (state, meaning(state))).collect();
    let status = |row| RowStatus {
        text: cell(row, column).to_owned(),
        state: state_of(row, column).map(|state| meanings[state]),
    };
    table.rows.iter().map(status).collect()
}

fn known_state(state: &str, is_worksheet: bool) -> Option<State> {
    let lowercase = state.to_lowercase();
    let starts_with = |keywords: &str| keywords.split('|').any(|keyword| lowercase.starts_with(keyword));
    if contains_keyword(state, REOPENED) {
        Some(State::Reopened)
    } else if contains_keyword(state, DRAFT) || (is_worksheet && has_draft_shape(state)) {
        Some(State::Draft)
    } else if starts_with(SUBMITTED) {
        Some(State::Submitted)
    } else if starts_with(NOT_STARTED) {
        Some(State::NotStarted)
    } else {
        None
    }
}

/// Returns the text that occurs more often than any other, or `None` if there is a tie.
fn most_common<'a>(texts: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for text in texts {
        *counts.entry(text).or_default() += 1;
    }
    let max_count = *counts.values().max()?;
    counts.retain(|_, count| *count == max_count);
    if counts.len() == 1 { counts.into_keys().next() } else { None }
}

fn has_link(row: &Row) -> bool {
    row.links().next().is_some()
}

pub(super) fn cell(row: &Row, column: Option<usize>) -> &str {
    column.and_then(|column| row.cells.get(column)).map_or("", String::as_str)
}

/// Returns whether `text` contains one of the lower-case `keywords`, which are separated by `|`.
pub(super) fn contains_keyword(text: &str, keywords: &str) -> bool {
    let text = text.to_lowercase();
    keywords.split('|').any(|part| text.contains(part))
}

/// Splits a status into its state and its notes.
fn parts(status: &str) -> impl Iterator<Item = &str> {
    status.split(" -").map(|part| part.trim_matches([' ', '-'])).filter(|part| !part.is_empty())
}

/// Returns the first part of a row's status, or `None` if the status is empty.
fn state_of(row: &Row, column: Option<usize>) -> Option<&str> {
    parts(cell(row, column)).next()
}

/// Returns whether a state ends in brackets. Among Moodle's states, only "Draft (not submitted)" and its translations
/// do.
fn has_draft_shape(state: &str) -> bool {
    state.ends_with([')', '）'])
}

/// Returns the first column that has a known heading for the status, or else the first with one of Moodle's states.
fn column_by_heading(table: &Table) -> Option<usize> {
    let is_known = |heading: &String| HEADINGS.split('|').any(|word| word == heading.to_lowercase());
    let has_moodle_state = |column: &usize| {
        table.rows.iter().any(|row| matches!(state_of(row, Some(*column)), Some("Submitted for grading")))
    };
    table.columns.iter().position(is_known).or_else(|| (0..table.columns.len()).find(has_moodle_state))
}

/// Finds the status column when its heading is in an unknown language. The column precedes the grade and has only a few
/// states, which separate students with a link from those who submitted nothing.
fn column_by_shape(table: &Table, layout: &Layout) -> Option<usize> {
    let submitted = layout.times.map(|times| times.submitted);
    let states_in = |column: usize| -> BTreeSet<Option<&str>> {
        table.rows.iter().filter(|row| has_link(row)).map(|row| state_of(row, Some(column))).collect()
    };
    let has_states = |column: &usize| {
        let states = states_in(*column);
        let mut unsubmitted_rows = table.rows.iter().filter(|row| cell(row, submitted) == "-" && !has_link(row));
        states.len() <= MAX_STATES
            && !states.contains(&None)
            && unsubmitted_rows.all(|row| !states.contains(&state_of(row, Some(*column))))
    };
    let candidates: Vec<usize> = (0..layout.grade).filter(has_states).collect();
    let first_with = |predicate: fn(&str) -> bool| {
        candidates.iter().copied().find(|column| table.rows.iter().any(|row| predicate(cell(row, Some(*column)))))
    };
    let has_only_labels = |column: &usize| {
        let is_label = |state: &str| !state.contains(|character: char| character.is_numeric() || character == '@');
        !table.taken(Role::Name).contains(column) && states_in(*column).into_iter().flatten().all(is_label)
    };

    // Recent versions of Moodle leave a dash at the end of a status, which a name or a group does not have.
    first_with(|status| status.trim_end().ends_with(" -"))
        .or_else(|| first_with(|status| status.contains(" -") || has_draft_shape(status)))
        .or_else(|| first_with(|status| known_state(status, true).is_some()))
        .or_else(|| {
            candidates.iter().copied().filter(has_only_labels).rev().min_by_key(|column| states_in(*column).len())
        })
}

/// Returns the part of a status that reports a late submission. In other languages than English, this is the note with
/// a duration.
fn lateness(status: &str) -> Option<&str> {
    let is_duration = |note: &&str| has_number_with_unit(note) && !has_date(note) && !contains_keyword(note, "early");
    parts(status).find(|part| says_late(part)).or_else(|| parts(status).skip(1).find(is_duration))
}

fn says_late(part: &str) -> bool {
    part.split([' ', '(', ')']).any(|word| word.eq_ignore_ascii_case("late")) && !contains_keyword(part, "not late")
}

/// Returns whether a word follows a number, as in "4 secs". The name of a group, such as "Lab - 1B", has no such word.
fn has_number_with_unit(text: &str) -> bool {
    let is_unit = |rest: &str| rest.trim_start().starts_with(char::is_alphabetic) && rest.trim_end().len() > 1;
    text.split(char::is_numeric).skip(1).any(is_unit)
}

/// Returns whether a note has a year, a time of day or a date with slashes. A duration has none of them.
fn has_date(note: &str) -> bool {
    let has_year = note.split(|character: char| !character.is_numeric()).any(|digits| digits.chars().count() == 4);
    has_year
        || note.as_bytes().windows(3).any(|window| matches!(window, [b'0'..=b'9', b':' | b'.' | b'/', b'0'..=b'9']))
}

#[cfg(test)]
mod tests {
    use super::lateness;

    #[test]
    fn only_a_duration_after_the_dash_means_late() {
        assert_eq!(lateness("Gönderildi - 2 gün geç"), Some("2 gün geç"));
        assert_eq!(lateness("已提交 - 迟交2天"), Some("迟交2天"));
        assert_eq!(["Lab - 1", "Lab - 1B", "Lab - Group 2", "Submitted - 2 hours early"].map(lateness), [None; 4]);
    }
}
