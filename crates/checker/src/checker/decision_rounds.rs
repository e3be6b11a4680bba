//! "The coin against the adversary": the number of rounds until a run decides, over many seeds. Every run decides with
//! probability 1 (M. Ben-Or 1983). When it does so depends on chance and on the scheduler.

use super::adversary::FlpAdversary;
use consensus_simulation::scenario::{Network, Scenario, Scheduler, Stop, Verb};
use consensus_simulation::simulation::{Options, World};
use std::rc::Rc;
use std::sync::Arc;

/// The highest number of events in one run.
const EVENTS: u64 = 20_000;

/// Runs of a scenario in the asynchronous model, seed by seed.
pub struct DecisionRounds {
    scenario: Scenario,
    /// One adversary for all runs: the results of handlers are the same for every seed.
    adversary: Option<Rc<FlpAdversary>>,
    seeds: u32,
    done: u32,
    /// By round, from the first: the number of runs that decided in it.
    rounds: Vec<u32>,
    undecided: u32,
}

impl DecisionRounds {
    /// Prepares runs with the seeds from 1 to `seeds`.
    pub fn new(scenario: &Scenario, scheduler: Scheduler, seeds: u32) -> DecisionRounds {
        let network = Network::asynchronous(scenario.network.min_us.max(1000), scheduler);
        let stop = Stop { at_us: None, events: Some(EVENTS), quiescent: true };
        // Proposals and crashes are kept. All other steps of the script belong to one schedule.
        let mut script = scenario.script.clone();
        script.retain(|step| matches!(step.verb, Verb::Propose { .. } | Verb::Crash { .. }));
        let scenario = Scenario { network, stop, script, ..scenario.clone() };
        let adversary = (scheduler == Scheduler::Adversary).then(|| Rc::new(FlpAdversary::new(&scenario)));
        DecisionRounds { scenario, adversary, seeds, done: 0, rounds: Vec::new(), undecided: 0 }
    }

    /// Executes the next run. Returns `false` if all are done. An error is one sentence.
    pub fn toss(&mut self) -> Result<bool, String> {
        if self.done >= self.seeds {
            return Ok(false);
        }
        self.done += 1;
        let scenario = Scenario { seed: self.done.into(), ..self.scenario.clone() };
        let mut world =
            World::new(Arc::new(scenario), Arc::default(), Options { properties: false, ..Options::default() })?;
        if let Some(adversary) = &self.adversary {
            world.consult(adversary.clone());
        }
        while world.frontier() == 0 && world.step() {}
        let views = world.up().iter().filter_map(|node| world.cluster().summary(node));
        let round = views.map(|view| view.epoch).max().unwrap_or(0) as usize;
        if world.frontier() == 0 {
            self.undecided += 1;
        } else {
            self.rounds.resize(self.rounds.len().max(round), 0);
            if let Some(count) = self.rounds.get_mut(round.saturating_sub(1)) {
                *count += 1;
            }
        }
        Ok(true)
    }

    /// Returns the number of runs so far.
    pub fn done(&self) -> u32 {
        self.done
    }

    /// Returns, by round from the first, how many runs decided in it; and how many runs did not decide.
    pub fn counts(&self) -> (&[u32], u32) {
        (&self.rounds, self.undecided)
    }
}
