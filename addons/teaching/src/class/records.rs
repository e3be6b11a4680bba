//! Splits CSV text into records and cells (RFC 4180). Detects the separator, and recovers from unclosed quotes.

use super::error::TableError;
use super::{bounds, wrapped_links};
use consensus_simulation::scenario::link;
use csv::{ReaderBuilder, StringRecord};

/// The separators that tables use. Where two fit equally well the earlier one is taken: names often hold commas.
const SEPARATORS: [u8; 4] = *b"\t;,|";

/// The separator is chosen from this many bytes at the start of the text.
const SAMPLE_BYTES: usize = 64 << 10;

/// Each unclosed quote costs one more pass over the text, so their number is limited.
const MAX_UNCLOSED_QUOTES: usize = 20;

/// A row of the file. Rows without any letter or digit are skipped.
pub(super) struct Record {
    /// The line on which it begins, from 1.
    pub line: usize,
    pub cells: StringRecord,
}

/// The records of a table.
pub(super) struct Records {
    pub separator: u8,
    pub records: Vec<Record>,
    /// The lines on which a quote opens a cell and none closes it. Their quotes were read as text.
    pub unclosed: Vec<usize>,
}

/// Parses CSV whose lines end in `\n`. Fails if it exceeds a size limit or has too many unclosed quotes.
pub(super) fn read(text: &str) -> Result<Records, TableError> {
    let (declared, text) = declared_separator(text);
    let separator = declared.unwrap_or_else(|| likely_separator(text));
    if text.bytes().filter(|byte| *byte == separator).count() > bounds::SEPARATORS {
        return Err(TableError::TooManyCells { max: bounds::SEPARATORS });
    }
    split_records(&wrapped_links::join(text), separator)
}

/// Reads Excel's first line `sep=;`. The text that is returned has an empty line in its place.
fn declared_separator(text: &str) -> (Option<u8>, &str) {
    let (first, rest) = text.split_at(text.find('\n').unwrap_or(text.len()));
    match first.trim_matches('"').as_bytes() {
        [b's' | b'S', b'e' | b'E', b'p' | b'P', b'=', separator, ..] if SEPARATORS.contains(separator) => {
            (Some(*separator), rest)
        }
        _ => (None, text),
    }
}

/// Guesses the separator: the one that leaves the fewest unsplit rows and stray quotes. On a tie, prefers the one that
/// leaves the fewest links preceded by other text in their cell.
fn likely_separator(text: &str) -> u8 {
    // The semicolon of `&amp;` separates nothing.
    let sample = text[..text.floor_char_boundary(SAMPLE_BYTES)].replace("&quot;", "");
    let sample = html_escape::decode_html_entities(&sample);
    let used: Vec<u8> = SEPARATORS.into_iter().filter(|separator| sample.as_bytes().contains(separator)).collect();
    let penalty = |separator: &u8| {
        let (mut defects, mut links_with_text) = (0, 0);
        for record in reader_builder(*separator).from_reader(sample.as_bytes()).into_records().flatten() {
            let stray_quotes = record.as_slice().matches('"').count();
            let is_unsplit = record.len() == 1;
            // An unsplit row weighs as much as a pair of stray quotes.
            defects += 2 * usize::from(is_unsplit) + stray_quotes;
            let first_links = record.iter().filter_map(|cell| link::find(cell.trim_start()).next());
            links_with_text += first_links.filter(|link| link.span.start > 0).count();
        }
        (defects, links_with_text)
    };
    match used[..] {
        [only] => only,
        _ => used.into_iter().min_by_key(penalty).unwrap_or(b','),
    }
}

fn reader_builder(separator: u8) -> ReaderBuilder {
    let mut builder = ReaderBuilder::new();
    builder.delimiter(separator).has_headers(false).flexible(true);
    builder
}

fn split_records(text: &str, separator: u8) -> Result<Records, TableError> {
    let mut table = Records { separator, records: Vec::new(), unclosed: Vec::new() };
    let mut rest = text;
    let mut line = 1;
    let mut reader = reader_builder(separator).from_reader(rest.as_bytes());
    let mut cells = StringRecord::new();
    loop {
        let start = reader.position().byte();
        if !reader.read_record(&mut cells).map_err(|error| TableError::Record { line, cause: error.into() })? {
            return Ok(table);
        }
        let mut length = (reader.position().byte() - start) as usize;
        let source = rest[..length].trim_start_matches('\n');
        let blank_lines = length - source.len();
        let first_line = line + blank_lines;
        if !closes_its_quotes(source, &cells, separator) {
            // The unclosed cell would include the following rows. Split this line alone, and restart the reader after
            // it.
            table.unclosed.push(first_line);
            if table.unclosed.len() > MAX_UNCLOSED_QUOTES {
                return Err(TableError::UnclosedQuotes { first_line: table.unclosed[0] });
            }
            let line_text = source.lines().next().unwrap_or_default();
            cells = line_text.split(char::from(separator)).map(|cell| cell.trim_matches('"')).collect();
            length = blank_lines + line_text.len();
            reader = reader_builder(separator).from_reader(&rest.as_bytes()[length..]);
        }
        line += rest[..length].matches('\n').count();
        rest = &rest[length..];
        if cells.as_slice().contains(char::is_alphanumeric) {
            if cells.len() > bounds::COLUMNS {
                return Err(TableError::TooManyColumns { line: first_line, found: cells.len(), max: bounds::COLUMNS });
            }
            if table.records.len() == bounds::ROWS {
                return Err(TableError::TooManyRows { max: bounds::ROWS });
            }
            table.records.push(Record { line: first_line, cells: cells.iter().collect() });
        }
    }
}

/// Returns whether every multi-line cell is properly enclosed in quotes in `source`, the raw text of its record.
fn closes_its_quotes(source: &str, cells: &StringRecord, separator: u8) -> bool {
    let mut rest = source;
    cells.iter().filter(|cell| cell.contains('\n')).all(|cell| {
        let quoted = |cell: &str| rest.split_once(&format!("\"{}\"", cell.replace('"', "\"\"")));
        // Spaces after the closing quote have become part of the cell.
        let Some((_, after)) = quoted(cell).or_else(|| quoted(cell.trim_end_matches(' '))) else { return false };
        rest = after;
        after.trim_start_matches(' ').bytes().next().is_none_or(|next| next == separator || next == b'\n')
    })
}
