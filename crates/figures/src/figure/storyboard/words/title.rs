//! Writes the title of a storyboard (a run as a series of panels), and the title of each panel.

use super::clause::clause;
use super::letter;
use super::names::{name, with_verb};
use crate::figure::storyboard::snapshot::{DECISION, Snapshot};
use crate::figure::storyboard::{Change, Storyboard};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::diagnosis::stall::Progress;
use consensus_simulation::simulation::EventKind;
use consensus_views::english::{self, count, joined, number, upper};
use consensus_views::protocols::picture::Picture;
use indexmap::{IndexMap, IndexSet};

/// The description of a fault can serve as a title if it has at most this many bytes.
const MAX_FAULT_TITLE_LEN: usize = 48;
const STALLED: &str = "Stalled";

/// Names the protocol and the kinds of its faults, as in "Raft with two crashes and a partition".
pub(crate) fn title_of_run(storyboard: &Storyboard) -> String {
    // Counts by singular and plural noun. Faults that are only named, and not counted, add 0.
    let mut faults: IndexMap<[&str; 2], usize> = IndexMap::new();
    for change in storyboard.panels.iter().flat_map(|panel| &panel.changes) {
        let (noun, times) = match change {
            Change::Equivocate(nodes) => (["a Byzantine node", "Byzantine nodes"], nodes.len()),
            Change::Partitioned(_) => (["a partition", "partitions"], 1),
            Change::Faults(events) => match events[0].kind {
                EventKind::Crash => (["a crash", "crashes"], events.len()),
                EventKind::Pause => (["a pause", "pauses"], events.len()),
                EventKind::Partition => (["a partition", "partitions"], events.len()),
                EventKind::Drop => (["a lost message", "lost messages"], events.len()),
                EventKind::Cut => (["cut links", ""], 0),
                EventKind::Slow | EventKind::Delay | EventKind::Destabilize | EventKind::StartAdversary => {
                    (["delays", ""], 0)
                }
                _ => continue,
            },
            _ => continue,
        };
        *faults.entry(noun).or_default() += times;
    }
    let count_phrase = |([singular, plural], times): ([&str; 2], usize)| {
        if times > 1 { format!("{} {plural}", number(times)) } else { singular.to_owned() }
    };
    let protocol = storyboard.panels[0].snapshot.world.scenario().protocol.title;
    let faults = Vec::from_iter(faults.into_iter().map(count_phrase));
    if faults.is_empty() { protocol.to_owned() } else { format!("{protocol} with {}", joined(&faults)) }
}

/// Returns the title of the panel at `index`, as in "(b) n1 leads term 2". An alternative ending also names the panel
/// from which it diverges.
pub(crate) fn title(storyboard: &Storyboard, index: usize) -> String {
    let text = title_text(storyboard, index);
    match storyboard.panels[index].follows.filter(|before| before + 1 < index) {
        Some(before) => format!("{} Or, after {}: {}", letter(index), letter(before), english::lower(&text)),
        None => format!("{} {text}", letter(index)),
    }
}

/// Returns a summary of the panel's state, or its last fault if that is more informative.
fn title_text(storyboard: &Storyboard, index: usize) -> String {
    let panel = &storyboard.panels[index];
    let summary = summarise_state(&panel.snapshot);
    let repeats = storyboard.previous_snapshot(panel).is_some_and(|before| summarise_state(before) == summary);
    if repeats && summary.starts_with(STALLED) {
        return format!("Still {}", english::lower(&summary));
    }
    for change in &panel.changes {
        if let Change::Equivocation { position, .. } = change {
            return format!("Two commands for entry\u{a0}{position}");
        }
    }

    // A title should not repeat the previous one, and most states of a broadcast say less than its faults do.
    let is_running_broadcast = matches!(panel.snapshot.picture, Picture::Orders(_)) && panel.snapshot.stall.is_none();
    if let Some(fault) = panel.changes.iter().rfind(|change| is_fault(change)) {
        let text = upper(&clause(fault, &panel.snapshot));
        let follows_directly = panel.follows.is_none_or(|before| before + 1 == index);
        if (repeats || is_running_broadcast) && follows_directly && text.len() <= MAX_FAULT_TITLE_LEN {
            return text;
        }
    } else if is_running_broadcast
        && index == 0
        && storyboard.panels.iter().any(|panel| panel.changes.iter().any(is_fault))
    {
        return "Before the first fault".to_owned();
    }
    summary
}

fn is_fault(change: &Change) -> bool {
    matches!(change, Change::Faults(_) | Change::Partitioned(_) | Change::Equivocate(_))
}

/// Summarises a snapshot in a few words. A disagreement takes precedence, then a decision, then a stall.
fn summarise_state(snapshot: &Snapshot) -> String {
    let decisions: IndexSet<String> =
        snapshot.entries().filter(|(_, index, _)| *index == DECISION).map(|(.., entry)| name(&entry.name)).collect();
    if decisions.len() > 1 || snapshot.entries().any(|(.., entry)| entry.differs) {
        return "The nodes disagree".to_owned();
    }
    if let Some(decision) = decisions.first() {
        return format!("The decision is {decision}");
    }
    if let Some(stall) = &snapshot.stall {
        let cause = stall.diagnosis.cause.name();
        return match stall.progress {
            Progress::Stalled => format!("{STALLED}: {cause}"),
            Progress::Slow => upper(cause),
            Progress::Recovering | Progress::Unknown => format!("Held up: {cause}"),
        };
    }
    summarise_progress(snapshot)
}

/// Describes the progress of Paxos (`Attempts`), FloodSet (`Knowledge`), Ben-Or (`Votes`), a broadcast (`Orders`) or a
/// log.
fn summarise_progress(snapshot: &Snapshot) -> String {
    let Snapshot { world, cluster, picture, .. } = snapshot;
    let epoch = |epoch: u64| format!("{}\u{a0}{epoch}", cluster.epoch_word);
    let leaders = snapshot.leaders();
    let newest = snapshot.newest_epoch();
    let leads = |node: NodeId| format!("{node} leads {}", epoch(cluster.nodes[node.index()].epoch));

    match picture {
        Picture::Attempts(attempts) => match attempts.chosen().and_then(|attempt| attempt.proposes.as_ref()) {
            Some(value) => format!("The value {} is chosen", name(&value.text)),
            None if newest == 0 => "No ballot yet".to_owned(),
            None => format!("Ballot {newest}: nothing is chosen"),
        },
        Picture::Knowledge(_) | Picture::Votes(_) if newest == 0 => "The start".to_owned(),
        Picture::Knowledge(_) | Picture::Votes(_) => upper(&epoch(newest)),
        Picture::Orders(orders) if orders.total == 0 => "Nothing is delivered".to_owned(),
        Picture::Orders(orders) => {
            let lacking = snapshot.nodes(|node| node.up() && orders.sequences[node.id.index()].missing > 0);
            if lacking.is_empty() {
                "No running node lacks a delivery".to_owned()
            } else {
                upper(&with_verb(lacking, ["lacks deliveries", "lack deliveries"], world))
            }
        }
        _ if cluster.has_no_roles() || world.scenario().protocol.is_leaderless_log() => {
            match world.max_delivered_index() {
                0 => "Nothing is committed".to_owned(),
                last => format!("{} committed", upper(&count(last as usize, "entry is", "entries are"))),
            }
        }
        _ if leaders.is_empty() => {
            let has_leading_twin =
                |node: &NodeId| world.cluster().second_summary(*node).is_some_and(|(twin, _)| twin.leads);
            match world.byzantine_nodes().iter().find(has_leading_twin) {
                Some(node) => format!("Copy\u{a0}2 of {node} leads"),
                None => format!("No {}", world.scenario().protocol.leader_word()),
            }
        }
        _ => leaders.iter().map(leads).collect::<Vec<_>>().join(", "),
    }
}
