//! The titles of a storyboard and of its panels.

use super::clause::clause;
use super::letter;
use super::names::{doing, name};
use crate::figure::storyboard::snapshot::{DECISION, Snapshot};
use crate::figure::storyboard::{Change, Storyboard};
use consensus_engine::protocol::NodeId;
use consensus_engine::simulation::EventKind;
use consensus_stage::english::{self, count, joined, number, upper};
use consensus_stage::protocols::picture::Picture;
use indexmap::{IndexMap, IndexSet};

/// The most letters of a fault that serves as a title.
const TITLE: usize = 48;
const STALLED: &str = "Stalled";

/// Names the protocol and the kinds of its faults, as in "Raft with two crashes and a partition".
pub fn title_of_run(board: &Storyboard) -> String {
    let mut faults: IndexMap<[&str; 2], usize> = IndexMap::new();
    for change in board.panels.iter().flat_map(|panel| &panel.changes) {
        let (noun, times) = match change {
            Change::Lie(nodes) => (["a Byzantine node", "Byzantine nodes"], nodes.len()),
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
    let named = |([one, many], times): ([&str; 2], usize)| {
        if times > 1 { format!("{} {many}", number(times)) } else { one.to_owned() }
    };
    let (protocol, faults) =
        (board.panels[0].snapshot.world.scenario().protocol.title, Vec::from_iter(faults.into_iter().map(named)));
    if faults.is_empty() { protocol.to_owned() } else { format!("{protocol} with {}", joined(&faults)) }
}

pub fn title(board: &Storyboard, index: usize) -> String {
    let panel = &board.panels[index];
    let own = state(&panel.snapshot);
    let is_turn = |change: &&Change| matches!(change, Change::Faults(_) | Change::Partitioned(_) | Change::Lie(_));
    let fault = panel.changes.iter().rfind(is_turn).map(|change| upper(&clause(change, &panel.snapshot)));
    let equivocation = |change: &Change| match change {
        Change::Equivocation { position, .. } => Some(*position),
        _ => None,
    };
    // A title should not repeat the one before. Most states of a broadcast say less than its faults do.
    let repeats = board.before(panel).is_some_and(|before| state(before) == own);
    let is_weak = matches!(panel.snapshot.picture, Picture::Orders(_)) && panel.snapshot.stall.is_none();
    let state = match fault.filter(|fault| fault.len() <= TITLE) {
        _ if repeats && own.starts_with(STALLED) => format!("Still {}", english::lower(&own)),
        _ if let Some(position) = panel.changes.iter().find_map(equivocation) => {
            format!("Two commands for entry\u{a0}{position}")
        }
        Some(fault) if (repeats || is_weak) && panel.follows.is_none_or(|before| before + 1 == index) => fault,
        None if is_weak
            && index == 0
            && board.panels.iter().any(|panel| panel.changes.iter().any(|change| is_turn(&change)))
            && !panel.changes.iter().any(|change| is_turn(&change)) =>
        {
            "Before the first fault".to_owned()
        }
        _ => own,
    };
    match panel.follows.filter(|before| before + 1 < index) {
        Some(before) => format!("{} Or, after {}: {}", letter(index), letter(before), english::lower(&state)),
        None => format!("{} {state}", letter(index)),
    }
}

/// Sums up a moment in a few words.
fn state(snapshot: &Snapshot) -> String {
    let Snapshot { world, cluster, picture, stall, .. } = snapshot;
    let decisions: IndexSet<String> =
        snapshot.entries().filter(|(_, place, _)| *place == DECISION).map(|(.., entry)| name(&entry.name)).collect();
    let epoch = |epoch: u64| format!("{}\u{a0}{epoch}", cluster.epoch_word);
    let (leaders, newest) = (snapshot.leaders(), snapshot.newest_epoch());
    let leads = |node: NodeId| format!("{node} leads {}", epoch(cluster.nodes[node.index()].epoch));
    match (stall, picture) {
        _ if decisions.len() > 1 || snapshot.entries().any(|(.., entry)| entry.differs) => {
            "The nodes disagree".to_owned()
        }
        _ if decisions.len() == 1 => format!("The decision is {}", decisions[0]),
        (Some(stall), _) => format!("{STALLED}: {}", stall.cause),
        (_, Picture::Attempts(attempts)) => match attempts.chosen().and_then(|attempt| attempt.proposes.as_ref()) {
            Some(value) => format!("The value {} is chosen", name(&value.text)),
            None if newest == 0 => "No ballot yet".to_owned(),
            None => format!("Ballot {newest}: nothing is chosen"),
        },
        (_, Picture::Knowledge(_) | Picture::Votes(_)) if newest == 0 => "The start".to_owned(),
        (_, Picture::Knowledge(_) | Picture::Votes(_)) => upper(&epoch(newest)),
        (_, Picture::Orders(orders)) => {
            match snapshot.nodes(|node| node.up() && orders.sequences[node.id.index()].missing > 0) {
                _ if orders.total == 0 => "Nothing is delivered".to_owned(),
                lacking if lacking.is_empty() => "No running node lacks a delivery".to_owned(),
                lacking => upper(&doing(lacking, ["lacks deliveries", "lack deliveries"], world)),
            }
        }
        _ if cluster.has_no_roles() || world.scenario().protocol.is_leaderless_log() => match world.frontier() {
            0 => "Nothing is committed".to_owned(),
            last => format!("{} committed", upper(&count(last as usize, "entry is", "entries are"))),
        },
        _ if leaders.is_empty() => format!("No {}", world.scenario().protocol.leader_word()),
        _ => leaders.iter().map(leads).collect::<Vec<_>>().join(", "),
    }
}
