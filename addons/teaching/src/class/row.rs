//! One student's row in a table of homework submissions: the name, the ID and the answers.
//!
//! An answer is a link that encodes a recorded run, or the *claim* that the task is impossible.

use super::cell::{Answer, Cell, is_email_address, is_time};
use super::{CLAIM, bounds};
use consensus_simulation::scenario::link::Found;
use std::sync::Arc;

/// A name, or a line that a notice quotes, is cut off after this many characters.
pub(crate) const MAX_SHOWN_CHARS: usize = 100;

/// What forms write in place of the name or the address of a person who has not signed in.
const ANONYMOUS: &[&str] = &["anonymous", "anonym", "anonyme", "anónimo", "anonimo", "anônimo", "anoniem", "匿名"];

/// A student's row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The line of the file on which the row begins, from 1.
    pub line: usize,
    /// The student's display name. Defaults to the line number.
    pub name: String,
    /// The text in the column of the IDs. It can be empty.
    pub id: String,
    /// The cells under [`Table::columns`](super::Table::columns). The last ones may be missing.
    pub cells: Vec<String>,
    /// The distinct links. If there are none, this holds the claim, or failing that any other URL.
    pub(super) answers: Vec<Answer>,
    /// Whether a cell for the answer has a letter or a digit.
    has_text: bool,
    /// The name of a column, other than the answer columns, in which this row has a link.
    pub(super) unmarked_link_column: Option<String>,
    /// All cells, as the file has them.
    pub(super) source: Arc<[Cell]>,
}

impl Row {
    /// Returns a row whose columns have no roles yet.
    pub(super) fn new(line: usize, source: Vec<Cell>) -> Row {
        Row {
            line,
            name: String::new(),
            id: String::new(),
            cells: Vec::new(),
            answers: Vec::new(),
            has_text: false,
            unmarked_link_column: None,
            source: source.into(),
        }
    }

    /// Returns the links of the row, damaged ones included.
    pub fn links(&self) -> impl Iterator<Item = &Found> {
        self.answers.iter().filter_map(|answer| if let Answer::Link(link) = answer { Some(link) } else { None })
    }

    /// Returns whether the student has handed in anything, even a text without a link, or a link in another column.
    pub(crate) fn has_submission(&self) -> bool {
        !self.answers.is_empty() || self.has_text || self.unmarked_link_column.is_some()
    }

    /// Replaces the row's answers with those in the columns at `indices`.
    pub(super) fn collect_answers(&mut self, indices: &[usize]) {
        let cells = indices.iter().filter_map(|index| self.source.get(*index));
        self.has_text = cells.clone().any(|cell| cell.text.contains(char::is_alphanumeric));
        let candidates = cells.flat_map(|cell| &cell.answers);
        let mut answers: Vec<Answer> = Vec::new();
        for answer in candidates.clone().filter(|answer| matches!(answer, Answer::Link(_))) {
            if answers.len() <= bounds::LINKS && !answers.iter().any(|earlier| same_link(earlier, answer)) {
                answers.push(answer.clone());
            }
        }
        // A claim or another URL counts only if there is no link. Next to a link, it is just a comment.
        if answers.is_empty() {
            let claim = candidates.clone().find(|answer| **answer == Answer::Claim);
            let first = candidates.clone().next();
            answers.extend(claim.or(first).cloned());
        }
        self.answers = answers;
    }

    /// Returns the first answer as text, or an empty text.
    pub fn first_answer(&self) -> String {
        match self.answers.first() {
            Some(Answer::Link(link)) => format!("{}{}", link.address, link.fragment()),
            Some(Answer::Claim) => CLAIM.to_owned(),
            Some(Answer::Url(url)) => url.clone(),
            None => String::new(),
        }
    }

    /// Returns the text of a cell that can be part of a name or an ID. Placeholders such as "anonymous" count as empty.
    pub(super) fn label(&self, index: usize) -> &str {
        let label = self.source.get(index).map_or("", |cell| &cell.label);
        let is_anonymous = ANONYMOUS.iter().any(|word| word.eq_ignore_ascii_case(label));
        if is_anonymous || label == "-" { "" } else { label }
    }

    /// Joins the non-empty labels of the cells at `indices` with spaces.
    pub(super) fn joined_labels(&self, indices: &[usize]) -> String {
        let labels = indices.iter().map(|index| self.label(*index)).filter(|label| !label.is_empty());
        labels.collect::<Vec<_>>().join(" ")
    }

    /// Builds a display name from the cells at `indices`, or returns `None` if they have no suitable text.
    pub(super) fn name_in(&self, indices: &[usize]) -> Option<String> {
        join_name(&indices.iter().map(|index| self.label(*index)).collect::<Vec<_>>())
    }
}

/// Returns the number, login or e-mail address in a text such as "Ada Lovelace (s123)", if it has exactly one.
pub(crate) fn id_within(text: &str) -> Option<&str> {
    // Do not mistake a group of digits in "12 345 678" or "1 May 2026, 10:23" for an ID.
    if !text.contains(char::is_alphabetic) || is_time(text) {
        return None;
    }
    let words = text.split(|character: char| character.is_whitespace() || ",;:()<>[]".contains(character));
    let mut ids = words.filter(|word| word.contains(|character: char| character.is_ascii_digit() || character == '@'));
    let first = ids.next()?;
    if ids.next().is_none() { Some(first) } else { None }
}

fn same_link(one: &Answer, other: &Answer) -> bool {
    matches!((one, other), (Answer::Link(one), Answer::Link(other)) if one.fragment() == other.fragment())
}

/// Truncates `text` to `max_chars` characters, and appends an ellipsis if it was longer.
pub(crate) fn shorten(text: String, max_chars: usize) -> String {
    text.char_indices().nth(max_chars).map(|(end, _)| format!("{}…", &text[..end])).unwrap_or(text)
}

/// Joins the cells that name a student. An e-mail address counts only without a name, and a time never does.
fn join_name(cells: &[&str]) -> Option<String> {
    let cells = cells.iter().copied().filter(|cell| !cell.is_empty() && !is_time(cell));
    let (addresses, names): (Vec<&str>, Vec<&str>) = cells.partition(|cell| is_email_address(cell));
    let has_name = names.iter().any(|name| name.contains(char::is_alphabetic));
    let parts = if has_name { names } else { [names, addresses].concat() };
    if parts.is_empty() { None } else { Some(shorten(parts.join(", "), MAX_SHOWN_CHARS)) }
}
