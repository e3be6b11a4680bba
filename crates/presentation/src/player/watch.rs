//! Tracks the conditions that a lesson or a challenge waits for, such as "a leader is elected". Playback stops once
//! each of them has held at some point.

use consensus_engine::evaluation::{Evaluation, Intervals, holds};
use consensus_engine::session::Session;
use consensus_simulation::scenario::Condition;

/// The conditions, and which of them have held.
#[derive(Clone, Default)]
pub(super) struct Watch {
    conditions: Vec<Condition>,
    /// The incremental evaluation of each condition. Empty until the first poll, and after `invalidate`.
    evaluations: Vec<Evaluation>,
    /// The number of executed events at the last poll.
    polled_at: u32,
    held: Vec<bool>,
}

impl Watch {
    /// Waits for `conditions`.
    pub(super) fn new(conditions: Vec<Condition>) -> Watch {
        Watch { held: vec![false; conditions.len()], conditions, ..Watch::default() }
    }

    /// Returns whether there is no condition.
    pub(super) fn is_empty(&self) -> bool {
        self.conditions.is_empty()
    }

    /// Returns whether a condition has not held yet.
    pub(crate) fn is_waiting(&self) -> bool {
        self.held.contains(&false)
    }

    /// Returns, for each condition, whether it has held.
    pub(crate) fn held(&self) -> &[bool] {
        &self.held
    }

    /// Evaluates the conditions in the session's current state. Returns whether this call met the last unmet one.
    pub(crate) fn poll(&mut self, session: &Session) -> bool {
        if !self.is_waiting() {
            return false;
        }
        let world = session.world();
        let is_consecutive = (self.polled_at..=self.polled_at + 1).contains(&world.events());
        if self.evaluations.is_empty() || !is_consecutive {
            let before = |condition: &Condition| Evaluation::before(condition.clone(), world);
            self.evaluations = self.conditions.iter().map(before).collect();
        }
        self.polled_at = world.events();
        for (held, evaluation) in self.held.iter_mut().zip(&mut self.evaluations) {
            *held |= evaluation.holds(world);
        }
        !self.is_waiting()
    }

    /// Returns each subcondition that must hold for a duration, with the intervals in which it has held so far.
    pub(crate) fn intervals(&self) -> impl Iterator<Item = (&Condition, Intervals)> {
        self.evaluations.iter().flat_map(Evaluation::intervals)
    }

    /// Returns the longest duration that a condition asks for, µs.
    pub(crate) fn duration_us(&self) -> u64 {
        self.conditions.iter().filter_map(Condition::duration_us).max().unwrap_or(0)
    }

    /// Returns whether an unmet condition would hold if the clock ran on from the last event to the end of the run.
    pub(crate) fn holds_at_end(&self, session: &Session) -> bool {
        let unmet = self.conditions.iter().zip(&self.held).filter(|(_, held)| !**held);
        unmet.filter(|(condition, _)| condition.depends_on_history()).any(|(condition, _)| {
            let mut end = session.world().clone();
            !end.step() && holds(condition, &end)
        })
    }

    /// Discards the incremental evaluations, so that the next poll rebuilds them. Conditions that have held stay met.
    pub(crate) fn invalidate(&mut self) {
        self.evaluations.clear();
    }

    /// Marks all conditions as unmet.
    pub(crate) fn reset(&mut self) {
        self.held.fill(false);
    }
}
