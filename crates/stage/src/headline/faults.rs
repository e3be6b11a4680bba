//! Lists the faults and repairs of a run so far, so that the headline can relate the current state to them.

use crate::state::run;
use consensus_engine::simulation::{Event, EventKind, World};

/// The events that crash, pause or restart a node, change a link or a clock, drop a message or switch to manual
/// delivery. Each is paired with its index in the trace, oldest first. Delays are not included.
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

    /// Returns the latest fault or repair, with its index in the trace.
    pub fn last(&self) -> Option<(u32, Event)> {
        self.0.last().copied()
    }

    /// Returns the latest crash, with its index in the trace.
    pub fn last_crash(&self) -> Option<(u32, Event)> {
        self.0.iter().rfind(|(_, event)| event.kind == EventKind::Crash).copied()
    }

    /// Returns the time of the last partition or cut, µs.
    pub fn last_cut(&self) -> Option<u64> {
        let is_cut = |(_, event): &&(u32, Event)| matches!(event.kind, EventKind::Partition | EventKind::Cut);
        self.0.iter().rfind(is_cut).map(|(_, event)| event.at)
    }

    /// Returns whether no node has crashed and no message was lost.
    pub fn no_crash_or_loss(&self, world: &World) -> bool {
        self.last_crash().is_none() && world.message_counts().iter().all(|counts| counts.dropped == 0)
    }
}

/// Returns whether any link is slowed down. Normal delays reach the bound Δ, so any slowdown can make a message late.
pub(super) fn has_slowdown(world: &World) -> bool {
    run::nodes(world).any(|from| run::nodes(world).any(|to| from != to && world.network().slowness(from, to) > 0))
}
