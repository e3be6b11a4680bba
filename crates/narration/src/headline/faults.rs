//! Lists the faults and repairs of a run so far, so that the headline can relate the current state to them.

use consensus_simulation::simulation::{Event, EventKind, World};
use consensus_simulation::sorting::CompactSort;
use consensus_views::setup::by_hand::is_played_by_hand;
use consensus_views::state::run;

/// The events that crash, pause or restart a node, change a link or a clock, drop a message or switch to manual
/// delivery. The oldest comes first. Delays are not included.
pub(super) struct Faults {
    events: Vec<Fault>,
}

struct Fault {
    trace_index: u32,
    event: Event,
}

impl Faults {
    pub(super) fn of(world: &World) -> Faults {
        use EventKind::*;
        // The visitor who tells a story by hand has not broken anything by taking over.
        let counts_take_over = !is_played_by_hand(world);
        let is_fault = |event: &Event| {
            matches!(
                event.kind,
                Crash | Wipe | Start | Pause | Resume | Partition | Heal | Cut | Join | Drop | Rule | Skew
            ) || (event.kind == TakeOver && counts_take_over)
        };
        // The trace's list of faults omits single messages, of which a script can drop any number.
        let dropped = world.interventions().iter().filter_map(|intervention| {
            let event = world.trace().events.get(intervention.event as usize)?;
            (event.kind == Drop).then_some((intervention.event as u32, *event))
        });
        let faults = run::faults(world).filter(|(_, event)| is_fault(event)).chain(dropped);
        let mut events = Vec::from_iter(faults.map(|(trace_index, event)| Fault { trace_index, event }));
        events.compact_sort_by_key(|fault| fault.trace_index);
        Faults { events }
    }

    /// Returns the latest fault or repair.
    pub(super) fn last(&self) -> Option<Event> {
        self.events.last().map(|fault| fault.event)
    }

    /// Returns the index of the latest crash in the trace.
    pub(crate) fn last_crash(&self) -> Option<u32> {
        self.events.iter().rfind(|fault| fault.event.kind == EventKind::Crash).map(|fault| fault.trace_index)
    }

    /// Returns the time of the last partition or cut, µs.
    pub(crate) fn last_cut(&self) -> Option<u64> {
        let cut =
            self.events.iter().rfind(|fault| matches!(fault.event.kind, EventKind::Partition | EventKind::Cut))?;
        Some(cut.event.at)
    }

    /// Returns whether the previous leader crashed or was paused, or a clock was changed, before the last election.
    pub(crate) fn may_have_caused_last_election(&self, world: &World) -> bool {
        let mut leaderships = world.leaderships().iter().rev();
        let (Some(last), Some(previous)) = (leaderships.next(), leaderships.next()) else { return false };
        let mut events = self.events.iter().map(|fault| fault.event);
        events.any(|event| {
            let stops_leader = matches!(event.kind, EventKind::Crash | EventKind::Pause) && event.node == previous.node;
            (stops_leader || event.kind == EventKind::Skew) && (previous.from..=last.from).contains(&event.at)
        })
    }

    /// Returns whether no node has crashed and no message was lost.
    pub(crate) fn no_crash_or_loss(&self, world: &World) -> bool {
        self.last_crash().is_none() && world.message_counts().iter().all(|counts| counts.dropped == 0)
    }
}

/// Returns whether any link is slowed down. Normal delays reach the bound Δ, so any slowdown can make a message late.
pub(super) fn has_slowdown(world: &World) -> bool {
    run::nodes(world).any(|from| run::nodes(world).any(|to| from != to && world.network().slowness(from, to) > 0))
}
