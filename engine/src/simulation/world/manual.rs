//! Manual control of a run that was scheduled at random.

use super::World;
use crate::protocol::NodeId;
use crate::scenario::Intervention;
use crate::simulation::trace::EventKind;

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

    /// The interventions so far. A replay with them and with the same adversary gives the same run.
    pub fn interventions(&self) -> &[Intervention] {
        self.interventions.executed()
    }
}
