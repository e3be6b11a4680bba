//! A recording as a link: `#v2.` and, in base64url without padding, the recording as JSON, compressed with raw DEFLATE
//! (RFC 1951), and a CRC-32 of the compressed bytes.
//!
//! The scenario in the JSON has the format of a scenario file, so a new field there needs no new encoding here. Links
//! that begin with `#v1.` still open.
//!
//! A link can come from anywhere, in any wrapping: [`find`] takes it out. The checksum finds a damaged one; a made-up one is read by the rules of a file.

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

/// The level at which the compressor tries hardest, short of its exhaustive mode.
const LEVEL: u8 = 9;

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

/// Writes the link of a recording. An error is one sentence: the link is too long, or the recording breaks a rule.
pub fn encode(recording: &Recording) -> Result<String, String> {
    let link = carry(recording)?;
    if link.len() > bounds::LINK_BYTES { Err(too_long(link.len(), bounds::LINK_BYTES)) } else { Ok(link) }
}

/// Writes a recording as a link of any length, which only [`carried`] reads. The page and its worker exchange such links.
pub fn carry(recording: &Recording) -> Result<String, String> {
    let json = write::recording(recording);
    if parse::recording(&json, Lookup::Named(&|_| Ok(recording.scenario.protocol)))? != *recording {
        return Err("the recording holds a time that is not a whole number of milliseconds".to_string());
    }
    Ok(pack(&json))
}

/// Writes any JSON as a link, such as the answers to a practice set.
pub fn pack(json: &Value) -> String {
    let mut bytes = compress_to_vec(json.to_string().as_bytes(), LEVEL);
    bytes.extend(CRC_32.checksum(&bytes).to_le_bytes());
    format!("{PREFIX}{}", BASE64URL.encode(bytes))
}

/// Returns the JSON in a link that [`find`] has found, or `None` if the link is damaged or has an older encoding.
pub fn unpack(link: &Found) -> Option<Value> {
    let text = link.run.strip_prefix(PREFIX)?;
    if link.run.len() <= bounds::LINK_BYTES { inflate(&open(text).ok()?).ok() } else { None }
}

/// Reads a link, or the first intact link in an address or another text. An error is one sentence.
pub fn decode(link: &str) -> Result<(Recording, Option<Notice>), String> {
    within(link, bounds::LINK_BYTES)
}

/// Reads a link of [`carry`], or any other one. An error is one sentence.
pub fn carried(link: &str) -> Result<(Recording, Option<Notice>), String> {
    within(link, bounds::CARRIED_BYTES)
}

/// Returns the first intact link in a text, or else the first damaged one.
pub fn best(text: &str) -> Option<Found> {
    let mut links = find(text);
    let first = links.next()?;
    if first.intact { Some(first) } else { links.find(|link| link.intact).or(Some(first)) }
}

/// Returns whether the text of a file stands for a link. A scenario can mention one in its texts.
pub fn in_file(text: &str) -> bool {
    !json::resembles(text) && find(text).next().is_some()
}

impl Recording {
    /// Reads a scenario file, or a file with a link. An error is one sentence.
    pub fn from_file(bytes: &[u8]) -> Result<(Recording, Option<Notice>), String> {
        input::check_size(bytes.len() as u64, bounds::FILE_BYTES)?;
        let text = input::text(bytes)?;
        if !in_file(&text) {
            return Ok((Recording::new(Scenario::from_json(bytes)?), None));
        }
        decode(&text)
    }
}

/// Returns the JSON in a link of at most `most` characters, counted from its `#`.
pub(super) fn content(link: &str, most: usize) -> Result<Value, String> {
    let link = best(link).map(|found| found.run).unwrap_or_default();
    if link.len() > most {
        return Err(too_long(link.len(), most));
    }
    Ok(if let Some(text) = link.strip_prefix(PREFIX) {
        inflate(&open(text)?)?
    } else if let Some(text) = link.strip_prefix(PREFIX_V1) {
        link_v1::recording(&open(text)?).ok_or("the link does not hold a recording")?
    } else {
        let version = link.strip_prefix("#v").and_then(|rest| rest.split_once('.')?.0.parse::<u32>().ok());
        return Err(if version.is_some_and(|version| version > 2) {
            format!("the link is of a later version; this playground reads those that begin with {PREFIX}")
        } else {
            format!("this is not a link to a run, which begins with {PREFIX}")
        });
    })
}

/// Reads a link of at most `most` characters, counted from its `#`.
fn within(link: &str, most: usize) -> Result<(Recording, Option<Notice>), String> {
    let json = content(link, most)?;
    let recording =
        parse::recording(&json, Lookup::Named(&loader::installed)).map_err(|sentence| {
            match json["engine"].as_u64() {
                Some(other) if other != u64::from(ENGINE) => {
                    format!("{sentence} (the link was made by engine {other}, this is engine {ENGINE})")
                }
                _ => sentence,
            }
        })?;
    let notice = (recording.engine != ENGINE).then_some(Notice::OtherEngine { made_by: recording.engine });
    Ok((recording, notice))
}

fn too_long(len: usize, most: usize) -> String {
    format!("the link has {len} characters; at most {most} are allowed")
}

/// Returns the bytes before the checksum, if the checksum agrees.
fn open(text: &str) -> Result<Vec<u8>, &'static str> {
    let mut bytes = BASE64URL.decode(text).map_err(|_| "the link is damaged: some of it is missing or changed")?;
    let checksum = bytes.split_last_chunk::<4>().map(|(body, checksum)| (CRC_32.checksum(body), *checksum));
    match checksum {
        Some((computed, given)) if computed.to_le_bytes() == given => {
            bytes.truncate(bytes.len() - 4);
            Ok(bytes)
        }
        _ => Err("the link is damaged: its checksum does not match"),
    }
}

/// Reads compressed JSON. A short link can claim to hold gigabytes, so the size is limited.
fn inflate(bytes: &[u8]) -> Result<Value, String> {
    let text = decompress_to_vec_with_limit(bytes, bounds::RECORDING_BYTES).map_err(|error| match error.status {
        TINFLStatus::HasMoreOutput => {
            format!("the link holds more than {} bytes, which is the limit", bounds::RECORDING_BYTES)
        }
        _ => "the link does not hold a recording".to_string(),
    })?;
    json::parse(&text)
}
