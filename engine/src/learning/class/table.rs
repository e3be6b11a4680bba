//! A class as a table: a row for each student, with a name and the answers.

use super::cell::{Answer, Cell, carries_claim};
use super::{CLAIM, bounds, heading, records};
use crate::input::{self, Encoding};
use crate::scenario::link::Found;

/// A name, or a line that a notice quotes, is cut off after this many characters.
const SHOWN_CHARS: usize = 100;

/// This many lines that are left out get a notice each.
const QUOTED_LINES: usize = 10;

/// The submissions of a class.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Table {
    /// The headings of the columns that hold no answers.
    pub columns: Vec<String>,
    /// The students, in the order of the file.
    pub rows: Vec<Row>,
    /// A sentence for each guess that the reader made, such as a line that it took for the heading.
    pub notices: Vec<String>,
    pub(super) has_heading: bool,
    pub(super) separator: u8,
}

/// A student's row.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Row {
    /// The line of the file on which the row begins, from 1.
    pub line: usize,
    /// The cells that name the student; without any, the number of the line.
    pub name: String,
    /// The cells under [`Table::columns`]. The last ones may be missing.
    pub cells: Vec<String>,
    /// The links; without any, the claim; without that, an address.
    pub(super) answers: Vec<Answer>,
}

impl Table {
    /// Reads the file of a table or a list. An error is one sentence.
    pub fn read(bytes: &[u8]) -> Result<Table, String> {
        input::check_size(bytes.len() as u64, bounds::BYTES)?;
        let (text, encoding) = input::decode(bytes)?;
        let mut table = Table::parse(&text)?;
        if table.rows.iter().all(|row| row.answers.is_empty()) {
            return Err("the file has no submissions; each row needs a name and a link".to_owned());
        }
        if encoding == Encoding::Windows1252 {
            let notice = "the file is read as Windows-1252; if names look wrong, save it as “CSV UTF-8”";
            table.notices.push(notice.to_owned());
        }
        Ok(table)
    }

    /// Reads the text of a table, which may have no submissions.
    pub(super) fn parse(text: &str) -> Result<Table, String> {
        let text = input::text(text.as_bytes())?;
        refuse_other_formats(&text)?;
        let records::Records { separator, records, unclosed } = records::read(&text)?;
        let cells = |record: records::Record| {
            let alone = record.cells.iter().filter(|cell| !cell.trim().is_empty()).count() == 1;
            (
                record.line,
                record
                    .cells
                    .iter()
                    .enumerate()
                    .map(|(column, cell)| Cell::read(cell, column, alone))
                    .collect::<Vec<_>>(),
            )
        };
        let (comments, mut rows): (Vec<_>, Vec<_>) =
            records.into_iter().map(cells).partition(|(_, row)| is_comment(row));

        let mut left_out = comments;
        let heading = heading::find(&rows).and_then(|place| {
            left_out.extend(rows.drain(..=place));
            left_out.pop()
        });
        let mut notices = left_out_notices(left_out);
        let headings = heading.map(|(line, cells)| {
            let which = if line == 1 { "the first line".to_owned() } else { format!("line {line}") };
            notices.push(format!("{which} is taken for a heading: “{}”", quote(&cells)));
            // Tables that were joined repeat their heading.
            rows.retain(|(_, row)| !texts(row).eq(texts(&cells)) || row.iter().any(Cell::has_link));
            texts(&cells).map(str::to_owned).collect::<Vec<_>>()
        });
        let unclosed = unclosed
            .iter()
            .map(|line| format!("line {line} opens a quote that is never closed; it is read as one row"));
        notices.extend(unclosed);

        let has_heading = headings.is_some();
        let (columns, rows) = match headings {
            Some(headings) => under_headings(&headings, rows),
            None => without_headings(rows),
        };
        Ok(Table { columns, rows, notices, has_heading, separator })
    }

    /// Returns whether the heading of a column says that it holds a name, an ID or an address of a student.
    pub fn identifies(&self, column: usize) -> bool {
        self.has_heading && self.columns.get(column).is_some_and(|heading| heading::identifies(heading))
    }

    /// Returns whether a student claims that the challenge is impossible.
    pub fn has_claims(&self) -> bool {
        let claims =
            |answer: &Answer| matches!(answer, Answer::Link(link) if carries_claim(link)) || *answer == Answer::Claim;
        self.rows.iter().flat_map(|row| &row.answers).any(claims)
    }
}

impl Row {
    fn new(line: usize, names: &[&str], kept: Vec<String>, cells: &[Cell]) -> Row {
        let all = cells.iter().flat_map(|cell| &cell.answers);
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
        Row { line, name: name(names).unwrap_or_else(|| format!("line {line}")), cells: kept, answers }
    }

    /// Returns a row with this name and this text as its answer.
    pub fn of_answer(name: &str, answer: &str) -> Row {
        Row::new(1, &[name], vec![name.to_owned()], &[Cell::read(answer, 1, false)])
    }

    /// Returns the links of the row, damaged ones included.
    pub fn links(&self) -> impl Iterator<Item = &Found> {
        self.answers.iter().filter_map(|answer| if let Answer::Link(link) = answer { Some(link) } else { None })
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
}

fn same_link(one: &Answer, other: &Answer) -> bool {
    matches!((one, other), (Answer::Link(one), Answer::Link(other)) if one.fragment() == other.fragment())
}

/// Refuses the other formats in which learning platforms export a class. Read as a list, they would give wrong names.
fn refuse_other_formats(text: &str) -> Result<(), String> {
    let start: String = text.chars().filter(|letter| !letter.is_whitespace()).take(10).collect();
    let starts = |starts: &[&str]| starts.iter().any(|one| start.to_ascii_lowercase().starts_with(one));
    let format = if starts(&["{\"", "[{", "[["]) {
        "JSON"
    } else if starts(&["<!doctype", "<html", "<?xml", "<table"]) {
        "HTML or XML"
    } else {
        return Ok(());
    };
    Err(format!("the file is {format}; save the submissions as CSV"))
}

/// Returns whether the row is a remark such as "# exported on Monday", or a code fence. A heading can begin with a column "#".
fn is_comment(cells: &[Cell]) -> bool {
    ["# ", "```"].iter().any(|start| cells[0].text.starts_with(start))
        && cells.iter().all(|cell| cell.answers.is_empty())
}

fn texts(cells: &[Cell]) -> impl Iterator<Item = &str> {
    cells.iter().map(|cell| cell.text.as_str())
}

fn quote(cells: &[Cell]) -> String {
    shorten(texts(cells).filter(|text| !text.is_empty()).collect::<Vec<_>>().join(", "))
}

fn shorten(text: String) -> String {
    text.char_indices().nth(SHOWN_CHARS).map(|(end, _)| format!("{}…", &text[..end])).unwrap_or(text)
}

fn left_out_notices(mut rows: Vec<(usize, Vec<Cell>)>) -> Vec<String> {
    rows.sort_by_key(|(line, _)| *line);
    let notice = |(line, cells): &(usize, Vec<Cell>)| format!("line {line} is left out: “{}”", quote(cells));
    let mut notices: Vec<String> = rows.iter().take(QUOTED_LINES).map(notice).collect();
    if rows.len() > QUOTED_LINES {
        notices.push(format!("in all, {} lines with titles or remarks are left out", rows.len()));
    }
    notices
}

/// Returns the columns and rows of a table with a heading, which says where the names are.
fn under_headings(headings: &[String], rows: Vec<(usize, Vec<Cell>)>) -> (Vec<String>, Vec<Row>) {
    let width = rows.iter().map(|(_, cells)| cells.len()).fold(headings.len(), usize::max);
    let heading = |column: usize| headings.get(column).map_or("", String::as_str);
    let (mut answers, mut others) = (vec![0; width], vec![0; width]);
    for (column, cell) in rows.iter().flat_map(|(_, cells)| cells.iter().enumerate()) {
        answers[column] += usize::from(!cell.answers.is_empty());
        others[column] += usize::from(cell.answers.is_empty() && !cell.text.is_empty());
    }
    let identifying: Vec<bool> = (0..width).map(|column| heading::identifies(heading(column))).collect();
    let is_kept = |column: &usize| {
        let is_blank = heading(*column).is_empty() && others[*column] == 0;
        identifying[*column] || answers[*column] <= others[*column] / 4 && !is_blank
    };
    let kept: Vec<usize> = (0..width).filter(is_kept).collect();
    if kept.iter().all(|column| others[*column] == 0) {
        // The names stand in the same cells as the links.
        return without_headings(rows);
    }
    let row = |(line, cells): (usize, Vec<Cell>)| {
        let own = kept.iter().map_while(|column| Some((identifying[*column], cells.get(*column)?)));
        let labels = own.clone().map(|(identifies, cell)| (identifies, cell.label.as_str()));
        let mut names: Vec<&str> = labels.filter(|(identifies, _)| *identifies).map(|(_, label)| label).collect();
        if name(&names).is_none() {
            names = cells.iter().map(|cell| cell.label.as_str()).collect();
        }
        Row::new(line, &names, own.map(|(_, cell)| cell.text.clone()).collect(), &cells)
    };
    let rows = rows.into_iter().map(row).collect();
    (kept.iter().map(|column| heading(*column).to_owned()).collect(), rows)
}

/// Returns the columns and rows of a list without a heading. Everything beside the answers counts as the name.
fn without_headings(rows: Vec<(usize, Vec<Cell>)>) -> (Vec<String>, Vec<Row>) {
    let row = |(line, cells): (usize, Vec<Cell>)| {
        let mut names: Vec<&str> =
            cells.iter().filter(|cell| !cell.is_only_an_answer()).map(|cell| cell.label.as_str()).collect();
        while names.pop_if(|last| last.is_empty()).is_some() {}
        let mut row = Row::new(line, &names, names.iter().map(|name| (*name).to_owned()).collect(), &cells);
        if row.cells.is_empty() {
            row.cells.push(row.name.clone());
        }
        row
    };
    let rows: Vec<Row> = rows.into_iter().map(row).collect();
    let columns = match rows.iter().map(|row| row.cells.len()).max() {
        None | Some(1) => vec!["Name".to_owned()],
        Some(width) => (1..=width).map(|column| format!("Column {column}")).collect(),
    };
    (columns, rows)
}

/// Joins the cells that name a student. An e-mail address counts only without a name, and a time never does.
fn name(cells: &[&str]) -> Option<String> {
    let cells = cells.iter().copied().filter(|cell| !cell.is_empty() && !is_time(cell));
    let (addresses, names): (Vec<&str>, Vec<&str>) = cells.partition(|cell| is_email_address(cell));
    let has_name = names.iter().any(|name| name.contains(char::is_alphabetic));
    let parts = if has_name { names } else { [names, addresses].concat() };
    (!parts.is_empty()).then(|| shorten(parts.join(", ")))
}

fn is_email_address(text: &str) -> bool {
    !text.contains(' ') && text.split_once('@').is_some_and(|(user, host)| !user.is_empty() && host.contains('.'))
}

/// Returns whether the text has a time of day, or is a date such as 2026-10-01 or 1/10/2026.
fn is_time(text: &str) -> bool {
    let clock = text.as_bytes().windows(4).any(|four| matches!(four, [b'0'..=b'9', b':', b'0'..=b'5', b'0'..=b'9']));
    let digits = |part: &str| if part.bytes().all(|byte| byte.is_ascii_digit()) { part.len() } else { 0 };
    let parts: Vec<usize> = text.split(['-', '/', '.']).map(digits).collect();
    clock && !text.contains('@') || matches!(parts[..], [4, 1..=2, 1..=2] | [1..=2, 1..=2, 4])
}
