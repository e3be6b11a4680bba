//! Decides which states of a run are kept, so that a replay can start from them.

use super::recent::LEAD_EVENTS;
use crate::simulation::World;
use std::rc::Rc;

/// The maximum number of checkpoints while memory is plentiful.
const MAX_CHECKPOINTS: usize = 96;
/// The maximum number of message slots in all checkpoints.
pub(super) const MAX_STORED_MESSAGES: usize = 750_000;
/// The minimum number of events between two checkpoints.
const MIN_INTERVAL: u32 = 512;
/// The interval grows to the number of events divided by this number.
const INTERVAL_DIVISOR: u32 = 64;
/// A checkpoint copies every message slot, so the interval has at least one event for this many slots.
const SLOTS_PER_EVENT: usize = 4;

/// The saved states of one branch. They can be shared with other branches, so a replay must replace their
/// interventions.
#[derive(Clone)]
pub(super) struct Checkpoints {
    /// The oldest is first. There is always one.
    pub(super) worlds: Vec<Rc<World>>,
    max_len: usize,
}

impl Checkpoints {
    pub(super) fn new(first: World) -> Checkpoints {
        Checkpoints { worlds: vec![Rc::new(first)], max_len: MAX_CHECKPOINTS }
    }

    /// Returns the number of events from the last checkpoint to the next one.
    #[inline]
    pub(super) fn interval(&self) -> u32 {
        let last = self.last();
        MIN_INTERVAL.max(last.events() / INTERVAL_DIVISOR).max((last.traffic.slots() / SLOTS_PER_EVENT) as u32)
    }

    #[inline]
    fn last(&self) -> &World {
        &self.worlds[self.worlds.len() - 1]
    }

    /// Saves `head` if a checkpoint is due.
    #[inline]
    pub(super) fn follow(&mut self, head: &World) {
        if head.events() >= self.last().events() + self.interval() {
            self.add(head);
        }
    }

    #[inline(never)]
    fn add(&mut self, head: &World) {
        self.worlds.push(Rc::new(head.clone()));
        self.limit(self.max_len);
    }

    /// Returns the last checkpoint with at most `event` events, or else the first one.
    pub(super) fn before(&self, event: u32) -> &Rc<World> {
        &self.worlds[self.index_before(event)]
    }

    fn index_before(&self, event: u32) -> usize {
        self.worlds.partition_point(|world| world.events() <= event).saturating_sub(1)
    }

    /// Returns the checkpoints up to the one that is [before](Checkpoints::before) `event`.
    pub(super) fn up_to(&self, event: u32) -> Checkpoints {
        Checkpoints { worlds: self.worlds[..=self.index_before(event)].to_vec(), max_len: self.max_len }
    }

    /// Keeps at most `max_len` checkpoints from now on.
    pub(super) fn limit(&mut self, max_len: usize) {
        self.max_len = self.max_len.min(max_len);
        let messages = |worlds: &[Rc<World>]| worlds.iter().map(|world| world.traffic.slots()).sum::<usize>();
        while (self.worlds.len() > self.max_len || messages(&self.worlds) > MAX_STORED_MESSAGES)
            && let Some(index) = self.least_useful()
        {
            self.worlds.remove(index);
        }
    }

    /// Returns the checkpoint whose removal leaves the shortest gap. A picture of the run replays its last events and
    /// its last turning point, so the checkpoints before those stay.
    fn least_useful(&self) -> Option<usize> {
        let turning_point = self.last().account().last_turning_point().unwrap_or(0);
        let before_turning_point = self.index_before(turning_point.saturating_sub(LEAD_EVENTS));
        let removable = (1..self.worlds.len().saturating_sub(2)).filter(|index| *index != before_turning_point);
        removable.min_by_key(|index| self.worlds[index + 1].events() - self.worlds[index - 1].events())
    }
}
