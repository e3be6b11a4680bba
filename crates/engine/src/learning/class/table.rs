//! A class as a table: a row for each student, with a name and the answers.

use super::cell::{Answer, Cell, carries_claim};
use super::column::{Column, Pick};
use super::meaning::Meaning;
use super::row::{Row, SHOWN_CHARS, shorten};
use super::{bounds, heading, records};
use consensus_simulation::input::{self, Encoding};

/// How the first cell of a row names a summary of the others.
const SUMMARIES: &[&str] = &[
    "total",
    "sum",
    "average",
    "overall average",
    "group average",
    "points possible",
    "summe",
    "gesamtdurchschnitt",
    "moyenne générale",
    "promedio general",
    "média geral",
    "media generale",
    "średnia ogólna",
    "全平均",
];

/// This many lines that are left out get a notice each.
const QUOTED_LINES: usize = 10;

/// The submissions of a class.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Table {
    /// The headings of the columns, except those that hold only answers.
    pub columns: Vec<String>,
    /// The students, in the order of the file.
    pub rows: Vec<Row>,
    /// A sentence for each guess that the reader made, such as a line that it took for the heading.
    pub notices: Vec<String>,
    /// The number of cells of the heading, or 0 without one.
    pub(super) headed: usize,
    pub(super) separator: u8,
    /// All columns of the file.
    pub(super) all: Vec<Column>,
    /// The columns for each [`Role`](super::Role).
    pub(super) picks: [Pick; 3],
    pub(super) roles_notice: Option<String>,
    /// For each of the `columns`, whether its heading is a usual one for a student.
    pub(super) identifying: Vec<bool>,
}

impl Table {
    /// Reads the file of a table or a list. An error is one sentence.
    pub fn read(bytes: &[u8]) -> Result<Table, String> {
        let table = Table::read_class_list(bytes)?;
        if table.rows.iter().flat_map(|row| row.source.iter()).all(|cell| cell.answers.is_empty()) {
            let has_texts = table.all.iter().any(|column| column.meaning == Meaning::Answer && column.texts > 0);
            let cause = if has_texts { ", and Moodle exports only the text of a hyperlink" } else { "" };
            return Err(format!("the file has no submissions; each row needs a name and a link{cause}"));
        }
        Ok(table)
    }

    /// Reads a file as [`Table::read`] does, but its students need not have handed in anything.
    pub fn read_class_list(bytes: &[u8]) -> Result<Table, String> {
        input::check_size(bytes.len() as u64, bounds::BYTES)?;
        let (text, encoding) = input::decode(bytes)?;
        let mut table = Table::parse(&text)?;
        if encoding == Encoding::Windows1252 {
            let notice = "the file is read as Windows-1252; if names look wrong, save it as “CSV UTF-8”";
            table.notices.insert(0, notice.to_owned());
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
        let heading = heading::find(&rows).and_then(|index| {
            left_out.extend(rows.drain(..=index));
            left_out.pop()
        });
        let mut notices = left_out_notices(left_out);
        let headings = heading.map(|(line, cells)| {
            let which = if line == 1 { "the first line".to_owned() } else { format!("line {line}") };
            notices.push(format!("{which} is taken for a heading: “{}”", quote(&cells)));
            // Tables that were joined repeat their heading.
            rows.retain(|(_, row)| !texts(row).eq(texts(&cells)));
            texts(&cells).map(str::to_owned).collect::<Vec<_>>()
        });
        let unclosed = unclosed
            .iter()
            .map(|line| format!("line {line} opens a quote that is never closed; it is read as one row"));
        notices.extend(unclosed);

        let headings = headings.unwrap_or_default();
        let rows: Vec<Row> = rows.into_iter().map(|(line, cells)| Row::new(line, cells)).collect();
        let width = rows.iter().map(|row| row.source.len()).fold(headings.len(), usize::max);
        let column = |index| Column::of(index, headings.get(index).map_or("", String::as_str), &rows);
        let mut table = Table {
            all: (0..width).map(column).collect(),
            columns: Vec::new(),
            rows,
            notices,
            headed: headings.len(),
            separator,
            picks: Default::default(),
            roles_notice: None,
            identifying: Vec::new(),
        };
        table.arrange();
        Ok(table)
    }

    /// Returns the character between two cells of the file.
    pub fn separator(&self) -> u8 {
        self.separator
    }

    /// Returns whether the heading of a column says that it holds a name, an ID or an address of a student.
    pub fn identifies(&self, column: usize) -> bool {
        self.identifying.get(column) == Some(&true)
    }

    /// Returns whether a student claims that the challenge is impossible.
    pub fn has_claims(&self) -> bool {
        let claims =
            |answer: &Answer| matches!(answer, Answer::Link(link) if carries_claim(link)) || *answer == Answer::Claim;
        self.rows.iter().flat_map(|row| &row.answers).any(claims)
    }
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

/// Returns whether the row is a remark such as "# exported on Monday", a code fence, a summary, or the line of field names
/// below the heading of a Qualtrics export. A heading can begin with a column "#".
fn is_comment(cells: &[Cell]) -> bool {
    let is_remark = ["# ", "```", "{\"ImportId\""].iter().any(|start| cells[0].text.starts_with(start));
    let is_summary = SUMMARIES.contains(&cells[0].text.to_lowercase().as_str())
        && !cells[1..].iter().any(|cell| cell.text.contains(char::is_alphabetic));
    (is_remark || is_summary) && cells.iter().all(|cell| cell.answers.is_empty())
}

fn texts(cells: &[Cell]) -> impl Iterator<Item = &str> {
    cells.iter().map(|cell| cell.text.as_str())
}

fn quote(cells: &[Cell]) -> String {
    shorten(texts(cells).filter(|text| !text.is_empty()).collect::<Vec<_>>().join(", "), SHOWN_CHARS)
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
