//! Entries as JSON objects and arrays.

use super::{Fields, Malformed, forms};
use serde::de::DeserializeOwned;

/// What Python and JavaScript write for numbers that JSON does not have.
const NOT_FINITE: [&str; 3] = ["-Infinity", "Infinity", "NaN"];

/// Reads the object or the row with which `text` begins.
pub(super) fn first(text: &str) -> Result<(Fields, usize), Malformed> {
    if text.starts_with('[') {
        let (columns, length) = tolerantly(text)?;
        return Ok((Fields::of_row(columns)?, length));
    }
    tolerantly(text)
}

/// Reads the value with which `text` begins, also if it has numbers that are not finite.
pub(super) fn tolerantly<T: DeserializeOwned>(text: &str) -> Result<(T, usize), Malformed> {
    strictly(text).or_else(|error| strictly(&with_finite_numbers(text).ok_or(error)?))
}

fn strictly<T: DeserializeOwned>(text: &str) -> Result<(T, usize), Malformed> {
    let mut values = serde_json::Deserializer::from_str(text).into_iter();
    match values.next() {
        Some(Ok(value)) => Ok((value, values.byte_offset())),
        Some(Err(error)) if !error.is_eof() => {
            let sentence = error.to_string();
            let cause = sentence.rsplit_once(" at line ").map_or(sentence.as_str(), |(cause, _)| cause);
            Err(Malformed::Syntax(format!("not valid JSON: {cause}"), error.line().saturating_sub(1)))
        }
        _ => Err(Malformed::Unfinished),
    }
}

/// Returns the entry with which `text` begins, with an empty object in the place of each number that is not finite. Such
/// a value is refused only where it matters.
fn with_finite_numbers(text: &str) -> Option<String> {
    let mut rest = &text[..forms::within(text)?.1];
    let mut entry = String::new();
    while !rest.is_empty() {
        let (outside, string) = rest.split_at(rest.find('"').unwrap_or(rest.len()));
        let replace = |part: String, word: &&str| part.replace(word, &format!("{:1$}", "{}", word.len()));
        entry += &NOT_FINITE.iter().fold(outside.to_owned(), replace);
        rest = forms::skip_string(string).unwrap_or_default();
        entry += &string[..string.len() - rest.len()];
    }
    Some(entry)
}
