//! Splits a history file in JSON or EDN (Clojure's data notation) into records, and parses them one at a time.
//!
//! A *record* is a map, or a row such as `[0 :ok :read 1]`. An array may enclose the records. Its brackets are only
//! skipped, so that it is never built in memory.

use super::super::error::{EntryError, HistoryError};
use super::super::history::{MAX_LINE_BYTES, Notation};
use super::other_fields::OtherFields;
use super::skipped::is_other_output;
use super::{Fields, FieldsCallback, Malformed, edn, json, keyword, porcupine, quoted, skip_separators};

/// An enclosing array whose end has not been reached yet.
#[derive(Clone, Copy)]
struct OpenArray {
    closing_bracket: char,
    line: usize,
}

/// Passes the known fields of each record to `on_fields`, and returns the unknown fields.
pub(super) fn read(
    text: &str,
    notation: Notation,
    on_fields: &mut FieldsCallback<'_>,
) -> Result<OtherFields, HistoryError> {
    let mut other_fields = OtherFields::default();
    let mut open_array: Option<OpenArray> = None;
    let mut cursor = Cursor { rest: text, line: 1 };

    while let Some(next) = cursor.skip_to_token() {
        let Cursor { rest, line } = cursor;
        if begins_with_record(rest) {
            let (mut fields, length) = parse_record(rest, notation, line)?;
            let record = &rest[..length];
            cursor.advance(length);
            if is_other_output(record, &fields) {
                continue;
            }
            if !fields.is_nemesis() && !fields.is_marker() {
                other_fields.add(line, record, notation, &mut fields);
            }
            emit(record, fields, line, on_fields)?;
            continue;
        }

        open_array = match (open_array, next) {
            (None, '[') => Some(OpenArray { closing_bracket: ']', line }),
            (None, '(') => Some(OpenArray { closing_bracket: ')', line }),
            (Some(array), _) if next == array.closing_bracket => None,
            _ => return Err(EntryError::NotAnEntry { found: quoted(rest) }.at_line(line)),
        };
        cursor.advance(next.len_utf8());
    }

    match open_array {
        Some(array) => Err(EntryError::UnclosedArray { bracket: array.closing_bracket }.at_line(array.line)),
        None => other_fields.misnamed.check().map(|()| other_fields),
    }
}

/// Returns whether `text` begins with a map, a tagged map or a row. Unlike an enclosing array, a row begins with a
/// number, a name, a keyword or a string.
fn begins_with_record(text: &str) -> bool {
    match text.strip_prefix(['[', '(']).map(skip_separators) {
        Some(inside) => inside.starts_with(|first: char| first.is_alphanumeric() || matches!(first, ':' | '"')),
        None => text.starts_with(['{', '#']),
    }
}

/// Parses the record at the start of `text`, and returns its fields and its length in bytes.
fn parse_record(text: &str, notation: Notation, line: usize) -> Result<(Fields, usize), HistoryError> {
    let window = &text[..text.floor_char_boundary(MAX_LINE_BYTES)];
    let is_truncated = window.len() < text.len();
    let parsed = if notation == Notation::Json { json::parse_entry(window) } else { edn::parse_entry(window) };
    parsed.map_err(|malformed| match malformed {
        Malformed::Unfinished if is_truncated => EntryError::TooLong { max_bytes: MAX_LINE_BYTES }.at_line(line),
        Malformed::Unfinished => EntryError::UnexpectedEndOfFile.at_line(line),
        Malformed::Syntax { cause, line_offset } => cause.at_line(line + line_offset),
    })
}

/// Calls `on_fields`. If it rejects a record in a known but unsupported format, the error names that format.
fn emit(record: &str, fields: Fields, line: usize, on_fields: &mut FieldsCallback<'_>) -> Result<(), HistoryError> {
    let is_invocation = keyword(&fields.kind).as_deref() == Some("invoke");
    on_fields(line as u32, fields).map_err(|cause| {
        let format_error = if is_invocation { None } else { porcupine::unsupported_error(record) };
        format_error.unwrap_or(cause).at_line(line)
    })
}

/// The unread text, and the line on which it begins.
struct Cursor<'a> {
    rest: &'a str,
    line: usize,
}

impl Cursor<'_> {
    fn advance(&mut self, length: usize) {
        let (consumed, rest) = self.rest.split_at(length);
        self.line += consumed.bytes().filter(|byte| *byte == b'\n').count();
        self.rest = rest;
    }

    /// Skips separators, and returns the next character without consuming it.
    fn skip_to_token(&mut self) -> Option<char> {
        self.advance(self.rest.len() - skip_separators(self.rest).len());
        self.rest.chars().next()
    }
}
