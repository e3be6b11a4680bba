//! The errors of reading a table of submissions.

use consensus_simulation::input::FileError;

/// Why a table of submissions or a class list cannot be read. Lines are counted from 1.
#[derive(Debug, thiserror::Error)]
pub enum TableError {
    /// The file is too large, or is not text.
    #[error(transparent)]
    File(#[from] FileError),
    /// The file has another text format, such as JSON.
    #[error("the file is {format}; save the submissions as CSV")]
    NotCsv { format: &'static str },
    /// The CSV parser cannot read the record at `line`.
    #[error("line {line}: {cause}")]
    Record { line: usize, cause: std::io::Error },
    /// There are too many unclosed quotes to recover from.
    #[error("line {first_line} and many others open a quote that is never closed")]
    UnclosedQuotes { first_line: usize },
    /// The whole table has too many cells.
    #[error("the table has more than {max} cells; remove the columns you do not need")]
    TooManyCells { max: usize },
    /// One row has too many cells.
    #[error("line {line} has {found} cells; at most {max} are read")]
    TooManyColumns { line: usize, found: usize, max: usize },
    /// The table has too many non-empty rows.
    #[error("the table has more than {max} rows; split it into several files")]
    TooManyRows { max: usize },
    /// No row has a link or a claim. `has_answer_text` is true if a column for answers holds other text.
    #[error(
        "the file has no submissions; each row needs a name and a link{}",
        if *has_answer_text { ", and Moodle exports only the text of a hyperlink" } else { "" }
    )]
    NoSubmissions { has_answer_text: bool },
}
