//! Finds how a node chooses its value for a new round. The choice is told once the value is on the disk, because neither
//! other nodes nor the stage can see it earlier.

use super::{Reader, Topic};
use crate::beats::claim::BeatClaim;
use crate::beats::item::Item;
use crate::beats::reasons;
use crate::protocols::narration::Use;
use consensus_engine::internal::trace::TraceEvent;
use consensus_engine::protocol::{Effect, NodeSet};
use consensus_engine::simulation::EventKind;

impl Reader {
    pub(super) fn read_estimates(&mut self, handler: &TraceEvent) {
        let (number, node, unwritten) = (handler.number, handler.event.node, &mut self.results.unwritten);
        match handler.event.kind {
            EventKind::Crash => unwritten.retain(|(_, item)| item.node != node),
            EventKind::Write => {
                unwritten.iter_mut().filter(|(_, item)| item.node == node).for_each(|(writes, _)| *writes -= 1);
            }
            _ => {}
        }
        let reason = reasons::applied(self.world(), handler, |used| matches!(used, Use::Estimate(_))).next();
        if let Some(reason) = reason {
            let thread = self.cause(handler).map(|round| self.rounds[round].thread);
            let group = Some(self.groups.of(Topic::applied(&reason, thread)));
            let claim = BeatClaim::Applied { nodes: NodeSet::of(node), reason };
            let writes = self.world().outbox(node).filter(|effect| matches!(effect, Effect::Persist)).count();
            self.results.unwritten.push((writes, Item::new(number, node, claim).within(thread, group)));
        }
        let written = self.results.unwritten.extract_if(.., |(writes, _)| *writes == 0);
        self.items.extend(written.map(|(_, item)| Item { event: number, ..item }));
    }
}
