//! Manual control of a run: taking it over, and what its clients do after the last step.

use super::World;
use crate::scenario::Intervention;
use crate::simulation::application::FIRST_ONE_SHOT;
use crate::simulation::script::Retries;
use crate::simulation::trace::EventKind;
use consensus_protocols::protocol::NodeId;

/// The number of retries that is reported. A single one can be a redirection to the leader.
const RETRIES: u32 = 2;

impl World {
    /// Switches the run to the manual scheduler. Only disk writes and messages from a node to itself continue on their
    /// own. Random choices are drawn from `seed`.
    pub(super) fn take_over(&mut self, seed: u32) {
        self.fault(EventKind::TakeOver, NodeId(0), NodeId(0), 0);
        self.network.take_over();
        self.withholding.stop(self.now);
        self.choose_random = World::choices(seed.into());
        self.script.skip_rest(self.scenario.script.len());
        self.script.ignored_below = self.queue.number();
        self.traffic.hold_all(self.now);
    }

    /// Counts the next event as a retry of a client, if no step of a manual script is left.
    pub(super) fn note_retry(&mut self, client: u32) {
        if self.network.manual() && !self.network.adversarial() && !self.scripted() {
            let first = Retries { first_event: self.events, count: 0, of_proposal: false };
            let retries = self.script.retries.get_or_insert(first);
            retries.count += 1;
            retries.of_proposal |= client >= FIRST_ONE_SHOT;
        }
    }

    /// Returns the unanswered retries that have filled a manual run from its last step to its end.
    pub(crate) fn final_retries(&self) -> Option<Retries> {
        let is_over = self.ended.is_some() || self.at_event_limit();
        self.script.retries.filter(|retries| is_over && retries.count >= RETRIES)
    }

    /// Returns the number of events up to the last step of a manual run, if only retries of clients fill the rest up to its end.
    #[doc(hidden)]
    pub fn events_before_final_retries(&self) -> Option<u32> {
        self.final_retries().map(|retries| retries.first_event)
    }

    /// The interventions so far. A replay with them and with the same adversary gives the same run.
    pub fn interventions(&self) -> &[Intervention] {
        self.interventions.executed()
    }
}
