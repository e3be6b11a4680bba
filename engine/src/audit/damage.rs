//! Recognises the remains of a damaged line, and says what that line may have held.

use std::collections::BTreeMap;

/// What the damaged lines before an event may have held.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Gap {
    /// No line is damaged, or only a commit, on which no other event depends.
    #[default]
    None,
    /// The sending or the receipt of a message, by any node.
    Message,
    /// Any event, also a restart.
    Any,
}

/// Returns what a line may have held, or `None` if `text`, which is not JSON, cannot be the remains of an event.
pub(super) fn remains(text: &str) -> Option<Gap> {
    let has = |keys: &[&str]| keys.iter().any(|key| text.contains(key));
    if !text.contains('"') {
        None
    } else if has(&["\"fields\":", "\"from\":", "\"to\":", "\"body\":", "\"src\":", "\"dest\":"]) {
        Some(Gap::Message)
    } else if has(&["\"kind\":\"commit\"", "\"kind\": \"commit\""]) {
        Some(Gap::None)
    } else if has(&["\"kind\"", "\"event\"", "\"node\":", "\"index\""]) {
        Some(Gap::Any)
    } else {
        // The line ends within its first member.
        text.split_once("{\"").filter(|(_, rest)| !rest.contains(',')).map(|_| Gap::Any)
    }
}

/// Returns whether `text` looks like the end of a line that other output has split.
pub(super) fn is_second_half(text: &str) -> bool {
    text.ends_with('}') && text.matches('}').count() > text.matches('{').count()
}

/// The damaged lines of one file so far.
#[derive(Debug, Default)]
pub(super) struct Damage {
    /// Their number, and the numbers of the first and the latest one.
    pub lines: usize,
    pub first: u32,
    latest: u32,
    all: Losses,
    /// The losses that precede the latest event of the file, and the latest event of each cluster.
    reported: Losses,
    reported_to: BTreeMap<u32, Losses>,
}

/// The number of events that damaged lines may have held, and the number of those lines that may have held a restart.
#[derive(Clone, Copy, Debug, Default)]
struct Losses {
    events: usize,
    of_any_kind: usize,
}

impl Damage {
    /// Records a damaged line. It counts as one with the previous line if it `continues` that one.
    pub fn add(&mut self, line: u32, gap: Gap, continues: bool) {
        let continues = continues && self.latest + 1 == line && self.all.events > self.reported.events;
        self.first = if self.lines == 0 { line } else { self.first };
        (self.lines, self.latest) = (self.lines + 1, line);
        self.all.events += usize::from(gap != Gap::None && !continues);
        self.all.of_any_kind += usize::from(gap == Gap::Any);
    }

    /// Returns what is lost before the present event, and how many events. The clusters of a process print in any order,
    /// so a loss concerns each of them.
    pub fn take(&mut self, cluster: Option<u32>) -> (Gap, u8) {
        let mut known = std::mem::replace(&mut self.reported, self.all);
        if let Some(cluster) = cluster {
            known = self.reported_to.insert(cluster, self.all).unwrap_or(known);
        }
        match self.all.events - known.events {
            0 => (Gap::None, 0),
            events => {
                let gap = if self.all.of_any_kind > known.of_any_kind { Gap::Any } else { Gap::Message };
                (gap, events.try_into().unwrap_or(u8::MAX))
            }
        }
    }
}
