//! Encodes a position (a cluster state that the user types) as a readable URL fragment, and decodes it again. For
//! example: `#position=raft/n0:+1+1/n1:+1`.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

const PREFIX: &str = "#position=";

/// The characters to percent-encode. Spaces and line breaks are excluded, because they become `+` and `/`.
const ESCAPED: &AsciiSet =
    &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b':').remove(b',').remove(b' ').remove(b'\n');

/// Encodes `text` as a URL fragment. The text need not be a valid position.
pub fn fragment(text: &str) -> String {
    let encoded = utf8_percent_encode(text, ESCAPED).to_string().replace(' ', "+").replace('\n', "/");
    format!("{PREFIX}{encoded}")
}

/// Extracts the text of a position from a URL or a fragment. Returns `None` if it contains no position.
pub fn text(link: &str) -> Option<String> {
    let decode = |text: &str| percent_decode_str(text).decode_utf8_lossy().into_owned();
    let after_prefix = |link: &str| Some(link.split_once(PREFIX)?.1.to_owned());
    // A mail client may have percent-encoded the `#`, or the whole link a second time.
    let rest = after_prefix(link)
        .or_else(|| after_prefix(&link.replace("%23position=", PREFIX)))
        .or_else(|| after_prefix(&decode(link)))?;
    let value = rest.split(|character: char| character.is_whitespace() || "&<>\"".contains(character)).next()?;
    // An unmatched closing parenthesis is the end of a Markdown link.
    let value = if value.contains('(') { value } else { value.split(')').next()? };
    Some(decode(&value.replace('+', " ").replace('/', "\n")))
}
