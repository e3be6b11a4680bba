//! The faults and repairs of a run so far.

use crate::state::run;
use consensus_engine::simulation::{Event, EventKind, World};

/// The events that crash, pause or restart a node, or change which links are open. Delays are not among them.
pub(super) struct Faults(Vec<(u32, Event)>);

impl Faults {
    pub fn of(world: &World) -> Faults {
        use EventKind::*;
        let is_fault = |event: &Event| {
            matches!(
                event.kind,
                Crash | Wipe | Start | Pause | Resume | Partition | Heal | Cut | Join | Drop | Rule | Skew | TakeOver
            )
        };
        Faults(run::faults(world).filter(|(_, event)| is_fault(event)).collect())
    }

    /// Returns the last one with its number.
    pub fn last(&self) -> Option<(u32, Event)> {
        self.0.last().copied()
    }

    /// Returns the last crash with its number.
    pub fn last_crash(&self) -> Option<(u32, Event)> {
        self.0.iter().rfind(|(_, event)| event.kind == EventKind::Crash).copied()
    }

    /// Returns the time of the last partition or cut, µs.
    pub fn last_cut(&self) -> Option<u64> {
        let cuts = |(_, event): &&(u32, Event)| matches!(event.kind, EventKind::Partition | EventKind::Cut);
        self.0.iter().rfind(cuts).map(|(_, event)| event.at)
    }

    /// Returns whether no node has crashed and no message was lost.
    pub fn harmless(&self, world: &World) -> bool {
        self.last_crash().is_none() && world.message_counts().iter().all(|counts| counts.dropped == 0)
    }
}

/// Returns whether a link is slowed down. Delays reach up to Δ, so any slowdown can make the next message late.
pub(super) fn has_slowdown(world: &World) -> bool {
    run::nodes(world).any(|from| run::nodes(world).any(|to| from != to && world.network().slowness(from, to) > 0))
}
