//! Finds the boundaries of *forms* (syntactic elements) in EDN, Clojure's data notation, without parsing them.
//!
//! This lets the history parser skip unknown fields, which can hold anything that Clojure prints: `##Inf`, `1N`,
//! regular expressions, objects and exceptions.

use super::skip_separators;

/// Returns the forms of the map, vector or list with which `text` begins, and its length in bytes. Returns `None` if
/// its brackets do not match.
pub(super) fn split_collection(text: &str) -> Option<(Vec<&str>, usize)> {
    let closing = closing_bracket(*text.as_bytes().first()?)?;
    let mut forms = Vec::new();
    let mut rest = &text[1..];
    // Each `#_` discards one of the following forms.
    let mut to_discard = 0;
    loop {
        rest = skip_separators(rest);
        if let Some(after) = rest.strip_prefix(char::from(closing)) {
            return Some((forms, text.len() - after.len()));
        }
        if let Some(after) = rest.strip_prefix("#_") {
            rest = after;
            to_discard += 1;
            continue;
        }
        let after = skip_form(rest)?;
        match to_discard {
            0 => forms.push(&rest[..rest.len() - after.len()]),
            _ => to_discard -= 1,
        }
        rest = after;
    }
}

/// Returns the text after the form with which `text` begins.
pub(super) fn skip_form(mut text: &str) -> Option<&str> {
    loop {
        match text.as_bytes() {
            // An object that Clojure cannot print as data: `#<…>`.
            [b'#', b'<', ..] => return Some(&text[text.find('>')? + 1..]),
            // The `#` of a set, a function, a regular expression or a variable reference.
            [b'#', b'{' | b'(' | b'"' | b'\'', ..] => text = &text[1..],
            // A tag belongs to the form after it.
            [b'#', second, ..] if *second != b'#' => text = skip_separators(skip_token(text)?),
            [b'"', ..] => return skip_string(text),
            [b'{' | b'[' | b'(', ..] => return skip_brackets(text),
            _ => return skip_token(text),
        }
    }
}

/// Returns the text after the bracket that closes the one with which `text` begins.
fn skip_brackets(mut text: &str) -> Option<&str> {
    let mut expected_brackets = Vec::new();
    loop {
        let first = *text.as_bytes().first()?;
        text = match closing_bracket(first) {
            Some(bracket) => {
                expected_brackets.push(bracket);
                &text[1..]
            }
            None if expected_brackets.last() == Some(&first) => {
                expected_brackets.pop();
                &text[1..]
            }
            None if first == b'"' => skip_string(text)?,
            None => skip_token(text)?,
        };
        if expected_brackets.is_empty() {
            return Some(text);
        }
        text = skip_separators(text);
    }
}

/// Returns the text after the string with which `text` begins.
pub(super) fn skip_string(text: &str) -> Option<&str> {
    // Treat the opening quote as escaped, so that it does not end the string.
    let mut escaped = true;
    let end = text.bytes().position(|byte| {
        let ends = byte == b'"' && !escaped;
        escaped = byte == b'\\' && !escaped;
        ends
    })?;
    Some(&text[end + 1..])
}

/// Returns the text after a leading symbol, keyword, number or character, or `None` if there is none.
fn skip_token(text: &str) -> Option<&str> {
    // In a character literal such as `\}`, the character after the backslash is not a delimiter.
    let start =
        text.strip_prefix('\\').and_then(|rest| rest.chars().next()).map_or(0, |character| 1 + character.len_utf8());
    let rest = text[start..]
        .trim_start_matches(|character: char| !character.is_whitespace() && !",;\"()[]{}".contains(character));
    (rest.len() < text.len()).then_some(rest)
}

fn closing_bracket(bracket: u8) -> Option<u8> {
    match bracket {
        b'{' => Some(b'}'),
        b'[' => Some(b']'),
        b'(' => Some(b')'),
        _ => None,
    }
}
