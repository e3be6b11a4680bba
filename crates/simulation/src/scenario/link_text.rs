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

/// Base64 is decoded in groups of this many characters.
const BASE64_GROUP_LEN: usize = 4;

/// The parameters after a link are read up to this many characters.
const MAX_PARAMETER_CHARS: usize = 512;

/// How many layers of escaping are removed. Each redirect adds one.
const MAX_ESCAPE_DEPTH: usize = 3;

/// A link in a text.
#[derive(Clone, Debug, PartialEq, Eq)]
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
    let after_dot = [".", "%2E", "%2e"].iter().find_map(|dot| rest.strip_prefix(dot))?;
    // URL Defense writes percent escapes with `-` in place of `%`.
    let escape = if *hash == "-23" { '-' } else { '%' };
    let Payload { base64, rest, intact } = read_payload(after_dot, escape);

    // Without a literal `#`, a short match with a bad checksum is probably prose or a file name, like `notes-v2.txt`.
    let is_short = prefix_len(&after_v[version.len() + 1..], is_base64url) < MIN_PIECE_LEN;
    if *hash != "#" && !intact && is_short {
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
        run: format!("#v{version}.{base64}"),
        parameters: leading_parameters(&unescape(&normalize_escapes(&tail))),
        intact,
    })
}

/// A payload that was reassembled from one or more pieces.
struct Payload<'a> {
    base64: String,
    /// The text after the last piece.
    rest: &'a str,
    /// Whether the checksum matches.
    intact: bool,
}

/// Reads the payload at the start of `text`, appending pieces until the checksum matches.
fn read_payload(text: &str, escape: char) -> Payload<'_> {
    let mut buffer = PayloadBuffer::new();
    let mut rest = buffer.append(text, escape);
    loop {
        if let Some(len) = buffer.intact_len() {
            buffer.text.truncate(len);
            return Payload { base64: buffer.text, rest, intact: true };
        }

        let previous_len = buffer.text.len();
        rest = buffer.append(skip_separators(rest), escape);
        if buffer.text.len() == previous_len {
            return read_damaged_payload(text, escape);
        }
    }
}

/// Guesses the extent of a payload whose checksum never matches. It consists of the first piece and the following
/// lines that look wrapped: long pieces that each start a line, and possibly a shorter last line.
fn read_damaged_payload(text: &str, escape: char) -> Payload<'_> {
    let mut base64 = String::new();
    let mut rest = read_piece(text, escape, &mut base64);
    let mut follows_long_line = false;
    loop {
        let next = skip_separators(rest);
        let separators = &rest[..rest.len() - next.len()];
        let mut piece = String::new();
        let after_piece = read_piece(next, escape, &mut piece);
        if piece.is_empty() || !separators.contains('\n') {
            break;
        }

        let is_long = piece.len() >= MIN_PIECE_LEN;
        let is_last_line = follows_long_line && ends_payload_line(after_piece);
        if is_long || is_last_line {
            base64.push_str(&piece);
            rest = after_piece;
        }
        if !is_long {
            break;
        }
        follows_long_line = true;
    }
    Payload { base64, rest, intact: false }
}

/// Returns whether `rest` has only padding before the end of its line or the link's parameters.
fn ends_payload_line(rest: &str) -> bool {
    let next_character = rest.trim_start_matches([' ', '=']).chars().next();
    matches!(next_character, None | Some('\n' | '&'))
}

/// Appends the base64url characters at the start of `text` to `output`, unescaping `-` and `_`. Returns the rest.
fn read_piece<'a>(mut text: &'a str, escape: char, output: &mut String) -> &'a str {
    loop {
        let (piece, rest) = text.split_at(prefix_len(text, |character| is_base64url(character) && character != escape));
        output.push_str(piece);
        match rest.strip_prefix(escape).and_then(|code| code.get(..2)) {
            Some("2D" | "2d") => output.push('-'),
            Some("5F" | "5f") => output.push('_'),
            _ => return rest,
        }
        text = &rest["%2D".len()..];
    }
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
    fn new() -> Self {
        PayloadBuffer { text: String::new(), digest: CRC_32.digest(), digested: 0 }
    }

    /// Appends the piece at the start of `text`, and returns the text after it.
    fn append<'a>(&mut self, text: &'a str, escape: char) -> &'a str {
        let rest = read_piece(text, escape, &mut self.text);
        let certain_len = self.text.len().saturating_sub("__".len());
        let complete_len = certain_len - certain_len % BASE64_GROUP_LEN;
        let bytes = BASE64URL.decode(&self.text[self.digested..complete_len]).expect("whole groups of the alphabet");
        self.digest.update(&bytes);
        self.digested = complete_len;
        rest
    }

    /// Returns the length of the payload if its checksum matches. Markdown and URL Defense append underscores, which
    /// are valid base64url, so up to two trailing underscores may be left out.
    fn intact_len(&self) -> Option<usize> {
        let candidates = ["", "_", "__"].iter().filter_map(|suffix| self.text.strip_suffix(suffix));
        candidates.map(str::len).find(|len| self.checksum_matches(*len))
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
