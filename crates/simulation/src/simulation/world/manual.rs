//! Supports the manual scheduler, under which the user or the script delivers each message and fires each timer.
//!
//! Once the script is finished, nothing is delivered, so clients may retry until the run ends. Those retries are
//! counted so that the diagnosis can explain them.

use super::World;
use crate::scenario::Intervention;
use crate::simulation::application::FIRST_ONE_SHOT;
use crate::simulation::script::Retries;
use crate::simulation::trace::EventKind;

/// The minimum number of retries worth reporting. A single retry may just follow a redirect to the leader.
const MIN_REPORTED_RETRIES: u32 = 2;

impl World {
    /// Switches the run to the manual scheduler. Only disk writes and messages from a node to itself continue on their
    /// own. Random choices are drawn from `seed`.
    pub(super) fn take_over(&mut self, seed: u32) {
        self.record_network_fault(EventKind::TakeOver, 0);
        self.network.take_over();
        self.withholding.stop(self.now);
        self.choose_random = World::choices(seed.into());
        self.script.skip_rest(self.scenario.script.len());
        self.script.ignored_below = self.queue.reserve_seq();
        self.traffic.hold_all(self.now);
    }

    /// Counts the next event as a client retry, if the scheduler is manual and the script is finished.
    pub(super) fn note_retry(&mut self, client: u32) {
        if self.network.manual() && !self.network.adversarial() && !self.scripted() {
            let initial = Retries { first_event: self.events, count: 0, includes_proposal: false };
            let retries = self.script.retries.get_or_insert(initial);
            retries.count += 1;
            retries.includes_proposal |= client >= FIRST_ONE_SHOT;
        }
    }

    /// Returns the unanswered retries between the last step and the end of a manual run, if it has ended with enough of
    /// them.
    pub(crate) fn final_retries(&self) -> Option<Retries> {
        let is_over = self.ended.is_some() || self.reached_limit().is_some();
        if !is_over {
            return None;
        }
        self.script.retries.filter(|retries| retries.count >= MIN_REPORTED_RETRIES)
    }

    /// Returns the number of events before the first of the unanswered client retries with which a manual run ended, if
    /// any.
    pub fn events_before_final_retries(&self) -> Option<u32> {
        self.final_retries().map(|retries| retries.first_event)
    }

    /// Returns the user's actions so far. Replaying them with the same adversary reproduces the run.
    pub fn interventions(&self) -> &[Intervention] {
        self.interventions.executed()
    }
}
