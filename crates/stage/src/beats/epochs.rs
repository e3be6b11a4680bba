//! Records when each node changes its epoch.
//!
//! A beat shows the moment of its last event. By then, a node that acted earlier in the beat can be in a later epoch, and an
//! earlier beat may have said so. Told in the present tense, its action would read as a broken promise.

use super::claim::BeatClaim;
use super::item::{Item, Note};
use consensus_engine::internal::trace::{NodeState, TraceEvent};
use consensus_engine::protocol::{NodeId, NodeRole, Problem, Wait};
use indexmap::IndexMap;

/// The epochs of a node between two events.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Epochs {
    current: u64,
    /// The epoch that it leads, or campaigns for.
    own: Option<u64>,
    /// Whether it has decided the one value, and so needs no epoch of its own.
    has_decided: bool,
}

impl Epochs {
    fn of(node: &NodeState, problem: Problem) -> Epochs {
        let awaited = |wait: &Wait| if let Wait::Quorum { epoch, .. } = wait { Some(*epoch) } else { None };
        let own = if node.summary.leads {
            Some(node.summary.epoch)
        } else if node.role.in_election() || node.role == NodeRole::ProspectiveLeader {
            node.waits.iter().find_map(awaited)
        } else {
            None
        };
        let has_decided = problem == Problem::Consensus && node.summary.committed > 0;
        Epochs { current: node.summary.epoch, own, has_decided }
    }
}

/// For each node, its epochs after each event that has changed them.
#[derive(Default)]
pub struct EpochHistory(IndexMap<NodeId, Vec<(u32, Epochs)>>);

impl EpochHistory {
    pub fn record(&mut self, event: &TraceEvent, problem: Problem) {
        let Some(node) = &event.after else { return };
        let epochs = Epochs::of(node, problem);
        let changes = self.0.entry(event.event.node).or_default();
        if changes.last().is_none_or(|(_, last)| *last != epochs) {
            changes.push((event.number, epochs));
        }
    }

    /// Returns the notes on the nodes of an item that have left its epoch by its last event.
    pub fn departures(&self, item: &Item) -> Vec<Note> {
        let mut notes = Vec::new();
        let mut item_epoch = None;
        for note in &item.notes {
            let Note::ActedIn { node, epoch } = *note else { continue };
            item_epoch = Some(epoch);
            // A later refusal replaces the consent of its node in the beat.
            if let BeatClaim::Answered { answers, .. } = &item.claim
                && answers.iter().any(|answer| answer.from == node && !answer.yes)
            {
                continue;
            }
            if let Some(epochs) = self.after(node, item.event).filter(|epochs| epochs.current > epoch) {
                notes.push(Note::MovedOn { node, epoch: epochs.current });
            }
        }
        if let BeatClaim::Answered { asker, .. } = item.claim
            && item_epoch.is_some()
            && self.after(asker, item.event).is_some_and(|epochs| epochs.own != item_epoch && !epochs.has_decided)
        {
            notes.push(Note::GivenUp);
        }
        notes
    }

    fn after(&self, node: NodeId, event: u32) -> Option<Epochs> {
        let changes = self.0.get(&node)?;
        changes[..changes.partition_point(|(at, _)| *at <= event)].last().map(|(_, epochs)| *epochs)
    }
}
