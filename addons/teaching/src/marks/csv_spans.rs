//! Finds the byte range of each cell in a CSV file, so that a cell can be replaced without rewriting the rest. CSV
//! libraries do not report these ranges.

use std::ops::Range;

const BYTE_ORDER_MARK: char = '\u{feff}';

/// The location of one CSV record.
pub struct Record {
    /// The one-based number of the line on which the record starts.
    pub line: usize,
    /// The byte range of each cell, including its quotes.
    pub cells: Vec<Range<usize>>,
}

impl Record {
    /// Returns a cell without the quotes and spaces around it.
    pub fn cell<'a>(&self, text: &'a str, column: usize) -> &'a str {
        text[self.cells[column].clone()].trim_matches(['"', ' '])
    }

    /// Returns the exact content of a cell, with its quoting undone.
    pub fn content(&self, text: &str, column: usize) -> String {
        let raw = &text[self.cells[column].clone()];
        match raw.strip_prefix('"') {
            Some(rest) => rest.strip_suffix('"').unwrap_or(rest).replace("\"\"", "\""),
            None => raw.to_owned(),
        }
    }
}

/// Returns the non-empty records of a CSV text.
pub fn records(text: &str, separator: u8) -> impl Iterator<Item = Record> {
    let bytes = text.as_bytes();
    let mut offset = text.len() - text.trim_start_matches(BYTE_ORDER_MARK).len();
    let mut line = 1;
    let next_record = move || {
        if offset >= bytes.len() {
            return None;
        }
        let mut record = Record { line, cells: Vec::new() };
        let mut cell_start = offset;
        let mut in_quotes = false;
        while let Some(&byte) = bytes.get(offset) {
            let is_line_break = matches!(byte, b'\r' | b'\n');
            let length = if bytes[offset..].starts_with(b"\r\n") { 2 } else { 1 };
            if is_line_break {
                line += 1;
            }
            // Quotes matter only in a cell that starts with one. An escaped quote ("") toggles the state twice.
            if byte == b'"' && bytes[cell_start] == b'"' {
                in_quotes = !in_quotes;
            }
            offset += length;
            if !in_quotes && (is_line_break || byte == separator) {
                record.cells.push(cell_start..offset - length);
                cell_start = offset;
                if is_line_break {
                    return Some(record);
                }
            }
        }
        record.cells.push(cell_start..offset);
        Some(record)
    };
    std::iter::from_fn(next_record).filter(|record| record.cells.iter().any(|cell| !cell.is_empty()))
}
