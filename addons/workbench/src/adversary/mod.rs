//! The adversary: a fuzzer that tests a student's program in random runs with injected faults. It has no knowledge of
//! specific protocols or bugs.
//!
//! It executes a run event by event, and records its actions in the run's script, so that the run can be replayed. Each
//! run uses a random subset of the allowed faults, as in swarm testing (Groce et al., 2012). The adversary never gives
//! a verdict: it returns the scenario of a suspect run, which the caller checks like any scripted run.
//!
//! Its effort, called *work*, is measured in *fuel*, the interpreter's deterministic unit of execution cost.
//!
//! | module | purpose |
//! |---|---|
//! | `budget` | the faults and requests that an exercise allows |
//! | `run` | a simulation that records the adversary's actions |
//! | `timed` | runs in simulated time, which test safety and liveness |
//! | `untimed` | runs in which the adversary schedules every event, which test safety only |
//! | `handler_summary`, `abstract_state` | protocol-independent summaries of a handler call and of the cluster's state |
//! | `coverage` | snapshots of runs that reached new coverage, from which later runs branch |
//! | `draw` | helpers for random choices |

mod abstract_state;
mod budget;
mod coverage;
mod draw;
mod handler_summary;
mod run;
mod timed;
mod untimed;

pub(crate) use budget::{FaultBudget, OtherTests};

use crate::attempt::is_unsafe;
use crate::call;
use consensus_protocols::erased::table::Index;
use consensus_protocols::protocol::{Problem, SettingsError};
use consensus_simulation::scenario::{Model, Scenario};
use consensus_simulation::simulation::Random;
use coverage::Coverage;
use run::Run;
use timed::{DEADLINE_FACTOR, FaultPhase, RecoveryPhase};
use untimed::UntimedRun;

/// The total work is limited to this much fuel times the exercise's `seeds` setting.
const WORK_PER_SEED: u64 = 24_000_000;
/// The work charged for simulating an event, in addition to the fuel of its handler.
const WORK_PER_EVENT: u64 = 1_500;
/// The maximum number of runs per seed. A program with few states would take very long to reach the work limit.
const RUNS_PER_SEED: u64 = 120;
/// This many initial timed runs are kept small, so that a simple bug gets a simple counterexample.
const SMALL_RUNS: u64 = 6;
/// Fault injection stops once a run has used this much work.
const MAX_FAULT_WORK: u64 = 5 * WORK_PER_SEED;
/// Distinguishes the adversary's random numbers from other streams with the same seed.
const RANDOM_STREAM: u64 = 0x7374_6f72_6d00;

/// A run that appears to fail, and that the caller should replay and check.
pub(crate) struct Suspect {
    pub scenario: Scenario,
    pub ending: Ending,
    /// The event limit for the replay.
    pub max_events: u64,
}

/// Describes the end of a random run's script, for shrinking the run.
#[derive(Clone, Copy, Default)]
pub(crate) struct Ending {
    /// The number of final steps that shrinking must keep, because they repair the faults or check the goals.
    pub kept_steps: usize,
    /// Whether the goals still apply after other steps are removed.
    pub has_general_goals: bool,
}

/// The result of a step of the adversary.
pub(crate) enum StepOutcome {
    Continue,
    Suspect(Box<Suspect>),
    /// The limit on work or on runs is reached.
    Finished,
}

/// The state of the current run. A timed run goes from `Faults` to `Recovery`; an untimed run has a single phase.
enum Phase {
    Faults(FaultPhase),
    Recovery(RecoveryPhase),
    Untimed(UntimedRun),
}

/// The totals and the coverage of either all timed or all untimed runs.
struct RunStats<S> {
    runs: u64,
    work: u64,
    coverage: Coverage<S>,
}

/// Generates and executes the random runs for one program.
pub(crate) struct Adversary {
    budget: FaultBudget,
    random: Random,
    /// `None` between runs.
    phase: Option<Phase>,
    /// The work used by the current run.
    run_work: u64,
    timed: RunStats<FaultPhase>,
    untimed: RunStats<UntimedRun>,
    /// The fingerprints of all handler calls so far. A repeated call is normally cached, so it does not count as work.
    seen_calls: Index,
    /// The highest number of client commands in any run.
    max_commands: u64,
    /// The total number of events in all runs.
    pub events: u64,
}

impl Adversary {
    /// Creates an adversary with a fixed seed, so that a program always gets the same runs.
    pub(crate) fn new(budget: FaultBudget) -> Adversary {
        Adversary {
            budget,
            random: Random::stream(1, RANDOM_STREAM),
            phase: None,
            run_work: 0,
            timed: RunStats { runs: 0, work: 0, coverage: Coverage::new() },
            untimed: RunStats { runs: 0, work: 0, coverage: Coverage::new() },
            seen_calls: Index::default(),
            max_commands: 0,
            events: 0,
        }
    }

    /// Returns the number of runs that have begun.
    pub(crate) fn runs(&self) -> u64 {
        self.timed.runs + self.untimed.runs
    }

    /// Advances the current run by about one event, or starts the next run.
    pub(crate) fn step(&mut self) -> Result<StepOutcome, SettingsError> {
        let Some(phase) = &self.phase else { return self.begin_run() };
        let is_untimed = matches!(phase, Phase::Untimed(_));
        let events_before = phase.run().world.events();
        let ((events_after, outcome), calls) = call::recorded(|| self.step_run());
        let new_events = u64::from(events_after - events_before);
        self.events += new_events;

        let mut work = WORK_PER_EVENT * new_events;
        for (key, fuel) in calls {
            if self.seen_calls.get(key).is_none() {
                self.seen_calls.add(key, 0);
                work += fuel;
            }
        }
        self.run_work += work;
        if is_untimed {
            self.untimed.work += work;
        } else {
            self.timed.work += work;
        }
        Ok(outcome)
    }

    /// Starts a timed or an untimed run, whichever kind has had less than its share of the work. The run may branch
    /// from a snapshot of an earlier one.
    fn begin_run(&mut self) -> Result<StepOutcome, SettingsError> {
        let seeds = self.budget.seeds;
        if self.timed.work + self.untimed.work >= seeds * WORK_PER_SEED || self.runs() >= seeds * RUNS_PER_SEED {
            return Ok(StepOutcome::Finished);
        }
        let budget = &self.budget;
        let mut random = Random::stream(self.random.word(), 0);
        // Most broadcast bugs violate liveness, which only timed runs test. Most other bugs violate safety.
        let (timed_share, untimed_share) = if budget.problem() == Problem::Broadcast { (4, 1) } else { (1, 2) };
        let phase = if budget.ignores_time && self.untimed.work * timed_share < self.timed.work * untimed_share {
            self.untimed.runs += 1;
            Phase::Untimed(match self.untimed.coverage.branch_point(&mut random) {
                Some(snapshot) => snapshot.branch(budget, random),
                None => UntimedRun::new(budget, random)?,
            })
        } else {
            self.timed.runs += 1;
            Phase::Faults(match self.timed.coverage.branch_point(&mut random) {
                Some(snapshot) => snapshot.branch(budget, random),
                None => FaultPhase::new(budget, self.timed.runs <= SMALL_RUNS, random)?,
            })
        };
        self.phase = Some(phase);
        self.run_work = 0;
        Ok(StepOutcome::Continue)
    }

    /// Advances the current run by one step. Returns the run's event count after the step, and the outcome.
    fn step_run(&mut self) -> (u32, StepOutcome) {
        let continues = self.step_phase();
        let Some(run) = self.phase.as_ref().map(Phase::run) else { return (0, StepOutcome::Continue) };
        let events = run.world.events();
        let has_failed = is_unsafe(&run.world) || run.is_stopped();
        self.max_commands = self.max_commands.max(run.world.clients().history().len() as u64);
        if !has_failed && run.should_abandon() {
            self.phase = None;
            return (events, StepOutcome::Continue);
        }
        if continues && !has_failed {
            return (events, StepOutcome::Continue);
        }
        match self.end_phase(has_failed) {
            Some(suspect) => (events, StepOutcome::Suspect(Box::new(suspect))),
            None => (events, StepOutcome::Continue),
        }
    }

    /// Advances the current phase and records its coverage. Returns `false` if the phase is over.
    fn step_phase(&mut self) -> bool {
        let has_work_left = self.run_work < MAX_FAULT_WORK;
        match &mut self.phase {
            Some(Phase::Faults(faults)) => {
                let continues = has_work_left && faults.step(&self.budget);
                self.timed.coverage.observe(&faults.run, faults);
                continues
            }
            Some(Phase::Untimed(untimed)) => {
                let continues = has_work_left && untimed.step(&self.budget);
                self.untimed.coverage.observe(&untimed.run, untimed);
                continues
            }
            Some(Phase::Recovery(recovery)) => recovery.step(&self.budget),
            None => false,
        }
    }

    /// Ends the current phase, and returns the run if it is suspect. A fault phase without a failure is
    /// followed by the recovery phase.
    fn end_phase(&mut self, has_failed: bool) -> Option<Suspect> {
        let budget = &self.budget;
        match self.phase.take()? {
            Phase::Untimed(untimed) if has_failed => Some(untimed.run.to_suspect(budget)),
            Phase::Faults(faults) if has_failed => Some(faults.run.to_suspect(budget)),
            Phase::Faults(faults) => {
                self.phase = Some(Phase::Recovery(RecoveryPhase::after(faults, budget)));
                None
            }
            Phase::Recovery(recovery) if has_failed || recovery.is_suspect(budget) => Some(recovery.to_suspect(budget)),
            _ => None,
        }
    }

    /// Summarises the runs for the verdict.
    pub(crate) fn sentence(&self) -> String {
        let untimed = match self.untimed.runs {
            0 => String::new(),
            runs => format!(" In {runs} further runs, timers fired at any moment, and only safety was tested."),
        };
        let commands = match self.max_commands {
            0 => String::new(),
            1 => " with one command".to_owned(),
            max => format!(" with up to {max} commands"),
        };
        let progress = match self.budget.scenario.network.model {
            Model::Asynchronous => String::new(),
            _ => format!(
                "; each had at least {} ms after the last fault to make progress",
                DEADLINE_FACTOR * self.budget.deadline_ms()
            ),
        };
        let runs = self.timed.runs;
        let sizes = self.budget.describe_sizes();
        let faults = self.budget.describe_faults();
        format!("Random runs: {runs} on {sizes}{commands}{faults}{progress}.{untimed}")
    }
}

impl Phase {
    fn run(&self) -> &Run {
        match self {
            Phase::Faults(faults) => &faults.run,
            Phase::Recovery(recovery) => &recovery.run,
            Phase::Untimed(untimed) => &untimed.run,
        }
    }
}
