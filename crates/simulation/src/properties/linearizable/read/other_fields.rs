//! The fields of a file that the reader does not know. One of them may hold a key or a time, so a verdict names them.

use super::{Fields, edn, forms};
use crate::properties::linearizable::history::Notation;
use crate::properties::linearizable::order::{Time, TimeField};
use indexmap::IndexSet;
use serde_json::Value as Json;

/// The fields that are read, and those of Jepsen, Maelstrom and Porcupine that never matter.
const KNOWN: &str = "process type f key value result time timestamp ts ClientId Input Output Call Return \
    index error exception node final? debug Metadata";
/// The number of entries that are looked at, and the most fields that are named.
const ENTRIES: usize = 200;
const NAMED: usize = 5;
/// The words for a time, and the words that only add its clock or its unit.
const TIMES: &str = "t ts time timestamp datetime wall unix mono monotonic";
const UNITS: &str = "clock stamp real epoch utc s sec secs seconds ms millis us micros ns nano nanos";
/// Other words in the name of a field that may hold a time.
const HINTS: &str = "at when date now start end";

/// The unknown fields of the first entries.
#[derive(Default)]
pub(super) struct OtherFields {
    entries: usize,
    names: IndexSet<String>,
    /// The first of them that has given an entry its time.
    pub time: Option<TimeField>,
}

impl OtherFields {
    /// Notes the fields of one entry, and gives it the time in one of them if it has none. A row has no such fields.
    pub fn add(&mut self, entry: &str, notation: Notation, fields: &mut Fields) {
        self.entries += 1;
        if self.entries > ENTRIES && self.time.is_none() {
            return;
        }
        let mut others = named_values(entry, notation);
        others.retain(|(name, _)| !is_among(KNOWN, name));
        if self.entries <= ENTRIES {
            self.names.extend(others.iter().map(|(name, _)| name.clone()));
        }
        if fields.kind.is_null() || [&fields.time, &fields.timestamp, &fields.ts].iter().any(|time| !time.is_null()) {
            return;
        }
        // Of a start, an end and a duration, the end is the largest.
        let times =
            others.into_iter().filter_map(|(name, value)| Some((is_time(&name)?, Time::of(&value)?, name, value)));
        if let Some((is_certain, _, name, value)) = times.max_by_key(|(is_certain, time, ..)| (*is_certain, *time)) {
            fields.time = value;
            self.time.get_or_insert(TimeField { name, is_certain }).is_certain &= is_certain;
        }
    }

    /// Returns the note that names them, if there are any.
    pub fn note(&self) -> Option<String> {
        let is_ignored = |name: &&String| self.time.as_ref().is_none_or(|time| !time.is_certain || time.name != **name);
        let mut ignored = self.names.iter().filter(is_ignored);
        let names: Vec<String> = ignored.by_ref().take(NAMED).map(|name| super::quoted(name)).collect();
        let more = if ignored.next().is_some() { ", among others" } else { "" };
        (!names.is_empty()).then(|| format!("these fields are ignored: {}{more}", names.join(", ")))
    }
}

/// Returns the fields of an entry in braces.
fn named_values(entry: &str, notation: Notation) -> Vec<(String, Json)> {
    match entry.find('{').filter(|_| !entry.starts_with(['[', '('])) {
        None => Vec::new(),
        Some(_) if notation == Notation::Json => match super::json::tolerantly(entry) {
            Ok((Json::Object(fields), _)) => fields.into_iter().collect(),
            _ => Vec::new(),
        },
        Some(start) => {
            let forms = forms::within(&entry[start..]).unwrap_or_default().0;
            let field =
                |pair: &[&str]| (pair[0].trim_start_matches(':').to_owned(), edn::value(pair[1]).unwrap_or_default());
            forms.chunks_exact(2).map(field).collect()
        }
    }
}

/// Returns whether a name such as `time_ns` can only be that of the entry's time, or `None` if it suggests no time at all. A
/// name such as `commit_ts` or `latencyMs` can also stand for a logical time or a duration.
fn is_time(name: &str) -> Option<bool> {
    let mut spaced = String::new();
    for letter in name.chars() {
        if letter.is_ascii_uppercase() && name.contains(|other: char| other.is_ascii_lowercase()) {
            spaced.push(' ');
        }
        spaced.push(letter.to_ascii_lowercase());
    }
    let words = || spaced.split(|letter: char| !letter.is_ascii_alphabetic()).filter(|word| !word.is_empty());
    let has = |list| words().any(|word| is_among(list, word));
    (has(TIMES) || has(UNITS) || has(HINTS) || spaced.contains("time"))
        .then(|| has(TIMES) && words().all(|word| is_among(TIMES, word) || is_among(UNITS, word)))
}

fn is_among(list: &str, word: &str) -> bool {
    list.split(' ').any(|known| known == word)
}
