//! Finds where a form of EDN ends, without reading it. The fields that a history ignores can hold anything that Clojure
//! prints: `##Inf`, `1N`, regular expressions, objects and exceptions.

use super::skip_separators;

/// Returns the forms of the map, vector or list with which `text` begins, and its length in bytes. Returns `None` if
/// its brackets do not match.
pub(super) fn within(text: &str) -> Option<(Vec<&str>, usize)> {
    let closing = closing(*text.as_bytes().first()?)?;
    let (mut forms, mut rest, mut discarded) = (Vec::new(), &text[1..], 0);
    loop {
        rest = skip_separators(rest);
        if let Some(after) = rest.strip_prefix(char::from(closing)) {
            return Some((forms, text.len() - after.len()));
        }
        if let Some(after) = rest.strip_prefix("#_") {
            (rest, discarded) = (after, discarded + 1);
            continue;
        }
        let after = skip(rest)?;
        match discarded {
            0 => forms.push(&rest[..rest.len() - after.len()]),
            _ => discarded -= 1,
        }
        rest = after;
    }
}

/// Returns the text after the form with which `text` begins.
fn skip(mut text: &str) -> Option<&str> {
    loop {
        match text.as_bytes() {
            [b'#', b'<', ..] => return Some(&text[text.find('>')? + 1..]),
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
    let mut open = Vec::new();
    loop {
        let first = *text.as_bytes().first()?;
        text = match closing(first) {
            Some(bracket) => {
                open.push(bracket);
                &text[1..]
            }
            None if open.pop_if(|bracket| *bracket == first).is_some() => &text[1..],
            None if first == b'"' => skip_string(text)?,
            None => skip_token(text)?,
        };
        if open.is_empty() {
            return Some(text);
        }
        text = skip_separators(text);
    }
}

/// Returns the text after the string with which `text` begins.
pub(super) fn skip_string(text: &str) -> Option<&str> {
    let mut escaped = true;
    let end = text.bytes().position(|byte| {
        let ends = byte == b'"' && !escaped;
        escaped = byte == b'\\' && !escaped;
        ends
    })?;
    Some(&text[end + 1..])
}

fn skip_token(text: &str) -> Option<&str> {
    // The character `\}` closes nothing.
    let start = text.strip_prefix('\\').and_then(|rest| rest.chars().next()).map_or(0, |letter| 1 + letter.len_utf8());
    let rest =
        text[start..].trim_start_matches(|letter: char| !letter.is_whitespace() && !",;\"()[]{}".contains(letter));
    (rest.len() < text.len()).then_some(rest)
}

fn closing(bracket: u8) -> Option<u8> {
    match bracket {
        b'{' => Some(b'}'),
        b'[' => Some(b']'),
        b'(' => Some(b')'),
        _ => None,
    }
}
