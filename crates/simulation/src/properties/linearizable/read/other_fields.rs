//! Collects the unknown fields of a history file, and detects timestamps in fields with non-standard names.
//!
//! An ignored field might hold a key or a timestamp, so the verdict lists these fields in a note.

use super::{Fields, edn, forms};
use crate::properties::linearizable::history::Notation;
use crate::properties::linearizable::order::{Time, TimeField};
use indexmap::IndexSet;
use serde_json::Value as Json;

/// The fields that are read, and those of Jepsen, Maelstrom and Porcupine that never matter.
const KNOWN_FIELDS: &str = "process type f key value result time timestamp ts ClientId Input Output Call Return \
    index error exception node final? debug Metadata";
/// The number of entries at the start of the file whose field names are collected.
const SAMPLED_ENTRIES: usize = 200;
/// The maximum number of fields that the note lists.
const MAX_LISTED_FIELDS: usize = 5;
/// Words in a field name that denote a timestamp.
const TIME_WORDS: &str = "t ts time timestamp datetime wall unix mono monotonic";
/// Words that only specify a clock or a unit.
const UNIT_WORDS: &str = "clock stamp real epoch utc s sec secs seconds ms millis us micros ns nano nanos";
/// Other words in the name of a field that may hold a time.
const HINT_WORDS: &str = "at when date now start end";

/// The unknown fields of the first entries.
#[derive(Default)]
pub(super) struct OtherFields {
    entries: usize,
    names: IndexSet<String>,
    /// The first unknown field that supplied a timestamp.
    pub time: Option<TimeField>,
}

impl OtherFields {
    /// Records the unknown fields of an entry. If the entry has no standard timestamp, takes one from those fields.
    pub fn add(&mut self, entry: &str, notation: Notation, fields: &mut Fields) {
        self.entries += 1;
        if self.entries > SAMPLED_ENTRIES && self.time.is_none() {
            return;
        }
        let mut others = named_values(entry, notation);
        others.retain(|(name, _)| !contains_word(KNOWN_FIELDS, name));
        if self.entries <= SAMPLED_ENTRIES {
            self.names.extend(others.iter().map(|(name, _)| name.clone()));
        }
        if fields.kind.is_null() || [&fields.time, &fields.timestamp, &fields.ts].iter().any(|time| !time.is_null()) {
            return;
        }
        // Prefer an unambiguous name, then the largest value, which selects an end time over a start time or a
        // duration.
        let times = others
            .into_iter()
            .filter_map(|(name, value)| Some((classify_time_name(&name)?, Time::parse(&value)?, name, value)));
        if let Some((is_certain, _, name, value)) = times.max_by_key(|(is_certain, time, ..)| (*is_certain, *time)) {
            fields.time = value;
            self.time.get_or_insert(TimeField { name, is_certain }).is_certain &= is_certain;
        }
    }

    /// Returns a note that lists the ignored fields, if there are any.
    pub fn note(&self) -> Option<String> {
        let is_ignored = |name: &&String| self.time.as_ref().is_none_or(|time| !time.is_certain || time.name != **name);
        let mut ignored = self.names.iter().filter(is_ignored);
        let names: Vec<String> = ignored.by_ref().take(MAX_LISTED_FIELDS).map(|name| super::quoted(name)).collect();
        if names.is_empty() {
            return None;
        }
        let more = if ignored.next().is_some() { ", among others" } else { "" };
        Some(format!("these fields are ignored: {}{more}", names.join(", ")))
    }
}

/// Returns the names and values of an entry's fields. A row, such as `[0 :ok :read 1]`, has no named fields.
fn named_values(entry: &str, notation: Notation) -> Vec<(String, Json)> {
    if entry.starts_with(['[', '(']) {
        return Vec::new();
    }
    let Some(start) = entry.find('{') else { return Vec::new() };
    if notation == Notation::Json {
        return match super::json::parse_lenient(entry) {
            Ok((Json::Object(fields), _)) => fields.into_iter().collect(),
            _ => Vec::new(),
        };
    }
    let (forms, _) = forms::split_collection(&entry[start..]).unwrap_or_default();
    let field = |pair: &[&str]| (pair[0].trim_start_matches(':').to_owned(), edn::value(pair[1]).unwrap_or_default());
    forms.chunks_exact(2).map(field).collect()
}

/// Classifies a field name. Returns `Some(true)` if it can only be a timestamp (`time_ns`), `Some(false)` if it could
/// also be a logical time or a duration (`commit_ts`, `latencyMs`), and `None` if it is unrelated to time.
fn classify_time_name(name: &str) -> Option<bool> {
    // Split camelCase into lower-case words.
    let mut spaced = String::new();
    for character in name.chars() {
        if character.is_ascii_uppercase() && name.contains(|other: char| other.is_ascii_lowercase()) {
            spaced.push(' ');
        }
        spaced.push(character.to_ascii_lowercase());
    }
    let words = || spaced.split(|character: char| !character.is_ascii_alphabetic()).filter(|word| !word.is_empty());
    let has = |list| words().any(|word| contains_word(list, word));
    let suggests_time = has(TIME_WORDS) || has(UNIT_WORDS) || has(HINT_WORDS) || spaced.contains("time");
    if !suggests_time {
        return None;
    }
    Some(has(TIME_WORDS) && words().all(|word| contains_word(TIME_WORDS, word) || contains_word(UNIT_WORDS, word)))
}

fn contains_word(list: &str, word: &str) -> bool {
    list.split(' ').any(|known| known == word)
}
