//! Records when each node changes its epoch (its term, view or ballot).
//!
//! A beat, one narrated step of a run, shows the state after its last event. By then, a node that acted earlier in the
//! beat may be in a later epoch. In the present tense, "n1 promises ballot 3" would then look like a protocol
//! violation, so the narration uses this history to switch to the past tense.

use super::claim::BeatClaim;
use super::item::{Item, Note};
use consensus_protocols::protocol::{NodeId, NodeRole, Problem, Wait};
use consensus_simulation::trace::{NodeState, TraceEvent};
use indexmap::IndexMap;

/// The epochs of a node between two events.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Epochs {
    current: u64,
    /// The epoch that it leads, or campaigns for.
    leading: Option<u64>,
    /// Whether the node has decided in single-value consensus, and therefore no longer needs to lead an epoch.
    has_decided: bool,
}

impl Epochs {
    fn of(node: &NodeState, problem: Problem) -> Epochs {
        let awaited_epoch = |wait: &Wait| if let Wait::Quorum { epoch, .. } = wait { Some(*epoch) } else { None };
        let leading = if node.summary.leads {
            Some(node.summary.epoch)
        } else if node.role.in_election() || node.role == NodeRole::ProspectiveLeader {
            node.waits.iter().find_map(awaited_epoch)
        } else {
            None
        };
        let has_decided = problem == Problem::Consensus && node.summary.committed > 0;
        Epochs { current: node.summary.epoch, leading, has_decided }
    }
}

/// For each node, its epochs after each event that has changed them.
#[derive(Clone, Default)]
pub(super) struct EpochHistory(IndexMap<NodeId, Vec<(u32, Epochs)>>);

impl EpochHistory {
    pub(super) fn record(&mut self, event: &TraceEvent, problem: Problem) {
        let Some(node) = &event.after else { return };
        let epochs = Epochs::of(node, problem);
        let changes = self.0.entry(event.event.node).or_default();
        if changes.last().is_none_or(|(_, last)| *last != epochs) {
            changes.push((event.number, epochs));
        }
    }

    /// Returns a note for each node that acted in `item` and has since left that epoch, and one if the requester has
    /// given up the epoch.
    pub(crate) fn departures(&self, item: &Item) -> Vec<Note> {
        let mut notes = Vec::new();
        let mut item_epoch = None;
        for note in &item.notes {
            let Note::ActedIn { node, epoch } = *note else { continue };
            item_epoch = Some(epoch);
            // If the node later rejected the request, the beat shows only the rejection.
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
            && self.after(asker, item.event).is_some_and(|epochs| epochs.leading != item_epoch && !epochs.has_decided)
        {
            notes.push(Note::GivenUp);
        }
        notes
    }

    /// Returns the epochs of `node` just after `event`.
    fn after(&self, node: NodeId, event: u32) -> Option<Epochs> {
        let changes = self.0.get(&node)?;
        changes[..changes.partition_point(|(changed_at, _)| *changed_at <= event)].last().map(|(_, epochs)| *epochs)
    }
}
