//! Marks the homework of a whole class from a table exported by a spreadsheet, a form or a learning platform.
//!
//! Each student submits a link that encodes a recorded run, or a *claim* that the challenge is impossible.
//!
//! [`Table::read`] finds the students and what they handed in, [`Table::choose`] corrects its columns,
//! [`likely_challenges`] finds the challenge, [`mark`] marks a row, and [`to_csv`] writes the marks. `docs/homework.md`
//! gives the rules.
//!
//! # Accepted input
//!
//! - **Encoding:** UTF-8, UTF-16 with a byte order mark, or an older one such as Windows-1252, with a notice. Any line
//!   endings.
//! - **Format:** CSV as in RFC 4180, with commas, semicolons, tabs or bars; Excel's `sep=` line; or a plain list. A
//!   workbook must be saved as CSV first.
//! - **Heading:** a line at the top that has common headings such as "Name", or else text in the column of the links.
//!   It may quote the link to the task. Lines above it, lines that begin with `# `, and rows such as "Overall average"
//!   are skipped, and a notice quotes them.
//! - **Link:** anywhere in its cell, within text, HTML or Markdown. It may be escaped (`%23`, `&amp;`), wrapped in a
//!   redirect (Safe Links, URL Defense), or split over lines: its checksum shows whether the pieces fit.
//! - **Unclosed quote:** the line is read as one row, with a notice.

mod answer_column;
mod cell;
mod column;
mod error;
mod export;
mod flag;
mod heading;
mod id_column;
mod marks;
mod meaning;
mod name_column;
mod records;
mod roles;
mod row;
pub(crate) mod spans;
mod table;
mod wrapped_links;

pub use column::Role;
pub use consensus_engine::learning::CLAIM;
pub use error::TableError;
pub use export::to_csv;
pub(crate) use export::{csv, escape_formulas};
pub use flag::Flag;
pub use id_column::Fits;
pub use marks::{Mark, Score, Status, likely_challenges, mark};
pub(crate) use marks::{mark_link, mark_row, named_challenge};
pub use row::Row;
pub(crate) use row::id_within;
pub use table::Table;

use consensus_engine::learning::challenge::Challenge;
use consensus_engine::learning::grade::grade_claim;
use consensus_simulation::scenario::link;

/// Size limits. A table that exceeds any of them except `LINKS` is rejected before any row is marked.
pub mod bounds {
    /// Bytes of the file.
    pub const BYTES: usize = 64 << 20;
    /// Rows that are not empty.
    pub const ROWS: usize = 50_000;
    /// Cells of one row.
    pub const COLUMNS: usize = 1_000;
    /// Separators between cells in the whole file.
    pub const SEPARATORS: usize = 2_000_000;
    /// Different links in one row. A row with more is unreadable.
    pub const LINKS: usize = 10;
}

/// Returns whether a submission claims that the challenge is impossible.
pub fn claims(link: &str) -> bool {
    match link::best(link) {
        Some(found) => cell::carries_claim(&found),
        None => link.rsplit('&').next().is_some_and(cell::is_claim),
    }
}

/// Marks the rows one by one. All claims have the same grade, so the checker searches at most once.
pub fn mark_all(challenge: &Challenge, rows: &[Row], threads: usize) -> impl Iterator<Item = Mark> {
    let mut claim_grade = None;
    rows.iter().map(move |row| {
        let search = || grade_claim(challenge, threads).map_err(|error| error.to_string());
        let cached_grade = || claim_grade.get_or_insert_with(search).clone();
        mark(challenge, row, cached_grade)
    })
}
