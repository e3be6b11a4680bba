//! The faults of single messages in a timed run.

use super::shape::Shape;
use crate::adversary::run::{MS, Message, Run};
use consensus_engine::scenario::Action;
use consensus_engine::simulation::Random;
use std::collections::VecDeque;

/// The messages whose fate is open.
#[derive(Clone, Default)]
pub struct Noise {
    fresh: VecDeque<Message>,
    /// Whether the next new message is a copy that is to be late.
    awaits_copy: bool,
}

impl Noise {
    /// Returns the next fault of a new message, if there is one. A delay ends at about `latest_us`.
    pub fn next(&mut self, run: &mut Run, shape: &Shape, latest_us: u64, random: &mut Random) -> Option<Action> {
        self.fresh.extend(run.new_messages());
        let delay = |id, random: &mut Random| {
            let most_ms = random.one_of(&[100, 500, 2_000, 4_000]).min(latest_us.saturating_sub(run.now()) / MS);
            Action::DelayMessage { id, by_us: random.within(1, most_ms.max(1)) * MS }
        };
        if std::mem::take(&mut self.awaits_copy) {
            return self.fresh.pop_back().map(|copy| delay(copy.id, random));
        }
        while let Some(Message { id, kind, .. }) = self.fresh.pop_front() {
            if !shape.troubled.has(kind) {
                continue;
            }
            if shape.loss.hit(random) {
                return Some(Action::DropMessage { id });
            }
            if shape.lateness.hit(random) {
                return Some(delay(id, random));
            }
            if shape.duplication.hit(random) {
                self.awaits_copy = shape.delays_copies;
                return Some(Action::DuplicateMessage { id });
            }
        }
        None
    }
}
