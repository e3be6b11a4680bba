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

use super::format::bounds;
use super::json;
use super::link_text::CRC_32;
use super::loader::{self, Lookup};
use super::recording::{ENGINE, Recording};
use super::{Scenario, link_v1, parse, write};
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

/// Encodes a recording as a link. Fails if the recording is invalid or the link is too long.
pub fn encode(recording: &Recording) -> Result<String, String> {
    let link = carry(recording)?;
    if link.len() > bounds::LINK_BYTES { Err(too_long(link.len(), bounds::LINK_BYTES)) } else { Ok(link) }
}

/// Encodes a recording without the length limit, for transfer between the web page and its worker. Decode the result
/// with [`carried`].
pub fn carry(recording: &Recording) -> Result<String, String> {
    let json = write::recording(recording);
    let round_tripped = parse::recording(&json, Lookup::Named(&|_| Ok(recording.scenario.protocol)))?;
    if round_tripped != *recording {
        return Err("the recording holds a time that is not a whole number of milliseconds".to_string());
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
    if link.run.len() > bounds::LINK_BYTES {
        return None;
    }
    let compressed = decode_payload(text).ok()?;
    inflate(&compressed).ok()
}

/// Decodes a link, or the first intact link in a URL or other text.
pub fn decode(link: &str) -> Result<(Recording, Option<Notice>), String> {
    decode_with_limit(link, bounds::LINK_BYTES)
}

/// Decodes a link like [`decode`], but with the higher length limit that the output of [`carry`] needs.
pub fn carried(link: &str) -> Result<(Recording, Option<Notice>), String> {
    decode_with_limit(link, bounds::CARRIED_BYTES)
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
    pub fn from_file(bytes: &[u8]) -> Result<(Recording, Option<Notice>), String> {
        input::check_size(bytes.len() as u64, bounds::FILE_BYTES)?;
        let text = input::text(bytes)?;
        if !in_file(&text) {
            return Ok((Recording::new(Scenario::from_json(bytes)?), None));
        }
        decode(&text)
    }
}

/// Returns the JSON in a link of at most `max_len` characters, counted from its `#`.
pub(super) fn decode_json(link: &str, max_len: usize) -> Result<Value, String> {
    let link = best(link).map(|found| found.run).unwrap_or_default();
    if link.len() > max_len {
        return Err(too_long(link.len(), max_len));
    }
    if let Some(payload) = link.strip_prefix(PREFIX) {
        return inflate(&decode_payload(payload)?);
    }
    if let Some(payload) = link.strip_prefix(PREFIX_V1) {
        let bytes = decode_payload(payload)?;
        return link_v1::recording(&bytes).ok_or_else(|| "the link does not hold a recording".to_owned());
    }
    let version = link.strip_prefix("#v").and_then(|rest| rest.split_once('.')?.0.parse::<u32>().ok());
    if version.is_some_and(|version| version > VERSION) {
        return Err(format!("the link is of a later version; this playground reads those that begin with {PREFIX}"));
    }
    Err(format!("this is not a link to a run, which begins with {PREFIX}"))
}

/// Reads a link of at most `max_len` characters, counted from its `#`.
fn decode_with_limit(link: &str, max_len: usize) -> Result<(Recording, Option<Notice>), String> {
    let json = decode_json(link, max_len)?;
    let add_engine_hint = |message: String| match json["engine"].as_u64() {
        Some(other) if other != u64::from(ENGINE) => {
            format!("{message} (the link was made by engine {other}, this is engine {ENGINE})")
        }
        _ => message,
    };
    let recording = parse::recording(&json, Lookup::Named(&loader::installed)).map_err(add_engine_hint)?;
    let notice = (recording.engine != ENGINE).then_some(Notice::OtherEngine { made_by: recording.engine });
    Ok((recording, notice))
}

fn too_long(len: usize, max_len: usize) -> String {
    format!("the link has {len} characters; at most {max_len} are allowed")
}

/// Decodes base64url, verifies the trailing checksum, and returns the bytes before it.
fn decode_payload(text: &str) -> Result<Vec<u8>, &'static str> {
    let mut bytes = BASE64URL.decode(text).map_err(|_| "the link is damaged: some of it is missing or changed")?;
    let is_intact = bytes
        .split_last_chunk::<CHECKSUM_BYTES>()
        .is_some_and(|(body, checksum)| CRC_32.checksum(body).to_le_bytes() == *checksum);
    if !is_intact {
        return Err("the link is damaged: its checksum does not match");
    }
    bytes.truncate(bytes.len() - CHECKSUM_BYTES);
    Ok(bytes)
}

/// Decompresses and parses JSON. The output size is limited to guard against decompression bombs.
fn inflate(bytes: &[u8]) -> Result<Value, String> {
    let text = decompress_to_vec_with_limit(bytes, bounds::RECORDING_BYTES).map_err(|error| match error.status {
        TINFLStatus::HasMoreOutput => {
            format!("the link holds more than {} bytes, which is the limit", bounds::RECORDING_BYTES)
        }
        _ => "the link does not hold a recording".to_string(),
    })?;
    json::parse(&text)
}
