//! What is still open at the moment of a panel.

use super::{Change, GROUPS, Placed, grouped, values};
use crate::figure::storyboard::snapshot::{Entry, Snapshot};
use consensus_engine::protocol::NodeId;
use consensus_stage::colour;
use consensus_stage::protocols::broadcast::held_back;
use consensus_stage::protocols::picture::Picture;
use consensus_stage::state::entry_status::EntryStatus;
use consensus_stage::state::run;
use consensus_stage::state::waiting::is_committed;
use std::rc::Rc;

/// Returns what is open in `last`, and worth telling after `first`. `is_end`: no panel follows.
pub fn at_end(first: &Snapshot, last: &Snapshot, is_end: bool) -> Vec<Change> {
    // The usual clients always have something under way. That is no news unless something holds it up.
    let is_held_up = last.world.scenario().clients.is_none() || last.stall.is_some() || last.cluster.divided();
    let own = last.own_commands();
    let is_news = |entry: &Entry| is_held_up || own.contains(&entry.name);
    match last.picture {
        Picture::Lists => match last.equivocation().filter(|_| first.equivocation().is_none()) {
            Some(position) => vec![equivocation(last, position)],
            None => spread(first, last, &|entry| !is_end || is_news(entry)).chain(stale(last)).collect(),
        },
        Picture::Orders(_) => {
            let is_old = |entry: &Entry| first.entries().any(|(.., old)| old.name == entry.name);
            let holds_back = |node| Some(Change::HoldsBack(node, held_back::note(&last.world, node)?));
            let held_back = run::running(&last.world).iter().find_map(holds_back);
            lacks(last, &|entry| is_news(entry) || is_old(entry)).chain(held_back).chain(undelivered(last)).collect()
        }
        _ => Vec::new(),
    }
}

fn equivocation(last: &Snapshot, position: u64) -> Change {
    let honest = last.entries().filter(|(node, place, _)| *place == position && !last.world.lying().contains(*node));
    let groups = grouped(honest.map(|(node, _, entry)| (entry.name.clone(), node)));
    Change::Equivocation {
        position,
        versions: groups.into_iter().map(|(nodes, names)| (names[0].clone(), nodes)).collect(),
    }
}

fn placed((node, place, entry): (NodeId, u64, &Entry)) -> (Placed, NodeId) {
    ((place, entry.name.clone()), node)
}

/// Returns the uncommitted entries that have reached more nodes or have been chosen since `first`, and are `wanted`.
fn spread(first: &Snapshot, last: &Snapshot, wanted: &dyn Fn(&Entry) -> bool) -> impl Iterator<Item = Change> + use<> {
    let mut changes = Vec::new();
    for status in [EntryStatus::Chosen, EntryStatus::Stored] {
        let open = last.entries().filter(|(.., entry)| entry.status == status && wanted(entry));
        // The same command in another epoch may be another entry.
        let identified = |(node, place, entry): (NodeId, u64, &Entry)| {
            ((place, entry.name.clone(), last.has_lasting_epochs().then_some(entry.epoch)), node)
        };
        let is_new = |node: NodeId, place: u64| {
            let was_so = |now: &Entry| {
                first.has(node, place, now) && first.entry(node, place).is_some_and(|old| old.status == status)
            };
            !last.entry(node, place).is_some_and(was_so)
        };
        for (nodes, entries) in grouped(open.map(identified)) {
            if entries.iter().any(|(place, ..)| nodes.iter().any(|node| is_new(node, *place))) {
                let entries = entries.into_iter().map(|(place, name, _)| (place, name)).collect();
                changes.push(Change::Open { nodes, entries, chosen: status == EntryStatus::Chosen });
            }
        }
    }
    changes.into_iter().take(GROUPS)
}

/// Returns entries of honest nodes that conflict with the chosen log.
fn stale(last: &Snapshot) -> Option<Change> {
    let is_stale = |(node, _, entry): &(NodeId, u64, &Entry)| {
        entry.status == EntryStatus::Superseded && !last.world.lying().contains(*node)
    };
    let (nodes, entries) = grouped(last.entries().filter(is_stale).map(placed)).into_iter().next()?;
    Some(Change::Stale { nodes, entries })
}

/// Returns the `wanted` messages that some node has delivered and a running one has not, the largest groups first.
fn lacks(last: &Snapshot, wanted: &dyn Fn(&Entry) -> bool) -> impl Iterator<Item = Change> + use<> {
    let delivered: Vec<_> = run::nodes(&last.world).map(|node| values(last, node)).collect();
    let running = run::running(&last.world);
    let lacking = last.entries().filter(|(.., entry)| wanted(entry)).flat_map(|(.., entry)| {
        let nodes = running.iter().filter(|node| !delivered[node.index()].contains(&entry.name));
        nodes.map(|node| (entry.name.clone(), node))
    });
    let mut groups: Vec<_> = grouped(lacking).into_iter().collect();
    groups.sort_by_key(|(_, values)| std::cmp::Reverse(values.len()));
    groups.into_iter().take(GROUPS).map(|(nodes, values)| Change::Lack { nodes, values })
}

fn undelivered(last: &Snapshot) -> Option<Change> {
    let world = &last.world;
    let is_over = last.stall.is_some() || world.ended().is_some();
    let waiting = run::pending_operations(world).filter(|operation| !is_committed(world, operation.command));
    let mut names: Vec<Rc<str>> =
        waiting.map(|operation| colour::name(operation.command, world.values()).into()).collect();
    names.reverse();
    (is_over && !names.is_empty()).then_some(Change::Undelivered(names))
}
