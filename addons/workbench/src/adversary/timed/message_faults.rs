//! Drops, delays and duplicates individual messages in a timed random run, at the rates of the run's [`Profile`].

use super::profile::Profile;
use crate::adversary::run::{MS, Message, Run};
use consensus_simulation::scenario::Action;
use consensus_simulation::simulation::Random;
use std::collections::VecDeque;

/// The upper bound of each delay is drawn from these, so that both short and long delays are common.
const DELAY_BOUNDS_MS: [u64; 4] = [100, 500, 2_000, 4_000];

/// Decides once for each sent message whether to inject a fault.
#[derive(Clone, Default)]
pub(crate) struct MessageFaults {
    /// The messages that have not been considered yet, oldest first.
    pending: VecDeque<Message>,
    /// Whether a message has just been duplicated, and its copy must be delayed.
    awaits_copy: bool,
}

impl MessageFaults {
    /// Goes through the new messages until one gets a fault, and returns that fault. Delays end by about `latest_us`.
    pub(crate) fn next_fault(
        &mut self,
        run: &mut Run,
        profile: &Profile,
        latest_us: u64,
        random: &mut Random,
    ) -> Option<Action> {
        self.pending.extend(run.take_new_messages());
        let delay = |id, random: &mut Random| {
            let remaining_ms = latest_us.saturating_sub(run.now()) / MS;
            let max_ms = random.one_of(&DELAY_BOUNDS_MS).min(remaining_ms);
            Action::DelayMessage { id, by_us: random.within(1, max_ms.max(1)) * MS }
        };
        if std::mem::take(&mut self.awaits_copy) {
            return self.pending.pop_back().map(|copy| delay(copy.id, random));
        }
        while let Some(Message { id, kind, .. }) = self.pending.pop_front() {
            if !profile.affected_kinds.contains(kind) {
                continue;
            }
            if profile.loss.occurs(random) {
                return Some(Action::DropMessage { id });
            }
            if profile.delay.occurs(random) {
                return Some(delay(id, random));
            }
            if profile.duplication.occurs(random) {
                self.awaits_copy = profile.delays_copies;
                return Some(Action::DuplicateMessage { id });
            }
        }
        None
    }
}
