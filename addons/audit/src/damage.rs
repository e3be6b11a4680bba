//! Recognises damaged lines of a message log, such as truncated JSON, and counts the events that may be lost in
//! unreadable lines. The audit must not report a violation that a lost event could explain.

use super::names::KIND_MEANINGS;
use std::collections::BTreeMap;

/// The kind of event that an unread line may have held.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Gap {
    /// A commit, on which no other event depends.
    Commit,
    /// An event without a message, such as a restart.
    Local,
    /// The send or the receipt of a message, by any node.
    Message,
    Any,
}

/// Guesses which kind of event `text` held before it became invalid JSON. Returns `None` if it does not look like an
/// event.
pub(super) fn guess_lost_event(text: &str) -> Option<Gap> {
    if !text.contains(['"', '\'']) && !text.contains("kind") && !text.contains("Kind") {
        return None;
    }
    let has_node_in_json = text.contains("\"node\":") || text.contains("\"nid\":");
    // Also recognise JSON that is escaped in a string, and the way in which Python prints a dict.
    let text = text.to_ascii_lowercase().replace(['\\', ' '], "").replace('\'', "\"");
    let has = |keys: &[&str]| keys.iter().any(|key| text.contains(key));
    let mut kinds = text.split("kind").skip(1).filter_map(|rest| rest.strip_prefix([':', '=']));
    let has_unquoted_kind =
        kinds.any(|rest| KIND_MEANINGS.iter().any(|kind| rest.trim_start_matches('"').starts_with(kind)));
    let has_quoted_kind = KIND_MEANINGS.iter().any(|kind| text.contains(&format!(":\"{kind}")));
    let has_node = has_node_in_json || (has(&["\"node\":", "\"nid\":"]) && has_quoted_kind);
    if has(&["\"fields\":", "\"from\":", "\"to\":", "\"body\":", "\"src\":", "\"dest\":"]) {
        Some(Gap::Message)
    } else if has(&["\"kind\":\"commit\""]) {
        Some(Gap::Commit)
    } else if has_unquoted_kind || has_node || has(&["\"kind\":", "\"event\":"]) {
        Some(Gap::Any)
    } else {
        None
    }
}

/// Returns whether `text`, which is not JSON, is the beginning or the end of an object.
pub(super) fn is_fragment(text: &str) -> bool {
    let is_unclosed = text.matches('{').count() > text.matches('}').count();
    let ends_in_first_key =
        |opening| is_unclosed && text.split_once(opening).is_some_and(|(_, rest)| !rest.contains(','));
    let has_member = text.split_once("{\"").is_some_and(|(_, rest)| rest.contains("\":"));
    // At most a timestamp precedes the brace. After a name, it begins a block of code or a printed structure.
    let is_lone_brace = text.trim_end().ends_with('{') && !text.contains(char::is_alphabetic) && !text.starts_with(',');
    let is_beginning = has_member || is_lone_brace || ends_in_first_key("{\"") || ends_in_first_key("{'");
    is_beginning || (is_second_half(text) && text.contains("\":"))
}

/// Returns whether `text` looks like the end of a line that other output has split.
pub(super) fn is_second_half(text: &str) -> bool {
    text.ends_with('}') && text.matches('}').count() > text.matches('{').count()
}

/// The unread lines of one file so far.
#[derive(Debug, Default)]
pub(super) struct Damage {
    /// The line number of the latest unread line.
    latest_line: u32,
    total: Losses,
    /// The value of `total` at the latest event of the file.
    reported: Losses,
    /// The value of `total` at the latest event of each cluster.
    reported_to: BTreeMap<u32, Losses>,
}

/// The numbers of sends or receipts, and of restarts, that unread lines may have held.
#[derive(Clone, Copy, Debug, Default)]
struct Losses {
    events: usize,
    restarts: usize,
}

impl Damage {
    /// Returns whether `line` directly follows a line in which a message may be lost.
    pub(crate) fn precedes(&self, line: u32) -> bool {
        self.latest_line + 1 == line && self.total.events > self.reported.events
    }

    /// Records an unread event in `line`.
    pub(crate) fn add(&mut self, line: u32, gap: Gap) {
        self.latest_line = line;
        self.total.events += usize::from(matches!(gap, Gap::Message | Gap::Any));
        self.total.restarts += usize::from(matches!(gap, Gap::Local | Gap::Any));
    }

    /// Returns what may be lost since the previous event of `cluster`: whether a restart, and how many sends and
    /// receipts. The clusters of one process interleave their output, so each loss is reported to all of them.
    pub(crate) fn take(&mut self, cluster: Option<u32>) -> (bool, u8) {
        let mut reported = std::mem::replace(&mut self.reported, self.total);
        if let Some(cluster) = cluster {
            reported = self.reported_to.insert(cluster, self.total).unwrap_or(reported);
        }
        let lost_events = self.total.events - reported.events;
        (self.total.restarts > reported.restarts, lost_events.try_into().unwrap_or(u8::MAX))
    }
}
