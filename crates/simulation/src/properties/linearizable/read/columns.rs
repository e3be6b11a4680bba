//! Parses history entries written as columns of process, type, function and value: `3 :ok :cas [1 2]`.
//!
//! In a log file, an entry may follow the logger's prefix. Lines without an entry are skipped.

use super::super::error::{EntryError, HistoryError};
use super::{
    Fields, FieldsCallback, MAX_LINE_BYTES, Malformed, begins_with_row, edn, parse_function, parse_kind, quoted,
};
use serde_json::Value as Json;

/// Passes each client entry to `on_fields`. Fails if the text is not blank but contains no entry.
pub(super) fn read(text: &str, on_fields: &mut FieldsCallback<'_>) -> Result<(), HistoryError> {
    let mut found_entry = false;
    for (line_number, line) in (1..).zip(text.lines()) {
        let Some(entry) = find_entry(line) else { continue };
        if entry.len() > MAX_LINE_BYTES {
            return Err(EntryError::TooLong { max_bytes: MAX_LINE_BYTES }.at_line(line_number));
        }
        found_entry = true;
        parse_fields(entry)
            .and_then(|fields| on_fields(line_number as u32, fields))
            .map_err(|cause| cause.at_line(line_number))?;
    }
    match (1..).zip(text.lines()).find(|(_, line)| !line.trim().is_empty()) {
        Some((line_number, line)) if !found_entry => {
            Err(EntryError::UnknownNotation { found: quoted(line.trim()) }.at_line(line_number))
        }
        _ => Ok(()),
    }
}

/// Returns the entry in `line` without the logger's prefix, if there is one.
fn find_entry(line: &str) -> Option<&str> {
    let mut rest = line.trim_start();
    let mut colons = Colons::Optional;
    // A semicolon starts a comment.
    while !rest.is_empty() && !rest.starts_with(';') {
        if begins_with_row(rest) || begins_with_columns(rest, colons) {
            return Some(rest);
        }
        (_, rest) = split_column(rest);
        colons = Colons::Required;
    }
    None
}

/// Whether a type or function must be written as `:ok` instead of `ok`. After a logger's prefix it must, to distinguish
/// an entry from other log output.
#[derive(Clone, Copy)]
enum Colons {
    Optional,
    Required,
}

impl Colons {
    /// Returns `column` without its colon, or `None` if a required colon is missing.
    fn strip(self, column: &str) -> Option<&str> {
        match self {
            Colons::Optional => Some(column.strip_prefix(':').unwrap_or(column)),
            Colons::Required => column.strip_prefix(':'),
        }
    }
}

/// Returns whether `text` begins with a process, a type and a function. A known type or a known function is enough, so
/// that a damaged entry is rejected instead of skipped.
fn begins_with_columns(text: &str, colons: Colons) -> bool {
    let (process, rest) = split_column(text);
    if !process.bytes().all(|byte| byte.is_ascii_digit()) {
        return false;
    }

    let (kind_column, rest) = split_column(rest);
    let (function_column, _) = split_column(rest);
    let Some(kind) = colons.strip(kind_column) else { return false };
    match colons.strip(function_column) {
        Some(function) => parse_kind(kind).is_some() || parse_function(function).is_some(),
        None => parse_kind(kind).is_some() && rest.is_empty(),
    }
}

/// Reads the first four columns. A fifth one describes an error.
fn parse_fields(entry: &str) -> Result<Fields, EntryError> {
    let cause = |malformed| match malformed {
        Malformed::Unfinished => EntryError::UnexpectedEndOfLine,
        Malformed::Syntax { cause, .. } => cause,
    };
    if begins_with_row(entry) {
        return edn::parse_entry(entry).map(|(fields, _)| fields).map_err(cause);
    }
    let (process, rest) = split_column(entry);
    let (kind, rest) = split_column(rest);
    let (f, rest) = split_column(rest);
    let has_value = !rest.is_empty() && !matches!(kind.trim_start_matches(':'), "fail" | "info");
    let value = if has_value { Some(edn::value(rest).map_err(cause)?) } else { None };
    let f = if f.is_empty() { Json::Null } else { f.into() };
    Ok(Fields { process: process.into(), kind: kind.into(), f, value, ..Fields::default() })
}

/// Splits off the first column.
fn split_column(text: &str) -> (&str, &str) {
    text.split_once(char::is_whitespace).map_or((text, ""), |(first, rest)| (first, rest.trim_start()))
}
