//! Recognises the remains of a damaged line, and says what that line may have held.

use super::names::KIND_MEANINGS;
use std::collections::BTreeMap;

/// What an unread line may have held.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Gap {
    /// A commit, on which no other event depends.
    Commit,
    /// An event without a message, such as a restart.
    Local,
    /// The sending or the receipt of a message, by any node.
    Message,
    Any,
}

/// Returns what a line may have held, or `None` if `text`, which is not JSON, cannot be the remains of an event.
pub(super) fn remains(text: &str) -> Option<Gap> {
    if !text.contains(['"', '\'']) && !text.contains("kind") && !text.contains("Kind") {
        return None;
    }
    // Also recognise JSON that is escaped in a string, and the way in which Python prints a dict.
    let text = text.to_ascii_lowercase().replace(['\\', ' '], "").replace('\'', "\"");
    let has = |keys: &[&str]| keys.iter().any(|key| text.contains(key));
    let mut kinds = text.split("kind").skip(1).filter_map(|rest| rest.strip_prefix([':', '=']));
    let has_unquoted_kind =
        kinds.any(|rest| KIND_MEANINGS.iter().any(|kind| rest.trim_start_matches('"').starts_with(kind)));
    if has(&["\"fields\":", "\"from\":", "\"to\":", "\"body\":", "\"src\":", "\"dest\":"]) {
        Some(Gap::Message)
    } else if has(&["\"kind\":\"commit\""]) {
        Some(Gap::Commit)
    } else if has_unquoted_kind || has(&["\"kind\"", "\"event\"", "\"node\":", "\"nid\":"]) {
        Some(Gap::Any)
    } else {
        None
    }
}

/// Returns whether `text`, which is not JSON, is the beginning or the end of an object.
pub(super) fn is_fragment(text: &str) -> bool {
    let is_beginning = text.split_once("{\"").is_some_and(|(_, rest)| rest.contains("\":") || !rest.contains(','));
    is_beginning || is_second_half(text) && text.contains("\":")
}

/// Returns whether `text` looks like the end of a line that other output has split.
pub(super) fn is_second_half(text: &str) -> bool {
    text.ends_with('}') && text.matches('}').count() > text.matches('{').count()
}

/// The unread lines of one file so far.
#[derive(Debug, Default)]
pub(super) struct Damage {
    /// The number of the latest one.
    latest: u32,
    all: Losses,
    /// The losses that precede the latest event of the file, and the latest event of each cluster.
    reported: Losses,
    reported_to: BTreeMap<u32, Losses>,
}

/// The numbers of sendings or receipts, and of restarts, that unread lines may have held.
#[derive(Clone, Copy, Debug, Default)]
struct Losses {
    events: usize,
    restarts: usize,
}

impl Damage {
    /// Returns whether `line` directly follows a line in which a message may be lost.
    pub fn precedes(&self, line: u32) -> bool {
        self.latest + 1 == line && self.all.events > self.reported.events
    }

    /// Records an unread event in `line`.
    pub fn add(&mut self, line: u32, gap: Gap) {
        self.latest = line;
        self.all.events += usize::from(matches!(gap, Gap::Message | Gap::Any));
        self.all.restarts += usize::from(matches!(gap, Gap::Local | Gap::Any));
    }

    /// Returns whether a restart may be lost before the present event, and how many sendings and receipts. The clusters
    /// of a process print in any order, so a loss concerns each of them.
    pub fn take(&mut self, cluster: Option<u32>) -> (bool, u8) {
        let mut known = std::mem::replace(&mut self.reported, self.all);
        if let Some(cluster) = cluster {
            known = self.reported_to.insert(cluster, self.all).unwrap_or(known);
        }
        let lost = self.all.events - known.events;
        (self.all.restarts > known.restarts, lost.try_into().unwrap_or(u8::MAX))
    }
}
