//! Counts what a node has received towards a quorum.

use super::Reader;
use crate::beats::claim::Support;
use crate::beats::item::Note;
use consensus_engine::internal::trace::TraceEvent;
use consensus_engine::protocol::{NodeSet, Purpose, Wait};

impl Reader {
    /// Counts the answer that arrives in an event.
    pub(super) fn read_consent(&mut self, seen: &TraceEvent) {
        let Some(message) = seen.received() else { return };
        let Some(round) = self.cause(seen).map(|round_index| &mut self.rounds[round_index]) else { return };
        if round.consents.contains(&message.original) {
            round.received.insert(message.record.from);
        }
    }

    /// Returns the quorum that the message of a handler has completed, if the node has been waiting for one.
    pub(super) fn completed_quorum(&self, handler: &TraceEvent) -> Option<Note> {
        // The engine shows what the first face of a liar waits for, and a broken variant may count what it should not.
        let is_known = self.is_trusted() && !self.world().lying().contains(handler.event.node);
        Support::completed(handler).filter(|_| is_known).map(Note::Support)
    }
}

impl Support {
    /// Returns the quorum that the received message completes, or `None` if it completes none.
    #[doc(hidden)]
    pub fn completed(handler: &TraceEvent) -> Option<Support> {
        let (node, message) = (handler.event.node, handler.received()?);
        let completed = |wait: &Wait| {
            let Wait::Quorum { have, need, .. } = *wait else { return None };
            let from = have.union(NodeSet::of(message.record.from));
            (have.len() < need && from.len() == need).then_some(Support { node, from, need })
        };
        handler
            .before
            .as_ref()?
            .waits
            .iter()
            .find_map(completed)
            .filter(|_| message.contents.purpose != Purpose::Refuse)
    }
}
