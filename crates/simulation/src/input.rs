//! Turns the bytes of a file into text. Every reader of files starts here, on the page and on the command line.
//!
//! Files arrive as editors, spreadsheets and shells save them: in UTF-8, UTF-16 or Windows-1252, with or without a byte
//! order mark, and with the line ends of any system. The text that comes out has no such mark, and its lines end in `\n`.

use flate2::bufread::MultiGzDecoder;
use std::borrow::Cow;
use std::fmt::{self, Display};
use std::io::Read;

/// Why input is not accepted. Each case holds one sentence for the person who wrote the input.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum InputError {
    /// The input is damaged, too large, or breaks the rules of its format.
    Unreadable(String),
    /// The input can be read, but what it asks for cannot be done.
    Refused(String),
}

impl Display for InputError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (InputError::Unreadable(sentence) | InputError::Refused(sentence)) = self;
        f.write_str(sentence)
    }
}

impl std::error::Error for InputError {}

impl From<InputError> for String {
    fn from(error: InputError) -> String {
        error.to_string()
    }
}

/// The encoding in which a file was read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Encoding {
    /// UTF-8.
    Utf8,
    /// UTF-16, in either byte order.
    Utf16,
    /// Windows-1252. This is a guess: other old encodings look the same, and their accented letters come out wrong.
    Windows1252,
}

#[doc(hidden)]
pub const GZIP: &[u8] = b"\x1F\x8B";

/// The first bytes of files that people mistake for text, each with the sentence that refuses it.
const NOT_TEXT: &[(&[u8], &str)] = &[
    (b"PK\x03\x04", "the file is a workbook, a document or a ZIP archive; save it as CSV or plain text, or unpack it"),
    (b"\xD0\xCF\x11\xE0", "the file is an Excel workbook or a Word document; save it as CSV or plain text"),
    (b"%PDF-", "the file is a PDF document; save it as CSV or plain text"),
    (b"{\\rtf", "the file is rich text (RTF); save it as plain text"),
    (GZIP, "the file is compressed with gzip; unpack it first"),
];

/// The characters of the bytes 0x80 to 0x9F in Windows-1252. Every other byte is its own code point. A library of
/// encodings would add the tables of all scripts to the page's download.
const WINDOWS_1252: [char; 32] = [
    '€', '\u{81}', '‚', 'ƒ', '„', '…', '†', '‡', 'ˆ', '‰', 'Š', '‹', 'Œ', '\u{8d}', 'Ž', '\u{8f}', '\u{90}', '‘', '’',
    '“', '”', '•', '–', '—', '˜', '™', 'š', '›', 'œ', '\u{9d}', 'ž', 'Ÿ',
];

const BYTE_ORDER_MARK: char = '\u{feff}';

/// MS-DOS ends a file with this character, and `copy` on Windows still adds it.
const END_OF_FILE: char = '\u{1a}';

/// Refuses a file of more than `most` bytes. Call it before the file is read, where its size is known.
pub fn check_size(bytes: u64, most: usize) -> Result<(), String> {
    if bytes > most as u64 { Err(format!("the file has {bytes} bytes; at most {most} are read")) } else { Ok(()) }
}

/// Unpacks a file that is compressed with gzip, up to `most` bytes, and returns any other as it is.
pub fn unpacked(bytes: Vec<u8>, most: usize) -> Result<Vec<u8>, InputError> {
    if !bytes.starts_with(GZIP) {
        return Ok(bytes);
    }
    let mut content = Vec::new();
    Err(InputError::Unreadable(match MultiGzDecoder::new(&bytes[..]).take(most as u64 + 1).read_to_end(&mut content) {
        Err(_) => "the file is compressed with gzip, but damaged or incomplete".to_owned(),
        Ok(size) if size > most => format!("the file has more than {most} bytes once it is unpacked"),
        Ok(_) if content.get(257..262) == Some(b"ustar") => "the file is a tar archive; unpack it first".to_owned(),
        Ok(_) => return Ok(content),
    }))
}

/// Returns the text of a file. An error is one sentence that says what the file is instead.
///
/// Plain UTF-8 is not copied, and the text of a file decodes to itself.
pub fn text(bytes: &[u8]) -> Result<Cow<'_, str>, String> {
    decode(bytes).map(|(text, _)| text)
}

/// Returns the text of a file, as [`text`] does, and its encoding.
pub fn decode(bytes: &[u8]) -> Result<(Cow<'_, str>, Encoding), String> {
    let (text, encoding) = match (utf_16_order(bytes), std::str::from_utf8(bytes)) {
        (Some(unit), _) => (utf_16(bytes, unit)?.into(), Encoding::Utf16),
        (None, Ok(text)) => (text.into(), Encoding::Utf8),
        (None, Err(_)) => {
            refuse_other_formats(bytes)?;
            (windows_1252(bytes).into(), Encoding::Windows1252)
        }
    };
    let text = with_plain_lines(text);
    refuse_other_formats(text.as_bytes())?;
    Ok((text, encoding))
}

/// Returns whether a file that begins with `bytes` can be split into lines before it is decoded.
#[doc(hidden)]
pub fn has_plain_lines(bytes: &[u8]) -> bool {
    utf_16_order(bytes).is_none() && !NOT_TEXT.iter().any(|(start, _)| bytes.starts_with(start))
}

fn refuse_other_formats(bytes: &[u8]) -> Result<(), &'static str> {
    match NOT_TEXT.iter().find(|(start, _)| bytes.starts_with(start)) {
        Some((_, sentence)) => Err(sentence),
        None if bytes.contains(&0) => Err("the file is not text; save it as plain text in UTF-8"),
        None => Ok(()),
    }
}

/// Returns the reader of a code unit if the bytes are UTF-16. Without a mark, the zeros beside ASCII letters show the order.
fn utf_16_order(bytes: &[u8]) -> Option<fn([u8; 2]) -> u16> {
    let (units, _) = bytes[..bytes.len().min(512)].as_chunks::<2>();
    let mostly = |ascii: fn(&&[u8; 2]) -> bool| units.iter().filter(ascii).count() * 2 > units.len();
    match units.first()? {
        [0xFF, 0xFE] => Some(u16::from_le_bytes),
        [0xFE, 0xFF] => Some(u16::from_be_bytes),
        _ if mostly(|unit| matches!(unit, [1..=0x7F, 0])) => Some(u16::from_le_bytes),
        _ if mostly(|unit| matches!(unit, [0, 1..=0x7F])) => Some(u16::from_be_bytes),
        _ => None,
    }
}

fn utf_16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, &'static str> {
    let (units, rest) = bytes.as_chunks::<2>();
    let text: Result<String, _> = char::decode_utf16(units.iter().copied().map(unit)).collect();
    if rest.is_empty() { text.ok() } else { None }.ok_or("the file is damaged UTF-16 text; save it again, in UTF-8")
}

/// Reads the lines that are not UTF-8 as Windows-1252. A file that was joined from two others can have both kinds.
fn windows_1252(bytes: &[u8]) -> String {
    let letter = |&byte: &u8| if let 0x80..=0x9F = byte { WINDOWS_1252[usize::from(byte - 0x80)] } else { byte.into() };
    let mut text = String::with_capacity(bytes.len());
    let bytes = bytes.strip_prefix(b"\xEF\xBB\xBF").unwrap_or(bytes);
    for line in bytes.split_inclusive(|byte| matches!(byte, b'\n' | b'\r')) {
        match std::str::from_utf8(line) {
            Ok(line) => text.push_str(line),
            Err(_) => text.extend(line.iter().map(letter)),
        }
    }
    text
}

/// Ends every line in `\n`, and removes the byte order mark of the file and of each file that was appended to it.
fn with_plain_lines(text: Cow<'_, str>) -> Cow<'_, str> {
    if !text.contains('\r') && !text.contains(BYTE_ORDER_MARK) && !text.ends_with(END_OF_FILE) {
        return text;
    }
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let mut plain: String = text.split_inclusive('\n').map(|line| line.trim_start_matches(BYTE_ORDER_MARK)).collect();
    plain.truncate(plain.trim_end_matches(END_OF_FILE).len());
    plain.into()
}
