//! A trial of a program: the run that failed last time, the fixed runs, the random runs, and the searches.
//!
//! It advances in steps of one event or one state, and counts nothing but those and fuel. So its verdict depends neither on
//! the machine nor on how the caller slices it.

use crate::attempt::{Attempt, EFFORT, Finding, GOAL, SCRIPT};
use crate::call;
use crate::exercise::{self, Exercise};
use crate::exploration::Exploration;
use crate::plan::Plan;
use crate::verdict::{Failure, Stage, Verdict};
use consensus_engine::checker::answer::Answer;
use consensus_engine::erased::AnyProtocol;
use consensus_engine::erased::program::{NO_FAILURE, ProgramFailure};
use consensus_engine::properties::Assumption;
use consensus_engine::scenario::{ENGINE, Recording, Verb, bounds, link, program};
use consensus_engine::swarm::Minimizer;

/// The size of the cluster without an exercise.
const NODES: u8 = 3;

/// The parts of a plan that a trial runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Scope {
    /// All of them.
    #[default]
    Grade,
    /// The fixed and the random runs.
    Faults,
    /// The searches.
    Check,
}

/// How a program is tried.
#[derive(Clone, Copy, Default)]
pub struct TrialOptions<'a> {
    /// The exercise. Without one, the program is held to the promises that it declares.
    pub exercise: Option<&'a Exercise>,
    /// The parts to run.
    pub scope: Scope,
    /// The link of the last failure, whose run is tried first. Its code is not run.
    pub first: Option<&'a str>,
    /// The size of the cluster without an exercise; by default 3.
    pub nodes: Option<u8>,
}

/// How far a trial has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Progress {
    /// The present part.
    pub stage: Stage,
    /// The number of runs that have begun.
    pub runs: u64,
    /// The number of their events.
    pub events: u64,
    /// The number of distinct states of all searches.
    pub states: u64,
}

impl Progress {
    /// Says what the trial is doing.
    pub fn sentence(&self) -> String {
        match self.stage {
            Stage::Load | Stage::First => "Trying the run that failed last.".to_owned(),
            Stage::Runs | Stage::Random => format!("Trying run {}.", self.runs.max(1)),
            Stage::Minimize => "A run has failed. Removing the faults that it does not need.".to_owned(),
            Stage::Search => format!("Searching: {} states so far.", self.states),
        }
    }
}

/// A trial. [`Trial::advance`] continues it.
pub struct Trial {
    /// `None` once the verdict is complete.
    running: Option<Running>,
    verdict: Verdict,
}

impl Trial {
    /// Loads `code` and [allows](crate::allow) it. A program that cannot be loaded has its verdict at once. An error is one
    /// sentence about the options.
    pub fn new(code: &str, options: TrialOptions<'_>) -> Result<Trial, String> {
        let protocol = match exercise::load(code, options.exercise) {
            Ok(loaded) => loaded.protocol,
            Err(ProgramFailure { sentence, line }) => {
                let mut verdict = Verdict::default();
                fail(&mut verdict, Stage::Load, NO_FAILURE, &sentence).line = line;
                return Ok(Trial { running: None, verdict });
            }
        };
        let mut running = Running::new(plan(protocol, options.exercise, options.nodes)?, options.scope);
        running.task = options.first.and_then(|link| again(link, protocol, running.plan.events)).map(Task::run);
        Ok(Trial { running: Some(running), verdict: Verdict::default() })
    }

    /// Takes up to `steps` steps. Returns the verdict once there is one.
    pub fn advance(&mut self, steps: u64) -> Option<&Verdict> {
        for _ in 0..steps {
            let Some(running) = &mut self.running else { break };
            if !running.step(&mut self.verdict) {
                self.running = None;
            }
        }
        self.running.is_none().then_some(&self.verdict)
    }

    /// Returns how far the trial has come.
    pub fn progress(&self) -> Progress {
        let Verdict { runs, events, states, .. } = self.verdict;
        let mut progress = Progress { stage: Stage::Search, runs, events, states };
        match &self.running {
            Some(running) => {
                progress.stage = running.stage;
                if let Some(Task::Search(search)) = &running.task {
                    progress.states += search.states();
                }
            }
            None => progress.stage = self.verdict.failure.as_ref().map_or(Stage::Search, |failure| failure.stage),
        }
        progress
    }
}

fn plan(protocol: &'static AnyProtocol, exercise: Option<&Exercise>, nodes: Option<u8>) -> Result<Plan, String> {
    exercise
        .map_or_else(|| Plan::usual(protocol, nodes.unwrap_or(NODES)), |exercise| Plan::read(&exercise.json, protocol))
}

/// Returns the run that shows `code` first: that of the link or scenario file `like` if it fits the program, or else the
/// scenario of the exercise, or else the usual one for the problem. An error is one sentence.
pub fn opening(code: &str, exercise: Option<&Exercise>, like: Option<&str>) -> Result<Recording, String> {
    let protocol = exercise::load(code, exercise).map_err(|failure| failure.sentence)?.protocol;
    let recording = match like.and_then(|like| edited(like, protocol)) {
        Some(recording) => recording,
        None => Recording::new(plan(protocol, exercise, None)?.scenario),
    };
    Ok(Recording { cursor: Some(0), ..recording })
}

/// Returns the run of a link with another program.
fn edited(link: &str, protocol: &'static AnyProtocol) -> Option<Recording> {
    let mut recording = Recording::with_protocol(link, protocol).ok()?;
    // A counterexample ends with its last event, and the edited program may need more events for the same steps.
    let stop = &mut recording.scenario.stop;
    if stop.at_us.is_none() {
        stop.events = stop.events.map(|events| bounds::EVENTS.min(events + 100));
    }
    Some(Recording { engine: ENGINE, left_at_us: None, ..recording })
}

/// Returns the run of the last failure, unless it belongs to another contract.
fn again(link: &str, protocol: &'static AnyProtocol, most_events: u64) -> Option<Attempt> {
    let same = program::peek(link)?.contract == protocol.source()?.contract;
    Attempt::new(edited(link, protocol).filter(|_| same)?, most_events, None).ok()
}

/// Returns whether the program of `plan` passes its fixed and random runs.
pub(crate) fn passes_runs(plan: Plan) -> bool {
    let (mut running, mut verdict) = (Running::new(plan, Scope::Faults), Verdict::default());
    while running.step(&mut verdict) && running.stage != Stage::Minimize {}
    verdict.passed() && running.stage != Stage::Minimize
}

/// Records a failure, and returns it for more details.
fn fail<'a>(verdict: &'a mut Verdict, stage: Stage, property: &'static str, sentence: &str) -> &'a mut Failure {
    let end = if sentence.ends_with(['.', '?', '!']) { "" } else { "." };
    verdict.sentence = match sentence.strip_prefix("the ") {
        Some(rest) => format!("The {rest}{end}"),
        None => format!("{sentence}{end}"),
    };
    let failure = Failure { stage, property, line: None, link: None, event: None, shortest: false, steps: Vec::new() };
    verdict.failure.insert(failure)
}

/// Records the failure of a run.
fn fail_with<'a>(verdict: &'a mut Verdict, stage: Stage, finding: &Finding) -> &'a mut Failure {
    let failure = fail(verdict, stage, finding.property, &finding.sentence);
    (failure.line, failure.event, failure.link) =
        (finding.line, Some(finding.events), link::encode(&finding.recording).ok());
    failure
}

enum Task {
    Run(Box<Attempt>),
    Search(Box<Exploration>),
}

impl Task {
    fn run(attempt: Attempt) -> Task {
        Task::Run(Box::new(attempt))
    }
}

/// A trial without its verdict. Its methods return whether the trial goes on.
struct Running {
    plan: Plan,
    scope: Scope,
    stage: Stage,
    /// The number of tasks of this stage that have begun.
    begun: usize,
    task: Option<Task>,
    /// The fuel of the runs so far, of the minimising, or of the present search.
    work: u64,
    /// The number of steps that end the faults of the present random run.
    kept: usize,
    /// The smallest failing random run so far.
    smallest: Option<(Minimizer, Finding)>,
}

impl Running {
    fn new(mut plan: Plan, scope: Scope) -> Running {
        match scope {
            Scope::Grade => {}
            Scope::Faults => plan.searches.clear(),
            Scope::Check => (plan.runs, plan.storms) = (Vec::new(), None),
        }
        Running { plan, scope, stage: Stage::First, begun: 0, task: None, work: 0, kept: 0, smallest: None }
    }

    fn step(&mut self, verdict: &mut Verdict) -> bool {
        let before = call::work();
        let within_bound = self.work < self.plan.work;
        let goes_on = match &mut self.task {
            None => self.begin_task(verdict),
            Some(Task::Run(attempt)) => {
                let stepped = within_bound && attempt.step();
                verdict.events += u64::from(stepped);
                if stepped { Ok(true) } else { self.end_task(verdict) }
            }
            Some(Task::Search(search)) => {
                if within_bound && search.step() {
                    Ok(true)
                } else {
                    self.end_task(verdict)
                }
            }
        };
        self.work += call::work().wrapping_sub(before);
        goes_on.unwrap_or_else(|sentence| {
            fail(verdict, self.stage, SCRIPT, &format!("The trial cannot go on: {sentence}"));
            false
        })
    }

    fn enter(&mut self, stage: Stage) {
        (self.stage, self.begun) = (stage, 0);
    }

    /// Begins the next run or search of the stage, or else the next stage.
    fn begin_task(&mut self, verdict: &mut Verdict) -> Result<bool, String> {
        let mut pause_at = None;
        let scenario = match (self.stage, &mut self.smallest) {
            (Stage::Runs, _) => self.plan.runs.get(self.begun).cloned(),
            (Stage::Random, _) => {
                self.plan.storms.as_ref().filter(|storms| (self.begun as u64) < storms.seeds).map(|storms| {
                    let (scenario, kept) = storms.generate(self.begun as u64 + 1);
                    self.kept = kept;
                    scenario
                })
            }
            (Stage::Minimize, Some((minimizer, _))) => minimizer.candidate().filter(|_| self.work < self.plan.work),
            (Stage::Search, _) => {
                let Some(planned) = self.plan.searches.get(self.begun) else { return Ok(self.end_stage(verdict)) };
                (self.work, pause_at) = (0, planned.after_steps);
                if pause_at.is_none() {
                    self.begun += 1;
                    self.task = Some(Task::Search(Box::new(Exploration::new(planned.clone(), None)?)));
                    return Ok(true);
                }
                Some(planned.scenario.clone())
            }
            _ => None,
        };
        let Some(scenario) = scenario else { return Ok(self.end_stage(verdict)) };
        self.begun += 1;
        verdict.runs += 1;
        self.task = Some(Task::run(Attempt::new(Recording::new(scenario), self.plan.events, pause_at)?));
        Ok(true)
    }

    fn end_stage(&mut self, verdict: &mut Verdict) -> bool {
        match self.stage {
            Stage::Load | Stage::First => {
                // The last failure must not use up the work of the runs that count.
                self.work = 0;
                self.enter(Stage::Runs);
            }
            Stage::Runs => {
                verdict.checked.extend((self.begun > 0).then(|| format!("Fixed runs: {}.", self.begun)));
                self.enter(Stage::Random);
            }
            Stage::Random => {
                verdict.checked.extend(self.plan.storms.as_ref().map(|storms| storms.sentence()));
                self.enter(Stage::Search);
            }
            Stage::Minimize => {
                if let Some((_, finding)) = &self.smallest {
                    fail_with(verdict, Stage::Random, finding);
                }
                return false;
            }
            Stage::Search => {
                let result = match self.scope {
                    _ if verdict.checked.is_empty() => "Nothing was tried: the exercise has no such test.",
                    Scope::Grade => "Passed.",
                    Scope::Faults => "No run has failed.",
                    Scope::Check => "No search has found a failure.",
                };
                verdict.sentence = format!("{result} {}", verdict.checked.join(" ")).trim_end().to_owned();
                return false;
            }
        }
        true
    }

    fn end_task(&mut self, verdict: &mut Verdict) -> Result<bool, String> {
        match self.task.take() {
            Some(Task::Run(attempt)) => self.end_run(*attempt, verdict),
            Some(Task::Search(search)) => Ok(self.end_search(&search, verdict)),
            None => Ok(true),
        }
    }

    fn end_run(&mut self, attempt: Attempt, verdict: &mut Verdict) -> Result<bool, String> {
        let finding = attempt.finding().or_else(|| {
            let sentence = "The runs need more work than is allowed; keep states and messages small, and loops short";
            (self.work >= self.plan.work).then(|| attempt.found(EFFORT, sentence.to_owned()))
        });
        if let Some((minimizer, smallest)) = &mut self.smallest {
            let same = finding.filter(|finding| (finding.property, finding.line) == (smallest.property, smallest.line));
            minimizer.record(same.as_ref().map(|finding| finding.recording.scenario.clone()));
            *smallest = same.unwrap_or_else(|| smallest.clone());
            return Ok(true);
        }
        let Some(mut finding) = finding else {
            if self.stage == Stage::Search {
                let planned = self.plan.searches[self.begun - 1].clone();
                self.task = Some(Task::Search(Box::new(Exploration::new(planned, Some(attempt.world))?)));
            }
            return Ok(true);
        };
        let title = &attempt.scenario().title;
        match self.stage {
            // The old steps do not fit the edited program, or it no longer claims to survive a restart.
            Stage::First if finding.property == SCRIPT || attempt.world.ledger().is_broken(Assumption::CrashStop) => {
                return Ok(true);
            }
            // A run without its requests would miss a goal as well, so only other failures are minimised.
            Stage::Random if ![GOAL, SCRIPT, EFFORT].contains(&finding.property) => {
                let mut scenario = attempt.scenario().clone();
                scenario.script.retain(|step| !matches!(step.verb, Verb::Expect { .. }));
                (self.smallest, self.work) = (Some((Minimizer::new(scenario, self.kept), finding)), 0);
                self.enter(Stage::Minimize);
                return Ok(true);
            }
            Stage::Runs if !title.is_empty() => {
                finding.sentence = format!("In the run “{title}”: {}", finding.sentence)
            }
            _ => {}
        }
        fail_with(verdict, self.stage, &finding);
        Ok(false)
    }

    fn end_search(&mut self, search: &Exploration, verdict: &mut Verdict) -> bool {
        verdict.states += search.states();
        let answer = search.answer();
        if let Some(search) = search.with_learners(&answer) {
            (self.task, self.work) = (Some(Task::Search(Box::new(search))), 0);
            return true;
        }
        let Some(counterexample) = &answer.counterexample else {
            verdict.checked.push(search.sentence(&answer));
            return true;
        };
        let failure = match replay(&answer) {
            Some(finding) => fail_with(verdict, Stage::Search, &finding),
            None => {
                let sentence =
                    format!("The search finds that {}, but its steps cannot be shown as a run", answer.verdict());
                fail(verdict, Stage::Search, counterexample.property, &sentence)
            }
        };
        failure.shortest = search.finds_shortest();
        failure.steps = counterexample.trace.iter().map(|step| answer.words(step)).collect();
        false
    }
}

/// Plays the run of a counterexample, and judges it like any other run.
fn replay(answer: &Answer) -> Option<Finding> {
    let run = answer.counterexample.as_ref()?.run.as_ref().ok()?;
    let mut attempt = Attempt::new(run.recording(), u64::MAX, None).ok()?;
    while attempt.step() {}
    attempt.finding()
}
