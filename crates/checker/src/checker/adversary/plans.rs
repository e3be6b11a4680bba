//! Remembers the adversarial scheduler's plans.
//!
//! A plan takes milliseconds, whereas an event takes a microsecond. Replays of a run on one thread therefore share
//! their plans, even if they belong to different sessions.

use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::budget::{self, Work};
use consensus_simulation::simulation::{Pick, World};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The number of scenarios whose plans are kept. The least recently used one is dropped first.
const MAX_SCENARIOS: usize = 32;

/// The plans of all runs of one scenario, by the number of events and the hash of their trace.
type Plans = BTreeMap<(u32, u64), Vec<Pick>>;

/// A run that was denied a plan. Continuing it makes its plans known.
struct Unplanned(World);

impl Work for Unplanned {
    fn step(&mut self) -> bool {
        self.0.step()
    }

    fn events(&self) -> u32 {
        self.0.events()
    }

    fn is_open_ended(&self) -> bool {
        true
    }
}

thread_local! {
    static KNOWN: RefCell<Vec<(Arc<Scenario>, Plans)>> = RefCell::default();
}

/// Returns the known plan for `world`, or else calls `compute`. Returns `None` if the budget forbids that.
pub(super) fn find_or_compute(world: &World, compute: impl FnOnce() -> Vec<Pick>) -> Option<Vec<Pick>> {
    let key = (world.events(), world.trace().hash());
    if let Some(plan) = with_plans(world.scenario(), |plans| plans.get(&key).cloned()) {
        return Some(plan);
    }
    if !budget::allows(|| Unplanned(world.clone())) {
        return None;
    }
    let plan = compute();
    with_plans(world.scenario(), |plans| plans.insert(key, plan.clone()));
    Some(plan)
}

fn with_plans<T>(scenario: &Arc<Scenario>, access: impl FnOnce(&mut Plans) -> T) -> T {
    KNOWN.with_borrow_mut(|known| {
        let mut entry = match known.iter().position(|(other, _)| have_same_plans(scenario, other)) {
            Some(index) => known.remove(index),
            None => (scenario.clone(), Plans::new()),
        };
        let result = access(&mut entry.1);
        known.insert(0, entry);
        known.truncate(MAX_SCENARIOS);
        result
    })
}

/// Returns whether two scenarios differ at most in their texts, and in when they open and stop.
pub(super) fn have_same_plans(one: &Scenario, other: &Scenario) -> bool {
    std::ptr::eq(one.protocol, other.protocol)
        && one.variant == other.variant
        && one.settings == other.settings
        && one.nodes == other.nodes
        && one.seed == other.seed
        && one.network == other.network
        && one.disk == other.disk
        && one.clients == other.clients
        && one.script == other.script
}
