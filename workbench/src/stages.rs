//! The stages of a trial, step by step: the run that failed last time, the fixed runs, the random runs, and the searches.

use crate::attempt::{Attempt, EFFORT, Finding, GOAL, SCRIPT};
use crate::call;
use crate::exploration::Exploration;
use crate::plan::Plan;
use crate::verdict::{Failure, Stage, Verdict};
use consensus_engine::checker::answer::Answer;
use consensus_engine::properties::Assumption;
use consensus_engine::scenario::{Recording, Verb, link};
use consensus_engine::swarm::Minimizer;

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

/// Returns whether the program of `plan` passes its fixed and random runs.
pub fn passes_runs(plan: Plan) -> bool {
    let (mut running, mut verdict) = (Running::new(plan, Scope::Faults, None), Verdict::default());
    while running.step(&mut verdict) && running.stage != Stage::Minimize {}
    verdict.passed() && running.stage != Stage::Minimize
}

/// Records a failure, and returns it for more details.
pub fn fail<'a>(verdict: &'a mut Verdict, stage: Stage, property: &'static str, sentence: &str) -> &'a mut Failure {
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
pub struct Running {
    plan: Plan,
    scope: Scope,
    pub stage: Stage,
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
    /// Begins a trial with the run `first`, if there is one.
    pub fn new(mut plan: Plan, scope: Scope, first: Option<Attempt>) -> Running {
        match scope {
            Scope::Grade => {}
            Scope::Faults => plan.searches.clear(),
            Scope::Check => (plan.runs, plan.storms) = (Vec::new(), None),
        }
        Running {
            plan,
            scope,
            stage: Stage::First,
            begun: 0,
            task: first.map(Task::run),
            work: 0,
            kept: 0,
            smallest: None,
        }
    }

    /// Returns the number of distinct states of the present search.
    pub fn states(&self) -> u64 {
        if let Some(Task::Search(search)) = &self.task { search.states() } else { 0 }
    }

    /// Executes one event, expands one state, or goes from one run or search to the next.
    pub fn step(&mut self, verdict: &mut Verdict) -> bool {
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
