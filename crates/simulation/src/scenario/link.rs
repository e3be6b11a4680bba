//! Encodes a recording (a scenario plus the user's interventions) as a shareable link, and decodes it again.
//!
//! A link is a URL fragment: `#v2.` followed by unpadded base64url. The encoded bytes are the recording's JSON,
//! compressed with raw DEFLATE (RFC 1951), and then a CRC-32 of the compressed bytes.
//!
//! The scenario in the JSON has the format of a scenario file, so a new field there needs no new encoding here. Links
//! that begin with `#v1.` still open.
//!
//! Links are untrusted input. [`find`] extracts them from surrounding text, the checksum detects accidental damage, and
//! the content is validated like a scenario file.

use super::error::RecordingError;
use super::format::bounds;
use super::link_text::CRC_32;
use super::loader::{self, Lookup};
use super::recording::{ENGINE, Recording};
use super::{Scenario, json, link_v1, parse, write};
use crate::input;
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64URL;
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};
use serde_json::Value;
use std::fmt::{self, Display};

pub use super::link_text::{Found, find};

/// The start of every new link.
pub const PREFIX: &str = "#v2.";

/// The start of links with one of the two older encodings.
const PREFIX_V1: &str = "#v1.";

/// The highest compression level below the compressor's exhaustive mode.
const COMPRESSION_LEVEL: u8 = 9;

/// The version number in [`PREFIX`].
const VERSION: u32 = 2;

const CHECKSUM_BYTES: usize = 4;

/// A notice for the person who opens a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Notice {
    /// Another version of the engine made the link, so the run can differ.
    OtherEngine {
        /// The version that made it.
        made_by: u32,
    },
}

impl Display for Notice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Notice::OtherEngine { made_by } = self;
        write!(f, "this link was made by engine {made_by}; this is engine {ENGINE}, and the run may differ")
    }
}

/// Encodes a recording as a link. Fails if the recording is invalid or the link is too long to share.
pub fn try_encode(recording: &Recording) -> Result<String, RecordingError> {
    let link = encode_long(recording)?;
    if link.len() > bounds::LINK_BYTES {
        return Err(RecordingError::LinkTooLong { len: link.len(), max_len: bounds::LINK_BYTES });
    }
    Ok(link)
}

/// Encodes a recording as a link, even if that is too long to share.
pub fn encode_long(recording: &Recording) -> Result<String, RecordingError> {
    let json = write::recording(recording);
    let round_tripped = parse::recording(&json, Lookup::Named(&|_| Ok(recording.scenario.protocol)))?;
    if round_tripped != *recording {
        return Err(RecordingError::FractionalTime);
    }
    Ok(pack(&json))
}

/// Encodes arbitrary JSON, such as a student's answers to practice questions, in the link format.
pub fn pack(json: &Value) -> String {
    let mut bytes = compress_to_vec(json.to_string().as_bytes(), COMPRESSION_LEVEL);
    bytes.extend(CRC_32.checksum(&bytes).to_le_bytes());
    format!("{PREFIX}{}", BASE64URL.encode(bytes))
}

/// Returns the JSON in a link that [`find`] has found, or `None` if the link is damaged or has an older encoding.
pub fn unpack(link: &Found) -> Option<Value> {
    let text = link.run.strip_prefix(PREFIX)?;
    if link.run.len() > bounds::LONG_LINK_BYTES {
        return None;
    }
    let compressed = decode_payload(text).ok()?;
    inflate(&compressed).ok()
}

/// Returns the first intact link in a text, or else the first damaged one.
pub fn best(text: &str) -> Option<Found> {
    let mut links = find(text);
    let first = links.next()?;
    if first.intact { Some(first) } else { links.find(|link| link.intact).or(Some(first)) }
}

/// Returns whether a file should be read as a link. A JSON file never is, because a scenario's text can mention a link.
pub fn in_file(text: &str) -> bool {
    !json::resembles(text) && find(text).next().is_some()
}

impl Recording {
    /// Reads a file that contains either a scenario or a link.
    pub fn from_file(bytes: &[u8]) -> Result<(Recording, Option<Notice>), RecordingError> {
        input::check_size(bytes.len() as u64, bounds::FILE_BYTES)?;
        let text = input::text(bytes)?;
        if !in_file(&text) {
            return Ok((Recording::new(Scenario::try_from_json(bytes)?), None));
        }
        decode(&text)
    }
}

/// Returns the JSON in a link.
pub(super) fn decode_json(link: &str) -> Result<Value, RecordingError> {
    let link = best(link).map(|found| found.run).unwrap_or_default();
    if link.len() > bounds::LONG_LINK_BYTES {
        return Err(RecordingError::LinkTooLong { len: link.len(), max_len: bounds::LONG_LINK_BYTES });
    }
    if let Some(payload) = link.strip_prefix(PREFIX) {
        return inflate(&decode_payload(payload)?);
    }
    if let Some(payload) = link.strip_prefix(PREFIX_V1) {
        let bytes = decode_payload(payload)?;
        return link_v1::recording(&bytes).ok_or(RecordingError::NoRecording);
    }
    let version = link.strip_prefix("#v").and_then(|rest| rest.split_once('.')?.0.parse::<u32>().ok());
    if version.is_some_and(|version| version > VERSION) {
        return Err(RecordingError::LaterVersion { prefix: PREFIX });
    }
    Err(RecordingError::NotALink { prefix: PREFIX })
}

/// Decodes a link, or the first intact link in a URL or other text.
pub fn decode(link: &str) -> Result<(Recording, Option<Notice>), RecordingError> {
    let json = decode_json(link)?;
    let add_engine_hint = |error| match json["engine"].as_u64() {
        Some(other) if other != u64::from(ENGINE) => {
            RecordingError::OtherEngine { cause: Box::new(error), made_by: other, current: ENGINE }
        }
        _ => RecordingError::Scenario(error),
    };
    let recording = parse::recording(&json, Lookup::Named(&loader::installed)).map_err(add_engine_hint)?;
    let notice = (recording.engine != ENGINE).then_some(Notice::OtherEngine { made_by: recording.engine });
    Ok((recording, notice))
}

/// Decodes base64url, verifies the trailing checksum, and returns the bytes before it.
fn decode_payload(text: &str) -> Result<Vec<u8>, RecordingError> {
    let mut bytes = BASE64URL.decode(text).map_err(|_| RecordingError::InvalidBase64)?;
    let is_intact = bytes
        .split_last_chunk::<CHECKSUM_BYTES>()
        .is_some_and(|(body, checksum)| CRC_32.checksum(body).to_le_bytes() == *checksum);
    if !is_intact {
        return Err(RecordingError::ChecksumMismatch);
    }
    bytes.truncate(bytes.len() - CHECKSUM_BYTES);
    Ok(bytes)
}

/// Decompresses and parses JSON. The output size is limited to guard against decompression bombs.
fn inflate(bytes: &[u8]) -> Result<Value, RecordingError> {
    let text = decompress_to_vec_with_limit(bytes, bounds::RECORDING_BYTES).map_err(|error| match error.status {
        TINFLStatus::HasMoreOutput => RecordingError::ContentTooLarge { max_bytes: bounds::RECORDING_BYTES },
        _ => RecordingError::NoRecording,
    })?;
    Ok(json::parse(&text)?)
}
