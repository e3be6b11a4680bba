//! Lets an [`Adversary`] choose which message arrives or which timer fires next. The adversary is implemented in the
//! model checker's crate, because it searches future states.

use super::World;
use consensus_protocols::protocol::NodeId;
use std::collections::VecDeque;
use std::rc::Rc;

/// The number of plans that the world asks for before it gives up on the adversary.
const MAX_PLAN_ATTEMPTS: usize = 3;

/// An event that an adversary picks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pick {
    /// The message with this id arrives.
    Deliver(u32),
    /// The timer of the node fires.
    Fire(NodeId, u8),
}

/// Picks what happens next in a run.
pub trait Adversary {
    /// Returns the next events, in this order; an empty plan if nothing is left to happen. The world asks for another
    /// plan when this one is done, or when an intervention has changed the run.
    ///
    /// The plan depends on `world` and on nothing else, so that a replay takes the same course.
    fn plan(&self, world: &World) -> Vec<Pick>;

    /// Works like [`Adversary::plan`], but returns `None` to end a run for which there is no more time.
    fn try_plan(&self, world: &World) -> Option<Vec<Pick>> {
        Some(self.plan(world))
    }
}

/// The adversary of a run, and its next picks.
#[derive(Clone, Default)]
pub(super) struct AdversaryScheduler {
    /// All checkpoints of a run share it.
    adversary: Option<Rc<dyn Adversary>>,
    plan: VecDeque<Pick>,
}

impl AdversaryScheduler {
    pub(crate) fn has_adversary(&self) -> bool {
        self.adversary.is_some()
    }

    /// Drops the picks that are left, so that the adversary plans again.
    pub(crate) fn discard_plan(&mut self) {
        self.plan.clear();
    }
}

impl World {
    /// Lets `adversary` pick the events of this run. It has no effect unless the scenario's scheduler is `adversary`.
    pub fn set_adversary(&mut self, adversary: Rc<dyn Adversary>) {
        self.scheduler.adversary = Some(adversary);
    }

    /// Returns the adversary that was set for this run.
    pub fn adversary(&self) -> Option<Rc<dyn Adversary>> {
        self.scheduler.adversary.clone()
    }

    /// Executes the next pick of the adversary, or ends the run if it is out of time. Returns false if it picks
    /// nothing.
    pub(super) fn follow_adversary(&mut self) -> bool {
        let Some(adversary) = self.scheduler.adversary.clone() else { return false };
        // A new plan may begin with picks that are impossible by now.
        for _ in 0..MAX_PLAN_ATTEMPTS {
            while let Some(pick) = self.scheduler.plan.pop_front() {
                if self.try_pick(pick) {
                    return true;
                }
            }
            let Some(plan) = adversary.try_plan(self) else {
                self.interrupt();
                return true;
            };
            self.scheduler.plan = plan.into();
        }
        false
    }

    /// Executes `pick` if it is still possible, and returns whether it was.
    fn try_pick(&mut self, pick: Pick) -> bool {
        match pick {
            Pick::Deliver(id) => {
                let Some(slot) = self.traffic.find(id) else { return false };
                self.deliver_now(slot);
                true
            }
            Pick::Fire(node, timer) => {
                let state = &self.nodes[node];
                let fires = state.is_running() && state.timers[usize::from(timer)].is_armed;
                if fires {
                    self.fire_now(node, timer);
                }
                fires
            }
        }
    }
}
