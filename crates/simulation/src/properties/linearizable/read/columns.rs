//! Entries as columns: `3 :ok :cas [1 2]`. In a log they follow the prefix of the logger, among other lines.

use super::{Fields, MAX_LINE_BYTES, Malformed, Take, begins_with_row, edn, function, kind, quoted, too_long};
use serde_json::Value as Json;

/// Reads all lines that are entries of clients.
pub(super) fn read(text: &str, take: &mut Take<'_>) -> Result<(), String> {
    let mut any = false;
    for (number, line) in (1..).zip(text.lines()) {
        let Some(entry) = entry(line) else { continue };
        if entry.len() > MAX_LINE_BYTES {
            return Err(too_long(number));
        }
        any = true;
        fields(entry)
            .and_then(|fields| take(number as u32, fields))
            .map_err(|cause| format!("line {number}: {cause}"))?;
    }
    match (1..).zip(text.lines()).find(|(_, line)| !line.trim().is_empty()) {
        Some((number, line)) if !any => Err(format!(
            "line {number}: expected an operation as a JSON object, an EDN map or columns such as \"0 :invoke :read \
             nil\", found {}",
            quoted(line.trim())
        )),
        _ => Ok(()),
    }
}

/// Returns `line` from its process on, if it is the entry of a client. A known type or a known function is enough, so that a
/// damaged entry is refused and not skipped.
fn entry(line: &str) -> Option<&str> {
    let mut rest = line.trim_start();
    // After a prefix, only colons tell an entry from other text.
    let mut begins_line = true;
    while !rest.is_empty() && !rest.starts_with(';') {
        if begins_with_row(rest) {
            return Some(rest);
        }
        let (process, after) = column(rest);
        if process.bytes().all(|byte| byte.is_ascii_digit()) {
            let (second, after) = column(after);
            let [second, third] =
                [second, column(after).0].map(|word| word.strip_prefix(':').or(begins_line.then_some(word)));
            let is_kind = second.and_then(kind).is_some();
            let is_function = third.and_then(function).is_some();
            if is_kind && (third.is_some() || after.is_empty()) || is_function && second.is_some() {
                return Some(rest);
            }
        }
        (rest, begins_line) = (after, false);
    }
    None
}

/// Reads the first four columns. A fifth one describes an error.
fn fields(entry: &str) -> Result<Fields, String> {
    let cause = |malformed| match malformed {
        Malformed::Unfinished => "the line ends within the value".to_owned(),
        Malformed::Syntax(cause, _) => cause,
    };
    if begins_with_row(entry) {
        return edn::first(entry).map(|(fields, _)| fields).map_err(cause);
    }
    let (process, rest) = column(entry);
    let (kind, rest) = column(rest);
    let (f, rest) = column(rest);
    let has_value = !rest.is_empty() && !matches!(kind.trim_start_matches(':'), "fail" | "info");
    let value = has_value.then(|| edn::value(rest)).transpose().map_err(cause)?;
    let f = if f.is_empty() { Json::Null } else { f.into() };
    Ok(Fields { process: process.into(), kind: kind.into(), f, value, ..Fields::default() })
}

/// Splits off the first column.
fn column(text: &str) -> (&str, &str) {
    text.split_once(char::is_whitespace).map_or((text, ""), |(first, rest)| (first, rest.trim_start()))
}
