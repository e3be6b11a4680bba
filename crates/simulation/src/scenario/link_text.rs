//! Finds links in text that people, mail programs and learning platforms have handled.
//!
//! A link begins at `#v2.`, however its `#` is escaped, and ends where base64url's alphabet ends. If its checksum does
//! not agree there, it may go on after a line break or another gap: the checksum shows whether the pieces fit.

use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64URL;
use crc::{CRC_32_ISO_HDLC, Crc, Digest};
use percent_encoding::percent_decode_str;
use std::ops::Range;

pub(super) static CRC_32: Crc<u32> = Crc::<u32>::new(&CRC_32_ISO_HDLC);

/// The CRC-32 of any bytes that end in their own CRC-32.
const RESIDUE: u32 = 0x2144_DF1C;

/// The spellings of `#`: itself, in a redirect, in a redirect to a redirect, in HTML, in the two formats of Proofpoint's
/// URL Defense, and left out by a person who copied the rest.
const NUMBER_SIGNS: &[&str] = &["#", "%23", "%2523", "%252523", "&#35;", "&#x23;", "-23", "*", ""];

/// What can stand between two pieces of a link, besides white space: marks of mail, HTML, Markdown and the address bar.
const GAPS: &[&str] = &[
    "=\n", ">", "\\", "<br>", "<br/>", "<br />", "<wbr>", "<wbr/>", "<wbr />", "&shy;", "%20", "%0A", "%0D", "%3E",
    "\u{ad}", "\u{200b}", "\u{200c}", "\u{200d}", "\u{2060}", "\u{feff}",
];

/// A word of this length is a piece of a link rather than a name.
const LONG_PIECE: usize = 30;

/// The parameters after a link are read up to this many characters.
const PARAMETER_CHARS: usize = 512;

/// A link in a text.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Found {
    /// The bytes of the text from the start of the address to the end of the run.
    pub span: Range<usize>,
    /// The address before the `#`, as it stands in the text. It can be empty.
    pub address: String,
    /// The run, in one piece and without escapes: `#v2.…`.
    pub run: String,
    /// The parameters after the run, without escapes, as in `&as=n0`.
    pub parameters: String,
    /// Whether the checksum agrees.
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

/// Returns the links in a text, in their order. Damaged links are among them. The time is linear in the text's length.
pub fn find(text: &str) -> impl Iterator<Item = Found> {
    let mut searched = 0;
    std::iter::from_fn(move || {
        let from = searched;
        let found = text[from..].match_indices('v').find_map(|(at, _)| link_at(text, from, from + at))?;
        searched = found.span.end;
        Some(found)
    })
}

/// Reads the link whose `v` stands at `at`, if there is one. Its address begins at `from` or later.
fn link_at(text: &str, from: usize, at: usize) -> Option<Found> {
    let sign = NUMBER_SIGNS.iter().find(|sign| text[from..at].ends_with(**sign))?;
    let after_v = &text[at + 1..];
    let (version, rest) = after_v.split_at(prefix_len(after_v, |letter| letter.is_ascii_digit()));
    if version.is_empty() {
        return None;
    }
    let rest = [".", "%2E", "%2e"].iter().find_map(|dot| rest.strip_prefix(dot))?;
    let escape = if *sign == "-23" { '-' } else { '%' };
    let (payload, rest, intact) = payload(rest, escape);
    // Other signs also stand in prose and in names of files, as in `notes-v2.txt`.
    if *sign != "#" && !intact && prefix_len(&after_v[version.len() + 1..], in_alphabet) < LONG_PIECE {
        return None;
    }
    let address_end = at - sign.len();
    let start = from + address_start(&text[from..address_end]);
    let in_tail = |letter: &char| !letter.is_whitespace() && *letter != '#';
    let tail: String = rest.chars().take(PARAMETER_CHARS).take_while(in_tail).collect();
    let spelled_with_percent = |text: &str| if escape == '-' { text.replace('-', "%") } else { text.to_owned() };
    Some(Found {
        span: start..text.len() - rest.len(),
        address: spelled_with_percent(&text[start..address_end]),
        run: format!("#v{version}.{payload}"),
        parameters: parameters(&unescape(&spelled_with_percent(&tail))),
        intact,
    })
}

/// Reads the payload at the start of `text`. Returns it, the text after it, and whether its checksum agrees.
fn payload(text: &str, escape: char) -> (String, &str, bool) {
    let mut joined = Joined { text: String::new(), digest: CRC_32.digest(), digested: 0 };
    let mut rest = joined.append(text, escape);
    // If no checksum agrees, the link is its first piece and the lines below it that hold nothing but further pieces.
    let mut damaged = (joined.text.len(), rest);
    let mut in_block = true;
    for pieces in 1.. {
        // Markdown and URL Defense end a link with underscores, which belong to the alphabet.
        let mut ends = ["", "_", "__"].iter().filter_map(|end| joined.text.strip_suffix(end)).map(str::len);
        if let Some(end) = ends.find(|end| joined.agrees(*end)) {
            joined.text.truncate(end);
            return (joined.text, rest, true);
        }
        let next = skip_gap(rest);
        let new_line = rest[..rest.len() - next.len()].contains('\n');
        let before = joined.text.len();
        rest = joined.append(next, escape);
        let length = joined.text.len() - before;
        if length == 0 {
            break;
        }
        let ends_line = matches!(rest.trim_start_matches([' ', '=']).chars().next(), None | Some('\n' | '&'));
        if in_block && new_line && (length >= LONG_PIECE || pieces > 1 && ends_line) {
            damaged = (joined.text.len(), rest);
        }
        in_block &= new_line && length >= LONG_PIECE;
    }
    joined.text.truncate(damaged.0);
    (joined.text, damaged.1, false)
}

/// The pieces of a payload so far, with a running checksum, so that each character is decoded once.
struct Joined {
    text: String,
    digest: Digest<'static, u32>,
    /// The number of characters in `digest`: whole groups of four, and never the last two.
    digested: usize,
}

impl Joined {
    /// Appends the piece at the start of `text`, and returns the text after it.
    fn append<'a>(&mut self, mut text: &'a str, escape: char) -> &'a str {
        loop {
            let (piece, rest) = text.split_at(prefix_len(text, |letter| in_alphabet(letter) && letter != escape));
            self.text.push_str(piece);
            text = rest;
            match rest.strip_prefix(escape).and_then(|code| code.get(..2)) {
                Some("2D" | "2d") => self.text.push('-'),
                Some("5F" | "5f") => self.text.push('_'),
                _ => break,
            }
            text = &rest[3..];
        }
        let whole = self.text.len().saturating_sub(2) / 4 * 4;
        self.digest.update(&BASE64URL.decode(&self.text[self.digested..whole]).expect("whole groups of the alphabet"));
        self.digested = whole;
        text
    }

    /// Returns whether the text up to `end` ends in its checksum.
    fn agrees(&self, end: usize) -> bool {
        let mut digest = self.digest.clone();
        let last = BASE64URL.decode(&self.text[self.digested..end]);
        last.is_ok_and(|last| {
            digest.update(&last);
            digest.finalize() == RESIDUE
        })
    }
}

fn in_alphabet(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || matches!(letter, '-' | '_')
}

/// Returns the number of bytes at the start of `text` whose characters all fit.
fn prefix_len(text: &str, fits: impl Fn(char) -> bool) -> usize {
    text.len() - text.trim_start_matches(fits).len()
}

fn skip_gap(mut text: &str) -> &str {
    loop {
        text = text.trim_start();
        match GAPS.iter().find_map(|gap| text.strip_prefix(gap)) {
            Some(rest) => text = rest,
            None => return text,
        }
    }
}

/// Returns where the address at the end of `text` begins.
#[doc(hidden)]
pub fn address_start(text: &str) -> usize {
    let word = text.trim_end_matches(|letter: char| !letter.is_whitespace() && !"\"<>([“".contains(letter)).len();
    let last_word = &text[word..];
    word + match last_word.find("://") {
        Some(scheme_end) => last_word[..scheme_end].trim_end_matches(|letter: char| letter.is_ascii_alphabetic()).len(),
        None => {
            let path = last_word.split('?').next().unwrap_or_default();
            path.trim_end_matches(|letter| !",;:|".contains(letter)).len()
        }
    }
}

/// Removes the escapes of HTML and of up to three redirects.
fn unescape(text: &str) -> String {
    let once = |text: String, _| percent_decode_str(&text.replace("&amp;", "&")).decode_utf8_lossy().into_owned();
    (0..3).fold(text.to_owned(), once)
}

/// Returns the parameters at the start of `text`, without the punctuation of the sentence around them.
fn parameters(text: &str) -> String {
    let parameters = &text[..prefix_len(text, |letter| in_alphabet(letter) || "&=.".contains(letter))];
    if parameters.starts_with('&') { parameters.trim_end_matches(['.', '_', '&']) } else { "" }.to_owned()
}
