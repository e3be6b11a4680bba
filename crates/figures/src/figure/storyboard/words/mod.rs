//! The text of a storyboard, a figure that shows a run as a series of panels with one row per node.
//!
//! This file has the column headings, the legend and the description for screen readers. The submodules have the
//! titles, captions and notes. *Epoch* is the general name for a term, ballot or view.
//!
//! The wording depends on the protocol family, which [`Picture`] identifies: a log (`Lists`), Paxos (`Attempts`), a
//! broadcast (`Orders`), FloodSet (`Knowledge`) or Ben-Or (`Votes`).

mod clause;
mod names;
mod notes;
mod sentence;
mod title;

pub(crate) use notes::notes;
pub(super) use sentence::sentence;
pub(super) use title::title;
pub(crate) use title::title_of_run;

use super::snapshot::{DECISION, Snapshot};
use super::{Panel, Storyboard};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::simulation::World;
use consensus_views::english::{count, joined, short_seconds};
use consensus_views::protocols::picture::Picture;
use consensus_views::state::cluster::Status;
use consensus_views::state::entry_status::EntryStatus;
use consensus_views::state::origin::has_chosen_step;
use consensus_views::state::run;
use names::name;
use std::fmt::Display;
use std::ops::RangeInclusive;

/// The text in a cell that represents several entries.
pub(crate) const SEVERAL: &str = "…";

// Entries of the legend.
pub(crate) const DIFFERS: &str = "committed, but the nodes disagree";
pub const NEW: &str = "new in this panel";
pub const LOST: &str = "the earlier one is gone";
pub(crate) const MERGED: &str = "several entries";
pub(crate) const OMITTED: &str = "more, not drawn";

/// Returns the label of a panel: "(a)", "(b)", and so on.
pub fn letter(index: usize) -> String {
    format!("({})", char::from(b'a' + index as u8))
}

/// Lists the times of the panels. Under a manual scheduler times are meaningless, so it only counts the panels.
pub(super) fn when(storyboard: &Storyboard) -> String {
    let moment = |panel: &Panel| short_seconds(settled_at(&panel.snapshot.world));
    if storyboard.panels[0].snapshot.world.network().manual() {
        return format!("in {}", count(storyboard.panels.len(), "moment", "moments"));
    }
    format!("at {}", joined(&storyboard.panels.iter().map(moment).collect::<Vec<_>>()))
}

/// Returns the time to print for a panel, µs. Once all have decided the run only idles, so this is the time of the last
/// decision or fault.
fn settled_at(world: &World) -> u64 {
    let has_decided = |node| world.application(node).position > 0;
    if !run::has_decided(world) || !world.up().iter().all(has_decided) {
        return world.now();
    }
    let deliveries = run::nodes(world).filter_map(|node| Some(world.application(node).delivered.last()?.event));
    let last = deliveries.chain(world.account().faults().map(|(event, _)| event)).max();
    last.and_then(|event| world.trace().events.get(event as usize)).map_or(world.now(), |event| event.at)
}

/// Returns the heading above the nodes' epochs, which is empty if they are not shown.
pub(crate) fn epoch_heading(snapshot: &Snapshot) -> &'static str {
    match snapshot.picture {
        Picture::Attempts(_) => "promised",
        _ if snapshot.world.scenario().protocol.is_leaderless_log() => "",
        _ => snapshot.cluster.epoch_word,
    }
}

/// Formats the epoch of a node. In a log, 0 is an epoch like any other; elsewhere it means that nothing has begun.
pub(super) fn epoch(snapshot: &Snapshot, epoch: u64) -> String {
    if epoch > 0 || snapshot.picture == Picture::Lists { epoch.to_string() } else { "–".to_owned() }
}

/// Abbreviates an epoch for a cell, as in "t3" for term 3.
pub(crate) fn epoch_tag(snapshot: &Snapshot, epoch: impl Display) -> String {
    snapshot.cluster.epoch_word.chars().take(1).chain(epoch.to_string().chars()).collect()
}

/// Returns the heading of the column for `indices`.
pub(crate) fn heading(picture: &Picture, indices: &RangeInclusive<u64>) -> String {
    match (picture, *indices.start(), *indices.end()) {
        (_, DECISION, _) => "decided".to_owned(),
        (Picture::Attempts(_), ..) => "accepted".to_owned(),
        (Picture::Votes(_), ..) => "estimate".to_owned(),
        (Picture::Knowledge(_), ..) => String::new(),
        (_, first, last) if first == last => first.to_string(),
        (_, first, last) => format!("{first}–{last}"),
    }
}

/// Returns the labels for a stored (dashed), a chosen (outlined) and a committed (filled) cell.
pub(crate) fn entry_status_labels(snapshot: &Snapshot) -> [&'static str; 3] {
    match snapshot.picture {
        Picture::Lists if has_chosen_step(snapshot.world.scenario().protocol) => {
            ["stored, not chosen", "chosen; no node knows yet", "committed: some node knows"]
        }
        Picture::Lists => ["not committed", "", "committed somewhere"],
        Picture::Orders(_) => ["", "", "delivered"],
        Picture::Attempts(_) => ["accepted, not chosen", "accepted and chosen", "decided"],
        Picture::Knowledge(_) => ["a value that the node knows", "", "decided"],
        Picture::Votes(_) => ["the node’s estimate", "", "decided"],
    }
}

pub(super) fn status(snapshot: &Snapshot, status: Status) -> &'static str {
    match status {
        Status::Leads => snapshot.world.scenario().protocol.leader_word(),
        Status::Asks => "in an election",
        Status::Crashed => "crashed",
        Status::Paused => "paused",
        Status::Recovers => "recovering",
        Status::Follows | Status::NotStarted => "",
    }
}

/// Says what the numbers in and above the cells mean.
pub(crate) fn reading_hint(snapshot: &Snapshot, shows_epochs: bool, has_epoch_tags: bool) -> Option<String> {
    let index_word = snapshot.world.scenario().protocol.position_word;
    let epoch = snapshot.cluster.epoch_word;
    match snapshot.picture {
        Picture::Lists if shows_epochs => Some(format!("A cell shows its entry’s {epoch}, under its {index_word}.")),
        Picture::Lists if has_epoch_tags => {
            Some(format!("Each command is under its {index_word}. {}: of {epoch} N.", epoch_tag(snapshot, "N")))
        }
        Picture::Lists => Some(format!("Each command is under its {index_word}.")),
        Picture::Orders(_) => Some("Each row is in the order of delivery.".to_owned()),
        Picture::Attempts(_) => Some(format!("{}: accepted in {epoch} N.", epoch_tag(snapshot, "N"))),
        Picture::Knowledge(_) | Picture::Votes(_) => None,
    }
}

/// Returns the remark after a node's row: the active faults that neither its icon nor its shading shows.
pub(crate) fn remark(snapshot: &Snapshot, node: NodeId) -> String {
    let state = &snapshot.cluster.nodes[node.index()];
    let mut remarks = Vec::new();
    if snapshot.world.byzantine_nodes().contains(node) {
        remarks.push("Byzantine".to_owned());
    }
    if state.status == Status::Recovers {
        remarks.push("recovering".to_owned());
    }
    if state.slow_ms > 0 {
        remarks.push("slow".to_owned());
    }
    if state.reaches.is_some() {
        remarks.push("link cut".to_owned());
    }
    // Shading distinguishes only two sides of a partition.
    let sides = snapshot.sides();
    if sides.len() > 2
        && let Some(side @ 1..) = sides.iter().position(|side| side.contains(node))
    {
        remarks.push(format!("side {}", side + 1));
    }
    remarks.join(", ")
}

/// Names the shaded rows: all but the largest side of a partition.
pub(crate) fn shaded_side_label(has_equal_sides: bool) -> &'static str {
    if has_equal_sides { "other side of the partition" } else { "smaller side of the partition" }
}

/// Describes a panel for screen readers.
pub(crate) fn description(storyboard: &Storyboard, index: usize) -> String {
    /// Only this many entries at the end of a row are read out.
    const MAX_DESCRIBED_ENTRIES: usize = 6;
    let panel = &storyboard.panels[index];
    let snapshot = &panel.snapshot;
    let mut text = format!("{}. {} ", title(storyboard, index), sentence(panel));
    for (node, row) in snapshot.cluster.nodes.iter().zip(&snapshot.rows) {
        let heading = epoch_heading(snapshot);
        let mut parts = vec![node.id.to_string(), status(snapshot, node.status).to_owned(), remark(snapshot, node.id)];
        if let Some(epoch @ 1..) = snapshot.epoch(node)
            && !heading.is_empty()
        {
            parts.push(format!("{heading} {epoch}{}", if node.up() { "" } else { " on disk" }));
        }
        if !snapshot.sides()[0].contains(node.id) {
            parts.push(format!("on the {}", shaded_side_label(snapshot.has_equal_sides())));
        }
        let skipped = row.len().saturating_sub(MAX_DESCRIBED_ENTRIES);
        if skipped > 0 {
            parts.push(count(skipped, "earlier entry", "earlier entries"));
        }
        for (&log_index, entry) in row.iter().skip(skipped) {
            let epoch = if entry.epoch > 0 {
                format!(" of {} {}", snapshot.cluster.epoch_word, entry.epoch)
            } else {
                String::new()
            };
            let [stored, chosen, committed] = entry_status_labels(snapshot);
            let status = match entry.status {
                EntryStatus::Superseded | EntryStatus::Stored => stored,
                EntryStatus::Chosen => chosen,
                EntryStatus::Committed | EntryStatus::Known => committed,
            };
            let column = self::heading(&snapshot.picture, &(log_index..=log_index));
            parts.push(format!("{column} {}{epoch} ({status})", name(&entry.name)).trim().to_owned());
        }
        parts.retain(|part| !part.is_empty());
        text += &format!("{}. ", parts.join(", "));
    }
    text
}
