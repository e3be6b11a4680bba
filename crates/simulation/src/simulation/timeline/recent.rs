//! Keeps a few extra checkpoints near the moments that were last replayed.
//!
//! The checkpoints of a long run are far apart, but one picture of it needs several nearby moments.

use super::memory;
use crate::scenario::{Intervention, bounds};
use crate::simulation::World;
use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

/// The number of worlds that are kept.
const MAX_WORLDS: usize = 4;
/// The distance of a kept world from the moment that was replayed, in events. Narration reads that far back.
pub(super) const LEAD_EVENTS: u32 = 2048;

/// The kept worlds, the oldest first. All branches of a run, and their clones, can share them.
#[derive(Clone, Default)]
pub(super) struct RecentWorlds(Rc<RefCell<VecDeque<Rc<World>>>>);

impl RecentWorlds {
    /// Returns the latest world with at most `event` events that belongs to the run with these `interventions`.
    pub(super) fn before(&self, event: u32, interventions: &[Intervention]) -> Option<Rc<World>> {
        let belongs = |world: &World| {
            let due = interventions.partition_point(|intervention| intervention.event < world.events().into());
            world.interventions() == &interventions[..due]
        };
        let worlds = self.0.borrow();
        let earlier = worlds.iter().filter(|world| world.events() <= event && belongs(world));
        earlier.max_by_key(|world| world.events()).cloned()
    }

    pub(super) fn keep(&self, world: &World) {
        if world.ended().is_some() {
            return;
        }
        let mut worlds = self.0.borrow_mut();
        let messages = |worlds: &VecDeque<Rc<World>>| worlds.iter().map(|world| world.traffic.slots()).sum::<usize>();
        // A replayed world may share little with the run, for example after a node has rebuilt its log.
        let max_worlds = if memory::is_scarce() { 1 } else { MAX_WORLDS };
        while worlds.len() >= max_worlds || messages(&worlds) > bounds::MESSAGES_IN_FLIGHT {
            worlds.pop_front();
        }
        worlds.push_back(Rc::new(world.clone()));
    }
}

/// Returns the event at which to keep a world on the way from event `from` to event `to`, unless the way is short.
pub(super) fn worth_keeping(from: u32, to: u32) -> Option<u32> {
    (to.saturating_sub(from) > 3 * LEAD_EVENTS).then(|| to - LEAD_EVENTS)
}
