//! Explains the visual styles of log entries, for legends and screen readers. An entry's style shows whether
//! it is merely stored, chosen (accepted by a quorum), or known by its node to be committed.

use crate::protocols::logs::EntryStyle;
use crate::state::cluster::Cluster;

pub const REPLACED: &str = "will be replaced";

const COMMITTED: (&str, &str, &str) = ("confirmed", "committed", "The entry is committed, and this node knows that.");

/// For each style: its CSS class, a short meaning, and the exact condition under which an entry has it.
pub const KEY: [(&str, &str, &str); 3] = [
    COMMITTED,
    (
        "unheard",
        "chosen, or committed elsewhere",
        "A quorum has accepted the entry, and this node does not know that yet. It is committed once some node knows.",
    ),
    ("waiting", "stored, not chosen", "The entry is in the log, and is not chosen. Another entry may replace it."),
];

/// Replaces [`KEY`] in views that cannot tell whether an entry is chosen.
const KEY_WITHOUT_CHOSEN: [(&str, &str, &str); 3] = [
    COMMITTED,
    ("unheard", "committed elsewhere", "The entry is committed, and this node’s commit index is lower."),
    ("waiting", "not known to be committed", "The entry is in the log, and no node is known to have committed it."),
];

/// The meanings of the styles in one view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EntryKey {
    shows_chosen: bool,
}

impl EntryKey {
    /// Returns the key for a view of the cluster. Chosen entries cannot be identified from a single node's perspective,
    /// or if the protocol reports no quorum size.
    pub fn of(cluster: &Cluster) -> EntryKey {
        EntryKey { shows_chosen: cluster.perspective.is_none() && cluster.need.is_some() && !cluster.has_no_roles() }
    }

    /// Returns the short meaning of a style.
    pub fn meaning(self, look: EntryStyle) -> &'static str {
        let key = if self.shows_chosen { KEY } else { KEY_WITHOUT_CHOSEN };
        let [confirmed, unheard, waiting] = key.map(|(_, meaning, _)| meaning);
        match look {
            EntryStyle::Confirmed => confirmed,
            EntryStyle::Unheard => unheard,
            EntryStyle::Waiting => waiting,
            EntryStyle::Replaced => REPLACED,
        }
    }

    /// Returns the exact condition that a short [meaning](EntryKey::meaning) summarises.
    pub fn condition(meaning: &str) -> Option<&'static str> {
        KEY.iter()
            .chain(&KEY_WITHOUT_CHOSEN)
            .find(|(_, candidate, _)| *candidate == meaning)
            .map(|(.., condition)| *condition)
    }
}
