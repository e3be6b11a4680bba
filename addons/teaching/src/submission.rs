//! Extracts the JavaScript code from students' submissions, without running it. A submission is a file, or a row in a
//! class's spreadsheet with playground links, which embed the code.

use crate::class::{self, Table};
use consensus_simulation::input::{self, FileError};
use consensus_simulation::scenario::{bounds, json, link, program};
use consensus_workbench::limits;
use thiserror::Error;

/// Why no code can be extracted from a submission.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum SubmissionError {
    /// The file is too large, or is not text.
    #[error(transparent)]
    File(#[from] FileError),
    /// The file has only white space.
    #[error("the file is empty")]
    Empty,
    /// The link was truncated or altered.
    #[error("the link is damaged: some of it is missing or changed")]
    DamagedLink,
    /// The link or scenario embeds no program.
    #[error("this run has no JavaScript in it")]
    NoCode,
    /// A row of the spreadsheet has no link.
    #[error("there is no link to a run")]
    NoLink,
    /// A row of the spreadsheet has more than `max` links.
    #[error("the row has more than {max} links")]
    TooManyLinks { max: usize },
}

/// Returns the code in `file`, which holds JavaScript, a link or a scenario.
pub fn code(file: &[u8]) -> Result<String, SubmissionError> {
    input::check_size(file.len() as u64, bounds::FILE_BYTES)?;
    let text = input::text(file)?;
    let is_json = json::parse(file).is_ok();
    // A program can mention a link in a comment, so a call of `protocol` takes precedence.
    let is_javascript = !is_json && (text.contains("protocol(") || link::find(&text).next().is_none());
    if is_javascript {
        if text.trim().is_empty() {
            return Err(SubmissionError::Empty);
        }
        input::check_size(text.len() as u64, limits::CODE_BYTES)?;
        return Ok(text.into_owned());
    }
    embedded_code(&text)
}

/// Returns the code that is embedded in a link or a scenario.
fn embedded_code(text: &str) -> Result<String, SubmissionError> {
    program::peek(text).map(|source| source.code).ok_or_else(|| match link::best(text) {
        Some(link) if !link.intact => SubmissionError::DamagedLink,
        _ => SubmissionError::NoCode,
    })
}

/// What a student has handed in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Submission {
    /// The name of the student.
    pub name: String,
    /// The 1-based line number in the spreadsheet.
    pub line: usize,
    /// The distinct programs in the row's links.
    pub codes: Vec<String>,
    /// Why the row has no program, or why one of its links has none.
    pub error: Option<String>,
}

impl Submission {
    /// Creates a submission that does not come from a spreadsheet. Its `line` is 0.
    pub fn new(name: String, codes: Vec<String>, error: Option<String>) -> Submission {
        Submission { name, line: 0, codes, error }
    }
}

/// Returns one submission per row of `table`, from the links in its answer columns.
pub fn of_table(table: &Table) -> Vec<Submission> {
    let mut submissions = Vec::new();
    for row in &table.rows {
        let mut submission = Submission { name: row.name.clone(), line: row.line, codes: Vec::new(), error: None };
        match row.links().count() {
            0 => submission.error = Some(SubmissionError::NoLink.to_string()),
            1..=class::bounds::LINKS => {
                for link in row.links() {
                    match embedded_code(&link.run) {
                        Ok(code) if submission.codes.contains(&code) => {}
                        Ok(code) => submission.codes.push(code),
                        Err(error) => submission.error = Some(error.to_string()),
                    }
                }
            }
            _ => submission.error = Some(SubmissionError::TooManyLinks { max: class::bounds::LINKS }.to_string()),
        }
        submissions.push(submission);
    }
    submissions
}
