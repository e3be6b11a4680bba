//! Conditions that a lesson or a challenge waits for. Time stops as soon as each of them has held.

use consensus_engine::evaluation::{Evaluation, Stretches, holds};
use consensus_engine::scenario::Condition;
use consensus_engine::session::Session;

/// The conditions, and which of them have held.
#[derive(Default)]
pub struct Watch {
    conditions: Vec<Condition>,
    /// They have seen the run up to `event`.
    evaluations: Vec<Evaluation>,
    event: u32,
    held: Vec<bool>,
}

impl Watch {
    /// Waits for `conditions`.
    pub fn new(conditions: Vec<Condition>) -> Watch {
        Watch { held: vec![false; conditions.len()], conditions, ..Watch::default() }
    }

    /// Returns whether there is no condition.
    pub fn is_empty(&self) -> bool {
        self.conditions.is_empty()
    }

    /// Returns whether a condition has not held yet.
    pub fn is_waiting(&self) -> bool {
        self.held.contains(&false)
    }

    /// For each condition, whether it has held.
    pub fn held(&self) -> &[bool] {
        &self.held
    }

    /// Evaluates the conditions at the cursor. Returns whether the last one that was missing holds now.
    pub fn look(&mut self, session: &Session) -> bool {
        if !self.is_waiting() {
            return false;
        }
        let world = session.world();
        let follows = (self.event..=self.event + 1).contains(&world.events());
        if self.evaluations.is_empty() || !follows {
            let before = |condition: &Condition| Evaluation::before(condition.clone(), world);
            self.evaluations = self.conditions.iter().map(before).collect();
        }
        self.event = world.events();
        for (held, evaluation) in self.held.iter_mut().zip(&mut self.evaluations) {
            *held |= evaluation.holds(world);
        }
        !self.is_waiting()
    }

    /// Returns each part with a duration, and its stretches up to the last look.
    pub fn stretches(&self) -> impl Iterator<Item = (&Condition, Stretches)> {
        self.evaluations.iter().flat_map(Evaluation::stretches)
    }

    /// Returns the longest duration that a condition asks for, µs.
    pub fn duration_us(&self) -> u64 {
        self.conditions.iter().filter_map(Condition::duration_us).max().unwrap_or(0)
    }

    /// Returns whether a missing condition holds once the time after the last event of a run has passed.
    pub fn holds_at_end(&self, session: &Session) -> bool {
        let missing = self.conditions.iter().zip(&self.held).filter(|(_, held)| !**held);
        missing.filter(|(condition, _)| condition.looks_back()).any(|(condition, _)| {
            let mut end = session.world().clone();
            !end.step() && holds(condition, &end)
        })
    }

    /// Looks at the run from its start again.
    pub fn forget(&mut self) {
        self.evaluations.clear();
    }

    /// Waits for all conditions again.
    pub fn undo(&mut self) {
        self.held.fill(false);
    }
}
