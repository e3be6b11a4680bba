//! Runs a randomised consensus protocol with many seeds, and builds a histogram of the rounds that it needs to decide.
//!
//! Every run decides with probability 1 (M. Ben-Or 1983), but the round depends on the coin tosses and on the
//! scheduler.

use super::adversary::FlpAdversary;
use consensus_protocols::protocol::SettingsError;
use consensus_simulation::scenario::{Network, Scenario, Scheduler, Stop, Verb};
use consensus_simulation::simulation::{Options, World};
use std::rc::Rc;
use std::sync::Arc;

/// The lower limit on the message delay.
const MIN_DELAY_US: u64 = 1000;
/// A run that has not decided after this many events counts as undecided.
const MAX_EVENTS: u64 = 20_000;

/// Runs a scenario in the asynchronous model once per seed, and counts the decisions in each round.
pub struct DecisionRounds {
    scenario: Scenario,
    /// The adversarial scheduler, if used. All runs share it, because its cached handler results do not depend on the
    /// seed.
    adversary: Option<Rc<FlpAdversary>>,
    seeds: u32,
    done: u32,
    /// Element `i` is the number of runs that decided in round `i + 1`.
    runs_by_round: Vec<u32>,
    undecided: u32,
}

impl DecisionRounds {
    /// Prepares runs with the seeds from 1 to `seeds`.
    pub fn new(scenario: &Scenario, scheduler: Scheduler, seeds: u32) -> DecisionRounds {
        let network = Network::asynchronous(scenario.network.min_us.max(MIN_DELAY_US), scheduler);
        let stop = Stop { at_us: None, events: Some(MAX_EVENTS), quiescent: true };
        // Keep only proposals and crashes. The other script steps make sense only for one particular schedule.
        let mut script = scenario.script.clone();
        script.retain(|step| matches!(step.verb, Verb::Propose { .. } | Verb::Crash { .. }));
        let scenario = Scenario { network, stop, script, ..scenario.clone() };
        let adversary = (scheduler == Scheduler::Adversary).then(|| Rc::new(FlpAdversary::new(&scenario)));
        DecisionRounds { scenario, adversary, seeds, done: 0, runs_by_round: Vec::new(), undecided: 0 }
    }

    /// Executes the run for the next seed. Returns `false` if no seed is left.
    pub fn run_next_seed(&mut self) -> Result<bool, SettingsError> {
        if self.done >= self.seeds {
            return Ok(false);
        }
        self.done += 1;
        let scenario = Scenario { seed: self.done.into(), ..self.scenario.clone() };
        let mut world =
            World::new(Arc::new(scenario), Arc::default(), Options { properties: false, ..Options::default() })?;
        if let Some(adversary) = &self.adversary {
            world.set_adversary(adversary.clone());
        }
        let has_decided = |world: &World| world.max_delivered_index() > 0;
        while !has_decided(&world) && world.step() {}
        let summaries = world.up().iter().filter_map(|node| world.cluster().summary(node));
        let round = summaries.map(|summary| summary.epoch).max().unwrap_or(0) as usize;
        if !has_decided(&world) {
            self.undecided += 1;
        } else {
            self.runs_by_round.resize(self.runs_by_round.len().max(round), 0);
            if let Some(count) = self.runs_by_round.get_mut(round.saturating_sub(1)) {
                *count += 1;
            }
        }
        Ok(true)
    }

    /// Returns the number of runs so far.
    pub fn done(&self) -> u32 {
        self.done
    }

    /// Returns the number of runs that decided in each round, starting at round 1, and the number of undecided runs.
    pub fn counts(&self) -> (&[u32], u32) {
        (&self.runs_by_round, self.undecided)
    }
}
