//! Writes the notes below a storyboard (a run as a series of panels). They explain what is too long for a panel's
//! caption: a violation, Byzantine nodes, the outcome of a broadcast, and the reason for a stall.

use super::letter;
use super::names::quoted;
use crate::figure::storyboard::{Snapshot, Storyboard};
use consensus_simulation::account::open_outage;
use consensus_simulation::diagnosis::stall::Stall;
use consensus_simulation::properties::{Name, Property, Status};
use consensus_views::english::{self, joined};
use consensus_views::protocols::broadcast;
use consensus_views::protocols::picture::Picture;
use consensus_views::state::violation::BrokenGuarantee;
use indexmap::IndexSet;

/// Returns the paragraphs below the legend.
pub(crate) fn notes(storyboard: &Storyboard) -> Vec<String> {
    let snapshots = || storyboard.panels.iter().map(|panel| &panel.snapshot);
    let Some(last) = snapshots().next_back() else { return Vec::new() };
    let stall = snapshots()
        .enumerate()
        .rev()
        .find_map(|(index, snapshot)| Some(stall_note(index, snapshot, snapshot.stall.as_ref()?)));
    let stall = stall.or_else(|| outage_note(snapshots().count() - 1, last));
    let violation = snapshots().rev().find_map(violation_note);
    [violation, byzantine_note(last), broadcast_note(last), unaccepted_note(last), stall]
        .into_iter()
        .flatten()
        .collect()
}

fn violation_note(Snapshot { world, .. }: &Snapshot) -> Option<String> {
    let broken = BrokenGuarantee::of(world)?;
    let caveat = match broken.outside {
        _ if world.too_many_byzantine().is_some() => {
            " The protocol does not tolerate this many Byzantine nodes.".to_owned()
        }
        Some(assumption) => format!(" The run is outside the protocol’s model: {}.", assumption.breach()),
        None => String::new(),
    };
    Some(format!("{} is violated: {}.{caveat}", broken.name, broken.why.trim_end_matches('.')))
}

fn byzantine_note(snapshot: &Snapshot) -> Option<String> {
    let world = &snapshot.world;
    if world.byzantine_nodes().is_empty() {
        return None;
    }
    let [one, other] = world.byzantine_config().audiences.map(english::nodes);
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

/// Reports a message that only crashed nodes have delivered, and which ordering properties hold.
fn broadcast_note(snapshot: &Snapshot) -> Option<String> {
    let Picture::Orders(orders) = &snapshot.picture else { return None };
    let world = &snapshot.world;
    let mut sentences = Vec::new();

    let survives =
        |name: &str| snapshot.entries().any(|(node, _, entry)| *entry.name == *name && world.up().contains(node));
    let lost = snapshot.entries().find(|(node, _, entry)| !world.up().contains(*node) && !survives(&entry.name));
    if let Some((node, _, entry)) = lost {
        sentences.push(format!("{node} delivered {} before it crashed, and no running node has.", quoted(&entry.name)));
    }

    let properties = world.properties(None);
    let is_ordering = |property: &Property| {
        [Name::FifoOrder, Name::CausalOrder, Name::TotalOrder].iter().any(|name| name.text() == property.name)
    };
    let held = properties.iter().rfind(|property| is_ordering(property) && property.status == Status::Holds);
    if orders.total > 1
        && let Some(property) = held
    {
        sentences.push(format!("{} holds, as promised.", property.name));
    }

    let violated: Vec<String> = properties
        .iter()
        .filter(|property| matches!(property.status, Status::NotPromised { counterexample: Some(_) }))
        .map(|property| property.name.to_owned())
        .collect();
    if !violated.is_empty() {
        sentences.push(format!("Not promised, and violated here: {}.", joined(&violated)));
    }
    if orders.inversion.is_some() {
        sentences.extend(broadcast::words::order(orders));
    }
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

/// Explains the values that proposers wanted, but that no panel shows because no node has accepted them.
fn unaccepted_note(snapshot: &Snapshot) -> Option<String> {
    let Picture::Attempts(attempts) = &snapshot.picture else { return None };
    let chosen = attempts.chosen()?.proposes.as_ref()?;
    let knows_all_ballots = attempts.shown().count() == attempts.count;
    let mut sentences = IndexSet::new();
    for attempt in attempts.shown() {
        let Some(wanted) = &attempt.wanted else { continue };
        if attempts.shown().any(|other| other.proposes.as_ref() == Some(wanted) && other.accepted > 0) {
            continue;
        }
        let outcome = if knows_all_ballots {
            "no node has accepted it".to_owned()
        } else {
            format!("{} was chosen", chosen.text)
        };
        sentences.insert(format!("{} wanted {}, but {outcome}.", attempt.proposer, wanted.text));
    }
    (!sentences.is_empty()).then(|| Vec::from_iter(sentences).join(" "))
}

fn stall_note(panel_index: usize, snapshot: &Snapshot, stall: &Stall) -> String {
    format!("In {}: {}", letter(panel_index), stall.diagnosis.why(&snapshot.world))
}

/// Explains an outage that is still too short for a report.
fn outage_note(panel_index: usize, snapshot: &Snapshot) -> Option<String> {
    open_outage(&snapshot.world, snapshot.world.now())?;
    Some(stall_note(panel_index, snapshot, &Stall::of(&snapshot.world)?))
}
