//! Summarises each column of a table of homework submissions: what its heading means, and what its cells contain. These
//! statistics are used to guess which columns hold the students' IDs, names and answers.

use super::cell::{Answer, Cell, is_time};
use super::meaning::{HeadingWords, Meaning};
use super::row::{Row, shorten};
use indexmap::IndexSet;

/// A heading that is quoted in a message is truncated to this many characters.
const MAX_LABEL_CHARS: usize = 50;

/// Numbers with up to this many digits may be a form's response counter, even if they are not consecutive.
const MAX_COUNTER_DIGITS: usize = 3;

/// What a column is used for in marking.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// The student ID, which must match the ID in the link if each student has a personal task.
    Id,
    /// The name under which the mark is listed.
    Name,
    /// What the student has handed in.
    Answer,
}

impl Role {
    /// All roles.
    pub const ALL: &[Role] = &[Role::Id, Role::Name, Role::Answer];

    /// Returns the name of the role, for use in messages.
    pub fn word(self) -> &'static str {
        match self {
            Role::Id => "ID",
            Role::Name => "name",
            Role::Answer => "answer",
        }
    }
}

/// The columns selected for a [`Role`], as indices into the file's columns.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Selection {
    /// The columns in use.
    pub taken: Vec<usize>,
    /// The candidates among which the teacher must choose. Empty if the guess is certain.
    pub ambiguous: Vec<usize>,
    /// Whether the selection is final, and is not guessed again when another role changes.
    pub is_fixed: bool,
}

impl Selection {
    pub(super) fn of(taken: Vec<usize>) -> Selection {
        Selection { taken, ..Selection::default() }
    }
}

/// The heading of a column, and statistics about its cells.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Column {
    /// The index in the file, from 0.
    pub index: usize,
    /// Empty if there is none.
    pub heading: String,
    pub meaning: Meaning,
    /// Whether the heading is a common one for a student's name, ID or e-mail address.
    pub has_identity_heading: bool,
    /// Whether the heading asks for such an identity, and has no word that could refer to another person.
    pub asks_only_for_identity: bool,
    /// Whether the heading mentions comments or feedback.
    pub has_comments: bool,
    /// The number of cells with a link to a recorded run.
    pub link_count: usize,
    /// The number of cells that only claim that the task is impossible.
    pub claim_count: usize,
    /// The number of cells with a URL that encodes no run.
    pub other_url_count: usize,
    /// The number of cells with a letter or a digit, and without an answer.
    pub plain_text_count: usize,
    /// The number of cells with a label: text that can be part of a name or an ID.
    pub label_count: usize,
    /// The number of distinct labels.
    pub distinct_labels: usize,
    /// Whether most labels are numbers, logins or e-mail addresses.
    pub has_ids: bool,
    /// Whether the cells number the responses to a form.
    pub is_counter: bool,
    /// Whether all rows that have any link have the same one here.
    pub has_same_link: bool,
}

impl Column {
    /// Computes the statistics of the column at `index`.
    pub(super) fn of(index: usize, heading: &str, rows: &[Row]) -> Column {
        let cells: Vec<&Cell> = rows.iter().filter_map(|row| row.source.get(index)).collect();
        let words = HeadingWords::of(heading);
        let meaning = words.meaning();
        let mut labels: Vec<&str> = rows.iter().map(|row| row.label(index)).collect();
        labels.retain(|label| !label.is_empty() && !is_time(label));
        let distinct_labels = labels.iter().collect::<IndexSet<_>>().len();
        // An anonymous form fills the e-mail column with one placeholder word, which may be in any language.
        let repeats_one_email = meaning == Meaning::Email && distinct_labels == 1 && rows.len() > 1;
        if repeats_one_email && !labels[0].trim_end_matches('.').contains(['@', '.']) {
            labels.clear();
        }

        // A form's counter is its first column. Under a heading further to the right, small numbers are IDs.
        let may_be_counter = words.may_be_counter() && (index == 0 || heading.is_empty());
        let is_counter = may_be_counter && distinct_labels == labels.len() && are_counter_values(&labels, heading);

        let links = count(&cells, Cell::has_link);
        Column {
            index,
            heading: heading.to_owned(),
            meaning,
            has_identity_heading: !heading.contains('@') && words.is_identity(),
            asks_only_for_identity: words.asks_only_for_identity(),
            has_comments: words.mentions_comments(),
            link_count: links,
            claim_count: count(&cells, |cell| cell.answers == [Answer::Claim]),
            other_url_count: count(&cells, |cell| matches!(cell.answers[..], [Answer::Url(_)])),
            plain_text_count: count(&cells, |cell| {
                cell.answers.is_empty() && cell.text.contains(char::is_alphanumeric)
            }),
            label_count: labels.len(),
            distinct_labels,
            has_ids: count(&cells, Cell::looks_like_id) * 2 > labels.len(),
            is_counter,
            has_same_link: links > 1 && all_rows_share_link(rows, index),
        }
    }

    /// Returns whether no cell has a word or an answer.
    pub(crate) fn is_blank(&self) -> bool {
        self.plain_text_count + self.link_count + self.claim_count + self.other_url_count == 0
    }

    /// Returns whether this heading contains that of `other` and more, as "Student ID of your lab mate" contains
    /// "Student ID". This test works in any language.
    pub(crate) fn extends_heading_of(&self, other: &Column) -> bool {
        let (heading, other) = (self.heading.to_lowercase(), other.heading.to_lowercase());
        !other.is_empty() && heading != other && heading.contains(&other)
    }

    /// Returns the column's name for messages: its heading, with its number if the heading is missing or not unique.
    pub(crate) fn label(&self, columns: &[Column]) -> String {
        let short_heading = |column: &Column| shorten(column.heading.clone(), MAX_LABEL_CHARS);
        let heading = short_heading(self);
        let number = self.index + 1;
        if heading.is_empty() {
            return format!("column {number}");
        }
        match columns.iter().filter(|other| short_heading(other) == heading).count() {
            1 => format!("“{heading}”"),
            _ => format!("“{heading}” (column {number})"),
        }
    }
}

fn count(cells: &[&Cell], predicate: impl Fn(&Cell) -> bool) -> usize {
    cells.iter().filter(|cell| predicate(cell)).count()
}

/// Returns whether the labels count 1, 2, 3 and so on. Under a heading, any small number is accepted too.
fn are_counter_values(labels: &[&str], heading: &str) -> bool {
    labels.iter().enumerate().all(|(row, label)| {
        // Some spreadsheets export 7 as "7.0".
        let digits = label.trim_end_matches(".0");
        let Ok(number) = digits.parse::<usize>() else { return false };
        let is_small = digits.len() <= MAX_COUNTER_DIGITS && !digits.starts_with('0');
        number == row + 1 || (is_small && !heading.is_empty())
    })
}

/// Returns whether all rows that have a link anywhere have the same link in `column`.
fn all_rows_share_link(rows: &[Row], column: usize) -> bool {
    let first_run = rows.iter().find_map(|row| row.source.get(column)?.run());
    let mut rows_with_links = rows.iter().filter(|row| row.source.iter().any(Cell::has_link));
    rows_with_links.all(|row| row.source.get(column).and_then(Cell::run) == first_run)
}

pub(crate) fn indices<'a>(columns: impl IntoIterator<Item = &'a Column>) -> Vec<usize> {
    columns.into_iter().map(|column| column.index).collect()
}
