//! Extracts links to recorded runs from text, even after a mail client or a learning platform has escaped or wrapped
//! them.
//!
//! A link is `#v2.` followed by a base64url *payload* that ends in a CRC-32. The `#` may be escaped. The payload
//! normally ends at the first character outside the base64url alphabet. If the checksum does not match there, the
//! pieces after line breaks or other separators are appended until it does.

use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64URL;
use crc::{CRC_32_ISO_HDLC, Crc, Digest};
use percent_encoding::percent_decode_str;
use std::ops::Range;

pub(super) static CRC_32: Crc<u32> = Crc::<u32>::new(&CRC_32_ISO_HDLC);

/// The CRC-32 of any bytes that end in their own CRC-32.
const RESIDUE: u32 = 0x2144_DF1C;

/// The ways in which `#` can appear: literally, percent-encoded by up to three redirects, as an HTML entity, in the two
/// formats of Proofpoint's URL Defense, or omitted when the link was copied.
const HASH_SPELLINGS: &[&str] = &["#", "%23", "%2523", "%252523", "&#35;", "&#x23;", "-23", "*", ""];

/// The separators, besides white space, that mail, HTML, Markdown or the address bar can insert into a link.
const SEPARATORS: &[&str] = &[
    "=\n", ">", "\\", "<br>", "<br/>", "<br />", "<wbr>", "<wbr/>", "<wbr />", "&shy;", "%20", "%0A", "%0D", "%3E",
    "\u{ad}", "\u{200b}", "\u{200c}", "\u{200d}", "\u{2060}", "\u{feff}",
];

/// A base64url string of at least this length is assumed to be part of a payload rather than an ordinary word.
const MIN_PIECE_LEN: usize = 30;

/// The parameters after a link are read up to this many characters.
const MAX_PARAMETER_CHARS: usize = 512;

/// How many layers of escaping are removed. Each redirect adds one.
const MAX_ESCAPE_DEPTH: usize = 3;

/// A link in a text.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Found {
    /// The byte range in the text, from the start of the URL to the end of the payload.
    pub span: Range<usize>,
    /// The part of the URL before the `#`, as it appears in the text. It can be empty.
    pub address: String,
    /// The encoded run, reassembled and unescaped: `#v2.…`.
    pub run: String,
    /// The parameters after the run, without escapes, as in `&as=n0`.
    pub parameters: String,
    /// Whether the checksum matches.
    pub intact: bool,
}

impl Found {
    /// Returns the link from its `#` on, as the playground writes it.
    pub fn fragment(&self) -> String {
        format!("{}{}", self.run, self.parameters)
    }

    /// Returns the value of a parameter before the `#`, such as `challenge`.
    pub fn query(&self, name: &str) -> Option<String> {
        let address = unescape(&self.address);
        let mut parameters = address.split(['?', '&']).skip(1);
        parameters.find_map(|part| Some(part.strip_prefix(name)?.strip_prefix('=')?.to_owned()))
    }
}

/// Returns all links in `text` in order, including damaged ones. Runs in linear time.
pub fn find(text: &str) -> impl Iterator<Item = Found> {
    let mut searched = 0;
    std::iter::from_fn(move || {
        let search_start = searched;
        let found = text[search_start..]
            .match_indices('v')
            .find_map(|(offset, _)| link_at(text, search_start, search_start + offset))?;
        searched = found.span.end;
        Some(found)
    })
}

/// Reads the link whose `v` is at the byte `offset`, if there is one. Its URL starts no earlier than `search_start`.
fn link_at(text: &str, search_start: usize, offset: usize) -> Option<Found> {
    let hash = HASH_SPELLINGS.iter().find(|hash| text[search_start..offset].ends_with(**hash))?;
    let after_v = &text[offset + 1..];
    let (version, rest) = after_v.split_at(prefix_len(after_v, |character| character.is_ascii_digit()));
    if version.is_empty() {
        return None;
    }
    let rest = [".", "%2E", "%2e"].iter().find_map(|dot| rest.strip_prefix(dot))?;
    // URL Defense writes percent escapes with `-` in place of `%`.
    let escape = if *hash == "-23" { '-' } else { '%' };
    let (payload, rest, intact) = read_payload(rest, escape);
    // Without a literal `#`, a short match with a bad checksum is probably prose or a file name, like `notes-v2.txt`.
    if *hash != "#" && !intact && prefix_len(&after_v[version.len() + 1..], is_base64url) < MIN_PIECE_LEN {
        return None;
    }
    let address_end = offset - hash.len();
    let start = search_start + address_start(&text[search_start..address_end]);
    let in_tail = |character: &char| !character.is_whitespace() && *character != '#';
    let tail: String = rest.chars().take(MAX_PARAMETER_CHARS).take_while(in_tail).collect();
    let normalize_escapes = |text: &str| if escape == '-' { text.replace('-', "%") } else { text.to_owned() };
    Some(Found {
        span: start..text.len() - rest.len(),
        address: normalize_escapes(&text[start..address_end]),
        run: format!("#v{version}.{payload}"),
        parameters: leading_parameters(&unescape(&normalize_escapes(&tail))),
        intact,
    })
}

/// Reads the payload at the start of `text`. Returns the payload, the text after it, and whether its checksum matches.
fn read_payload(text: &str, escape: char) -> (String, &str, bool) {
    let mut buffer = PayloadBuffer { text: String::new(), digest: CRC_32.digest(), digested: 0 };
    let mut rest = buffer.append(text, escape);
    // If the checksum never matches, fall back on the first piece plus the following lines that look like a wrapped
    // payload: long pieces that each start a line, and possibly a shorter last one.
    let mut fallback_len = buffer.text.len();
    let mut fallback_rest = rest;
    let mut in_wrapped_block = true;
    for pieces in 1.. {
        // Markdown and URL Defense append underscores, which are valid base64url, so also try without them.
        let mut ends = ["", "_", "__"].iter().filter_map(|end| buffer.text.strip_suffix(end)).map(str::len);
        if let Some(end) = ends.find(|end| buffer.checksum_matches(*end)) {
            buffer.text.truncate(end);
            return (buffer.text, rest, true);
        }
        let next = skip_separators(rest);
        let starts_line = rest[..rest.len() - next.len()].contains('\n');
        let previous_len = buffer.text.len();
        rest = buffer.append(next, escape);
        let length = buffer.text.len() - previous_len;
        if length == 0 {
            break;
        }
        let ends_line = matches!(rest.trim_start_matches([' ', '=']).chars().next(), None | Some('\n' | '&'));
        let is_long = length >= MIN_PIECE_LEN;
        let is_last_line = pieces > 1 && ends_line;
        if in_wrapped_block && starts_line && (is_long || is_last_line) {
            fallback_len = buffer.text.len();
            fallback_rest = rest;
        }
        in_wrapped_block &= starts_line && is_long;
    }
    buffer.text.truncate(fallback_len);
    (buffer.text, fallback_rest, false)
}

/// The pieces of a payload so far, with a running checksum, so that each character is decoded once.
struct PayloadBuffer {
    text: String,
    digest: Digest<'static, u32>,
    /// How many characters `digest` covers. These are complete base64 groups of four, and exclude the last two
    /// characters, which may turn out to be appended underscores.
    digested: usize,
}

impl PayloadBuffer {
    /// Appends the piece at the start of `text`, and returns the text after it.
    fn append<'a>(&mut self, mut text: &'a str, escape: char) -> &'a str {
        loop {
            let (piece, rest) =
                text.split_at(prefix_len(text, |character| is_base64url(character) && character != escape));
            self.text.push_str(piece);
            text = rest;
            match rest.strip_prefix(escape).and_then(|code| code.get(..2)) {
                Some("2D" | "2d") => self.text.push('-'),
                Some("5F" | "5f") => self.text.push('_'),
                _ => break,
            }
            text = &rest["%2D".len()..];
        }
        let complete_len = self.text.len().saturating_sub(2) / 4 * 4;
        self.digest
            .update(&BASE64URL.decode(&self.text[self.digested..complete_len]).expect("whole groups of the alphabet"));
        self.digested = complete_len;
        text
    }

    /// Returns whether the text up to `end` ends in its checksum.
    fn checksum_matches(&self, end: usize) -> bool {
        let Ok(tail) = BASE64URL.decode(&self.text[self.digested..end]) else { return false };
        let mut digest = self.digest.clone();
        digest.update(&tail);
        digest.finalize() == RESIDUE
    }
}

fn is_base64url(character: char) -> bool {
    character.is_ascii_alphanumeric() || matches!(character, '-' | '_')
}

/// Returns the length in bytes of the longest prefix whose characters all satisfy `predicate`.
fn prefix_len(text: &str, predicate: impl Fn(char) -> bool) -> usize {
    text.len() - text.trim_start_matches(predicate).len()
}

fn skip_separators(mut text: &str) -> &str {
    loop {
        text = text.trim_start();
        match SEPARATORS.iter().find_map(|gap| text.strip_prefix(gap)) {
            Some(rest) => text = rest,
            None => return text,
        }
    }
}

/// Returns the byte offset at which the URL at the end of `text` starts.
#[doc(hidden)]
pub fn address_start(text: &str) -> usize {
    let is_in_word = |character: char| !character.is_whitespace() && !"\"<>([“".contains(character);
    let word_start = text.trim_end_matches(is_in_word).len();
    let last_word = &text[word_start..];
    let before_url = match last_word.find("://") {
        Some(scheme_end) => last_word[..scheme_end].trim_end_matches(|character: char| character.is_ascii_alphabetic()),
        None => {
            // Without a scheme, the URL starts after the last delimiter before its query string.
            let path = last_word.split('?').next().unwrap_or_default();
            path.trim_end_matches(|character: char| !",;:|".contains(character))
        }
    };
    word_start + before_url.len()
}

/// Decodes `&amp;` and percent escapes, including nested ones.
fn unescape(text: &str) -> String {
    let mut text = text.to_owned();
    for _ in 0..MAX_ESCAPE_DEPTH {
        text = percent_decode_str(&text.replace("&amp;", "&")).decode_utf8_lossy().into_owned();
    }
    text
}

/// Returns the parameters at the start of `text`, without the punctuation of the sentence around them.
fn leading_parameters(text: &str) -> String {
    let parameters = &text[..prefix_len(text, |character| is_base64url(character) || "&=.".contains(character))];
    if !parameters.starts_with('&') {
        return String::new();
    }
    parameters.trim_end_matches(['.', '_', '&']).to_owned()
}
