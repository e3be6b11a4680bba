//! The public interface for grading. A *trial* runs the tests of an exercise on one JavaScript program.
//!
//! The caller advances it in small steps: one simulated event, one searched state or one step of a random walk. Its
//! limits count steps and interpreter operations rather than time, so the verdict depends neither on the machine nor on
//! how many steps the caller takes at once.

use crate::attempt::Attempt;
use crate::error::{OpenError, PlanError};
use crate::exercise::{self, Exercise};
use crate::plan::Plan;
use crate::program::Loaded;
use crate::stages::{Scope, TrialRunner, fail};
use crate::verdict::{Stage, Verdict};
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::erased::program::{NO_FAILURE, ProgramFailure};
use consensus_simulation::scenario::{ENGINE, Recording, bounds, program};

/// The size of the cluster without an exercise.
const DEFAULT_NODES: u8 = 3;
/// Added to the event limit of a replayed counterexample, because an edited program may need more events
/// for the same steps.
const SPARE_EVENTS: u64 = 100;

/// The options of [`Trial::new`].
#[derive(Clone, Copy, Default)]
pub struct TrialOptions<'a> {
    /// The exercise to grade against. Without one, default tests check the properties that the program declares.
    pub exercise: Option<&'a Exercise>,
    /// The tests to run.
    pub scope: Scope,
    /// The link of the previous failure, which is replayed first with the new code. The code in the link is not run.
    pub first: Option<&'a str>,
    /// The size of the cluster without an exercise; by default 3.
    pub nodes: Option<u8>,
}

/// The counters of a trial, for a progress display.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Progress {
    /// The current stage.
    pub stage: Stage,
    /// The number of runs that have begun.
    pub runs: u64,
    /// The total number of events in these runs.
    pub events: u64,
    /// The number of distinct states of all searches.
    pub states: u64,
    /// The number of random walks that have ended.
    pub walks: u64,
}

impl Progress {
    /// Returns a status message for the user.
    pub fn sentence(&self) -> String {
        match self.stage {
            Stage::Load | Stage::First => "Trying the run that failed last.".to_owned(),
            Stage::Runs | Stage::Random => format!("Trying run {}.", self.runs.max(1)),
            Stage::Minimize => "A run has failed. Shortening it.".to_owned(),
            Stage::Walks => format!("Taking random walks: {} so far.", self.walks),
            Stage::Search => format!("Searching: {} states so far.", self.states),
        }
    }
}

/// The testing of one program. Call [`Trial::advance`] until it returns the verdict.
pub struct Trial {
    /// `None` once the verdict is complete.
    runner: Option<TrialRunner>,
    verdict: Verdict,
}

impl Trial {
    /// Loads `code`, [allows](crate::allow) it to run, and prepares its tests. Returns an error only for invalid
    /// options: a program that fails to load gets a failing verdict immediately.
    pub fn new(code: &str, options: TrialOptions<'_>) -> Result<Trial, PlanError> {
        let loaded = match exercise::load(code, options.exercise) {
            Ok(loaded) => loaded,
            Err(ProgramFailure { sentence, line }) => {
                let mut verdict = Verdict::default();
                fail(&mut verdict, Stage::Load, NO_FAILURE, &sentence).line = line;
                return Ok(Trial { runner: None, verdict });
            }
        };
        let plan = make_plan(loaded, options.exercise, options.nodes)?;
        let first = options.first.and_then(|link| replay_previous_failure(link, loaded.protocol, plan.events));
        let runner = TrialRunner::new(plan, options.scope, first);
        Ok(Trial { runner: Some(runner), verdict: Verdict::default() })
    }

    /// Takes up to `steps` steps. Returns the verdict once there is one.
    pub fn advance(&mut self, steps: u64) -> Option<&Verdict> {
        for _ in 0..steps {
            let Some(runner) = &mut self.runner else { break };
            if !runner.step(&mut self.verdict) {
                self.runner = None;
            }
        }
        self.runner.is_none().then_some(&self.verdict)
    }

    /// Returns the current stage and counters.
    pub fn progress(&self) -> Progress {
        let Verdict { runs, events, states, walks, ref failure, .. } = self.verdict;
        let last_stage = failure.as_ref().map_or(Stage::Search, |failure| failure.stage);
        let stage = self.runner.as_ref().map_or(last_stage, |runner| runner.stage);
        Progress { stage, runs, events, states: states + self.runner.as_ref().map_or(0, TrialRunner::states), walks }
    }
}

fn make_plan(loaded: Loaded, exercise: Option<&Exercise>, nodes: Option<u8>) -> Result<Plan, PlanError> {
    match exercise {
        Some(exercise) => Plan::read(&exercise.json, loaded),
        None => Plan::default_for(loaded, nodes.unwrap_or(DEFAULT_NODES)),
    }
}

/// Returns the run to display when `code` is opened. Uses the link or scenario file `like` if it is compatible with the
/// program, otherwise the exercise's scenario, and otherwise a default scenario.
pub fn initial_recording(code: &str, exercise: Option<&Exercise>, like: Option<&str>) -> Result<Recording, OpenError> {
    let loaded = exercise::load(code, exercise).map_err(OpenError::Load)?;
    let recording = match like.and_then(|like| with_program(like, loaded.protocol)) {
        Some(recording) => recording,
        None => Recording::new(make_plan(loaded, exercise, None)?.scenario),
    };
    Ok(Recording { cursor: Some(0), ..recording })
}

/// Returns the run in `link`, with its program replaced by `protocol`.
fn with_program(link: &str, protocol: &'static AnyProtocol) -> Option<Recording> {
    let mut recording = Recording::with_protocol(link, protocol).ok()?;
    let stop = &mut recording.scenario.stop;
    if stop.at_us.is_none() {
        stop.events = stop.events.map(|events| bounds::EVENTS.min(events + SPARE_EVENTS));
    }
    Some(Recording { engine: ENGINE, left_at_us: None, ..recording })
}

/// Prepares a replay of the previous failure, unless it was found under different requirements (another `contract`).
fn replay_previous_failure(link: &str, protocol: &'static AnyProtocol, max_events: u64) -> Option<Attempt> {
    if program::peek(link)?.contract != protocol.source()?.contract {
        return None;
    }
    Attempt::new(with_program(link, protocol)?, max_events, None).ok()
}
