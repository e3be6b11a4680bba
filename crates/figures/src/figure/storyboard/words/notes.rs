//! What needs more than a clause: a violation, the outcome of a broadcast, Byzantine nodes, and the reason for a stall.

use super::letter;
use super::names::quoted;
use crate::figure::storyboard::{Snapshot, Storyboard};
use consensus_engine::properties::{Name, Property, Status};
use consensus_stage::claims::verdict::breach;
use consensus_stage::english::{self, joined, lower};
use consensus_stage::protocols::broadcast;
use consensus_stage::protocols::picture::Picture;
use consensus_stage::state::names::name_commands;
use consensus_stage::state::violation::BrokenGuarantee;

/// Returns the paragraphs below the key.
pub fn notes(board: &Storyboard) -> Vec<String> {
    let snapshots = || board.panels.iter().map(|panel| &panel.snapshot);
    let Some(last) = snapshots().next_back() else { return Vec::new() };
    let stall = snapshots().enumerate().rev().find_map(|(index, snapshot)| stall(index, snapshot));
    [snapshots().rev().find_map(violation), liars(last), broadcast(last), stall].into_iter().flatten().collect()
}

fn violation(Snapshot { world, .. }: &Snapshot) -> Option<String> {
    let broken = BrokenGuarantee::of(world)?;
    let outside = match broken.outside {
        _ if world.too_many_liars().is_some() => {
            " The protocol does not tolerate this many Byzantine nodes.".to_owned()
        }
        Some(assumption) => format!(" The run is outside the protocol’s model: {}.", breach(assumption)),
        None => String::new(),
    };
    Some(format!("{} is violated: {}.{outside}", broken.name, broken.why.trim_end_matches('.')))
}

fn liars(snapshot: &Snapshot) -> Option<String> {
    let world = Some(&snapshot.world).filter(|world| !world.lying().is_empty())?;
    let [one, other] = world.liars().audiences.map(english::nodes);
    let agree = world.monitor().violated().is_none() && snapshot.entries().all(|(.., entry)| !entry.differs);
    let outcome = if agree && snapshot.picture == Picture::Lists {
        " The honest nodes agree on all that they have committed."
    } else {
        ""
    };
    Some(format!(
        "A Byzantine node tells one story to {one}, and another to {other}; its row shows the first.{outcome}"
    ))
}

fn broadcast(snapshot: &Snapshot) -> Option<String> {
    let (world, Picture::Orders(orders)) = (&snapshot.world, &snapshot.picture) else { return None };
    let is_kept = |name: &str| snapshot.entries().any(|(node, _, own)| *own.name == *name && world.up().contains(node));
    let lost = snapshot.entries().find(|(node, _, own)| !world.up().contains(*node) && !is_kept(&own.name));
    let lost = lost.map(|(node, _, own)| {
        format!("{node} delivered {} before it crashed, and no running node has.", quoted(&own.name))
    });
    let properties = world.properties(None);
    let is_order = |own: &Property| {
        [Name::FifoOrder, Name::CausalOrder, Name::TotalOrder].iter().any(|name| name.text() == own.name)
    };
    let held = properties.iter().rfind(|own| is_order(own) && own.status == Status::Holds && orders.total > 1);
    let held = held.map(|own| format!("{} holds, as promised.", own.name));
    let missed = properties.iter().filter(|own| matches!(own.status, Status::NotPromised { counterexample: Some(_) }));
    let missed: Vec<String> = missed.map(|own| own.name.to_owned()).collect();
    let missed = (!missed.is_empty()).then(|| format!("Not promised, and violated here: {}.", joined(&missed)));
    let inversion = broadcast::words::order(orders).filter(|_| orders.inversion.is_some());
    let sentences: Vec<String> = [lost, held, missed, inversion].into_iter().flatten().collect();
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

fn stall(index: usize, snapshot: &Snapshot) -> Option<String> {
    let why = name_commands(&snapshot.stall.as_ref()?.why, &snapshot.world);
    Some(format!("The stall in {}: {}.", letter(index), lower(why.trim_end_matches('.'))))
}
