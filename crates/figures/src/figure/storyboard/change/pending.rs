//! Finds what is still pending at the moment of a storyboard panel, such as uncommitted entries and undelivered
//! messages. The panel's caption ends with these.
//!
//! A storyboard shows a run as a series of panels. Throughout this file, `current` is the snapshot that the panel
//! shows, and `previous` is the one at which the panel's interval begins.

use super::{Change, IndexedEntry, MAX_GROUPS, group_by_holders, values};
use crate::figure::storyboard::snapshot::{Entry, Snapshot};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::sorting::CompactSort;
use consensus_views::colour;
use consensus_views::protocols::broadcast::held_back;
use consensus_views::protocols::picture::Picture;
use consensus_views::state::entry_status::EntryStatus;
use consensus_views::state::run;
use consensus_views::state::waiting::is_committed;
use std::rc::Rc;

/// Returns what is pending in `current` and worth reporting.
pub(crate) fn at_end(previous: &Snapshot, current: &Snapshot, is_last_panel: bool) -> Vec<Change> {
    // Background clients always have commands in progress. Report those only during a stall or a partition.
    let reports_all =
        current.world.scenario().clients.is_none() || current.stall.is_some() || current.cluster.divided();
    let user_commands = current.user_commands();
    let is_notable = |entry: &Entry| reports_all || user_commands.contains(&entry.name);
    match current.picture {
        // A replicated log. A new equivocation matters so much that nothing else is reported.
        Picture::Lists => {
            if let Some(index) = current.equivocation()
                && previous.equivocation().is_none()
            {
                return vec![equivocation(current, index)];
            }
            let mut changes = uncommitted_progress(previous, current, |entry| !is_last_panel || is_notable(entry));
            changes.extend(stale(current));
            changes
        }
        // A broadcast. A message that some node had already delivered in `previous` is overdue at the others.
        Picture::Orders(_) => {
            let is_old = |entry: &Entry| previous.entries().any(|(.., old)| old.name == entry.name);
            let holds_back = |node| Some(Change::HoldsBack(node, held_back::note(&current.world, node)?));
            let held_back = current.world.running().iter().find_map(holds_back);
            let mut changes = missing_deliveries(current, |entry| is_notable(entry) || is_old(entry));
            changes.extend(held_back);
            changes.extend(undelivered(current));
            changes
        }
        _ => Vec::new(),
    }
}

/// Returns the conflicting commands that honest nodes hold at the log index `position`.
fn equivocation(current: &Snapshot, position: u64) -> Change {
    let honest = current
        .entries()
        .filter(|(node, index, _)| *index == position && !current.world.byzantine_nodes().contains(*node));
    let groups = group_by_holders(honest.map(|(node, _, entry)| (entry.name.clone(), node)));
    Change::Equivocation {
        position,
        versions: groups.into_iter().map(|(nodes, names)| (names[0].clone(), nodes)).collect(),
    }
}

fn with_holder((node, index, entry): (NodeId, u64, &Entry)) -> (IndexedEntry, NodeId) {
    ((index, entry.name.clone()), node)
}

/// Returns the uncommitted entries that have reached more nodes or have been chosen since `previous`, and are `wanted`.
fn uncommitted_progress(previous: &Snapshot, current: &Snapshot, wanted: impl Fn(&Entry) -> bool) -> Vec<Change> {
    let mut changes = Vec::new();
    for status in [EntryStatus::Chosen, EntryStatus::Stored] {
        let uncommitted = current.entries().filter(|(.., entry)| entry.status == status && wanted(entry));
        // In protocols such as Raft, the same command in another term is a different entry.
        let with_identity = |(node, index, entry): (NodeId, u64, &Entry)| {
            ((index, entry.name.clone(), current.epoch_identifies_entry().then_some(entry.epoch)), node)
        };
        for (nodes, entries) in group_by_holders(uncommitted.map(with_identity)) {
            if entries.iter().any(|(index, ..)| nodes.iter().any(|node| !is_unchanged(previous, current, node, *index)))
            {
                let entries = entries.into_iter().map(|(index, name, _)| (index, name)).collect();
                changes.push(Change::Open { nodes, entries, chosen: status == EntryStatus::Chosen });
            }
        }
    }
    changes.truncate(MAX_GROUPS);
    changes
}

/// Returns whether `node` has the same entry at `index` in both snapshots, with the same status.
fn is_unchanged(previous: &Snapshot, current: &Snapshot, node: NodeId, index: u64) -> bool {
    let (Some(old), Some(new)) = (previous.entry(node, index), current.entry(node, index)) else { return false };
    previous.has_entry(node, index, new) && old.status == new.status
}

/// Returns entries of honest nodes that conflict with the chosen log.
fn stale(current: &Snapshot) -> Option<Change> {
    let is_stale = |(node, _, entry): &(NodeId, u64, &Entry)| {
        entry.status == EntryStatus::Superseded && !current.world.byzantine_nodes().contains(*node)
    };
    let (nodes, entries) = group_by_holders(current.entries().filter(is_stale).map(with_holder)).into_iter().next()?;
    Some(Change::Stale { nodes, entries })
}

/// Returns the `wanted` messages that some node has delivered and a running one has not, the largest groups first.
fn missing_deliveries(current: &Snapshot, wanted: impl Fn(&Entry) -> bool) -> Vec<Change> {
    let delivered: Vec<_> = run::nodes(&current.world).map(|node| values(current, node)).collect();
    let running = current.world.running();
    let lacking = current.entries().filter(|(.., entry)| wanted(entry)).flat_map(|(.., entry)| {
        let nodes = running.iter().filter(|node| !delivered[node.index()].contains(&entry.name));
        nodes.map(|node| (entry.name.clone(), node))
    });
    let mut groups: Vec<_> = group_by_holders(lacking).into_iter().collect();
    groups.compact_sort_by_key(|(_, values)| std::cmp::Reverse(values.len()));
    groups.into_iter().take(MAX_GROUPS).map(|(nodes, values)| Change::Lack { nodes, values }).collect()
}

/// Returns the clients' commands that no node has delivered, if the run has stalled or ended.
fn undelivered(current: &Snapshot) -> Option<Change> {
    let world = &current.world;
    let is_over = current.stall.is_some() || world.ended().is_some();
    let waiting = run::pending_operations(world).filter(|operation| !is_committed(world, operation.command));
    let mut names: Vec<Rc<str>> =
        waiting.map(|operation| colour::name(operation.command, world.values()).into()).collect();
    names.reverse();
    (is_over && !names.is_empty()).then_some(Change::Undelivered(names))
}
