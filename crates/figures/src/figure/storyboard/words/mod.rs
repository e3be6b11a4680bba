//! The words of a storyboard.

mod clause;
mod names;
mod notes;
mod sentence;
mod title;

pub use notes::notes;
pub use sentence::sentence;
pub use title::{title, title_of_run};

use super::snapshot::{DECISION, Snapshot};
use super::{Panel, Storyboard};
use consensus_engine::protocol::NodeId;
use consensus_engine::simulation::World;
use consensus_stage::english::{count, joined, short_seconds, thousands};
use consensus_stage::protocols::picture::Picture;
use consensus_stage::state::cluster::Status;
use consensus_stage::state::entry_status::EntryStatus;
use consensus_stage::state::origin::has_chosen_step;
use consensus_stage::state::run;
use names::name;
use std::fmt::Display;
use std::ops::RangeInclusive;

pub const SEVERAL: &str = "…";
pub const DIFFERS: &str = "committed, but the nodes disagree";
pub const NEW: &str = "new in this panel";
pub const LOST: &str = "the earlier one is gone";
pub const MERGED: &str = "several entries";
pub const OMITTED: &str = "more, not drawn";

pub fn too_long(most: u64) -> String {
    format!("a storyboard shows up to {} entries; choose an earlier end", thousands(most as usize))
}

pub fn letter(index: usize) -> String {
    format!("({})", char::from(b'a' + index as u8))
}

/// Says which moments the panels show. Under a manual scheduler, times say nothing.
pub fn when(board: &Storyboard) -> String {
    let moment = |panel: &Panel| short_seconds(settled_at(&panel.snapshot.world));
    if board.panels[0].snapshot.world.network().manual() {
        return format!("in {}", count(board.panels.len(), "moment", "moments"));
    }
    format!("at {}", joined(&board.panels.iter().map(moment).collect::<Vec<_>>()))
}

/// Returns the time of a moment, µs. After a decision, that is the time of the last decision or fault: the run idles on.
fn settled_at(world: &World) -> u64 {
    let deliveries = run::nodes(world).filter_map(|node| Some(world.application(node).delivered.last()?.event));
    let last = deliveries.chain(run::faults(world).map(|(event, _)| event)).max().filter(|_| run::has_decided(world));
    last.and_then(|event| world.trace().events.get(event as usize)).map_or(world.now(), |event| event.at)
}

pub fn epoch_heading(snapshot: &Snapshot) -> &'static str {
    match snapshot.picture {
        Picture::Attempts(_) => "promised",
        _ if snapshot.world.scenario().protocol.is_leaderless_log() => "",
        _ => snapshot.cluster.epoch_word,
    }
}

/// Returns the epoch of a node. In a log, 0 is an epoch like any other; elsewhere it means that nothing has begun.
pub fn epoch(snapshot: &Snapshot, epoch: u64) -> String {
    if epoch > 0 || snapshot.picture == Picture::Lists { epoch.to_string() } else { "–".to_owned() }
}

/// Returns an epoch as it stands beside a name, as in "t3".
pub fn corner(snapshot: &Snapshot, epoch: impl Display) -> String {
    snapshot.cluster.epoch_word.chars().take(1).chain(epoch.to_string().chars()).collect()
}

pub fn heading(picture: &Picture, places: &RangeInclusive<u64>) -> String {
    match (picture, *places.start(), *places.end()) {
        (_, DECISION, _) => "decided".to_owned(),
        (Picture::Attempts(_), ..) => "accepted".to_owned(),
        (Picture::Votes(_), ..) => "estimate".to_owned(),
        (Picture::Knowledge(_), ..) => String::new(),
        (_, first, last) if first == last => first.to_string(),
        (_, first, last) => format!("{first}–{last}"),
    }
}

/// Returns what a dashed cell means, an outlined one, and a filled one.
pub fn statuses(snapshot: &Snapshot) -> [&'static str; 3] {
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

pub fn status(snapshot: &Snapshot, status: Status) -> &'static str {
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
pub fn reading(snapshot: &Snapshot, shows_epochs: bool, has_corners: bool) -> Option<String> {
    let (position, epoch) = (snapshot.world.scenario().protocol.position_word, snapshot.cluster.epoch_word);
    match snapshot.picture {
        Picture::Lists if shows_epochs => Some(format!("A cell shows its entry’s {epoch}, under its {position}.")),
        Picture::Lists if has_corners => {
            Some(format!("Each command is under its {position}. {}: of {epoch} N.", corner(snapshot, "N")))
        }
        Picture::Lists => Some(format!("Each command is under its {position}.")),
        Picture::Orders(_) => Some("Each row is in the order of delivery.".to_owned()),
        Picture::Attempts(_) => Some(format!("{}: accepted in {epoch} N.", corner(snapshot, "N"))),
        Picture::Knowledge(_) | Picture::Votes(_) => None,
    }
}

/// Returns what stands behind a row: the lasting faults that neither its disc nor its shade shows.
pub fn remark(snapshot: &Snapshot, node: NodeId) -> String {
    let (own, sides) = (&snapshot.cluster.nodes[node.index()], snapshot.sides());
    let side = sides.iter().position(|side| side.contains(node)).filter(|side| *side > 0 && sides.len() > 2);
    let remarks = [
        snapshot.world.lying().contains(node).then(|| "Byzantine".to_owned()),
        (own.status == Status::Recovers).then(|| "recovering".to_owned()),
        (own.slow_ms > 0).then(|| "slow".to_owned()),
        own.reaches.map(|_| "link cut".to_owned()),
        side.map(|side| format!("side {}", side + 1)),
    ];
    remarks.into_iter().flatten().collect::<Vec<_>>().join(", ")
}

/// Names the shaded rows: all but the largest side of a partition.
pub fn cut_off(has_equal_sides: bool) -> &'static str {
    if has_equal_sides { "other side of the partition" } else { "smaller side of the partition" }
}

/// Returns a panel in words, for screen readers.
pub fn description(board: &Storyboard, index: usize) -> String {
    /// The most entries at the end of a row that are read out.
    const READ: usize = 6;
    let panel = &board.panels[index];
    let snapshot = &panel.snapshot;
    let mut text = format!("{}. {} ", title(board, index), sentence(panel));
    for (node, row) in snapshot.cluster.nodes.iter().zip(&snapshot.rows) {
        let (heading, is_cut_off) = (epoch_heading(snapshot), !snapshot.sides()[0].contains(node.id));
        let mut parts = vec![node.id.to_string(), status(snapshot, node.status).to_owned(), remark(snapshot, node.id)];
        if let Some(epoch @ 1..) = snapshot.epoch(node)
            && !heading.is_empty()
        {
            parts.push(format!("{heading} {epoch}{}", if node.up() { "" } else { " on disk" }));
        }
        parts.extend(is_cut_off.then(|| format!("on the {}", cut_off(snapshot.has_equal_sides()))));
        parts.extend((row.len() > READ).then(|| count(row.len() - READ, "earlier entry", "earlier entries")));
        for (place, entry) in row.iter().skip(row.len().saturating_sub(READ)) {
            let epoch = if entry.epoch > 0 {
                format!(" of {} {}", snapshot.cluster.epoch_word, entry.epoch)
            } else {
                String::new()
            };
            let [stored, chosen, committed] = statuses(snapshot);
            let status = match entry.status {
                EntryStatus::Superseded | EntryStatus::Stored => stored,
                EntryStatus::Chosen => chosen,
                EntryStatus::Committed | EntryStatus::Known => committed,
            };
            let place = self::heading(&snapshot.picture, &(*place..=*place));
            parts.push(format!("{place} {}{epoch} ({status})", name(&entry.name)).trim().to_owned());
        }
        parts.retain(|part| !part.is_empty());
        text += &format!("{}. ", parts.join(", "));
    }
    text
}
