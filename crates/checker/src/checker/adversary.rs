//! The scheduler that Fischer, Lynch and Paterson proved to exist: it delivers every message, crashes no node, and
//! keeps the run undecided for as long as it can.
//!
//! It follows their Lemma 3, and divides a run into *stages*. A stage ends with the delivery of the oldest message, so
//! every message is delivered eventually. Before that, the adversary chooses other steps (deliveries, and timeouts,
//! which in the asynchronous model may come at any moment), so that the configuration after the stage is still
//! *bivalent*, meaning that two different decisions remain possible: "let D be the set of configurations reachable from
//! C by delivering e last; then D contains a bivalent configuration" (M. Fischer, N. Lynch, M. Paterson, *Impossibility
//! of Distributed Consensus with One Faulty Process*, JACM 1985).
//!
//! To show that a configuration is bivalent, the adversary runs each majority in isolation from the other nodes, until
//! two of them decide differently. If none do, it falls back on a stage in which nothing is decided. It cannot choose
//! the result of a coin flip, so it plans again after each one. This is why Ben-Or's protocol still terminates.

mod configuration;
mod majorities;
mod planner;
mod plans;
mod reach;
mod simulator;

use super::cluster::transition_cache::TransitionCache;
use super::cluster::{ClusterBounds, EnabledReductions, Question, start};
use configuration::Configuration;
use consensus_protocols::protocol::*;
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::{Adversary, InFlight, Pick, World};
pub use reach::ReachByMajorities;
use simulator::Simulator;
use std::cell::RefCell;

/// The age, in events, after which a message is overdue and the next plan must deliver it. At twice this age, the
/// message is delivered before all others.
const OVERDUE_EVENTS: u64 = 200;
/// The cache is discarded once one of its tables has more entries than this.
const MAX_CACHE_ENTRIES: usize = 100_000;

/// A decision, as `(epoch, command)`. The epoch is 0 except for no-ops: those of two leaders are different decisions.
pub type Decision = (u64, Command);

/// A fair scheduler that delays the next decision for as long as it can.
pub struct FlpAdversary {
    scenario: Scenario,
    /// Cached handler results. The checkpoints of a run share the cache, so its contents may affect only the speed of
    /// planning, and never the plan.
    cache: RefCell<Option<TransitionCache>>,
}

impl FlpAdversary {
    /// Creates the adversary for runs of `scenario`.
    pub fn new(scenario: &Scenario) -> Self {
        FlpAdversary { scenario: scenario.clone(), cache: RefCell::default() }
    }

    /// Creates a cache without limits on timeouts, and without the reductions that would make its nodes or messages
    /// differ from those of the real run. Returns `None` if the protocol cannot be model checked.
    fn fresh_cache(&self) -> Option<TransitionCache> {
        let reductions = EnabledReductions {
            set: false,
            learners: false,
            timer_order: false,
            normal: false,
            ..EnabledReductions::default()
        };
        let bounds = ClusterBounds { timeouts: super::cluster::bounds::UNCOUNTED, ..ClusterBounds::default() };
        let question = Question { bounds, reductions, only: Vec::new() };
        start::prepare(&self.scenario, &question, None).ok()
    }
}

impl Adversary for FlpAdversary {
    fn plan(&self, world: &World) -> Vec<Pick> {
        let mut cache = self.cache.borrow_mut();
        if cache.as_ref().is_none_or(|cache| cache.sizes().iter().any(|size| *size > MAX_CACHE_ENTRIES)) {
            *cache = self.fresh_cache();
        }
        let Some(cache) = cache.as_mut() else { return default_plan(world) };
        let Some(config) = Configuration::from_world(cache, world) else { return default_plan(world) };

        // Messages that will be lost come first.
        if let Some(id) = oldest_undeliverable(world) {
            return vec![Pick::Deliver(id)];
        }
        let age = oldest_message(world).map_or(0, |message| u64::from(world.events().saturating_sub(message.sent)));
        if age > 2 * OVERDUE_EVENTS {
            return default_plan(world);
        }

        let is_overdue = age > OVERDUE_EVENTS;
        let last_decided_index = world.max_delivered_index();
        let simulator = Simulator::new(cache, last_decided_index);
        planner::plan_stage(simulator, &config, is_overdue).unwrap_or_else(|| default_plan(world))
    }

    fn try_plan(&self, world: &World) -> Option<Vec<Pick>> {
        // A trace identifies a state only if it is recorded, and omits the details of a partition.
        let is_identified = !world.trace().events.is_empty() && oldest_undeliverable(world).is_none();
        if is_identified && plans::have_same_plans(&self.scenario, world.scenario()) {
            plans::find_or_compute(world, || self.plan(world))
        } else {
            Some(self.plan(world))
        }
    }
}

/// Returns the message that has waited longest for a node that is not paused.
fn oldest_message(world: &World) -> Option<&InFlight> {
    let messages = world.in_flight().map(|(_, message)| message);
    messages.filter(|message| message.from != message.to && !world.paused(message.to)).min_by_key(|message| message.id)
}

/// Returns the oldest message that will be lost when it is delivered.
fn oldest_undeliverable(world: &World) -> Option<u32> {
    let is_lost = |to, from| !world.up().contains(to) || world.network().blocked(from, to);
    let messages = world.in_flight().filter(|(_, flight)| is_lost(flight.to, flight.from));
    messages.map(|(_, flight)| flight.id).min()
}

/// Returns a plan that makes no attempt to delay the decision: deliver the oldest message, or else fire any timer.
fn default_plan(world: &World) -> Vec<Pick> {
    if let Some(message) = oldest_message(world) {
        return vec![Pick::Deliver(message.id)];
    }
    for node in world.up().iter().filter(|node| !world.paused(*node)) {
        if let Some((timer, ..)) = world.timers(node).next() {
            return vec![Pick::Fire(node, timer)];
        }
    }
    Vec::new()
}
