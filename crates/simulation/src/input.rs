//! Decodes the bytes of a file into text. Both the web page and the command line read all files through this module.
//!
//! A file may be in UTF-8, UTF-16 or Windows-1252, with or without a byte order mark, and with any line endings. The
//! decoded text has no byte order mark, and its lines end in `\n`.

use flate2::bufread::MultiGzDecoder;
use std::borrow::Cow;
use std::io::Read;
use thiserror::Error;

/// Why input was rejected. Each variant holds a one-sentence message for the user.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum InputError {
    /// The input is damaged, too large, or breaks the rules of its format.
    #[error("{0}")]
    Unreadable(String),
    /// The input can be read, but what it asks for cannot be done.
    #[error("{0}")]
    Rejected(String),
}

impl From<InputError> for String {
    fn from(error: InputError) -> String {
        error.to_string()
    }
}

/// Why a file cannot be read as text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum FileError {
    /// The file exceeds the size limit.
    #[error("the file has {bytes} bytes; at most {max_bytes} are read")]
    TooLarge { bytes: u64, max_bytes: usize },
    /// The file exceeds the size limit after decompression.
    #[error("the file has more than {max_bytes} bytes once it is unpacked")]
    TooLargeUnpacked { max_bytes: usize },
    #[error("the file is compressed with gzip, but damaged or incomplete")]
    DamagedGzip,
    #[error("the file is damaged UTF-16 text; save it again, in UTF-8")]
    DamagedUtf16,
    #[error("the file is a workbook, a document or a ZIP archive; save it as CSV or plain text, or unpack it")]
    Zip,
    #[error("the file is an Excel workbook or a Word document; save it as CSV or plain text")]
    LegacyOffice,
    #[error("the file is a PDF document; save it as CSV or plain text")]
    Pdf,
    #[error("the file is rich text (RTF); save it as plain text")]
    RichText,
    #[error("the file is compressed with gzip; unpack it first")]
    Gzip,
    #[error("the file is a tar archive; unpack it first")]
    Tar,
    /// The file contains a zero byte, and its format is not recognised.
    #[error("the file is not text; save it as plain text in UTF-8")]
    Binary,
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

/// The first bytes of a gzip file.
pub const GZIP: &[u8] = b"\x1F\x8B";

/// A tar archive has this signature at [`TAR_SIGNATURE_OFFSET`].
const TAR_SIGNATURE: &[u8] = b"ustar";
const TAR_SIGNATURE_OFFSET: usize = 257;

/// How many bytes at the start of a file are inspected to detect UTF-16.
const UTF_16_SAMPLE_BYTES: usize = 512;

/// The first bytes of file formats that users mistake for text, each with its error.
const NON_TEXT_SIGNATURES: &[(&[u8], FileError)] = &[
    (b"PK\x03\x04", FileError::Zip),
    (b"\xD0\xCF\x11\xE0", FileError::LegacyOffice),
    (b"%PDF-", FileError::Pdf),
    (b"{\\rtf", FileError::RichText),
    (GZIP, FileError::Gzip),
];

/// The characters for the bytes 0x80 to 0x9F in Windows-1252. Every other byte equals its code point. An encoding
/// library would add the tables of every other encoding to the web page's download.
const WINDOWS_1252: [char; 32] = [
    '€', '\u{81}', '‚', 'ƒ', '„', '…', '†', '‡', 'ˆ', '‰', 'Š', '‹', 'Œ', '\u{8d}', 'Ž', '\u{8f}', '\u{90}', '‘', '’',
    '“', '”', '•', '–', '—', '˜', '™', 'š', '›', 'œ', '\u{9d}', 'ž', 'Ÿ',
];

const BYTE_ORDER_MARK: char = '\u{feff}';

/// MS-DOS ends a file with this character, and `copy` on Windows still adds it.
const END_OF_FILE: char = '\u{1a}';

/// Rejects a file larger than `max_bytes`. If the size is known in advance, call this before reading the file.
pub fn check_size(bytes: u64, max_bytes: usize) -> Result<(), FileError> {
    if bytes > max_bytes as u64 { Err(FileError::TooLarge { bytes, max_bytes }) } else { Ok(()) }
}

/// Decompresses a gzip file, and fails if the result exceeds `max_bytes`. Returns any other file unchanged.
pub fn unpacked(bytes: Vec<u8>, max_bytes: usize) -> Result<Vec<u8>, FileError> {
    if !bytes.starts_with(GZIP) {
        return Ok(bytes);
    }
    let mut content = Vec::new();
    let size = MultiGzDecoder::new(&bytes[..])
        .take(max_bytes as u64 + 1)
        .read_to_end(&mut content)
        .map_err(|_| FileError::DamagedGzip)?;
    if size > max_bytes {
        return Err(FileError::TooLargeUnpacked { max_bytes });
    }
    if content.get(TAR_SIGNATURE_OFFSET..).is_some_and(|rest| rest.starts_with(TAR_SIGNATURE)) {
        return Err(FileError::Tar);
    }
    Ok(content)
}

/// Decodes a file. If it is not text, the error says what it is instead.
///
/// UTF-8 that needs no normalisation is borrowed. Decoding the result again does not change it.
pub fn text(bytes: &[u8]) -> Result<Cow<'_, str>, FileError> {
    decode(bytes).map(|(text, _)| text)
}

/// Returns the text of a file, as [`text`] does, and its encoding.
pub fn decode(bytes: &[u8]) -> Result<(Cow<'_, str>, Encoding), FileError> {
    let (text, encoding) = match (detect_utf_16(bytes), std::str::from_utf8(bytes)) {
        (Some(read_unit), _) => (decode_utf_16(bytes, read_unit)?.into(), Encoding::Utf16),
        (None, Ok(text)) => (text.into(), Encoding::Utf8),
        (None, Err(_)) => {
            reject_non_text(bytes)?;
            (decode_windows_1252(bytes).into(), Encoding::Windows1252)
        }
    };
    let text = normalize_lines(text);
    reject_non_text(text.as_bytes())?;
    Ok((text, encoding))
}

/// Returns whether a file that begins with `bytes` can be split into lines before it is decoded.
pub fn has_plain_lines(bytes: &[u8]) -> bool {
    detect_utf_16(bytes).is_none() && !NON_TEXT_SIGNATURES.iter().any(|(signature, _)| bytes.starts_with(signature))
}

fn reject_non_text(bytes: &[u8]) -> Result<(), FileError> {
    match NON_TEXT_SIGNATURES.iter().find(|(signature, _)| bytes.starts_with(signature)) {
        Some((_, error)) => Err(*error),
        None if bytes.contains(&0) => Err(FileError::Binary),
        None => Ok(()),
    }
}

/// Returns the function that reads a code unit in the file's byte order, or `None` if the file is not UTF-16. Without a
/// byte order mark, the order is inferred from the zero bytes of ASCII characters.
fn detect_utf_16(bytes: &[u8]) -> Option<fn([u8; 2]) -> u16> {
    let (units, _) = bytes[..bytes.len().min(UTF_16_SAMPLE_BYTES)].as_chunks::<2>();
    let mostly = |ascii: fn(&&[u8; 2]) -> bool| units.iter().filter(ascii).count() * 2 > units.len();
    match units.first()? {
        [0xFF, 0xFE] => Some(u16::from_le_bytes),
        [0xFE, 0xFF] => Some(u16::from_be_bytes),
        _ if mostly(|unit| matches!(unit, [1..=0x7F, 0])) => Some(u16::from_le_bytes),
        _ if mostly(|unit| matches!(unit, [0, 1..=0x7F])) => Some(u16::from_be_bytes),
        _ => None,
    }
}

fn decode_utf_16(bytes: &[u8], read_unit: fn([u8; 2]) -> u16) -> Result<String, FileError> {
    let (units, rest) = bytes.as_chunks::<2>();
    let text: Result<String, _> = char::decode_utf16(units.iter().copied().map(read_unit)).collect();
    match text {
        Ok(text) if rest.is_empty() => Ok(text),
        _ => Err(FileError::DamagedUtf16),
    }
}

/// Decodes each line as UTF-8 if it is valid, and otherwise as Windows-1252. Concatenated files can mix the two.
fn decode_windows_1252(bytes: &[u8]) -> String {
    let decode_byte = |&byte: &u8| match byte {
        0x80..=0x9F => WINDOWS_1252[usize::from(byte - 0x80)],
        _ => char::from(byte),
    };
    let mut text = String::with_capacity(bytes.len());
    let bytes = bytes.strip_prefix(b"\xEF\xBB\xBF").unwrap_or(bytes);
    for line in bytes.split_inclusive(|byte| matches!(byte, b'\n' | b'\r')) {
        match std::str::from_utf8(line) {
            Ok(line) => text.push_str(line),
            Err(_) => text.extend(line.iter().map(decode_byte)),
        }
    }
    text
}

/// Converts line endings to `\n`, and removes the MS-DOS end-of-file marker and byte order marks. In concatenated
/// files, any line can start with such a mark.
fn normalize_lines(text: Cow<'_, str>) -> Cow<'_, str> {
    if !text.contains('\r') && !text.contains(BYTE_ORDER_MARK) && !text.ends_with(END_OF_FILE) {
        return text;
    }
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let mut normalized: String =
        text.split_inclusive('\n').map(|line| line.trim_start_matches(BYTE_ORDER_MARK)).collect();
    normalized.truncate(normalized.trim_end_matches(END_OF_FILE).len());
    normalized.into()
}
