//! The row of a student.

use super::cell::{Answer, Cell, is_email_address, is_time};
use super::{CLAIM, bounds};
use consensus_simulation::scenario::link::Found;
use std::sync::Arc;

/// A name, or a line that a notice quotes, is cut off after this many characters.
pub const SHOWN_CHARS: usize = 100;

/// What forms write in place of the name or the address of a person who has not signed in.
const ANONYMOUS: &[&str] = &["anonymous", "anonym", "anonyme", "anónimo", "anonimo", "anônimo", "anoniem", "匿名"];

/// A student's row.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Row {
    /// The line of the file on which the row begins, from 1.
    pub line: usize,
    /// The cells that name the student; without any, the number of the line.
    pub name: String,
    /// The text in the column of the IDs. It can be empty.
    pub id: String,
    /// The cells under [`Table::columns`](super::Table::columns). The last ones may be missing.
    pub cells: Vec<String>,
    /// The links; without any, the claim; without that, an address.
    pub(super) answers: Vec<Answer>,
    /// Whether a cell for the answer has a letter or a digit.
    has_text: bool,
    /// A column that has a link of this student, and is not taken for the answer.
    pub(super) stray: Option<String>,
    /// All cells, as the file has them.
    pub(super) source: Arc<[Cell]>,
}

impl Row {
    /// Returns a row whose columns have no roles yet.
    pub(super) fn new(line: usize, source: Vec<Cell>) -> Row {
        let (name, id, source) = (String::new(), String::new(), source.into());
        Row { line, name, id, cells: Vec::new(), answers: Vec::new(), has_text: false, stray: None, source }
    }

    /// Returns a row with this name and this text as its answer.
    pub fn of_answer(name: &str, answer: &str) -> Row {
        let mut row = Row::new(1, vec![Cell::read(answer, 1, false)]);
        row.take_answers(&[0]);
        let cells = vec![name.to_owned()];
        Row { name: join_name(&[name]).unwrap_or_else(|| "line 1".to_owned()), id: name.to_owned(), cells, ..row }
    }

    /// Returns the links of the row, damaged ones included.
    pub fn links(&self) -> impl Iterator<Item = &Found> {
        self.answers.iter().filter_map(|answer| if let Answer::Link(link) = answer { Some(link) } else { None })
    }

    /// Returns whether the student has handed in anything, even a text without a link, or a link in another column.
    pub fn has_submission(&self) -> bool {
        !self.answers.is_empty() || self.has_text || self.stray.is_some()
    }

    /// Takes the answers from the columns at these indices.
    pub(super) fn take_answers(&mut self, indices: &[usize]) {
        let cells = indices.iter().filter_map(|index| self.source.get(*index));
        self.has_text = cells.clone().any(|cell| cell.text.contains(char::is_alphanumeric));
        let all = cells.flat_map(|cell| &cell.answers);
        let mut answers: Vec<Answer> = Vec::new();
        for answer in all.clone().filter(|answer| matches!(answer, Answer::Link(_))) {
            if answers.len() <= bounds::LINKS && !answers.iter().any(|earlier| same_link(earlier, answer)) {
                answers.push(answer.clone());
            }
        }
        // Beside a link, the word "impossible" is a comment and an address is a home page.
        if answers.is_empty() {
            answers.extend(all.clone().find(|answer| **answer == Answer::Claim).or(all.clone().next()).cloned());
        }
        self.answers = answers;
    }

    /// Returns the first answer as text, or an empty text.
    pub(super) fn first_answer(&self) -> String {
        match self.answers.first() {
            Some(Answer::Link(link)) => format!("{}{}", link.address, link.fragment()),
            Some(Answer::Claim) => CLAIM.to_owned(),
            Some(Answer::Address(address)) => address.clone(),
            None => String::new(),
        }
    }

    /// Returns what a cell can add to a name or an ID.
    pub(super) fn label(&self, index: usize) -> &str {
        let label = self.source.get(index).map_or("", |cell| &cell.label);
        let is_anonymous = ANONYMOUS.iter().any(|word| word.eq_ignore_ascii_case(label));
        if is_anonymous || label == "-" { "" } else { label }
    }

    /// Returns the labels at these indices as one text.
    pub(super) fn joined(&self, indices: &[usize]) -> String {
        let labels = indices.iter().map(|index| self.label(*index)).filter(|label| !label.is_empty());
        labels.collect::<Vec<_>>().join(" ")
    }

    /// Returns the name that the cells at these indices make.
    pub(super) fn name_in(&self, indices: &[usize]) -> Option<String> {
        join_name(&indices.iter().map(|index| self.label(*index)).collect::<Vec<_>>())
    }
}

/// Returns the number, login or e-mail address in a text such as "Ada Lovelace (s123)", if it has exactly one.
pub fn id_within(text: &str) -> Option<&str> {
    // The groups of digits in "12 345 678" and in "1 May 2026, 10:23" are no IDs of their own.
    if !text.contains(char::is_alphabetic) || is_time(text) {
        return None;
    }
    let words = text.split(|letter: char| letter.is_whitespace() || ",;:()<>[]".contains(letter));
    let mut ids = words.filter(|word| word.contains(|letter: char| letter.is_ascii_digit() || letter == '@'));
    ids.next().xor(ids.next())
}

fn same_link(one: &Answer, other: &Answer) -> bool {
    matches!((one, other), (Answer::Link(one), Answer::Link(other)) if one.fragment() == other.fragment())
}

/// Cuts off a text after `most` characters.
pub fn shorten(text: String, most: usize) -> String {
    text.char_indices().nth(most).map(|(end, _)| format!("{}…", &text[..end])).unwrap_or(text)
}

/// Joins the cells that name a student. An e-mail address counts only without a name, and a time never does.
fn join_name(cells: &[&str]) -> Option<String> {
    let cells = cells.iter().copied().filter(|cell| !cell.is_empty() && !is_time(cell));
    let (addresses, names): (Vec<&str>, Vec<&str>) = cells.partition(|cell| is_email_address(cell));
    let has_name = names.iter().any(|name| name.contains(char::is_alphabetic));
    let parts = if has_name { names } else { [names, addresses].concat() };
    (!parts.is_empty()).then(|| shorten(parts.join(", "), SHOWN_CHARS))
}
