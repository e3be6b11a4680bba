//! The legend ("key") for the styles of log entries. Screen readers use the same labels.
//!
//! | [`EntryStyle`] | state of the entry |
//! |---|---|
//! | `Confirmed` | committed, and this node knows it |
//! | `Unheard` | chosen (accepted by a quorum) or committed, but this node has not heard so yet |
//! | `Waiting` | only stored in the log |
//! | `Replaced` | going to be overwritten |

use super::detail::{Detail, Topic};
use consensus_views::protocols::logs::overview::Overview;
use consensus_views::protocols::logs::{Cell, EntryStyle};
use consensus_views::state::cluster::Cluster;

pub(crate) const REPLACED: &str = "will be replaced";

/// The style of an entry on the stage. Unlike a figure, the stage distinguishes a chosen entry from a committed one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TileStyle {
    Committed,
    /// Committed, although this node does not know that.
    Unheard,
    /// Chosen, although no node knows that. It looks uncommitted unless the text is about chosen entries.
    Chosen,
    Uncommitted,
    Replaced,
}

impl TileStyle {
    pub fn of(cell: &Cell, overview: Option<&Overview>, detail: Detail) -> TileStyle {
        let is_only_chosen = overview.is_some_and(|overview| overview.is_only_chosen(cell));
        match cell.style {
            EntryStyle::Confirmed => TileStyle::Committed,
            EntryStyle::Unheard if !is_only_chosen => TileStyle::Unheard,
            EntryStyle::Unheard if detail.shows(Topic::Chosen) => TileStyle::Chosen,
            EntryStyle::Unheard | EntryStyle::Waiting => TileStyle::Uncommitted,
            EntryStyle::Replaced => TileStyle::Replaced,
        }
    }

    /// Returns its label in the legend.
    pub fn label(self) -> &'static str {
        match self {
            TileStyle::Committed => "committed",
            TileStyle::Unheard => "not told yet",
            TileStyle::Chosen => "chosen, not committed yet",
            TileStyle::Uncommitted => "not committed",
            TileStyle::Replaced => REPLACED,
        }
    }
}

/// The legend of one view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EntryKey {
    /// Whether the view can tell that a quorum has accepted an entry.
    shows_chosen: bool,
}

impl EntryKey {
    /// Returns the legend for a view of the cluster. Chosen entries are shown only in a view of all nodes' knowledge,
    /// and only for a leader-based protocol with a fixed quorum size.
    pub fn of(cluster: &Cluster) -> EntryKey {
        let sees_all_nodes = cluster.perspective.is_none();
        let quorum_size = cluster.need;
        let is_leaderless = cluster.has_no_roles();
        EntryKey { shows_chosen: sees_all_nodes && quorum_size.is_some() && !is_leaderless }
    }

    /// Returns the short meaning of a style.
    pub fn meaning(self, style: EntryStyle) -> &'static str {
        match style {
            EntryStyle::Confirmed => "committed",
            EntryStyle::Unheard if self.shows_chosen => "chosen, not told yet",
            EntryStyle::Unheard => "committed elsewhere",
            EntryStyle::Waiting if self.shows_chosen => "stored, not chosen",
            EntryStyle::Waiting => "not known to be committed",
            EntryStyle::Replaced => REPLACED,
        }
    }
}
