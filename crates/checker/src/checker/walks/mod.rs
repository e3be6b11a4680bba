//! Random walks through the states of a [cluster](super::cluster) that is too large for an exhaustive search.
//!
//! A walk runs only the handler of the step that it takes, and frees all its memory when it ends. Walks can find a
//! violation, but cannot prove that there is none.
//!
//! ```
//! use consensus_checker::checker::walks::{Plan, Walks};
//! use consensus_simulation::scenario::Scenario;
//!
//! let scenario = Scenario::try_from_json(
//!     r#"{"version": 1, "protocol": "raft", "variant": "vote-ignores-log", "nodes": 3,
//!         "network": {"model": "asynchronous"}, "stop": {"events": 1}}"#,
//! )?;
//! let mut walks = Walks::new(&scenario, Plan::default())?;
//! while !walks.advance(1000).ended {}
//! assert_eq!(walks.outcome().verdict(), "Leader Completeness is violated");
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! - `plan` configures the number of walks and what they check.
//! - `observed` defines *local rules*, which check a single step. `built_in_rule` and [`rules`] provide the built-in
//!   ones.
//! - `scheduler` picks each `step` according to random `weights`, and `walker` executes and checks it.
//! - `shrinking` shortens a failing walk, and `finding` turns it into a counterexample.
//! - `outcome` reports the result as text or JSON.

pub(super) mod built_in_rule;
mod finding;
mod observed;
mod outcome;
mod plan;
pub mod rules;
mod scheduler;
mod shrinking;
mod step;
mod walker;
mod weights;

pub use finding::Finding;
pub use observed::{Event, LocalRule, Node, Observed};
pub use outcome::{Outcome, Progress};
pub use plan::Plan;

use crate::checker::cluster::manual_run::MAX_SEED;
use consensus_simulation::input::InputError;
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::Random;
use plan::WalkConfig;
use scheduler::Scheduler;
use shrinking::Shrinking;
use step::Path;
use walker::Walker;

/// A series of walks, which ends with the first violation.
pub struct Walks {
    config: WalkConfig,
    progress: Progress,
    phase: Phase,
}

enum Phase {
    /// The next walk has not begun.
    Idle,
    Walking(Box<Walk>),
    Shrinking(Shrinking),
    Found(Box<Finding>),
}

/// A walk in progress.
struct Walk {
    walker: Walker,
    scheduler: Scheduler,
    path: Path,
}

impl Walks {
    /// Prepares walks of the protocol of `scenario`, with its variant and settings.
    pub fn new(scenario: &Scenario, plan: Plan) -> Result<Walks, InputError> {
        let progress = Progress { ended: plan.walks == 0, ..Progress::default() };
        let config = WalkConfig::new(scenario, plan).map_err(|error| InputError::Rejected(error.to_string()))?;
        Ok(Walks { config, progress, phase: Phase::Idle })
    }

    /// Executes about `steps` steps, counting both walks and the replays that shrink a failing walk. The final result
    /// does not depend on how the steps are divided among calls.
    pub fn advance(&mut self, steps: u64) -> Progress {
        let mut taken = 0;
        while taken < steps && !self.progress.ended {
            taken += 1;
            self.phase = match std::mem::replace(&mut self.phase, Phase::Idle) {
                Phase::Idle => self.start_walk(),
                Phase::Walking(walk) => self.step(walk),
                Phase::Shrinking(mut shrinking) => match shrinking.attempt(&self.config) {
                    Some(steps) => {
                        taken += steps;
                        Phase::Shrinking(shrinking)
                    }
                    None => Phase::Found(Box::new(Finding::new(&self.config, self.progress.walks, &shrinking))),
                },
                found @ Phase::Found(_) => found,
            };
            self.progress.shortening = matches!(self.phase, Phase::Shrinking(_));
            self.progress.ended = match self.phase {
                Phase::Idle => self.progress.walks == self.config.plan.walks,
                Phase::Walking(_) | Phase::Shrinking(_) => false,
                Phase::Found(_) => true,
            };
        }
        self.progress
    }

    /// Returns the current counters.
    pub fn progress(&self) -> Progress {
        self.progress
    }

    /// Returns the result so far. While a failing walk is being shrunk, the result contains its shortest known form.
    pub fn outcome(&self) -> Outcome {
        let finding = match &self.phase {
            Phase::Idle | Phase::Walking(_) => None,
            Phase::Shrinking(shrinking) => Some(Finding::new(&self.config, self.progress.walks, shrinking)),
            Phase::Found(finding) => Some(Finding::clone(finding)),
        };
        Outcome::new(&self.config, self.progress, finding)
    }

    fn start_walk(&mut self) -> Phase {
        let WalkConfig { plan, sizes, .. } = &self.config;
        // Each walk has its own random stream, which depends only on the seed and the walk's number.
        let series_seed = Random::stream(plan.seed, 1).word();
        let mut random = Random::stream(series_seed, self.progress.walks);
        let nodes = random.one_of(sizes);
        let path = Path { nodes, seed: random.below(MAX_SEED), steps: Vec::new() };
        let walker = Walker::start(&self.config, &path);
        let scheduler = Scheduler::new(&self.config, nodes, random);
        self.continue_or_finish(Box::new(Walk { walker, scheduler, path }))
    }

    fn step(&mut self, mut walk: Box<Walk>) -> Phase {
        let Walk { walker, scheduler, path } = &mut *walk;
        let label = path.steps.len() as u32 + 1;
        let Some(step) = scheduler.next(walker, label) else { return self.finish_walk(*walk) };
        let Some(taken) = walker.take(&self.config, step) else { return self.finish_walk(*walk) };
        path.steps.push(taken);
        self.progress.steps += 1;
        self.continue_or_finish(walk)
    }

    /// Returns the next phase. The walk ends if it has found a violation or has reached its step limit.
    fn continue_or_finish(&mut self, walk: Box<Walk>) -> Phase {
        let has_steps_left = walk.path.steps.len() < self.config.plan.steps as usize;
        if has_steps_left && walk.walker.violations().is_empty() {
            return Phase::Walking(walk);
        }
        self.finish_walk(*walk)
    }

    /// Counts a walk that has ended, and starts to shrink it if it has found a violation.
    fn finish_walk(&mut self, walk: Walk) -> Phase {
        self.progress.walks += 1;
        self.progress.with_delivery += u64::from(walk.walker.history().has_delivery());
        self.progress.with_second_leader += u64::from(walk.walker.history().has_second_leader());
        match walk.walker.violations().first() {
            Some(violation) => Phase::Shrinking(Shrinking::new(walk.path, violation.name)),
            None => Phase::Idle,
        }
    }
}
