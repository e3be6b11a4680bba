//! Turns `serde_json` syntax errors into advice on common mistakes in hand-written JSON, such as comments or single
//! quotes.

use crate::input::FileError;
use thiserror::Error;

/// Why a text cannot be parsed as JSON. Lines and columns start at 1.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum JsonError {
    /// The bytes are not text.
    #[error(transparent)]
    File(#[from] FileError),
    #[error("not JSON: the text is empty")]
    Empty,
    #[error("not JSON: the text ends at line {line}, before all brackets and quotes are closed")]
    UnexpectedEnd { line: usize },
    #[error("not JSON: a string on line {line} has a line break or a tab; close it, or write \\n or \\t")]
    ControlCharacter { line: usize },
    /// A mistake with a known fix, such as a comment or a trailing comma.
    #[error("not JSON: {mistake} at line {line} column {column}; {advice}")]
    CommonMistake { line: usize, column: usize, mistake: &'static str, advice: &'static str },
    /// Any other syntax error, with the message of `serde_json`.
    #[error("not JSON: {message} at line {line} column {column}")]
    Parser { line: usize, column: usize, message: String },
    #[error("{path}: given twice at line {line} column {column}")]
    DuplicateField { path: String, line: usize, column: usize },
}

/// Follows the path in the error for a duplicate field, which can pass through `serde` only as text.
pub(crate) const DUPLICATE_SUFFIX: &str = ": given twice";

/// Each entry holds the prefixes that identify a mistake at the error's location, its description, and how to fix it.
const MISTAKES: &[(&[&str], &str, &str)] = &[
    (&["//", "/*", "#"], "a comment", "JSON allows no comments, so remove it"),
    (&["'"], "a single quote", "write strings between double quotes"),
    (&["“", "”", "„", "‘", "’", "«", "»"], "a typographic quote", "write strings between straight double quotes"),
    (
        &["\u{a0}", "\u{202f}", "\u{200b}", "\u{3000}", "\u{feff}"],
        "an invisible character",
        "type a plain space in its place",
    ),
    (&["True", "False", "TRUE", "FALSE", "None", "NULL"], "a capitalised word", "write true, false or null"),
    (&["NaN", "Infinity"], "a number that JSON does not have", "write a finite number"),
    (&["−", "–"], "a dash", "write a minus as a plain hyphen"),
    (&["```"], "a code fence", "keep only the text between the fences"),
];

/// Identifies the mistake in `text` that caused `error`.
pub(crate) fn explain(text: &str, error: &serde_json::Error) -> JsonError {
    let (line_number, column) = (error.line(), error.column());
    let message = error.to_string();
    if let Some((path, _)) = message.rsplit_once(DUPLICATE_SUFFIX) {
        return JsonError::DuplicateField { path: path.to_owned(), line: line_number, column };
    }
    if text.trim().is_empty() {
        return JsonError::Empty;
    }
    if error.is_eof() {
        return JsonError::UnexpectedEnd { line: line_number };
    }
    // The parser counts bytes, and an editor counts characters.
    let line = text.split('\n').nth(line_number.saturating_sub(1)).unwrap_or_default();
    let (before, rest) = line.split_at(line.floor_char_boundary(column.saturating_sub(1)));
    let char_column = before.chars().count() + 1;
    let message = message.rsplit_once(" at line ").map_or(message.as_str(), |(message, _)| message);

    if message.starts_with("control character") {
        // Column 0 means that the parser has just consumed the line break, so the string is on the previous line.
        let line = if column == 0 { line_number - 1 } else { line_number };
        return JsonError::ControlCharacter { line };
    }
    match common_mistake(text, rest, message) {
        Some((mistake, advice)) => JsonError::CommonMistake { line: line_number, column: char_column, mistake, advice },
        None => JsonError::Parser { line: line_number, column: char_column, message: message.to_owned() },
    }
}

/// Returns the description of a recognised mistake and how to fix it. `rest_of_line` starts at the error's location.
fn common_mistake(text: &str, rest_of_line: &str, parser_message: &str) -> Option<(&'static str, &'static str)> {
    if parser_message == "invalid escape" {
        return Some(("a lone backslash", "write \\\\ for a backslash"));
    }
    for &(prefixes, mistake, advice) in MISTAKES {
        if prefixes.iter().any(|prefix| rest_of_line.starts_with(prefix)) {
            return Some((mistake, advice));
        }
    }
    if parser_message == "trailing comma" {
        return Some(("a trailing comma before the bracket", "remove the comma"));
    }

    let expects_token = matches!(parser_message, "key must be a string" | "expected value" | "expected ident");
    let starts_like_json = text.trim_start().starts_with(['{', '[']);
    if expects_token && starts_like_json && rest_of_line.starts_with(char::is_alphabetic) {
        return Some(("a word without quotes", "put it between double quotes"));
    }
    None
}
