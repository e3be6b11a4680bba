//! Finds the byte range of each cell in a CSV file, so that a cell can be replaced without rewriting the rest.

use csv_core::{ReadFieldResult, ReaderBuilder};
use std::ops::Range;

const BYTE_ORDER_MARK: char = '\u{feff}';

/// The location of one CSV record.
pub(crate) struct Record {
    /// The one-based number of the line on which the record starts.
    pub line: usize,
    /// The byte range of each cell, including its quotes.
    pub cells: Vec<Range<usize>>,
}

impl Record {
    /// Returns a cell without the quotes and spaces around it.
    pub(crate) fn cell<'a>(&self, text: &'a str, column: usize) -> &'a str {
        text[self.cells[column].clone()].trim_matches(['"', ' '])
    }

    /// Returns the exact content of a cell, with its quoting undone.
    pub(crate) fn content(&self, text: &str, column: usize) -> String {
        let raw = &text[self.cells[column].clone()];
        match raw.strip_prefix('"') {
            Some(rest) => rest.strip_suffix('"').unwrap_or(rest).replace("\"\"", "\""),
            None => raw.to_owned(),
        }
    }
}

/// Returns the non-empty records of a CSV text.
pub(crate) fn records(text: &str, separator: u8) -> Vec<Record> {
    let mut reader = ReaderBuilder::new().delimiter(separator).build();
    let mut unused_content = vec![0; text.len() + 1];
    let mut offset = text.len() - text.trim_start_matches(BYTE_ORDER_MARK).len();
    let mut records = Vec::new();
    let mut record = Record { line: 1, cells: Vec::new() };
    let mut counted_up_to = 0;
    loop {
        // The reader takes the line breaks before a record as a part of its first cell.
        let rest = &text[offset..];
        let start =
            if record.cells.is_empty() { text.len() - rest.trim_start_matches(['\r', '\n']).len() } else { offset };
        let (mut result, length, _) = reader.read_field(rest.as_bytes(), &mut unused_content);
        offset += length;
        let end = if matches!(result, ReadFieldResult::Field { .. }) && length > 0 { offset - 1 } else { offset };
        if result == ReadFieldResult::InputEmpty {
            (result, ..) = reader.read_field(&[], &mut unused_content);
        }
        let ReadFieldResult::Field { record_end } = result else { return records };

        if record.cells.is_empty() {
            record.line += text[counted_up_to..start].replace("\r\n", "\n").matches(['\r', '\n']).count();
            counted_up_to = start;
        }
        record.cells.push(start..end);
        if record_end {
            let cells = std::mem::take(&mut record.cells);
            if cells.iter().any(|cell| !cell.is_empty()) {
                records.push(Record { line: record.line, cells });
            }
        }
    }
}
