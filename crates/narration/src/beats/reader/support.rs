//! Tracks the positive replies (*grants*) that have reached a node, so that the narration can name its quorum.

use super::Reader;
use crate::beats::claim::Support;
use crate::beats::item::Note;
use consensus_protocols::protocol::{NodeSet, Purpose, Wait};
use consensus_simulation::trace::TraceEvent;

impl Reader {
    /// Records the message that arrives in this event, if it grants a request.
    pub(super) fn read_grant(&mut self, traced: &TraceEvent) {
        let Some(message) = traced.received() else { return };
        let Some(round) = self.causing_round(traced).map(|round_index| &mut self.rounds[round_index]) else { return };
        if round.grants.contains(&message.original) {
            round.received.insert(message.record.from);
        }
    }

    /// Returns a note on the quorum that the message received by `handler_call` completes, if any.
    pub(super) fn completed_quorum(&self, handler_call: &TraceEvent) -> Option<Note> {
        // A deliberately broken protocol may count invalid replies. For a Byzantine node, the engine exposes only one
        // of the two copies that it runs.
        if !self.is_correct_protocol() || self.world().byzantine_nodes().contains(handler_call.event.node) {
            return None;
        }
        Support::completed(handler_call).map(Note::Support)
    }
}

impl Support {
    /// Returns the quorum that the received message completes, or `None` if it completes none.
    pub fn completed(handler_call: &TraceEvent) -> Option<Support> {
        let node = handler_call.event.node;
        let message = handler_call.received()?;
        if message.contents.purpose == Purpose::Refuse {
            return None;
        }
        let completed = |wait: &Wait| {
            let Wait::Quorum { have, need, .. } = *wait else { return None };
            let from = have.union(NodeSet::of(message.record.from));
            (have.len() < need && from.len() == need).then_some(Support { node, from, need })
        };
        handler_call.before.as_ref()?.waits.iter().find_map(completed)
    }
}
