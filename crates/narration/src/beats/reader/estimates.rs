//! Creates the narration item for a node that chooses its *estimate*, its value for a new round, as in Ben-Or.
//!
//! The item is held back until the value is on disk, because neither other nodes nor the page can see it earlier.

use super::{GroupKey, Reader};
use crate::beats::claim::BeatClaim;
use crate::beats::item::Item;
use crate::beats::reasons;
use consensus_protocols::protocol::{Effect, NodeSet};
use consensus_simulation::simulation::EventKind;
use consensus_simulation::trace::TraceEvent;
use consensus_views::protocols::narration::RuleUsage;

impl Reader {
    /// Queues an item if `handler_call` chose an estimate, and releases the queued items whose disk writes have
    /// completed.
    pub(super) fn read_estimates(&mut self, handler_call: &TraceEvent) {
        let number = handler_call.number;
        let node = handler_call.event.node;
        let unwritten = &mut self.results.unwritten;
        match handler_call.event.kind {
            EventKind::Crash => unwritten.retain(|(_, item)| item.node != node),
            EventKind::Write => {
                for (pending_writes, item) in unwritten.iter_mut() {
                    if item.node == node {
                        *pending_writes -= 1;
                    }
                }
            }
            _ => {}
        }
        let reason = reasons::applied(self.world(), handler_call, |used| matches!(used, RuleUsage::Estimate(_))).next();
        if let Some(reason) = reason {
            let thread = self.causing_round(handler_call).map(|round| self.rounds[round].thread);
            let group = Some(self.groups.of(GroupKey::applied(&reason, thread)));
            let claim = BeatClaim::Applied { nodes: NodeSet::of(node), reason };
            let pending_writes = self.world().outbox(node).filter(|effect| matches!(effect, Effect::Persist)).count();
            self.results.unwritten.push((pending_writes, Item::new(number, node, claim).within(thread, group)));
        }
        let written = self.results.unwritten.extract_if(.., |(pending_writes, _)| *pending_writes == 0);
        self.items.extend(written.map(|(_, item)| Item { event: number, ..item }));
    }
}
