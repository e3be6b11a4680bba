//! Validates and normalizes student IDs, so that different spellings of one ID get the same homework.

use super::StudentIdError;
use consensus_protocols::fingerprint::scramble;

/// The maximum length of an ID, in characters.
const MAX_ID_CHARS: usize = 100;

/// A student, known by an ID: a number, a login, an e-mail address or a name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Student {
    id: String,
    key: String,
}

impl Student {
    /// Parses an ID and collapses its whitespace. Fails if it is too long or has no letter or digit.
    pub fn new(typed: &str) -> Result<Student, StudentIdError> {
        let parts = typed.split(|character: char| character.is_whitespace() || character.is_control());
        let id = parts.filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" ");
        let key = id_key(&id);
        if key.is_empty() || id.chars().count() > MAX_ID_CHARS {
            return Err(StudentIdError { max_chars: MAX_ID_CHARS });
        }
        Ok(Student { id, key })
    }

    /// Returns the ID as it was typed, on one line.
    pub fn id(&self) -> &str {
        &self.id
    }

    /// Returns the [`id_key`] of the ID.
    pub fn key(&self) -> &str {
        &self.key
    }

    /// Hashes the normalized ID with `salt`. Never change the result: it selects the homework that is graded.
    pub(super) fn stable_hash(&self, salt: &str) -> u64 {
        let bytes = self.key.bytes().chain([0]).chain(salt.bytes());
        bytes.fold(1, |hash, byte| scramble(hash ^ u64::from(byte)).wrapping_add(1))
    }
}

/// Normalizes an ID for comparison: keeps only letters and digits, and removes case, accents and leading zeros.
///
/// A number also loses a trailing `.0`. Spreadsheets drop leading zeros, and some programs append that suffix.
pub fn id_key(id: &str) -> String {
    let id = id.trim();
    let id = id.strip_suffix(".0").filter(|number| number.bytes().all(|byte| byte.is_ascii_digit())).unwrap_or(id);
    // Converting to lower and then to upper case makes ß equal to ss, and ς equal to σ.
    let folded = decomposed(id).to_lowercase().to_uppercase();
    let mut key: String = folded.chars().filter(|character| character.is_alphanumeric()).map(to_ascii_digit).collect();
    while key.len() > 1 && key.starts_with('0') {
        key.remove(0);
    }
    key
}

/// Converts an Arabic or Persian digit to ASCII, and returns any other character unchanged.
fn to_ascii_digit(character: char) -> char {
    // Both ranges start at a multiple of 16, so the last hex digit of the code point is the digit's value.
    match character {
        '\u{660}'..='\u{669}' | '\u{6f0}'..='\u{6f9}' => char::from(b'0' + (u32::from(character) % 16) as u8),
        _ => character,
    }
}

/// Returns the text in Unicode's normalization form KD.
#[cfg(not(target_arch = "wasm32"))]
fn decomposed(text: &str) -> String {
    unicode_normalization::UnicodeNormalization::nfkd(text).collect()
}

/// Returns the text in Unicode's normalization form KD. Calling JavaScript keeps the Unicode tables out of the
/// download.
#[cfg(target_arch = "wasm32")]
fn decomposed(text: &str) -> String {
    js_sys::JsString::from(text).normalize("NFKD").into()
}
