//! Random walks over the steps of a [cluster](super::cluster), for clusters and runs that are too large for a search.
//!
//! A walk runs only the handler of the step that it takes, and all of its memory is freed when it ends. Walks can find a
//! violation. They never show that there is none.
//!
//! ```
//! use consensus_engine::checker::walks::{Plan, Walks};
//! use consensus_engine::scenario::Scenario;
//!
//! let scenario = Scenario::from_json(
//!     r#"{"version": 1, "protocol": "raft", "variant": "vote-ignores-log", "nodes": 3,
//!         "network": {"model": "asynchronous"}, "stop": {"events": 1}}"#,
//! )?;
//! let mut walks = Walks::new(&scenario, Plan::default())?;
//! while !walks.advance(1000).ended {}
//! assert_eq!(walks.outcome().verdict(), "Leader Completeness is violated");
//! # Ok::<(), String>(())
//! ```
//!
//! - `plan`: how many walks, and what they judge; `observed`: local rules, and what they see of a step;
//! - `built_in_rule`, [`rules`]: the engine's own local rules;
//! - `step`: the steps of a walk; `walker`: the cluster that takes and judges them; `scheduler`, `weights`: the next step;
//! - `shrinking`: a failing walk without its unnecessary steps; `finding`: its counterexample and run;
//! - `outcome`: the result, as text and as JSON.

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

use crate::checker::cluster::manual_run::SEEDS;
use consensus_simulation::input::InputError;
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::Random;
use plan::Setting;
use scheduler::Scheduler;
use shrinking::Shrinking;
use step::Path;
use walker::Walker;

/// A series of walks, which ends with the first violation.
pub struct Walks {
    setting: Setting,
    progress: Progress,
    stage: Stage,
}

enum Stage {
    /// The next walk has not begun.
    Between,
    Walking(Box<Walk>),
    Shrinking(Shrinking),
    Found(Box<Finding>),
}

/// A walk under way.
struct Walk {
    walker: Walker,
    scheduler: Scheduler,
    path: Path,
}

impl Walks {
    /// Prepares walks of the protocol of `scenario`, with its variant and settings.
    pub fn new(scenario: &Scenario, plan: Plan) -> Result<Walks, InputError> {
        let progress = Progress { ended: plan.walks == 0, ..Progress::default() };
        Ok(Walks {
            setting: Setting::new(scenario, plan).map_err(InputError::Refused)?,
            progress,
            stage: Stage::Between,
        })
    }

    /// Takes about `steps` steps, of a walk or of the replays that shrink it. The result does not depend on how the steps
    /// are divided among calls.
    pub fn advance(&mut self, steps: u64) -> Progress {
        let mut taken = 0;
        while taken < steps && !self.progress.ended {
            taken += 1;
            self.stage = match std::mem::replace(&mut self.stage, Stage::Between) {
                Stage::Between => self.begin(),
                Stage::Walking(walk) => self.step(walk),
                Stage::Shrinking(mut shrinking) => match shrinking.attempt(&self.setting) {
                    Some(steps) => {
                        taken += steps;
                        Stage::Shrinking(shrinking)
                    }
                    None => Stage::Found(Box::new(Finding::new(&self.setting, self.progress.walks, &shrinking))),
                },
                found @ Stage::Found(_) => found,
            };
            self.progress.shortening = matches!(self.stage, Stage::Shrinking(_));
            self.progress.ended = match self.stage {
                Stage::Between => self.progress.walks == self.setting.plan.walks,
                Stage::Walking(_) | Stage::Shrinking(_) => false,
                Stage::Found(_) => true,
            };
        }
        self.progress
    }

    /// Returns how far the walks have come.
    pub fn progress(&self) -> Progress {
        self.progress
    }

    /// Returns the result so far. A failing walk that is being shrunk counts with the steps that are left.
    pub fn outcome(&self) -> Outcome {
        let finding = match &self.stage {
            Stage::Between | Stage::Walking(_) => None,
            Stage::Shrinking(shrinking) => Some(Finding::new(&self.setting, self.progress.walks, shrinking)),
            Stage::Found(finding) => Some(Finding::clone(finding)),
        };
        Outcome::new(&self.setting, self.progress, finding)
    }

    fn begin(&mut self) -> Stage {
        let Setting { plan, sizes, .. } = &self.setting;
        let mut random = Random::stream(Random::stream(plan.seed, 1).word(), self.progress.walks);
        let nodes = random.one_of(sizes);
        let path = Path { nodes, seed: random.below(SEEDS), steps: Vec::new() };
        let walker = Walker::start(&self.setting, &path);
        let scheduler = Scheduler::new(&self.setting, nodes, random);
        self.judge(Box::new(Walk { walker, scheduler, path }), false)
    }

    fn step(&mut self, mut walk: Box<Walk>) -> Stage {
        let Walk { walker, scheduler, path } = &mut *walk;
        let next = scheduler.next(walker, path.steps.len() as u32 + 1);
        let taken = next.and_then(|step| walker.take(&self.setting, step));
        path.steps.extend(taken);
        self.progress.steps += u64::from(taken.is_some());
        self.judge(walk, taken.is_none())
    }

    /// Ends a walk that has failed, is `stuck` or has taken all of its steps.
    fn judge(&mut self, walk: Box<Walk>, stuck: bool) -> Stage {
        let failed = walk.walker.breaches().first().map(|breach| breach.name);
        if failed.is_none() && !stuck && walk.path.steps.len() < self.setting.plan.steps as usize {
            return Stage::Walking(walk);
        }
        self.progress.walks += 1;
        self.progress.with_delivery += u64::from(walk.walker.history().has_delivery());
        self.progress.with_second_leader += u64::from(walk.walker.history().has_second_leader());
        failed.map_or(Stage::Between, |name| Stage::Shrinking(Shrinking::new(walk.path, name)))
    }
}
